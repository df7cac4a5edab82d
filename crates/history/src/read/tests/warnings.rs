//! Signs of a bug that get a sentence of their own.

use super::{holds, read, read_with, violation};
use crate::{Nil, Options};

fn warnings(text: &str) -> String {
    read(text).warnings().iter().map(ToString::to_string).collect()
}

#[test]
fn a_value_that_changes_its_type_is_reported() {
    for (update, query, result, is_reported) in [
        ("write 7", "read", r#""7""#, true),
        (r#"write "-1.5""#, "read", "-1.5", true),
        ("cas [nil true]", "read", r#""true""#, true),
        ("write {:n 7}", "read", r#"{:n "7"}"#, true),
        ("append 7", "read", r#"["7"]"#, true),
        ("add 7", "read", r#"#{"7"}"#, true),
        ("enqueue 7", "dequeue", r#""7""#, true),
        ("write 7", "read", "7", false),
        (r#"write "7""#, "read", r#""7""#, false),
        ("write a", "read", r#""a""#, false),
        ("append 7", "read", r#""7""#, false),
    ] {
        let text = format!("0 :invoke :{update}\n0 :ok :{update}\n0 :invoke :{query} nil\n0 :ok :{query} {result}");
        assert_eq!(warnings(&text).contains("line 4 reads what line 1 wrote"), is_reported, "{text}");
    }
}

#[test]
fn only_an_error_about_the_key_is_a_lost_key() {
    for (error, is_reported) in [
        (r#"[:key-does-not-exist "missing"]"#, true),
        (r#"[20 "missing"]"#, true),
        (":not-found", true),
        (r#""no such key""#, true),
        (r#"[:node-not-found "n9"]"#, false),
        (":timeout", false),
    ] {
        for call in ["read [x nil]", "cas [x [1 2]]"] {
            let text =
                format!("0 :invoke :write [x 7]\n0 :ok :write [x 7]\n0 :invoke :{call}\n0 :fail :{call} {error}");
            let says = "line 4 failed because its key did not exist, but line 2";
            assert_eq!(warnings(&text).contains(says), is_reported, "{text}");

            let observed = text + "\n0 :invoke :read [x nil]\n0 :ok :read [x 7]";
            assert_eq!(violation(&read(&observed)), is_reported.then_some(4), "{observed}");
        }
    }
}

#[test]
fn a_key_is_lost_only_if_it_must_have_existed() {
    let write = "0 :invoke :write [x 7]\n0 :ok :write [x 7]\n";
    let pending_write = "1 :invoke :write [x 7]\n";
    let delete = "0 :invoke :delete x\n0 :ok :delete x\n";
    for (before, is_reported) in [
        ([delete, write], true),
        ([pending_write, "0 :invoke :read [x nil]\n0 :ok :read [x 7]\n"], true),
        ([write, delete], false),
        (["1 :invoke :delete x\n", write], false),
        ([pending_write, "0 :invoke :write [y 7]\n0 :ok :write [y 7]\n"], false),
    ] {
        let text = before.concat() + "2 :invoke :read [x nil]\n2 :fail :read [x nil] :not-found";
        assert_eq!(!warnings(&text).is_empty(), is_reported, "{text}");

        let observed = text + "\n2 :invoke :read [z nil]\n2 :ok :read [z nil]";
        assert_eq!(holds(&observed), !is_reported, "{observed}");
    }
}

#[test]
fn a_lost_key_is_a_violation_in_a_table_and_in_its_link_unless_nil_is_unknown() {
    let table = "client,op,key,expected,new,value,result,start,end\n\
        1,write,x,,,7,ok,1,2\n1,cas,x,1,2,,NotFound,3,4\n1,read,x,,,,7,5,6";
    let history = read(table);
    assert_eq!(violation(&history), Some(3));
    assert!(!holds(&history.written(&[])));
    assert_eq!(violation(&read_with(table, &Options { nil: Nil::Unknown, ..Options::default() })), None);
}
