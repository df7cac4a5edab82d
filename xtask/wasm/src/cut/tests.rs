use super::Split;
use crate::fixture::Data::{Location, Pointer, Text, Variable, Vtable};
use crate::fixture::Step::{Call, CallIndirect, Use};
use crate::fixture::{FENCING, LEASE, MAIN, Machine, Planned, Program, RAFT};
use crate::parse;
use walrus::Module;

const LIST: &str = "linked: link\nlater + linked: export\nlanguage: lang\n";

/// The main module and the chunks, validated.
fn modules(split: &Split) -> Vec<Module> {
    let validated = |bytes: &Vec<u8>| {
        wasmparser::validate(bytes).expect("a valid module");
        parse(bytes).expect("a valid module")
    };
    [&split.main_module].into_iter().chain(&split.chunks).map(validated).collect()
}

/// Asserts the trace of a first run, and that a second run and the unsplit module do the same without loading anything.
#[track_caller]
fn assert_runs(planned: &Planned, expected: &[&str]) {
    let without_loads: Vec<&str> = expected.iter().copied().filter(|line| !line.starts_with("load ")).collect();
    let linked = &planned.linked;
    assert_eq!(linked.run(&mut Machine::start(std::slice::from_ref(&linked.module), None)), without_loads, "unsplit");

    let modules = modules(&planned.split());
    let mut machine = Machine::start(&modules, Some(&planned.plan));
    assert_eq!(linked.run(&mut machine), expected, "first run");
    assert_eq!(linked.run(&mut machine), without_loads, "second run");
}

/// A program with every kind of reference between the main module and chunks.
fn mixed() -> Planned {
    Program::new(&[Use("TITLE"), Use("LEASE"), Use("FENCING"), Use("RAFT"), Call("export::svg")])
        .function(LEASE, &[Call("util::expire"), Use("SHARED"), Use("LOCATION")])
        .function(FENCING, &[CallIndirect("util::expire"), Use("COUNT")])
        .function(RAFT, &[Use("SHARED"), Call("link::open")])
        .sized("util::expire", 4_000, &[Use("EXPIRED")])
        .function("link::open", &[Use("TITLE")])
        .function("export::svg", &[Use("SVG"), Use("LEASE")])
        .data("LEASE", Vtable(LEASE))
        .data("FENCING", Vtable(FENCING))
        .data("RAFT", Vtable(RAFT))
        .data("TITLE", Text("the page's title"))
        .data("SHARED", Text("text of two families"))
        .data("EXPIRED", Text("the lock has expired"))
        .data("SVG", Text("a picture's header"))
        .data("COUNT", Variable("a mutable counter"))
        .data("LOCATION", Location("FILE"))
        .data("FILE", Text("src/lease.rs\0"))
        .plan(LIST)
}

#[test]
fn a_call_loads_its_chunk_after_its_bases_and_only_once() {
    let planned = Program::calling(&["export::svg", "export::png", "lang::run"])
        .function("export::svg", &[])
        .function("export::png", &[])
        .function("lang::run", &[])
        .plan(LIST);
    let expected = [MAIN, "load linked", "load later", "export::svg", "export::png", "load language", "lang::run"];
    assert_runs(&planned, &expected);
}

#[test]
fn a_chunk_calls_the_main_module_and_other_chunks() {
    let planned = Program::calling(&["util::first", "util::second", "link::open"])
        .function("link::open", &[Call("util::second"), Call("export::svg"), Call("util::first")])
        .function("export::svg", &[Call("link::decode")])
        .function("link::decode", &[])
        .function("util::first", &[])
        .function("util::second", &[])
        .plan(LIST);
    let before = [MAIN, "util::first", "util::second", "load linked", "link::open", "util::second"];
    assert_runs(&planned, &[&before[..], &["load later", "export::svg", "link::decode", "util::first"]].concat());
}

#[test]
fn a_function_pointer_works_before_its_chunk_is_loaded() {
    let planned = Program::new(&[CallIndirect("link::open"), Use("VTABLE")])
        .function("link::open", &[CallIndirect("export::svg")])
        .function("export::svg", &[CallIndirect("export::escape")])
        .function("export::escape", &[])
        .function(RAFT, &[])
        .data("VTABLE", Vtable(RAFT))
        .plan(LIST);
    let pointers = [MAIN, "load linked", "link::open", "load later", "export::svg", "export::escape"];
    assert_runs(&planned, &[&pointers[..], &["load consensus", "load consensus/raft.sandbox", RAFT]].concat());
}

#[test]
fn a_duplicated_vtable_works_in_whichever_chunk_is_loaded_first() {
    let program = |order| {
        Program::calling(order)
            .function("export::svg", &[Use("POINTER")])
            .function("lang::run", &[Use("POINTER")])
            .function("util::method", &[Use("TEXT")])
            .data("POINTER", Pointer("VTABLE"))
            .data("VTABLE", Vtable("util::method"))
            .data("TEXT", Text("text"))
            .plan(LIST)
    };
    let export = ["load linked", "load later", "export::svg", "util::method", "text"];
    let language = ["load language", "lang::run", "util::method", "text"];
    let planned = program(&["export::svg", "lang::run"]);
    assert_eq!(planned.with_object("VTABLE"), ["later", "language"]);
    assert_runs(&planned, &[&[MAIN][..], &export, &language].concat());
    assert_runs(&program(&["lang::run", "export::svg"]), &[&[MAIN][..], &language, &export].concat());
}

#[test]
fn code_and_data_are_loaded_before_they_are_used() {
    let title = "the page's title";
    let shared = "text of two families";
    let expire = ["util::expire", "the lock has expired"];
    let expected: [&[&str]; 8] = [
        &[MAIN, title, "load locks", "load locks/lease.sandbox", LEASE],
        &expire,
        &[shared, "load locks/fencing.sandbox", FENCING],
        &expire,
        &[
            "a mutable counter",
            "load consensus",
            "load consensus/raft.sandbox",
            RAFT,
            shared,
            "load linked",
            "link::open",
            title,
        ],
        &["load later", "export::svg", "a picture's header", LEASE],
        &expire,
        &[shared],
    ];
    assert_runs(&mixed(), &expected.concat());
}

#[test]
fn moved_code_and_data_are_only_in_their_chunks() {
    let planned = mixed();
    let modules = modules(&planned.split());
    let holders = |holds: &dyn Fn(&Module) -> bool| -> Vec<&str> {
        let names = ["main"].into_iter().chain(planned.plan.chunks.iter().map(|chunk| &*chunk.name));
        names.zip(&modules).filter(|(_, module)| holds(module)).map(|(name, _)| name).collect()
    };
    let with_text = |text: &str| {
        holders(&|module| module.data.iter().any(|segment| String::from_utf8_lossy(&segment.value).contains(text)))
    };
    assert_eq!(with_text("the page's title"), ["main"]);
    assert_eq!(with_text("a mutable counter"), ["main"]);
    assert_eq!(with_text("the lock has expired"), ["locks"]);
    assert_eq!(with_text("text of two families"), ["consensus", "locks/lease.sandbox"]);
    assert_eq!(with_text("src/lease.rs"), ["later"]);
    assert_eq!(holders(&|module| module.funcs.iter_local().any(|(_, function)| function.size() >= 4_000)), ["locks"]);
}

#[test]
fn chunks_can_be_preloaded_in_any_order_and_twice_without_resetting_variables() {
    let planned = mixed();
    let linked = &planned.linked;
    let count = linked.address("COUNT") as usize;
    let mut unsplit = Machine::start(std::slice::from_ref(&linked.module), None);
    unsplit.memory[count] = b'A';
    let expected = linked.run(&mut unsplit);

    let modules = modules(&planned.split());
    let mut machine = Machine::start(&modules, Some(&planned.plan));
    machine.memory[count] = b'A';
    let chunks = 0..planned.plan.chunks.len();
    for chunk in chunks.clone().chain(chunks.rev()) {
        machine.load(chunk);
    }
    assert_eq!(linked.run(&mut machine), expected);
}

#[test]
fn the_same_input_gives_the_same_bytes() {
    fn many_stubs() -> Planned {
        let names = ["export::a", "export::b", "export::c", "export::d", "export::e", "export::f"];
        names.iter().fold(Program::calling(&names), |program, name| program.function(name, &[])).plan(LIST)
    }
    for planned in [mixed, many_stubs] {
        // Every hash map has its own seed, so a dependence on iteration order shows within one process.
        let [first, others @ ..] = [(); 4].map(|()| planned().split());
        assert!(others.iter().all(|other| other.main_module == first.main_module && other.chunks == first.chunks));
    }
}
