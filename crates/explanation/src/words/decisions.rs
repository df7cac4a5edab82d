//! What a node does and why. The reasons are in the past tense, because the row's tags show the state afterwards.

use super::{Words, same};
use crate::deed::Deed;
use crate::english::{self, Predicate, container, is_noun, is_participle};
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
            Deed::Returns(value) | Deed::Sets(_, value) => self.quoted(value),
            Deed::Adds(_, value) | Deed::Removes(_, value) => same(&self.value(value)),
            _ => same(""),
        };
        let noun = deed.place().map_or(String::new(), |place| self.possession(place, None));
        let collection = container(&path);

        match deed {
            Deed::Raises => Text::new("raises an error", "抛出异常"),
            Deed::Stops => Text::new("goes no further", "不再继续"),
            Deed::Returns(_) => say!("returns {value}", "返回 {value}"),
            Deed::Sets(_, empty) if is_empty(empty) => say!("clears {noun}", "清空 {path}"),
            Deed::Sets(_, new) => match (new, Predicate::of(&path)) {
                (Recorded::Bool(flag), Some(predicate)) => {
                    let words = predicate.becoming(*flag);
                    say!("{words}", "把 {path} 设为 {value}")
                }
                _ => say!("sets {noun} to {value}", "把 {path} 设为 {value}"),
            },
            Deed::Adds(..) if is_participle(&path) => say!("marks {value} as {path}", "把 {value} 加入 {path}"),
            Deed::Adds(..) => say!("adds {value} to {collection}", "把 {value} 加入 {path}"),
            Deed::Removes(_, item) => match (item, english::singular(&path)) {
                (Recorded::Int(_), Some(one)) => say!("removes {one} {value}", "从 {path} 中删除 {value}"),
                _ => say!("removes {value} from {collection}", "从 {path} 中删除 {value}"),
            },
            Deed::Calls(method) => say!("calls {method}()", "调用 {method}()"),
            Deed::FallsBack(constant, default) => {
                let default =
                    self.valued(&Term { name: Name::Constant(constant.clone()), value: default.clone() }, None);
                say!("falls back to {default}", "降级使用{default:#}")
            }
        }
    }

    /// The same for an entry that a check of its age removes.
    pub fn expiry(&self, place: &Place, item: &Recorded) -> Text {
        let path = self.path(place);
        let value = self.value(item);
        let noun = match (english::singular(&path), item) {
            (Some(one), Recorded::Int(_)) => format!("{one} {value}"),
            (Some(one), _) if value.starts_with(&one) => value.clone(),
            (one, _) => format!("the {} for {value}", one.as_deref().unwrap_or("entry")),
        };
        say!("discards {noun}", "从 {path} 中删除 {value}")
    }

    /// It follows "because". That a field has a value goes without saying if another fact compares it.
    pub fn grounds(&self, facts: &[Fact]) -> Text {
        let has_more = facts.iter().any(|fact| matches!(fact, Fact::Compared { .. }));
        let news: Vec<&Fact> = facts.iter().filter(|fact| !has_more || matches!(fact, Fact::Compared { .. })).collect();
        let last = &news[news.len().saturating_sub(FACTS_MAX)..];

        let clauses = last.iter().map(|fact| self.ground(fact));
        clauses.reduce(|all, next| say!("{all} and {next}", "{all:#}，且{next:#}")).unwrap_or(Text::NONE)
    }

    /// "its highest token", "its entry for ann". A name such as `last` borrows the `noun` of what it is compared with.
    pub(super) fn possession(&self, place: &Place, noun: Option<&str>) -> String {
        let field = &place.field;
        match (&place.keys[..], noun) {
            ([Recorded::Int(-1)], _) => format!("the last {} in {}", noun.unwrap_or("one"), container(field)),
            ([key], _) => match noun.map(str::to_owned).or_else(|| english::singular(field)) {
                Some(one) => format!("the stored {one} for {}", self.value(key)),
                None => self.path(place),
            },
            ([], Some(noun)) if noun == field => format!("its current {noun}"),
            ([], Some(noun)) if english::is_modifier(field) => format!("its {field} {noun}"),
            ([], _) => english::phrase(field).map_or_else(|| format!("“{field}”"), |phrase| format!("its {phrase}")),
            _ => self.path(place),
        }
    }

    fn ground(&self, fact: &Fact) -> Text {
        if let Fact::Compared { left, relation: Relation::Below, right, is_strict } = fact
            && let Some(words) = self.shortfall(left, right, *is_strict)
        {
            return words;
        }

        match fact {
            Fact::Is(term) | Fact::Involves(term) => self.past_state(term),
            Fact::Member { item, collection, is_in } => self.past_membership(&self.item(item), collection, *is_in),
            Fact::Compared { left, relation, right, .. }
                if left.place().is_some() && noun(right).is_some() && !matches!(left.name, Name::Count(_)) =>
            {
                self.comparison(right, relation.reversed(), left)
            }
            Fact::Compared { left, relation, right, .. } => self.comparison(left, *relation, right),
            Fact::Repeated { item, .. } => {
                let item = self.item(item);
                say!("{item} occurred more than once", "{item} 出现了不止一次")
            }
        }
    }

    fn past_membership(&self, item: &str, collection: &Term, is_in: bool) -> Text {
        let name = self.own(collection, None);
        match collection.place().map(|place| self.path(place)).filter(|path| is_participle(path)) {
            Some(done) if is_in => say!("{item} was already marked as {done}", "{name:#}中已有 {item}"),
            Some(done) => say!("{item} had not been marked as {done}", "{name:#}中没有 {item}"),
            None if is_in => say!("{item} was already in {name}", "{name:#}中已有 {item}"),
            None => say!("{item} was not in {name}", "{name:#}中没有 {item}"),
        }
    }

    fn past_state(&self, term: &Term) -> Text {
        let name = self.own(term, None);
        let value = self.quoted(&term.value);
        match (&term.value, term.place().and_then(|place| Predicate::of(&self.path(place)))) {
            (Recorded::Bool(true), Some(Predicate::Is(state))) => say!("it was {state}", "{name:#}为 {value}"),
            (Recorded::Bool(false), Some(Predicate::Is(state))) => say!("it was not {state}", "{name:#}为 {value}"),
            (empty, _) if is_empty(empty) => match name.en.strip_prefix("its ") {
                Some(noun) => say!("it had no {noun}", "{name:#}为空"),
                None => say!("{name} was empty", "{name:#}为空"),
            },
            _ => say!("{name} was {value}", "{name:#}为 {value}"),
        }
    }

    /// A count that is too low.
    fn shortfall(&self, count: &Term, bound: &Term, is_strict: bool) -> Option<Text> {
        let (&Recorded::Int(value), &Recorded::Int(all)) = (&count.value, &bound.value) else { return None };
        let needed = all.checked_add(i64::from(!is_strict))?;

        Some(match (&count.name, &bound.name) {
            // `2 * votes > len(members)`
            (Name::Variable(formula), Name::Count(_)) => {
                let noun = formula.strip_prefix("2 * ").filter(|noun| ["acks", "votes"].contains(noun))?;
                let count = value / 2;
                say!("it had {count} of {all} {noun}", "{noun} 为 {count}，总数为 {all}")
            }
            (Name::Count(inner), _) => {
                let name = self.own(inner, None);
                say!(
                    "{name} had only {value} of the {needed} entries needed",
                    "{name:#}只有 {value} 项，不足 {needed} 项"
                )
            }
            _ => return None,
        })
    }

    fn comparison(&self, left: &Term, relation: Relation, right: &Term) -> Text {
        let value = self.value(&left.value);
        let looks_equal = value == self.value(&right.value);
        let other = if looks_equal && right.name != Name::None {
            self.own(right, noun(left))
        } else {
            self.valued(right, noun(left))
        };
        let just = if looks_equal { Text::new("just ", "略") } else { Text::NONE };

        let words = match (relation, &left.value) {
            (Relation::Equal, _) => Text::new("the same as", "等于"),
            (Relation::Different, _) => Text::new("not", "不等于"),
            (Relation::Below, Recorded::Time(_)) => say!("{just}before", "{just:#}早于"),
            (Relation::Above, Recorded::Time(_)) => say!("{just}after", "{just:#}晚于"),
            (Relation::Below, Recorded::Duration(_)) => say!("{just}under", "{just:#}短于"),
            (Relation::Above, Recorded::Duration(_)) => say!("{just}over", "{just:#}超过"),
            (Relation::Below, _) => Text::new("below", "小于"),
            (Relation::Above, _) => Text::new("above", "大于"),
        };
        match &left.name {
            Name::Clock if looks_equal && relation == Relation::Above => {
                say!("{other} had just passed", "刚过了{other:#}")
            }
            Name::Clock => say!("its clock read {value}, {words} {other}", "它的时钟为 {value}，{words:#}{other:#}"),
            Name::Age(since) if since.place().is_some() => say!(
                "the stored timestamp was {value} old by its clock, {words} {other}",
                "按它的时钟，距记录的时间戳已过去 {value}，{words:#}{other:#}"
            ),
            Name::Age(_) => {
                say!("{value} had passed on its clock, {words} {other}", "按它的时钟已过去 {value}，{words:#}{other:#}")
            }
            _ => {
                let own = self.valued(left, None);
                let verb = match relation {
                    Relation::Different => "did not match".to_owned(),
                    _ if left.place().is_some_and(|place| english::is_plural(&self.path(place)))
                        && !matches!(left.name, Name::Count(_) | Name::Total(_)) =>
                    {
                        format!("were {words}")
                    }
                    _ => format!("was {words}"),
                };
                say!("{own} {verb} {other}", "{own:#}{words:#}{other:#}")
            }
        }
    }

    /// "token 1", "its fence (2)".
    fn valued(&self, term: &Term, compared: Option<&str>) -> Text {
        let value = self.value(&term.value);
        let name = self.own(term, compared);
        match (&term.name, noun(term)) {
            (Name::None, _) => same(&value),
            (_, Some(noun)) if matches!(term.value, Recorded::Int(_)) => same(&format!("{noun} {value}")),
            _ => say!("{name} ({value})", "{name:#}（{value}）"),
        }
    }

    /// From the point of view of the node that has evaluated it.
    fn own(&self, term: &Term, compared: Option<&str>) -> Text {
        if let Name::Variable(name) | Name::Field(Place { field: name, .. }) = &term.name
            && matches!(term.value, Recorded::Time(_))
            && let Some(phrase) = english::phrase(&format!("{name}_at"))
        {
            return say!("the {phrase}", "{name}");
        }
        if let Name::Variable(name) | Name::Constant(name) = &term.name
            && let Some(phrase) = english::phrase(name)
        {
            return say!("the {phrase}", "{name}");
        }

        match &term.name {
            Name::Field(place) => {
                let path = self.path(place);
                let words =
                    if elements(&term.value).is_some() { container(&path) } else { self.possession(place, compared) };
                say!("{words}", "它的 {path}")
            }
            Name::Variable(name) if !name.contains(' ') => say!("“{name}”", "{name}"),
            Name::Constant(name) if name.contains(' ') => Text::new("the limit", "阈值"),
            Name::Variable(name) | Name::Constant(name) => same(name),
            Name::Count(inner) => {
                let inner = self.own(inner, None);
                say!("the size of {inner}", "{inner:#}的长度")
            }
            Name::Total(inner) => {
                let inner = self.own(inner, None);
                say!("the total of {inner}", "{inner:#}的总和")
            }
            Name::Clock => Text::new("its clock", "它的时钟"),
            Name::Age(_) => Text::new("the elapsed time", "经过的时间"),
            Name::None => Text::new("the value", "该值"),
        }
    }
}

/// The name of a variable, if it says what its value is.
fn noun(term: &Term) -> Option<&str> {
    if let Name::Variable(name) = &term.name {
        Some(&**name).filter(|name| is_noun(name) && !name.ends_with('s'))
    } else {
        None
    }
}
