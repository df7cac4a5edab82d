//! The files of home-made test harnesses. Each is read correctly, or refused with the name of what was not understood.

use super::*;

/// JSON Lines in which the operations run one after another.
fn sequence(operations: &[&str]) -> String {
    let line = |(index, fields): (usize, &&str)| {
        format!(
            "{{\"client\": {index}, {}, \"start\": {}, \"end\": {}}}\n",
            fields.replace('\'', "\""),
            10 * index + 1,
            10 * index + 5
        )
    };
    operations.iter().enumerate().map(line).collect()
}

fn mapped(text: &str, mapping: &str) -> History {
    let mapping = Mapping::parse(mapping).unwrap_or_else(|why| panic!("{why}"));
    History::read_with(text.to_owned(), &Options::default(), &mapping).unwrap_or_else(|bad| panic!("{text}{}", bad.why))
}

/// The verdict is the same after a round trip through a link's text.
fn assert_violated_at(text: &str, line: Option<usize>) {
    let history = read(text);
    assert_eq!(violation(&history), line, "{text}");
    let again = read_with(&history.written(&[]), &history.reading.clone().into());
    assert_eq!(violation(&again).is_some(), line.is_some(), "{}", history.written(&[]));
}

const PUT: &str = "'op': 'put', 'key': 'k', 'value': 'a'";
const GET: &str = "'op': 'get', 'key': 'k', 'result': 'a'";

#[test]
fn the_usual_spellings_of_a_result_are_understood() {
    for read in [
        "'kind': 'get', 'key': 'k', 'found': true, 'got_value': 'X'",
        "'type': 'READ', 'key': 'k', 'value': null, 'observed': 'X', 'node': 'n1', 'latencyMs': 3",
        "'op': 'get', 'key': 'k', 'value': 'X', 'result': 'ok'",
        "'op': 'get', 'args': ['k'], 'ret': 'X'",
        "'request': {'method': 'Get', 'key': 'k'}, 'response': {'value': 'X', 'err': 'OK'}",
        "'op': {'type': 'get', 'key': 'k'}, 'output': {'ok': true, 'val': 'X'}",
        "'op': 'get', 'key': 'k', 'status': 200, 'read_value': 'X', 'error': null",
    ] {
        assert_violated_at(&sequence(&[PUT, &read.replace('X', "a")]), None);
        assert_violated_at(&sequence(&[PUT, &read.replace('X', "ghost")]), Some(2));
    }
}

#[test]
fn the_usual_spellings_of_not_found_are_reads_of_nil() {
    for outcome in [
        "'result': 'NotFound'",
        "'result': '(nil)'",
        "'found': false",
        "'ok': false, 'found': false, 'value': ''",
        "'status': 'not_found'",
        "'status': 404",
        "'status': 'error', 'error': 'key not found'",
        "'output': {'Err': 'ErrNoKey', 'Value': ''}",
        "'output': {'exists': false, 'value': 0}",
    ] {
        let read = format!("'op': 'get', 'key': 'k', {outcome}");
        assert_violated_at(&sequence(&[&read, PUT, "'op': 'delete', 'key': 'k'", &read]), None);
        assert_violated_at(&sequence(&[PUT, &read]), Some(2));
    }
    let table = "call_ns,return_ns,client_id,op,key,value,output\n1,2,0,GET,k,,NotFound\n3,4,0,PUT,k,a,\n5,6,1,DELETE,k,,\n7,8,0,GET,k,,NotFound";
    assert_violated_at(table, None);
    assert_eq!(
        read(table).read_as.join(", "),
        "call_ns=start, return_ns=end, client_id=client, output=result, result:NotFound=nil"
    );
    // A word that was written is a value.
    assert_violated_at(&sequence(&[&PUT.replace("'a'", "'missing'"), &GET.replace("'a'", "'missing'")]), None);
}

#[test]
fn a_failed_write_did_not_happen_and_one_that_timed_out_may_have() {
    for failure in
        ["'result': 'fail'", "'result': false", "'outcome': 'rejected'", "'type': 'return', 'status': 'failed'"]
    {
        assert_violated_at(&sequence(&[&format!("{PUT}, {failure}"), GET]), Some(2));
    }
    let nothing = GET.replace("'a'", "null");
    for timeout in ["'result': 'TIMEOUT'", "'ok': false", "'timed_out': true", "'status': 503", "'err': 'EOF'"] {
        assert_violated_at(&sequence(&[&format!("{PUT}, {timeout}"), &nothing, GET]), None);
    }
    assert_violated_at(&sequence(&[PUT, &GET.replace("'a'", "'timeout'"), GET]), None);
    let offer = "'op': 'offer', 'value': 1, 'result': false";
    assert_violated_at(&sequence(&[offer, "'op': 'poll', 'result': null"]), None);
}

#[test]
fn the_zero_values_of_a_shared_response_structure_are_no_outcomes() {
    let put = "'op': 'put', 'key': 'k', 'value': 'a', 'exists': false, 'swapped': false";
    let get = |exists| format!("'op': 'get', 'key': 'k', 'result': 'a', 'exists': {exists}, 'swapped': false");
    assert_violated_at(&sequence(&[put, &get(true)]), None);
    assert_violated_at(&sequence(&[put, &get(false)]), Some(2));
}

#[test]
fn an_explicit_false_is_an_observation() {
    for outcome in
        ["'result': false", "'output': {'ok': false}", "'swapped': false", "'ok': false", "'error': 'value mismatch'"]
    {
        let cas = |expected| format!("'op': 'cas', 'key': 'k', 'value': ['{expected}', 'b'], {outcome}");
        assert_violated_at(&sequence(&[PUT, &cas("a"), GET]), Some(2));
        assert_violated_at(&sequence(&[PUT, &cas("z"), GET]), None);
        // A write that timed out may explain it.
        assert_violated_at(
            &sequence(&[PUT, "'op': 'put', 'key': 'k', 'value': 'c', 'status': 'timeout'", &cas("a")]),
            None,
        );
    }
    let lock = "'op': 'trylock', 'result': true";
    let refused = "'op': 'trylock', 'result': false";
    assert_violated_at(&sequence(&[lock, refused]), None);
    assert_violated_at(&sequence(&[refused, lock]), Some(1));
    let add = |result| format!("'op': 'add', 'value': 'x', 'result': {result}");
    assert_violated_at(&sequence(&[&add(true), &add(false)]), None);
    assert_violated_at(&sequence(&[&add(true), &add(true)]), Some(2));
    assert_violated_at(&sequence(&["'op': 'setnx', 'key': 'k', 'value': 'a', 'result': 0"]), Some(1));
    assert_violated_at(
        "0 :invoke :write [x 1]\n0 :ok :write [x 1]\n0 :invoke :cas [x [1 2]]\n0 :ok :cas [x false]",
        Some(4),
    );
}

#[test]
fn a_status_of_false_is_an_error_if_writes_have_it_too() {
    let cas = "'op': 'cas', 'key': 'k', 'value': ['a', 'b'], 'ok': false";
    let history = read(&sequence(&[PUT, cas, GET, &format!("{PUT}, 'ok': false")]));
    assert_eq!((violation(&history), history.read_as.join(", ")), (None, "ok=status, status:false=timeout".to_owned()));
}

#[test]
fn what_could_change_the_verdict_is_refused_until_it_is_mapped() {
    let ghost = "'op': 'get', 'key': 'k', 'value': null, 'saw': 'ghost'";
    let lost = &*format!("{PUT}, 'durable': false");
    let first = "'op': 'put', 'cell': 'x', 'value': 1";
    let second = "'op': 'get', 'cell': 'y', 'result': 1";
    for (operations, line, mapping) in [
        (&[PUT, "'op': 'get', 'key': 'k', 'saw': 'ghost'"][..], 2, "saw=result"),
        (&[ghost, PUT], 1, "saw=result"),
        (&["'op': 'put', 'key': 'k', 'content': 'b'", GET], 1, "content=value"),
        (&[PUT, "'op': 'get', 'key': 'k'"], 2, "result:absent=nil"),
        (&[&format!("{PUT}, 'status': 'E17'"), &GET.replace("'a'", "null")], 1, "status:E17=ok"),
        (&[&format!("{PUT}, 'result': 'NACK'"), &GET.replace("'a'", "null")], 1, "result:NACK=ok"),
        (&[PUT, "'op': 'fetch', 'key': 'k', 'result': 'b'"], 2, "op:fetch=read"),
        (&[PUT, "'what': 'get', 'key': 'k', 'result': 'b'"], 2, "what=op"),
        (&[first, second, first], 1, "cell=key"),
        (&[lost, &GET.replace("'a'", "null")], 1, "durable=ignore"),
    ] {
        let text = sequence(operations)
            .replace("\"op\": \"put\"", if mapping == "what=op" { "\"what\": \"put\"" } else { "\"op\": \"put\"" });
        let (number, why) = error(&text, None);
        assert!(
            number == if mapping == "what=op" { 1 } else { line } && why.contains(&format!("--map {mapping}")),
            "{text}{number}: {why}"
        );
        assert!(violation(&mapped(&text, mapping)).is_some(), "{text}");
    }
}

#[test]
fn other_unknown_fields_are_reported() {
    let history = read(&sequence(&[&format!("{PUT}, 'shard': 1, 'request_id': 'r1'"), &format!("{GET}, 'shard': 2")]));
    assert_eq!(history.read_as, ["shard=ignore", "request_id=ignore"]);
}

#[test]
fn a_mapping_reaches_nested_fields_and_columns() {
    let nested = sequence(&["'m': {'a': 'put', 'b': 1}", "'m': {'a': 'get', 'c': 2}"]);
    assert_eq!(violation(&mapped(&nested, "m.a=op, m.b=value, m.c=result")), Some(2));
    let table = "who,what,in,seen at,a,b\n0,put,1,,1,2\n1,get,,2,3,4";
    assert_eq!(violation(&mapped(table, "who=client, what=op, in=value, seen at=result, a=start, b=end")), Some(3));
    for (mapping, why) in
        [("got", "is not a mapping"), ("got=answer", "is not one of: client, op"), ("op:x=fly", "“fly”")]
    {
        assert!(Mapping::parse(mapping).is_err_and(|error| error.en.contains(why)), "{mapping}");
    }
}

#[test]
fn json_with_unknown_field_names_is_a_history_and_its_error_lists_the_accepted_ones() {
    let record = r#"{"who": 1, "what": "write", "t_a": 1, "t_b": 2}"#;
    for text in [format!("{record}\n{record}"), format!("[\n  {record}\n]")] {
        assert!(crate::is_likely(&text), "{text}");
        let (_, sentence) = error(&text, None);
        assert!(sentence.contains("(who, what, t_a, t_b)"), "{sentence}");
        assert!(sentence.contains("The accepted fields are client, op, key, value, "), "{sentence}");
    }
    assert!(!crate::is_likely("<svg><style>a{\"b\"}</style></svg>"));
}

#[test]
fn errors_speak_of_the_format_at_hand() {
    let events =
        "{'client': 0, 'event': 'call', 'op': 'get', 'ts': 5}\n{'client': 0, 'event': 'return', 'result': 1, 'ts': 4}";
    for (text, line, why) in [
        (sequence(&["'key': 'k'"]), 1, r#"the operation's name is missing: expected {"client": 0"#),
        ("client,key,value,start,end\n0,k,1,2,3".to_owned(), 2, "expected a row under the columns"),
        (sequence(&["'op': 'put', 'value': 'a'", PUT, GET]), 1, "this operation has no key, but others have one"),
        (events.replace('\'', "\""), 2, "sort them by time"),
    ] {
        let (number, sentence) = error(&text, None);
        assert!(number == line && sentence.contains(why) && !sentence.contains(":f"), "{text}: {number}: {sentence}");
    }
}

#[test]
fn measuring_clock_offsets_is_no_fault() {
    assert_eq!(read(":nemesis :info :check-clock-offsets nil\n0 :invoke :read nil\n0 :ok :read nil").faults, []);
}
