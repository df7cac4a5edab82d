//! A property's sightings in words, and the two kinds that show a pass to be empty.

use super::sightings::{Affix, Key, Lookup, Sightings, Site, Values};
use crate::bytecode::{Comparison, Op, Operands};
use crate::error::Error;
use crate::lint::warning;
use crate::runtime::value::Value;
use crate::system::System;
use faultline_text::{Text, say};

/// A counter that an invariant or a node compares with a limit, and that has stayed short of it.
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
        for (site, [left, right]) in compared {
            if let Some(Operands { names: [one, other], .. }) = self.operands(*site)
                && matches!(site, Site::Compare(Comparison::Equal | Comparison::NotEqual, _))
                && left.only_word().zip(right.only_word()).is_some_and(|(left, right)| left != right)
            {
                clauses.push(say!("{one} was never {other}", "{one} 从未等于 {other}"));
            }
        }
        for (site, operands) in compared {
            for (name, values) in self.operands(*site).iter().flat_map(|it| &it.names).zip(operands) {
                clauses.extend(values.described(name).filter(|_| values.has_varied()));
            }
        }
        for (site, lookup) in lookups {
            clauses.extend(self.operands(*site).map(|operands| lookup.described(*site, &operands.names)));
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
                let is_missed = lookup.was_missed && !lookup.was_found && lookup.has_changed;
                let is_test = !matches!(site, Site::Get(_));
                let is_forbidden = |key: &Key| match site {
                    Site::Affix(..) => self.can_be_written(&key.text, *site),
                    _ => is_test && self.may_forbid(key, &lookup.present, *site),
                };
                if !is_missed || lookup.sought.iter().any(is_forbidden) {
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
                let has = if matches!(site, Site::Affix(..)) { "is only ever" } else { "only ever has" };
                let message = say!(
                    "{name}() never finds {sought} in {container}, which {has} {present}. {fix}",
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
    fn may_forbid(&self, key: &Key, present: &[Key], site: Site) -> bool {
        let mut alike = present.iter().filter(|other| other.class == key.class).peekable();
        if alike.peek().is_none() {
            return false;
        }

        let letters = |text: &str| text.replace(|letter: char| letter.is_ascii_digit(), "");
        if key.class != "str" || alike.clone().any(|other| letters(&other.text) == letters(&key.text)) {
            return true;
        }
        let is_part_of_one = alike.any(|other| other.text.contains(&key.text));
        !is_part_of_one && self.can_be_written(&key.text, site)
    }

    /// Whether a string can be put together from digits, the nodes' names, and the strings in their code and at the top level.
    /// A prefix or a suffix may also be part of one of those.
    fn can_be_written(&self, text: &str, site: Site) -> bool {
        let heap = self.heap(0);
        let top_level = self.module.functions.last().into_iter().flat_map(|it| &it.code).map(|it| it.op);
        let own = (0..self.nodes.len() as u8).filter(|node| self.component(*node).is_none());
        let mut parts: Vec<&str> = self.names.iter().map(String::as_str).collect();
        for op in own.flat_map(|node| self.code_of(node)).chain(top_level) {
            if let Op::Constant(index) = op
                && let Value::Str(part) = self.module.constants[usize::from(index)]
            {
                parts.push(heap.text(part));
            }
        }

        // For each length: whether that much of the text can be written.
        let mut is_reached = vec![false; text.len() + 1];
        is_reached[0] = true;
        for (start, letter) in text.char_indices() {
            if !is_reached[start] {
                continue;
            }
            is_reached[start + 1] |= letter.is_ascii_digit();
            for part in parts.iter().filter(|part| text[start..].starts_with(*part)) {
                is_reached[start + part.len()] = true;
            }
        }
        is_reached[text.len()]
            || matches!(site, Site::Affix(_, Affix::Prefix)) && parts.iter().any(|part| part.starts_with(text))
            || matches!(site, Site::Affix(_, Affix::Suffix)) && parts.iter().any(|part| part.ends_with(text))
    }

    fn operands(&self, site: Site) -> Option<&Operands> {
        match site {
            Site::Compare(_, index) => self.module.comparisons.get(usize::from(index)),
            Site::Get(at) | Site::Overlap(at) | Site::Affix(at, _) => {
                self.module.lookups.iter().find(|operands| operands.at == at)
            }
        }
    }
}

/// A number that tells the outcomes of a comparison apart. A test for equality has one on each side of its constant.
fn order(comparison: Comparison, left: i64, right: i64) -> Option<i8> {
    match comparison {
        Comparison::Less => Some((left < right).into()),
        Comparison::LessOrEqual => Some((left <= right).into()),
        Comparison::Greater => Some((left > right).into()),
        Comparison::GreaterOrEqual => Some((left >= right).into()),
        Comparison::Equal | Comparison::NotEqual => Some(left.cmp(&right) as i8),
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
        [self.range, self.lengths].into_iter().flatten().any(|(least, greatest)| least < greatest)
            || self.words.len() + usize::from(self.range.is_some()) > 1
    }

    fn only_word(&self) -> Option<&String> {
        self.words.first().filter(|_| !self.has_varied() && !self.has_others && self.lengths.is_none())
    }

    /// `None` if some have no short name.
    fn described(&self, name: &str) -> Option<Text> {
        if let Some(lengths) = self.lengths {
            let is_only_containers = self.range.is_none() && self.words.is_empty() && !self.has_others;
            let lengths = Values { range: Some(lengths), ..Values::default() };
            return lengths.described(&format!("len({name})")).filter(|_| is_only_containers);
        }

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
    fn described(&self, site: Site, [key, container]: &[String; 2]) -> Text {
        let key = match site {
            Site::Overlap(_) => say!("an element of {key}", "{key} 的元素"),
            _ => say!("{key}", "{key} "),
        };
        match (self.was_found, self.was_missed) {
            (true, true) => say!("{key} was sometimes in {container}", "{}有时在 {container} 中", key.zh),
            (true, false) => {
                say!("{key} was in {container} at every lookup", "{}每次查找时都在 {container} 中", key.zh)
            }
            (false, _) => say!("{key} was never found in {container}", "{}从未在 {container} 中找到", key.zh),
        }
    }
}
