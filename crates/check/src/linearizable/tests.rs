use super::*;
use faultline_sim::show;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};
use proptest::prelude::*;

const MANY: u64 = 1_000_000;

type Registers = Register<u8>;

/// Checks a register history given as "process event" lines. `w1`, `r1`, `r-` (reads nil) and `c12` invoke; `!`
/// completes with the value in the invocation, `x` fails, and `?` leaves the operation indeterminate.
fn register(lines: &[&str]) -> CheckResult {
    let specification = Registers { initial: None };
    let mut history = History::<Registers>::default();
    let mut responses: BTreeMap<u64, RegisterAnswer<u8>> = BTreeMap::new();
    for line in lines {
        let (process, what) = line.split_once(' ').unwrap();
        let process: u64 = process.parse().unwrap();
        let digits: Vec<Option<u8>> = what.chars().skip(1).map(|c| c.to_digit(10).map(|digit| digit as u8)).collect();
        let (call, response) = match what.chars().next().unwrap() {
            'r' => (RegisterCall::Read, RegisterAnswer::Holds(digits[0])),
            'w' => (RegisterCall::Write(digits[0]), RegisterAnswer::Done),
            'c' => (RegisterCall::CompareAndSet(digits[0], digits[1]), RegisterAnswer::Done),
            '!' => {
                history.respond(process, responses.remove(&process).unwrap()).unwrap();
                continue;
            }
            'x' => {
                history.fail(process).unwrap();
                continue;
            }
            _ => {
                history.give_up(process).unwrap();
                continue;
            }
        };
        history.call(process, call).unwrap();
        responses.insert(process, response);
    }
    check(&specification, &history, MANY)
}

fn holds(lines: &[&str]) -> bool {
    matches!(register(lines).verdict, Linearizability::Linearizable(_))
}

#[test]
fn operations_in_sequence_follow_the_specification() {
    assert!(holds(&["0 r-", "0 !", "0 w1", "0 !", "1 r1", "1 !", "1 c12", "1 !", "0 r2", "0 !"]));
    assert_eq!(register(&["0 w1", "0 !", "1 r-", "1 !"]).verdict, Linearizability::Not { operation: 1 });
    assert_eq!(register(&[]).verdict, Linearizability::Linearizable(vec![]));
}

#[test]
fn concurrent_operations_take_effect_in_any_order() {
    // Herlihy and Wing: reads that overlap a write may see the old value or the new one, but not the new one first.
    assert!(holds(&["0 w1", "1 r-", "1 !", "2 r1", "2 !", "0 !"]));
    let not = register(&["0 w1", "1 r1", "1 !", "2 r-", "2 !", "0 !"]);
    assert_eq!(not.verdict, Linearizability::Not { operation: 2 });
}

#[test]
fn an_indeterminate_operation_may_take_effect_late_or_never() {
    assert!(holds(&["0 w1", "0 ?", "1 r-", "1 !", "1 r1", "1 !", "1 r1", "1 !"]));
    assert!(holds(&["0 w1", "0 ?", "1 r-", "1 !"]));
    assert!(!holds(&["0 w1", "0 ?", "1 r1", "1 !", "1 r-", "1 !"]), "it cannot be undone");
    assert!(holds(&["0 w1", "1 r1", "1 !"]), "still outstanding at the end");
    assert!(!holds(&["0 w1", "0 x", "1 r1", "1 !"]), "a failed write has no effect");
}

#[test]
fn an_unsolicited_response_is_rejected() {
    let mut history = History::<Registers>::default();
    assert_eq!(history.respond(3, RegisterAnswer::Done), Err(Outstanding::Nothing));
    assert_eq!(history.call(3, RegisterCall::Read), Ok(0));
    assert_eq!(history.call(3, RegisterCall::Read), Err(Outstanding::Operation(0)));
    assert_eq!(history.call(4, RegisterCall::Read), Ok(1));
    assert_eq!(history.fail(3), Ok(0));
    assert_eq!(history.outstanding(4), Some(0), "indices shift down");
    assert_eq!(history.respond(4, RegisterAnswer::Holds(None)), Ok(0));
}

#[test]
fn the_first_non_linearizable_operation_is_reported() {
    // Process 2's stale read completes before process 3's.
    let lines = ["0 w1", "0 !", "0 w2", "0 !", "2 r1", "3 r1", "2 !", "3 !", "0 r2", "0 !"];
    assert_eq!(register(&lines).verdict, Linearizability::Not { operation: 2 });
    // Operations are ranked by response time, not invocation time.
    let lines = ["0 w1", "0 !", "2 r2", "0 r1", "0 !", "2 !"];
    assert_eq!(register(&lines).verdict, Linearizability::Not { operation: 1 });
}

#[test]
fn keys_are_checked_independently() {
    let mut history = History::<KeyValue>::default();
    let text = |text: &str| Some(text.to_owned());
    let key = |key: &str| key.to_owned();
    for (process, call, response) in [
        (0, KeyValueCall::Put(key("x"), text("1")), RegisterAnswer::Done),
        (1, KeyValueCall::Append(key("y"), key("a")), RegisterAnswer::Done),
        (1, KeyValueCall::Append(key("y"), key("b")), RegisterAnswer::Done),
        (2, KeyValueCall::Get(key("y")), RegisterAnswer::Holds(text("ab"))),
        (2, KeyValueCall::CompareAndSet(key("x"), text("2"), None), RegisterAnswer::Refused),
        (3, KeyValueCall::Get(key("x")), RegisterAnswer::Holds(None)),
        (3, KeyValueCall::Get(key("y")), RegisterAnswer::Holds(text("ba"))),
    ] {
        history.call(process, call).unwrap();
        history.respond(process, response).unwrap();
    }
    assert_eq!(check(&KeyValue::default(), &history, MANY).verdict, Linearizability::Not { operation: 5 });
}

#[test]
fn queues_are_first_in_first_out() {
    let result = |values: [u8; 2]| {
        let mut history = History::<Queue<u8>>::default();
        // Two concurrent enqueues, two sequential dequeues, then an empty queue.
        history.call(0, QueueCall::Enqueue(1)).unwrap();
        history.call(1, QueueCall::Enqueue(2)).unwrap();
        history.respond(0, QueueAnswer::Enqueued).unwrap();
        history.respond(1, QueueAnswer::Enqueued).unwrap();
        for value in [Some(values[0]), Some(values[1]), None] {
            history.call(2, QueueCall::Dequeue).unwrap();
            history.respond(2, QueueAnswer::Dequeued(value)).unwrap();
        }
        check(&Queue::default(), &history, MANY).verdict
    };
    assert!(matches!(result([1, 2]), Linearizability::Linearizable(_)));
    assert!(matches!(result([2, 1]), Linearizability::Linearizable(_)));
    assert_eq!(result([1, 1]), Linearizability::Not { operation: 3 });
}

#[test]
fn a_lock_has_one_holder() {
    let result = |second: LockAnswer| {
        let mut history = History::<Lock>::default();
        for (process, call, response) in [
            (0, LockCall::Acquire(0), LockAnswer::Granted),
            (1, LockCall::Acquire(1), second),
            (1, LockCall::Release(1), LockAnswer::Refused),
            (0, LockCall::Release(0), LockAnswer::Granted),
        ] {
            history.call(process, call).unwrap();
            history.respond(process, response).unwrap();
        }
        check(&Lock, &history, MANY).verdict
    };
    assert!(matches!(result(LockAnswer::Refused), Linearizability::Linearizable(_)));
    assert_eq!(result(LockAnswer::Granted), Linearizability::Not { operation: 1 });
}

#[test]
fn exceeding_the_budget_is_undecided() {
    let mut history = History::<Registers>::default();
    for process in 0..20 {
        history.call(process, RegisterCall::Write(Some(process as u8))).unwrap();
    }
    history.call(20, RegisterCall::Read).unwrap();
    history.respond(20, RegisterAnswer::Holds(Some(99))).unwrap();
    // Indeterminate writes are tried one at a time, completed ones in every order.
    assert_eq!(check(&Registers { initial: None }, &history, 20).verdict, Linearizability::Not { operation: 20 });
    for process in 0..20 {
        history.respond(process, RegisterAnswer::Done).unwrap();
    }
    let result = check(&Registers { initial: None }, &history, 1_000);
    assert_eq!(result.verdict, Linearizability::Undecided);
}

/// A counter history of "process event" words: `+` increments, `?` reads, and a number is a response.
fn counted(words: &str) -> Explained<u32> {
    let mut history = History::<Counter>::default();
    for word in words.split(' ') {
        let (process, what) = word.split_at(1);
        let process = process.parse().unwrap();
        match what {
            "+" => history.call(process, CounterCall::Add),
            "?" => history.call(process, CounterCall::Read),
            observed => history.respond(process, observed.parse().unwrap()),
        }
        .unwrap();
    }
    explained(&Counter, &history, MANY)
}

#[test]
fn responses_are_explained_by_a_linearization() {
    assert_eq!(counted("1+ 11 2? 21 1+ 2? 21 12"), Explained::InOrder(vec![(0, 1), (1, 1), (3, 1), (2, 2)]));
    // An indeterminate operation is linearized only if it was observed.
    assert_eq!(counted("1+ 2? 20"), Explained::InOrder(vec![(1, 0)]));
    assert_eq!(counted("1+ 2? 21"), Explained::InOrder(vec![(0, 1), (1, 1)]));
    assert_eq!(counted("1+ 2? 22"), Explained::Not { operation: 1 });
}

#[test]
fn later_events_do_not_move_a_violation() {
    // The pending increment explains the read of 1, until it returns 2.
    assert_eq!(counted("1+ 2? 21"), Explained::InOrder(vec![(0, 1), (1, 1)]));
    assert_eq!(counted("1+ 2? 21 12"), Explained::Not { operation: 0 });
    assert_eq!(counted("1+ 2? 21 12 2? 20 1+ 11"), Explained::Not { operation: 0 });
}

#[test]
fn a_violation_names_clients_in_both_languages() {
    let sentences = |reader: u64| {
        let keys = Keys::default();
        let mut history = History::<Keys>::default();
        for (process, call, response) in [
            (1, KeyValueCall::Put(String::new(), Some("1".to_owned())), RegisterAnswer::Done),
            (reader, KeyValueCall::Get(String::new()), RegisterAnswer::Holds(None)),
        ] {
            history.call(process, call).unwrap();
            history.respond(process, VersionedAnswer { version: None, response }).unwrap();
        }
        let effort = &mut Effort::up_to(MANY);
        let verdict = verdict(&keys, &history, effort);
        let of_process = &|process| NodeId(process as u8);
        let display_name = &|NodeId(number)| say!("Client {number}", "客户端 {number}");
        let named = NamedClients { all: Vec::new(), of_process, display_name };
        let plain = Clients { all: Vec::new(), of_process, name: &|node| ["p0", "p1", "p2"][node.index()] };
        let views =
            [history_view(&keys, &history, &verdict, named, effort), shown(&keys, &history, &verdict, plain, effort)];
        views.map(|view| match view.explained {
            show::Explained::Not(contradiction) => contradiction.text,
            _ => panic!("the stale read is not linearizable"),
        })
    };
    let [named, plain] = sentences(2);
    assert_eq!(named.en, "Client 2 read nil after Client 1 had written 1, and nobody wrote nil in between.");
    assert_eq!(named.zh, "客户端 1 已经写入 1，此后客户端 2 却读到 nil，而其间并未写入过 nil。");
    assert_eq!(plain.zh, "p1 已经写入 1，此后 p2 却读到 nil，而其间并未写入过 nil。");
    let same_client = Text::new(
        "Client 1 read nil after it had written 1, and nobody wrote nil in between.",
        "客户端 1 已经写入 1，此后却读到 nil，而其间并未写入过 nil。",
    );
    assert_eq!(sentences(1)[0], same_client);
}

/// 10,000 operations, three at a time: configurations stay small however long the history is.
#[test]
fn long_histories_stay_within_the_budget() {
    let mut history = History::<Registers>::default();
    for round in 0..3_333u32 {
        let value = (round % 200) as u8;
        history.call(0, RegisterCall::Write(Some(value))).unwrap();
        history.call(1, RegisterCall::Read).unwrap();
        history.call(2, RegisterCall::CompareAndSet(Some(value), Some(value))).unwrap();
        history.respond(2, RegisterAnswer::Done).unwrap();
        history.respond(1, RegisterAnswer::Holds(Some(value))).unwrap();
        history.respond(0, RegisterAnswer::Done).unwrap();
    }
    let result = check(&Registers { initial: None }, &history, 50_000);
    assert!(matches!(result.verdict, Linearizability::Linearizable(order) if order.len() == 9_999));
    history.call(0, RegisterCall::Read).unwrap();
    history.respond(0, RegisterAnswer::Holds(Some(250))).unwrap();
    let result = check(&Registers { initial: None }, &history, 50_000);
    assert_eq!(result.verdict, Linearizability::Not { operation: 9_999 });
}

/// Whether any order of the completed operations and some indeterminate ones respects real time and the specification.
fn by_brute_force(history: &History<Registers>) -> bool {
    fn go(history: &History<Registers>, state: Option<u8>, linearized: u32) -> bool {
        let calls = history.calls();
        let open = |index: usize| linearized >> index & 1 == 0;
        if (0..calls.len()).all(|index| !open(index) || calls[index].response.is_none()) {
            return true;
        }
        (0..calls.len()).filter(|index| open(*index)).any(|index| {
            let call = &calls[index];
            let later = |other: usize| open(other) && calls[other].returned < call.called;
            let specification = Registers { initial: None };
            !(0..calls.len()).any(later)
                && specification
                    .after(&state, &call.call, call.response.as_ref())
                    .is_some_and(|next| go(history, next, linearized | 1 << index))
        })
    }
    go(history, None, 0)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn it_agrees_with_brute_force(steps in prop::collection::vec((0u64..4, 0u8..6, 0u8..3, 0u8..3), 0..18)) {
        let mut history = History::<Registers>::default();
        for (process, what, one, other) in steps {
            match (history.outstanding(process), what) {
                (Some(_), 0) => drop(history.fail(process)),
                (Some(_), 1) => drop(history.give_up(process)),
                (Some(index), _) => {
                    let response = match history.calls()[index].call {
                        RegisterCall::Read => RegisterAnswer::Holds(one.checked_sub(1)),
                        RegisterCall::CompareAndSet(..) if what == 2 => RegisterAnswer::Refused,
                        _ => RegisterAnswer::Done,
                    };
                    history.respond(process, response).unwrap();
                }
                (None, 0..=2) => drop(history.call(process, RegisterCall::Read)),
                (None, 3 | 4) => drop(history.call(process, RegisterCall::Write(one.checked_sub(1)))),
                (None, _) => {
                    let call = RegisterCall::CompareAndSet(one.checked_sub(1), other.checked_sub(1));
                    history.call(process, call).unwrap();
                }
            }
        }
        let result = check(&Registers { initial: None }, &history, MANY);
        let linearizable = matches!(result.verdict, Linearizability::Linearizable(_));
        prop_assert_eq!(linearizable, by_brute_force(&history));
        if let Linearizability::Linearizable(order) = result.verdict {
            let specification = Registers { initial: None };
            let mut state = None;
            for index in order {
                let call = &history.calls()[index];
                state = specification.after(&state, &call.call, call.response.as_ref()).unwrap();
            }
        }
    }
}

#[test]
fn an_unsolicited_response_is_a_standard_error() {
    let error: Box<dyn std::error::Error + Send + Sync> =
        History::<Counter>::default().respond(1, 0).unwrap_err().into();
    assert_eq!(error.to_string(), "the process has no pending operation");
}
