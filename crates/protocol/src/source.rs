//! The source of a protocol that is written in the playground's language.

use crate::Values;
use faultline_sim::time::Span;
use faultline_text::Text;

/// A public post-mortem that a program reproduces.
pub struct Incident {
    /// What happened, in three sentences.
    pub story: Text,
    /// The post-mortem's title.
    pub source: &'static str,
    pub url: &'static str,
    /// The key of the switch that applies the fix.
    pub fix: &'static str,
}

pub trait Source {
    /// With LF line endings.
    fn text(&self) -> &str;
    /// As a link carries it.
    fn encoded(&self) -> &str;
    fn incident(&self) -> Option<&'static Incident>;
    /// Why a search of it proves little, if it does.
    fn warning(&self) -> Option<Text>;
    /// The longest timeout or sleep that is known before a run.
    fn longest_wait(&self, values: &Values) -> Span {
        self.durations(values).into_iter().max().unwrap_or(Span::ZERO)
    }
    /// The durations that are known before a run: those that the top level evaluates, and the default timeouts.
    fn durations(&self, _values: &Values) -> Vec<Span> {
        Vec::new()
    }
    /// The first limit of the interpreter that any run with these parameters has reached so far.
    fn limit(&self, _values: &Values) -> Option<Text> {
        None
    }
    /// The lines that no run with these parameters has reached so far, each with its text.
    fn unreached_lines(&self, values: &Values) -> Vec<(u16, String)>;
}
