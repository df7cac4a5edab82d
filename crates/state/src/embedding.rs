//! What each order does to the page's state.

use super::{Place, State, Theme, address, words};
use faultline_scenario::link::{Link, Range};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;

/// What the page around a frame can ask of it.
#[derive(Clone, Debug, PartialEq)]
pub enum Order {
    /// The host wants to hear how the run goes.
    Hello,
    /// Plays on, or from one instant to another.
    Play(Range),
    Pause,
    Seek(Instant),
    /// Goes to one of the events, of which an instant may have several.
    SeekEvent(EventIndex),
    /// Opens another link.
    Load(String),
    /// Brings back what a reader had made of the run when the frame was closed: an edit of the author's run.
    Return(String),
    Theme(Theme),
}

/// Whether playing came to its end by itself.
pub fn has_played(state: &State) -> bool {
    let bench = &state.bench;
    let rests = !bench.touched && bench.is_played();
    state.place == Place::Scenario && !bench.playing && (rests || bench.cursor >= bench.plays_to())
}

impl State {
    /// Does what the page around the frame asks.
    pub fn obey(&mut self, order: &Order) {
        match order {
            // Whoever answers says so elsewhere.
            Order::Hello => {}
            Order::Play(range) => self.play(*range),
            Order::Pause => self.bench.pause(),
            Order::Seek(at) => self.obey(&Order::SeekEvent(self.bench.run.trace.event_at(*at))),
            Order::SeekEvent(event) => {
                self.bench.touch();
                self.bench.playing = false;
                self.bench.glide(*event);
            }
            Order::Load(link) => *self = address::visit(self, link),
            Order::Return(link) => self.bring_back(link),
            Order::Theme(theme) => self.theme = *theme,
        }
    }

    /// Plays on; from the beginning of what plays if that is asked for, or if all of it was played.
    fn play(&mut self, range: Range) {
        let bench = &mut self.bench;
        if range != Range::default() {
            bench.range = range;
            bench.seek(bench.plays_from());
        }
        bench.play();
    }

    /// Puts the run of a reader who has come back on the screen, over its author's, at the instant where it was left.
    fn bring_back(&mut self, link: &str) {
        let Ok(link) = Link::read(link, address::CATALOGUE) else { return };
        if self.place != Place::Scenario {
            return;
        }
        if link.scenario != self.bench.run.scenario {
            self.put(link.scenario, words::READERS_RUN);
        }
        self.bench.touch();
        self.bench.playing = false;
        self.bench.range = link.play.unwrap_or_default();
        if let Some(at) = link.at {
            self.bench.seek(self.bench.run.trace.event_at(at));
        }
    }
}
