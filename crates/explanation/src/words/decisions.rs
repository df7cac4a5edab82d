//! What a node does and why. The reasons are in the past tense, because the row's tags show the state afterwards.

use super::english::{Predicate, container, is_among, is_noun, is_numbered, is_participle};
use super::{Words, same};
use crate::deed::Deed;
use crate::fact::{Fact, Relation};
use crate::term::{Name, Place, Term, elements, is_empty};
use faultline_lang::tracing::Recorded;
use faultline_text::{Text, say};

const FACTS_MAX: usize = 2;

impl Words<'_> {
    /// It follows the node's name.
    pub fn deed(&self, deed: &Deed) -> Text {
        let path = deed.place().map_or(String::new(), |place| self.path(place));
        let value = match deed {
            Deed::Returns(value) | Deed::Sets(_, value) | Deed::Adds(_, value) | Deed::Removes(_, value) => {
                self.value(value)
            }
            _ => String::new(),
        };

        let noun = if is_numbered(&path) || is_among("state status", &path) {
            format!("its {path}")
        } else {
            container(&path)
        };
        match deed {
            Deed::Raises => Text::new("raises an error", "抛出异常"),
            Deed::Stops => Text::new("goes no further", "不再继续"),
            Deed::Returns(_) => say!("returns {value}", "返回 {value}"),
            Deed::Sets(_, empty) if is_empty(empty) => say!("clears {noun}", "清空 {path}"),
            Deed::Sets(_, Recorded::Bool(true)) if let Some(Predicate::Is(state)) = Predicate::of(&path) => {
                say!("marks itself as {state}", "把 {path} 设为 True")
            }
            Deed::Sets(..) => say!("sets {noun} to {value}", "把 {path} 设为 {value}"),
            Deed::Adds(..) if is_participle(&path) => say!("marks {value} as {path}", "把 {value} 加入 {path}"),
            Deed::Adds(..) => say!("adds {value} to {noun}", "把 {value} 加入 {path}"),
            Deed::Removes(..) => say!("removes {value} from {noun}", "从 {path} 中删除 {value}"),
            Deed::Calls(method) => say!("calls {method}()", "调用 {method}()"),
            Deed::FallsBack(constant) => say!("falls back to {constant}", "降级使用 {constant}"),
        }
    }

    /// It follows "because". That a field has a value goes without saying if another fact compares it.
    pub fn grounds(&self, facts: &[Fact]) -> Text {
        let has_more = facts.iter().any(|fact| matches!(fact, Fact::Compared { .. }));
        let is_news = |fact: &&Fact| !has_more || matches!(fact, Fact::Compared { .. });
        let clauses: Vec<Text> = facts.iter().filter(is_news).map(|fact| self.ground(fact)).collect();

        if let [
            ..,
            Fact::Compared { left, relation: Relation::Different, right: one },
            Fact::Compared { left: same, relation: Relation::Different, right: other },
        ] = facts
            && left == same
        {
            let [own, one, other] = [left, one, other].map(|term| self.valued(term));
            return say!("{own} was neither {one} nor {other}", "{own:#}既不等于{one:#}，也不等于{other:#}");
        }

        let last = clauses[clauses.len().saturating_sub(FACTS_MAX)..].iter().cloned();
        last.reduce(|all, next| say!("{all} and {next}", "{all:#}，且{next:#}")).unwrap_or(Text::NONE)
    }

    fn ground(&self, fact: &Fact) -> Text {
        match fact {
            Fact::Is(term) | Fact::Involves(term) => self.past_state(term),
            Fact::Member { item, collection, is_in } => {
                let item = self.item(item);
                let name = self.own(collection);
                match is_in {
                    true => say!("{item} was already in {name}", "{name:#}中已有 {item}"),
                    false => say!("{item} was not in {name}", "{name:#}中没有 {item}"),
                }
            }
            Fact::Compared { left, relation, right } => self.comparison(left, *relation, right),
            Fact::Repeated { item, .. } => {
                let item = self.item(item);
                say!("{item} occurred more than once", "{item} 出现了不止一次")
            }
            Fact::Unsorted { field, .. } => {
                let name = self.own(field);
                say!("{name} was out of order", "{name:#}是乱序的")
            }
        }
    }

    fn past_state(&self, term: &Term) -> Text {
        let name = self.own(term);
        let value = self.value(&term.value);
        match (&term.value, term.place().and_then(|place| Predicate::of(&self.path(place)))) {
            (Recorded::Bool(true), Some(Predicate::Is(state))) => say!("it was {state}", "{name:#}为 {value}"),
            (Recorded::Bool(false), Some(Predicate::Is(state))) => say!("it was not {state}", "{name:#}为 {value}"),
            (empty, _)
                if is_empty(empty)
                    && let Some(plural) = name.en.strip_prefix("its ").filter(|noun| !noun.starts_with('“')) =>
            {
                say!("it had no {plural}", "{name:#}为空")
            }
            (empty, _) if is_empty(empty) => say!("{name} was empty", "{name:#}为空"),
            _ => say!("{name} was {value}", "{name:#}为 {value}"),
        }
    }

    fn comparison(&self, left: &Term, relation: Relation, right: &Term) -> Text {
        let value = self.value(&left.value);
        let looks_equal = value == self.value(&right.value);
        let other = if looks_equal && right.name != Name::None { self.own(right) } else { self.valued(right) };
        let just = if looks_equal { Text::new("just ", "略") } else { Text::NONE };

        let relation = match (relation, &left.value) {
            (Relation::Equal, _) => Text::new("equal to", "等于"),
            (Relation::Different, _) => Text::new("different from", "不等于"),
            (Relation::Below, Recorded::Time(_)) => say!("{just}before", "{just:#}早于"),
            (Relation::Above, Recorded::Time(_)) => say!("{just}after", "{just:#}晚于"),
            (Relation::Below, Recorded::Duration(_)) => say!("{just}under", "{just:#}短于"),
            (Relation::Above, Recorded::Duration(_)) => say!("{just}over", "{just:#}超过"),
            (Relation::Below, _) => say!("{just}below", "{just:#}小于"),
            (Relation::Above, _) => say!("{just}above", "{just:#}大于"),
        };
        match &left.name {
            Name::Count(inner) => {
                let name = self.own(inner);
                let entries = if value == "1" { "entry" } else { "entries" };
                say!("{name} had {value} {entries}, {relation} {other}", "{name:#}有 {value} 项，{relation:#}{other:#}")
            }
            Name::Clock => {
                say!("its clock read {value}, {relation} {other}", "它的时钟为 {value}，{relation:#}{other:#}")
            }
            Name::Age(_) => say!(
                "{value} had passed on its clock, {relation} {other}",
                "按它的时钟已过去 {value}，{relation:#}{other:#}"
            ),
            _ => {
                let own = self.valued(left);
                say!("{own} was {relation} {other}", "{own:#}{relation:#}{other:#}")
            }
        }
    }

    /// "token 1", "its “fence” (2)".
    fn valued(&self, term: &Term) -> Text {
        let value = self.value(&term.value);
        let name = self.own(term);
        match &term.name {
            Name::None => same(&value),
            Name::Variable(name) if is_noun(name) && matches!(term.value, Recorded::Int(_)) => {
                same(&format!("{name} {value}"))
            }
            Name::Variable(name) if name.contains(' ') => say!("{name} ({value})", "{name}（{value}）"),
            _ => say!("{name} ({value})", "{name:#}（{value}）"),
        }
    }

    /// From the point of view of the node that has evaluated it.
    fn own(&self, term: &Term) -> Text {
        match &term.name {
            Name::Field(Place { field, keys, .. }) if keys[..] == [Recorded::Int(-1)] => {
                say!("the last in “{field}”", "{field} 的最后一项")
            }
            Name::Field(place) => {
                let path = self.path(place);
                let noun = if elements(&term.value).is_some() { container(&path) } else { format!("its “{path}”") };
                say!("{noun}", "{path}")
            }
            Name::Variable(name) => say!("“{name}”", "{name}"),
            Name::Constant(name) => same(name),
            Name::Count(inner) => {
                let inner = self.own(inner);
                say!("the size of {inner}", "{inner:#}的长度")
            }
            Name::Total(inner) => {
                let inner = self.own(inner);
                say!("the total of {inner}", "{inner:#}的总和")
            }
            Name::Clock => Text::new("its clock", "它的时钟"),
            Name::Age(_) => Text::new("the elapsed time", "经过的时间"),
            Name::None => Text::new("the value", "该值"),
        }
    }
}
