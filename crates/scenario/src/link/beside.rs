//! The `beside` key: a second run, with its own settings, that is shown side by side with the link's run.
//!
//! Its value is a nested link: `beside=redis-lock;lease=60s;pause=c1@5s+40s`.

use super::Link;
use crate::Scenario;
use crate::catalogue::Catalogue;
use faultline_link::VERSION;
use faultline_link::parsing::{InputSlice, Read};
use faultline_protocol::ScenarioSpec;
use faultline_text::Text;

/// Replaces `?` and `&` in the nested link. No value contains it.
const SEPARATOR: &str = ";";

/// The value of `beside`. It is relative to the outer link's catalogue scenario if both have the same headline
/// property.
pub fn write(scenario: &Scenario, spec: Option<&'static ScenarioSpec>) -> String {
    let has_same_headline =
        |spec: &&ScenarioSpec| scenario.about.as_ref().is_some_and(|about| about.property == spec.about);
    let mut link = Link { scenario_spec: spec.filter(has_same_headline), ..Link::of(scenario.clone()) };
    // The outer link's edits are those of the pair.
    link.scenario.figure_edits = None;

    let link = link.to_string();
    let nested = link.strip_prefix(VERSION).and_then(|rest| rest.strip_prefix('/')).unwrap_or(&link);
    nested.replacen('?', SEPARATOR, 1).replace('&', SEPARATOR)
}

/// The inverse of [`write()`].
pub fn read(value: InputSlice, catalogue: Catalogue) -> Read<Scenario> {
    let (id, rest) = value.text().split_once(SEPARATOR).unwrap_or((value.text(), ""));
    let text = format!("{VERSION}/{id}?{}", rest.replace(SEPARATOR, "&"));
    if text.contains("beside=") {
        let what = Text::new("“beside” cannot be nested", "beside 不能嵌套");
        return Err(value.bad(what, Text::new("Remove the inner “beside”", "请删除内层的 beside")));
    }
    Link::read(&text, catalogue).map(|link| link.scenario).map_err(|bad| value.bad(bad.what, bad.fix))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::CATALOGUE;

    #[test]
    fn a_nested_link_round_trips_and_reports_errors() {
        let text = "1/errand?timeout=50ms&beside=errand;workers=3;until=5s;crash=a@3ms";
        let link = Link::read(text, CATALOGUE).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let beside = link.beside.clone().expect("a run beside it");
        assert_eq!((beside.values.number("workers"), beside.faults.len()), (3, 1));
        assert_eq!(link.to_string(), text);
        for invalid in
            ["1/errand?beside=errant", "1/errand?beside=errand;beside=errand", "1/errand?beside=errand;workers=9"]
        {
            let bad = Link::read(invalid, CATALOGUE).expect_err(invalid);
            assert!(bad.sentence().to_string().contains(&invalid["1/errand?beside=".len()..]), "{}", bad.sentence());
        }
    }
}
