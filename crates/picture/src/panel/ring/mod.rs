//! Which server owns which key: a hash ring beside each server's share, or a bucket for each server where the algorithm has no
//! ring. Live, the subject and the timeline all draw it with a [`Sheet`].

mod bars;
mod buckets;
mod circle;
mod lookup;
mod marks;
mod roll;
mod sheet;
mod words;

pub use circle::Circle;
pub(crate) use lookup::Lookup;
pub(crate) use marks::{DISC_PX, Server};
pub(crate) use sheet::Sheet;

use super::canvas::Canvas;
use crate::flow::Area;
use crate::svg;
use faultline_figure::ShownRun;
use faultline_protocol::placement::{Keys, Placement};
use faultline_scenario::run::Scene;
use faultline_sim::show::{HashRing, Owner, Panel};
use marks::Emphasis;

/// More keys than these are drawn as ticks or bars.
const KEYS_MAX: usize = 40;
const COLOURS: usize = 8;

/// The class that has the colour of an owner, or of a chart's line.
pub fn colour(owner: usize) -> String {
    format!("owner{}", owner % COLOURS)
}

pub(crate) fn ring_in(scene: &Scene) -> Option<&HashRing> {
    scene.panels.iter().find_map(|panel| if let Panel::Ring(ring) = panel { Some(ring) } else { None })
}

/// The key placement for one state of the ring.
#[derive(Clone, Copy)]
pub struct Placed<'a> {
    pub ring: &'a HashRing,
    pub keys: &'a Keys,
    pub placement: &'a Placement,
}

impl Placed<'_> {
    /// How a key differs from the others, if it does.
    fn emphasis(self, key: usize) -> Emphasis {
        let owner = self.placement.now.get(key).copied().flatten();
        if owner.and_then(|owner| self.ring.owners.get(usize::from(owner))).is_some_and(is_unreachable) {
            Emphasis::Unreachable
        } else if self.placement.moved_from(key).is_some() {
            Emphasis::Moved
        } else {
            Emphasis::None
        }
    }
}

/// Whether it has stopped, but still has its keys.
fn is_unreachable(owner: &Owner) -> bool {
    owner.available && owner.outage.is_some()
}

/// The index of an owner whose outage is the latest news. The keys that moved before that are no longer marked.
fn newly_unreachable(ring: &HashRing) -> Option<usize> {
    ring.owners.iter().position(|owner| owner.available && owner.outage.is_some_and(|it| it.is_after_change))
}

/// Placing thousands of keys takes longer than a frame, so it is done only when the owners change.
#[derive(Default)]
pub(crate) struct Cache {
    keys: Option<Keys>,
    placed: Option<(HashRing, Placement)>,
    drawn: Option<Drawn>,
}

struct Drawn {
    ring: HashRing,
    svg: String,
    description: Vec<String>,
}

impl Cache {
    pub fn place(&mut self, run: &ShownRun, ring: &HashRing) -> Option<Placed<'_>> {
        let hashing = run.scenario.protocol.hashing()?;
        let values = &run.scenario.values;
        let keys = self.keys.get_or_insert_with(|| (hashing.keys)(values));

        self.placed.take_if(|(known, _)| known != ring);
        let (ring, placement) = self.placed.get_or_insert_with(|| {
            let change = ring.change.filter(|_| newly_unreachable(ring).is_none());
            (ring.clone(), (hashing.place)(values, &HashRing { change, ..ring.clone() }, keys))
        });
        Some(Placed { ring, keys, placement })
    }

    /// Draws what changes with the owners on the first canvas, and the latest lookup on the second.
    pub(super) fn draw(&mut self, [background, canvas]: [&mut Canvas; 2], area: Area, ring: &HashRing, scene: &Scene) {
        let known = self.drawn.take().filter(|drawn| drawn.ring == *ring);
        let Some(placed) = self.place(canvas.run, ring) else { return };
        let sheet = Sheet::of(area, placed);

        let drawn = known.unwrap_or_else(|| {
            sheet.draw(background, placed, None);
            for (_, at, key) in sheet.keys(background, placed) {
                background.svg += &svg::moved(&key, at.x, at.y);
            }
            for &(index, at) in &sheet.discs {
                Server::of(placed.ring, index).draw(background, at, sheet.disc_px);
            }
            Drawn { ring: ring.clone(), svg: background.svg.clone(), description: background.description.clone() }
        });
        background.svg = drawn.svg.clone();
        background.description = drawn.description.clone();

        if let Some(lookup) = Lookup::latest(canvas.run, placed, scene) {
            sheet.draw_lookup(canvas, placed, &lookup);
        }
        self.drawn = Some(drawn);
    }
}
