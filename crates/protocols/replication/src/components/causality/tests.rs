use super::version_vector::Order;
use super::*;
use faultline_sim::trace::NodeId;
use proptest::prelude::*;
use std::collections::BTreeSet;

const X: NodeId = NodeId(0);
const Y: NodeId = NodeId(1);
const Z: NodeId = NodeId(2);

fn parsed(clock: &str) -> VersionVector {
    let dot = |(name, counter): (&str, &str)| {
        let index = ["Sx", "Sy", "Sz", "A", "B", "C"].iter().position(|known| *known == name).unwrap();
        Dot { replica: NodeId(index as u8), counter: counter.parse().unwrap() }
    };
    clock.split(' ').filter_map(|entry| entry.split_once(':')).map(dot).collect()
}

fn merged<V: Clone>(one: &Siblings<V>, other: &Siblings<V>) -> Siblings<V> {
    let mut both = one.clone();
    both.merge(other);
    both
}

fn values<V: Copy>(siblings: &Siblings<V>) -> Vec<V> {
    siblings.values().copied().collect()
}

#[test]
fn vectors_compare_as_published() {
    for line in include_str!("../../../../../../tests/vectors/data/vector_clocks.csv").lines().skip(1) {
        let cells: Vec<&str> = line.split(',').collect();
        assert_eq!(format!("{:?}", parsed(cells[1]).compare(&parsed(cells[3]))).to_lowercase(), cells[4], "{line}");
    }
}

#[test]
fn versions_branch_and_merge_as_in_dynamo_figure_3() {
    let write = |before: &Siblings<&'static str>, replica, value| {
        let mut after = before.clone();
        after.write(replica, before.context(), value);
        after
    };
    let second = write(&write(&Siblings::default(), X, "D1"), X, "D2");
    let third = write(&second, Y, "D3");
    let fourth = write(&second, Z, "D4");
    assert_eq!(third.context().compare(fourth.context()), Order::Concurrent);
    assert_eq!(values(&merged(&third, &fourth)), ["D3", "D4"]);
    let fifth = write(&merged(&third, &fourth), X, "D5");
    assert_eq!(values(&fifth), ["D5"]);
    assert_eq!(fifth.context().to_string(), "[0:3 1:1 2:1]");
}

#[test]
fn interleaved_clients_cause_no_sibling_explosion() {
    let mut siblings = Siblings::default();
    let mut contexts = [VersionVector::default(), VersionVector::default()];
    for value in 0..10 {
        siblings.write(X, &contexts[value % 2], value);
        contexts[value % 2] = siblings.context().clone();
    }
    assert_eq!(values(&siblings), [8, 9]);
}

/// A sibling set with its reference model: all writes in its causal history, and those that were overwritten.
#[derive(Clone, Debug, Default)]
struct Modelled {
    siblings: Siblings<usize>,
    past: BTreeSet<usize>,
    replaced: BTreeSet<usize>,
}

/// The states of three replicas. Each step merges an earlier state, or writes with that state's context.
fn reachable() -> impl Strategy<Value = Vec<Modelled>> {
    prop::collection::vec((0u8..3, any::<bool>(), any::<prop::sample::Index>()), 1..24).prop_map(|steps| {
        let mut replicas: [Modelled; 3] = Default::default();
        let mut states = vec![Modelled::default()];
        for (value, (replica, writes, earlier)) in steps.into_iter().enumerate() {
            let own = &mut replicas[usize::from(replica)];
            let earlier = earlier.get(&states);
            own.past.extend(&earlier.past);
            if writes {
                own.siblings.write(NodeId(replica), earlier.siblings.context(), value);
                own.past.insert(value);
                own.replaced.extend(&earlier.past);
            } else {
                own.siblings.merge(&earlier.siblings);
                own.replaced.extend(&earlier.replaced);
            }
            states.push(own.clone());
        }
        states
    })
}

fn vector() -> impl Strategy<Value = VersionVector> {
    let dot = (0u8..4, 0u32..4).prop_map(|(replica, counter)| Dot { replica: NodeId(replica), counter });
    prop::collection::vec(dot, 0..6).prop_map(VersionVector::from_iter)
}

proptest! {
    #[test]
    fn vector_merge_is_the_least_upper_bound(a in vector(), b in vector(), c in vector()) {
        let mut both = a.clone();
        both.merge(&b);
        prop_assert!(both.includes(&a) && both.includes(&b));
        prop_assert_eq!(c.includes(&both), c.includes(&a) && c.includes(&b));
        // Vectors are canonical, so the three merge laws follow.
        prop_assert_eq!(a.compare(&b) == Order::Equal, a == b);
        prop_assert_eq!(both, b.entries().chain(a.entries()).collect());
    }

    #[test]
    fn merging_siblings_is_commutative_associative_and_idempotent(
        states in reachable(),
        picks in any::<[prop::sample::Index; 3]>(),
    ) {
        let [a, b, c] = picks.map(|pick| &pick.get(&states).siblings);
        prop_assert_eq!(merged(a, b), merged(b, a));
        prop_assert_eq!(merged(&merged(a, b), c), merged(a, &merged(b, c)));
        prop_assert_eq!(&merged(a, a), a);
    }

    #[test]
    fn siblings_are_the_writes_not_causally_overwritten(states in reachable()) {
        for state in states {
            let held: BTreeSet<usize> = state.siblings.values().copied().collect();
            prop_assert_eq!(held, &state.past - &state.replaced);
        }
    }
}
