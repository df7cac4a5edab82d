//! The subjects in study order, each with a question and its scenarios. They hold only IDs, so listing them does not
//! load the protocols.

pub use faultline_catalogue::content::groups;
pub use faultline_specs::subject::{Group, SHOP, Subject};

/// Every subject with its number, from 1.
pub fn numbered() -> impl Iterator<Item = (usize, &'static Subject)> {
    groups().iter().flat_map(|group| group.subjects).enumerate().map(|(index, subject)| (index + 1, subject))
}

/// The numbered subject of a link path: the one that lists it, or else the first whose protocol ID prefixes it.
pub fn subject_of(path: &str) -> Option<(usize, &'static Subject)> {
    let named = numbered().find(|(_, subject)| subject.names(path));
    named.or_else(|| numbered().find(|(_, subject)| subject.protocol.is_some_and(|id| path.starts_with(id))))
}

/// The first subject with another sandbox after the one that this sandbox belongs to. The last leads to the first.
pub fn after_sandbox(id: &str) -> Option<&'static Subject> {
    let mut playable: Vec<&Subject> = Vec::new();
    for (_, subject) in numbered().filter(|(_, subject)| subject.sandbox.is_some()) {
        if playable.iter().all(|earlier| earlier.sandbox != subject.sandbox) {
            playable.push(subject);
        }
    }

    let position = playable.iter().position(|subject| subject.sandbox == Some(id))?;
    Some(playable[(position + 1) % playable.len()])
}
