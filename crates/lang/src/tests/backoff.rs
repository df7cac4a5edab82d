//! An exponential backoff with a cap works for any number of attempts.

use super::network::Network;
use super::with_main;

fn finished(body: &str) -> Network {
    let mut network = Network::of(&with_main(body, "CAP = seconds(60)\ndef delay(n):\n    return 2 ** n"));
    while network.step(u64::MAX) {}
    network
}

#[test]
fn a_capped_backoff_waits_as_long_as_in_python() {
    for (wait, at_three) in [
        ("time.sleep(min(2 ** n, 60))", "8s"),
        ("time.sleep(min(60, 1 << n))", "8s"),
        ("time.sleep(min(0.1 * 2 ** n, 60))", "800ms"),
        ("time.sleep(min(2 ** n * 3 + 1, 60))", "25s"),
        ("time.sleep(min(2 ** n, 60.0))", "8s"),
        ("time.sleep(min(delay(n), 60))", "8s"),
        ("sleep(min(ms(100) * 2 ** n, seconds(60)))", "800ms"),
        ("sleep(min(seconds(2 ** n), CAP))", "8s"),
        ("backoff = 2 ** n\ntime.sleep(min(backoff, 60))", "8s"),
        ("time.sleep(60 if 2 ** n > 60 else 2 ** n)", "8s"),
    ] {
        for (n, expected) in [(3, at_three), (50, "60s"), (62, "60s"), (63, "60s"), (1000, "60s")] {
            let network = finished(&format!("n, start = {n}, now()\n{wait}\nself.out = now() - start"));
            assert_eq!(network.field("a.out"), expected, "{wait} with {n}: {:?}", network.error());
        }
    }
}

#[test]
fn any_other_use_of_such_a_number_is_refused_on_its_line() {
    for statement in [
        "self.out = 2 ** 64",
        "self.out = [2 ** 64]",
        "self.out = min(2 ** 64, 2 ** 65)",
        "self.out = 2 ** 64 == 2 ** 65",
        "self.out = max(2 ** 64, 1)",
        "self.out = 2 ** 64 - 1 > 0",
        "self.out = 2 ** 64 // 2 ** 60 > 99",
        "self.out = -1 * 2 ** 64 > 0",
        "self.out = f'{2 ** 64}'",
        "self.out = len({2 ** 64, 2 ** 65})",
        "time.sleep(2 ** 64)",
    ] {
        let network = finished(statement);
        let error = network.error().expect(statement);
        assert!(network.has_met_unmodelled && error.message.en.contains("64 bits"), "{statement}: {error:?}");
        assert_eq!(error.at.line, 4, "{statement}");
    }
}
