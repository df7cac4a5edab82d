//! Arguments that several commands share, and typed access to parsed arguments.

use clap::builder::{PossibleValuesParser, TypedValueParser, ValueParser};
use clap::{Arg, ArgAction, ArgMatches};
use faultline_sim::fault_kind::FaultKind;

/// `--name`, without a value.
pub(super) fn flag(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

/// `--name <VALUE>`. The next argument is its value even if it starts with a hyphen, as in `--initial -1`.
pub(super) fn option(name: &'static str, value_name: &'static str, help: impl Into<String>) -> Arg {
    Arg::new(name).long(name).value_name(value_name).allow_hyphen_values(true).help(help.into())
}

/// `--name <N>`, parsed as a `u64` in a range.
pub(super) fn number_option(name: &'static str, minimum: u64, maximum: u64, help: impl Into<String>) -> Arg {
    option(name, "N", help).value_parser(move |text: &str| {
        number(text, minimum, maximum).ok_or_else(|| format!("expected an integer from {minimum} to {maximum}"))
    })
}

/// An unsigned decimal integer in a range.
pub(super) fn number(text: &str, minimum: u64, maximum: u64) -> Option<u64> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|number| digits && (minimum..=maximum).contains(number))
}

/// Parses one of a fixed set of names, which the help and the shell completions list.
pub(super) fn one_of<T: Copy + Send + Sync + 'static>(
    choices: impl IntoIterator<Item = (&'static str, T)>,
) -> ValueParser {
    let choices: Vec<(&str, T)> = choices.into_iter().collect();
    let names = PossibleValuesParser::new(choices.iter().map(|(name, _)| *name));
    let value = move |given: String| choices.iter().find(|(name, _)| *name == given).expect("clap checked the name").1;
    names.map(value).into()
}

/// `--base <URL>`, parsed so that it ends in one slash.
pub(super) fn base(help: &'static str) -> Arg {
    option("base", "URL", help).value_parser(|url: &str| {
        if !url.starts_with("https://") && !url.starts_with("http://") {
            return Err("expected a URL that starts with https:// or http://");
        }
        Ok(format!("{}/", url.trim_end_matches('/')))
    })
}

pub(super) fn json() -> Arg {
    flag("json", "Print JSON")
}

pub(super) fn require_complete() -> Arg {
    flag(
        "require-complete",
        "Also exit with 3 if a sampled search runs out of budget before it has tried its planned runs",
    )
}

pub(super) fn require_proof() -> Arg {
    flag("require-proof", "Also exit with 3 if the search finds no violation but does not verify every property")
}

pub(super) fn scenario() -> Arg {
    Arg::new("scenario")
        .value_name("SCENARIO")
        .required(true)
        .help("A scenario ID, a protocol ID, a link or a .py file")
}

pub(super) fn scenario_or_sql() -> Arg {
    scenario().help("A scenario ID, a protocol ID, a link, a .py file or a .sql file")
}

pub(super) fn set(help: &'static str) -> Arg {
    option("set", "KEY=VALUE", format!("{help} (repeatable)")).action(ArgAction::Append)
}

pub(super) fn verbose() -> Arg {
    flag("verbose", "Also print each property's verdict, the bounds, the assumptions and what is not modelled")
}

pub(super) fn property() -> Arg {
    let help = "Check only these properties (comma-separated, repeatable)";
    option("property", "ID", help).action(ArgAction::Append).value_delimiter(',')
}

pub(super) fn faults() -> Arg {
    option("faults", "BUDGET", "The faults to inject, such as `crash=1,drop=2`, or `none`")
}

/// The syntax of [`faults`], for the help.
pub(super) fn faults_syntax() -> String {
    format!(
        "A fault budget is a comma-separated list of `KIND[:NODE][=COUNT]`: `crash:c=1` allows one crash of node c.\n\
         The kinds are {}.\n\
         `do.KEY` is one of the protocol's own faults, which `faultline describe` lists.",
        FaultKind::ALL.map(FaultKind::key).join(", ")
    )
}

/// Accessors that panic if the name or the type differs from the command's definition.
pub(super) trait Parsed {
    fn text(&self, name: &str) -> Option<&str>;
    /// Every value of a repeatable argument.
    fn texts(&self, name: &str) -> Vec<&str>;
    fn number(&self, name: &str) -> Option<u64>;
    /// An argument that is required or has a default value.
    fn value<T: Clone + Send + Sync + 'static>(&self, name: &str) -> &T;
}

impl Parsed for ArgMatches {
    fn text(&self, name: &str) -> Option<&str> {
        self.get_one::<String>(name).map(String::as_str)
    }

    fn texts(&self, name: &str) -> Vec<&str> {
        self.get_many::<String>(name).into_iter().flatten().map(String::as_str).collect()
    }

    fn number(&self, name: &str) -> Option<u64> {
        self.get_one(name).copied()
    }

    fn value<T: Clone + Send + Sync + 'static>(&self, name: &str) -> &T {
        self.get_one(name).expect("the argument is required or has a default")
    }
}
