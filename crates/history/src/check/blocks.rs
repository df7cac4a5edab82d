//! The polynomial algorithm for a register in which every value that is read has one possible source.
//!
//! A *block* is a write, the compare-and-sets and appends that build on its value, and the reads of each of these
//! values. A linearization keeps a block together, and the values fix the order inside it. Between blocks, sorting by
//! their zones gives a valid order if there is one (Gibbons and Korach, "Testing Shared Memories", 1997).
//!
//! Reads with several possible sources are left out. A violation is then still real, but a linearization is not.

use super::appends::Appends;
use crate::{Action, Object, Value};
use faultline_check::IdMap;

const NONE: u32 = u32::MAX;

/// The version of the register that has a certain value. A *version* is the index of the operation that creates it, or
/// a higher number: first the initial version, then those of [`Blocks::appended`].
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Source {
    #[default]
    Missing,
    Version(u32),
    Ambiguous,
}

impl Source {
    /// The source if both are possible.
    pub fn or(self, other: Source) -> Source {
        match (self, other) {
            (Source::Missing, only) | (only, Source::Missing) => only,
            _ => Source::Ambiguous,
        }
    }
}

/// A version that an append creates from another.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Appended {
    pub previous: u32,
    pub operation: u32,
}

pub(super) struct Blocks<'a> {
    object: &'a Object<'a>,
    /// For each read or compare-and-set, the source of the value that it needs.
    sources: Vec<Source>,
    appended: Vec<Appended>,
}

impl<'a> Blocks<'a> {
    /// None if an append of nothing makes values ambiguous.
    pub fn of(object: &'a Object<'a>) -> Option<Blocks<'a>> {
        // A failed comparison does not say which write it saw.
        if object.has(|action| action.unexpected().is_some()) {
            return None;
        }
        let initial = object.operations.len() as u32;
        let mut written: IdMap<Value, Source> = IdMap::default();
        let writes = object.operations.iter().zip(0..).filter_map(|(it, index)| Some((it.action.written()?, index)));
        for (value, version) in writes.chain([(object.initial, initial)]) {
            let source = written.entry(value).or_default();
            *source = source.or(Source::Version(version));
        }
        let has_appends = object.has(|action| matches!(action, Action::Append(_)));
        let mut appends = if has_appends { Some(Appends::of(object, &written, initial + 1)?) } else { None };
        let sources = object.operations.iter().map(|operation| {
            let Some(value) =
                operation.action.expected().filter(|_| operation.is_completed() || !operation.action.is_read())
            else {
                return Source::Missing;
            };
            let appended = appends.as_mut().map_or(Source::Missing, |appends| appends.source(value));
            written.get(&value).copied().unwrap_or_default().or(appended)
        });
        Some(Blocks { object, sources: sources.collect(), appended: appends.map_or_else(Vec::new, Appends::versions) })
    }

    pub fn is_exact(&self) -> bool {
        !self.sources.contains(&Source::Ambiguous)
    }

    /// A linearization of the history up to a step.
    pub fn linearize(&self, step: u32) -> Option<Vec<u32>> {
        let operations = self.object.until(step);
        let initial = self.object.operations.len() as u32;
        let mut forest = Forest::new(initial, self.appended.len(), operations.len());
        // Backwards, so that each version's list of reads is in invocation order.
        for (index, operation) in operations.iter().enumerate().rev().filter(|(_, it)| it.returned <= step) {
            match (operation.action, self.sources[index]) {
                (Action::Read(_), Source::Missing) => return None,
                (Action::Read(_), Source::Version(version)) => {
                    self.require(version, &mut forest)?;
                    forest.next_read[index] = std::mem::replace(&mut forest.first_read[version as usize], index as u32);
                }
                (Action::Read(_), Source::Ambiguous) | (Action::Append(_), _) => {}
                _ => self.require(index as u32, &mut forest)?,
            }
        }
        // An append that no read has seen can go between any two blocks, like a write that nobody reads.
        for (operation, index) in operations.iter().zip(0..) {
            if operation.returned <= step
                && matches!(operation.action, Action::Append(_))
                && !forest.is_placed[index as usize]
            {
                self.require(index, &mut forest)?;
            }
        }
        let zone = |root: u32| {
            let members = self.members(root, &forest).map(|member| &operations[member as usize]);
            let (returned, called) =
                members.fold((NONE, 0), |(first, last), it| (it.returned.min(first), it.called.max(last)));
            (returned.min(called), root)
        };
        let mut zones: Vec<(u32, u32)> = forest.roots.iter().copied().map(zone).collect();
        zones.sort_unstable();
        let roots = [initial].into_iter().chain(zones.into_iter().map(|(_, root)| root));
        let order: Vec<u32> = roots.flat_map(|root| self.members(root, &forest)).collect();
        // Compare-and-sets that depend on each other in a cycle belong to no block.
        let is_whole = order.iter().filter(|it| forest.is_placed[**it as usize]).count() == forest.placed;
        (is_whole && self.object.respects_real_time(&order)).then_some(order)
    }

    /// The operation that creates a version, and the version that it builds on, if any. None for the initial version.
    fn origin(&self, version: u32) -> Option<(u32, Option<Source>)> {
        let Some(operation) = self.object.operations.get(version as usize) else {
            let appended = self.appended[(version as usize - self.object.operations.len()).checked_sub(1)?];
            return Some((appended.operation, Some(Source::Version(appended.previous))));
        };
        Some((version, operation.action.expected().map(|_| self.sources[version as usize])))
    }

    /// Adds a version and those that it builds on to the forest. None if that contradicts what is there.
    fn require(&self, mut version: u32, forest: &mut Forest) -> Option<()> {
        while let Some((operation, previous)) = self.origin(version).filter(|_| !forest.is_required[version as usize]) {
            forest.is_required[version as usize] = true;
            // The operation must have been invoked, and takes effect only once.
            *forest.is_placed.get_mut(operation as usize).filter(|is_placed| !**is_placed)? = true;
            forest.placed += 1;
            match previous {
                None | Some(Source::Ambiguous) => forest.roots.push(version),
                Some(Source::Missing) => return None,
                Some(Source::Version(previous)) => {
                    *Some(&mut forest.successor[previous as usize]).filter(|successor| **successor == NONE)? = version;
                    version = previous;
                }
            }
        }
        Some(())
    }

    /// A block's operations, in order.
    fn members(&self, root: u32, forest: &Forest) -> impl Iterator<Item = u32> {
        fn list(first: u32, links: &[u32]) -> impl Iterator<Item = u32> {
            let some = |item: u32| (item != NONE).then_some(item);
            std::iter::successors(some(first), move |item| some(links[*item as usize]))
        }
        list(root, &forest.successor).flat_map(|version| {
            let update = self.origin(version).map(|(operation, _)| operation);
            update.into_iter().chain(list(forest.first_read[version as usize], &forest.next_read))
        })
    }
}

/// The versions that a prefix of the history needs, linked into blocks.
struct Forest {
    /// By version.
    is_required: Vec<bool>,
    successor: Vec<u32>,
    first_read: Vec<u32>,
    /// By operation.
    is_placed: Vec<bool>,
    next_read: Vec<u32>,
    /// The number of placed operations, which are updates.
    placed: usize,
    /// The first version of each block but the initial one.
    roots: Vec<u32>,
}

impl Forest {
    fn new(initial: u32, appended: usize, operations: usize) -> Forest {
        let versions = initial as usize + 1 + appended;
        Forest {
            is_required: vec![false; versions],
            successor: vec![NONE; versions],
            first_read: vec![NONE; versions],
            is_placed: vec![false; operations],
            next_read: vec![NONE; operations],
            placed: 0,
            roots: Vec::new(),
        }
    }
}
