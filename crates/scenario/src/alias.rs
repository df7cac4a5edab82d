//! Standard terms that are accepted in place of released link keys, such as `partition` for `cut`.
//!
//! Aliases are only read. Links are always written with the released key, so a run has one canonical link.

use faultline_protocol::{Parameter, Protocol};

/// Released keys and their aliases. Inside a longer key these words mean something else, as in `one-way`.
const WHOLE_KEYS: [(&str, &str); 2] = [("cut", "partition"), ("way", "strategy")];

/// Words that are also replaced inside a compound key, as in `client-patience`. The hyphens mark word boundaries.
const WORDS: [(&str, &str); 3] =
    [("-patience-", "-timeout-"), ("-back-off-", "-backoff-"), ("-fail-over-", "-failover-")];

/// Settings that released links can have, and that no longer exist. A link opens without them.
const RETIRED_KEYS: [&str; 2] = ["client.connections", "connection.model"];

pub(crate) fn is_retired(key: &str) -> bool {
    RETIRED_KEYS.contains(&key)
}

/// A key in standard terms, which for most keys is the key itself.
pub fn standard(key: &str) -> String {
    if let Some((_, alias)) = WHOLE_KEYS.iter().find(|(released, _)| *released == key) {
        return (*alias).to_owned();
    }
    let padded = WORDS.iter().fold(format!("-{key}-"), |key, (released, alias)| key.replace(released, alias));
    padded[1..padded.len() - 1].to_owned()
}

/// The key that `written` refers to. An exact match always wins over an alias.
pub fn resolve(written: &str, mut keys: impl Iterator<Item = &'static str> + Clone) -> Option<&'static str> {
    keys.clone().find(|key| *key == written).or_else(|| keys.find(|key| standard(key) == written))
}

/// The parameter of a protocol that has this key or alias.
pub fn parameter(protocol: &dyn Protocol, written: &str) -> Option<&'static Parameter> {
    let parameters = protocol.parameters();
    let key = resolve(written, parameters.iter().map(|parameter| parameter.key))?;
    parameters.iter().find(|parameter| parameter.key == key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::Link;
    use crate::notation::Notation;
    use crate::{Scenario, fixture};

    #[test]
    fn only_whole_words_are_replaced() {
        for (key, alias) in [
            ("cut", "partition"),
            ("way", "strategy"),
            ("patience", "timeout"),
            ("client-patience", "client-timeout"),
            ("back-off-max", "backoff-max"),
            ("fail-over", "failover"),
            ("one-way", "one-way"),
            ("cut-off", "cut-off"),
            ("impatience", "impatience"),
            ("", ""),
        ] {
            assert_eq!(standard(key), alias);
        }
    }

    #[test]
    fn a_real_key_wins_over_an_alias() {
        assert_eq!(resolve("timeout", ["patience"].into_iter()), Some("patience"));
        assert_eq!(resolve("timeout", ["patience", "timeout"].into_iter()), Some("timeout"));
        assert_eq!(resolve("partition", ["cut", "partition"].into_iter()), Some("partition"));
        assert_eq!(resolve("patience", ["timeout"].into_iter()), None);
    }

    #[test]
    fn aliases_work_in_nested_links_and_single_faults() {
        let link = Link::read("1/errand?timeout=50ms&beside=errand;partition=a/w1@1ms", fixture::CATALOGUE).unwrap();
        assert_eq!(link.to_string(), "1/errand?patience=50ms&beside=errand;cut=a/w1@1ms");
        let Scenario { protocol, values, .. } = link.scenario;
        let topology = protocol.topology(&values);
        let notation = Notation::new(protocol, &topology);
        assert_eq!(notation.write(&notation.fault("partition=a/w1@1ms").unwrap()), "cut=a/w1@1ms");
    }

    #[test]
    fn a_key_and_its_alias_are_duplicates() {
        let error = Link::read("1/errand?patience=50ms&timeout=60ms", fixture::CATALOGUE).unwrap_err();
        assert_eq!((error.part.as_str(), &*error.what.en), ("timeout", "duplicate key"));
    }
}
