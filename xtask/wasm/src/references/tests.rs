use super::{References, Uses};
use crate::fixture::Data::{Location, Pointer, Suffix, Text, Variable, Vtable};
use crate::fixture::Step::{Call, CallIndirect, Use};
use crate::fixture::{MAIN, Program};

fn listed(uses: &Uses) -> (Vec<&str>, Vec<usize>) {
    (uses.functions.iter().map(String::as_str).collect(), uses.objects.iter().copied().collect())
}

#[test]
fn addresses_in_code_belong_to_the_function_that_contains_them() {
    let linked = Program::new(&[Call("a::first"), Use("ONE")])
        .function("a::first", &[CallIndirect("a::second")])
        .function("a::second", &[Use("TWO")])
        .data("ONE", Text("one"))
        .data("TWO", Text("two"))
        .link();
    let functions = linked.references().functions;
    assert_eq!(listed(&functions[MAIN]), (vec![], vec![linked.object("ONE")]), "a direct call takes no address");
    assert_eq!(listed(&functions["a::first"]), (vec!["a::second"], vec![]));
    assert_eq!(listed(&functions["a::second"]), (vec![], vec![linked.object("TWO")]));
}

#[test]
fn addresses_in_data_belong_to_the_object_that_contains_them() {
    let linked = Program::new(&[Use("POINTER")])
        .function("a::method", &[])
        .function("a::other", &[])
        .data("POINTER", Pointer("VTABLE"))
        .data("VTABLE", Vtable("a::method"))
        .anonymous("ANONYMOUS", Vtable("a::other"))
        .link();
    let references = linked.references();
    assert_eq!(listed(&references.objects[linked.object("POINTER")]), (vec![], vec![linked.object("VTABLE")]));
    assert_eq!(listed(&references.objects[linked.object("VTABLE")]), (vec!["a::method"], vec![]));
    assert_eq!(listed(&references.unowned), (vec!["a::other"], vec![]));
}

#[test]
fn overlapping_symbols_are_one_object_and_adjacent_ones_are_not() {
    let linked = Program::new(&[Use("LOCK")])
        .data("UNLOCK", Text("unlock"))
        .data("LOCK", Suffix("UNLOCK", 2))
        .data("NEXT", Text("next"))
        .link();
    let references = linked.references();
    let start = linked.address("UNLOCK");
    assert_eq!(references.ranges[..2], [start..start + 6, start + 6..start + 10]);
    assert_eq!(listed(&references.functions[MAIN]), (vec![], vec![0]));
}

#[test]
fn only_objects_in_read_only_segments_are_read_only() {
    let linked = Program::new(&[Use("TEXT")]).data("TEXT", Text("text")).data("COUNT", Variable("0")).link();
    assert_eq!(["TEXT", "COUNT"].map(|name| linked.references().read_only[linked.object(name)]), [true, false]);
}

#[test]
fn a_panic_location_is_recognised_by_its_size_and_file_name() {
    let linked = Program::new(&[Use("LOCATION")])
        .data("FILE", Text("src/a.rs\0"))
        .data("TEXT", Text("src/a.rs"))
        .data("LOCATION", Location("FILE"))
        .data("OTHER_TEXT", Location("TEXT"))
        .data("OTHER_SIZE", Pointer("FILE"))
        .link();
    assert_eq!(linked.references().locations, [linked.object("LOCATION")].into());
}

#[test]
fn names_are_demangled_as_wasm_bindgen_leaves_them() {
    const MANGLED: &str = "_RNvC1a2go";
    let references = Program::new(&[CallIndirect(MANGLED)]).function(MANGLED, &[]).link().references();
    let demangled = rustc_demangle::demangle(MANGLED).to_string();
    assert!(references.functions.contains_key(&demangled));
    assert_eq!(listed(&references.functions[MAIN]).0, [demangled]);
}

#[test]
fn a_module_without_relocations_is_rejected() {
    let stripped = Program::new(&[Use("STATE")]).link().bytes;
    assert_eq!(References::read(&stripped).err().as_deref(), Some("the linked module has no relocations."));
}
