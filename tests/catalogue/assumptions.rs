//! Changes to the assumptions of a protocol that excludes some of its faults.

use crate::catalogue::KNOWN;
use faultline_scenario::assumptions::statement;
use faultline_scenario::link::Link;

#[test]
fn a_link_carries_every_assumption() {
    let text = "1/redis-lock?assume.faults=1&assume.stops=1&assume.reliable=c1,m&assume.max-pause=5s\
                &assume.max-delay=none&assume.clocks=synchronized&assume.also=flush-all";
    let link = Link::read(text, KNOWN).unwrap();
    assert_eq!(link.to_string(), text);
    let stated = statement(&link.scenario).en;
    for clause in ["up to 1 fault", "1 crashed node may stay down", "at Client 1", "at most 5 s", "synchronized"] {
        assert!(stated.contains(clause), "{stated}");
    }
    assert!(!stated.contains("FLUSHALL"), "{stated}");
}
