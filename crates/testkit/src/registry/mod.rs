//! The checks that every protocol must pass. A family runs them through [`family!`](faultline_protocol::family), so a new
//! protocol is tested by being listed.
//!
//! Each scenario ends in its expected verdicts and matches its golden trace, all text is in both languages, some
//! scenario violates each safety property, and a deliberate mistake violates its property only while it is switched on.
//! The checks that need many runs are in the slow tier (`tests/catalogue/registry.rs`).

pub mod declarations;
pub mod golden;
pub mod sandboxes;
pub mod stories;
mod text;
pub mod timing;
pub mod titles;
pub mod traces;
pub mod verdicts;

/// Declares one test for each check that needs no golden trace, on the `CATALOGUE` in scope.
#[macro_export]
macro_rules! registry_tests {
    () => {
        $crate::registry_tests!(
            declarations::ids_are_unique_and_can_be_typed,
            declarations::a_scenario_is_named_after_its_protocol,
            declarations::all_text_is_bilingual,
            declarations::node_ids_are_short_and_differ_from_kinds,
            declarations::scenario_links_round_trip,
            declarations::faults_use_canonical_syntax_and_have_descriptions,
            declarations::suggestions_are_valid,
            sandboxes::a_sandbox_starts_small_and_healthy,
            sandboxes::every_try_has_its_result,
            titles::every_question_stands_alone,
            stories::every_scenario_rests_on_its_declared_event,
            stories::every_annotation_is_in_the_picture,
            traces::every_kind_in_a_trace_has_a_term,
            traces::measures_and_charts_survive_worker_transfer,
            traces::every_event_is_narrated_in_both_languages,
            verdicts::every_property_has_its_expected_verdict,
            verdicts::every_scenario_checks_its_main_property,
            verdicts::headlines_are_short,
            verdicts::headlines_match_verdicts,
            verdicts::every_scenario_fault_applies,
            verdicts::every_safety_property_has_a_counterexample,
        );
    };
    ($($module:ident::$check:ident,)+) => {
        $(#[test]
        fn $check() {
            $crate::registry::$module::$check(CATALOGUE);
        })+
    };
}
