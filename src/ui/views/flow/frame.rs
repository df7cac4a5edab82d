//! The empty frame of the flow: where the paper lies and what clips it, the pen, the heads of the lanes.

use super::super::Stage;
use super::layout::Layout;
use super::side::{Side, set};
use super::words::WordPages;
use faultline::picture::flow::{Layers, Orientation};
use faultline::picture::path::written;
use faultline::text::{Language, Text};
use web_sys::Element;

/// The parts of the document that the renderer moves.
pub struct Parts {
    pub root: Element,
    pub ghost_paper: Element,
    pub ahead: Element,
    pub ahead_group: Element,
    pub gone: Element,
    pub gone_group: Element,
    /// What is drawn of the run so far, and of the run ahead.
    pub sides: [Side; 2],
    pub over: Element,
    pub selected: Element,
    /// What may come next, while it is chosen.
    pub pending: Element,
    pub labels: WordPages,
    pub band_labels: Element,
    pub ticks: WordPages,
    /// What the ruler's words lie on.
    pub ruler: Element,
    pub pen: Element,
    pub heads: Element,
    pub recap: Element,
    pub panel: Option<Element>,
}

/// The empty frame: where the paper lies, what it is clipped by, and how many pixels of the viewport one of its own is.
pub fn set_up(holder: &Element, stage: &Stage, layout: &Layout, scale: f64) -> Option<Parts> {
    let (width, height) = layout.picture.size();
    let lang = match stage.language {
        Language::English => "en",
        Language::SimplifiedChinese => "zh-Hans",
    };
    let (nodes, events) = (stage.run.topology.nodes.len(), stage.run.len());
    let name = stage.run.scenario.protocol.name();
    let (en, zh) = (&name.en, &name.zh);
    let label = stage.words(&Text {
        en: format!("{en}: {nodes} nodes, {events} events").into(),
        zh: format!("{zh}：{nodes} 个节点，{events} 个事件").into(),
    });
    let (w, h) = (written(width), written(height));
    let (wide, high) = (written(width * scale), written(height * scale));
    let labels = "<g class=\"bands\"></g><path class=\"selected\"/><g class=\"words\"></g><g class=\"pending\"></g>";
    let text = format!(
        "<svg class=\"paper {way}\" role=\"img\" lang=\"{lang}\" width=\"{wide}\" height=\"{high}\" viewBox=\"0 0 {w} {h}\">{}</svg>",
        layout.picture.compose(&Layers { labels: labels.to_owned(), ..Layers::default() }),
        way = if layout.picture.geometry.orientation == Orientation::Right { "right" } else { "downwards" },
    );
    holder.set_inner_html(&text);
    let part = |selector: &str| holder.query_selector(selector).ok().flatten();
    let root = part("svg")?;
    set(&root, "aria-label", &label);
    let (ahead_group, gone_group) = (part(".ahead > g")?, part(".gone > g")?);
    let sides = [Side::new(&gone_group)?, Side::new(&ahead_group)?];
    Some(Parts {
        ghost_paper: part(".ghost > g")?,
        ahead: part(".ahead")?,
        ahead_group,
        gone: part(".gone")?,
        sides,
        gone_group,
        over: part(".over > g")?,
        selected: part(".selected")?,
        pending: part(".pending")?,
        labels: WordPages::new(part(".words")?),
        ticks: WordPages::new(part(".ruler > g")?),
        ruler: part(".ruler > g")?,
        pen: part(".pen")?,
        band_labels: part(".bands")?,
        heads: part(".heads")?,
        recap: part(".recap")?,
        panel: part(".inset"),
        root,
    })
}
