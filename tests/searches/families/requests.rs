//! Idempotency and ordering under faults.

use super::can_break;

mod idempotent_request {
    use super::*;
    use faultline_requests::idempotent_request::properties::property::{
        NOT_LOCKED_OUT, ONCE, PAID_IS_TRUE, SAME_ANSWER, UNPAID_IS_TRUE,
    };

    const SAFE_STRATEGIES: [&str; 3] = ["transaction", "fenced", "provider-key"];

    /// Crashes and pauses, for the ten strategies without Redis, are the chapter's table and tested with it.
    #[test]
    fn safe_strategies_tolerate_power_loss_and_network_faults() {
        for strategy in SAFE_STRATEGIES {
            for spec in [ONCE, PAID_IS_TRUE, NOT_LOCKED_OUT, SAME_ANSWER] {
                for faults in ["power=1,restart=1", "drop=1,twice=1", "do.throw=1,drop=1"] {
                    assert_eq!(
                        can_break(&format!("1/idempotent-request?strategy={strategy}"), spec.id, faults),
                        None,
                        "{spec}"
                    );
                }
            }
        }
    }

    #[test]
    fn not_found_is_final_only_after_closing_the_payment() {
        for strategy in SAFE_STRATEGIES {
            let link = |then| format!("1/idempotent-request?strategy={strategy}&on-timeout=query-{then}");
            assert!(can_break(&link("give-up"), UNPAID_IS_TRUE.id, "pause=1").is_some(), "{strategy}");
            assert_eq!(can_break(&link("close"), UNPAID_IS_TRUE.id, "crash=1,pause=1"), None);
        }
    }
}

mod ordered_requests {
    use super::*;
    use faultline_requests::ordered_requests::properties::property::IN_ORDER;

    #[test]
    fn sequence_and_version_checks_prevent_reordering_under_faults() {
        for guard in ["sequence", "version"] {
            let link = format!("1/ordered-requests?strategy=any&client=pipelines&guard={guard}&until=2s");
            for fault in ["drop=2", "twice=1", "pause=1"] {
                assert_eq!(can_break(&link, IN_ORDER.id, fault), None);
            }
        }
    }
}
