//! The program in a stored link, which an older release may have written, and which may no longer compile.

use super::notices::version_of;
use super::{CODE, PATH, compile};
use crate::Scenario;
use crate::catalogue::Catalogue;
use crate::link::Link;
use faultline_link::{Address, packing};
use faultline_program::{SOURCE_BYTES, upgraded};
use faultline_protocol::Protocol;

/// The text of a link's `code`, in today's language as far as that is mechanical. `None` if it is damaged.
pub(super) fn unpack(code: &str, version: u16) -> Option<String> {
    let source = packing::unpack(code, SOURCE_BYTES)?;
    Some(upgraded(&source, version).unwrap_or(source))
}

/// The program of a link, if it does not compile.
pub fn refused_source(link: &str) -> Option<String> {
    let address = Address::of(link);
    let code = address.value(CODE)?;
    unpack(code.text(), version_of(link)).filter(|source| compile(source).is_err())
}

/// The link with another text, which need not compile, and which is written for this version of the language.
pub fn with_source(link: &str, source: &str, version: u16) -> String {
    joined(&settings(link), &packing::pack(source), version)
}

/// The link with another program. What that program has no use for, such as a fault of a node that it lacks, is left out.
pub fn with_program(link: &str, program: &'static dyn Protocol, catalogue: Catalogue) -> Link {
    let code = program.source().map_or("", |source| source.encoded());
    let read = |settings: &[String]| Link::read(&joined(settings, code, program.version()), catalogue);
    let settings = settings(link);
    if let Ok(whole) = read(&settings) {
        return whole;
    }

    let mut applied = Link::of(Scenario::of(program));
    let mut kept = Vec::new();
    for setting in settings {
        kept.push(setting);
        match read(&kept) {
            Ok(link) => applied = link,
            Err(_) => drop(kept.pop()),
        }
    }
    applied
}

/// The `key=value` pairs that are not about the text.
fn settings(link: &str) -> Vec<String> {
    let address = Address::of(link);
    let pairs = address.pairs().filter(|pair| ![CODE, "model", "digest"].contains(&pair.key.text()));
    pairs.map(|pair| pair.whole.text().to_owned()).collect()
}

fn joined(settings: &[String], code: &str, version: u16) -> String {
    let settings: String = settings.iter().flat_map(|setting| [setting, "&"]).collect();
    format!("{PATH}?{settings}model={version}&{CODE}={code}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::CATALOGUE;

    const SOURCE: &str = "\
class Producer(Node):
    @action
    def enqueue(self):
        redis.zadd('schedule', 'job', 100)
producer, redis = Producer(), Redis()
";
    const SETTINGS: &str = "1/own?seed=7&do=producer@8ms:enqueue&crash=redis@1s&figure.hide=redis";

    #[test]
    fn an_older_link_runs_its_upgraded_program_with_its_faults() {
        let link = with_source(SETTINGS, SOURCE, 1);
        assert_eq!(refused_source(&link), None);

        let Scenario { protocol, faults, .. } = Link::read(&link, CATALOGUE).unwrap().scenario;
        assert_eq!(protocol.source().unwrap().text(), SOURCE.replace("'job', 100", "{'job': 100}"));
        assert_eq!(faults.len(), 2);
    }

    #[test]
    fn a_current_link_is_not_upgraded() {
        assert_eq!(refused_source(&with_source(SETTINGS, SOURCE, 2)).as_deref(), Some(SOURCE));
    }

    #[test]
    fn a_corrected_program_takes_the_settings_that_apply_to_it() {
        let link = with_source(SETTINGS, SOURCE, 2);
        let corrected = SOURCE.replace("zadd", "hset");
        let taken = |source: &str| with_program(&link, compile(source).unwrap(), CATALOGUE).scenario;

        let whole = taken(&corrected);
        assert_eq!((whole.seed, whole.faults.len(), whole.figure_edits.as_deref()), (7, 2, Some(";hide=redis")));
        let renamed = taken(&corrected.replace("producer", "sender"));
        assert_eq!(
            (renamed.seed, renamed.faults, renamed.figure_edits),
            (7, whole.faults[1..].to_vec(), whole.figure_edits)
        );
    }
}
