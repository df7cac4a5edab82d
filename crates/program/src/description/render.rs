//! Evaluates a description's rules and templates on one state.

use super::{Description, Expression, Query, Rule, Scope, Template, find};
use faultline_lang::{Error, Inspector, Observed, Queries, Snapshot, System};
use faultline_protocol::card::literal;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say, spaced};
use std::sync::OnceLock;

/// A description under one set of parameter values.
pub struct Presentation {
    pub description: &'static Description,
    /// The nodes' display names, once there is a topology.
    pub names: OnceLock<Vec<Text>>,
    /// Compiled on first use: most runs of a search need none.
    queries: OnceLock<Queries>,
    /// Whether it is applied to a user's copy, whose edits may make any expression raise.
    pub(crate) is_borrowed: bool,
}

/// The names that a user has given to nodes.
pub type Renamed<'a> = &'a [(NodeId, Text)];

pub struct Renderer<'a, 's> {
    presentation: &'a Presentation,
    renamed: Renamed<'a>,
    pub inspector: Inspector<'a, 's>,
}

impl Presentation {
    pub fn new(description: &'static Description) -> Presentation {
        Presentation { description, names: OnceLock::new(), queries: OnceLock::new(), is_borrowed: false }
    }

    /// `None` if an expression names something that the user's copy no longer has.
    pub fn borrowed(description: &'static Description, system: &System) -> Option<Presentation> {
        let presentation = Presentation::new(description);
        let queries = presentation.compile(system).ok()?.into();
        Some(Presentation { queries, is_borrowed: true, ..presentation })
    }

    /// # Panics
    /// If an expression is invalid. Descriptions are not input, and a test compiles each.
    pub fn renderer<'a, 's>(&'a self, system: &System, snapshot: &'a dyn Fn(u8) -> Snapshot<'s>) -> Renderer<'a, 's> {
        let invalid = |error: Box<Error>| {
            let code = self.description.expressions[usize::from(error.at.line).saturating_sub(1)].code;
            panic!("`{code}`: {}", error.message)
        };
        let queries = self.queries.get_or_init(|| self.compile(system).unwrap_or_else(invalid));
        Renderer { presentation: self, renamed: &[], inspector: queries.inspect(snapshot) }
    }

    fn compile(&self, system: &System) -> Result<Queries, Box<Error>> {
        let expressions = self.description.expressions;
        let query = |Expression { code, scope }: &Expression| {
            let names = match scope {
                Scope::Global => Vec::new(),
                Scope::Node => vec!["self", "peer"],
                Scope::Request(method) => system.module.parameters_of(method).unwrap_or_default(),
                Scope::Response => vec!["result"],
            };
            (names.iter().map(|name| format!("{name}=None")).collect::<Vec<_>>().join(", "), *code)
        };
        Queries::compile(&system.module, &system.arguments, &mut expressions.iter().map(query))
    }

    /// A value with display names and translated words. The outermost collection has no brackets.
    pub fn show(&self, value: &Observed, renamed: Renamed) -> Text {
        let nested = |value: &Observed| match (value, self.show(value, renamed)) {
            (Observed::Items(_) | Observed::Entries(_), text) => say!("({text})", "({text:#})"),
            (_, text) => text,
        };
        let entry = |(key, value): &(Observed, Observed)| {
            let key = nested(key);
            let value = nested(value);
            say!("{key}: {value}", "{key:#}: {value:#}")
        };
        let join = |all: Text, next: Text| say!("{all}, {next}", "{all:#}, {next:#}");
        let shown = match value {
            Observed::None => None,
            Observed::Bool(true) => Some(Text::new("yes", "是")),
            Observed::Bool(false) => Some(Text::new("no", "否")),
            Observed::Int(number) => Some(literal(number)),
            Observed::Node(node) => self.name(NodeId(*node), renamed).cloned(),
            Observed::Text(word) => Some(find(self.description.words, word).cloned().unwrap_or_else(|| literal(word))),
            Observed::Items(items) => items.iter().map(nested).reduce(join),
            Observed::Entries(entries) => entries.iter().map(entry).reduce(join),
        };
        shown.unwrap_or(Text::new("none", "无"))
    }

    fn name<'a>(&'a self, node: NodeId, renamed: Renamed<'a>) -> Option<&'a Text> {
        match renamed.iter().rfind(|(own, _)| *own == node) {
            Some((_, name)) => Some(name),
            None => self.names.get()?.get(node.index()),
        }
    }
}

impl<'a> Renderer<'a, '_> {
    #[must_use]
    pub fn with_names(self, renamed: Renamed<'a>) -> Self {
        Renderer { renamed, ..self }
    }

    pub fn show(&self, value: &Observed) -> Text {
        self.presentation.show(value, self.renamed)
    }

    /// An expression that raises fails a test, but must not stop the page.
    pub fn value(&mut self, Query(index): Query) -> Observed {
        self.inspector.evaluate(index).unwrap_or_else(|error| {
            let Description { name, expressions, .. } = self.presentation.description;
            debug_assert!(
                self.presentation.is_borrowed,
                "{name}: `{}`: {}",
                expressions[usize::from(index)].code,
                error.message
            );
            Observed::None
        })
    }

    pub fn is_true(&mut self, condition: Query) -> bool {
        self.value(condition) == Observed::Bool(true)
    }

    pub fn applies<T>(&mut self, rule: &Rule<T>) -> bool {
        rule.when.is_none_or(|condition| self.is_true(condition))
    }

    /// The long text, the short text and the detail of the first rule that applies.
    pub fn first<T: Copy>(&mut self, rules: &[Rule<T>]) -> Option<(Text, Text, T)> {
        let rule = rules.iter().find(|rule| self.applies(rule))?;
        let long = self.text(&rule.text);
        let short = rule.short.as_ref().map_or_else(|| long.clone(), |short| self.text(short));
        Some((long, short, rule.detail))
    }

    pub fn text(&mut self, Template(Text { en, zh }): &Template) -> Text {
        let en = self.fill(en, |value| format!("{value}"));
        Text { en: en.into(), zh: spaced(self.fill(zh, |value| format!("{value:#}"))) }
    }

    /// Whether the template has expressions, and all their values are empty.
    pub fn is_absent(&mut self, Template(text): &Template) -> bool {
        let mut queries = segments(&text.en).filter_map(|(_, query)| query).peekable();
        queries.peek().is_some() && queries.all(|query| self.value(query).is_empty())
    }

    fn fill(&mut self, template: &str, write: fn(Text) -> String) -> String {
        let mut text = String::new();
        for (words, query) in segments(template) {
            text += words;
            text.extend(query.map(|query| write(self.presentation.show(&self.value(query), self.renamed))));
        }
        text
    }
}

/// A template's literal parts, each with the expression that follows it.
fn segments(template: &str) -> impl Iterator<Item = (&str, Option<Query>)> {
    template.split('}').map(|slice| match slice.split_once('{') {
        Some((words, index)) => (words, index.parse().ok().map(Query)),
        None => (slice, None),
    })
}
