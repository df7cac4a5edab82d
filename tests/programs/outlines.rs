//! The steps of a user's program.

use crate::run_of;

const REFUNDS: &str = "
class Shop(Node):
    seen = set()
    paid = durable(0)

    def open(self):
        return

    def refund(self, key):
        if key in self.seen:
            return None
        self.seen.add(key)
        self.paid += 10
        return self.paid

class Client(Node):
    def main(self):
        shop.open()
        shop.refund(1)
        sleep(seconds(5))
        shop.refund(1)

client, shop = Client(), Shop()

@always
def refunded_once():
    return shop.paid <= 10
";

#[test]
fn rows_name_the_field_that_the_property_reads_and_what_a_restart_loses() {
    let run = run_of(REFUNDS, "crash=shop@1s&restart=shop@2s&until=10s");
    let rows: Vec<String> = run.outline().rows.iter().map(|row| row.sentence.to_string()).collect();

    let mut rest = rows.iter();
    for phrase in ["[shop: paid = 10; seen = {1}]", "Restarted [shop: seen: {1} → none]", "paid = 20", "✗ Violates"]
    {
        assert!(rest.any(|row| row.contains(phrase)), "“{phrase}” is not in its place: {rows:#?}");
    }
}

#[test]
fn none_is_an_acknowledgement_only_from_a_method_without_a_result() {
    let run = run_of(REFUNDS, "until=10s");
    let labels: Vec<&str> = run.story().arrows.iter().map(|arrow| &*arrow.label.long.en).collect();
    assert_eq!(labels, ["open()", "OK", "refund(1)", "10", "refund(1)", "None"]);
}
