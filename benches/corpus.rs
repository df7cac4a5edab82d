//! How many broken programs the default search refutes, and how soon: `cargo bench --bench corpus`.

#[path = "../tests/support/broken.rs"]
mod broken;

use broken::{Broken, HELD_OUT, TUNING};
use faultline::scenario::catalogue::Catalogue;
use faultline::scenario::link::Link;
use faultline::scenario::program;
use faultline::search::default_search::{Request, Search};
use faultline::search::{Search as _, Verdict};
use std::time::Instant;

const NO_CATALOGUE: Catalogue = Catalogue(&[]);

fn measure(half: &str) {
    let programs = Broken::all(half);
    let mut seconds = Vec::new();
    for Broken { file, source, property, faults, witness } in &programs {
        let code = program::code_of(source).expect("a program");
        let request = Request::of(&Link::read(&format!("1/own?code={code}"), NO_CATALOGUE).expect("a link"));

        let began = Instant::now();
        let verdicts = Search::new(&request, NO_CATALOGUE).expect("a search").run();
        match verdicts.row(property).expect("a row") {
            row if row.verdict == Verdict::Violated => seconds.push(began.elapsed().as_secs_f64()),
            row if half == TUNING => println!("missed {file} ({faults} faults: {witness}): {}", row.detail),
            row => println!("missed a held-out program: {}", row.verdict.word()),
        }
    }

    seconds.sort_by(f64::total_cmp);
    let median = seconds[seconds.len() / 2];
    let slowest = seconds[seconds.len() - 1];
    println!("{half}: {} of {} refuted; median {median:.2} s, slowest {slowest:.1} s", seconds.len(), programs.len());
}

fn main() {
    [TUNING, HELD_OUT].into_iter().for_each(measure);
}
