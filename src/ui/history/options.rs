//! The checker's options, as in `faultline linearizable`. They override what was detected.

use super::check::{Check, CheckStatus};
use crate::ui::context::AppContext;
use faultline_export::history::Opened;
use faultline_history::{Nil, Reading, Specification, quoted, value};
use faultline_state::Action;
use faultline_text::Text;
use faultline_text::say;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Empty until the options are known.
pub fn options(app: &AppContext, check: &Check) -> Html {
    let Some(reading) = &check.reading else { return Html::default() };
    let translate = |text: Text| app.text(&text);
    let on = |change: fn(&mut Reading, Event) -> Result<(), Text>| {
        let reading = reading.clone();
        let recheck = check.recheck.clone();
        let dispatcher = app.dispatcher.clone();
        Callback::from(move |event| {
            let mut reading = reading.clone();
            match change(&mut reading, event) {
                Ok(()) => recheck.emit(Some(reading)),
                Err(why) => dispatcher.emit(Action::Say(say!("Value not changed: {why}.", "修改未生效：{why:#}。"))),
            }
        })
    };
    let specification = on(|reading, event| {
        let word = event.target_unchecked_into::<HtmlSelectElement>().value();
        reading.specification = Specification::of(&word).unwrap_or(reading.specification);
        Ok(())
    });
    let initial = on(|reading, event| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        reading.initial = if typed.trim().is_empty() { None } else { value(&typed)? };
        Ok(())
    });
    let infer = on(|reading, event| {
        let is_checked = event.target_unchecked_into::<HtmlInputElement>().checked();
        reading.initial = is_checked.then(|| Reading::INFER.to_owned());
        Ok(())
    });
    let nil = on(|reading, event| {
        reading.nil =
            if event.target_unchecked_into::<HtmlInputElement>().checked() { Nil::Unknown } else { Nil::Nothing };
        Ok(())
    });
    let option = |it: Specification| html! { <option selected={it == reading.specification}>{ it.word() }</option> };
    html! {
        <fieldset class="controls">
            <legend>{ translate(Text::new("Options", "检查选项")) }</legend>
            <label>
                { translate(Text::new("Data type (--spec)", "数据类型（--spec）")) }
                <select class="field" onchange={specification}>{ for Specification::ALL.map(option) }</select>
            </label>
            <label>
                { translate(Text::new("Initial value", "初始值")) }
                <input class="field" size="8" placeholder="nil" onchange={initial} disabled={!reading.specification.has_initial_value()}
                    value={reading.initial.as_deref().map(|value| quoted(Some(value))).unwrap_or_default()} />
            </label>
            <label>
                <input type="checkbox" checked={reading.nil == Nil::Unknown} onchange={nil} />
                { translate(Text::new("A read of nil means “unknown”, as in Knossos", "读到 nil 表示“未知”（同 Knossos）")) }
            </label>
            if matches!(reading.specification, Specification::Register | Specification::KeyValue) {
                <label>
                    <input type="checkbox" checked={reading.infers_initial()} onchange={infer} />
                    { translate(Text::new("Infer what each key started with", "推断每个 key 的初始值")) }
                </label>
            }
        </fieldset>
    }
}

/// Offers an initial value that explains the first violation.
pub fn otherwise(app: &AppContext, opened: &Opened, check: &Check) -> Option<Html> {
    let other = opened.otherwise.clone()?;
    let value = quoted(other.initial.as_deref());
    let sentence = match opened.otherwise_violated {
        None if other.infers_initial() => Text::new(
            "The history is linearizable if the keys already had the values that were first read.",
            "如果各个 key 一开始就是最先读到的值，则满足线性一致性。",
        ),
        None => say!(
            "The history is linearizable if the initial value was {value}.",
            "如果初始值是 {value}，则满足线性一致性。"
        ),
        Some(line) => say!(
            "If the initial value was {value}, the first violation is on line {line} instead.",
            "如果初始值是 {value}，则第一处违规在第 {line} 行。"
        ),
    };
    let onclick = check.recheck.reform(move |_| Some(other.clone()));
    Some(html! {
        <p class="controls">
            { app.text(&sentence) }
            <button class="button" {onclick}>{ app.text(&Text::new("Check with that assumption", "按此重新检查")) }</button>
        </p>
    })
}

/// How a file's fields and words were read, and a field in which to correct that.
pub fn mapping(app: &AppContext, check: &Check) -> Html {
    let Some(mapping) = &check.mapping else { return Html::default() };
    if !matches!(check.status, CheckStatus::Done(_) | CheckStatus::Refused(_)) {
        return Html::default();
    }
    let read_as = if let CheckStatus::Done(opened) = &check.status { opened.read_as.join(", ") } else { String::new() };
    // A file with only standard names has nothing to correct.
    if read_as.is_empty() && mapping.is_empty() && matches!(check.status, CheckStatus::Done(_)) {
        return Html::default();
    }
    let onchange = check.remap.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value().into());
    html! {
        <div class="mapping">
            if !read_as.is_empty() { <p class="small muted">{ app.text(&say!("Read as: {read_as}", "读取方式：{read_as}")) }</p> }
            <label class="controls">
                { app.text(&Text::new("Correct the mapping (--map)", "修改映射（--map）")) }
                <input class="field" id="history-mapping" size="32" placeholder="got=result, result:MISS=nil"
                    autocapitalize="off" spellcheck="false" value={mapping.clone()} {onchange} />
            </label>
        </div>
    }
}
