//! The guarantees of quorums under faults.

use super::can_break;
use faultline_replication::components::register::properties::LINEARIZABLE;

mod partitioned_register {
    use super::*;

    #[test]
    fn only_read_all_is_linearizable_without_write_back() {
        for (quorums, is_atomic) in [("majority", false), ("write-all", false), ("read-all", true)] {
            let breaks = |strategy| {
                let slow_link = "slow=s1:s3@12ms~50ms";
                let link = format!(
                    "1/partitioned-register?strategy={strategy}&quorums={quorums}&clients=read-meanwhile&{slow_link}"
                );
                can_break(&link, LINEARIZABLE.id, "drop=1").is_some()
            };
            assert_eq!((breaks("majority"), breaks("write-back")), (!is_atomic, false), "{quorums}");
        }
    }
}

mod quorum_store {
    use super::*;
    use faultline_replication::quorum_store::properties::property::{FRESH, KEPT};

    #[test]
    fn no_single_fault_breaks_overlapping_quorums() {
        const FAULTS: [&str; 4] = ["power=1,restart=1", "drop=1", "twice=1", "delay=1"];
        for faults in FAULTS {
            assert_eq!(can_break("1/quorum-store?clients=two-reads&wait=1ms", LINEARIZABLE.id, faults), None);
            assert_eq!(can_break("1/quorum-store?clients=join", FRESH.id, faults), None);
        }
        assert_eq!(can_break("1/quorum-store?clients=cart&conflicts=siblings", KEPT.id, "drop=1"), None);
    }
}
