//! Compiles `program.toml`, the presentation of a catalogue program (`docs/internals/catalogue-programs.md`).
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

use crate::document::{Document, Node, Result, list, option};

const ICONS: [&str; 7] = ["client", "server", "cache", "database", "coordinator", "balancer", "queue"];
const BANDS: [&str; 6] = ["value", "held", "leader", "waiting", "false-belief", "wrong"];
/// What every program has without declaring it.
const COMMON_PARAMETERS: [&str; 3] = ["latency", "latency-model", "fsync"];
const COMMON_PROPERTY: &str = "no-errors";

pub fn has_property(program: Node, id: &str) -> bool {
    id == COMMON_PROPERTY || program.optional("property").is_some_and(|all| all.optional(id).is_some())
}

/// Whether the program has this parameter and, if that has choices, this value.
pub fn has_parameter(program: Node, key: &str, value: &str) -> bool {
    let accepts = |parameter: Node| parameter.optional("choice").is_none_or(|all| all.optional(value).is_some());
    COMMON_PARAMETERS.contains(&key)
        || program.optional("parameter").and_then(|all| all.optional(key)).is_some_and(accepts)
}

/// `source` is the text of `program.py`.
pub fn compile(document: &Document, source: &str) -> Result<String> {
    let texts =
        ["version", "name", "summary", "modelled", "not-modelled", "incident", "words", "clients", "natural-limits"];
    let tables = ["parameter", "property", "action", "node", "message", "narration"];
    let root = document.root().with_keys(&[&texts[..], &tables].concat())?;
    let mut compiler = Compiler { scope: "Global".to_owned(), expressions: Vec::new() };
    let mut service = Vec::new();
    for (id, property) in root.entries_of("property")? {
        service.extend(flag(property, "service")?.then_some(id));
    }
    let fields = [
        ("source", format!("{source:?}")),
        ("version", root.optional("version").map_or(Ok(1), |node| node.number_in(1..=u16::MAX.into()))?.to_string()),
        ("name", root.get("name")?.text()?),
        ("summary", root.get("summary")?.text()?),
        ("modelled", slice(root.get("modelled")?.items()?, Node::text)?),
        ("not_modelled", slice(root.get("not-modelled")?.items()?, Node::text)?),
        ("incident", option(root.optional("incident"), |node| incident(root, node))?),
        ("parameters", table(root, "parameter", |_, node| compiler.parameter(node))?),
        ("properties", table(root, "property", |_, node| compiler.property(node))?),
        ("service_properties", format!("&{service:?}")),
        ("clients", slice(root.items_of("clients")?, |name| Ok(format!("{:?}", name.str()?)))?),
        ("natural_limits", slice(root.items_of("natural-limits")?, |key| Ok(format!("{:?}", key.str()?)))?),
        ("actions", table(root, "action", |_, node| action(node))?),
        ("nodes", table(root, "node", |_, node| compiler.node(node))?),
        ("messages", table(root, "message", |method, node| compiler.message(method, node))?),
        ("narration", compiler.narration(root, source)?),
        ("words", table(root, "words", |_, node| node.text())?),
        ("expressions", slice(compiler.expressions, Ok)?),
    ];
    let fields = list(fields, |(name, code)| Ok(format!("{name}: {code}")))?;
    Ok(format!(
        "const ID: &str = {:?};\n\
         static DESCRIPTION: Description = Description {{ {fields}, measures: MEASURES, entries: ENTRIES, sandboxes: SANDBOXES, annotations: ANNOTATIONS }};\n",
        document.folder().replace('_', "-")
    ))
}

struct Compiler {
    /// The variant of `Scope` for the expressions that follow.
    scope: String,
    expressions: Vec<String>,
}

impl Compiler {
    fn parameter(&mut self, node: Node) -> Result<String> {
        node.with_keys(&["name", "help", "source", "applies", "choice"])?;
        let choices = slice(node.entries_of("choice")?, |(key, choice)| {
            let name = choice.with_keys(&["name", "breaks"])?.get("name")?.text()?;
            let breaks = option(choice.optional("breaks"), Node::literal)?;
            Ok(format!("Choice {{ key: {key:?}, name: {name}, breaks: {breaks} }}"))
        })?;
        let texts = node.texts(&["name", "help", "source"])?;
        let applies = self.condition(node, "applies")?;
        Ok(format!("ParameterText {{ {texts}, applies: {applies}, choices: {choices} }}"))
    }

    fn property(&mut self, node: Node) -> Result<String> {
        let title = node.with_keys(&["title", "broken", "so-far", "held", "why", "source", "service"])?.get("title")?;
        let or_title = |key| node.optional(key).unwrap_or(title).text();
        let so_far = or_title("so-far")?;
        let broken = node.get("broken")?.text()?;
        let held = or_title("held")?;
        let why = option(node.optional("why"), |why| self.template(why))?;
        let source = node.get("source")?.literal()?;
        Ok(format!(
            "PropertyText {{ title: {}, says: VerdictTexts {{ so_far: {so_far}, broken: {broken}, held: {held} }}, \
             why: {why}, source: {source} }}",
            title.text()?
        ))
    }

    fn node(&mut self, node: Node) -> Result<String> {
        node.with_keys(&["title", "icon", "field", "status", "band", "alert", "voters"])?;
        self.scope = "Node".to_owned();
        let title = node.get("title")?.text()?;
        let icon = variant("Icon", &ICONS, node.get("icon")?)?;
        let fields = slice(node.items_of("field")?, |field| self.field(field))?;
        let [status, alert] = ["status", "alert"].map(|key| self.rules(node, key, &[], |_| Ok("()".to_owned())));
        let band =
            self.rules(node, "band", &["short", "kind"], |rule| variant("BandKind", &BANDS, rule.get("kind")?))?;
        let voters = node.optional("voters").map_or(Ok(0), |voters| voters.number_in(1..=u8::MAX.into()))?;
        Ok(format!(
            "NodeView {{ title: {title}, icon: {icon}, voters: {voters}, fields: {fields}, status: {}, band: {band}, \
             alert: {} }}",
            status?, alert?
        ))
    }

    fn field(&mut self, node: Node) -> Result<String> {
        let start = format!("{}, {}", node.get("label")?.text()?, self.condition(node, "when")?);
        if let Some(log) = node.optional("log") {
            node.with_keys(&["label", "when", "log"])?;
            return Ok(format!("({start}, FieldView::Log(Query({})))", self.expression(log.str()?)));
        }
        let text = self.template(node.with_keys(&["label", "when", "text", "wrong"])?.get("text")?)?;
        Ok(format!("({start}, FieldView::Text {{ text: {text}, wrong: {} }})", self.condition(node, "wrong")?))
    }

    fn message(&mut self, method: &str, node: Node) -> Result<String> {
        let texts = node.with_keys(&["name", "gloss", "request", "response"])?.texts(&["name", "gloss"])?;
        let mut labels = |key, scope| {
            self.scope = scope;
            self.rules(node, key, &["short", "routine"], |rule| Ok(flag(rule, "routine")?.to_string()))
        };
        let request = labels("request", format!("Request({method:?})"))?;
        let response = labels("response", "Response".to_owned())?;
        Ok(format!("MessageView {{ {texts}, request: {request}, response: {response} }}"))
    }

    fn narration(&mut self, root: Node, source: &str) -> Result<String> {
        self.scope = "Node".to_owned();
        self.rules(root, "narration", &["line"], |rule| {
            let node = rule.get("line")?;
            let code = rule.get("line")?.str()?;
            match &(1..).zip(source.lines()).filter(|(_, line)| line.contains(code)).collect::<Vec<_>>()[..] {
                [(number, _)] => Ok(number.to_string()),
                lines => Err(node.error(format!("{} lines of program.py contain `{code}`; expected one", lines.len()))),
            }
        })
    }

    fn rules(
        &mut self,
        parent: Node,
        key: &str,
        more_keys: &[&str],
        detail: impl Fn(Node) -> Result<String>,
    ) -> Result<String> {
        slice(parent.items_of(key)?, |rule| {
            rule.with_keys(&[&["when", "text"], more_keys].concat())?;
            let when = self.condition(rule, "when")?;
            let text = self.template(rule.get("text")?)?;
            let short = option(rule.optional("short"), |short| self.template(short))?;
            Ok(format!("Rule {{ when: {when}, text: {text}, short: {short}, detail: {} }}", detail(rule)?))
        })
    }

    fn condition(&mut self, parent: Node, key: &str) -> Result<String> {
        option(parent.optional(key), |node| {
            Ok(format!("Query({})", self.expression(&format!("bool({})", node.str()?))))
        })
    }

    fn template(&mut self, node: Node) -> Result<String> {
        let (en, zh) = match node.str() {
            Ok(_) => (node, node),
            Err(_) => (node.with_keys(&["en", "zh"])?.get("en")?, node.get("zh")?),
        };
        Ok(format!("Template(Text::new({:?}, {:?}))", self.indexed(en)?, self.indexed(zh)?))
    }

    /// Replaces each expression in braces with its index.
    fn indexed(&mut self, node: Node) -> Result<String> {
        let mut text = String::new();
        let mut code = String::new();
        let mut depth = 0;
        for letter in node.str()?.chars() {
            match (letter, depth) {
                ('}', 0) => return Err(node.error("a `}` has no `{`")),
                ('}', 1) => text += &format!("{}}}", self.expression(&std::mem::take(&mut code))),
                (_, 0) => text.push(letter),
                _ => code.push(letter),
            }
            depth += i32::from(letter == '{') - i32::from(letter == '}');
        }
        if depth == 0 { Ok(text) } else { Err(node.error("a `{` has no `}`")) }
    }

    fn expression(&mut self, code: &str) -> usize {
        let expression = format!("Expression {{ code: {code:?}, scope: Scope::{} }}", self.scope);
        self.expressions.iter().position(|known| *known == expression).unwrap_or_else(|| {
            self.expressions.push(expression);
            self.expressions.len() - 1
        })
    }
}

fn action(node: Node) -> Result<String> {
    Ok(format!("ActionText {{ {} }}", node.with_keys(&["name", "help"])?.texts(&["name", "help"])?))
}

fn incident(program: Node, node: Node) -> Result<String> {
    let fix = node.with_keys(&["story", "source", "url", "fix"])?.get("fix")?;
    if !has_parameter(program, fix.str()?, "on") {
        return Err(fix.error(format!("this program has no switch `{}`", fix.str()?)));
    }
    let story = node.get("story")?.text()?;
    let source = node.get("source")?.literal()?;
    let url = node.get("url")?.url()?;
    Ok(format!(
        "faultline_protocol::Incident {{ story: {story}, source: {source}, url: {url}, fix: {} }}",
        fix.literal()?
    ))
}

fn flag(parent: Node, key: &str) -> Result<bool> {
    parent.optional(key).map_or(Ok(false), Node::boolean)
}

/// `false-belief` as `BandKind::FalseBelief`.
fn variant(name: &str, known: &[&str], node: Node) -> Result<String> {
    if !known.contains(&node.str()?) {
        return Err(node.error(format!("expected one of {}", known.join(", "))));
    }
    let variant: String = node.str()?.split('-').map(|word| word[..1].to_uppercase() + &word[1..]).collect();
    Ok(format!("{name}::{variant}"))
}

fn slice<T>(items: impl IntoIterator<Item = T>, code: impl FnMut(T) -> Result<String>) -> Result<String> {
    Ok(format!("&[{}]", list(items, code)?))
}

fn table(parent: Node, key: &str, mut code: impl FnMut(&str, Node) -> Result<String>) -> Result<String> {
    slice(parent.entries_of(key)?, |(key, node)| Ok(format!("({key:?}, {})", code(key, node)?)))
}
