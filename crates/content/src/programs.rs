//! Reads `program.toml`, the presentation of a catalogue program (`docs/internals/catalogue-programs.md`).
//!
//! # Expressions, templates and rules
//!
//! An *expression* is Python on one line. Like a property, it can read every node's fields and call functions and
//! methods that change nothing; it cannot call `now()`.
//!
//! A *template* is a text with expressions in braces, as a table with `en` and `zh` or as one string for both
//! languages. It shows a node by its display name, a collection without its brackets, and a string as its translation
//! in `[words]` if it has one.
//!
//! A *rule* has a template, `text`, and an optional expression, `when`. The first rule that applies is used.
//!
//! ```text
//! [node.Broker]
//! title = { en = "Broker", zh = "Broker" }
//! icon = "queue"
//! status = [{ when = "self.leader == self", text = "Leader" }, { text = "Follower" }]
//! band = [{ when = "self.leader == self", kind = "leader", text = "Leader, epoch {self.epoch}", short = "Leader" }]
//!
//! [[node.Broker.field]]
//! label = { en = "log", zh = "日志" }
//! log = "[(value, epoch, i < self.hw) for i, (epoch, value) in enumerate(self.log)]"
//!
//! [[node.Broker.field]]
//! label = { en = "ISR", zh = "ISR" }
//! text = "{[broker.number for broker in self.isr]}"
//! wrong = "len(self.isr) < MIN_ISR"
//!
//! [message.fetch]
//! name = { en = "Fetch", zh = "Fetch" }
//! gloss = { en = "A follower requests new records.", zh = "Follower 拉取新消息。" }
//! request = [{ text = "Fetch offset {offset}", short = "Fetch", routine = true }]
//! response = [
//!   { when = "result", text = "{result}" },
//!   { text = { en = "no records", zh = "无新消息" }, routine = true },
//! ]
//! ```
//!
//! # Tables
//!
//! Optional keys and tables are in parentheses. Keys are those of links: `MIN_ISR` is `min-isr`.
//!
//! - The top level has the texts `name` and `summary`, and the arrays of texts `modelled` and `not-modelled`.
//!   (`version`) starts at 1, and a change of behaviour raises it. (`clients`) names the workload's nodes, whose crash
//!   is beyond the assumptions. (`natural-limits`) lists the number parameters whose maximum is not set by the cost of
//!   a run, such as a percentage.
//! - `[parameter.<key>]` has the texts `name`, `help` and `source`. (`applies`) is an expression that is false when the
//!   parameter has no effect.
//! - `[parameter.<key>.choice.<word>]` has a `name`. (`breaks`) is the property that a deliberate mistake violates.
//! - `[property.<key>]` has the texts `title`, `broken`, (`so-far`) and (`held`), and the string `source`. (`why`) is a
//!   template that explains a violation, as a clause without a full stop. (`service = true`) marks a property about
//!   availability or performance.
//! - `[action.<key>]` has the texts `name` and `help`.
//! - `[node.<class or node>]` has a `title`, a text that is numbered if nodes share it, and an `icon`: `client`,
//!   `server`, `cache`, `database`, `coordinator`, `balancer` or `queue`. (`voters`) is how many members of a quorum it
//!   stands for, which decides the minority side of a partition. Its card has (`field`) tables, and the rules
//!   (`status`), (`band`) and (`alert`).
//! - `[message.<method>]` describes each method that another node calls. It has the texts `name` and `gloss`, and the
//!   rules (`request`) and (`response`). A `Database` labels and narrates its own statements, so they have none.
//! - `[[narration]]` is a rule with a `line`.
//! - (`[words]`) has a text for each string value that needs translating, such as a state, the message of a `Failed`,
//!   or the title of a view.
//! - (`[incident]`) has a `story`, a text of three sentences, and the `source` and `url` of the post-mortem. `fix` is
//!   the key of a switch that is off by default.
//!
//! # Cards
//!
//! Their expressions can use `self`.
//!
//! - A `field` has a `label`, and either `text` and (`wrong`), or `log`. A log is a list of (at most four characters,
//!   term, whether it is committed). `None` or an empty collection shows as absent. (`when`) limits the field to some
//!   settings.
//! - A `status` reads only this node. The default is "Up".
//! - A `band` has a `kind`: `value`, `held`, `leader`, `waiting`, `false-belief` or `wrong`. (`short`) is for narrow
//!   spaces.
//! - An `alert` is a real failure, never a transient state of a correct run.
//!
//! # Labels and narration
//!
//! - A `request` can use the method's parameters, which are `None` if omitted. It may have (`short`), and (`routine`)
//!   for heartbeats and polls. The default is the message's name.
//! - A `response` has the same keys, and can use `result`. The default is the result, or "OK" for `None`.
//! - A `narration` can use `self`, and `peer`: the sender of the event's message, or `None`. It applies if the event
//!   ran the one source line that contains `line`, and fields have their values after the event. A line that waits runs
//!   both when it starts to wait and when it resumes, so narrate the line after it. An event without a rule is narrated
//!   by the messages that it receives and sends.
//!
//! Cards and narration see a handler's changes at once. Properties and `why` see them once they are on disk.

use crate::document::{Document, Node, Result, kept, list};
use faultline_specs::program::{
    ActionText, BandKind, Choice, Description, Expression, FieldView, Icon, Incident, MessageView, NodeView,
    ParameterText, PropertyText, Query, Rule, Scope, Table, Template,
};
use faultline_text::Text;

const ICONS: [(&str, Icon); 7] = [
    ("client", Icon::Client),
    ("server", Icon::Server),
    ("cache", Icon::Cache),
    ("database", Icon::Database),
    ("coordinator", Icon::Coordinator),
    ("balancer", Icon::Balancer),
    ("queue", Icon::Queue),
];
const BANDS: [(&str, BandKind); 6] = [
    ("value", BandKind::Value),
    ("held", BandKind::Held),
    ("leader", BandKind::Leader),
    ("waiting", BandKind::Waiting),
    ("false-belief", BandKind::FalseBelief),
    ("wrong", BandKind::Wrong),
];

/// `source` is the text of `program.py`.
pub fn read(document: &Document, source: &str) -> Result<Description> {
    let texts =
        ["version", "name", "summary", "modelled", "not-modelled", "incident", "words", "clients", "natural-limits"];
    let tables = ["parameter", "property", "action", "node", "message", "narration"];
    let root = document.root().with_keys(&[&texts[..], &tables].concat())?;

    let mut service = Vec::new();
    for (id, property) in root.entries_of("property")? {
        service.extend(property.flag("service")?.then(|| kept(id)));
    }

    let mut reader = Reader { scope: Scope::Global, expressions: Vec::new() };
    Ok(Description {
        source: kept(source),
        version: root.maybe("version", |node| node.number_in(1..=u16::MAX.into()))?.unwrap_or(1) as u16,
        name: root.text_of("name")?,
        summary: root.text_of("summary")?,
        modelled: list(root.get("modelled")?.items()?, Node::text)?,
        not_modelled: list(root.get("not-modelled")?.items()?, Node::text)?,
        incident: root.maybe("incident", |node| incident(root, node))?,
        parameters: table(root, "parameter", |_, node| reader.parameter(node))?,
        properties: table(root, "property", |_, node| reader.property(node))?,
        service_properties: service.leak(),
        clients: list(root.items_of("clients")?, Node::kept)?,
        natural_limits: list(root.items_of("natural-limits")?, Node::kept)?,
        actions: table(root, "action", |_, node| action(node))?,
        nodes: table(root, "node", |_, node| reader.node(node))?,
        messages: table(root, "message", |method, node| reader.message(method, node))?,
        narration: reader.narration(root, source)?,
        words: table(root, "words", |_, node| node.text())?,
        expressions: reader.expressions.leak(),
    })
}

struct Reader {
    /// That of the expressions that follow.
    scope: Scope,
    expressions: Vec<Expression>,
}

impl Reader {
    fn parameter(&mut self, node: Node) -> Result<ParameterText> {
        node.with_keys(&["name", "help", "source", "applies", "choice"])?;
        let choices = list(node.entries_of("choice")?, |(key, choice)| {
            let name = choice.with_keys(&["name", "breaks"])?.text_of("name")?;
            Ok(Choice { key: kept(key), name, breaks: choice.maybe("breaks", Node::kept)? })
        })?;
        Ok(ParameterText {
            name: node.text_of("name")?,
            help: node.text_of("help")?,
            source: node.text_of("source")?,
            applies: self.condition(node, "applies")?,
            choices,
        })
    }

    fn property(&mut self, node: Node) -> Result<PropertyText> {
        let title = node.with_keys(&["title", "broken", "so-far", "held", "why", "source", "service"])?.get("title")?;
        Ok(PropertyText {
            title: title.text()?,
            so_far: node.optional("so-far").unwrap_or(title).text()?,
            broken: node.text_of("broken")?,
            held: node.optional("held").unwrap_or(title).text()?,
            why: node.maybe("why", |why| self.template(why))?,
            source: node.get("source")?.kept()?,
        })
    }

    fn node(&mut self, node: Node) -> Result<NodeView> {
        node.with_keys(&["title", "icon", "field", "status", "band", "alert", "voters"])?;
        self.scope = Scope::Node;
        Ok(NodeView {
            title: node.text_of("title")?,
            icon: one_of(&ICONS, node.get("icon")?)?,
            voters: node.maybe("voters", |voters| voters.number_in(1..=u8::MAX.into()))?.unwrap_or(0) as u8,
            fields: list(node.items_of("field")?, |field| self.field(field))?,
            status: self.rules(node, "status", &[], |_| Ok(()))?,
            alert: self.rules(node, "alert", &[], |_| Ok(()))?,
            band: self.rules(node, "band", &["short", "kind"], |rule| one_of(&BANDS, rule.get("kind")?))?,
        })
    }

    fn field(&mut self, node: Node) -> Result<(Text, Option<Query>, FieldView)> {
        let label = node.text_of("label")?;
        let when = self.condition(node, "when")?;
        if let Some(log) = node.optional("log") {
            node.with_keys(&["label", "when", "log"])?;
            return Ok((label, when, FieldView::Log(self.expression(log.str()?))));
        }

        let text = self.template(node.with_keys(&["label", "when", "text", "wrong"])?.get("text")?)?;
        Ok((label, when, FieldView::Text { text, wrong: self.condition(node, "wrong")? }))
    }

    fn message(&mut self, method: &str, node: Node) -> Result<MessageView> {
        node.with_keys(&["name", "gloss", "request", "response"])?;
        let mut labels = |key, scope| {
            self.scope = scope;
            self.rules(node, key, &["short", "routine"], |rule| rule.flag("routine"))
        };
        Ok(MessageView {
            name: node.text_of("name")?,
            gloss: node.text_of("gloss")?,
            request: labels("request", Scope::Request(kept(method)))?,
            response: labels("response", Scope::Response)?,
        })
    }

    fn narration(&mut self, root: Node, source: &str) -> Result<&'static [Rule<u16>]> {
        self.scope = Scope::Node;
        self.rules(root, "narration", &["line"], |rule| {
            let node = rule.get("line")?;
            let code = node.str()?;
            match &(1..).zip(source.lines()).filter(|(_, line)| line.contains(code)).collect::<Vec<_>>()[..] {
                [(number, _)] => Ok(*number),
                lines => Err(node.error(format!("{} lines of program.py contain `{code}`; expected one", lines.len()))),
            }
        })
    }

    fn rules<T>(
        &mut self,
        parent: Node,
        key: &str,
        more_keys: &[&str],
        detail: impl Fn(Node) -> Result<T>,
    ) -> Result<&'static [Rule<T>]> {
        list(parent.items_of(key)?, |rule| {
            rule.with_keys(&[&["when", "text"], more_keys].concat())?;
            Ok(Rule {
                when: self.condition(rule, "when")?,
                text: self.template(rule.get("text")?)?,
                short: rule.maybe("short", |short| self.template(short))?,
                detail: detail(rule)?,
            })
        })
    }

    fn condition(&mut self, parent: Node, key: &str) -> Result<Option<Query>> {
        parent.maybe(key, |node| Ok(self.expression(&format!("bool({})", node.str()?))))
    }

    fn template(&mut self, node: Node) -> Result<Template> {
        let (en, zh) = match node.str() {
            Ok(_) => (node, node),
            Err(_) => (node.with_keys(&["en", "zh"])?.get("en")?, node.get("zh")?),
        };
        Ok(Template(Text::new(self.indexed(en)?, self.indexed(zh)?)))
    }

    /// Replaces each expression in braces with its index.
    fn indexed(&mut self, node: Node) -> Result<&'static str> {
        let mut text = String::new();
        let mut code = String::new();
        let mut depth = 0;
        for letter in node.str()?.chars() {
            match (letter, depth) {
                ('}', 0) => return Err(node.error("a `}` has no `{`")),
                ('}', 1) => text += &format!("{}}}", self.expression(&std::mem::take(&mut code)).0),
                (_, 0) => text.push(letter),
                _ => code.push(letter),
            }
            depth += i32::from(letter == '{') - i32::from(letter == '}');
        }
        if depth == 0 { Ok(text.leak()) } else { Err(node.error("a `{` has no `}`")) }
    }

    fn expression(&mut self, code: &str) -> Query {
        let expression = Expression { code: kept(code), scope: self.scope };
        let index = self.expressions.iter().position(|known| *known == expression).unwrap_or_else(|| {
            self.expressions.push(expression);
            self.expressions.len() - 1
        });
        Query(index as u16)
    }
}

fn action(node: Node) -> Result<ActionText> {
    node.with_keys(&["name", "help"])?;
    Ok(ActionText { name: node.text_of("name")?, help: node.text_of("help")? })
}

fn incident(program: Node, node: Node) -> Result<Incident> {
    let key = node.with_keys(&["story", "source", "url", "fix"])?.get("fix")?;
    let fix = key.kept()?;
    if program.optional("parameter").and_then(|all| all.optional(fix)).is_none() {
        return Err(key.error(format!("this program has no switch `{fix}`")));
    }
    Ok(Incident {
        story: node.text_of("story")?,
        source: node.get("source")?.kept()?,
        url: node.get("url")?.url()?,
        fix,
    })
}

fn one_of<T: Copy>(known: &[(&str, T)], node: Node) -> Result<T> {
    let found = known.iter().find(|(word, _)| node.string() == Some(word));
    let words: Vec<&str> = known.iter().map(|(word, _)| *word).collect();
    found.map(|(_, value)| *value).ok_or_else(|| node.error(format!("expected one of {}", words.join(", "))))
}

fn table<T>(parent: Node, key: &str, mut read: impl FnMut(&str, Node) -> Result<T>) -> Result<Table<T>> {
    list(parent.entries_of(key)?, |(key, node)| Ok((kept(key), read(key, node)?)))
}
