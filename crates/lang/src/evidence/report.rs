//! A property's sightings in words, and the two kinds that show a pass to be empty.

use super::sightings::{Key, Lookup, Sightings, Site, Values};
use crate::bytecode::{Comparison, Op, Operands};
use crate::error::Error;
use crate::lint::warning;
use crate::runtime::value::Value;
use crate::system::System;
use faultline_text::{Text, say};

/// A counter that an invariant compares with a limit, and that has stayed short of it.
pub struct ShortCounter {
    /// As the source spells it.
    pub name: String,
    /// The closest that it has come.
    pub reached: i64,
    pub limit: i64,
}

impl System {
    /// What a property has seen, as clauses, the most telling first. Only crashes of these nodes count.
    pub fn evidence(&self, property: usize, can_crash: &dyn Fn(u8) -> bool) -> Vec<Text> {
        let Some(probe) = self.probes.evidence.get(property) else { return Vec::new() };
        let seen = probe.seen();
        let Sightings { compared, lookups, fields } = &seen.sightings;

        let mut clauses = Vec::new();
        for (site, operands) in compared {
            for (name, values) in self.operands(*site).iter().flat_map(|it| &it.names).zip(operands) {
                clauses.extend(values.described(name).filter(|_| values.has_varied()));
            }
        }
        for (site, lookup) in lookups {
            clauses.extend(self.operands(*site).map(|operands| lookup.described(&operands.names)));
        }

        // A property such as `not bank.is_overdrawn` compares nothing.
        for wants_varied in [true, false] {
            if !clauses.is_empty() {
                break;
            }
            for ((node, field), values) in fields.iter().filter(|(_, values)| values.has_varied() == wants_varied) {
                let name = format!("{}.{}", self.names[usize::from(*node)], self.module.name(*field));
                clauses.extend(values.described(&name));
            }
        }

        let is_read = |(node, field): (u8, usize)| {
            let name = self.nodes[usize::from(node)].fields[field].name;
            fields.iter().any(|(own, _)| *own == (node, name))
        };
        if let Some(place) =
            probe.volatile.iter().find(|it| seen.reset.contains(it) && can_crash(it.0) && is_read(**it))
        {
            let name = self.name_of(*place);
            clauses.insert(clauses.len().min(1), say!("a crash reset {name}", "{name} 曾因宕机而重置"));
        }
        clauses
    }

    /// The counter that is further from its limit in `narrow` than in `wide`, where some bound is wider. Without `wide`, any that
    /// has moved and is short of its limit.
    pub fn short_counter(&self, narrow: &Sightings, wide: Option<&Sightings>) -> Option<ShortCounter> {
        for (site, widest) in &wide.unwrap_or(narrow).compared {
            let Site::Compare(comparison, _) = *site else { continue };
            let Some((_, operands)) = narrow.compared.iter().find(|(own, _)| own == site) else { continue };

            for side in [0, 1] {
                let ranges = operands[side].range.zip(widest[side].range.filter(|(least, greatest)| least < greatest));
                let Some((((least, greatest), widest), limit)) = ranges.zip(widest[1 - side].constant()) else {
                    continue;
                };
                let outcome =
                    |value| if side == 0 { order(comparison, value, limit) } else { order(comparison, limit, value) };

                let rises = outcome(least) != outcome(i64::MAX);
                let (reached, next, has_grown) = if rises {
                    (greatest, greatest.saturating_add(1), widest.1 > greatest)
                } else {
                    (least, least.saturating_sub(1), widest.0 < least)
                };
                let is_short = [greatest, next].into_iter().all(|value| outcome(value) == outcome(least));
                if outcome(least).is_some() && is_short && (has_grown || wide.is_none()) {
                    return Some(ShortCounter { name: self.operands(*site)?.names[side].clone(), reached, limit });
                }
            }
        }
        None
    }

    /// The warnings about lookups that have never found anything, although their containers have changed.
    pub(crate) fn missed_lookups(&self) -> Vec<Error> {
        let mut warnings = Vec::new();
        for (property, probe) in self.module.properties.iter().zip(&self.probes.evidence) {
            for (site, lookup) in &probe.seen().sightings.lookups {
                let is_missed = !lookup.was_found && lookup.has_changed;
                let is_test = matches!(site, Site::Compare(..));
                if !is_missed || (is_test && lookup.sought.iter().any(|key| self.may_forbid(key, &lookup.present))) {
                    continue;
                }
                let Some(Operands { at, names: [_, container] }) = self.operands(*site) else { continue };

                let name = &property.name;
                let sought = listed(&lookup.sought);
                let present = listed(&lookup.present);
                let fix = if is_test {
                    Text::new("Look up what the program writes.", "请查找程序实际写入的值。")
                } else {
                    Text::new(
                        "Look up the key that the program writes. If the key must never be there, test that with “not in”.",
                        "请查找程序实际写入的键。如果该键本来就不该出现，请用 not in 判断。",
                    )
                };
                let message = say!(
                    "{name}() never finds {sought} in {container}, which only ever has {present}. {fix}",
                    "{name}() 从未在 {container} 中找到 {sought}，其中只出现过 {present}。{}",
                    fix.zh
                );
                // A helper's line would cast doubt on every property.
                let is_own_line = self.module.property_at(at.line).is_some();
                warnings.push(warning(if is_own_line { *at } else { property.at }, message));
            }
        }
        warnings
    }

    /// Whether a broken design could put this key beside the others, so that a property may be there to forbid it.
    fn may_forbid(&self, key: &Key, present: &[Key]) -> bool {
        let mut alike = present.iter().filter(|other| other.class == key.class).peekable();
        if alike.peek().is_none() {
            return false;
        }

        let letters = |text: &str| text.replace(|letter: char| letter.is_ascii_digit(), "");
        if key.class != "str" || alike.clone().any(|other| letters(&other.text) == letters(&key.text)) {
            return true;
        }
        let is_part_of_one = alike.any(|other| other.text.contains(&key.text));
        !is_part_of_one && self.is_known_to_nodes(&key.text)
    }

    /// Whether a string is a node's name, or is spelt out in a node's code or at the top level.
    fn is_known_to_nodes(&self, text: &str) -> bool {
        let heap = self.heap(0);
        let top_level = self.module.functions.last().into_iter().flat_map(|it| &it.code).map(|it| it.op);
        let mut code = (0..self.nodes.len() as u8).flat_map(|node| self.code_of(node)).chain(top_level);
        let is_it = |value| matches!(value, Value::Str(_)) && heap.shown(value) == text;
        self.names.iter().any(|name| name == text)
            || code.any(|op| matches!(op, Op::Constant(index) if is_it(self.module.constants[usize::from(index)])))
    }

    fn operands(&self, site: Site) -> Option<&Operands> {
        match site {
            Site::Compare(_, index) => self.module.comparisons.get(usize::from(index)),
            Site::Get(at) => self.module.lookups.iter().find(|operands| operands.at == at),
        }
    }
}

/// `None` unless the comparison is an ordering.
fn order(comparison: Comparison, left: i64, right: i64) -> Option<bool> {
    match comparison {
        Comparison::Less => Some(left < right),
        Comparison::LessOrEqual => Some(left <= right),
        Comparison::Greater => Some(left > right),
        Comparison::GreaterOrEqual => Some(left >= right),
        _ => None,
    }
}

/// The first few, with quotes around strings.
fn listed(keys: &[Key]) -> String {
    const SHOWN: usize = 3;
    let quoted = |Key { class, text }: &Key| if class == "str" { format!("\"{text}\"") } else { text.clone() };
    let more = (keys.len() > SHOWN).then(|| "…".to_owned());
    keys.iter().take(SHOWN).map(quoted).chain(more).collect::<Vec<_>>().join(", ")
}

impl Values {
    fn has_varied(&self) -> bool {
        self.range.is_some_and(|(least, greatest)| least < greatest)
            || self.words.len() + usize::from(self.range.is_some()) > 1
    }

    /// `None` if some have no short name.
    fn described(&self, name: &str) -> Option<Text> {
        let range = self.range.map(|(least, greatest)| {
            if least == greatest {
                say!("{least}", "{least}")
            } else {
                say!("between {least} and {greatest}", "{least} 到 {greatest}")
            }
        });
        let words = self.words.iter().map(|word| say!("{word}", "{word}"));
        let values = words.chain(range).reduce(|all, next| say!("{all} or {next}", "{} 或 {}", all.zh, next.zh));
        let values = values.filter(|_| !self.has_others)?;
        Some(if self.has_varied() {
            say!("{name} was {values}", "{name} 的取值为 {}", values.zh)
        } else {
            say!("{name} was always {values}", "{name} 始终为 {}", values.zh)
        })
    }
}

impl Lookup {
    fn described(&self, [key, container]: &[String; 2]) -> Text {
        match (self.was_found, self.was_missed) {
            (true, true) => say!("{key} was sometimes in {container}", "{key} 有时在 {container} 中"),
            (true, false) => say!("{key} was always in {container}", "{key} 始终在 {container} 中"),
            (false, _) => say!("{key} was never in {container}", "{key} 从未出现在 {container} 中"),
        }
    }
}
