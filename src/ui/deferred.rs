//! Deferred rendering. While only the playhead moves, each region of the page re-renders in its own frame when there is
//! time, so that no frame renders the whole page.

use super::context::AppContext;
use super::scheduler::{self, Cost, Priority, Slot};
use super::views::{Location, View, ViewContext};
use faultline_scenario::run::Scene;
use yew::prelude::*;

/// A render function with its input.
#[derive(Clone)]
pub enum Content {
    /// Depends on the whole state.
    Full(AppContext, fn(&AppContext) -> Html),
    /// Independent of the playhead, except for the playback status.
    Static(AppContext, fn(&AppContext) -> Html),
    /// A view of the current run.
    View(AppContext, &'static View),
    /// The fragment of a view at these indices.
    Fragment(ViewContext, &'static Fragment, [usize; 2]),
}

/// An independently rendered region of a view.
pub struct Fragment {
    pub draw: fn(&ViewContext, [usize; 2]) -> Html,
    /// Whether the fragment looks the same in both scenes.
    pub is_same: fn(&Scene, &Scene, [usize; 2]) -> bool,
}

impl PartialEq for Content {
    fn eq(&self, other: &Content) -> bool {
        self.is_same_region(other)
            && match (self, other) {
                (Content::Fragment(this, ..), Content::Fragment(other, ..)) => this == other,
                _ => self.app() == other.app(),
            }
    }
}

impl Content {
    fn app(&self) -> Option<&AppContext> {
        match self {
            Content::Full(app, _) | Content::Static(app, _) | Content::View(app, _) => Some(app),
            Content::Fragment(..) => None,
        }
    }

    /// Whether both render the same region, regardless of state.
    fn is_same_region(&self, other: &Content) -> bool {
        match (self, other) {
            (Content::Full(_, this), Content::Full(_, other)) => std::ptr::fn_addr_eq(*this, *other),
            (Content::Static(app, this), Content::Static(before, other)) => {
                std::ptr::fn_addr_eq(*this, *other)
                    && app.state.player.playback_state() == before.state.player.playback_state()
            }
            (Content::View(_, this), Content::View(_, other)) => std::ptr::eq(*this, *other),
            (Content::Fragment(_, this, indices), Content::Fragment(_, other, other_indices)) => {
                std::ptr::eq(*this, *other) && indices == other_indices
            }
            _ => false,
        }
    }

    /// Whether only the playhead has moved since `before`.
    fn only_playhead_moved(&self, before: &Content) -> bool {
        match (self, before) {
            (Content::Fragment(this, ..), Content::Fragment(before, ..)) => this.only_playhead_moved(before),
            _ => self.app().zip(before.app()).is_some_and(|(this, before)| this.only_playhead_moved(before)),
        }
    }

    /// Whether a playhead move changes nothing here: the new scene is not ready yet, or looks the same.
    fn is_unchanged(&self, before: &Content) -> bool {
        match (self, before) {
            (Content::View(app, _), _) => app.state.player.behind,
            (Content::Fragment(ctx, fragment, indices), Content::Fragment(before, ..)) => {
                (fragment.is_same)(&ctx.scene, &before.scene, *indices)
            }
            _ => false,
        }
    }

    fn draw(&self) -> Html {
        match self {
            Content::Full(app, draw) | Content::Static(app, draw) => draw(app),
            Content::View(app, view) => (view.draw)(app.view_context()),
            Content::Fragment(ctx, fragment, indices) => (fragment.draw)(ctx, *indices),
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct DeferredProps {
    pub content: Content,
}

/// A region that re-renders only when its input changes: at once, or deferred if only the playhead has moved.
pub struct Deferred {
    slot: Slot,
}

impl Component for Deferred {
    type Message = ();
    type Properties = DeferredProps;

    fn create(_: &Context<Deferred>) -> Deferred {
        Deferred { slot: scheduler::slot() }
    }

    fn changed(&mut self, context: &Context<Deferred>, before: &DeferredProps) -> bool {
        let now = &context.props().content;
        let before = &before.content;
        let only_playhead_moved = now.is_same_region(before) && now.only_playhead_moved(before);
        if only_playhead_moved && now.is_unchanged(before) {
            return false;
        }
        // A fragmented view is cheap to render: its fragments defer themselves.
        let is_fragmented =
            matches!(now, Content::View(_, view) if view.location == (Location::Beside { fragmented: true }));
        if is_fragmented || !only_playhead_moved {
            scheduler::cancel(self.slot);
            return true;
        }
        if !matches!(now, Content::Static(..)) {
            let link = context.link().clone();
            scheduler::schedule(Priority::Detail, Cost::Renders, self.slot, move || {
                link.send_message(());
                false
            });
        }
        false
    }

    fn view(&self, context: &Context<Deferred>) -> Html {
        context.props().content.draw()
    }

    fn destroy(&mut self, _: &Context<Deferred>) {
        scheduler::cancel(self.slot);
    }
}
