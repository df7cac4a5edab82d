//! The transaction family's reliable messaging: the fewest faults that lose a message or apply it twice.

use crate::searches::fault_injection::parameters;
use faultline_check::Verdict;
use faultline_scenario::run::{PropertyVerdict, Run};
use faultline_search::fault_injection::{Search, SearchStatus};
use faultline_transactions::components::eventual::property::NO_EFFECT_TWICE;
use faultline_transactions::components::messaging::property::IN_HANDS;

/// The number of faults that the search needs to violate `property`, or any safety property if it is empty. `None` if
/// an exhaustive search finds no violation.
#[track_caller]
fn faults_needed(link: &str, property: &str, faults: &str, at_most: u8) -> Option<usize> {
    let (progress, found) = Search::new(parameters(link, property, faults, at_most)).finish();
    assert_eq!(progress.not_replayed, 0);
    assert!(matches!(progress.status, SearchStatus::Found | SearchStatus::Covered), "{progress:?}");

    let broken = found.first()?;
    let run = Run::of(broken.scenario.clone());
    let is_violated = |result: &PropertyVerdict| {
        result.property.id == broken.property.id && matches!(result.verdict, Verdict::Violated { .. })
    };
    assert!(run.verdicts.iter().any(is_violated), "{} does not replay", broken.link());
    Some(broken.added.len())
}

mod local_message_table {
    use super::*;

    #[test]
    fn fault_search_finds_violations_only_in_unsafe_configurations() {
        let safety = |mistake, property, faults, max_faults| {
            let link = format!("1/outbox?{mistake}until=4s&redeliver=1s");
            faults_needed(&link, property, faults, max_faults)
        };
        for (mistake, property, faults, min_faults) in [
            ("mistake=send-after-commit&", IN_HANDS, "crash", 1),
            ("mistake=mark-before-send&callback=off&", IN_HANDS, "crash", 1),
            ("mistake=no-inbox&", NO_EFFECT_TWICE, "twice", 1),
            ("mistake=inbox-after-effect&", NO_EFFECT_TWICE, "crash,restart", 2),
            ("mistake=inbox-before-effect&", IN_HANDS, "crash,restart", 2),
            ("mistake=acknowledge-first&callback=off&", IN_HANDS, "crash", 1),
        ] {
            assert_eq!(safety(mistake, property.id, faults, 2), Some(min_faults), "{mistake}");
        }
        assert_eq!(safety("", "", "crash,restart", 2), None, "crashes cause no loss or duplicates");
        assert_eq!(safety("", "", "drop,twice,delay", 1), None, "network faults cause no loss or duplicates");
    }
}

mod transactional_message {
    use super::*;

    #[test]
    fn fault_search_finds_violations_only_in_unsafe_configurations() {
        let safety = |mistake, property, faults, max_faults| {
            let link = format!("1/mq-transaction?{mistake}until=65s&answer-timeout=100s&redeliver=2s");
            faults_needed(&link, property, faults, max_faults)
        };
        for (mistake, property, faults, min_faults) in [
            ("mistake=from-memory&", IN_HANDS, "crash", 1),
            ("mistake=absent-rolls-back&work=40s&", IN_HANDS, "drop", 1),
            ("mistake=no-inbox&", NO_EFFECT_TWICE, "twice", 1),
            ("mistake=acknowledge-first&", IN_HANDS, "crash", 1),
            ("", IN_HANDS, "power", 1),
        ] {
            assert_eq!(safety(mistake, property.id, faults, 2), Some(min_faults), "{mistake}");
        }
        assert_eq!(safety("", "", "crash,restart", 1), None, "crashes cause no loss or duplicates");
        assert_eq!(safety("", "", "drop,twice,delay", 1), None, "network faults cause no loss or duplicates");
        assert_eq!(
            safety("check-back=tombstone&work=40s&", "", "drop,twice", 1),
            None,
            "a tombstone makes rollback safe"
        );
    }
}

mod best_effort_notification {
    use super::*;

    #[test]
    fn fault_search_finds_violations_only_in_unsafe_configurations() {
        let safety = |mistake, property, faults, max_faults| {
            faults_needed(&format!("1/notify?{mistake}until=40s"), property, faults, max_faults)
        };
        for (mistake, property, faults, min_faults) in
            [("mistake=memory-queue&", IN_HANDS, "crash", 1), ("mistake=no-number&", NO_EFFECT_TWICE, "drop", 1)]
        {
            assert_eq!(safety(mistake, property.id, faults, 2), Some(min_faults), "{mistake}");
        }
        assert_eq!(safety("", "", "crash,restart", 1), None, "crashes cause no loss or duplicates");
        assert_eq!(safety("", "", "drop,twice,delay", 1), None, "network faults cause no loss or duplicates");
    }
}
