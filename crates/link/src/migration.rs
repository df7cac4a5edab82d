//! What stored links spell differently. Nothing else knows an old key.

use crate::packing::{TERMINATOR, unpack};

/// Each old key of a fault or a parameter, and today's. The first row whose new key applies wins.
const RENAMED: [(&str, &str); 8] = [
    ("cut", "partition"),
    ("way", "strategy"),
    ("patience", "user-timeout"),
    ("patience", "timeout"),
    ("back-off", "backoff"),
    ("fail-over", "failover"),
    ("copies", "replicas"),
    ("order-copies", "order-replicas"),
];

/// A link opens without these.
const DROPPED: [&str; 2] = ["client.connections", "connection.model"];

/// Each section that has become a picture.
const PICTURES: [(&str, &str); 1] = [("topology", "live")];

/// The key that `written` stands for, among those that apply. A program may have an old key as a parameter of its own.
pub fn key(written: &str, keys: impl Iterator<Item = &'static str> + Clone) -> Option<&'static str> {
    let renamed = RENAMED.iter().filter(|(old, _)| *old == written).map(|(_, new)| *new);
    [written].into_iter().chain(renamed).find_map(|wanted| keys.clone().find(|key| *key == wanted))
}

pub fn is_dropped(key: &str) -> bool {
    DROPPED.contains(&key)
}

/// The `picture` that a value of `view` stands for.
pub fn picture(view: &str) -> Option<&'static str> {
    PICTURES.iter().find(|(old, _)| *old == view).map(|(_, picture)| *picture)
}

/// The spelling of a fault's key in the hashes that links store.
pub fn hashed_key(key: &str) -> &str {
    RENAMED.iter().find(|(_, new)| *new == key).map_or(key, |(old, _)| old)
}

/// The name of a fault's event, such as `partition=a/b@1ms begins`, as a figure's edits may have it.
pub fn event_name(name: &str) -> String {
    let mut name = name.to_owned();
    for (old, new) in RENAMED {
        if let Some(rest) = name.strip_prefix(old).filter(|rest| rest.starts_with('=')) {
            name = [new, rest].concat();
        }
        // A protocol's own fault.
        if name.starts_with("do=") {
            name = name.replace(&format!(":{old} "), &format!(":{new} "));
        }
    }
    name
}

/// As [`unpack`], for a history. Its first links have no terminator.
pub fn unpack_history(packed: &str, bytes_max: usize) -> Option<String> {
    unpack(packed.trim_end_matches('_'), bytes_max).or_else(|| unpack(&format!("{packed}{TERMINATOR}"), bytes_max))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::packing::pack;

    #[test]
    fn an_old_key_is_renamed_unless_it_applies_itself() {
        for (written, keys, expected) in [
            ("way", &["strategy"][..], Some("strategy")),
            ("way", &["strategy", "way"], Some("way")),
            ("patience", &["timeout"], Some("timeout")),
            ("patience", &["timeout", "user-timeout"], Some("user-timeout")),
            ("strategy", &["way"], None),
            ("cut-off", &["partition"], None),
        ] {
            assert_eq!(key(written, keys.iter().copied()), expected, "{written}");
        }
    }

    #[test]
    fn only_the_keys_in_an_event_name_are_renamed() {
        assert_eq!(event_name("cut=cut/b@1ms begins #2"), "partition=cut/b@1ms begins #2");
        assert_eq!(event_name("do=m@1s:fail-over begins"), "do=m@1s:failover begins");
        assert_eq!(event_name("cut fires back-off"), "cut fires back-off");
    }

    #[test]
    fn a_history_opens_with_and_without_its_terminator() {
        for length in 0..300 {
            let text = "history ".repeat(length);
            let packed = pack(&text);
            for stored in [&packed[..], &packed[..packed.len() - 1]] {
                assert_eq!(unpack_history(stored, 10_000).as_ref(), Some(&text), "{stored}");
            }
        }
    }
}
