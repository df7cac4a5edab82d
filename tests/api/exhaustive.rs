//! Every field and variant of the supported types. A caller may write a complete literal, pattern or `match`, so one
//! more is a compile error here, as it would be there.
//!
//! **Do not extend an entry to make it compile.** Put the new data in a new `#[non_exhaustive]` type. A break that cannot
//! be avoided is listed under "Upgrading" in `docs/reference/rust-api.md`.

use faultline::{check, export, history, scenario, search, sim, state, text};

/// `[generics] Type { fields }`
macro_rules! structs {
    ($([$($generics:tt)*] $type:ty { $($field:tt)* })*) => {
        $(const _: () = {
            trait Exhaustive {
                fn destructure(&self);
            }

            impl<$($generics)*> Exhaustive for $type {
                fn destructure(&self) {
                    let Self { $($field: _),* } = self;
                }
            }
        };)*
    };
}

/// `[generics] Type { Variant(fields) }`
macro_rules! enums {
    ($([$($generics:tt)*] $type:ty { $($variant:ident $(($($field:tt)*))?)* })*) => {
        $(const _: () = {
            trait Exhaustive {
                fn destructure(&self);
            }

            impl<$($generics)*> Exhaustive for $type {
                fn destructure(&self) {
                    match self {
                        $(Self::$variant { $($($field: _),*)? } => {})*
                    }
                }
            }
        };)*
    };
}

structs! {
    [] check::Property { id kind title says source monitor }
    [M: check::model::Model] check::model::StateProperty<M> { id kind title holds }
    [S] check::search::Finding<S> { id kind title outcome why by_random_walk }
    [] check::search::Options { states_max depth_max memory_bytes_max exact threads }
    [S] check::search::Path<S> { initial steps }
    [] check::search::Progress { distinct generated depth frontier memory_bytes }
    [S] check::search::Report<S> { end distinct generated depth frontier memory_bytes identity findings }
    [] export::EventRange { first last }
    [] export::Export<'_> { run link address part language inks }
    [] history::BadLine { number why }
    [] history::Explanation { says conflicting failed possible }
    [] history::KeyReport<'_> { object verdict }
    [] history::Limits { configurations bytes threads decides_all }
    [] history::Object<'_> { history operations initial }
    [] history::Options { specification initial nil }
    [] history::Report<'_> { keys configurations }
    [] scenario::Scenario { protocol version values seed faults until schedule about assumed origin }
    [] scenario::catalogue::Catalogue { 0 }
    [] scenario::catalogue::Listed { protocol entry }
    [] scenario::link::Link {
        scenario entry at play view compare beside language theme embed is_puzzle readonly repeats only picture digest note
    }
    [] scenario::link::ParseError { part range what mend instead nearest }
    [] scenario::program::Error { at message replacement }
    [] scenario::program::Location { line column length }
    [] scenario::program::Warning { line column length message property }
    [] scenario::run::Digest { 0 }
    [] scenario::run::PropertyVerdict { property verdict turns }
    [] scenario::run::Scene { event at nodes cards panels narration }
    [] search::Beyond { sentence counterexample }
    [] search::Counterexample { property link added order at instant why }
    [] search::Row {
        property title verdict detail counterexample threshold verified_faults any_faults exceptions is_complete
    }
    [] search::Verdicts { rows assumptions beyond left_out notes warnings }
    [] search::default_search::Request { link from properties only pairs steps_max keeps_going }
    [] text::Text { en zh }
}

enums! {
    [] check::PropertyKind { Always Eventually Sometimes }
    [] check::Verdict { Holds Violated(at why) NotYet(why) NotSeen }
    [M: check::model::Model] check::model::Predicate<M> { State(0) Step(0) Mark(0) }
    [] check::search::End { Complete Decided States Depth Memory Time Cancelled }
    [] check::search::Identity { Exact Fingerprint(collision_odds) }
    [S] check::search::Outcome<S> { Holds Violated(path trapped_among) Seen(0) NotSeen NotJudged }
    [] export::Form { Picture Small Animation Mermaid ShiViz Json Table Sql }
    [] history::Limit { Configurations Memory }
    [] history::Nil { Nothing Unknown }
    [] history::Specification { Register KeyValue Versioned Counter Set Mutex Queue }
    [] history::Verdict { Linearizable(0) Violated(operation is_first) Undecided(0) Unfinished }
    [] search::Verdict { Violated Verified NoViolationFound NotChecked }
    [] text::Language { English SimplifiedChinese }
}

// No caller can list the members of these: they have private fields, or are traits, functions or constants.
paths! {
    check::model: { Model }
    check::search: { Search }
    history: { History, Mapping }
    faultline::protocols: { CATALOGUE }
    scenario::program: { compile }
    scenario::run: { Run }
    search: { Search }
    search::default_search: { Search }
    sim::time: { Instant, Span }
}

// These are hidden from the reference, but their growth has broken callers before.
structs! {
    [] scenario::story::BandSpan { node band event from to last_event }
    [] scenario::story::Story { is_detailed steps decisive cause faults note bands expiries arrows changes scores }
    [] state::PlayerState {
        entry as_written author run axis suited_picture picture explained_at unfolded scene behind replay cursor placed glides ghost
        before preview compared has_settings beside kept playing passes speed touched selection popover section sheet legend
        choosing range breaking history earlier warning took_micros expected
    }
}

#[test]
fn every_supported_item_is_listed() {
    let count = |code: &str, name: &str| {
        code.split(|letter: char| !letter.is_alphanumeric() && letter != '_').filter(|word| *word == name).count()
    };

    let exports = include_str!("../../src/lib.rs").split("#[doc(inline)]").skip(1);
    let exports: String = exports.filter_map(|rest| rest.split_inclusive(';').next()).collect();
    let items = exports.split([',', '}', ';']).filter_map(|path| path.rsplit([':', '{']).next()).map(str::trim);

    let (_, lists) = include_str!("exhaustive.rs").split_once("\nstructs! {").expect("the lists");
    for item in items.filter(|item| !item.is_empty()) {
        assert!(count(lists, item) >= count(&exports, item), "list {item} in tests/api/exhaustive.rs");
    }
}
