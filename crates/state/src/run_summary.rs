//! What a list shows of a scenario's run.

use crate::verdict::{self, PropertyStatus};
use faultline_figure::ShownRun;
use faultline_picture::thumbnail::Thumbnail;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct RunSummary {
    /// The class and the path of each colour of its thumbnail.
    pub paths: Vec<(&'static str, String)>,
    pub status: PropertyStatus,
    /// "All decisions agree", or the violation.
    pub verdict: Text,
}

impl RunSummary {
    pub fn of(run: &ShownRun) -> RunSummary {
        let (status, verdict) = match run.asked() {
            Some(result) => (verdict::at_end(result), run.verdict_text(result, run.len().saturating_sub(1)).clone()),
            None => (PropertyStatus::Undecided, Text::NONE),
        };
        let paths = Thumbnail::of(run).paths().map(|(class, path)| (class, path.to_owned())).collect();
        RunSummary { paths, status, verdict }
    }
}
