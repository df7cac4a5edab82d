//! Draws a run's panel in one scene.

use super::canvas::{self, Canvas};
use super::{Dock, Kind, Size, queue, ring, shards, sum, tables, views};
use crate::flow::{Area, FlowLayout, Layout, Orientation};
use faultline_figure::ShownRun;
use faultline_scenario::run::Scene;
use faultline_sim::show::Panel;
use faultline_text::{Language, Text};

/// A panel in one scene.
#[derive(Default)]
pub struct Drawing {
    /// SVG groups, always as many for one run, so that the page can replace only those that change.
    pub groups: Vec<String>,
    /// The panel's text, for screen readers.
    pub description: String,
}

/// Draws the panel of one run in one layout and language. It keeps the ring's placement between scenes.
#[derive(Default)]
pub struct Painter {
    pub(super) ring: ring::Cache,
}

impl Painter {
    pub fn draw(&mut self, layout: &Layout, flow: &FlowLayout, scene: &Scene) -> Drawing {
        let Some(Dock { kind, area, .. }) = layout.panel else { return Drawing::default() };
        // A strip's title lines up with the column of cards, where there is one.
        let column = if layout.geometry.orientation == Orientation::Right { layout.cards } else { 0.0 };
        self.draw_in(flow.run, flow.language, kind, (area, column), scene)
    }

    pub(crate) fn draw_in(
        &mut self,
        run: &ShownRun,
        language: Language,
        kind: Kind,
        room: (Area, f64),
        scene: &Scene,
    ) -> Drawing {
        let (area, column) = room;
        let mut canvas = Canvas::new(run, language);
        let mut background = Canvas::new(run, language);
        let drawn = scene.panels.iter().find_map(|panel| {
            match (panel, kind) {
                (Panel::Queue(queue), Kind::Queue | Kind::Lock) => {
                    queue::draw_strip(&mut canvas, (area, column), (queue, kind), scene);
                }
                (Panel::Ring(ring), Kind::Ring) => self.ring.draw([&mut background, &mut canvas], area, ring, scene),
                (Panel::Shards(shards), Kind::Shards { .. }) => {
                    shards::draw(&mut canvas, area.width, shards, Size::Compact);
                }
                (Panel::Ledger(ledger), Kind::Sum) => sum::draw(&mut canvas, area, ledger.sum.as_ref()?),
                (Panel::Views(all), Kind::Views { .. }) => views::draw(&mut canvas, area, all, scene),
                (Panel::Tables(all), Kind::Tables { lanes }) => {
                    tables::draw(&mut canvas, (area, column), (all, lanes), scene)
                }
                _ => return None,
            }
            Some(())
        });
        if drawn.is_none() {
            let words = Text::new("Not available at this step", "此步骤无法显示");
            canvas.say(canvas::MUTED, (12.0, area.height / 2.0 + 4.0), &words, area.width - 24.0);
        }
        let layers = [background, canvas];
        Drawing {
            description: layers.iter().flat_map(|layer| &layer.description).cloned().collect::<Vec<_>>().join(", "),
            groups: layers.iter().map(|layer| format!("<g>{}</g>", layer.svg)).collect(),
        }
    }
}
