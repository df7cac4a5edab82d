//! Links that carry a program.

use super::*;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

#[test]
fn a_link_carries_its_program_and_its_faults() {
    let link = link_of(source_of("pay.py"), "send-key=on&drop=bank:charge-reply:api");
    let text = link.to_string();
    assert!(text.starts_with("1/own?send-key=on&drop=bank:charge-reply:api&model=3&code="), "{text}");
    assert_eq!(Link::read(&text, KNOWN), Ok(link.clone()));
    assert_eq!(Link::read(&format!("https://example.org/#{text})."), KNOWN).map(|it| it.scenario), Ok(link.scenario));
}

#[test]
fn scenarios_of_different_programs_differ() {
    let edited = source_of("pay.py").replace("30", "40");
    assert_ne!(link_of(source_of("pay.py"), "").scenario, link_of(&edited, "").scenario);
}

#[test]
fn a_truncated_link_says_so() {
    let text = link_of(source_of("lock.py"), "").to_string();
    let error = Link::read(&text[..text.len() - 9], KNOWN).expect_err("a truncated link");
    assert_eq!(error.what.en, "the program is truncated or corrupted");
}

#[test]
fn a_parameter_cannot_take_a_key_of_links() {
    let error = program::compile("SEED = param(1)\nclass A(Node): pass\na = A()").err().expect("an error");
    assert_eq!((error.at.line, &*error.message.en), (1, "Links already use the key “seed”. Rename SEED."));
}

#[test]
fn an_edit_keeps_the_faults_that_still_apply() {
    let before = link_of(source_of("pay.py"), "send-key=on&crash=bank@1s&crash=api@2s").scenario;
    let edited = program::compile(&source_of("pay.py").replace("bank", "issuer")).expect("a program");
    let text = Link::of(program::carried(&before, edited)).to_string();
    assert!(text.starts_with("1/own?send-key=on&crash=api@2s&model"), "{text}");
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_damaged_link_never_opens_another_program(at in 0..600usize, letter in "[ -~]") {
        let link = link_of(source_of("pay.py"), "");
        let mut text = link.to_string();
        text.replace_range(text.len() - 1 - at..text.len() - at, &letter);
        prop_assert!(Link::read(&text, KNOWN).ok().is_none_or(|read| read.scenario == link.scenario));
    }
}
