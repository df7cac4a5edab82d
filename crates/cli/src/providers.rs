//! The parser for the server list of `faultline pick`: `10.0.1.1:11211=600,10.0.1.2:11211=300`.

use super::options::number;
use faultline_components::balancing::{Fleet, Provider};
use faultline_link::is_invisible;

const WEIGHT_MAX: u64 = 1_000_000;
const PORT_MAX: u64 = 65_535;
const SEPARATORS: &str = ";|，、；";

/// The number after a provider's name.
enum Suffix<'a> {
    Absent,
    /// After `=`, or after the colon that follows a port.
    Weight(&'a str),
    /// After the only colon, so either a weight or a port.
    Ambiguous(&'a str),
}

/// Parses comma-separated `NAME[:PORT][=WEIGHT]`. The default weight is 1. `a:600` also gives a weight, unless the
/// number could be a port.
pub(super) fn fleet(text: &str) -> Result<Fleet, String> {
    let mut parts = Vec::new();
    // Text copied from a web page may contain invisible characters.
    let visible: String = text.chars().filter(|letter| !is_invisible(*letter)).collect();
    for (part, position) in visible.split(',').map(str::trim).zip(1..) {
        if part.is_empty() {
            return Err(format!("provider {position} of --providers is empty"));
        }
        // Any other separator would become part of a name and change the hashing.
        if let Some(mark) = part.chars().find(|mark| mark.is_whitespace() || SEPARATORS.contains(*mark)) {
            let what = if mark.is_whitespace() { "a space".to_owned() } else { format!("“{mark}”") };
            return Err(format!("“{part}” contains {what}: separate providers with commas"));
        }
        let (name, suffix) = split_suffix(part);
        if name.is_empty() {
            return Err(format!("“{part}” has no name"));
        }
        if host(name).matches(':').count() > 1 && !host(name).starts_with('[') {
            return Err(format!("“{part}” looks like an IPv6 address: write it in brackets, as [2001:db8::1]:8080=5"));
        }
        parts.push((part, name, suffix));
    }
    let has_ports = has_ports(&parts);
    let mut providers: Vec<Provider> = Vec::new();
    for (part, name, suffix) in parts {
        let (name, weight) = match suffix {
            Suffix::Absent => (name, "1"),
            Suffix::Weight(weight) => (name, weight),
            Suffix::Ambiguous(port) if has_ports && looks_like_port(port) => (part, "1"),
            Suffix::Ambiguous(port) if looks_like_port(port) || (has_ports && number(port, 1, PORT_MAX).is_some()) => {
                let hint = format!("Write {part}=1 if it is a port, {name}={port} if it is a weight");
                return Err(format!("is {port} in “{part}” a port or a weight? {hint}"));
            }
            Suffix::Ambiguous(weight) => (name, weight),
        };
        if providers.iter().any(|provider| *provider.name == *name) {
            return Err(format!("“{name}” appears twice in --providers"));
        }
        let weight = number(weight, 1, WEIGHT_MAX).ok_or_else(|| {
            format!("invalid weight “{weight}” for “{name}”: expected an integer from 1 to {WEIGHT_MAX}")
        })?;
        providers.push(Provider::new(name, weight as u32));
    }
    if providers.len() > Fleet::PROVIDERS_MAX {
        return Err(format!("at most {} providers are supported", Fleet::PROVIDERS_MAX));
    }
    Ok(Fleet::of(providers))
}

fn split_suffix(part: &str) -> (&str, Suffix<'_>) {
    if let Some((name, weight)) = part.rsplit_once('=') {
        return (name, Suffix::Weight(weight));
    }
    match part.rsplit_once(':') {
        // The colon belongs to a bracketed IPv6 address or to a URL scheme.
        Some((_, suffix)) if suffix.ends_with(']') || suffix.starts_with("//") => (part, Suffix::Absent),
        Some((name, suffix)) => {
            let address = host(name).rsplit_once(']').map_or(host(name), |(_, port)| port);
            (name, if address.contains(':') { Suffix::Weight(suffix) } else { Suffix::Ambiguous(suffix) })
        }
        None => (part, Suffix::Absent),
    }
}

/// A name without its URL scheme.
fn host(name: &str) -> &str {
    name.split_once("://").map_or(name, |(_, host)| host)
}

/// Whether a number after the only colon must be a port: another provider uses `=`, or a host appears more than once.
fn has_ports(parts: &[(&str, &str, Suffix)]) -> bool {
    let is_port = |suffix: &Suffix| matches!(suffix, Suffix::Ambiguous(port) if looks_like_port(port));
    let is_repeated = |name: &str| parts.iter().filter(|(_, other, _)| *other == name).count() > 1;
    parts.iter().any(|(part, name, suffix)| part.contains('=') || (is_port(suffix) && is_repeated(name)))
}

/// Other numbers below 1024 are more likely to be weights.
fn looks_like_port(text: &str) -> bool {
    matches!(number(text, 1, PORT_MAX), Some(80 | 443 | 1024..))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<String, String> {
        let fleet = fleet(text)?;
        let providers = fleet.providers().iter().map(|provider| format!("{} {}", provider.name, provider.weight));
        Ok(providers.collect::<Vec<_>>().join(", "))
    }

    #[test]
    fn names_ports_and_weights_are_parsed() {
        for (text, providers) in [
            ("a,b", "a 1, b 1"),
            ("a=600, b=300", "a 600, b 300"),
            ("\u{feff}a\u{200b}=600,b\u{a0}", "a 600, b 1"),
            ("10.0.1.1:11211=600,10.0.1.2:11211=2048", "10.0.1.1:11211 600, 10.0.1.2:11211 2048"),
            ("a:11211=2,b:11212", "a:11211 2, b:11212 1"),
            ("a:11211:600,b:11212:300", "a:11211 600, b:11212 300"),
            ("localhost:11211,localhost:11212", "localhost:11211 1, localhost:11212 1"),
            ("10.0.1.1:600,10.0.1.2:1000", "10.0.1.1 600, 10.0.1.2 1000"),
            ("a:70000", "a 70000"),
            ("[2001:db8::1],[2001:db8::2]:8080=5", "[2001:db8::1] 1, [2001:db8::2]:8080 5"),
            ("[2001:db8::1]:8080:5", "[2001:db8::1]:8080 5"),
            ("http://a:8080=2,http://b", "http://a:8080 2, http://b 1"),
        ] {
            assert_eq!(read(text).unwrap(), providers, "{text}");
        }
    }

    #[test]
    fn ambiguous_and_invalid_lists_are_rejected() {
        for (text, expected) in [
            ("a:11211,b:11212", "is 11211 in “a:11211” a port or a weight? Write a:11211=1 if it is a port, a=11211"),
            ("a=5,b:3", "is 3 in “b:3” a port or a weight?"),
            ("a:5,b:80", "is 80 in “b:80” a port or a weight?"),
            ("[::1]:8080", "is 8080 in “[::1]:8080” a port or a weight?"),
            ("http://a:8080", "is 8080 in “http://a:8080” a port or a weight?"),
            ("a:5,a:3", "“a” appears twice"),
            ("a:11211=1,a:11211", "“a:11211” appears twice"),
            ("a b", "“a b” contains a space"),
            ("a:8080;b:8080", "contains “;”: separate providers with commas"),
            ("甲，乙", "contains “，”: separate providers with commas"),
            ("a=", "invalid weight “” for “a”"),
        ] {
            let why = read(text).unwrap_err();
            assert!(why.contains(expected), "{text}: {why}");
        }
    }
}
