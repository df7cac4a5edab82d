use super::{Graph, LOADER, Symbol};
use crate::fixture::Data::{Location, Pointer, Suffix, Text, Vtable};
use crate::fixture::Step::{Call, CallIndirect, Use};
use crate::fixture::{Linked, MAIN, Name, Program};
use crate::parts;
use crate::plan::Plan;
use std::collections::HashSet;

fn main_module(graph: &Graph, modules: &str) -> HashSet<Symbol> {
    Plan::of(graph, parts::parse(&format!("[test]\npart: {modules}"), "test").expect("a valid list")).main
}

/// Which of these functions stay in the main module if every module is listed.
fn pinned<const N: usize>(linked: &Linked, graph: &Graph, names: [Name; N]) -> [bool; N] {
    let main_module = main_module(graph, "a app");
    names.map(|name| main_module.contains(&Symbol::Function(linked.function(name))))
}

#[test]
fn calls_addresses_and_pointers_are_followed_up_to_a_part() {
    let linked = Program::new(&[Call("a::direct"), CallIndirect("a::indirect"), Use("POINTER"), Call("b::boundary")])
        .function("a::direct", &[Call(MAIN)])
        .function("a::indirect", &[])
        .function("a::method", &[])
        .function("a::beyond", &[])
        .function("a::unused", &[])
        .function("b::boundary", &[Call("a::beyond")])
        .data("POINTER", Pointer("VTABLE"))
        .data("VTABLE", Vtable("a::method"))
        .link();
    let graph = linked.graph();
    let main_module = main_module(&graph, "b");
    let mut names: Vec<&str> = main_module.iter().filter_map(Symbol::function).map(|id| graph.name(id)).collect();
    names.retain(|name| !name.is_empty());
    names.sort_unstable();
    assert_eq!(names, ["a::direct", "a::indirect", "a::method", MAIN, LOADER]);
}

#[test]
fn short_functions_enter_no_part() {
    let names = ["a::short", "a::long"];
    let linked = Program::calling(&names).sized("a::short", 38, &[]).sized("a::long", 40, &[]).link();
    assert_eq!(pinned(&linked, &linked.graph(), names), [true, false]);
}

#[test]
fn a_short_function_that_leads_to_much_data_enters_its_part() {
    let linked = Program::calling(&["a::little", "a::much"])
        .sized("a::little", 10, &[Use("TEXT")])
        .sized("a::much", 10, &[Use("POINTER")])
        .data("POINTER", Pointer("TEXT"))
        .data("TEXT", Text("x".repeat(255).leak()))
        .link();
    assert_eq!(pinned(&linked, &linked.graph(), ["a::little", "a::much"]), [true, false]);
}

#[test]
fn exports_slice_copies_and_what_the_loader_calls_enter_no_part() {
    const COPY: Name = "<a::A as alloc::slice::ConvertVec>::to_vec";
    let linked = Program::calling(&[COPY, "a::other"])
        .loader(&[Call("a::fetch")])
        .function("a::fetch", &[Call("a::allocate")])
        .function("a::allocate", &[])
        .function(COPY, &[])
        .function("a::other", &[])
        .link();
    let names = [MAIN, COPY, "a::fetch", "a::allocate", "a::other"];
    assert_eq!(pinned(&linked, &linked.graph(), names), [true, true, true, true, false]);
}

#[test]
fn functions_in_the_table_stay_unless_all_their_users_are_known() {
    let names = ["a::known", "a::in_anonymous_data", "a::without_relocation"];
    let linked = Program::new(&names.map(CallIndirect))
        .function("a::known", &[])
        .function("a::in_anonymous_data", &[])
        .function("a::without_relocation", &[])
        .anonymous("VTABLE", Vtable("a::in_anonymous_data"))
        .link();
    let mut references = linked.references();
    references.functions.get_mut(MAIN).expect("an entry point").functions.remove("a::without_relocation");
    let graph = Graph::of(&linked.module, references).expect("a graph");
    assert_eq!(pinned(&linked, &graph, names), [false, true, true]);
}

#[test]
fn constants_count_as_addresses_only_in_functions_added_after_linking() {
    let linked = Program::new(&[Use("TEXT")]).data("TEXT", Text("text")).link();
    let keeps_text = |references| {
        let graph = Graph::of(&linked.module, references).expect("a graph");
        main_module(&graph, "b").contains(&Symbol::Object(linked.object("TEXT")))
    };
    let mut added = linked.references();
    let mut without_addresses = linked.references();
    added.functions.remove(MAIN);
    without_addresses.functions.insert(MAIN.to_owned(), Default::default());
    assert_eq!([added, without_addresses].map(keeps_text), [true, false]);
}

#[test]
fn a_file_name_that_is_also_a_string_is_not_panic_data() {
    let linked = Program::new(&[Use("HERE"), Use("THERE"), Use("STRING")])
        .data("FILE", Text("src/a.rs\0"))
        .data("MERGED_FILE", Text("src/b.rs\0"))
        .data("STRING", Suffix("MERGED_FILE", 4))
        .data("HERE", Location("FILE"))
        .data("THERE", Location("MERGED_FILE"))
        .link();
    assert_eq!(linked.graph().panic_data, ["FILE", "HERE", "THERE"].map(|name| linked.object(name)).into());
}

#[test]
fn a_module_without_a_loader_is_rejected() {
    let mut linked = Program::new(&[Use("STATE")]).link();
    linked.module.exports.remove(LOADER).expect("a loader");
    let error = Graph::of(&linked.module, linked.references()).err();
    assert_eq!(error, Some(format!("the module exports no `{LOADER}`.")));
}
