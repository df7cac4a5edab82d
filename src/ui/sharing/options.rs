//! The controls for a format's settings.

use super::SettingsHandle;
use super::settings::{ExportRequest, HEIGHT_PX_MAX, HEIGHT_PX_MIN, Setting, Settings, has_code, remember_image_frame};
use crate::ui::context::AppContext;
use crate::ui::select::{Select, option, placeholder};
use faultline_export::WIDTH_PX;
use faultline_figure::live::Played;
use faultline_link::Theme;
use faultline_picture::source::qr_refusal;
use faultline_scenario::link::Picture;
use faultline_state::live::Command;
use faultline_state::{Action, Section};
use faultline_text::{Language, Text};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

pub const REVEAL: Text = Text::new("Reveal step by step", "逐步揭示");

const WIDTHS: [(&str, Text); 8] = [
    ("360", Text::same("360 px")),
    ("390", Text::new("390 px, phone", "390 px，手机")),
    ("520", Text::same("520 px")),
    ("600", Text::same("600 px")),
    ("680", Text::new("680 px, blog", "680 px，博客")),
    ("800", Text::same("800 px")),
    ("1040", Text::same("1040 px")),
    ("1280", Text::new("1280 px, slide", "1280 px，幻灯片")),
];

/// A callback that updates the settings.
pub fn choose<Event: 'static>(
    handle: &SettingsHandle,
    change: impl Fn(&mut Settings, Event) + 'static,
) -> Callback<Event> {
    let handle = handle.clone();
    Callback::from(move |event| {
        let mut settings = (*handle).clone();
        change(&mut settings, event);
        if settings.image != handle.image {
            remember_image_frame(settings.image);
        }
        handle.set(settings);
    })
}

/// The settings that apply to the selected format.
pub fn options(app: &AppContext, handle: &SettingsHandle, request: Option<&ExportRequest>) -> Html {
    let has = |setting| handle.format.has(setting);
    let check = |id: &'static str, name: Text, on: bool, turn: fn(&mut Settings)| {
        let onchange = choose(handle, move |settings, _: Event| turn(settings));
        html! {
            <label><input type="checkbox" id={id} checked={on} {onchange} /><span>{ app.text(&name) }</span></label>
        }
    };
    html! {
        <div class="options">
            if !handle.format.is_linked() && app.state.player.is_live() && app.state.tries().len() > 1 { { guided_try(app) } }
            if has(Setting::Range) { { time_range(app, handle) } }
            if has(Setting::WholeRun) {
                { check("whole", Text::new("Whole run", "整次运行"), handle.whole, |settings| settings.whole ^= true) }
            }
            if has(Setting::Language) { { language(app, handle) } }
            if has(Setting::Theme) { { theme(app, handle) } }
            if has(Setting::Frame) { { image_frame(app, handle, request) } }
            if has(Setting::View) { { view(app, handle) } }
            if has(Setting::Height) { { height(app, handle) } }
            if has(Setting::ReadOnly) {
                { check("read-only", Text::new("Read-only", "只读"), handle.read_only, |settings| settings.read_only ^= true) }
            }
            if has(Setting::Reveal) && !app.state.player.is_sandbox() {
                { check("reveal", REVEAL, handle.reveals, |settings| settings.reveals ^= true) }
            }
            if has(Setting::Autoplay) {
                { check("autoplay", Text::new("Autoplay when visible", "进入可视区域时自动播放"), handle.autoplay, |settings| settings.autoplay ^= true) }
            }
            if has(Setting::Repeats) {
                { check("repeats", Text::new("Loop", "循环播放"), handle.repeats, |settings| settings.repeats ^= true) }
            }
        </div>
    }
}

/// An image's width, its source line and its QR code.
pub fn image_frame(app: &AppContext, handle: &SettingsHandle, request: Option<&ExportRequest>) -> Html {
    let frame = handle.image;
    let chosen = frame.width_px.unwrap_or(WIDTH_PX).to_string();
    let width =
        select(app, handle, ("export-width", Text::new("Width", "宽度")), &WIDTHS, &chosen, |settings, value| {
            settings.image.width_px = value.parse().ok();
        });

    let refusal = request.and_then(|request| qr_refusal(&request.address()));
    let on_source = choose(handle, |settings, _: Event| {
        settings.image.has_source ^= true;
        settings.image.has_qr_code = false;
    });
    let on_code = choose(handle, |settings, _: Event| {
        settings.image.has_qr_code ^= true;
        settings.image.has_source = true;
    });
    let qr_code = if has_code(&app.state) {
        Text::new("QR code (contains your whole program)", "二维码（包含完整的程序源码）")
    } else {
        Text::new("QR code", "二维码")
    };
    html! {
        <>
            // A timeline is as wide as its range needs.
            if app.state.chosen_picture() != Picture::Timeline { { width } }
            <label>
                <input type="checkbox" id="export-source" checked={frame.has_source} onchange={on_source} />
                <span>{ app.text(&Text::new("Source line", "注明来源")) }</span>
            </label>
            <label>
                <input type="checkbox" id="export-qr" checked={frame.has_qr_code} onchange={on_code} />
                <span>{ app.text(&qr_code) }</span>
            </label>
            if let (Some(why), true) = (refusal, frame.has_qr_code) {
                <p class="small warning" id="no-qr-code" role="status">{ app.text(&why) }</p>
            }
        </>
    }
}

/// A file shows one try. Choosing one plays it to its result on the page.
fn guided_try(app: &AppContext) -> Html {
    let played = Played::of(&app.state.player.run, false).map(|played| played.guide.index);
    let dispatcher = app.dispatcher.clone();
    let onchange = move |index: String| {
        let state = dispatcher.state();
        if let Some(played) = index.parse().ok().and_then(|index| Played::whole(&state.player.run, index)) {
            dispatcher.emit(Action::Live(Command::ReturnToTry(Box::new(played.run.scenario.clone()), played.end())));
        }
    };
    let label = app.text(&Text::new("Try", "实验"));
    let tries = app.state.tries().iter().enumerate();
    html! {
        <label>
            <span>{ label.clone() }</span>
            <Select id="export-try" {label} value={played.map_or(String::new(), |index| index.to_string())} {onchange}>
                { placeholder(app.text(&Text::new("as on the page", "与页面一致"))) }
                { for tries.map(|(index, script)| option(&index.to_string(), &app.text(&script.name))) }
            </Select>
        </label>
    }
}

fn typed(event: &InputEvent) -> String {
    event.target_dyn_into::<HtmlInputElement>().map_or_else(String::new, |field| field.value())
}

/// The time range, in link notation.
fn time_range(app: &AppContext, handle: &SettingsHandle) -> Html {
    let invalid = handle.range().is_err().to_string();
    let field = |id: &'static str, value: &str, name: Text, none: Text, put: fn(&mut Settings, String)| {
        let oninput = choose(handle, move |settings, event: InputEvent| put(settings, typed(&event)));
        html! {
            <label>
                <span>{ app.text(&name) }</span>
                <input class="field" id={id} size="7" maxlength="24" autocomplete="off" spellcheck="false" value={value.to_owned()}
                    placeholder={app.text(&none)} aria-invalid={invalid.clone()} {oninput} />
            </label>
        }
    };
    html! {
        <>
            { field("from", &handle.from, Text::new("From", "从"), Text::new("start", "开头"), |settings, typed| settings.from = typed) }
            { field("to", &handle.to, Text::new("To", "到"), Text::new("end", "结尾"), |settings, typed| settings.to = typed) }
        </>
    }
}

/// The first option is the default.
fn select(
    app: &AppContext,
    handle: &SettingsHandle,
    (id, name): (&'static str, Text),
    options: &[(&'static str, Text)],
    chosen: &str,
    put: fn(&mut Settings, &str),
) -> Html {
    let onchange = choose(handle, move |settings, event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            put(settings, &select.value());
        }
    });
    html! {
        <label>
            <span>{ app.text(&name) }</span>
            <select class="field" id={id} {onchange}>
                { for options.iter().map(|(value, name)| html! {
                    <option value={*value} selected={*value == chosen}>{ app.text(name) }</option>
                }) }
            </select>
        </label>
    }
}

fn language(app: &AppContext, handle: &SettingsHandle) -> Html {
    let as_read = if handle.format.is_linked() {
        Text::new("match the reader’s settings", "跟随读者设置")
    } else {
        Text::new("match this page", "与本页一致")
    };
    let options = [("", as_read), ("en", Text::same("English")), ("zh", Text::same("简体中文"))];
    let chosen = match handle.language {
        None => "",
        Some(Language::English) => "en",
        Some(Language::SimplifiedChinese) => "zh",
    };
    select(app, handle, ("export-language", Text::new("Language", "语言")), &options, chosen, |settings, value| {
        settings.language = match value {
            "en" => Some(Language::English),
            "zh" => Some(Language::SimplifiedChinese),
            _ => None,
        }
    })
}

fn theme(app: &AppContext, handle: &SettingsHandle) -> Html {
    let reader = Text::new("match the reader’s settings", "跟随读者设置");
    let usual =
        if handle.format.is_linked() { reader.clone() } else { Text::new("match this page", "与本页一致") };
    let mut options = vec![("", usual), ("light", Text::new("light", "浅色")), ("dark", Text::new("dark", "深色"))];
    if handle.format.is_svg() {
        options.push(("reader", reader));
    }

    let chosen = match handle.theme {
        None if handle.follows_reader && handle.format.is_svg() => "reader",
        None => "",
        Some(Theme::Light) => "light",
        Some(Theme::Dark) => "dark",
    };
    select(app, handle, ("export-theme", Text::new("Theme", "主题")), &options, chosen, |settings, value| {
        settings.follows_reader = value == "reader";
        settings.theme = match value {
            "light" => Some(Theme::Light),
            "dark" => Some(Theme::Dark),
            _ => None,
        }
    })
}

fn view(app: &AppContext, handle: &SettingsHandle) -> Html {
    let none = ("", Text::new("none", "无"));
    let sections = Section::of(&app.state.player.run).map(|section| (section.key(), section.title()));
    let options: Vec<_> = std::iter::once(none).chain(sections).collect();
    let chosen = handle.view.map_or("", Section::key);
    select(
        app,
        handle,
        ("export-view", Text::new("Panel below the diagram", "图下方的面板")),
        &options,
        chosen,
        |settings, value| {
            settings.view = Section::ALL.into_iter().find(|section| section.key() == value);
        },
    )
}

fn height(app: &AppContext, handle: &SettingsHandle) -> Html {
    let oninput = choose(handle, |settings, event: InputEvent| settings.height = typed(&event));
    let invalid = handle.height_px().is_err().to_string();
    html! {
        <label>
            <span>{ app.text(&Text::new("Height in pixels", "高度（像素）")) }</span>
            <input class="field" id="export-height" type="number" min={HEIGHT_PX_MIN.to_string()} max={HEIGHT_PX_MAX.to_string()}
                step="20" value={handle.height.clone()} placeholder={app.text(&Text::new("auto", "自动"))}
                aria-invalid={invalid} {oninput} />
        </label>
    }
}
