//! The cost of the timed fault search with three faults, for one worker and for the slower of two.
//!
//! `cargo bench --bench fault_search` prints the least CPU time of each search and, if Valgrind is installed, its
//! instructions. To compare with another commit, build this file there and set `FAULTLINE_BASELINE` to
//! its executable.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::Request;
use faultline_search::fault_injection::Search;
use faultline_search::share::Share;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;
use std::{env, fs};

const WORKLOADS: [(&str, &str); 5] = [
    ("1/2pc?participants=2", "crash=1,restart=1,drop=1"),
    ("1/3pc", "crash=1,restart=1,drop=1"),
    ("1/saga", "crash=1,restart=1,drop=1"),
    ("1/2pc?participants=1&until=3s", "crash=1,delay=1,drop=1"),
    ("1/2pc?participants=1&until=3s", "crash=1,partition=1,drop=1"),
];
/// One worker, and each of two.
const SHARES: [Share; 3] = [Share::WHOLE, Share { number: 0, of: 2 }, Share { number: 1, of: 2 }];
const TURNS: usize = 7;

/// Runs one share of a search, and prints its runs and its CPU time in milliseconds (wall time outside Linux).
fn search(link: &str, faults: &str, share: Share) {
    let catalogue = Catalogue(CATALOGUE);
    let start = Instant::now();
    let link = Link::read(link, catalogue).expect("a valid link");
    let request = Request { keeps_going: true, ..Request::of(&link).with_faults(faults) };
    let (progress, _) = Search::new(request.parameters(catalogue).expect("a valid request").shared(share)).finish();
    let nanos = fs::read_to_string("/proc/self/schedstat").ok().and_then(|text| text.split(' ').next()?.parse().ok());
    println!("{} {}", progress.runs, nanos.unwrap_or(start.elapsed().as_nanos()) / 1_000_000);
}

fn arguments((link, faults): (&str, &str), share: Share) -> [String; 5] {
    ["search", link, faults, &share.number.to_string(), &share.of.to_string()].map(str::to_owned)
}

fn runs_and_millis(executable: &Path, workload: (&str, &str), share: Share) -> (u64, u64) {
    let output = Command::new(executable).args(arguments(workload, share)).output().expect("an executable");
    let text = String::from_utf8_lossy(&output.stdout);
    let mut numbers = text.split_whitespace().filter_map(|number| number.parse().ok());
    numbers.next().zip(numbers.next()).expect("the search finished")
}

fn instructions(executable: &Path, workload: (&str, &str), share: Share) -> Option<u64> {
    let options = ["--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"];
    let mut valgrind = Command::new("valgrind");
    let output = valgrind.args(options).arg(executable).args(arguments(workload, share)).output().ok()?;
    let report = String::from_utf8(output.stderr).ok()?;
    report.lines().find_map(|line| line.split_once("refs:"))?.1.trim().replace(',', "").parse().ok()
}

fn cost([whole, one, other]: [u64; 3], unit: &str) -> String {
    format!("{whole} {unit} (two workers: {} %)", 100 * one.max(other) / whole.max(1))
}

fn main() {
    if let [_, mode, link, faults, number, of] = &env::args().collect::<Vec<_>>()[..]
        && mode == "search"
    {
        let [number, of] = [number, of].map(|text| text.parse().expect("a share"));
        return search(link, faults, Share { number, of });
    }
    let baseline = env::var_os("FAULTLINE_BASELINE").map(|path| ("baseline", PathBuf::from(path)));
    let executables: Vec<_> = baseline.into_iter().chain([("current", env::current_exe().expect("a path"))]).collect();
    for workload @ (link, faults) in WORKLOADS {
        println!("{link} {faults}");
        let turn = |_| {
            executables.iter().map(|(_, path)| SHARES.map(|share| runs_and_millis(path, workload, share))).collect()
        };
        let turns: Vec<Vec<_>> = (0..TURNS).map(turn).collect();
        for (index, (name, executable)) in executables.iter().enumerate() {
            let fastest = [0, 1, 2].map(|share| turns.iter().map(|turn| turn[index][share]).min().expect("a turn"));
            print!("  {name:<8} {} runs, {}", fastest[0].0, cost(fastest.map(|(_, millis)| millis), "ms"));
            match SHARES.map(|share| instructions(executable, workload, share)) {
                [Some(whole), Some(one), Some(other)] => {
                    println!(", {}", cost([whole, one, other].map(|count| count / 1_000_000), "M instructions"));
                }
                _ => println!(),
            }
        }
    }
}
