mod days;
mod harnesses;
mod warnings;

use super::*;
use crate::testing::{Kind, Workload};
use crate::{Fault, Limits, Nil, Reading};

const LIMITS: Limits = Limits { configurations: 1_000_000, bytes: 1 << 28, threads: 1, decides_all: false };

fn read_with(text: &str, options: &Options) -> History {
    History::read(text.to_owned(), options).unwrap_or_else(|bad| panic!("{text}\n{}: {}", bad.number, bad.why))
}

fn read(text: &str) -> History {
    read_with(text, &Options::default())
}

/// The line of the first violation.
fn violation(history: &History) -> Option<usize> {
    let report = history.check(&LIMITS, &|_| {});
    assert!(history.observes() && report.is_linearizable().is_some());
    report.keys[0].violating().map(|operation| history.line_number(operation.response))
}

fn holds(text: &str) -> bool {
    violation(&read(text)).is_none()
}

fn error(text: &str, specification: Option<Specification>) -> (usize, String) {
    let Err(BadLine { number, why }) = History::read(text.to_owned(), &Options { specification, ..Options::default() })
    else {
        panic!("{text} is accepted")
    };
    (number, why.to_string())
}

#[test]
fn lines_are_read_with_and_without_what_a_logger_writes() {
    let text = "INFO  jepsen.core - Worker 0 starting\n\
        INFO  jepsen.util - 0\t:invoke\t:write\t3\n\
        INFO [2020-01-01] jepsen worker 0 - jepsen.util :nemesis :info :start \"Cut off {n1 #{n2}}\"\n\
        ; a comment\n\
        \n\
        0 :ok :write 3\n\
        {:process 1, :type :invoke, :f :read, :value nil}\n\
        {:type :ok, :f :read, :process 1, :value 3, :time 17}\n";
    let history = read(text);
    let [write, read] = history.operations() else { panic!("{:?}", history.operations()) };
    assert_eq!(history.line(write.invocation), crate::Line { number: 2, text: "0 :invoke :write 3".to_owned() });
    assert_eq!((history.line_number(read.response), violation(&history)), (8, None));
}

/// The same invalid read in every supported format: each must be found, at the right line.
#[test]
fn whole_files_are_read_as_their_tools_write_them() {
    let operations = [
        "{:process 0, :type :invoke, :f :write, :value 1}",
        "{:process 0, :type :ok, :f :write, :value 1}",
        "{:process :nemesis, :type :info, :f :kill, :value #{\"n1\" \"n2\"}, :at #inst \"2024-05-06T07:08:09Z\"}",
        "{:process 1, :type :invoke, :f :read, :value nil}",
        "{:process 1, :type :ok, :f :read, :value 2, :error [\"ERROR\" \\a ##NaN]}",
    ];
    let lines = operations.join("\n");
    let spread = lines.replace(", :f", ",\n :f");
    let log = "2024-05-06 07:08:09,123{GMT}\tINFO\t[jepsen test runner] jepsen.cli: Command line:\n\
        lein run test --concurrency 2n\n\
        2024-05-06 07:08:09,124{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n\
        {:nodes [\"n1\" \"n2\"]\n \
        :checker\n \
        #object[jepsen.checker$compose$reify__1 \"0x1\" \"jepsen.checker$compose$reify__1@1\"]}\n\
        \n\
        2024-05-06 07:08:10,000{GMT}\tINFO\t[jepsen worker 0] LOGGER: 0\t:invoke\t:write\t1\n\
        2024-05-06 07:08:10,001{GMT}\tINFO\t[jepsen worker 0] LOGGER: 0\t:ok\t:write\t1\n\
        2024-05-06 07:08:10,002{GMT}\tWARN\t[jepsen worker 1] jepsen.core: Process 7 crashed\n\
        java.net.SocketTimeoutException: 0 :ok\n\
        \tat java.base/java.lang.Thread.run(Thread.java:833)\n\
        2024-05-06 07:08:10,003{GMT}\tINFO\t[jepsen nemesis] LOGGER: :nemesis\t:info\t:kill\t#{\"n1\"}\n\
        2024-05-06 07:08:10,004{GMT}\tINFO\t[jepsen worker 1] LOGGER: 1\t:invoke\t:read\tnil\n\
        2024-05-06 07:08:10,005{GMT}\tINFO\t[jepsen worker 1] LOGGER: 1\t:ok\t:read\t2\n\
        2024-05-06 07:08:11,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: {:valid? false,\n \
        :op {:process 1, :type :ok, :f :read, :value 2}}\n\
        Analysis invalid!\n";
    let words = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n:nemesis\t:info\t:kill\t#{\"n1\"}\n2\t:invoke\t:write\t3\n\
        2\t:fail\t:write\t3\tERROR: refused\n  Detail: INFO\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t2\n";
    for (text, line) in [
        (lines.clone(), 5),
        (lines.replace("{:process", "#jepsen.history.Op{:index 3, :process"), 5),
        (format!("; recorded\n[{lines}]\n"), 6),
        (format!("({})", lines.replace('\n', " ")), 1),
        (format!("[\n{spread}\n; the end\n]"), 10),
        (spread, 9),
        (log.replace("LOGGER", "jepsen.util"), 15),
        (log.replace("LOGGER", "jepsen.print"), 15),
        (log.replace("LOGGER:", "jepsen.util: [ 2327886777 ]"), 15),
        (format!("$ lein run test\n...\n{}", log.replace("LOGGER", "my.own")), 17),
        (words.to_owned(), 8),
    ] {
        let history = read(&text);
        assert_eq!((violation(&history), history.operations().len()), (Some(line), 2), "{text}");
        assert_eq!(history.faults.len(), 1, "{text}");
    }
}

#[test]
fn log_levels_inside_values_are_not_log_prefixes() {
    let failed = "1 :invoke :write 2\n1 :fail :write 2 \"WARN: disk\"\n3 :invoke :read nil\n3 :ok :read 2\n";
    assert!(!holds(failed));
    assert!(holds(&failed.replace(":fail", ":info")));
    assert!(holds(
        "0 :invoke :write \"INFO b - 3 :ok\"\n0 :ok :write ERROR\n0 :invoke :read nil\n0 :ok :read \"INFO b - 3 :ok\"\n"
    ));
}

#[test]
fn failed_operations_have_no_effect_and_indeterminate_ones_may() {
    assert!(holds(
        "0 :invoke :cas [nil 1]\n1 :invoke :write 2\n0 :fail :cas [nil 1]\n1 :info :write :timed-out\n\
        2 :invoke :read nil\n2 :ok :read nil\n2 :invoke :read nil\n2 :ok :read 2\n"
    ));
    assert!(!holds("0 :invoke :cas [nil 1]\n0 :fail :cas [nil 1]\n2 :invoke :read nil\n2 :ok :read 1\n"));
}

#[test]
fn a_nil_read_means_empty_or_unknown() {
    let text = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil\n0 :invoke :read nil\n0 :ok :read 1\n";
    let ignoring = read_with(text, &Options { nil: Nil::Unknown, ..Options::default() });
    assert_eq!((violation(&read(text)), violation(&ignoring), ignoring.nil_reads), (Some(4), None, 1));
}

#[test]
fn a_register_may_hold_a_pair_and_keys_are_not_taken_for_one() {
    assert!(holds("0 :invoke :write [1 2]\n0 :ok :write [1 2]\n1 :invoke :read nil\n1 :ok :read [1 2]\n"));
    assert!(!holds("0 :invoke :write [1 2]\n0 :ok :write [1 2]\n1 :invoke :read nil\n1 :ok :read [3 2]\n"));
    for (text, says) in [
        ("0 :invoke :read [7 nil]", "has a key: use --spec key-value"),
        ("0 :invoke :cas [7 [1 2]]", "has a key: use --spec key-value"),
        ("0 :invoke :read [7 [nil nil]]", "has a version: use --spec versioned"),
        ("0 :invoke :read [nil nil]", "has a version: use --spec versioned"),
        ("0 :invoke :cas [7 [nil [1 2]]]", "has a version: use --spec versioned"),
        ("0 :invoke :get 7\n0 :ok :get 1", "line 1 reads key “7”: use --spec key-value"),
    ] {
        let (number, why) = error(text, Some(Specification::Register));
        assert_eq!((number, why.contains(says)), (text.lines().count(), true), "{text}: {why}");
    }
    // Knossos also puts a read's result in its invocation.
    assert!(holds("0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read 1\n1 :ok :read 1\n"));
}

#[test]
fn keys_are_read_from_pairs_or_a_key_field() {
    let text = "0 :invoke :write [x 1]\n0 :ok :write [x 1]\n0 :invoke :append [y \"a\"]\n0 :ok :append [y \"a\"]\n\
        0 :invoke :cas [x [1 2]]\n0 :ok :cas [x [1 2]]\n\
        1 :invoke :read [x nil]\n1 :ok :read [x 2]\n1 :invoke :get y\n1 :ok :get a\n\
        {:process 2, :type :invoke, :f :get, :key \"y\", :value nil}\n\
        {:process 2, :type :ok, :f :get, :key \"y\", :value \"a\"}\n\
        1 :invoke :write [z [1 2]]\n1 :ok :write [z [1 2]]\n1 :invoke :get z\n1 :ok :get [1 2]\n";
    assert!(holds(text));
}

/// The format of jepsen.etcd, and the semantics of its `VersionedRegister`.
#[test]
fn versions_are_checked_with_values() {
    let text = "0 :invoke :write [7 [nil 1]]\n0 :ok :write [7 [1 1]]\n0 :invoke :cas [7 [nil [1 3]]]\n\
        0 :ok :cas [7 [2 [1 3]]]\n1 :invoke :read [7 [nil nil]]\n1 :ok :read [7 [2 3]]\n\
        1 :invoke :read [8 [nil nil]]\n1 :ok :read [8 [nil nil]]\n";
    let line = |text: &str| violation(&read(text));
    assert!(holds(text));
    assert_eq!(line(&text.replace("[2 3]]", "[1 3]]")), Some(6));
    assert_eq!(line(&text.replace("[2 3]]", "[2 1]]")), Some(6));
    // Jepsen's per-key files omit the key.
    let of_one = "0 :invoke :write [nil 1]\n0 :ok :write [1 1]\n0 :invoke :cas [nil [1 3]]\n0 :ok :cas [2 [1 3]]\n\
        1 :invoke :read [nil nil]\n1 :ok :read [2 3]\n";
    assert!(holds(of_one));
    assert_eq!(line(&of_one.replace(":read [2 3]", ":read [1 3]")), Some(6));
    for text in [text, of_one] {
        let (number, why) = error(text, Some(Specification::KeyValue));
        assert_eq!((number, why.contains("has a version: use --spec versioned")), (1, true), "{why}");
    }
}

#[test]
fn a_bad_line_is_named_with_its_number() {
    let table = |rows: &str| format!("client,op,value,start,end\n{rows}");
    for (text, number, why) in [
        ("0 :invoke :read nil\n\n0 :invoke :read nil", 3, "the one on line 1 is pending"),
        ("0 :ok :read 3", 1, "has a response without an invocation"),
        ("0 :ok :add 3\n0 :invoke :read nil", 1, "an excerpt; a counter can only be checked from the start"),
        ("0 :invoke :write 1\n0 :ok :read 1", 2, "“:read” does not match “:write” on line 1"),
        ("0 :begun :read 3", 1, "“:begun” is not one of"),
        ("me :invoke :read 3", 1, "“me” is not a process number"),
        ("0 :invoke", 1, "the function is missing"),
        ("0 :invoke :cas 3", 1, "“3” is not a pair"),
        ("0 :invoke :fly nil", 1, "“fly” is not a supported operation"),
        ("0 :invoke :write 1\n1 :invoke :dequeue nil", 2, "a register has no “dequeue”"),
        ("0 :invoke :acquire \"n1\"", 1, "could be a lock's name or its owner"),
        ("0 :invoke :read [", 1, "“]” is missing"),
        ("0 :invoke :read nil\n...\n0 :ok :read 1", 2, "“...” is not an operation"),
        ("{:process 1}", 1, ":type is missing"),
        ("\n[{:process 1, :type :invoke, :f :read}\n", 3, "before the bracket on line 2 is closed"),
        ("\n{:process 1, :type :invoke\n", 2, "“}” is missing"),
        ("[{:process 1, :type :invoke, :f :read} 1]", 1, "“1” is not an operation"),
        ("[\n {\"process\": 0,, } ]", 2, "this is not valid JSON"),
        ("{\"process\": 0, \"ty", 1, "ends in the middle of this record"),
        (&table("0,read,1,20,10"), 2, "ends before it starts"),
        (&table("0,read,1,,10"), 2, "the start time is missing"),
        (&table("\n0,read,1,5/6/2024 07:08,10"), 3, "is not a time"),
        (&table("0,read,1,1.71498E+18,1.71498E+18"), 2, "was rounded by a spreadsheet"),
        (&table("0,cas,[1,2],10,20"), 2, "quote a value that contains the delimiter"),
    ] {
        let (found, sentence) = error(text, None);
        assert!(found == number && sentence.contains(why), "{text}: {found}: {sentence}");
    }
    for (text, why) in [
        ("0 :invoke :write 3", "expected [key value]"),
        ("0 :invoke :read nil", "the key is missing: write [key value], or use --spec register"),
        ("0 :invoke :read [x nil]\n0 :ok :read [y 1]", "the response is for key “y”, but line 1 requested “x”"),
    ] {
        let (_, sentence) = error(text, Some(Specification::KeyValue));
        assert!(sentence.contains(why), "{text}: {sentence}");
    }
}

#[test]
fn transactional_workloads_are_named() {
    for (text, workload) in [
        ("{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil]]}\n{:value [[:append 1 2]]}", "list-append"),
        (r#"[{"process": 1, "type": "invoke", "value": [["append", 253, 1]]}]"#, "list-append"),
        ("0 :invoke :txn [[:w 1 2]]", "rw-register"),
        ("{:type :invoke, :f :read, :value [[:r 0 nil] [:r 1 nil]]}", "long-fork"),
        ("0 :invoke :transfer {:from 1, :to 2, :amount 3}", "bank"),
        ("0 :invoke :read nil\n0 :ok :read {0 10, 1 -10}", "bank"),
    ] {
        let (_, sentence) = error(text, None);
        assert!(sentence.contains(&format!("the {workload} workload; check it with ")), "{text}: {sentence}");
    }
}

/// A write of 1 and then a read of 2 in each format, with the line of the read's response.
#[test]
fn the_format_is_detected() {
    let events = [
        r#"{"process": "a", "type": "invoke", "f": "write", "value": 1}"#,
        r#"{"process": "a", "type": "ok", "f": "write", "value": 1}"#,
        r#"{"process": "b", "type": "invoke", "f": "read", "value": null}"#,
        r#"{"process": "b", "type": "ok", "f": "read", "value": 2}"#,
    ];
    let porcupine = r#"{"ClientId": 1, "Input": {"Op": 0, "Key": "x", "Value": ""}, "Call": 30, "Output": {"Value": "2"}, "Return": 40}
        {"ClientId": 0, "Input": {"Op": 1, "Key": "x", "Value": "1"}, "Call": 10, "Output": {"Value": ""}, "Return": 20}"#;
    let etcd = r#"{"ClientId": 0, "Call": 10, "Return": 20, "Output": {"Error": ""}, "Input": {"Type": "txn", "Range": null,
            "Txn": {"OperationsOnSuccess": [{"Type": "put-operation", "Put": {"Key": "x", "Value": {"Value": "1"}}}]}}}
        {"ClientId": 1, "Call": 30, "Return": 40, "Output": {"Range": {"KVs": [{"Key": "x", "Value": {"Value": "2"}}]}},
            "Input": {"Type": "range", "Range": {"Start": "x", "End": "", "Revision": 0}, "Txn": null}}"#;
    let text = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2\n";
    let by_event = Layout::Events;
    let by_operation = Layout::Operations;
    for (text, syntax, layout, line) in [
        (&*events.join("\n"), Syntax::JsonLines, by_event, 4),
        (&format!("[{}]", events.join(",")), Syntax::Json, by_event, 1),
        (
            &format!("{{\"name\": \"t\", \"history\": [\n{}], \"valid\": false}}", events.join(",\n")),
            Syntax::Json,
            by_event,
            5,
        ),
        (porcupine, Syntax::JsonLines, by_operation, 1),
        (etcd, Syntax::JsonLines, by_operation, 3),
        ("client,op,key,value,start,end\n0,write,x,1,10,20\n1,read,x,2,30,40", Syntax::Csv, by_operation, 3),
        (
            "Run 7;;\nOp;Value;Start (ms);End (ms)\nPUT;1;9,5;1.020,5\n;;;\nGET;2;1030;1040,25\n",
            Syntax::Csv,
            by_operation,
            5,
        ),
        (
            "op\tvalue\tresult\tstart_time\tend_time\nset\t1\tOK\t2024-05-06T07:08:09.1+02:00\t2024-05-06T05:08:09.2Z\nget\t\t2.0\t2024/05/06 05:08:10\t2024/05/06 05:08:11",
            Syntax::Csv,
            by_operation,
            3,
        ),
        (
            "| 操作 | 值 | 开始 | 结束 |\n| --- | --: | --- | --- |\n| write | 1 | 7:08:09 | 7:08:10 |\n| read | 2 | 7:08:11 | 7:08:12 |",
            Syntax::Csv,
            by_operation,
            4,
        ),
        ("process,type,f,value\n0,invoke,write,1\n0,ok,write,1\n1,invoke,read,\n1,ok,read,2", Syntax::Csv, by_event, 5),
        (&text.replace(':', ""), Syntax::Text, by_event, 4),
        (&format!("History from run 7:\n\n```clojure\n{text}```\nAny ideas?"), Syntax::Text, by_event, 7),
        (
            &format!("[me@host ~]$ cat history.txt\n{}", text.replace(":ok", "\u{1b}[1;32m:ok\u{1b}[0m")),
            Syntax::Text,
            by_event,
            5,
        ),
        (&format!("> {}", text.replace('\n', "\n> ").replace(' ', "\u{a0}")), Syntax::Text, by_event, 4),
    ] {
        let history = read(text);
        assert_eq!((history.format, violation(&history)), (Format { syntax, layout }, Some(line)), "{text}");
        assert_eq!(history.operations().len(), 2, "{text}");
    }
}

#[test]
fn equal_times_are_concurrent_unless_the_client_is_the_same() {
    let table = |rows: &str| format!("client,op,value,start,end,status\n{rows}");
    assert!(holds(&table("a,write,1,0,10\nb,read,,10,20")));
    assert!(!holds(&table("a,write,1,0,10\na,read,,10,20")));
    // Nanoseconds since 1970 are compared exactly.
    assert!(!holds(&table("a,write,1,0,1714979289000000001\nb,read,,1714979289000000002,1714979289000000003")));
    for unknown in ["", "-1", "9223372036854775807", "10,timeout"] {
        assert!(holds(&table(&format!("a,write,1,5,{unknown}\nb,read,,20,30\nb,read,1,40,50"))), "{unknown}");
    }
}

#[test]
fn the_data_type_is_detected() {
    for (operations, detected) in [
        ("write 1 1, read nil 1", "register"),
        ("write [x 1] 0, delete x 0, read [x nil] [x nil], read y nil", "key-value store, 2 keys"),
        ("append [x 1] 0, append [x 2] 0, read [x nil] [x [1 2]]", "key-value store, appends to lists"),
        ("get x \"\"", "key-value store, initially \"\""),
        ("add 2 2, decr nil 1, read nil 1", "counter"),
        ("add [a 2] [a 2], read [a nil] [a 2], read [b nil] [b 0]", "counter, 2 keys"),
        ("add 2 2, add 1 1, read nil #{1 2}", "set"),
        ("add [7 2] [7 2], read [7 nil] [7 [2]]", "set"),
        ("add 2 2, remove 2 2, contains 2 false", "set"),
        ("acquire nil nil, release nil nil", "mutex"),
        ("acquire nil 7, release nil nil, acquire nil {:fence 8}", "mutex with fencing tokens"),
        ("enqueue 1 1, dequeue nil 1, dequeue nil nil", "FIFO queue"),
    ] {
        let events = |operation: &str| {
            let (function, values) = operation.split_once(' ').unwrap();
            let mut reader = edn::Reader::of(values);
            reader.next().unwrap();
            format!(
                "0 :invoke :{function} {}\n0 :ok :{function} {}\n",
                values.strip_suffix(reader.rest()).unwrap(),
                reader.rest()
            )
        };
        let history = read(&operations.split(", ").map(events).collect::<String>());
        assert_eq!((&*history.data_type().en, violation(&history)), (detected, None), "{operations}");
    }
}

#[test]
fn faults_are_paired_by_their_names() {
    let functions = ["start-partition", "kill", "stop-partition", "grow", "start", "pause", "resume", "bump-clock"];
    let nemesis = |function: &&str| {
        format!(":nemesis :info :{function} nil\n0 :invoke :read nil\n:nemesis :info :{function} {{\n0 :ok :read nil\n")
    };
    let faults = |functions: &[&str]| read(&functions.iter().map(nemesis).collect::<String>()).faults;
    let fault = |(name, from, to): (&str, u32, Option<u32>)| Fault { name: name.to_owned(), from, to };
    let expected = [
        ("partition", 0, Some(4)),
        ("kill", 2, Some(8)),
        ("grow", 6, Some(7)),
        ("pause", 10, Some(12)),
        ("bump-clock", 14, None),
    ];
    assert_eq!(faults(&functions), expected.map(fault));
    assert_eq!(faults(&["start", "stop", "start"]), [("nemesis", 0, Some(2)), ("nemesis", 4, None)].map(fault));
}

#[test]
fn a_written_history_reads_the_same() {
    for (kind, functions) in [
        (Kind::Register, &["read", "write", "cas", "append", "delete"][..]),
        (Kind::Versioned, &["read", "write", "cas"]),
        (Kind::List, &["read", "append"]),
        (Kind::Counter, &["read", "add", "incr"]),
        (Kind::Set, &["read", "add", "remove", "contains"]),
        (Kind::Mutex, &["acquire", "release"]),
        (Kind::Queue, &["enqueue", "dequeue"]),
    ] {
        let history = read(
            &Workload { kind, functions, operations: 40, clients: 3, values: Some(4), timeouts: 8, bugs: 0 }.history(2),
        );
        let again = read_with(&history.written(&[]), &history.reading.clone().into());
        let labels = |history: &History| {
            let object = history.objects().next().unwrap();
            object
                .operations
                .iter()
                .map(|it| (history.client(it.process), object.label(it).0, it.is_completed()))
                .collect::<Vec<_>>()
        };
        assert_eq!((labels(&again), violation(&again)), (labels(&history), None), "{kind:?}");
    }
}

#[test]
fn no_truncation_or_missing_character_panics() {
    let edn = include_str!("../../../../tests/histories/lost-write.edn");
    let others = [
        include_str!("../../../../tests/histories/lock.jsonl"),
        include_str!("../../../../tests/histories/timeout.csv"),
    ];
    for text in [edn].into_iter().chain(others) {
        let damaged = (0..text.len()).flat_map(|at| {
            [text[..at].to_owned(), text[at..].to_owned(), format!("{}é{}", &text[..at], &text[at + 1..])]
        });
        let histories: Vec<History> = damaged.flat_map(|text| History::read(text, &Options::default())).collect();
        assert!(histories.len() > 100);
        for history in &histories {
            let report = history.check(&LIMITS, &|_| {});
            assert!(
                report.violation().is_none_or(|(key, operation)| !key.object.explain(operation).says.zh.is_empty())
            );
        }
    }
}

#[test]
fn a_boxed_error_names_its_line() {
    let bad_line = BadLine { number: 3, why: Text::new("no operation", "没有操作") };
    let error: Box<dyn std::error::Error + Send + Sync> = bad_line.into();
    assert_eq!(error.to_string(), "line 3: no operation");
}

#[test]
fn a_compare_and_set_may_list_its_key_with_its_values() {
    let swap = "0 :invoke :write [x a]\n0 :ok :write [x a]\n0 :invoke :cas [x a b]\n0 :ok :cas [x a b]\n";
    assert!(holds(&format!("{swap}0 :invoke :read [x nil]\n0 :ok :read [x b]")));
    assert!(!holds(&format!("{swap}0 :invoke :read [x nil]\n0 :ok :read [x a]")));
    assert!(holds(r#"{"op": "cas", "value": ["x", null, 1], "start": 1, "end": 2}"#));
    assert!(!holds(r#"{"op": "cas", "value": ["x", 0, 1], "start": 1, "end": 2}"#));
}

#[test]
fn each_key_has_one_inferred_initial_value() {
    let options = Options { initial: Some(Some(Reading::INFER.to_owned())), ..Options::default() };
    let used = "0 :invoke :read [x nil]\n0 :ok :read [x a]\n0 :invoke :read [y nil]\n0 :ok :read [y b]\n";
    for (rest, line) in [
        ("0 :invoke :read [z nil]\n0 :ok :read [z nil]", None),
        ("0 :invoke :setnx [z 1]\n0 :ok :setnx [z false]", None),
        ("0 :invoke :delete x\n0 :ok :delete x\n0 :invoke :read [x nil]\n0 :ok :read [x \"\"]", None),
        ("0 :invoke :read [x nil]\n0 :ok :read [x b]", Some(6)),
        ("0 :invoke :write [z 1]\n0 :ok :write [z 1]\n0 :invoke :read [z nil]\n0 :ok :read [z 2]", Some(8)),
    ] {
        assert_eq!(violation(&read_with(&format!("{used}{rest}"), &options)), line, "{rest}");
    }

    let counter = History::read("0 :invoke :incr 1\n0 :ok :incr 5".to_owned(), &options);
    assert!(counter.is_err_and(|bad| bad.why.en.contains("cannot be inferred")));
}
