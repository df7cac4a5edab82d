//! Which events two runs of one protocol share. Each item has at most one twin in the other run, whose twin it is.

use super::Source;
use super::exchanges::Traffic;
use super::identity::{Identity, mixed};
use super::order::Item;
use crate::story::hash;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{MessageIndex, StepKind};

/// A timer that fires this often with the same effect is routine, and no twin of one that does something else.
const ROUTINE_MIN: usize = 4;

/// What two items must share. The strictest comes first.
#[derive(Clone, Copy, PartialEq)]
enum Likeness {
    /// Messages of one name that are sent at the same time, whatever becomes of them.
    Simultaneous,
    /// The same if a setting has replaced one kind of message with another between the same nodes.
    SimultaneousReplaced,
    /// They go alike, and have the same number among their kind.
    Occurrence,
    /// They go alike. The attempt that succeeds need not have the same number.
    Content,
    /// They differ only in their labels.
    Course,
    Name,
    /// Replaced messages at other times, with the same course or not.
    ReplacedCourse,
    Replaced,
}

impl Likeness {
    const ALL: [Likeness; 8] = [
        Likeness::Simultaneous,
        Likeness::SimultaneousReplaced,
        Likeness::Occurrence,
        Likeness::Content,
        Likeness::Course,
        Likeness::Name,
        Likeness::ReplacedCourse,
        Likeness::Replaced,
    ];
}

pub(super) struct Matching<'a> {
    pub sources: [Source<'a>; 2],
    pub traffic: [Traffic; 2],
    /// For each position in a run's identities, that of its twin.
    twins: [Vec<Option<usize>>; 2],
}

impl<'a> Matching<'a> {
    pub fn of(sources: [Source<'a>; 2]) -> Matching<'a> {
        let twins = sources.map(|source| vec![None; source.identities().0.len()]);
        let mut matching = Matching { sources, traffic: sources.map(Traffic::of), twins };

        let censuses = sources.map(Censuses::of);
        // A twin is never given up, so a loose likeness gets only the items that the stricter ones have left.
        for likeness in Likeness::ALL {
            matching.pair_off(likeness, &censuses);
        }

        // Any other response follows its request, whatever it says.
        for request in 0..matching.traffic[0].requests.len() {
            let Some(twin) = matching.twins[0][request] else { continue };
            let responses =
                [(0, request), (1, twin)].map(|(side, it)| matching.traffic[side].response(it as MessageIndex));
            if let [Some(one), Some(other)] = responses
                && matching.twins[0][one as usize].or(matching.twins[1][other as usize]).is_none()
            {
                matching.join(one as usize, other as usize);
            }
        }
        matching
    }

    fn join(&mut self, left: usize, right: usize) {
        self.twins[0][left] = Some(right);
        self.twins[1][right] = Some(left);
    }

    /// Joins the items without a twin that have equal keys: the first with the first, and so on.
    fn pair_off(&mut self, likeness: Likeness, censuses: &[Censuses; 2]) {
        let [left, right] = [0, 1].map(|side| self.keys(side, likeness, censuses));
        let mut next = 0;
        for (key, position) in left {
            next += right[next..].partition_point(|(other, _)| *other < key);
            if let Some((_, twin)) = right.get(next).filter(|(other, _)| *other == key) {
                self.join(position, *twin);
                next += 1;
            }
        }
    }

    /// The keys of a run's items without a twin, with their positions, in ascending order.
    fn keys(&self, side: usize, likeness: Likeness, censuses: &[Censuses; 2]) -> Vec<(u32, usize)> {
        let source = self.sources[side];
        let Censuses { names: own, courses } = &censuses[side];
        let theirs = &censuses[1 - side].names;
        let has_other_settings = source.run.scenario.values != self.sources[1 - side].run.scenario.values;

        let mut keys = Vec::new();
        for (position, (item, identity)) in source.identities().0.iter().enumerate() {
            let is_response = item.message().is_some_and(|message| self.traffic[side].is_response(message));
            if (is_response && likeness != Likeness::Simultaneous) || self.twins[side][position].is_some() {
                continue;
            }

            let is_timer = matches!(item, Item::Local(event) if matches!(source.kind(*event), StepKind::Fire(_)));
            let replaced = match item.message() {
                Some(message) if has_other_settings && theirs.count(identity.name) == 0 => Some(route(source, message)),
                _ => None,
            };
            let sent = item.message().map(|it| source.at(source.sent(it)).as_micros() as u32);
            let content = combined(identity.content, identity.course);
            let course = combined(identity.name, identity.course);
            let key = match likeness {
                Likeness::Simultaneous => sent.map(|at| combined(identity.name, at)),
                Likeness::SimultaneousReplaced => replaced.zip(sent).map(|(route, at)| combined(route, at)),
                Likeness::Occurrence => Some(combined(content, own.earlier(identity.name, position) as u32)),
                Likeness::Content => Some(content),
                Likeness::Course => Some(course),
                Likeness::Name if is_timer && courses.count(course) >= ROUTINE_MIN => None,
                Likeness::Name => Some(identity.name),
                Likeness::ReplacedCourse => replaced.map(|route| combined(route, identity.course)),
                Likeness::Replaced => replaced,
            };
            if let Some(key) = key {
                keys.push((key, position));
            }
        }
        sort_by_key(&mut keys, |entry| *entry);
        keys
    }

    /// The same event in the other run.
    pub fn twin(&self, side: usize, item: Item) -> Option<Item> {
        let own = self.sources[side];
        let other = self.sources[1 - side];
        let position = (*self.twins[side].get(own.identities().position(item)?)?)?;
        let (found, _) = other.identities().0[position];

        let (Item::End(message, end), Item::Send(twin)) = (item, found) else { return Some(found) };
        let delivery = own.ends(message).position(|own| own == end)?;
        Some(other.ends(twin).nth(delivery).map_or(found, |end| Item::End(twin, end)))
    }

    /// If an item's twin fails where it has succeeded: the later attempt that only the other run makes, and that goes alike.
    pub fn retry(&self, side: usize, item: Item) -> Option<Item> {
        let [own, twin] = self.identities(side, item).filter(|[own, twin]| own.course != twin.course)?;
        let theirs = self.sources[1 - side].identities();
        let from = theirs.position(self.twin(side, item)?)?;
        let mut later = theirs.0.iter().zip(&self.twins[1 - side]).skip(from);
        let ((retry, _), _) =
            later.find(|((_, it), taken)| taken.is_none() && (it.name, it.course) == (twin.name, own.course))?;
        Some(*retry)
    }

    /// Whether only a setting has given an item another kind, and it goes as its twin does.
    pub fn is_merely_renamed(&self, side: usize, item: Item) -> bool {
        let is_renamed = self.identities(side, item).is_some_and(|[own, twin]| own.name != twin.name);
        is_renamed && !self.goes_differently(side, item)
    }

    /// Whether an item has no twin, or differs from it by more than a label.
    pub fn goes_differently(&self, side: usize, item: Item) -> bool {
        let Some([own, twin]) = self.identities(side, item) else { return true };
        if own.course != twin.course {
            return true;
        }

        if own.name != twin.name {
            return false;
        }

        let Some(message) = item.message() else { return false };
        let Some(other) = self.twin(side, item).and_then(Item::message) else { return false };
        let Some(response) = self.traffic[side].response(message) else { return false };
        let Some(other_response) = self.traffic[1 - side].response(other) else { return false };

        let ours = self.sources[side];
        let theirs = self.sources[1 - side];
        if ours.message(response).name.kind != theirs.message(other_response).name.kind {
            return true;
        }

        // The same request gets another result.
        ours.label(message).long == theirs.label(other).long
            && ours.label(response).long != theirs.label(other_response).long
    }

    fn identities(&self, side: usize, item: Item) -> Option<[Identity; 2]> {
        let twin = self.twin(side, item)?;
        Some([self.sources[side].identities().get(item)?, self.sources[1 - side].identities().get(twin)?])
    }
}

struct Censuses {
    names: Census,
    courses: Census,
}

impl Censuses {
    fn of(source: Source) -> Censuses {
        Censuses {
            names: Census::of(source, |identity| identity.name),
            courses: Census::of(source, |identity| combined(identity.name, identity.course)),
        }
    }
}

/// One hash of each of a run's items, with its position, in ascending order.
struct Census(Vec<(u32, usize)>);

impl Census {
    fn of(source: Source, key: fn(&Identity) -> u32) -> Census {
        let mut all: Vec<_> = source.identities().0.iter().map(|(_, identity)| key(identity)).zip(0..).collect();
        sort_by_key(&mut all, |entry| *entry);
        Census(all)
    }

    fn count(&self, key: u32) -> usize {
        self.earlier(key, usize::MAX)
    }

    fn earlier(&self, key: u32, position: usize) -> usize {
        self.0.partition_point(|entry| *entry < (key, position)) - self.0.partition_point(|entry| *entry < (key, 0))
    }
}

fn route(source: Source, message: MessageIndex) -> u32 {
    let name = source.message(message).name;
    mixed(0, &[source.run.topology.name(name.from), "to", source.run.topology.name(name.to)])
}

fn combined(one: u32, other: u32) -> u32 {
    hash(one, &mut other.to_le_bytes().into_iter())
}
