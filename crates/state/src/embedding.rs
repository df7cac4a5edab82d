//! Commands from an embed's host page.

use super::{Route, State, Theme, address, words};
use faultline_scenario::link::{Link, Picture, Position, Range};
use faultline_sim::trace::EventIndex;

/// A command from the host page.
#[derive(Clone, Debug, PartialEq)]
pub enum Order {
    /// Subscribes the host to playback updates.
    Hello,
    /// Resumes playback, or plays a time range.
    Play(Range),
    Pause,
    Seek(Position),
    SeekEvent(EventIndex),
    /// Opens another link.
    Load(String),
    /// Restores a reader's edit of the author's run after the embed was unloaded.
    Return(String),
    Theme(Theme),
    /// Shows the resting frame until the next command that moves the playhead.
    Poster,
}

/// Whether playback reached its end.
pub fn has_played(state: &State) -> bool {
    let player = &state.player;
    let rests = !player.touched && player.is_played();
    state.route == Route::Scenario
        && !player.playing
        && !player.is_endless()
        && (rests || player.cursor >= player.plays_to())
}

impl State {
    /// Applies a host command.
    pub(crate) fn obey(&mut self, order: &Order) {
        match order {
            // The reply is sent elsewhere.
            Order::Hello | Order::Poster => {}
            Order::Play(_) if self.route != Route::Scenario => {}
            Order::Play(range) => self.play(*range),
            Order::Pause => self.player.pause(),
            Order::Seek(at) => {
                self.player.run_to(Some(at.instant));
                self.obey(&Order::SeekEvent(at.event(&self.player.run.trace)));
                self.player.placed = Some(*at);
            }
            Order::SeekEvent(event) => {
                self.player.touch();
                self.player.playing = false;
                self.player.glide(*event);
                if self.frame.only.is_some() && self.diagram() == Picture::Steps {
                    self.player.narrate();
                }
            }
            Order::Load(link) => *self = address::visit(self, link),
            Order::Return(link) => self.restore_reader_run(link),
            Order::Theme(theme) => self.theme = *theme,
        }
    }

    /// Resumes playback, or restarts it if requested or finished.
    fn play(&mut self, range: Range) {
        let player = &mut self.player;
        if range != Range::default() {
            player.range = range;
            player.run_to(range.from.max(range.to));
            player.seek(player.plays_from());
        }
        player.play();
    }

    /// Restores a reader's run and playhead on top of the author's run.
    fn restore_reader_run(&mut self, link: &str) {
        let Ok(link) = Link::read(link, address::CATALOGUE) else { return };
        if self.route != Route::Scenario {
            return;
        }
        if link.scenario != self.player.run.scenario {
            self.put(link.scenario, words::READERS_RUN);
        }
        self.player.touch();
        self.player.playing = false;
        self.player.range = link.play.unwrap_or_default();
        if let Some(at) = link.at {
            self.player.pause_at(at);
        }
    }
}
