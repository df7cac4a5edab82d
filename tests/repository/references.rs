//! Every citation is in the list of references, and every reference is cited.

use faultline_catalogue::CATALOGUE;
use faultline_index::references;
use faultline_index::references::{Reference, spans};
use faultline_scenario::catalogue::Catalogue;
use std::fmt::Write;
use std::fs;
use std::path::PathBuf;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

/// Every source text, with the ID of the item that it belongs to.
fn sources() -> Vec<(String, String)> {
    let mut sources = Vec::new();
    for protocol in KNOWN.protocols() {
        for parameter in protocol.parameters() {
            for source in [&parameter.source.en, &parameter.source.zh] {
                sources.push((format!("{} {}", protocol.id(), parameter.key), source.to_string()));
            }
        }
        for property in protocol.properties() {
            sources.push((format!("{} {}", protocol.id(), property.id), property.source.to_owned()));
        }
    }
    for listed in KNOWN.scenarios() {
        for expected in listed.scenario_spec.expected.iter() {
            sources.push((format!("{} {}", listed.scenario_spec.id, expected.property), expected.because.to_owned()));
        }
    }
    sources
}

/// Whether a text cites an external document: it names a year, a section or a manual.
fn cites(source: &str) -> bool {
    let years = source.split(|letter: char| !letter.is_ascii_digit()).filter(|digits| digits.len() == 4);
    let names_a_year = years.filter_map(|digits| digits.parse().ok()).any(|year: u32| (1970..2030).contains(&year));
    names_a_year || ["§", "documentation", "文档", "Guide", ".conf", ".cfg"].iter().any(|word| source.contains(word))
}

#[test]
fn every_citation_can_be_opened() {
    let unknown = |source: &String| cites(source) && spans(source).iter().all(|span| span.reference.is_none());
    let sources = sources();
    let unknown: Vec<String> = sources
        .iter()
        .filter(|(_, source)| unknown(source))
        .map(|(owner, source)| format!("{owner}: {source}"))
        .collect();
    assert!(sources.len() > 1_000, "only {}", sources.len());
    assert!(unknown.is_empty(), "{} cite what is not in the list:\n{}", unknown.len(), unknown.join("\n"));
}

#[test]
fn every_reference_is_cited_and_listed_once() {
    let sources = sources();
    let cited: Vec<&Reference> =
        sources.iter().flat_map(|(_, source)| spans(source)).filter_map(|span| span.reference).collect();
    for (index, reference) in references::all().enumerate() {
        let title = reference.title;
        assert!(cited.contains(&reference), "{title} is never cited");
        assert!(reference.address.starts_with("https://"), "{title}");
        let moves = ["master", "main", "trunk", "unstable"].map(|branch| format!("/blob/{branch}/"));
        assert!(!moves.iter().any(|branch| reference.address.contains(branch)), "{title} names no version");
        assert!(
            references::all().take(index).all(|other| other.address != reference.address),
            "{title} is listed twice"
        );
    }
}

#[test]
fn the_longest_reference_name_matches() {
    let text = "nginx, commit 52327e06: smooth; Ongaro 2014, §4.2; mynginx";
    let found: Vec<(&str, bool)> = spans(text).iter().map(|span| (span.text, span.reference.is_some())).collect();
    let expected =
        [("nginx, commit 52327e06", true), (": smooth; ", false), ("Ongaro 2014", true), (", §4.2; mynginx", false)];
    assert_eq!(found, expected);
    assert!(spans("").is_empty());
}

/// `FAULTLINE_BLESS=1` regenerates the list in docs/.
#[test]
fn the_list_in_the_docs_is_up_to_date() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs/reference/references.md");
    let mut list = "# References\n\nThe sources that defaults, properties and verdicts cite. The app lists them under \
                    each protocol.\n\n"
        .to_owned();
    for reference in references::all() {
        writeln!(list, "- [{}]({})", reference.title, reference.address).unwrap();
    }
    if faultline_testkit::is_blessing() {
        fs::write(&path, &list).unwrap();
    }
    assert_eq!(fs::read_to_string(&path).unwrap_or_default(), list, "FAULTLINE_BLESS=1 regenerates it");
}
