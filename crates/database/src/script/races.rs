//! The steps whose results depend on a server's scheduling.

use super::{Entry, starts_step, subject};
use crate::database::Event;

/// Whether an entry starts a step that lets several of its session's waiters go on.
pub(super) fn wakes_several(earlier: &[Entry], entry: &Entry, later: &[Entry]) -> bool {
    let Entry::Event(Event::Started(holder, _) | Event::Closed(holder)) = entry else { return false };
    let was_blocked = |session: &_| {
        let last = earlier.iter().rfind(|it| subject(it) == Some(*session));
        matches!(last, Some(Entry::Event(Event::Waits(_, blockers))) if blockers.contains(holder))
    };

    let mut woken = later.iter().take_while(|it| !starts_step(it)).filter_map(subject).filter(was_blocked);
    woken.next().is_some_and(|first| woken.any(|other| other != first))
}
