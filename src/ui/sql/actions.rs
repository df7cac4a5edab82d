//! Taking an answer elsewhere: as a script for a real server, an image, a link or an embed.

use super::workspace::{Shown, View};
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::sharing::clipboard::{self, COPIED, COPY_IMAGE, ImageCopy};
use crate::ui::sharing::export::save;
use crate::ui::sharing::outputs::length_warning;
use crate::ui::sharing::settings::{image_frame, remember_image_frame, theme_on_screen};
use crate::ui::sharing::{raster, snippet};
use faultline_export::carrier::data_url;
use faultline_link::Theme;
use faultline_picture::source::Source;
use faultline_picture::sql::{Headline, figure_with_source};
use faultline_picture::svg::ColourScheme;
use faultline_sql::Link;
use faultline_state::{Action, words};
use faultline_text::{Language, Text};
use yew::prelude::*;

const FRAME_HEIGHT_PX: u32 = 760;
const REPLAY: Text = Text::new("Replay on my server", "在我的数据库上复现");
const INCLUDE_SQL: Text = Text::new(
    "Include all your SQL in the SVG, so that it can be reopened here",
    "SVG 中附带全部 SQL，拖回本页即可重新打开",
);
const NOT_COPIED: Text = Text::new("Could not copy. Select the text and copy it.", "复制失败，请选中文本后手动复制。");

pub(super) fn actions(view: &View, shown: &Shown) -> Html {
    // The recipient sees the same property under the same settings.
    let source = shown.answer.excerpt.as_ref().unwrap_or(&shown.link.source);
    let mut link = Link::new(source, shown.link.options.clone());
    link.options.engine = Some(shown.answer.engine);
    link.options.date = shown.answer.date;
    if shown.answer.headline().is_some_and(|headline| headline.property != shown.finding.property) {
        link.options.properties = vec![shown.finding.property.clone()];
    }

    if view.app.state.frame.embedded {
        let label = view.app.text(&words::OPEN_IN_FULL);
        let language = if view.app.language() == Language::English { "en" } else { "zh" };
        let href = format!("{}&lang={language}", address(&link));
        return html! { <div class="sql-actions"><a class="button" target="_blank" {href}>{ label }</a></div> };
    }

    let outcome = shown.outcome.clone();
    let property = shown.finding.property.clone();
    let language = view.app.language();
    let theme = view.app.state.theme;
    let draw = Callback::from(move |address: String| {
        let answer = Result::as_ref(&outcome).ok()?;
        let finding = answer.findings.iter().find(|finding| finding.property == property)?;
        let scheme = if theme_on_screen(theme) == Theme::Dark { ColourScheme::Dark } else { ColourScheme::Light };
        // The link has all the SQL, so the footer names only the site.
        let source = image_frame().has_source.then(|| Source::new(&environment::site_url(), false));
        Some(figure_with_source(answer, finding, language, scheme, &address, source.as_ref()))
    });
    let question = view.app.text(&Headline::of(shown.answer, shown.finding).question);
    html! { <Actions app={view.app.clone()} {link} {question} script={view.app.text(&shown.run.script)} {draw} /> }
}

fn address(link: &Link) -> String {
    format!("{}#{link}", environment::site_url())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Panel {
    Replay,
    Share,
}

#[derive(PartialEq, Properties)]
struct ActionsProps {
    app: AppContext,
    link: Link,
    question: String,
    script: String,
    /// Gives the figure as SVG, with this address embedded.
    draw: Callback<String, Option<String>>,
}

#[component]
fn Actions(props: &ActionsProps) -> Html {
    let app = &props.app;
    let open = use_state_eq(|| None::<Panel>);
    let includes_sql = use_state_eq(|| false);
    use_effect_with(*open, |_| environment::focus("sql-panel"));
    let toggle = |panel: Panel, label: &Text| {
        let is_open = *open == Some(panel);
        let open = open.clone();
        let onclick = move |_| open.set((!is_open).then_some(panel));
        html! { <button class="button" aria-expanded={is_open.to_string()} {onclick}>{ app.text(label) }</button> }
    };

    let dispatcher = app.dispatcher.clone();
    let draw = props.draw.clone();
    let refused = use_state(|| None::<AttrValue>);
    let on_copy = Callback::from({
        let refused = refused.clone();
        move |result: ImageCopy| {
            let png = if let ImageCopy::Refused(png) = &result { Some(png.to_vec()) } else { None };
            refused.set(png.map(|png| data_url(clipboard::MEDIA_TYPE, &png).into()));
            dispatcher.emit(Action::Say(result.message()));
        }
    });
    use_effect_with(props.script.clone(), {
        let refused = refused.clone();
        move |_| refused.set(None)
    });
    let onclick = move |_| {
        let svg = draw.emit(String::new());
        clipboard::copy_image(async move { raster::png(&svg?).await }, "sessions.png".to_owned(), on_copy.clone());
    };
    html! {
        <div class="sql-actions">
            if !props.script.is_empty() { { toggle(Panel::Replay, &REPLAY) } }
            <button class="button" {onclick}>{ app.text(&COPY_IMAGE) }</button>
            { toggle(Panel::Share, &words::SHARE) }
            if let Some(src) = (*refused).clone() { <img class="to-save" {src} alt={props.question.clone()} /> }
            if let Some(panel) = *open {
                <div id="sql-panel" tabindex="-1">
                    { match panel {
                        Panel::Replay => copyable(app, Text::new("Script for a test database", "复现脚本（请使用测试库）"), props.script.clone()),
                        Panel::Share => share(props, &includes_sql),
                    } }
                </div>
            }
        </div>
    }
}

fn share(ActionsProps { app, link, question, draw, .. }: &ActionsProps, includes_sql: &UseStateHandle<bool>) -> Html {
    let address = address(link);
    let frame = snippet::plain_frame(&format!("{address}&embed=1"), question, FRAME_HEIGHT_PX);
    let [script, source, title] = [&environment::file("fault-line.js"), &address, question]
        .map(|it| faultline_text::markup::escaped_attribute(it));
    let element = format!(
        "<script src=\"{script}\" defer></script><fault-line src=\"{source}\"><a href=\"{source}\">{title}</a></fault-line>"
    );

    let draw = draw.clone();
    let embedded = if **includes_sql { address.clone() } else { String::new() };
    let onclick = move |_| {
        if let Some(svg) = draw.emit(embedded.clone()) {
            save(&svg.as_bytes().into(), "image/svg+xml", "sessions.svg");
        }
    };
    let on_source = |_: Event| {
        let mut frame = image_frame();
        frame.has_source ^= true;
        frame.has_qr_code = false;
        remember_image_frame(frame);
    };
    let on_include = {
        let includes_sql = includes_sql.clone();
        move |_: Event| includes_sql.set(!*includes_sql)
    };
    html! {
        <>
            { length_warning(app, &address) }
            { copyable(app, Text::new("Link (contains all your SQL)", "链接（包含全部 SQL）"), address) }
            { copyable(app, Text::new("Embed in a post (contains all your SQL)", "嵌入文章（包含全部 SQL）"), element) }
            { copyable(app, Text::new("Embed without a script (contains all your SQL)", "无脚本嵌入（包含全部 SQL）"), frame) }
            <button class="button" {onclick}>{ app.text(&Text::new("Save as SVG", "保存为 SVG")) }</button>
            <label class="sql-source">
                <input type="checkbox" id="include-code" checked={**includes_sql} onchange={on_include} />
                <span>{ app.text(&INCLUDE_SQL) }</span>
            </label>
            <label class="sql-source">
                <input type="checkbox" id="export-source" checked={image_frame().has_source} onchange={on_source} />
                <span>{ app.text(&Text::new("Source line in images", "在图片中注明来源")) }</span>
            </label>
        </>
    }
}

fn copyable(app: &AppContext, title: Text, text: String) -> Html {
    let title = app.text(&title);
    let action = app.text(&Text::new("Copy", "复制"));
    let then = app.dispatcher.on(|is_copied| Action::Say(if is_copied { COPIED } else { NOT_COPIED }));
    let onclick = clipboard::on_click(text.clone(), then);
    html! {
        <div class="sql-copyable">
            <h3>{ title.as_str() }</h3>
            <pre tabindex="0"><code>{ text }</code></pre>
            <button class="button" aria-label={format!("{action}: {title}")} {onclick}>{ action.as_str() }</button>
        </div>
    }
}
