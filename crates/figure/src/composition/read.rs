//! The one reader of descriptions. Each mistake is reported with its line, and with what would be right there.

use super::ids::{id_of, key_of};
use super::inputs;
use super::offers::offered_beside;
use super::{
    Button, Command, Composition, Control, ControlKind, Deed, Description, Entry, Gauge, Settings, Step, Target, Tier,
    Traffic, Try, TryKind, Wait, Zone,
};
use faultline_link::parsing::{is_near, nearest};
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_scenario::notation::is_fault_key;
use faultline_sim::show::ConditionKind;
use faultline_sim::time::Span;
use faultline_text::{Text, say};

/// Those of the top level.
pub const KEYS: [&str; 9] = ["hide", "grid", "zone", "controls", "try", "beside", "warm-up", "outage", "traffic"];
const TRY_KEYS: [&str; 14] = [
    "kind", "name", "set", "beside", "repeat", "step", "ends", "about", "focus", "decisive", "without", "result",
    "fails", "shows",
];
const STEP_KEYS: [&str; 10] = ["wait", "say", "for", "do", "crash", "restart", "pause", "partition", "then", "inject"];
const ITEMS_MAX: usize = 64;

/// The usual tries, by their `kind`.
const KINDS: [(&str, (TryKind, Text)); 4] = [
    ("work", (TryKind::Work, Text::new("See it work", "正常流程"))),
    ("break", (TryKind::Break, Text::new("Break it", "制造故障"))),
    ("fix", (TryKind::Fix, Text::new("Fix it", "修复"))),
    ("recover", (TryKind::Other, Text::new("Recover", "故障恢复"))),
];

#[derive(Clone, Debug)]
pub struct Problem {
    /// Among the description's lines, from 0.
    pub line: usize,
    pub text: Text,
}

type Read<'a, T> = Result<T, (&'a Entry, Text)>;

struct Reader<'a> {
    scenario: &'a Scenario,
    /// The nodes that have been named. They are checked last, because the controls and the tries may add nodes.
    nodes: Vec<(&'a Entry, &'a str)>,
}

/// Replaces the parts of `base` that the description has.
pub(super) fn read(base: Composition, description: &Description, scenario: &Scenario) -> Result<Composition, Problem> {
    Reader { scenario, nodes: Vec::new() }.composition(base, description).map_err(|(entry, text)| {
        let lines = description.walk();
        let line = lines.iter().position(|(_, own)| std::ptr::eq(*own, entry)).unwrap_or(0);
        let key = lines.iter().take(line + 1).rfind(|(depth, _)| *depth == 0).map_or("", |(_, top)| &top.key);
        Problem { line, text: say!("In “{key}”: {text}", "“{key}”中：{}", text.zh) }
    })
}

impl<'a> Reader<'a> {
    fn composition(mut self, mut all: Composition, root: &'a Entry) -> Read<'a, Composition> {
        for entry in &root.with_keys(&[&KEYS[..], &[inputs::KEY]].concat())?.entries {
            match entry.key.as_str() {
                "hide" => all.hidden = entry.each(|item| self.node(item))?,
                "grid" => all.grid = entry.each(|item| self.tier(item))?,
                "zone" => all.zones = entry.each(|item| self.zone(item))?,
                "controls" => all.controls = self.controls(entry, &all.controls)?,
                "try" => all.tries = self.tries(entry, all.traffic.is_some() || root.get("traffic").is_some())?,
                inputs::KEY => all.inputs = Some(entry.entries.iter().filter_map(|it| it.word.clone()).collect()),
                "beside" => all.beside = self.settings(Some(entry))?,
                "warm-up" => all.warm_up = entry.span()?,
                "outage" => all.outage = Some(entry.span()?),
                _ => all.traffic = Some(self.traffic(entry)?),
            }
        }

        if !all.has_own_tries() {
            all.inputs = None;
        }

        let known = self.known_nodes(&all);
        if let Some((entry, id)) = self.nodes.iter().find(|(_, id)| !known.contains(id)) {
            return Err((entry, unknown(id, Text::new("node", "节点"), &known)));
        }
        Ok(all)
    }

    /// Those of the run, and those that it has under any setting that its reader can choose or that it began with.
    fn known_nodes(&self, all: &Composition) -> Vec<&'static str> {
        let Scenario { protocol, values, origin, .. } = self.scenario;
        let mut choices: Vec<Settings> = all.tries.iter().map(|it| it.settings.clone()).collect();
        for control in &all.controls {
            if let ControlKind::Setting(key, offered) = &control.kind {
                choices.extend(offered.iter().map(|(_, value)| vec![(*key, *value)]));
            }
        }
        for parameter in
            protocol.parameters().iter().filter(|it| all.buttons().any(|button| button.adds == Some(it.key)))
        {
            if let ParameterKind::Number { maximum, .. } = parameter.kind {
                choices.push(vec![(parameter.key, Value::Number(maximum))]);
            }
        }

        let mut variants = vec![values.clone()];
        variants.extend(origin.map(|origin| origin.scenario().values));
        for settings in choices {
            let mut variant = values.clone();
            for (key, value) in settings {
                variant.set(key, value);
            }
            variants.push(variant);
        }

        let mut known = Vec::new();
        for values in variants.iter().filter(|values| protocol.conflict(values).is_none()) {
            for node in protocol.topology(values).nodes {
                if !known.contains(&node.name) {
                    known.push(node.name);
                }
            }
            if self.nodes.iter().all(|(_, id)| known.contains(id)) {
                break;
            }
        }
        known
    }

    fn node(&mut self, entry: &'a Entry) -> Read<'a, String> {
        Ok(self.named(entry, entry.str()?))
    }

    fn named(&mut self, entry: &'a Entry, id: &'a str) -> String {
        self.nodes.push((entry, id));
        id.to_owned()
    }

    /// `c1 c2`, or `(s1 s2 s3)` for peers.
    fn tier(&mut self, entry: &'a Entry) -> Read<'a, Tier> {
        let text = entry.str()?;
        let ids = text.split(['(', ')', ' ', ',']).filter(|id| !id.is_empty());
        Ok(Tier { nodes: ids.map(|id| self.named(entry, id)).collect(), are_peers: text.starts_with('(') })
    }

    fn zone(&mut self, entry: &'a Entry) -> Read<'a, Zone> {
        let name = entry.with_keys(&["name", "nodes"])?.needed("name")?.text()?;
        Ok(Zone { name, nodes: entry.needed("nodes")?.each(|item| self.node(item))? })
    }

    fn traffic(&mut self, entry: &'a Entry) -> Read<'a, Traffic> {
        let late = entry.with_keys(&["backlog", "limit", "late", "second", "drops"])?.needed("late")?.span()?;
        let (gauge, limit) = match entry.get("backlog") {
            Some(node) => {
                let limit = entry.needed("limit")?;
                let not_a_number = |_| (limit, Text::new("expected a whole number", "应为整数"));
                (Gauge::Backlog(self.node(node)?), limit.str()?.parse().map_err(not_a_number)?)
            }
            None => (Gauge::Latency, late.as_micros()),
        };
        Ok(Traffic { gauge, limit, late, second: entry.needed("second")?.span()?, drops: entry.words_of("drops")? })
    }

    /// An item is the ID of a control that is on offer, a table that names one, or a table that defines one.
    fn controls(&mut self, list: &'a Entry, own: &[Control]) -> Read<'a, Vec<Control>> {
        let mut controls: Vec<Control> = Vec::new();
        let mut offered = None;
        for item in list.items()? {
            let Some(id) = item.get("use").or(item.word.as_ref().map(|_| item)) else {
                let (name, kind) = self.definition(item)?;
                controls.push(Control { id: id_of(&kind, &controls), name, kind });
                continue;
            };

            let offered = offered.get_or_insert_with(|| offered_beside(own, self.scenario));
            let ids: Vec<_> = offered.iter().map(|control| (control.id.as_str(), control)).collect();
            let mut control = id.one_of(Text::new("control", "控件"), &ids)?.clone();
            if item.word.is_none()
                && let Some(name) = item.with_keys(&["use", "name"])?.get("name")
            {
                control.name = name.text()?;
                if let ControlKind::Button(buttons) = &mut control.kind
                    && let Some(first) = buttons.first_mut()
                {
                    first.name = control.name.clone();
                }
            }
            controls.push(control);
        }
        Ok(controls)
    }

    fn definition(&mut self, entry: &'a Entry) -> Read<'a, (Text, ControlKind)> {
        if let Some(alternatives) = entry.get("either") {
            entry.with_keys(&["either"])?;
            let buttons = alternatives.each(|item| self.button(item))?;
            return Ok((buttons.first().map_or(Text::NONE, |first| first.name.clone()), ControlKind::Button(buttons)));
        }

        let name = entry.needed("name")?.text()?;
        if let Some(items) = entry.get("menu") {
            entry.with_keys(&["name", "menu"])?;
            return Ok((name, ControlKind::Menu(items.each(|item| self.button(item))?)));
        }
        if let Some(key) = entry.get("key") {
            entry.with_keys(&["name", "key"])?;
            let has_no_ring = (key, Text::new("this run has no hash ring", "这次运行没有哈希环"));
            self.scenario.protocol.hashing().ok_or(has_no_ring)?;
            return Ok((name, ControlKind::Key(key.str()?.to_owned())));
        }
        let Some(key) = entry.get("set") else { return Ok((name, ControlKind::Button(vec![self.button(entry)?]))) };

        let parameter = self.parameter(key, key.str()?)?;
        let values = entry.with_keys(&["name", "set", "values"])?.needed("values")?.each(|item| {
            let word = item.get("value").unwrap_or(item);
            Ok((item.get("name").map(Entry::text).transpose()?, value(self.scenario, word, parameter, word.str()?)?))
        })?;
        Ok((name, ControlKind::Setting(parameter.key, values)))
    }

    fn button(&mut self, entry: &'a Entry) -> Read<'a, Button> {
        const VERBS: [&str; 4] = ["do", "crash", "pause", "isolate"];
        entry.with_keys(&["name", "do", "adds", "crash", "pause", "isolate"])?;

        let Some(verb) = entry.at_most_one(&VERBS)? else { return Err((entry, expected_one(&VERBS))) };
        let command = match verb.key.as_str() {
            "do" => Command::Do(verb.each(|item| self.operation(item))?),
            "crash" => Command::Crash(self.target(verb)?),
            "pause" => Command::Pause(self.target(verb)?),
            _ => Command::Isolate(self.target(verb)?),
        };
        let adds = entry.get("adds").map(|key| self.parameter(key, key.str()?)).transpose()?;
        Ok(Button { name: entry.needed("name")?.text()?, command, adds: adds.map(|parameter| parameter.key) })
    }

    fn target(&mut self, entry: &'a Entry) -> Read<'a, Target> {
        Ok(match entry.str()? {
            "leader" => Target::Having(ConditionKind::Leads),
            "holder" => Target::Having(ConditionKind::Holds),
            id => Target::Node(self.named(entry, id)),
        })
    }

    /// `c1:write.2`
    fn operation(&mut self, entry: &'a Entry) -> Read<'a, String> {
        let text = entry.str()?;
        let form = || (entry, Text::new("write an operation as `node:operation`", "操作应写成 `节点:操作`"));
        let (node, _) = text.split_once(':').ok_or_else(form)?;
        self.named(entry, node);

        let protocol = self.scenario.protocol;
        let keys: Vec<&str> = protocol.operations().iter().chain(protocol.custom_faults()).map(|it| it.key).collect();
        let key = key_of(text);
        if !keys.contains(&key) {
            return Err((entry, unknown(key, Text::new("operation", "操作"), &keys)));
        }
        Ok(text.to_owned())
    }

    fn parameter(&self, entry: &'a Entry, key: &str) -> Read<'a, &'static Parameter> {
        let all = self.scenario.protocol.parameters();
        let keys = || all.iter().map(|parameter| parameter.key).collect::<Vec<_>>();
        let found = all.iter().find(|parameter| parameter.key == key);
        found.ok_or_else(|| (entry, unknown(key, Text::new("parameter", "参数"), &keys())))
    }

    /// A query of parameters: `lease=5s&fencing=on`.
    fn settings(&self, entry: Option<&'a Entry>) -> Read<'a, Settings> {
        let Some(entry) = entry else { return Ok(Vec::new()) };
        let mut settings = Vec::new();
        for pair in entry.str()?.split('&').filter(|pair| !pair.is_empty()) {
            let (key, text) = pair.split_once('=').unwrap_or((pair, ""));
            let parameter = self.parameter(entry, key)?;
            settings.push((parameter.key, value(self.scenario, entry, parameter, text)?));
        }
        Ok(settings)
    }

    fn property(&self, entry: &'a Entry) -> Read<'a, &'static str> {
        let ids: Vec<_> = self.scenario.protocol.properties().iter().map(|it| (it.id, it.id)).collect();
        entry.one_of(Text::new("property", "性质"), &ids)
    }

    fn tries(&mut self, list: &'a Entry, has_traffic: bool) -> Read<'a, Vec<Try>> {
        let mut tries: Vec<Try> = Vec::new();
        for entry in list.items()? {
            let steps = self.steps(entry.with_keys(&TRY_KEYS)?, tries.last())?;
            let (kind, usual_name) = match entry.get("kind") {
                Some(word) => word.one_of(Text::new("kind", "类型"), &KINDS)?,
                None => (TryKind::Other, entry.needed("name")?.text()?),
            };
            let property = match entry.get("about") {
                Some(about) if has_traffic && about.str()? == "traffic" => None,
                Some(about) => Some(self.property(about)?),
                None => self.usual_property(),
            };

            tries.push(Try {
                name: entry.get("name").map_or(Ok(usual_name), Entry::text)?,
                kind,
                settings: self.settings(entry.get("set"))?,
                beside: self.settings(entry.get("beside"))?,
                steps,
                ends: self.wait(entry.needed("ends")?)?,
                result: entry.text_of("result")?,
                property,
                focus: entry.get("focus").map(|node| self.node(node)).transpose()?,
                decisive: entry
                    .get("decisive")
                    .map_or(Ok(Vec::new()), |names| names.each(|name| self.message(name)))?,
                fails: entry.get("fails").map(|ids| ids.each(|id| self.property(id))).transpose()?,
                without: entry.words_of("without")?,
                shows: entry.words_of("shows")?,
            });
        }
        Ok(tries)
    }

    fn usual_property(&self) -> Option<&'static str> {
        let first = || Some(self.scenario.protocol.properties().first()?.id);
        self.scenario.about.as_ref().map(|about| about.property).or_else(first)
    }

    /// A try that repeats the previous one has its steps, with another first instruction, and then any of its own.
    fn steps(&mut self, entry: &'a Entry, previous: Option<&Try>) -> Read<'a, Vec<Step>> {
        let mut steps = Vec::new();
        if let Some(repeat) = entry.get("repeat") {
            let is_first = || (repeat, Text::new("the first try has no steps to repeat", "第一个实验没有可重复的步骤"));
            steps.clone_from(&previous.ok_or_else(is_first)?.steps);
            if let Some(first) = steps.first_mut() {
                first.instruction = repeat.text()?;
            }
        }

        if let Some(own) = entry.get("step") {
            steps.extend(own.each(|item| self.step(item))?);
        }
        Ok(steps)
    }

    fn step(&mut self, entry: &'a Entry) -> Read<'a, Step> {
        let deed = match entry.with_keys(&STEP_KEYS)?.at_most_one(&STEP_KEYS[3..])? {
            None => Deed::Continue,
            Some(verb) => self.deed(verb, entry.get("for").map(Entry::span).transpose()?)?,
        };
        let wait = entry.get("wait").map_or(Ok(Wait::For(Span::ZERO)), |wait| self.wait(wait))?;
        Ok(Step { wait, instruction: entry.text_of("say")?, deed })
    }

    fn deed(&mut self, verb: &'a Entry, lasting: Option<Span>) -> Read<'a, Deed> {
        Ok(match verb.key.as_str() {
            "do" => Deed::Do(self.operation(verb)?),
            "crash" => Deed::Crash(self.node(verb)?),
            "restart" => Deed::Restart(self.node(verb)?),
            "pause" => Deed::Pause(self.node(verb)?, lasting),
            "partition" => Deed::Partition(verb.each(|item| self.node(item))?),
            "then" => {
                let deeds = [("drop", Deed::Drop), ("delay", Deed::Delay), ("heal", Deed::Heal)];
                verb.one_of(Text::new("action", "动作"), &deeds)?
            }
            _ if verb.str()?.split_once('=').is_some_and(|(key, _)| is_fault_key(key)) => {
                Deed::Inject(verb.str()?.to_owned())
            }
            _ => return Err((verb, Text::new("expected a fault as a link has it", "应为链接写法的故障"))),
        })
    }

    /// A time such as `3s`, or a message such as `p1:yes:c`.
    fn wait(&mut self, entry: &'a Entry) -> Read<'a, Wait> {
        if entry.str()?.contains(':') { self.message(entry).map(Wait::Message) } else { entry.span().map(Wait::For) }
    }

    fn message(&mut self, entry: &'a Entry) -> Read<'a, [String; 3]> {
        match entry.str()?.split(':').collect::<Vec<_>>()[..] {
            [from, kind, to] => Ok([self.named(entry, from), kind.to_owned(), self.named(entry, to)]),
            _ => Err((entry, Text::new("expected a message such as `p1:yes:c`", "应为一条消息，如 `p1:yes:c`"))),
        }
    }
}

fn value<'a>(scenario: &Scenario, entry: &'a Entry, parameter: &Parameter, text: &str) -> Read<'a, Value> {
    faultline_scenario::settings::parse(scenario, parameter, text).map_err(|bad| (entry, bad))
}

fn unknown(word: &str, what: Text, known: &[&str]) -> Text {
    let meant = nearest(word, known.iter().copied()).filter(|meant| is_near(word, meant));
    let guess = meant.map_or(Text::NONE, |meant| say!(" Did you mean “{meant}”?", "是否想输入“{meant}”？"));
    let known = if known.is_empty() { "-".to_owned() } else { known.join(", ") };
    say!(
        "there is no {what} “{word}”.{guess} Expected one of: {known}",
        "没有{}“{word}”。{}可选值：{known}",
        what.zh,
        guess.zh
    )
}

fn expected_one(keys: &[&str]) -> Text {
    let keys = keys.join(", ");
    say!("expected just one of these keys: {keys}", "以下键应当只有一个：{keys}")
}

impl Entry {
    fn str(&self) -> Read<'_, &str> {
        self.word.as_deref().ok_or((self, Text::new("expected a string", "应为字符串")))
    }

    fn span(&self) -> Read<'_, Span> {
        self.str()?
            .parse()
            .map_err(|_| (self, Text::new("expected a time such as 12ms or 1.5s", "应为时长，如 12ms、1.5s")))
    }

    /// A string, or a table with `en`, `zh` or both. One language stands for the other.
    fn text(&self) -> Read<'_, Text> {
        if self.word.is_none() {
            self.with_keys(&["en", "zh"])?;
        }
        let in_language = |own, other| self.get(own).or(self.get(other)).unwrap_or(self).str().map(str::to_owned);
        Ok(Text { en: in_language("en", "zh")?.into(), zh: in_language("zh", "en")?.into() })
    }

    fn text_of(&self, key: &str) -> Read<'_, Text> {
        self.get(key).map_or(Ok(Text::NONE), Entry::text)
    }

    fn words_of(&self, key: &str) -> Read<'_, Vec<String>> {
        self.get(key).map_or(Ok(Vec::new()), |list| list.each(|item| item.str().map(str::to_owned)))
    }

    fn one_of<T: Clone>(&self, what: Text, choices: &[(&str, T)]) -> Read<'_, T> {
        let word = self.str()?;
        let known = || choices.iter().map(|(own, _)| *own).collect::<Vec<_>>();
        let found = choices.iter().find(|(own, _)| *own == word);
        found.map(|(_, meaning)| meaning.clone()).ok_or_else(|| (self, unknown(word, what, &known())))
    }

    fn items(&self) -> Read<'_, &[Entry]> {
        if !self.is_list() || self.entries.len() > ITEMS_MAX {
            return Err((self, say!("expected a list of at most {ITEMS_MAX} items", "应为列表，最多 {ITEMS_MAX} 项")));
        }
        Ok(&self.entries)
    }

    fn each<'a, T>(&'a self, read: impl FnMut(&'a Entry) -> Read<'a, T>) -> Read<'a, Vec<T>> {
        self.items()?.iter().map(read).collect()
    }

    /// Rejects unknown keys, because a misspelt optional key would otherwise be ignored.
    fn with_keys(&self, known: &[&str]) -> Read<'_, &Entry> {
        if self.word.is_some() {
            return Err((self, Text::new("expected a table", "应为表")));
        }
        match self.entries.iter().find(|entry| !known.contains(&entry.key.as_str())) {
            Some(entry) => Err((entry, unknown(&entry.key, Text::new("key", "键"), known))),
            None => Ok(self),
        }
    }

    fn needed(&self, key: &str) -> Read<'_, &Entry> {
        self.get(key).ok_or_else(|| (self, say!("the key `{key}` is missing", "缺少键 `{key}`")))
    }

    fn at_most_one(&self, keys: &[&str]) -> Read<'_, Option<&Entry>> {
        let mut found = self.entries.iter().filter(|entry| keys.contains(&entry.key.as_str()));
        let first = found.next();
        found.next().map_or(Ok(first), |second| Err((second, expected_one(keys))))
    }
}
