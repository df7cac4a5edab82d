//! The searches and task checks of chapters.

use crate::{Job, port};
use faultline_catalogue::CATALOGUE;
use faultline_chapters::live;
use faultline_scenario::catalogue::Catalogue;
use faultline_worker::message::Response;

pub fn job(request: String) -> Job {
    Box::new(move |_| {
        live::answer(&request, Catalogue(CATALOGUE), &mut |json| port::post(&Response::Chapter, json.as_bytes()));
    })
}
