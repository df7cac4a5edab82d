//! Leadership by election or by lock: the leader's band, and the time with no leader or with several.

use faultline_check::measure::{Finished, Interval, Total};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, sort_by_key};

/// Leadership measures of a run.
pub struct Leading {
    /// The longest gap between two leaders; no value if there never was a leader.
    pub between: Total,
    /// The same, or the gap that is open at the end if that is longer.
    pub without: Total,
    /// The total time with more than one leader.
    pub several: Total,
}

impl Leading {
    /// `terms` are the intervals in which a node acts as the leader. Those of one node may overlap.
    pub fn of(run: &Finished, terms: impl IntoIterator<Item = (NodeId, Interval)>) -> Leading {
        let mut changes = Vec::new();
        for (node, Interval { from, to }) in terms {
            changes.push((from, node, 1));
            changes.extend(to.map(|to| (to, node, -1)));
        }
        sort_by_key(&mut changes, |(at, ..)| *at);

        let mut changes = changes.into_iter().peekable();
        // A node is a leader while its weights add up to more than zero.
        let mut weights: SortedMap<NodeId, i32> = SortedMap::new();
        let mut gaps = Vec::new();
        let mut overlaps = Vec::new();
        let mut leaderless_since = Some(Instant::START);
        while let Some((at, node, weight)) = changes.next() {
            *weights.entry(node).or_insert(0) += weight;
            let leaders = weights.values().filter(|sum| **sum > 0).count();
            if leaders == 0 {
                leaderless_since.get_or_insert(at);
            } else if let Some(since) = leaderless_since.take() {
                // The wait for the first leader is no outage.
                gaps.push(if gaps.is_empty() { Total::of(0) } else { run.duration(since, Some(at)) });
            }
            if leaders > 1 {
                overlaps.push(run.duration(at, changes.peek().map(|(next, ..)| *next)));
            }
        }

        let between = Total::longest(gaps);
        let last = leaderless_since.map(|since| run.duration(since, None));
        Leading { between, without: Total::longest([between].into_iter().chain(last)), several: Total::sum(overlaps) }
    }
}

/// A lease that ends at this reading of the node's clock, unless it has expired.
pub fn running_lease(world: &World, node: NodeId, ends: Option<LocalTime>, length: Span) -> Option<Lease> {
    let ends = world.clock(node).instant_of(ends?);
    (ends > world.now()).then_some(Lease { ends, length })
}

/// Gives a leader's card its band: "Leader, term 2", or with a tag for short "Leader t2". A stale leader doesn't know
/// that it has a successor.
pub fn with_leader_band(card: Card, detail: &Text, tag: &str, is_stale: bool, lease: Option<Lease>) -> Card {
    let (kind, role) = if is_stale {
        (BandKind::FalseBelief, Text::new("Old leader", "旧 Leader"))
    } else {
        (BandKind::Leader, Text::same("Leader"))
    };
    let short = if is_stale || tag.is_empty() { role.clone() } else { literal(format_args!("Leader {tag}")) };
    let plain = Band::new(kind, say!("{role}, {detail}", "{}，{}", role.zh, detail.zh), short);
    let Some(lease) = lease else { return card.band(Some(plain)) };
    let label = &plain.label;
    let leased = Band { label: say!("{label}, has lease", "{}，持有租约", label.zh), ..plain.clone() };
    card.band(Some(leased)).expiry(Some(lease_expiry(lease, plain)))
}

/// The end of a leader's lease, and the band that follows it.
pub fn lease_expiry(lease: Lease, then: Band) -> Expiry {
    Expiry { at: lease.ends, label: Some(Text::new("lease expires", "租约到期")), then: Some(then) }
}
