//! A statement that is delayed while its server crashes.

use super::*;

/// Only half of a transfer would break the total.
const TRANSFER: &str = "
class App(Node):
    def main(self):
        for attempt in range(2):
            try:
                with db.transaction() as tx:
                    tx.update_where('accounts', {'id': 'a'}, add={'balance': -1})
                    tx.update_where('accounts', {'id': 'b'}, add={'balance': 1})
                return
            except (Timeout, Failed):
                sleep(seconds(2))
app = App()
db = Database(accounts={'a': {'balance': 5}, 'b': {'balance': 5}})
assume(faults=2)
@always
def keeps_the_total():
    return db.accounts['a']['balance'] + db.accounts['b']['balance'] == 10
";

#[test]
fn it_is_lost_with_its_transaction_and_joins_no_later_one() {
    for delay in ["6.999s", "7s", "7.001s", "7.002s", "7.003s", "7.004s"] {
        let run = run_of(TRANSFER, &format!("delay=app:update_where:db+{delay}&crash=db@1s&restart=db@2s"));
        assert!(run.trace.applied(0) && violated(&run).is_empty(), "{delay}");
    }
    assert_eq!(headline(&sampled(TRANSFER, "", 4 * STEPS).verdicts), Verdict::NoViolationFound);
}
