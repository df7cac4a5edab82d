//! How far a default search gets with correct designs, and how long it takes: `cargo bench --bench verdicts`.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program;
use faultline_search::Request;
use faultline_search::Search as _;
use faultline_search::default_search::Search;
use std::time::Instant;

const KNOWN: Catalogue = Catalogue(CATALOGUE);
const EXAMPLES: &str = "crates/program/src/examples";
const DESIGNS: &str = "tests/programs/designs";
const FIXES: [&str; 2] = ["tests/programs/fixes/tuning", "tests/programs/fixes/held-out"];

/// A program's directory and file, and the setting that fixes it.
const PROGRAMS: [(&str, &str, &str); 18] = [
    (EXAMPLES, "pay.py", "send-key=on"),
    (EXAMPLES, "lock.py", "fencing=on"),
    (EXAMPLES, "cache.py", "set-nx=on"),
    (EXAMPLES, "oversell.py", "for-update=on"),
    (EXAMPLES, "outbox.py", "outbox=on"),
    (EXAMPLES, "consumer.py", "inbox=on"),
    (EXAMPLES, "failover.py", "confirm=on"),
    (EXAMPLES, "quorum.py", "overlap=on"),
    (EXAMPLES, "commit.py", ""),
    (EXAMPLES, "paxos.py", "majority=on"),
    (DESIGNS, "orders.py", "save-first=on"),
    (DESIGNS, "outbox-gap-cured.py", ""),
    (DESIGNS, "sqs-cured.py", ""),
    (DESIGNS, "restart-never-fires.py", ""),
    (DESIGNS, "task-limit.py", "conditional=on"),
    (DESIGNS, "clock-poller.py", ""),
    (DESIGNS, "outbox-claim.py", "fix=on"),
    (DESIGNS, "tcc-late-try.py", "fix=on"),
];
const PROTOCOLS: [&str; 6] = ["paxos", "multi-paxos", "raft", "zab", "2pc", "tcc"];

fn measure(name: &str, link: &str) {
    let request = Request::of(&Link::read(link, KNOWN).expect("a link"));
    let began = Instant::now();
    let verdicts = Search::new(&request, KNOWN).expect("a search").run();
    let seconds = began.elapsed().as_secs_f64();
    let headline = &verdicts.rows[0];
    let extent = match (verdicts.has_violation(), verdicts.is_complete()) {
        (true, _) => "violated",
        (_, true) => "complete",
        _ => "incomplete",
    };
    let signs: String = verdicts.rows.iter().map(|row| row.verdict.sign()).collect();
    println!("{name:36} {seconds:5.1} s  {extent:10}  {signs} {}", headline.detail.en);
}

fn measure_program(directory: &str, file: &str, fix: &str) {
    let source = std::fs::read_to_string(format!("{}/{directory}/{file}", env!("CARGO_MANIFEST_DIR")));
    let protocol = program::compile(&source.expect("a file")).expect("a program");
    measure(file, &format!("1/own?{fix}&code={}", protocol.source().expect("a source").encoded()));
}

fn main() {
    for (directory, file, fix) in PROGRAMS {
        measure_program(directory, file, fix);
    }
    for directory in FIXES {
        for file in std::fs::read_dir(format!("{}/{directory}", env!("CARGO_MANIFEST_DIR"))).expect("a folder") {
            measure_program(directory, &file.expect("a file").file_name().to_string_lossy(), "fix=on");
        }
    }
    for id in PROTOCOLS {
        measure(id, &format!("1/{id}"));
    }
}
