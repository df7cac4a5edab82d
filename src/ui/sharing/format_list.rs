//! The share dialog's list of formats. Each row has a button that copies or saves its default format, and expands to
//! show its other formats, settings and a preview.

use super::destination::DESTINATIONS;
use super::export::{Export, ExportStatus, download};
use super::format::{FORMAT_GROUPS, Format, FormatGroup, GROUPS_SHOWN};
use super::job::{ExportJob, use_export};
use super::settings::{Settings, has_code};
use super::{COPIED, Copied, OTHERS_ID, SettingsHandle, clipboard, code, copy_handler, copy_status, options, preview};
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_scenario::link::Picture;
use faultline_state::shared::Shared;
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use std::ops::Range;
use yew::prelude::*;

const OPENED_ID: &str = "opened-format";

#[derive(Clone, Copy, PartialEq)]
enum Intent {
    /// Expand the row.
    Open,
    /// Copy or save the default format as soon as it is ready.
    Deliver,
}

/// The latest click.
#[derive(Clone, Copy, PartialEq)]
struct Click {
    /// The row's index.
    line: usize,
    intent: Intent,
    /// Distinguishes repeated clicks on one button.
    number: u32,
}

type LastClick = Option<Click>;

/// The list's state, including the active row's export.
pub struct FormatList {
    handle: SettingsHandle,
    at: UseStateHandle<LastClick>,
    job: ExportJob,
    copied: Copied,
    /// Whether the export has been downloaded.
    saved: UseStateHandle<bool>,
}

/// Nothing is exported until `enabled`.
#[hook]
pub fn use_format_list(app: &AppContext, handle: &SettingsHandle, enabled: bool) -> FormatList {
    let at = use_state_eq(|| LastClick::None);
    let copied = use_state_eq(|| None);
    let saved = use_state_eq(|| false);
    let asked = (enabled && at.is_some()).then(|| handle.request(&app.state));
    let job = use_export(asked, app.language());
    {
        let copied = copied.clone();
        let saved = saved.clone();
        let click = at.map(|at| (at.line, at.number));
        use_effect_with((Settings::clone(handle), click), move |_| {
            copied.set(None);
            saved.set(false);
        });
    }
    let now = job.now();
    {
        let at = at.clone();
        let copied = copied.clone();
        let saved = saved.clone();
        use_effect_with((now, *at), move |(now, click)| {
            let Some(click) = click.filter(|click| click.intent == Intent::Deliver) else { return };
            let open = move || at.set(Some(Click { intent: Intent::Open, ..click }));
            match now {
                Some(ExportStatus::Made(export)) => deliver(export, open, copied, saved),
                // Show the error next to the settings that can fix it.
                Some(ExportStatus::Refused(_) | ExportStatus::Failed(_)) => open(),
                None | Some(ExportStatus::Running(_)) => {}
            }
        });
    }
    FormatList { handle: handle.clone(), at, job, copied, saved }
}

/// Copies or downloads an export. Expands the row if the browser refuses, or if there is a note to read.
fn deliver(export: &Shared<Export>, open: impl Fn() + 'static, copied: Copied, saved: UseStateHandle<bool>) {
    match (&export.text, &export.file) {
        (Some(text), _) if export.format.is_pasted() => {
            let needs_file = export.note.is_some();
            let then = move |done: bool| {
                if !done || needs_file {
                    open();
                }
                copied.set(Some(done));
            };
            clipboard::copy(text.clone(), Callback::from(then));
        }
        (_, Some(file)) => {
            if download(&file.address, &file.name).is_some() {
                saved.set(true);
            }
        }
        _ => open(),
    }
}

impl FormatList {
    /// Each opens the row of the format that works there.
    pub fn destinations(&self, app: &AppContext) -> Html {
        let is_live = app.state.chosen_picture() == Picture::Live;
        let buttons = DESTINATIONS.iter().map(|destination| {
            let format = destination.format(is_live);
            let at = self.at.clone();
            let handle = self.handle.clone();
            let state = app.state.clone();
            let onclick = move |_: MouseEvent| {
                let Settings { from_here, reveals, includes_code, .. } = *handle;
                let mut settings = Settings { format, from_here, reveals, includes_code, ..Settings::new(&state) };
                settings.image.width_px = Some(destination.width_px);
                settings.repeats = format == Format::Gif;
                handle.set(settings);

                let line = FORMAT_GROUPS.iter().position(|line| line.formats.contains(&format));
                let number = at.map_or(0, |at| at.number.wrapping_add(1));
                at.set(line.map(|line| Click { line, intent: Intent::Open, number }));
                if let Some(others) = environment::element(OTHERS_ID).filter(|_| line >= Some(GROUPS_SHOWN)) {
                    drop(others.set_attribute("open", ""));
                }
                Timeout::new(0, || environment::focus(OPENED_ID)).forget();
            };
            html! { <button class="button" id={format!("to-{}", destination.key)} {onclick}>{ app.text(&destination.name) }</button> }
        });

        let question = app.text(&Text::new("Where is it going?", "要发到哪里？"));
        html! {
            <div class="destinations" role="group" aria-label={question.clone()}>
                <span class="small muted" aria-hidden="true">{ question }</span>
                <>{ for buttons }</>
            </div>
        }
    }

    /// The rows at these positions.
    pub fn draw(&self, app: &AppContext, rows: Range<usize>) -> Html {
        let has_database = app.state.player.run.scenario.protocol.source().is_some_and(|source| source.has_database());
        let lines = FORMAT_GROUPS
            .iter()
            .enumerate()
            .filter(|(index, line)| rows.contains(index) && (has_database || line.formats != [Format::Sql]));
        html! { { for lines.map(|(index, line)| self.line(app, index, line)) } }
    }

    fn line(&self, app: &AppContext, index: usize, line: &'static FormatGroup) -> Html {
        let intent = self.at.filter(|at| at.line == index).map(|at| at.intent);
        let is_open = intent == Some(Intent::Open);
        let go = |intent: Option<Intent>| {
            let at = self.at.clone();
            let handle = self.handle.clone();
            let state = app.state.clone();
            Callback::from(move |_: MouseEvent| {
                let number = at.map_or(0, |at| at.number.wrapping_add(1));
                let Settings { from_here, reveals, includes_code, .. } = *handle;
                let format = line.formats[0];
                handle.set(Settings { format, from_here, reveals, includes_code, ..Settings::new(&state) });
                at.set(intent.map(|intent| Click { line: index, intent, number }));
            })
        };
        let name = app.text(&line.name);
        let verb = if line.formats[0].is_pasted() { Text::new("Copy", "复制") } else { Text::new("Save", "保存") };
        let says = match intent {
            Some(Intent::Deliver) if *self.copied == Some(true) => COPIED,
            Some(Intent::Deliver) if *self.saved => Text::new("Saved", "已保存"),
            Some(Intent::Deliver) => Text::new("Generating…", "正在生成……"),
            _ => verb.clone(),
        };
        let key = line.formats[0].key();
        let contained = match line.formats[0] {
            _ if !has_code(&app.state) => None,
            format if format.is_linked() || self.handle.includes_code => Some(code::CONTAINED),
            Format::Sql => Some(code::TABLES_CONTAINED),
            _ => None,
        };
        html! {
            <li key={key} class={classes!(is_open.then_some("open"))}>
                <button class="opens" id={format!("open-{key}")} aria-expanded={is_open.to_string()}
                    onclick={go((!is_open).then_some(Intent::Open))}>
                    <span>{ name.clone() }</span><span class="muted small">{ app.text(&line.purpose) }</span>
                    if let Some(contained) = contained { <span class="has-code small">{ app.text(&contained) }</span> }
                </button>
                if !is_open {
                    <span role="status"><button class="hands" id={format!("hand-{key}")}
                        aria-label={format!("{} {name}", app.text(&says))} onclick={go(Some(Intent::Deliver))}>
                        { app.text(&says) }
                    </button></span>
                }
                if is_open { { self.opened(app, line) } }
            </li>
        }
    }

    /// An expanded row: its formats, the selected one's settings, and a preview.
    fn opened(&self, app: &AppContext, line: &'static FormatGroup) -> Html {
        let request = self.handle.request(&app.state);
        let format = self.handle.format;
        html! {
            <div class="form" id={OPENED_ID} tabindex="-1">
                if line.formats.len() > 1 {
                    <p class="kinds" role="group" aria-label={app.text(&line.name)}>
                        { for line.formats.iter().map(|format| self.kind(app, *format)) }
                    </p>
                }
                <p class="small muted">{ app.text(&format.description()) }</p>
                { options::options(app, &self.handle, request.as_ref().ok()) }
                { preview::preview(app, &request, self.job.last(), !self.job.is_idle()) }
                { self.acts(app) }
            </div>
        }
    }

    fn kind(&self, app: &AppContext, format: Format) -> Html {
        let onchange = options::choose(&self.handle, move |settings, _: Event| settings.format = format);
        html! {
            <label key={format.key()}>
                <input type="radio" name="form" value={format.key()} checked={self.handle.format == format} {onchange} />
                <span>{ app.text(&format.name()) }</span>
            </label>
        }
    }

    /// The copy, save, cancel and retry buttons, with the status.
    fn acts(&self, app: &AppContext) -> Html {
        let translate = |en, zh| app.text(&Text::new(en, zh));
        let now = self.job.now();
        let export = match &now {
            Some(ExportStatus::Made(export)) => Some(export.clone()),
            _ => None,
        };
        let text = export.as_ref().and_then(|export| export.text.clone());
        let has_text = text.is_some();
        let copy = text.map(|text| copy_handler(text, &self.copied));
        let cancel = self.job.clone();
        let retry = self.job.clone();
        let file = export.as_ref().and_then(|export| export.file.as_ref());
        html! {
            <>
                if let Some(note) = export.as_ref().and_then(|export| export.note.as_ref()) {
                    <p class="small" id="note">{ app.text(note) }</p>
                }
                <p class="acts">
                    if self.handle.format.is_text() {
                        <button class="button" id="copy-form" onclick={copy} disabled={!has_text}>{ translate("Copy", "复制") }</button>
                    }
                    if let Some(file) = file {
                        <a class="button" id="save-form" href={file.address.clone()} download={file.name.clone()}>
                            { format!("{} {}", translate("Save", "保存"), file.name) }
                        </a>
                    }
                    if matches!(now, Some(ExportStatus::Running(_))) {
                        <button class="button" id="cancel" onclick={move |_: MouseEvent| cancel.cancel()}>{ translate("Cancel", "取消") }</button>
                    }
                    if matches!(now, Some(ExportStatus::Failed(_))) {
                        <button class="button" id="again" onclick={move |_: MouseEvent| retry.retry()}>{ translate("Try again", "重试") }</button>
                    }
                    <span class="muted small" role="status">{ self.status(app, now.as_ref()) }</span>
                </p>
            </>
        }
    }

    /// The result of copying, or else the export's size or error.
    fn status(&self, app: &AppContext, now: Option<&ExportStatus>) -> String {
        match now {
            _ if self.copied.is_some() => copy_status(app, *self.copied),
            None | Some(ExportStatus::Running(_)) => app.text(&Text::new("Generating…", "正在生成……")),
            Some(ExportStatus::Refused(message) | ExportStatus::Failed(message)) => app.text(message),
            Some(ExportStatus::Made(export)) => {
                let size = export.size.map(|(width, height)| format!("{width} × {height} px"));
                let weight = export.file.as_ref().map(|file| format!("{} KB", file.contents.length().div_ceil(1_000)));
                size.into_iter().chain(weight).collect::<Vec<_>>().join(" · ")
            }
        }
    }
}
