//! Key placement for the hash-based algorithms.

use super::settings::Settings;
use faultline_components::balancing::{
    Algorithm, Balancer as _, Fleet, Index, Picker, Provider, Request, Ring,
    algorithms::{AlgorithmInput, Modulo},
};
use faultline_protocol::Values;
use faultline_protocol::placement::{Arc, Hashing, Keys, Lookup, Placement, Points, Share};
use faultline_protocol::setting::Settings as _;
use faultline_sim::show::{HashRing, Owner};
use faultline_sim::sorted::sort_by_key;

pub(super) static HASHING: Hashing = Hashing {
    algorithm: "algorithm",
    beside: &[Algorithm::Modulo.key(), Algorithm::Jump.key(), Algorithm::Rendezvous.key(), Algorithm::Maglev.key()],
    with_a_ring: Algorithm::DubboRing.key(),
    join: "join",
    leave: "leave",
    points,
    keys,
    named,
    place,
};

/// Dubbo derives four virtual nodes from each MD5 digest.
const DUBBO_POINTS: &[u32] = &[4, 8, 12, 16, 20, 28, 40, 60, 80, 120, 160, 240, 320, 480, 640, 800, 1_000];
/// Total sizes of Envoy's ring; every provider gets at least one virtual node.
const ENVOY_POINTS: &[u32] = &[1, 20, 40, 64, 128, 256, 512, 768, 1_024, 1_600, 2_048, 3_072, 4_096, 8_192, 10_000];
/// Virtual nodes per provider in a sandbox.
const SANDBOX_POINTS: &[u32] = &[1, 2, 4, 8, 16, 40, 160];

fn points(values: &Values) -> Option<Points> {
    let settings = Settings::of(values);
    match settings.algorithm {
        _ if settings.scales_ring() => {
            Some(Points { parameter: "virtual-nodes", worth_trying: SANDBOX_POINTS, of_all: false })
        }
        Algorithm::DubboRing => Some(Points { parameter: "virtual-nodes", worth_trying: DUBBO_POINTS, of_all: false }),
        Algorithm::EnvoyRing | Algorithm::BoundedLoad => {
            Some(Points { parameter: "ring-size", worth_trying: ENVOY_POINTS, of_all: true })
        }
        _ => None,
    }
}

/// The number of addresses in one /24 network.
const ADDRESSES_PER_NETWORK: u32 = 256;

fn keys(values: &Values) -> Keys {
    let settings = Settings::of(values);
    let most = if settings.one_network { ADDRESSES_PER_NETWORK } else { u32::MAX };
    let all = 0..settings.keys.min(most);
    let labels = all.clone().map(|key| settings.key_label(key)).collect();
    Keys { labels, ..named(values, all.map(|key| settings.key_address(key)).collect()) }
}

fn named(values: &Values, names: Vec<String>) -> Keys {
    let settings = Settings::of(values);
    let picker = settings.picker();
    let positions = names.iter().map_while(|name| picker.position(name.as_bytes())).collect();
    let hashed = names.iter().filter(|_| settings.algorithm == Algorithm::Modulo);
    Keys { hashes: hashed.map(|name| Modulo::hash(name.as_bytes())).collect(), labels: names.clone(), names, positions }
}

fn place(values: &Values, ring: &HashRing, keys: &Keys) -> Placement {
    let settings = Settings::of(values);
    // Only hash-based algorithms assign keys to providers.
    if settings.algorithm.input() != AlgorithmInput::AtKey {
        return Placement::default();
    }
    let mut placed = owners_of(&settings, ring, |owner| owner.available, keys);
    for owner in placed.owners.iter().flatten() {
        placed.shares[usize::from(*owner)].keys += 1;
    }
    let before = ring.change.map(|_| owners_of(&settings, ring, |owner| owner.was_available, keys));
    // A full provider's keys spill over, which the arcs do not show.
    let is_exact = ring.owners.iter().all(|owner| !owner.full);
    let moved_millionths = before.as_ref().filter(|_| is_exact).and_then(|before| moved_millionths(before, &placed));
    let (before, table_before) = before.map_or((None, None), |before| (Some(before.owners), before.table));
    Placement {
        arcs: placed.arcs,
        shares: placed.shares,
        now: placed.owners,
        before,
        moved_millionths,
        table: placed.table.map(|now| Lookup { now, before: table_before }),
    }
}

/// Key ownership for one membership.
struct Placed {
    arcs: Vec<Arc>,
    shares: Vec<Share>,
    owners: Vec<Option<Index>>,
    table: Option<Vec<Index>>,
    /// Under hash mod N, the owner for each remainder.
    remainders: Option<Vec<Index>>,
}

/// The part of all hashes whose owner differs.
fn moved_millionths(before: &Placed, after: &Placed) -> Option<u32> {
    let slots =
        |placed: &Placed| placed.remainders.clone().or_else(|| placed.table.clone()).filter(|slots| !slots.is_empty());
    if let Some((old, new)) = slots(before).zip(slots(after)) {
        // The owners repeat after so many hashes.
        let period = if old.len() == new.len() { old.len() } else { old.len() * new.len() };
        let moved = (0..period).filter(|hash| old[hash % old.len()] != new[hash % new.len()]).count();
        return Some((moved as u64 * 1_000_000 / period as u64) as u32);
    }

    let owner = |arcs: &[Arc], position| {
        Some(arcs.get(arcs.partition_point(|arc| arc.until < position)).or(arcs.first())?.owner)
    };
    let mut ends: Vec<u64> = before.arcs.iter().chain(&after.arcs).map(|arc| arc.until).collect();
    sort_by_key(&mut ends, |end| *end);
    let mut start = *ends.last()?;
    let mut moved = 0;
    for end in ends {
        if owner(&before.arcs, end)? != owner(&after.arcs, end)? {
            moved += u128::from(end.wrapping_sub(start));
        }
        start = end;
    }
    Some(millionths(moved))
}

/// Of the 64-bit ring.
fn millionths(length: u128) -> u32 {
    ((length * 1_000_000 + (1 << 63)) >> 64) as u32
}

fn owners_of(settings: &Settings, ring: &HashRing, is_available: fn(&Owner) -> bool, keys: &Keys) -> Placed {
    let provider =
        |(index, owner): (Index, &Owner)| Provider::new(settings.provider_address(index, ring.seed), owner.weight);
    let mut fleet = Fleet::of((0..).zip(&ring.owners).map(provider).collect());
    for (index, owner) in (0..).zip(&ring.owners) {
        fleet.set_available(index, is_available(owner));
    }
    let mut picker = settings.picker_for(&fleet);
    let is_full = |index: &Index| ring.owners.get(usize::from(*index)).is_some_and(|owner| owner.full);
    let table = picker.table(&fleet).map(<[Index]>::to_vec);
    let (arcs, shares, owners) = match picker.ring(&fleet) {
        Some(circle) => {
            // Key positions are precomputed; only the ring lookup depends on membership.
            let owner = |position: &u64| circle.walk(*position).find(|index| !is_full(index));
            (arcs(circle), shares(circle, ring.owners.len()), keys.positions.iter().map(owner).collect())
        }
        None => (Vec::new(), vec![Share::default(); ring.owners.len()], picked(&mut picker, &fleet, keys)),
    };
    let remainders =
        (settings.algorithm == Algorithm::Modulo).then(|| fleet.available().map(|(index, _)| index).collect());
    Placed { arcs, shares, owners, table, remainders }
}

fn picked(picker: &mut Picker, fleet: &Fleet, keys: &Keys) -> Vec<Option<Index>> {
    let request = |key: &String| picker.pick(&Request { key: key.as_bytes(), draw: &|_| 0 }, fleet);
    keys.names.iter().map(request).collect()
}

/// One arc per virtual node, in order. The first arc starts at the last point.
fn arcs(ring: &Ring) -> Vec<Arc> {
    ring.points().iter().map(|point| Arc { until: point.position, owner: point.owner }).collect()
}

/// Each owner's share of the ring, with key counts left at zero.
fn shares(ring: &Ring, owners: usize) -> Vec<Share> {
    let mut lengths = vec![(0u32, 0u128); owners];
    let points = ring.points();
    let mut before = points.last().map_or(0, |last| last.position);
    for point in points {
        let (count, length) = &mut lengths[usize::from(point.owner)];
        *count += 1;
        *length += match points.len() {
            1 => 1 << 64,
            _ => u128::from(point.position.wrapping_sub(before)),
        };
        before = point.position;
    }
    lengths.into_iter().map(|(points, length)| Share { points, millionths: millionths(length), keys: 0 }).collect()
}

#[cfg(test)]
mod tests {
    use super::super::LoadBalancer;
    use super::*;
    use faultline_protocol::scenario::ScenarioSpec;
    use faultline_protocol::{Protocol, Value};
    use faultline_scenario::Scenario;
    use faultline_scenario::catalogue::Listed;
    use faultline_scenario::run::{Run, Scene};
    use faultline_sim::show::{Panel, RingChange};
    use faultline_testkit::stocked;

    fn scenario(id: &str) -> Scenario {
        let scenario_spec: &'static ScenarioSpec =
            stocked::<LoadBalancer>().scenarios().iter().find(|scenario_spec| scenario_spec.id == id).unwrap();
        Listed { protocol: stocked::<LoadBalancer>(), scenario_spec }.scenario()
    }

    /// `None` before the balancer has started.
    fn ring_of(scene: Scene) -> Option<HashRing> {
        scene.panels.into_iter().find_map(|panel| if let Panel::Ring(ring) = panel { Some(ring) } else { None })
    }

    /// A scenario's parameter values, final membership, keys and placement.
    fn final_placement(id: &str) -> (Values, HashRing, Keys, Placement) {
        let run = Run::of(scenario(id));
        let ring = ring_of(run.scene(run.len() - 1)).unwrap();
        let values = run.scenario.values.clone();
        let keys = keys(&values);
        let placement = place(&values, &ring, &keys);
        (values, ring, keys, placement)
    }

    #[test]
    fn a_ring_shows_that_only_the_removed_providers_keys_moved() {
        let (_, ring, keys, placement) = final_placement("load-balancer-ring-loses-a-provider");
        assert_eq!(placement.shares.iter().map(|share| share.points).collect::<Vec<_>>(), [160, 0, 160, 160]);
        assert!(placement.shares.iter().map(|share| share.millionths).sum::<u32>().abs_diff(1_000_000) < 3);
        assert!(!ring.owners[1].available && placement.arcs.iter().all(|arc| arc.owner != 1));
        let moved = placement.moved(&ring).unwrap();
        assert!(moved.keys > 0 && moved.keys == moved.ideal, "{moved:?}");
        let from: Vec<u16> = (0..keys.names.len()).filter_map(|key| placement.moved_from(key)).collect();
        assert!(from.len() == moved.keys as usize && from.iter().all(|was| *was == 1), "{from:?}");
        // A key belongs to the arc that contains it, and its lookup ends there.
        for (position, owner) in keys.positions.iter().zip(&placement.now) {
            let arc = placement.arcs.iter().find(|arc| *position <= arc.until).unwrap_or(&placement.arcs[0]);
            assert_eq!(*owner, Some(arc.owner));
            assert_eq!(placement.walk(*position, arc.owner).collect::<Vec<_>>(), [*arc]);
        }
    }

    #[test]
    fn modulo_has_no_ring_and_moves_more_keys_than_necessary() {
        let (_, ring, keys, placement) = final_placement("load-balancer-modulo-loses-a-provider");
        let moved = placement.moved(&ring).unwrap();
        assert!(placement.arcs.is_empty() && keys.positions.is_empty() && moved.keys > moved.ideal, "{moved:?}");
    }

    /// Placement agrees with the algorithm's own picks, for every algorithm and membership.
    #[test]
    fn keys_are_placed_where_requests_would_go() {
        let mut values = Values::defaults(LoadBalancer.parameters());
        values.set("keys", Value::Number(500));
        values.set("table-size", Value::Number(251));
        for algorithm in Algorithm::ALL.into_iter().filter(|algorithm| algorithm.input() == AlgorithmInput::AtKey) {
            values.set("algorithm", Value::Choice(algorithm.key()));
            for removed in [None, Some(0), Some(3), Some(6)] {
                let ring = ring_without(removed);
                let keys = keys(&values);
                let placement = place(&values, &ring, &keys);
                let mut fleet = fleet_of(&ring);
                let mut picker = Settings::of(&values).picker();
                assert_eq!(placement.now, picked(&mut picker, &fleet, &keys), "{algorithm:?} without {removed:?}");
                assert_eq!(placement.shares.iter().map(|share| share.keys).sum::<u32>(), 500);
                for place in fleet.indices() {
                    fleet.set_available(place, true);
                }
                let before = picked(&mut Settings::of(&values).picker(), &fleet, &keys);
                assert_eq!(placement.before, removed.map(|_| before), "{algorithm:?} before removing {removed:?}");
            }
        }
    }

    /// Ten thousand keys are a sample of the hash space, within about three standard deviations.
    #[test]
    fn the_exact_share_that_moves_is_that_of_many_keys() {
        let mut values = Values::defaults(LoadBalancer.parameters());
        values.set("keys", Value::Number(10_000));
        values.set("table-size", Value::Number(251));
        for algorithm in ["modulo", "dubbo-ring", "envoy-ring", "maglev"] {
            values.set("algorithm", Value::Choice(algorithm));
            for ring in [0, 3, 6].map(|removed| ring_without(Some(removed))) {
                let placement = place(&values, &ring, &keys(&values));
                let [exact, sampled] =
                    [placement.moved_millionths.unwrap(), 100 * placement.moved(&ring).unwrap().keys];
                assert!(exact.abs_diff(sampled) < 13_000, "{algorithm}: {exact} and {sampled}");
                assert!(algorithm != "modulo" || exact == 857_142, "six of seven hashes move, not {exact}");
            }
        }
    }

    fn ring_without(removed: Option<u8>) -> HashRing {
        let owner = |index: u8| Owner {
            node: faultline_sim::trace::NodeId(2 + index),
            available: Some(index) != removed,
            was_available: true,
            weight: 1,
            full: false,
            outage: None,
        };
        HashRing {
            title: faultline_text::Text::same(""),
            owners: (0..7).map(owner).collect(),
            change: removed.map(|_| RingChange::Registration),
            seed: 1,
        }
    }

    fn fleet_of(ring: &HashRing) -> Fleet {
        let settings = Settings::of(&Values::defaults(LoadBalancer.parameters()));
        let provider = |(index, owner): (Index, &Owner)| Provider::new(settings.name(index), owner.weight);
        let mut fleet = Fleet::of((0..).zip(&ring.owners).map(provider).collect());
        for (index, owner) in (0..).zip(&ring.owners) {
            fleet.set_available(index, owner.available);
        }
        fleet
    }

    /// A lookup skips exactly the providers shown as full, and ends at the key's owner.
    #[test]
    fn a_bounded_ring_shows_the_providers_that_keys_skip() {
        let run = Run::of(scenario("load-balancer-bounded-load"));
        let values = run.scenario.values.clone();
        let keys = keys(&values);
        let mut skipped = 0;
        for ring in run.scenes().filter_map(ring_of) {
            let placement = place(&values, &ring, &keys);
            for (position, owner) in keys.positions.iter().zip(&placement.now) {
                let walk: Vec<Arc> = placement.walk(*position, owner.unwrap()).collect();
                let (last, passed) = walk.split_last().unwrap();
                assert!(!ring.owners[usize::from(last.owner)].full && Some(last.owner) == *owner);
                assert!(passed.iter().all(|arc| ring.owners[usize::from(arc.owner)].full), "{passed:?}");
                skipped += passed.len();
            }
        }
        assert!(skipped > 0, "some provider reaches its bound");
    }

    #[test]
    fn more_virtual_nodes_improve_balance_and_all_presets_are_valid() {
        for (algorithm, least_even) in [("dubbo-ring", 1_250), ("envoy-ring", 1_250)] {
            let mut values = Values::defaults(LoadBalancer.parameters());
            values.set("algorithm", Value::Choice(algorithm));
            let tried = points(&values).unwrap();
            assert!(tried.worth_trying.is_sorted());
            let parameter =
                LoadBalancer.parameters().iter().find(|parameter| parameter.key == tried.parameter).unwrap();
            let mut evenness = Vec::new();
            for number in tried.worth_trying {
                values.set(tried.parameter, parameter.parse(&number.to_string()).unwrap());
                let ring = ring_without(None);
                let placement = place(&values, &ring, &Keys::default());
                evenness.push(placement.evenness_of_ring(&ring).unwrap());
            }
            let few = evenness[0];
            let many = evenness[evenness.len() - 1];
            assert!(few.most > 1_500 && many.most < least_even, "{evenness:?}");
            assert!(evenness.iter().all(|one| one.least <= 1_000 && one.most >= 1_000), "{evenness:?}");
        }
    }

    #[test]
    fn maglev_placement_has_the_current_and_previous_table() {
        let (_, ring, _, placement) = final_placement("load-balancer-maglev-small-table");
        let table = placement.table.unwrap();
        assert_eq!((table.now.len(), table.before.map(|before| before.len())), (17, Some(17)));
        assert!(table.now.iter().all(|owner| ring.owners[usize::from(*owner)].available));
    }

    /// The scenario's figures: of 10,000 keys, each change moves about 10% on a ring and nearly 90% with modulo.
    #[test]
    fn of_ten_thousand_keys_a_tenth_moves_on_a_ring_and_nine_tenths_with_modulo() {
        let run = Run::of(scenario("load-balancer-ring-of-ten-thousand-keys"));
        let mut values = run.scenario.values.clone();
        let mut rings: Vec<HashRing> = run.scenes().filter_map(ring_of).filter(|ring| ring.change.is_some()).collect();
        rings.dedup();
        assert_eq!(rings.len(), 2, "one removal and one join");
        for (ring, changed) in rings.iter().zip([3, 10]) {
            values.set("algorithm", Value::Choice("dubbo-ring"));
            let on_ring = place(&values, ring, &keys(&values));
            assert_eq!(on_ring.now.len(), 10_000);
            let moved = on_ring.moved(ring).unwrap();
            assert!((900..1_150).contains(&moved.keys) && (900..1_150).contains(&moved.ideal), "{moved:?}");
            let concerns = |key: usize| {
                let was = on_ring.moved_from(key)?;
                Some(was == changed || on_ring.now[key] == Some(changed))
            };
            assert!((0..10_000).filter_map(concerns).all(|concerns| concerns));
            values.set("algorithm", Value::Choice("modulo"));
            let moved = place(&values, ring, &keys(&values)).moved(ring).unwrap();
            assert!((8_500..9_500).contains(&moved.keys), "{moved:?}");
        }
    }

    /// The hashing view may offer only declared custom faults and selectable algorithms.
    #[test]
    fn hashing_refers_to_declared_custom_faults_and_algorithms() {
        let declared = |key: &str| LoadBalancer.custom_faults().iter().any(|custom_fault| custom_fault.key == key);
        assert!(declared(HASHING.join) && declared(HASHING.leave));
        let parameter = LoadBalancer.parameters().iter().find(|parameter| parameter.key == HASHING.algorithm).unwrap();
        for word in HASHING.beside.iter().chain([&HASHING.with_a_ring]) {
            assert!(parameter.parse(word).is_ok(), "{word}");
        }
    }

    /// The maximum key count works, but one network caps it at 256 addresses.
    #[test]
    fn one_network_caps_the_key_count() {
        let mut values = Values::defaults(LoadBalancer.parameters());
        values.set("algorithm", Value::Choice("dubbo-ring"));
        values.set("keys", Value::Number(10_000));
        assert_eq!(keys(&values).positions.len(), 10_000);
        values.set("addresses", Value::Choice("one-network"));
        assert_eq!(keys(&values).names.len(), 256);
    }
}
