//! The playhead: the playback position on the folded axis. It moves every frame, so it is kept outside the reducer, and
//! subscribers update their elements directly.

use faultline_sim::trace::EventIndex;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

type Listener = dyn Fn(f64);

#[derive(Default)]
struct Inner {
    position: Cell<f64>,
    dragged_to: Cell<Option<EventIndex>>,
    listeners: RefCell<Vec<Weak<Listener>>>,
}

/// A shared handle to a playhead.
#[derive(Clone, Default)]
pub struct Playhead(Rc<Inner>);

/// Dropping it unsubscribes the listener.
pub struct Subscription {
    _listener: Rc<Listener>,
}

impl PartialEq for Playhead {
    fn eq(&self, other: &Playhead) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Playhead {
    /// In pixels along the folded axis.
    pub fn position(&self) -> f64 {
        self.0.position.get()
    }

    /// The event it has been dragged to, until the state catches up.
    pub fn dragged_to(&self) -> Option<EventIndex> {
        self.0.dragged_to.get()
    }

    /// Moves it to an event without updating the state yet.
    pub fn drag_to(&self, event: EventIndex, position: f64) {
        self.0.dragged_to.set(Some(event));
        self.set(position);
    }

    /// Takes the dragged-to event. The caller must update the state.
    pub fn take_dragged_to(&self) -> Option<EventIndex> {
        self.0.dragged_to.take()
    }

    /// Moves it and notifies all subscribers.
    pub fn set(&self, position: f64) {
        self.0.position.set(position);
        let listeners: Vec<_> = {
            let mut all = self.0.listeners.borrow_mut();
            all.retain(|listener| listener.strong_count() > 0);
            all.iter().filter_map(Weak::upgrade).collect()
        };
        for listener in listeners {
            listener(position);
        }
    }

    /// Calls `listener` on every move, until the returned guard is dropped.
    pub fn subscribe(&self, listener: impl Fn(f64) + 'static) -> Subscription {
        let listener: Rc<Listener> = Rc::new(listener);
        self.0.listeners.borrow_mut().push(Rc::downgrade(&listener));
        Subscription { _listener: listener }
    }
}
