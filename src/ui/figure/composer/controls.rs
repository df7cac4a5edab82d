//! Which controls a figure has, their names, and the run beside it.

use super::{Editing, field, section};
use crate::ui::figure::switches::checkbox;
use crate::ui::select::{Select, option};
use faultline_figure::ShownRun;
use faultline_figure::composition::change::Change;
use faultline_figure::composition::{Control, ControlKind, offered};
use faultline_figure::edits::FigureEdit;
use faultline_protocol::Value;
use faultline_scenario::Scenario;
use faultline_text::{Text, say};
use yew::prelude::*;

pub(super) type Setting = (&'static str, Value);

pub(super) fn view(editing: &Editing) -> Html {
    let run = &editing.app.state.player.run;
    let own = run.unedited().composition().controls.len();
    let mut all = offered(run);
    // Those that the author has defined in TOML.
    let defined: Vec<Control> =
        run.composition().controls.iter().filter(|it| all.iter().all(|known| known.id != it.id)).cloned().collect();
    all.splice(own..own, defined.iter().cloned());

    let is_general =
        |it: &Control| !matches!(it.kind, ControlKind::Button(_) | ControlKind::Menu(_) | ControlKind::Setting(..));
    let (first, further): (Vec<_>, Vec<_>) =
        all.iter().enumerate().partition(|(index, it)| *index < own + defined.len() || is_general(it));
    let rows =
        |controls: Vec<(usize, &Control)>| controls.into_iter().map(|(_, it)| row(editing, it)).collect::<Html>();

    let chooser = editing.clone();
    let on_beside = Callback::from(move |setting| drop(chooser.apply(&[FigureEdit::Compose(Change::Beside(setting))])));
    let beside = run.composition().beside.first().copied();
    let contents = html! {
        <>
            { rows(first) }
            <details id="further-controls">
                <summary>{ editing.app.text(&Text::new("Faults and other parameters", "故障和其他参数")) }</summary>
                { rows(further) }
            </details>
            { setting_select(editing, &run.scenario, "figure-beside", &Text::new("A second run beside it, with", "在旁边对比另一次运行，其设置为"), beside, on_beside) }
        </>
    };
    section(editing, &Text::new("Controls", "控件"), contents)
}

fn row(editing: &Editing, control: &Control) -> Html {
    let app = &editing.app;
    let run = &app.state.player.run;
    let listed = run.composition().controls.iter().find(|it| it.id == control.id);
    let onchange = super::changing(editing, Change::List(control.id.clone(), listed.is_none()));
    let has_name =
        !matches!(control.kind, ControlKind::Scrubber | ControlKind::Narration | ControlKind::Tap | ControlKind::Tries);

    let id = control.id.clone();
    let on_name = Callback::from(move |name| Change::NameControl(id.clone(), name));
    let usual = run.expand_mentions(&control.name);
    html! {
        <div key={control.id.clone()} class="composer-control">
            { checkbox(app, format!("list-{}", control.id), &usual, listed.is_some(), onchange) }
            if let Some(listed) = listed.filter(|_| has_name) {
                { field(editing, format!("name-{}", control.id), say!("Label of “{usual}”", "“{}”的标签", usual.zh), &run.expand_mentions(&listed.name), on_name) }
            }
        </div>
    }
}

/// Every other value of each parameter that applies in a scenario.
fn settings(run: &ShownRun, scenario: &Scenario, chosen: Option<Setting>) -> Vec<(Text, Setting)> {
    let mut settings = Vec::new();
    for control in offered(run) {
        let ControlKind::Setting(key, values) = control.kind else { continue };
        let Some(parameter) = scenario.protocol.parameters().iter().find(|it| it.key == key) else { continue };
        for (own_name, value) in values {
            let is_other = scenario.values.get(key) != Some(value) && scenario.protocol.applies(&scenario.values, key);
            if is_other || chosen == Some((key, value)) {
                let name = &control.name;
                let word = own_name.unwrap_or_else(|| parameter.named(value));
                settings.push((say!("{name}: {word}", "{}：{}", name.zh, word.zh), (key, value)));
            }
        }
    }
    settings
}

pub(super) fn setting_select(
    editing: &Editing,
    scenario: &Scenario,
    id: &'static str,
    name: &Text,
    chosen: Option<Setting>,
    on_choose: Callback<Option<Setting>>,
) -> Html {
    let app = &editing.app;
    let settings = settings(&app.state.player.run, scenario, chosen);
    let value_of = |(key, value): Setting| format!("{key}={value}");
    let options: Html = settings.iter().map(|(name, setting)| option(&value_of(*setting), &app.text(name))).collect();

    let value = chosen.map_or(String::new(), value_of);
    let onchange = on_choose
        .reform(move |value: String| settings.iter().map(|(_, setting)| *setting).find(|it| value_of(*it) == value));
    html! {
        <label class="figure-field">
            <span>{ app.text(name) }</span>
            <Select {id} label={app.text(name)} {value} {onchange}>{ option("", "–") }{ options }</Select>
        </label>
    }
}
