//! The worker's export requests and responses. Pixels and files travel as the message's attachment.

use crate::ImageFrame;
use faultline_history::Reading;
use faultline_scenario::link::BYTES_MAX;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// How many bytes at each end of a file are searched for its link.
pub(crate) const BYTES_READ_MAX: usize = BYTES_MAX + 16 * 1024;

/// The byte ranges to search. Images have their link at the start, TSV and JSON at the end.
pub fn looked_at(file_bytes: u64) -> [(u64, u64); 2] {
    let most = BYTES_READ_MAX as u64;
    let begun = file_bytes.min(most);
    [(0, begun), (file_bytes.saturating_sub(most).max(begun), file_bytes)]
}

/// An export request. Its number comes back with every report on it; a new order cancels the previous one.
#[derive(Serialize, Deserialize)]
pub struct Order {
    pub number: u32,
    pub work: Work,
}

/// The task of a request.
#[derive(Serialize, Deserialize)]
pub enum Work {
    /// Export this link's run in the named format, with `address` embedded.
    Write { link: String, form: String, address: String, frame: ImageFrame },
    /// Write the sprite sheet for a GIF of this link's run, whose footer shows `address`.
    SpriteSheet { link: String, address: String, frame: ImageFrame },
    /// Encode the attached pixels as a PNG, with `address` embedded.
    Picture { width: u32, height: u32, address: String },
    /// Encode a GIF from the attached pixels of its sprite sheet.
    Gif { link: String, width: u32, height: u32, address: String, repeats: bool, frame: ImageFrame },
    /// Read the link embedded in the attached file.
    Read,
    /// Check the history in this link, or else in the attached file, whose fields and words `mapping` explains. The result is a
    /// [`history::Opened`](super::history::Opened). No other request is handled meanwhile.
    Check { link: Option<String>, reading: Option<Reading>, mapping: String },
    /// Cancel the current request.
    Stop,
}

/// A response to an export request.
#[derive(Serialize, Deserialize)]
pub struct ExportResponse {
    pub number: u32,
    /// The status.
    pub status: ExportStatus,
}

/// The status of a request.
#[derive(Serialize, Deserialize)]
pub enum ExportStatus {
    /// GIF frames encoded, or configurations of a history explored.
    Progress { done: u32, of: u32 },
    /// Done. The result is attached.
    Made,
    /// The link embedded in a file.
    Carried(String),
    /// The file is a history.
    History,
    /// The request failed.
    Refused(Text),
}
