use super::*;
use crate::linearizable::{Linearizability, judge};

fn check_as(text: &str, nil: Nil, initial: Option<&str>) -> Linearizability {
    let recorded =
        read(text, Specification::Register, nil).unwrap_or_else(|bad| panic!("line {}: {}", bad.number, bad.why));
    assert_eq!(recorded.places.len(), recorded.history.calls().len());
    judge(&Keys { initial: initial.map(str::to_owned), versioned: false }, &recorded.history, 1_000_000).verdict
}

fn holds(text: &str) -> bool {
    matches!(check_as(text, Nil::Nothing, None), Linearizability::Linearizable(_))
}

fn parse_error(read: Result<usize, BadLine>) -> (usize, String) {
    let Err(BadLine { number, why }) = read else { panic!("expected a parse error") };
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
    let recorded = read(text, Specification::Register, Nil::Nothing).unwrap_or_else(|bad| panic!("{}", bad.why));
    assert_eq!(recorded.history.calls().len(), 2);
    assert_eq!(recorded.places[0].called, Line { number: 2, text: "0 :invoke :write 3".to_owned() });
    assert_eq!(recorded.places[1].answered.as_ref().unwrap().number, 8);
    assert!(holds(text));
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
        let recorded = read(&text, Specification::Register, Nil::Nothing)
            .unwrap_or_else(|bad| panic!("{text}\n{}: {}", bad.number, bad.why));
        assert_eq!(check_as(&text, Nil::Nothing, None), Linearizability::Not { operation: 1 }, "{text}");
        assert_eq!(recorded.places[1].answered.as_ref().unwrap().number, line, "{text}");
        assert_eq!(recorded.history.calls().len(), 2);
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
    assert_eq!(check_as(text, Nil::Nothing, None), Linearizability::Not { operation: 1 });
    assert!(matches!(check_as(text, Nil::Unknown, None), Linearizability::Linearizable(_)));
    assert_eq!(read(text, Specification::Register, Nil::Unknown).map(|recorded| recorded.nil_reads).ok(), Some(1));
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
        let (number, why) =
            parse_error(read(text, Specification::Register, Nil::Nothing).map(|recorded| recorded.events));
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
    let recorded = read(text, Specification::KeyValue, Nil::Nothing).unwrap_or_else(|bad| panic!("{}", bad.why));
    let judged = judge(&Keys::default(), &recorded.history, 1_000_000);
    assert!(matches!(judged.verdict, Linearizability::Linearizable(_)));
}

/// The format of jepsen.etcd, and the semantics of its `VersionedRegister`.
#[test]
fn versions_are_checked_with_values() {
    let text = "0 :invoke :write [7 [nil 1]]\n0 :ok :write [7 [1 1]]\n0 :invoke :cas [7 [nil [1 3]]]\n\
        0 :ok :cas [7 [2 [1 3]]]\n1 :invoke :read [7 [nil nil]]\n1 :ok :read [7 [2 3]]\n\
        1 :invoke :read [8 [nil nil]]\n1 :ok :read [8 [nil nil]]\n";
    let verdict = |text: &str| {
        let recorded = read(text, Specification::Versioned, Nil::Nothing).unwrap_or_else(|bad| panic!("{}", bad.why));
        judge(&Keys { initial: None, versioned: true }, &recorded.history, 1_000_000).verdict
    };
    assert!(matches!(verdict(text), Linearizability::Linearizable(_)));
    assert_eq!(verdict(&text.replace("[2 3]]", "[1 3]]")), Linearizability::Not { operation: 2 });
    assert_eq!(verdict(&text.replace("[2 3]]", "[2 1]]")), Linearizability::Not { operation: 2 });
    // Jepsen's per-key files omit the key.
    let of_one = "0 :invoke :write [nil 1]\n0 :ok :write [1 1]\n0 :invoke :cas [nil [1 3]]\n0 :ok :cas [2 [1 3]]\n\
        1 :invoke :read [nil nil]\n1 :ok :read [2 3]\n";
    assert!(matches!(verdict(of_one), Linearizability::Linearizable(_)));
    assert_eq!(verdict(&of_one.replace(":read [2 3]", ":read [1 3]")), Linearizability::Not { operation: 2 });
    for text in [text, of_one] {
        let (number, why) =
            parse_error(read(text, Specification::KeyValue, Nil::Nothing).map(|recorded| recorded.events));
        assert_eq!((number, why.contains("has a version: use --spec versioned")), (1, true), "{why}");
    }
}

#[test]
fn a_bad_line_is_named_with_its_number() {
    for (text, number, why) in [
        ("0 :invoke :read nil\n\n0 :invoke :read nil", 3, "the one on line 1 is pending"),
        ("0 :ok :read 3", 1, "has a response without an invocation"),
        ("0 :invoke :write 1\n0 :ok :read 1", 2, "“:read” does not match “:write” on line 1"),
        ("0 :start :read 3", 1, "“:start” is not one of"),
        ("me :invoke :read 3", 1, "“me” is not a process number"),
        ("0", 1, "the type is missing"),
        ("0 :invoke", 1, "the function is missing"),
        ("0 :invoke :cas 3", 1, "“3” is not a pair"),
        ("0 :invoke :cas [1 2 3]", 1, "“[1 2 3]” is not a pair"),
        ("0 :invoke :fly nil", 1, "only read, write and cas, not “fly”"),
        ("0 :invoke :read [", 1, "“]” is missing"),
        ("{:process 1}", 1, ":type is missing"),
        ("\n[{:process 1, :type :invoke, :f :read}\n", 3, "before the bracket on line 2 is closed"),
        ("\n{:process 1, :type :invoke\n", 2, "“}” is missing"),
        ("[1 2]", 1, "“1” is not an operation"),
        ("{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}", 1, "this is JSON"),
        ("[\n {\n  \"process\": 0 } ]", 2, "this is JSON"),
    ] {
        let (found, sentence) =
            parse_error(read(text, Specification::Register, Nil::Nothing).map(|recorded| recorded.events));
        assert_eq!(found, number, "{text}: {sentence}");
        assert!(sentence.contains(why), "{text}: {sentence}");
    }
    for (text, why) in [
        ("0 :invoke :write 3", "expected [key value]"),
        ("0 :invoke :read nil", "the key is missing: write [key value], or use --spec register"),
        ("0 :invoke :read [x nil]\n0 :ok :read [y 1]", "the response is for key “y”, but line 1 requested “x”"),
    ] {
        let (_, sentence) =
            parse_error(read(text, Specification::KeyValue, Nil::Nothing).map(|recorded| recorded.events));
        assert!(sentence.contains(why), "{text}: {sentence}");
    }
}
