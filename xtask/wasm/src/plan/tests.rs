use crate::fixture::Data::{Location, Pointer, Text, Variable, Vtable};
use crate::fixture::Step::{Call, Use};
use crate::fixture::{FENCING, LEASE, MAIN, Name, Program, RAFT};

const LIST: &str = "[linked]\nlink\n[later]\nexport\n";
const KAFKA: Name = "faultline_systems::kafka::describe";
const REDIS_GET: Name = "faultline_components::redis::get";
const REDIS_HASH: Name = "faultline_components::redis::hash";
const REDIS_SET: Name = "faultline_components::redis::set";

#[test]
fn a_function_goes_to_the_earliest_chunk_that_reaches_it() {
    let planned = Program::calling(&["util::everywhere", "link::open", "export::svg"])
        .function("link::open", &[Call("util::everywhere"), Call("util::decode")])
        .function("export::svg", &[Call("util::everywhere"), Call("util::decode"), Call("util::escape")])
        .function("util::everywhere", &[])
        .function("util::decode", &[])
        .function("util::escape", &[])
        .plan(LIST);
    assert_eq!([MAIN, "util::everywhere"].map(|name| planned.chunk_of(name)), ["main"; 2]);
    assert_eq!(["link::open", "util::decode"].map(|name| planned.chunk_of(name)), ["linked"; 2]);
    assert_eq!(["export::svg", "util::escape"].map(|name| planned.chunk_of(name)), ["later"; 2]);
    assert_eq!(planned.dependencies("later"), ["linked"]);
    assert!(planned.dependencies("linked").is_empty());
}

#[test]
fn every_protocol_but_the_front_pages_gets_a_chunk_without_being_listed() {
    let planned = Program::calling(&[LEASE, RAFT])
        .function(LEASE, &[])
        .function(RAFT, &[Call("util::majority")])
        .function("util::majority", &[])
        .plan("[front]\nlocks/lease\n");
    assert_eq!(planned.plan.chunks, ["linked", "later", "language", "consensus/raft"]);
    let chunks = [LEASE, RAFT, "util::majority"].map(|name| planned.chunk_of(name));
    assert_eq!(chunks, ["main", "consensus/raft", "consensus/raft"]);
}

#[test]
fn later_never_calls_into_a_protocols_chunk() {
    let program = || {
        Program::calling(&[LEASE, RAFT, "export::svg"])
            .function(LEASE, &[])
            .function(RAFT, &[Call("util::sort"), Call("util::majority")])
            .function("export::svg", &[Call("util::sort")])
            .large("util::sort", &[])
            .function("util::majority", &[])
    };
    assert_eq!(program().plan("[later]\nexport\n").chunk_of("util::sort"), "consensus/raft");

    let planned = program().plan("[borrowed]\n[later]\nexport\n");
    assert_eq!(["util::sort", "util::majority"].map(|name| planned.chunk_of(name)), ["borrowed", "consensus/raft"]);
    for chunk in ["later", "consensus/raft"] {
        assert_eq!(planned.dependencies(chunk), ["linked", "borrowed"]);
    }
    assert_eq!(planned.dependencies("locks/lease"), ["linked"]);
}

#[test]
fn shared_code_goes_to_the_family_the_component_or_linked() {
    let planned = Program::calling(&[LEASE, FENCING, RAFT])
        .function(LEASE, &[Call("util::expire"), Call("util::sort")])
        .function(FENCING, &[Call("util::expire")])
        .function(RAFT, &[Call(REDIS_GET), Call("util::sort")])
        .large("util::expire", &[Call(REDIS_GET)])
        .large(REDIS_GET, &[])
        .large("util::sort", &[])
        .plan("");
    let chunks = ["util::expire", REDIS_GET, "util::sort"].map(|name| planned.chunk_of(name));
    assert_eq!(chunks, ["locks", "components/redis", "linked"]);
    assert_eq!(planned.dependencies("consensus/raft"), ["linked", "components/redis"]);
    // This protocol reaches the component only through its family.
    assert_eq!(planned.dependencies("locks/fencing"), ["linked", "components/redis", "locks"]);
}

#[test]
fn a_small_shared_chunk_is_merged_into_linked_with_the_shared_functions_that_it_calls() {
    let planned = Program::calling(&[LEASE, FENCING, RAFT])
        .function(LEASE, &[Call("util::expire"), Call(REDIS_SET)])
        .function(FENCING, &[Call("util::expire")])
        .function(RAFT, &[Call(REDIS_GET), Call(REDIS_SET)])
        .function("util::expire", &[Call(REDIS_GET)])
        .function(REDIS_GET, &[Call(REDIS_HASH)])
        .function(REDIS_HASH, &[])
        .large(REDIS_SET, &[])
        .plan("");
    let chunks = ["util::expire", REDIS_GET, REDIS_HASH, REDIS_SET].map(|name| planned.chunk_of(name));
    assert_eq!(chunks, ["linked", "linked", "linked", "components/redis"]);
    assert_eq!(planned.dependencies("locks/fencing"), ["linked"]);
}

#[test]
fn the_language_has_what_only_programs_reach() {
    let planned = Program::calling(&["faultline_program::compile", "export::svg", KAFKA])
        .function("faultline_program::compile", &[Call("faultline_lang::parse"), Call("util::escape")])
        .function("faultline_lang::parse", &[])
        .function("export::svg", &[Call("util::escape")])
        .function("util::escape", &[])
        .function(KAFKA, &[Use("SOURCE"), Call("faultline_program::compile")])
        .data("SOURCE", Text("role Broker"))
        .plan("[later]\nexport\nfaultline_program\n");
    let chunks = ["faultline_program::compile", "faultline_lang::parse", "util::escape", KAFKA];
    assert_eq!(chunks.map(|name| planned.chunk_of(name)), ["language", "language", "later", "systems/kafka"]);
    assert_eq!(planned.chunks_with("SOURCE"), ["systems/kafka"]);
    assert_eq!(planned.dependencies("systems/kafka"), ["linked", "language"]);
}

#[test]
fn an_extension_has_what_only_its_modules_reach() {
    let planned = Program::calling(&["faultline_program::compile"])
        .function("faultline_program::compile", &[Call("sql::execute"), Call("util::escape")])
        .function("sql::execute", &[Call("util::escape"), Call("util::sort")])
        .function("util::escape", &[])
        .function("util::sort", &[])
        .plan("[later]\nfaultline_program\n[extension database of language]\nsql\n");
    let chunks = ["sql::execute", "util::sort", "util::escape"].map(|name| planned.chunk_of(name));
    assert_eq!(chunks, ["database", "database", "language"]);
    assert_eq!(planned.dependencies("database"), ["linked", "language"]);
}

#[test]
fn a_carve_out_takes_only_from_later() {
    let used = ["util::own", "util::with_later", "util::with_feature"];
    let planned = Program::calling(&["sql::check", "export::svg", "walk::run"])
        .function("sql::check", &used.map(Call))
        .function("export::svg", &[Call("util::with_later")])
        .function("walk::run", &[Call("util::with_feature")])
        .function("util::own", &[])
        .function("util::with_later", &[])
        .function("util::with_feature", &[])
        .plan("[later]\nexport\n[feature search/walk]\nwalk\n[extension sql]\nsql\n[carve-out sql/shared]\nsql\n");
    assert_eq!(used.map(|name| planned.chunk_of(name)), ["sql", "sql/shared", "search/walk"]);
    assert_eq!(planned.chunk_of("export::svg"), "later");
    assert_eq!(planned.dependencies("sql/shared"), ["linked"]);
}

#[test]
fn what_a_carve_out_shares_with_the_language_does_not_load_the_language() {
    let planned = Program::calling(&["sql::check", "faultline_lang::parse"])
        .function("sql::check", &[Call("util::sort")])
        .function("faultline_lang::parse", &[Call("util::sort")])
        .large("util::sort", &[])
        .plan("[feature language]\nfaultline_lang\n[extension sql]\nsql\n[carve-out sql/shared]\nsql\n");
    assert_eq!(["util::sort", "faultline_lang::parse"].map(|name| planned.chunk_of(name)), ["common", "language"]);
    assert_eq!(planned.dependencies("sql"), ["linked", "common"]);
}

#[test]
fn a_call_into_an_extension_neither_moves_it_nor_depends_on_it() {
    let planned = Program::calling(&["link::draw"])
        .function("link::draw", &[Call("sql::panel")])
        .function("sql::panel", &[])
        .plan("[linked]\nlink\n[extension database]\nsql\n");
    assert_eq!(planned.chunk_of("sql::panel"), "database");
    assert!(planned.dependencies("linked").is_empty());
}

#[test]
fn a_catalogue_programs_chunk_has_only_its_own_functions() {
    let program = || Program::calling(&[KAFKA]).function(KAFKA, &[Call("util::join")]).function("util::join", &[]);
    assert_eq!(program().plan("").chunk_of("util::join"), "later");
    // In the worker, running a program must not load `later`.
    let program = program().function("faultline_program::compile", &[]);
    assert_eq!(program.plan("[feature language]\nfaultline_program\n").chunk_of("util::join"), "language");
}

#[test]
fn a_feature_needs_neither_later_nor_a_protocol_nor_another_feature() {
    let shared = ["util::with_later", "util::with_protocol", "util::with_feature"];
    let planned = Program::calling(&["walk::run", "check::run", "export::svg", RAFT])
        .function("walk::run", &shared.map(Call))
        .function("export::svg", &[Call("util::with_later")])
        .function(RAFT, &[Call("util::with_protocol")])
        .function("check::run", &[Call("util::with_feature")])
        .function("util::with_later", &[])
        .function("util::with_protocol", &[])
        .function("util::with_feature", &[])
        .plan("[feature search/walk]\nwalk\n[feature search/check]\ncheck\n[later]\nexport\n");
    assert_eq!(["walk::run", "check::run"].map(|name| planned.chunk_of(name)), ["search/walk", "search/check"]);
    assert_eq!(shared.map(|name| planned.chunk_of(name)), ["search/walk", "linked", "linked"]);
    assert_eq!(planned.dependencies("search/walk"), ["linked"]);
}

#[test]
fn constant_data_goes_with_its_users() {
    let planned = Program::new(&[Use("WITH_MAIN"), Call("link::open"), Call("export::svg"), Call(RAFT)])
        .function("link::open", &[Use("WITH_LINKED")])
        .function("export::svg", &["OWN", "WITH_MAIN", "WITH_LINKED", "WITH_RAFT"].map(Use))
        .function(RAFT, &[Use("WITH_RAFT")])
        .data("OWN", Text("a"))
        .data("WITH_MAIN", Text("b"))
        .data("WITH_LINKED", Text("c"))
        .data("WITH_RAFT", Text("d"))
        .plan(LIST);
    assert_eq!(planned.chunks_with("OWN"), ["later"]);
    assert_eq!(planned.chunks_with("WITH_MAIN"), ["main"]);
    assert_eq!(planned.chunks_with("WITH_LINKED"), ["linked"]);
    assert_eq!(planned.chunks_with("WITH_RAFT"), ["later", "consensus/raft"]);
}

#[test]
fn a_familys_data_is_in_its_chunk_if_it_has_one_and_duplicated_otherwise() {
    let program = |steps| {
        Program::calling(&[LEASE, FENCING]).function(LEASE, steps).function(FENCING, steps).data("TEXT", Text("a"))
    };
    let planned = program(&[Use("TEXT"), Call("util::expire")]).large("util::expire", &[]).plan("");
    assert_eq!(planned.chunks_with("TEXT"), ["locks"]);
    assert_eq!(program(&[Use("TEXT")]).plan("").chunks_with("TEXT"), ["locks/fencing", "locks/lease"]);
}

#[test]
fn a_vtable_and_its_methods_move_with_the_function_that_points_to_it() {
    let planned = Program::calling(&[RAFT])
        .function(RAFT, &[Use("POINTER")])
        .function("util::method", &[Use("TEXT")])
        .data("POINTER", Pointer("VTABLE"))
        .data("VTABLE", Vtable("util::method"))
        .data("TEXT", Text("a"))
        .plan("");
    assert_eq!(planned.chunk_of("util::method"), "consensus/raft");
    assert_eq!(["POINTER", "VTABLE", "TEXT"].map(|name| planned.chunks_with(name)), [["consensus/raft"]; 3]);
}

#[test]
fn mutable_data_stays_in_the_main_module() {
    let program = Program::calling(&["export::svg"]).function("export::svg", &[Use("COUNT")]);
    assert_eq!(program.data("COUNT", Variable("0")).plan(LIST).chunks_with("COUNT"), ["main"]);
}

#[test]
fn panic_locations_are_in_later_whoever_uses_them() {
    let program = Program::new(&[Use("LOCATION")]).data("LOCATION", Location("FILE")).data("FILE", Text("src/a.rs\0"));
    let planned = program.plan("");
    assert_eq!(["LOCATION", "FILE"].map(|name| planned.chunks_with(name)), [["later"]; 2]);
}

#[test]
fn only_functions_used_from_outside_their_chunk_get_a_stub() {
    let planned = Program::calling(&["link::open", "export::svg"])
        .function("link::open", &[Call("link::decode")])
        .function("link::decode", &[])
        .function("export::svg", &[Call("link::decode"), Call("export::escape"), Call(MAIN)])
        .function("export::escape", &[])
        .plan(LIST);
    let expected = ["link::open", "link::decode", "export::svg"].map(|name| planned.linked.function(name));
    assert_eq!(planned.plan.stubbed, expected.into());
}
