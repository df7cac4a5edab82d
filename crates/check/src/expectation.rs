//! The expected verdicts of a scenario.

use crate::PropertySpec;

/// A property's expected verdict, derived from the protocol's sources before looking at the run.
#[derive(Clone, Copy)]
pub struct Expectation {
    pub property: &'static str,
    /// Other properties with the same verdict and reason.
    pub alike: &'static [PropertySpec],
    pub verdict: Expected,
    /// The source or argument for the verdict.
    pub because: &'static str,
}

impl Expectation {
    /// One expectation per property.
    fn each(&self) -> impl Iterator<Item = Expectation> + use<> {
        let whole = *self;
        let properties = [whole.property].into_iter().chain(whole.alike.iter().map(|spec| spec.id));
        properties.map(move |property| Expectation { property, alike: &[], ..whole })
    }
}

/// A scenario's expected verdicts. Used by the command line and tests; left out of the page.
pub struct Expectations {
    defaults: &'static [Expectation],
    overrides: &'static [Expectation],
}

impl Expectations {
    pub const fn of(all: &'static [Expectation]) -> Expectations {
        Expectations::but(&[], all)
    }

    /// The default verdicts, with overrides.
    pub const fn but(defaults: &'static [Expectation], overrides: &'static [Expectation]) -> Expectations {
        if cfg!(all(target_family = "wasm", not(feature = "wasm-expectations"))) {
            Expectations { defaults: &[], overrides: &[] }
        } else {
            Expectations { defaults, overrides }
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = Expectation> + use<> {
        let defaults = self.defaults;
        let overrides = self.overrides;
        let each = |all: &'static [Expectation]| all.iter().flat_map(Expectation::each);
        let of = move |all, one: &Expectation| each(all).find(|it| it.property == one.property);
        let more = each(overrides).filter(move |added| of(defaults, added).is_none());
        each(defaults).map(move |defaults| of(overrides, &defaults).unwrap_or(defaults)).chain(more)
    }
}

/// Builders for expectations: `AGREEMENT.violated("…")`.
impl PropertySpec {
    pub const fn holds(self, because: &'static str) -> Expectation {
        PropertyGroup(self, &[]).holds(because)
    }

    pub const fn violated(self, because: &'static str) -> Expectation {
        PropertyGroup(self, &[]).violated(because)
    }

    pub const fn not_yet(self, because: &'static str) -> Expectation {
        PropertyGroup(self, &[]).not_yet(because)
    }

    pub const fn not_seen(self, because: &'static str) -> Expectation {
        PropertyGroup(self, &[]).end(Expected::NotSeen, because)
    }
}

/// A group of properties that usually share a verdict and its reason.
pub struct PropertyGroup(pub PropertySpec, pub &'static [PropertySpec]);

impl PropertyGroup {
    pub const fn holds(self, because: &'static str) -> Expectation {
        self.end(Expected::Holds, because)
    }

    pub const fn violated(self, because: &'static str) -> Expectation {
        self.end(Expected::Violated, because)
    }

    pub const fn not_yet(self, because: &'static str) -> Expectation {
        self.end(Expected::NotYet, because)
    }

    const fn end(self, verdict: Expected, because: &'static str) -> Expectation {
        Expectation { property: self.0.id, alike: self.1, verdict, because }
    }
}

/// A verdict without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Holds,
    Violated,
    NotYet,
    NotSeen,
}

impl Expected {
    /// Matches [`crate::Verdict::word`].
    pub fn word(self) -> &'static str {
        match self {
            Expected::Holds => "holds",
            Expected::Violated => "violated",
            Expected::NotYet => "not-yet",
            Expected::NotSeen => "not-seen",
        }
    }
}
