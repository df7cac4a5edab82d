//! The interview path: one route through the fundamentals.

use crate::front::INTERVIEW_FOLDER;

pub use faultline_catalogue::content::{all_stops, parts};
pub use faultline_specs::interview::{Answer, Figure, Part, Point, Row, Stop, Table};

/// The folder of a stop's page.
pub fn folder_of(id: &str) -> String {
    [INTERVIEW_FOLDER, "/", id].concat()
}
