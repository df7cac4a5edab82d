//! Model checking of reference models, programs and protocols, for benchmarks.

use crate::{Job, port};
use faultline_catalogue::CATALOGUE;
use faultline_check::model::Model;
use faultline_check::search::{Options, Search};
use faultline_check::state_space::TimerRule;
use faultline_models::ReferenceModel;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::Specification;
use faultline_search::Limits;
use faultline_search::Request;
use faultline_worker::message::Response;

/// See [`Request::Model`](faultline_worker::message::Request::Model).
pub fn job(text: String) -> Job {
    Box::new(move |_| port::post(&Response::Model, check(&text).unwrap_or_default().as_bytes()))
}

fn check(text: &str) -> Option<String> {
    let (command, source) = text.split_once('\n').unwrap_or((text, ""));
    let (name, constants) = command.split_once(' ')?;
    let values: Vec<u32> = constants.split(' ').map(|word| word.parse().ok()).collect::<Option<_>>()?;
    let start;
    let (distinct, generated) = if name == "program" {
        let specification = Specification::compile(source, &values).ok()?;
        start = port::now_millis();
        counts(Search::new(&specification, Options::default()))
    } else if name == "protocol" {
        let request = protocol_request(source, *values.first()?)?.model(Catalogue(CATALOGUE)).ok()?;
        start = port::now_millis();
        counts(Search::new(&request.state_space, request.options))
    } else {
        let model = ReferenceModel::of(name).filter(|model| model.admits(&values))?;
        start = port::now_millis();
        let report = (model.search)(&values, Options::default(), &mut |_| None).ok()?;
        (report.distinct, report.generated)
    };
    let took_micros = ((port::now_millis() - start) * 1_000.0) as u64;
    Some(format!("{distinct} {generated} {took_micros}"))
}

/// Searches to the end, and returns the distinct and the generated states.
fn counts(mut search: Search<impl Model>) -> (u64, u64) {
    while search.advance() {}
    (search.progress().distinct, search.progress().generated)
}

/// Reads a link, a timer rule, a fault budget and a property, each on its own line. Without a property, all are checked.
fn protocol_request(text: &str, states_max: u32) -> Option<Request> {
    let [link, timers, faults, only] = text.split('\n').collect::<Vec<_>>()[..] else { return None };
    let link = Link::read(link, Catalogue(CATALOGUE)).ok()?;
    let ids = link.scenario.properties().map(|property| property.id);
    Some(Request {
        properties: ids.filter(|id| only.is_empty() || only == *id).map(str::to_owned).collect(),
        timers: if timers == "any" { TimerRule::Any } else { TimerRule::WhenIdle },
        limits: Limits { states_max, ..Limits::default() },
        ..Request::of(&link).with_faults(faults)
    })
}
