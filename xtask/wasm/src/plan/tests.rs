use crate::fixture::Data::{Location, Methods, Pointer, Text, Variable, Vtable};
use crate::fixture::Step::{Call, Use};
use crate::fixture::{FENCING, LEASE, MAIN, Name, Program, RAFT, method};

const LIST: &str = "run: link\nlater + run: export\nlanguage: lang\n";

#[test]
fn a_part_has_what_it_reaches_beyond_its_bases() {
    let planned = Program::calling(&["util::everywhere", "link::open", "export::svg", "lang::compile"])
        .function("link::open", &[Call("util::everywhere"), Call("util::decode")])
        .function("export::svg", &[Call("util::everywhere"), Call("util::decode"), Call("util::escape")])
        .function("lang::compile", &[Call("util::escape")])
        .function("util::everywhere", &[])
        .function("util::decode", &[])
        .function("util::escape", &[])
        .plan(LIST);
    assert_eq!([MAIN, "util::everywhere"].map(|name| planned.with_function(name)), [["main"]; 2]);
    assert_eq!(["link::open", "util::decode"].map(|name| planned.with_function(name)), [["run"]; 2]);
    assert_eq!(planned.with_function("util::escape"), ["later", "language"]);
}

#[test]
fn a_listed_function_goes_to_its_own_part_unless_only_parts_on_top_of_that_call_it() {
    let planned = Program::calling(&["export::svg", "lang::compile"])
        .function("export::svg", &[Call("link::write")])
        .function("lang::compile", &[Call("link::read")])
        .function("link::write", &[])
        .function("link::read", &[Call("lang::check")])
        .function("lang::check", &[])
        .plan(LIST);
    let names = ["link::write", "link::read", "lang::check"];
    assert_eq!(names.map(|name| planned.with_function(name)), [["later"], ["run"], ["language"]]);
}

#[test]
fn a_protocol_has_its_chunks_without_being_listed() {
    const SCENARIOS: Name = method!(locks / lease, scenarios);
    const NAME: Name = method!(locks / lease, name);
    const VERSION: Name = method!(locks / lease, version);
    let planned = Program::new(&[Use("LEASE"), Use("FENCING"), Use("RAFT")])
        .function(LEASE, &[Call("util::expire"), Call("util::sort")])
        .function(SCENARIOS, &[Call("util::sort"), Use("QUESTIONS")])
        .function(NAME, &[])
        .sized(VERSION, 10, &[])
        .function(FENCING, &[Call("util::expire")])
        .function(RAFT, &[Call("util::sort")])
        .function("util::expire", &[])
        .function("util::sort", &[])
        .data("LEASE", Methods(&[LEASE, SCENARIOS, NAME, VERSION]))
        .data("FENCING", Vtable(FENCING))
        .data("RAFT", Vtable(RAFT))
        .data("QUESTIONS", Text("questions"))
        .plan("");
    assert_eq!(planned.with_function(LEASE), ["locks/lease.sandbox"]);
    assert_eq!(planned.with_object("QUESTIONS"), ["locks/lease"]);
    assert_eq!([NAME, VERSION].map(|name| planned.with_function(name)), [["main"]; 2]);
    assert_eq!(planned.with_function("util::expire"), ["locks"]);
    assert_eq!(planned.with_function("util::sort"), ["consensus", "locks/lease.sandbox"]);
}

#[test]
fn a_merged_method_is_with_every_protocol_whose_table_has_it() {
    const LABEL: Name = method!(consensus / raft, label);
    let planned = Program::new(&[Use("LEASE"), Use("RAFT")])
        .function(LEASE, &[])
        .function(RAFT, &[])
        .function(LABEL, &[])
        .data("LEASE", Vtable(LEASE))
        .data("RAFT", Methods(&[RAFT, LABEL, LEASE]))
        .plan("");
    assert_eq!(planned.with_function(LEASE), ["consensus", "locks"]);
}

#[test]
fn a_catalogue_program_builds_on_the_language() {
    const ZAB: Name = "<a::A as faultline_protocol::content::Library>::description::<faultline_systems::zab::Files>";
    let planned = Program::new(&[Use("ZAB")]).function(ZAB, &[]).data("ZAB", Vtable(ZAB)).plan(LIST);
    let chunks = &planned.plan.chunks;
    let bases = chunks.last().expect("a chunk").all_bases.iter().map(|base| &*chunks[*base].name);
    assert_eq!(Vec::from_iter(bases), ["language", "systems", "systems/zab.sandbox"]);
}

#[test]
fn constants_go_with_their_users_and_variables_stay() {
    let planned = Program::calling(&["link::open"])
        .function("link::open", &[Use("POINTER"), Use("COUNT"), Use("LOCATION")])
        .data("POINTER", Pointer("TEXT"))
        .data("TEXT", Text("text"))
        .data("COUNT", Variable("0"))
        .data("LOCATION", Location("FILE"))
        .data("FILE", Text("src/a.rs\0"))
        .plan(LIST);
    let holders = ["TEXT", "COUNT", "LOCATION", "FILE"].map(|name| planned.with_object(name));
    assert_eq!(holders, [["run"], ["main"], ["later"], ["later"]]);
}
