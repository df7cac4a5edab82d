//! The recap: a label at the edge of the view that names the faults which have scrolled out of it, and the last expiry after them.

use super::flow_layout::{FlowLayout, LEAD_PX};
use super::lanes::{Area, Orientation};
use super::layout::Layout;
use super::words::{fault_label, message_word};
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, FaultIndex};
use faultline_text::{Text, say};

const HEIGHT_PX: f64 = 18.0;
const MARGIN_PX: f64 = 4.0;
const PADDING_PX: f64 = 7.0;
/// A fault this close to the edge has no room for a label of its own.
const EDGE_PX: f64 = HEIGHT_PX + 2.0 * MARGIN_PX;
const STYLE: Style = Style { class: "name small fault", size: 12.0 * BOLD };

#[derive(Clone, Debug, PartialEq)]
pub struct Recap {
    /// In the order in which they took effect.
    pub faults: Vec<FaultIndex>,
    pub svg: String,
    /// From where along the axis labels and the ruler's ticks are clear of it.
    pub labels_from: f64,
    pub ticks_from: f64,
}

impl Recap {
    /// The recap of the view that begins at `start` along the axis, with the playhead at an event. It lies on the ruler, or
    /// below the cards where time runs down.
    pub fn of(layout: &Layout, flow: &FlowLayout, start: f64, at: EventIndex) -> Recap {
        let run = flow.run;
        let zoom = layout.geometry.zoom;
        let edge = if start > -LEAD_PX { start + EDGE_PX / zoom } else { start };

        let story = run.story();
        let gone = story
            .faults
            .iter()
            .take_while(|(event, _)| *event <= at && flow.axis.px(run.trace.event(*event).at) < edge);
        let faults: Vec<FaultIndex> = gone.map(|(_, fault)| *fault).collect();
        let mut recap = Recap { faults, svg: String::new(), labels_from: start, ticks_from: start };
        if recap.faults.is_empty() {
            return recap;
        }

        let lanes = layout.lanes();
        let column = layout.column();
        let (y, room) = match layout.geometry.orientation {
            Orientation::Right => (column.y, column.width + lanes.width / 2.0),
            Orientation::Down => (lanes.y, lanes.width),
        };
        let room = room - 2.0 * (MARGIN_PX + PADDING_PX);

        let mut text = summary(flow, &recap.faults, room);
        let (first_fault, _) = story.faults[0];
        let expiry =
            story.expiries.iter().rfind(|it| it.event > first_fault && it.event <= at && flow.axis.px(it.at) < edge);
        if let Some(expiry) = expiry {
            let longer = format!("{text} · {}", expiry.label.in_language(flow.language));
            if STYLE.width(&longer) <= room {
                text = longer;
            }
        }

        let width = STYLE.width(&text).min(room) + 2.0 * PADDING_PX;
        let area = Area { x: column.x + MARGIN_PX, y: y + MARGIN_PX, width, height: HEIGHT_PX };
        svg::rect(&mut recap.svg, "tag fault", area, 5.0);
        STYLE.write(&mut recap.svg, (area.x + PADDING_PX, area.y + 13.2), &text, room);
        match layout.geometry.orientation {
            Orientation::Right => recap.ticks_from += (area.x + width - lanes.x).max(0.0) / zoom,
            Orientation::Down => recap.labels_from = edge,
        }
        recap
    }
}

/// Names as many faults as fit, but at least the first, and counts the others.
fn summary(flow: &FlowLayout, faults: &[FaultIndex], room: f64) -> String {
    let mut names: Vec<String> = Vec::new();
    let mut summary = String::new();
    for (index, fault) in faults.iter().enumerate() {
        let name = describe(flow.run, &flow.run.scenario.faults[usize::from(*fault)]);
        names.push(name.in_language(flow.language).to_owned());
        let named = names.join(" · ");
        let others = faults.len() - index - 1;
        let longer = match others {
            0 => say!("Earlier: {named}", "此前：{named}"),
            _ => say!("Earlier: {named} · {others} more", "此前：{named} · 另有 {others} 个"),
        };
        let longer = longer.in_language(flow.language);
        if index > 0 && STYLE.width(longer) > room {
            break;
        }
        summary = longer.to_owned();
    }
    summary
}

/// A fault with what it hit: "Paused for 40 s (Client 1)".
fn describe(run: &ShownRun, fault: &Fault) -> Text {
    let name = |node| run.topology.display_name(node);
    let target = match (fault, fault.node()) {
        (Fault::Drop { message } | Fault::Delay { message, .. } | Fault::Duplicate { message, .. }, _) => {
            let word = message_word(run, message);
            let to = name(message.to);
            say!("{word} → {to}", "{word:#} → {to:#}")
        }
        (Fault::SlowLink { from, to, .. }, _) => {
            let from = name(*from);
            let to = name(*to);
            say!("{from} → {to}", "{from:#} → {to:#}")
        }
        (Fault::Reset { one, other, .. }, _) => {
            let one = name(*one);
            let other = name(*other);
            say!("{one} – {other}", "{one:#} – {other:#}")
        }
        (_, Some(node)) => name(node),
        (_, None) => return fault_label(run, fault),
    };
    let label = fault_label(run, fault);
    say!("{label} ({target})", "{label:#}（{target:#}）")
}
