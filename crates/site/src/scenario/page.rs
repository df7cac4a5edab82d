//! The input of a scenario page's templates.

use crate::edition::Edition;
use faultline_scenario::catalogue::Listed;

/// One scenario in one language.
pub(super) struct Page {
    pub listed: Listed,
    pub edition: Edition,
    pub question: String,
    pub answer: String,
    /// The site's URL, ending in a slash.
    pub base: Option<String>,
    /// The path of the preview card in the site, if there is one.
    pub card: Option<String>,
}

impl Page {
    pub fn new(listed: Listed, edition: Edition, base: Option<&str>, card: Option<String>) -> Page {
        let question = edition.words(&listed.scenario_spec.question);
        let answer = edition.words(&listed.scenario_spec.answer);
        Page { listed, edition, question, answer, base: base.map(str::to_owned), card }
    }
}
