//! A key's lookup: the clockwise walk from its hash to its owner's virtual node, skipping full nodes. It is also drawn
//! unrolled, because among a thousand virtual nodes it is shorter than a pixel on the ring.

use faultline_picture::panel::ring::colour;
use faultline_protocol::placement::{Arc, Placement};
use faultline_sim::show::HashRing;
use faultline_sim::topology::Topology;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub struct Walk<'a> {
    name: &'a str,
    position: u64,
    /// The arcs visited. The last is the owner's.
    arcs: Vec<Arc>,
    /// The owner of the following arc.
    next: Option<u16>,
    was: Option<u16>,
}

/// More arcs than this are indistinguishable.
const ARCS_MAX: usize = 12;
/// The start and the end of the unrolled walk, as fractions of its width.
const START: f64 = 0.14;
const END: f64 = 0.82;
/// The width that a node's name needs, as a fraction. Narrower arcs are not labelled.
const NAME_WIDTH: f64 = 0.22;

impl<'a> Walk<'a> {
    pub fn of(placement: &Placement, name: &'a str, position: u64, key: usize) -> Option<Walk<'a>> {
        let owner = placement.now.get(key).copied().flatten()?;
        let arcs: Vec<Arc> = placement.walk(position, owner).collect();
        let until = arcs.last()?.until;
        let behind = placement.arcs.iter().find(|arc| arc.until > until).or(placement.arcs.first());
        let next = behind.map(|arc| arc.owner).filter(|next| *next != owner);
        Some(Walk { name, position, arcs, next, was: placement.moved_from(key) })
    }

    fn ends(&self) -> Arc {
        // The owner's arc always exists.
        self.arcs.last().copied().unwrap_or(Arc { until: self.position, owner: 0 })
    }

    /// The clockwise distance from the key in the 64-bit hash space.
    fn distance_to(&self, until: u64) -> f64 {
        until.wrapping_sub(self.position) as f64
    }

    /// The distinct nodes that the walk skips.
    fn skipped(&self) -> Vec<u16> {
        let passed = &self.arcs[..self.arcs.len().saturating_sub(1)];
        let mut owners = Vec::new();
        for arc in passed {
            if !owners.contains(&arc.owner) {
                owners.push(arc.owner);
            }
        }
        owners
    }

    /// The walk as a sentence, also used for screen readers.
    pub fn describe(&self, topology: &Topology, ring: &HashRing) -> Text {
        let name_of = |index: u16| {
            ring.owners.get(usize::from(index)).map_or(Text::same("?"), |owner| topology.display_name(owner.node))
        };
        let key = self.name;
        let owner = name_of(self.ends().owner);
        let skipped = self.skipped();
        let mut text = if skipped.is_empty() {
            say!("{key} maps to {owner}", "{key} 映射到{owner:#}")
        } else {
            let skipped = Text::list(skipped.into_iter().map(name_of));
            say!("{key} skips {skipped} (full) and maps to {owner}", "{key} 跳过已满的{skipped:#}，映射到{owner:#}")
        };
        let fraction = self.distance_to(self.ends().until) / 2f64.powi(64) * 100.0;
        let fraction = if fraction < 0.1 { format!("{fraction:.3}") } else { format!("{fraction:.1}") };
        text = say!("{text}, {fraction}% of the ring away clockwise", "{text:#}，顺时针距离为环长的 {fraction}%");
        if let Some(was) = self.was.map(name_of) {
            text = say!("{text}; previously on {was}", "{text:#}；之前属于{was:#}");
        }
        text
    }
}

/// The walk as a straight line across the panel.
pub fn unrolled(walk: &Walk, names: &[String], full: &str) -> Html {
    let far = walk.distance_to(walk.ends().until).max(1.0);
    let at = |until: u64| START + (END - START) * walk.distance_to(until) / far;
    let mut pieces: Vec<(f64, f64, u16, &'static str)> = Vec::new();
    // The key's arc starts before the key.
    let mut from = 0.0;
    let last = walk.arcs.len() - 1;
    let first = last.saturating_sub(ARCS_MAX - 1);
    for (index, arc) in walk.arcs.iter().enumerate() {
        let class = if index == last { "reached" } else { "past" };
        if index == 0 || index >= first {
            pieces.push((from, at(arc.until), arc.owner, class));
        }
        from = at(arc.until);
    }
    if let Some(next) = walk.next {
        pieces.push((END, 1.0, next, "beyond"));
    }
    let percent = |fraction: f64| format!("{:.2}%", 100.0 * fraction);
    let piece = |(from, to, owner, class): (f64, f64, u16, &'static str)| {
        let owner = usize::from(owner);
        html! {
            <g class={classes!(class, colour(owner))}>
                <line class="stretch" x1={percent(from)} x2={percent(to)} y1="20" y2="20" />
                <line class="point" x1={percent(to)} x2={percent(to)} y1="14" y2="26" />
                if (to - from >= NAME_WIDTH && from.midpoint(to) + NAME_WIDTH <= END) || class == "reached" {
                    <text x={percent(if class == "reached" { to } else { (from + to) / 2.0 })} y="42">
                        { names.get(owner).map_or("?", String::as_str) }
                        if class == "past" && to - from >= 1.5 * NAME_WIDTH { { format!(" {full}") } }
                    </text>
                }
            </g>
        }
    };
    html! {
        <svg class="unrolled" aria-hidden="true">
            { for pieces.into_iter().map(piece) }
            <line class="rail" x1={percent(START)} x2={percent(END)} y1="8" y2="8" />
            <line class="ends" x1={percent(START)} x2={percent(START)} y1="8" y2="20" />
            <svg x={percent(END)} overflow="visible"><path class="head" d="M-7 4L0 8L-7 12M0 8V20" /></svg>
            <circle cx={percent(START)} cy="20" r="5" />
        </svg>
    }
}
