//! The parameter form, generated from the protocol's description. Invalid input gets an inline error and changes
//! nothing. A deliberate mistake is labelled with the property it violates.

use crate::ui::draft::{Draft, DraftHandle, field, time};
use crate::ui::environment;
use crate::ui::views::{ViewContext, ViewProps};
use faultline_protocol::parameter::Choice;
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_scenario::settings::{kind_in, why_limited};
use faultline_scenario::words::span;
use faultline_sim::time::Span;
use faultline_state::edit::why_disabled;
use faultline_state::{Action, ScenarioEdit};
use faultline_text::Text;
use faultline_text::say;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The range of random seeds: short enough to read aloud.
const SEEDS: f64 = 100_000.0;

/// With more steps, a slider is too imprecise for touch.
const SLIDER_STEPS_MAX: u32 = 10;

/// The limits of the run length.
const UNTIL_MIN: Span = Span::millis(1);
const UNTIL_MAX: Span = Span::seconds(86_400);

#[component]
pub fn Parameters(props: &ViewProps) -> Html {
    let ctx = &props.ctx;
    let draft_state = use_state_eq(Draft::default);
    let protocol = ctx.run.scenario.protocol;
    use_effect_with(ctx.run.clone(), |run| show_choices(&run.scenario));
    let is_mistake = |parameter: &&Parameter| parameter.mistakes().next().is_some();
    let plain = protocol.parameters().iter().filter(|parameter| !is_mistake(parameter));
    let with_mistakes: Vec<&'static Parameter> = protocol.parameters().iter().filter(is_mistake).collect();
    html! {
        <form class="parameters" onsubmit={Callback::from(|event: SubmitEvent| event.prevent_default())}>
            <fieldset disabled={ctx.read_only}>
                <legend>{ ctx.text(&protocol.name()) }</legend>
                { for plain.map(|parameter| parameter_field(ctx, &draft_state, parameter)) }
            </fieldset>
            if !with_mistakes.is_empty() {
                <fieldset disabled={ctx.read_only}>
                    <legend>{ ctx.text(&Text::new("Deliberate mistakes", "故意引入的错误")) }</legend>
                    <p class="help">{ ctx.text(&Text::new(
                        "Each is a one-line bug in an otherwise correct protocol. Enable it and see what breaks.",
                        "每一项都给正确的协议引入一处 bug。启用后看看会出什么问题。",
                    )) }</p>
                    { for with_mistakes.iter().map(|parameter| parameter_field(ctx, &draft_state, parameter)) }
                </fieldset>
            }
            <fieldset disabled={ctx.read_only}>
                <legend>{ ctx.text(&Text::new("This run", "本次运行")) }</legend>
                { seed_field(ctx, &draft_state) }
                { until_field(ctx, &draft_state) }
            </fieldset>
        </form>
    }
}

/// Once the user has touched a `<select>`, it ignores its options' `selected` attribute, so its value is set directly.
fn show_choices(scenario: &Scenario) {
    for parameter in scenario.protocol.parameters() {
        if let Some(Value::Choice(key)) = scenario.values.get(parameter.key)
            && let Some(element) = environment::element(&format!("parameter-{}", parameter.key))
        {
            element.unchecked_into::<HtmlSelectElement>().set_value(key);
        }
    }
}

/// A value's localised name.
pub fn value_name(ctx: &ViewContext, parameter: &Parameter, value: Value) -> String {
    match (&parameter.kind, value) {
        (ParameterKind::Choice(choices), Value::Choice(key)) => {
            let known = choices.iter().find(|choice| choice.key == key);
            known.map_or(key.to_string(), |choice| ctx.text(&choice.name))
        }
        (_, value) => value.to_string(),
    }
}

fn parameter_field(ctx: &ViewContext, draft_state: &DraftHandle, parameter: &'static Parameter) -> Html {
    let now = ctx.run.scenario.values.get(parameter.key).unwrap_or(parameter.default());
    let translate = |text: &Text| ctx.text(text);
    let dispatcher = ctx.dispatcher.clone();
    let default = parameter.default();
    let apply = dispatcher.clone();
    let protocol = ctx.run.scenario.protocol;
    let kind = kind_in(&ctx.run.scenario, parameter);
    let input = field(
        draft_state,
        parameter.key,
        now.to_string(),
        Callback::from(move |text: String| {
            let text = if matches!(parameter.kind, ParameterKind::Time { .. }) { time(&text) } else { text };
            match parameter.parse(&text) {
                Ok(value) => {
                    apply.emit(Action::Change(ScenarioEdit::Set(parameter.key, value)));
                    None
                }
                Err(_) => Some(match (expected(kind), why_limited(protocol, parameter, &text)) {
                    (expected, Some(why)) => say!("{expected} {why}.", "{expected:#}{why:#}。"),
                    (expected, None) => expected,
                }),
            }
        }),
    );
    let error = input.error;
    let id = format!("parameter-{}", parameter.key);
    let help_id = format!("{id}-help");
    let error_id = format!("{id}-wrong");
    let described = if error.is_some() { format!("{error_id} {help_id}") } else { help_id.clone() };
    let why_disabled = why_disabled(&ctx.run.scenario, parameter);
    let disabled = why_disabled.is_some();
    let control = match &parameter.kind {
        ParameterKind::Choice(choices) => draw_choices(ctx, parameter, &id, &help_id, choices, disabled),
        kind => {
            let numeric = matches!(kind, ParameterKind::Number { .. });
            html! {
                <input class="field" {id} type="text" inputmode={if numeric { "numeric" } else { "text" }} autocomplete="off"
                    spellcheck="false" value={input.text} oninput={input.oninput}
                    onchange={input.onchange} aria-describedby={described} {disabled}
                    aria-invalid={error.is_some().to_string()} />
            }
        }
    };
    let range = match &kind {
        ParameterKind::Number { minimum, maximum, .. } => {
            Some(say!("{minimum} to {maximum}", "{minimum} 到 {maximum}"))
        }
        ParameterKind::Time { minimum, maximum, .. } => {
            let minimum = span(*minimum);
            let maximum = span(*maximum);
            Some(say!("{minimum} to {maximum}", "{minimum} 到 {maximum}"))
        }
        ParameterKind::Choice(_) => None,
    };
    let default_name = match (&parameter.kind, default) {
        (ParameterKind::Choice(choices), Value::Choice(key)) => {
            choices.iter().find(|choice| choice.key == key).map_or(key.to_string(), |choice| translate(&choice.name))
        }
        (_, Value::Time(time)) => span(time),
        (_, value) => value.to_string(),
    };
    let back = dispatcher.on(move |_: MouseEvent| Action::Change(ScenarioEdit::Set(parameter.key, default)));
    let warning = mistake_warning(ctx, parameter, now);
    html! {
        <div key={parameter.key} class={classes!("parameter", (now != default).then_some("changed"), disabled.then_some("disabled"))}>
            <label for={format!("parameter-{}", parameter.key)}>{ translate(&parameter.name) }</label>
            // Above the field, because a phone's keyboard may cover what is below it.
            if let Some(error) = error { <p class="wrong" id={error_id} role="alert">{ translate(&error) }</p> }
            <div class="control">
                { control }
                if !disabled { { slider(ctx, parameter, now) } }
                if let Some(range) = range { <span class="muted">{ translate(&range) }</span> }
            </div>
            if let Some(warning) = warning { <p class="mistake">{ translate(&warning) }</p> }
            <div class="help" id={help_id}>
                if let Some(why) = why_disabled { <p class="why-disabled">{ translate(&why) }</p> }
                <p>{ translate(&parameter.help) }</p>
                <p class="muted">
                    { translate(&Text::new("Default ", "默认 ")) }{ default_name }
                    { translate(&Text::new("; ", "；")) }{ super::sources::source(&translate(&parameter.source)) }
                </p>
            </div>
            if now != default {
                <button type="button" class="quiet back" onclick={back}
                    aria-label={translate(&{ let en = &parameter.name.en;
                                             let zh = &parameter.name.zh; say!("{en}: reset to default", "{zh}：恢复默认值") })}>
                    { translate(&Text::new("Reset to default", "恢复默认值")) }
                </button>
            }
        </div>
    }
}

/// A slider for a number with few values. Keys and screen readers have the field beside it.
fn slider(ctx: &ViewContext, parameter: &'static Parameter, now: Value) -> Option<Html> {
    let ParameterKind::Number { minimum, maximum, .. } = parameter.kind else { return None };
    let dispatcher = ctx.dispatcher.clone();
    let onchange = move |event: Event| {
        let slider = event.target_unchecked_into::<HtmlInputElement>();
        if let Ok(value) = parameter.parse(&slider.value()) {
            // The control moves only with the run, so a refused value does not stay.
            slider.set_value(&now.to_string());
            dispatcher.emit(Action::Change(ScenarioEdit::Set(parameter.key, value)));
        }
    };
    (maximum - minimum <= SLIDER_STEPS_MAX).then(|| html! {
        <input type="range" min={minimum.to_string()} max={maximum.to_string()} value={now.to_string()} tabindex="-1"
            aria-hidden="true" {onchange} />
    })
}

/// The error message that describes a parameter's valid values.
fn expected(kind: ParameterKind) -> Text {
    match &kind {
        ParameterKind::Time { minimum, maximum, .. } => expected_duration(*minimum, *maximum),
        ParameterKind::Number { minimum, maximum, .. } => {
            say!("Enter an integer from {minimum} to {maximum}.", "请填写 {minimum} 到 {maximum} 的整数。")
        }
        ParameterKind::Choice(_) => Text::new("Select one of the options.", "请从选项中选择。"),
    }
}

fn expected_duration(minimum: Span, maximum: Span) -> Text {
    let minimum = span(minimum);
    let maximum = span(maximum);
    say!(
        "Enter a duration from {minimum} to {maximum}, such as 12 ms or 1.5 s.",
        "请填写 {minimum} 到 {maximum} 的时间，例如 12 ms 或 1.5 s。"
    )
}

/// The warning for a selected mistake.
fn mistake_warning(ctx: &ViewContext, parameter: &Parameter, now: Value) -> Option<Text> {
    let Value::Choice(key) = now else { return None };
    let chosen = parameter.mistakes().find(|choice| choice.key == key)?;
    let breaks = chosen.breaks?;
    let scenario = &ctx.run.scenario;
    let property = scenario.protocol.properties().iter().find(|property| property.id == breaks)?;
    let en = &property.title.en;
    let zh = &property.title.zh;
    Some(match scenario.property(breaks) {
        Ok(_) => say!("A deliberate mistake: it can violate “{en}”.", "这是故意引入的错误，可能违反“{zh}”。"),
        Err(_) => say!(
            "A deliberate mistake: it can violate “{en}”, although that property is not guaranteed with these parameters anyway.",
            "这是故意引入的错误，可能违反“{zh}”；不过在当前参数下，协议本来就不保证这条性质。"
        ),
    })
}

fn draw_choices(
    ctx: &ViewContext,
    parameter: &'static Parameter,
    id: &str,
    help_id: &str,
    choices: &'static [Choice],
    disabled: bool,
) -> Html {
    let translate = |text: &Text| ctx.text(text);
    let chosen = ctx.run.scenario.values.get(parameter.key).unwrap_or(parameter.default());
    let on_change = {
        let dispatcher = ctx.dispatcher.clone();
        Callback::from(move |event: Event| {
            let select = event.target_unchecked_into::<HtmlSelectElement>();
            if let Ok(value) = parameter.parse(&select.value()) {
                // The control changes only with the run, so a refused choice does not stay.
                select.set_value(&chosen.to_string());
                dispatcher.emit(Action::Change(ScenarioEdit::Set(parameter.key, value)));
            }
        })
    };
    let option = |choice: &'static Choice| {
        let selected = chosen == Value::Choice(choice.key);
        html! { <option value={choice.key} {selected}>{ translate(&choice.name) }</option> }
    };
    let (mistakes, correct): (Vec<_>, Vec<_>) = choices.iter().partition(|choice| choice.breaks.is_some());
    html! {
        <select class="field" id={id.to_string()} onchange={on_change} {disabled} aria-describedby={help_id.to_string()}>
            { for correct.into_iter().map(option) }
            if !mistakes.is_empty() {
                <optgroup label={translate(&Text::new("mistakes", "错误做法"))}>{ for mistakes.into_iter().map(option) }</optgroup>
            }
        </select>
    }
}

fn seed_field(ctx: &ViewContext, draft_state: &DraftHandle) -> Html {
    let dispatcher = ctx.dispatcher.clone();
    let apply = dispatcher.clone();
    let input = field(
        draft_state,
        "seed",
        ctx.run.scenario.seed.to_string(),
        Callback::from(move |text: String| match text.parse::<u64>() {
            Ok(seed) => {
                apply.emit(Action::Change(ScenarioEdit::Seed(seed)));
                None
            }
            Err(_) => Some(Text::new(
                "Enter an integer from 0 to 18446744073709551615.",
                "种子是 0 到 18446744073709551615 的整数。",
            )),
        }),
    );
    let error = input.error;
    let another = {
        let seed = ctx.run.scenario.seed;
        Callback::from(move |_: MouseEvent| {
            let drawn = (js_sys::Math::random() * SEEDS) as u64;
            let seed = if drawn == seed { drawn + 1 } else { drawn };
            dispatcher.emit(Action::Change(ScenarioEdit::Seed(seed)));
        })
    };
    let help = Text::new(
        "Seeds all randomness. The same seed always gives the same run.",
        "决定模拟中的所有随机结果。种子相同，运行过程就完全相同。",
    );
    html! {
        <div class="parameter">
            <label for="parameter-seed">{ ctx.text(&Text::new("Seed", "种子")) }</label>
            if let Some(error) = &error { <p class="wrong" role="alert">{ ctx.text(error) }</p> }
            <div class="control">
                <input class="field" id="parameter-seed" type="text" inputmode="numeric" autocomplete="off" value={input.text}
                    oninput={input.oninput} onchange={input.onchange} aria-invalid={error.is_some().to_string()}
                    aria-describedby="parameter-seed-help" />
                <button type="button" class="button" onclick={another}>{ ctx.text(&Text::new("Random seed", "换一个种子")) }</button>
            </div>
            <p class="help" id="parameter-seed-help">{ ctx.text(&help) }</p>
        </div>
    }
}

fn until_field(ctx: &ViewContext, draft_state: &DraftHandle) -> Html {
    let dispatcher = ctx.dispatcher.clone();
    let input = field(
        draft_state,
        "until",
        ctx.run.scenario.until.to_string(),
        Callback::from(move |text: String| match time(&text).parse::<Span>() {
            Ok(until) if (UNTIL_MIN..=UNTIL_MAX).contains(&until) => {
                dispatcher.emit(Action::Change(ScenarioEdit::Until(until)));
                None
            }
            _ => Some(expected_duration(UNTIL_MIN, UNTIL_MAX)),
        }),
    );
    let error = input.error;
    let help = Text::new(
        "How much virtual time to simulate. The run ends early if no events remain.",
        "模拟的时长（虚拟时间）。没有待处理的事件时会提前结束。",
    );
    html! {
        <div class="parameter">
            <label for="parameter-until">{ ctx.text(&Text::new("Run length", "运行时长")) }</label>
            if let Some(error) = &error { <p class="wrong" role="alert">{ ctx.text(error) }</p> }
            <div class="control">
                <input class="field" id="parameter-until" type="text" autocomplete="off" spellcheck="false" value={input.text}
                    oninput={input.oninput} onchange={input.onchange} aria-invalid={error.is_some().to_string()}
                    aria-describedby="parameter-until-help" />
            </div>
            <p class="help" id="parameter-until-help">{ ctx.text(&help) }</p>
        </div>
    }
}
