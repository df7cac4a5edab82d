//! The flow's SVG skeleton: the canvas layers and their clip paths, the playhead, and the lane headers.

use super::super::ViewContext;
use super::labels::LabelPages;
use super::layout::Layout;
use super::tiles::{TileSet, set};
use faultline_picture::flow::{Layers, Orientation};
use faultline_picture::path::written;
use faultline_text::{Language, Text};
use web_sys::Element;

/// The elements that the renderer updates.
pub struct Skeleton {
    pub root: Element,
    pub ghost_canvas: Element,
    pub future: Element,
    pub future_group: Element,
    pub past: Element,
    pub past_group: Element,
    /// The tiles before and after the playhead.
    pub sides: [TileSet; 2],
    pub over: Element,
    pub selected: Element,
    /// The numbers on in-flight messages during manual scheduling.
    pub pending: Element,
    pub labels: LabelPages,
    pub band_labels: Element,
    pub ticks: LabelPages,
    /// The parent of the ruler's labels.
    pub ruler: Element,
    pub playhead: Element,
    pub heads: Element,
    pub recap: Element,
    pub panel: Option<Element>,
}

/// Creates the empty skeleton. `scale` is the number of viewport pixels per canvas pixel.
pub fn set_up(container: &Element, ctx: &ViewContext, layout: &Layout, scale: f64) -> Option<Skeleton> {
    let (width, height) = layout.picture.size();
    let lang = match ctx.language {
        Language::English => "en",
        Language::SimplifiedChinese => "zh-Hans",
    };
    let nodes = ctx.run.topology.nodes.len();
    let events = ctx.run.len();
    let name = ctx.run.scenario.protocol.name();
    let en = &name.en;
    let zh = &name.zh;
    let label = ctx.text(&Text {
        en: format!("{en}: {nodes} nodes, {events} events").into(),
        zh: format!("{zh}：{nodes} 个节点，{events} 个事件").into(),
    });
    let w = written(width);
    let h = written(height);
    let wide = written(width * scale);
    let high = written(height * scale);
    let labels = "<g class=\"bands\"></g><path class=\"selected\"/><g class=\"words\"></g><g class=\"pending\"></g>";
    let text = format!(
        "<svg class=\"paper {direction}\" role=\"img\" lang=\"{lang}\" width=\"{wide}\" height=\"{high}\" viewBox=\"0 0 {w} {h}\">{}</svg>",
        layout.picture.compose(&Layers { labels: labels.to_owned(), ..Layers::default() }),
        direction = if layout.picture.geometry.orientation == Orientation::Right { "right" } else { "downwards" },
    );
    container.set_inner_html(&text);
    let find = |selector: &str| container.query_selector(selector).ok().flatten();
    let root = find("svg")?;
    set(&root, "aria-label", &label);
    let future_group = find(".ahead > g")?;
    let past_group = find(".gone > g")?;
    let sides = [TileSet::new(&past_group)?, TileSet::new(&future_group)?];
    Some(Skeleton {
        ghost_canvas: find(".ghost > g")?,
        future: find(".ahead")?,
        future_group,
        past: find(".gone")?,
        sides,
        past_group,
        over: find(".over > g")?,
        selected: find(".selected")?,
        pending: find(".pending")?,
        labels: LabelPages::new(find(".words")?),
        ticks: LabelPages::new(find(".ruler > g")?),
        ruler: find(".ruler > g")?,
        playhead: find(".pen")?,
        band_labels: find(".bands")?,
        heads: find(".heads")?,
        recap: find(".recap")?,
        panel: find(".inset"),
        root,
    })
}
