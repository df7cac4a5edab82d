//! Checks of SQL files.

use crate::{Job, port};
use faultline_sql::answer::Update;
use faultline_sql::{Answer, Budget, Error, Options, Progress};
use faultline_worker::message::Response;
use js_sys::Date;

const PROGRESS_PERIOD_MS: f64 = 250.0;

/// `request` has the options on its first line, and then the file.
pub fn job(request: String) -> Job {
    Box::new(move |_| post(&Update::Finished(check(&request).into())))
}

fn check(request: &str) -> Result<Answer, Vec<Error>> {
    let (options, source) = request.split_once('\n').unwrap_or((request, ""));
    let options = Options::parse(options).map_err(|error| vec![error])?;
    let options = options.dated(faultline_sql::Date::of_unix_time((Date::now() / 1000.0) as u64));

    let mut reported = Date::now();
    let mut watch = |progress: Progress| {
        if Date::now() - reported >= PROGRESS_PERIOD_MS {
            reported = Date::now();
            post(&Update::Searched { states: progress.distinct });
        }
        None
    };
    faultline_sql_parser::answer(source, &options, Budget::PAGE, &mut watch)
}

fn post(update: &Update) {
    // Numbers and text always encode.
    port::post(&Response::Model, &postcard::to_allocvec(update).unwrap_or_default());
}
