//! Checks of SQL files.

use crate::{Job, port};
use faultline::worker::message::Response;
use faultline_sql::{Answer, Budget, Error, Options};

/// `request` has the options on its first line, and then the file.
pub fn job(request: String) -> Job {
    // Numbers and text always encode.
    Box::new(move |_| port::post(&Response::Model, &postcard::to_allocvec(&check(&request)).unwrap_or_default()))
}

fn check(request: &str) -> Result<Answer, Vec<Error>> {
    let (options, source) = request.split_once('\n').unwrap_or((request, ""));
    let options = Options::parse(options).map_err(|error| vec![error])?;
    let workload = faultline_sql_parser::parse(source, options.engine)?;
    faultline_sql::check(&workload, &options, Budget::PAGE, &mut |_| None).map_err(|error| vec![error])
}
