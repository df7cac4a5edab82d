//! The messages between the page and the worker.
//!
//! Every message is an array of two byte buffers: a header, which is a [`Request`] or a [`Response`] in postcard's
//! encoding, and an attachment (pixels, a file or text), which may be absent. Both sides are built from the same sources,
//! so the encoding needs no version.
//!
//! Chapters and the course are driven by JavaScript, so their header is one fixed byte, and their requests and
//! responses are JSON in the attachment.

use crate::work::{Task, TaskResult};
use faultline_export::wire::{self as export, ExportResponse};
use faultline_figure::wire::WireShownRun;
use faultline_scenario::run::Scene;
use faultline_search::share::Share;
use faultline_sim::trace::EventIndex;
use serde::{Deserialize, Serialize};

/// Starts the attachment of a [`Request::Model`] for a SQL file. The options follow, and then the file on the next lines.
pub const SQL_PREFIX: &str = "sql ";

/// A message to the worker.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// The attachment is a chapter's request, as JSON.
    Chapter,
    /// Model-check a reference model, for benchmarks. The attachment is its name and constants: `two-phase 7`.
    /// The names `program` and `protocol` stand for the specification or the scenario on the following lines.
    /// With [`SQL_PREFIX`], it checks a SQL file for the page.
    Model,
    Simulation(Order),
    Export(export::Order),
    /// The attachment is a request of the course, as JSON. Its response is a [`Response::Chapter`].
    Course,
}

/// A message from the worker.
#[derive(Serialize, Deserialize)]
pub enum Response {
    /// The attachment is the response to a request of a chapter or of the course, as JSON.
    Chapter,
    /// The attachment is `<distinct states> <generated states> <microseconds>`, or empty if there is no such model.
    /// For a SQL file, it is the answer or the errors, in postcard's encoding.
    Model,
    Simulation(SimulationResponse),
    Export(ExportResponse),
    /// The first message. Requests sent before it would be lost.
    Ready,
}

/// A request for a run or a task.
#[derive(Serialize, Deserialize)]
pub enum Order {
    /// Simulate this link. Every response carries the same number.
    Run { number: u32, link: String },
    /// Compute the scene just after an event of the latest run.
    Scene { number: u32, event: EventIndex },
    /// Start a share of this task, cancelling the current one. Every response carries the same number.
    Work { number: u32, task: Box<Task>, share: Share },
    /// Cancel the task with this number.
    Stop { number: u32 },
}

/// A response about a run or a task.
#[derive(Serialize, Deserialize)]
pub enum SimulationResponse {
    /// The run, and how long it took in real microseconds.
    Ran {
        number: u32,
        run: Box<WireShownRun>,
        took_micros: u64,
    },
    Scene {
        number: u32,
        scene: Box<Scene>,
    },
    /// A task's progress or final result.
    Worked {
        number: u32,
        answer: Box<TaskResult>,
        done: bool,
        took_micros: u64,
    },
    /// The link could not be parsed, which happens only if the page and the worker disagree.
    Refused {
        number: u32,
    },
}

#[cfg(test)]
mod tests {
    use super::Request;

    /// `static/chapter/worker.js` and the model benchmark write these headers by hand.
    #[test]
    fn requests_from_scripts_have_one_byte_headers() {
        let headers =
            [Request::Chapter, Request::Model, Request::Course].map(|request| postcard::to_allocvec(&request).unwrap());
        assert_eq!(headers, [[0], [1], [4]]);
    }
}
