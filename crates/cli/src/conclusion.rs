//! What a command has found, and the one function that turns that into an exit code.

use super::Failure;
use super::program::refuse;
use clap::ArgMatches;
use faultline_scenario::Scenario;
use faultline_scenario::program::InputError;
use faultline_search::{Verdict, Verdicts};

/// It did what was asked, and found no violation.
pub const FINE: i32 = 0;
/// A property is violated.
pub const VIOLATED: i32 = 1;
/// Invalid input or an I/O error.
pub const BAD_INPUT: i32 = 2;
/// Something was not checked, or an exhaustive search stopped at a limit.
pub const INCOMPLETE: i32 = 3;

pub(super) const HELP: &str = "Exit codes:\n\
    - 0: checked as asked, and nothing found; a sampled search then says that it is no proof\n\
    - 1: a property is violated (in a search: inside the assumptions)\n\
    - 2: bad input or an I/O error, which includes a program that runs nothing or has no property to search for\n\
    - 3: not checked, or an exhaustive search stopped at a limit\n\
    \n\
    Of several results, the first of 2, 1 and 3 counts. A command that only prints or draws, such as `list`, `compare` or\n\
    `export` without `--search`, exits with 0 or 2. On a terminal, a search shows its progress after a second.";

/// From the best to the worst, so that several results conclude with their maximum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Conclusion {
    /// Nothing is left open: every property is verified, or the command checks none.
    Done,
    /// A search did all that it planned without finding a violation, but that is no proof.
    Unproved,
    /// A sampled search found no violation before its budget ran out.
    OutOfBudget,
    /// Something was not checked, or an exhaustive search stopped at a limit.
    NotChecked,
    Violated,
    BadInput,
}

/// What the user demands of a search that finds no violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Requirement {
    #[default]
    Nothing,
    /// A sampled search must finish its plan.
    Complete,
    Proof,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Coverage {
    Sampled,
    Exhaustive { stopped_at_limit: bool },
}

impl Conclusion {
    pub fn exit_code(self, requirement: Requirement) -> i32 {
        match self {
            Conclusion::Unproved if requirement >= Requirement::Proof => INCOMPLETE,
            Conclusion::OutOfBudget if requirement >= Requirement::Complete => INCOMPLETE,
            Conclusion::Done | Conclusion::Unproved | Conclusion::OutOfBudget => FINE,
            Conclusion::NotChecked => INCOMPLETE,
            Conclusion::Violated => VIOLATED,
            Conclusion::BadInput => BAD_INPUT,
        }
    }

    /// It fails if the scenario is a program with an input error, unless a run violates a property all the same.
    pub fn of_search(verdicts: &Verdicts, scenario: &Scenario, coverage: Coverage) -> Result<Conclusion, Failure> {
        if !verdicts.has_violation() {
            refuse(InputError::of_search(scenario))?;
        }

        let (verdict, _) = verdicts.headline(scenario);
        Ok(match verdict {
            Verdict::Violated => Conclusion::Violated,
            Verdict::NotChecked => Conclusion::NotChecked,
            // A proof from another stage makes up for an exhaustive search that did not finish.
            Verdict::Verified => Conclusion::Done,
            Verdict::NoViolationFound => match coverage {
                Coverage::Exhaustive { stopped_at_limit: true } => Conclusion::NotChecked,
                _ if verdicts.is_complete() => Conclusion::Unproved,
                _ => Conclusion::OutOfBudget,
            },
        })
    }

    pub fn worst(all: impl IntoIterator<Item = Conclusion>) -> Conclusion {
        all.into_iter().max().unwrap_or(Conclusion::Done)
    }
}

impl Requirement {
    /// A command need not have either option.
    pub fn read(arguments: &ArgMatches) -> Requirement {
        let is_given = |name| matches!(arguments.try_get_one(name), Ok(Some(true)));
        if is_given("require-proof") {
            Requirement::Proof
        } else if is_given("require-complete") {
            Requirement::Complete
        } else {
            Requirement::Nothing
        }
    }
}
