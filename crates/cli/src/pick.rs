//! `faultline pick`: the routing decisions of a load balancing algorithm.

use super::options::{self, Parsed, number};
use super::{Conclusion, Failure, help, input, providers};
use clap::{Arg, ArgMatches, Command, ValueHint};
use faultline_components::balancing::algorithms::{AlgorithmInput, MAGLEV_SIZE_MAX, is_prime};
use faultline_components::balancing::{Algorithm, Balancer, Fleet, Picker, Request, Settings};
use faultline_sim::random::draw;
use serde_json::{Value, json};
use std::io::Write;
use std::net::IpAddr;

const SETTINGS: &str = "virtual-nodes, ring-size, table-size, factor";
const REQUESTS_MAX: u64 = 10_000_000;
const REQUESTS_DEFAULT: u64 = 10;

struct Router {
    algorithm: Algorithm,
    picker: Picker,
    fleet: Fleet,
    seed: u64,
    json: bool,
    picks: Vec<u64>,
}

pub(super) fn command() -> Command {
    let algorithms = options::one_of(Algorithm::ALL.map(|algorithm| (algorithm.key(), algorithm)));
    let servers = options::option("providers", "LIST", "The servers, as comma-separated `NAME[:PORT][=WEIGHT]`");
    let keys = options::option("keys", "FILE", "A file with one key per line, or `-` for standard input");
    let requests = format!("The number of requests without keys, up to {REQUESTS_MAX} [default: {REQUESTS_DEFAULT}]");
    let Settings { virtual_nodes, ring_size, table_size, factor_hundredths } = Settings::default();
    Command::new("pick")
        .about("Show which server a load balancing algorithm picks for each key or request")
        .args([
            Arg::new("algorithm").value_name("ALGORITHM").required(true).value_parser(algorithms).help("The algorithm"),
            servers.required(true).value_parser(providers::fleet),
            keys.value_hint(ValueHint::FilePath),
            options::number_option("requests", 1, REQUESTS_MAX, requests).conflicts_with("keys"),
            options::number_option("seed", 0, u64::MAX, "The seed of randomised algorithms [default: 0]"),
            options::set("Set a parameter of the algorithm"),
            options::json(),
        ])
        .after_help(help::notes(
            &format!(
                "Use it to compare these models with the load balancer that you run. `ketama` is libmemcached's weighted ring,\n\
                 `maglev` is Envoy's and `ip-hash` is nginx's. Hashing algorithms need `--keys`. No request ever completes, so all\n\
                 of them stay in flight.\n\
                 \n\
                 The default weight is 1. `10.0.1.1:600` and `10.0.1.1:11211:600` also give a weight; a number that could be a\n\
                 port or a weight, as in `a:11211`, is an error.\n\
                 \n\
                 The parameters and their defaults are `virtual-nodes={virtual_nodes}` (a multiple of 4), `ring-size={ring_size}`,\n\
                 `table-size={table_size}` (a prime) and `factor={factor_hundredths}` (a server's maximum load, in percent of the average)."
            ),
            &[
                ("Show nginx's smooth weighted round robin", "pick nginx-smooth --providers a=5,b=1,c=1 --requests 7"),
                ("Map keys to memcached servers", "pick ketama --providers 10.0.1.1:11211=600,10.0.1.2:11211=300 --keys keys.txt"),
            ],
        ))
}

pub(super) fn pick(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let algorithm = *arguments.value::<Algorithm>("algorithm");
    let fleet = arguments.value::<Fleet>("providers").clone();
    let mut settings = Settings::default();
    for setting in arguments.texts("set") {
        set(setting, &mut settings).map_err(Failure::Input)?;
    }
    let seed = arguments.number("seed").unwrap_or(0);
    let json = arguments.get_flag("json");
    let picks = vec![0; fleet.providers().len()];
    let mut router = Router { algorithm, picker: algorithm.picker(&settings), fleet, seed, json, picks };
    match arguments.text("keys") {
        Some(file) => router.route(read_keys(file, algorithm).map_err(Failure::Input)?.into_iter(), out)?,
        None if algorithm.input() == AlgorithmInput::AtKey => {
            let name = algorithm.key();
            return Err(Failure::Input(format!(
                "{name} hashes keys: pass --keys with a file of one key per line, or -"
            )));
        }
        None => {
            let requests = arguments.number("requests").unwrap_or(REQUESTS_DEFAULT);
            router.route((1..=requests).map(|number| number.to_string()), out)?;
        }
    }
    Ok(Conclusion::Done)
}

/// `table-size=7`.
fn set(text: &str, settings: &mut Settings) -> Result<(), String> {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    let (field, minimum, maximum): (_, u64, u64) = match key {
        "virtual-nodes" => (&mut settings.virtual_nodes, 4, 100_000),
        "ring-size" => (&mut settings.ring_size, 1, 1_000_000),
        "table-size" => (&mut settings.table_size, 2, MAGLEV_SIZE_MAX.into()),
        "factor" => (&mut settings.factor_hundredths, 100, 100_000),
        _ => return Err(format!("unknown parameter “{key}”; expected one of: {SETTINGS}")),
    };
    let set = number(value, minimum, maximum)
        .ok_or_else(|| format!("{key} must be an integer from {minimum} to {maximum}, not “{value}”"))?;
    *field = set as u32;
    if key == "table-size" && !is_prime(*field) {
        return Err(format!("Maglev's table-size must be a prime, not “{value}”"));
    }
    if key == "virtual-nodes" && !field.is_multiple_of(4) {
        return Err(format!("virtual-nodes must be a multiple of 4 (each MD5 digest yields four), not “{value}”"));
    }
    Ok(())
}

/// Reads one key per line, trimming whitespace and skipping empty lines.
fn read_keys(file: &str, algorithm: Algorithm) -> Result<Vec<String>, String> {
    let text = input::read(file)?;
    let mut keys = Vec::new();
    for (line, line_number) in text.lines().map(str::trim).zip(1..).filter(|(line, _)| !line.is_empty()) {
        if algorithm == Algorithm::IpHash && line.parse::<IpAddr>().is_err() {
            return Err(format!("{}, line {line_number}: “{line}” is not an IP address", input::display_name(file)));
        }
        keys.push(line.to_owned());
    }
    if keys.is_empty() { Err(format!("{} contains no keys", input::display_name(file))) } else { Ok(keys) }
}

impl Router {
    /// Routes one request per key. No request completes, so all of them stay in flight.
    fn route(&mut self, keys: impl Iterator<Item = String>, out: &mut dyn Write) -> Result<(), Failure> {
        let mut picks: Vec<Value> = Vec::new();
        for (key, number) in keys.zip(0..) {
            let seed = self.seed;
            let request = Request { key: key.as_bytes(), draw: &|ordinal| draw(seed, "pick", &[number, ordinal]) };
            let Some(picked) = self.picker.pick(&request, &self.fleet) else { continue };
            self.fleet.sent(picked);
            self.picks[usize::from(picked)] += 1;
            let name = &*self.fleet.providers()[usize::from(picked)].name;
            if self.json {
                picks.push(json!({ "key": key, "provider": name }));
            } else {
                writeln!(out, "{key}\t{name}")?;
            }
        }
        if self.json {
            let providers = self.fleet.providers().iter().zip(&self.picks);
            let providers: Vec<Value> = providers
                .map(|(provider, picks)| json!({ "name": &*provider.name, "weight": provider.weight, "picks": picks }))
                .collect();
            let report = json!({ "algorithm": self.algorithm.key(), "providers": providers, "picks": picks });
            writeln!(out, "{report}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A byte-order mark, a space or a CRLF would change a key's hash, and so its server.
    #[test]
    fn keys_are_read_without_bom_whitespace_or_crlf() {
        let file = std::env::temp_dir().join(format!("faultline-{}-seen-keys", std::process::id()));
        let name = file.to_str().unwrap();
        std::fs::write(&file, "\u{feff}user:1 \r\n\r\nuser:2\r\n").unwrap();
        assert_eq!(read_keys(name, Algorithm::Ketama).unwrap(), ["user:1", "user:2"]);
        std::fs::write(&file, "\n").unwrap();
        assert!(read_keys(name, Algorithm::Ketama).unwrap_err().contains("contains no keys"));
        std::fs::remove_file(&file).unwrap();
    }
}
