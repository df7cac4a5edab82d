//! The course's grader, links and puzzles.

use crate::{Job, port};
use faultline_course::live;
use faultline_worker::message::Response;

pub fn job(request: String) -> Job {
    Box::new(move |_| live::answer(&request, &mut |json| port::post(&Response::Chapter, json.as_bytes())))
}
