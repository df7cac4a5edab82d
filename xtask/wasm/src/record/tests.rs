use super::{Recording, instrument, missed, proposals};
use crate::boundaries::Boundaries;
use crate::cut::parse;
use crate::fixture::{Linked, MAIN, Machine, Name, Program};

fn flag(linked: &Linked, name: Name) -> String {
    format!("called_{}", linked.function(name).index())
}

fn recording(linked: &Linked, calls: &[(&str, Name)]) -> String {
    calls.iter().map(|(tag, name)| format!("{tag} {}\n", flag(linked, name))).collect()
}

#[test]
fn an_instrumented_module_flags_the_functions_that_it_calls() {
    let linked = Program::calling(&["a::called"]).function("a::unused", &[]).function("a::called", &[]).link();
    let mut module = parse(&linked.bytes).expect("a valid module");
    instrument(&mut module);
    let modules = [parse(&module.emit_wasm()).expect("a valid module")];
    let mut machine = Machine::start(&modules, None);
    assert_eq!(linked.run(&mut machine), [MAIN, "a::called"]);
    assert_eq!([MAIN, "a::called", "a::unused"].map(|name| machine.exported_global(&flag(&linked, name))), [1, 1, 0]);
}

#[test]
fn calls_into_chunks_that_an_initial_load_lacks_are_reported() {
    let names = ["link::early", "link::open", "export::early", "export::svg"];
    let program = names.iter().fold(Program::calling(&names), |program, name| program.function(name, &[]));
    let planned = program.plan("[linked]\nlink\n[later]\nexport\n");
    let linked = &planned.linked;
    let calls = [("front", MAIN), ("front", "link::early"), ("linked", "link::open"), ("linked", "export::early")];
    let mut lines =
        missed(&linked.module, &linked.graph(), &planned.plan, &Recording::parse(&recording(linked, &calls)));
    lines.sort();
    let expected = [
        "export::early is called during the initial load, but is in chunk `later`",
        "link::early is called during the initial load, but is in chunk `linked`",
    ];
    assert_eq!(lines, expected);
}

#[test]
fn large_modules_that_the_front_page_never_calls_are_proposed_by_saving() {
    let sizes = [("link::open", 200), ("export::svg", 400), ("view::draw", 800), ("small::go", 100), ("old::go", 800)];
    let program = Program::calling(&sizes.map(|(name, _)| name));
    let linked = sizes.iter().fold(program, |program, (name, size)| program.sized(name, *size, &[])).link();
    let calls = recording(&linked, &[("front", MAIN), ("front", "view::draw"), ("linked", "link::open")]);
    let boundaries = Boundaries::parse("[later]\nold\n").expect("a valid list");
    let lines = proposals(&linked.module, &linked.graph(), &boundaries, &Recording::parse(&calls));
    assert_eq!(lines, ["[later] export (800 bytes)", "[linked] link (400 bytes)"]);
}
