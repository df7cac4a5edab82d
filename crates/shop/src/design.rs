//! A design of the shop under a load, and its link: `1/shop?load=1000&on=index,cache&database=2000`.

use super::{Assumptions, FIELDS, Field, Layout, Technique};
use faultline_link::parsing::{InputSlice, ParseError, Read, nearest};
use faultline_link::{Address, Route, migration};
use faultline_text::Text;
use faultline_text::say;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Link keys that only affect presentation.
const PRESENTATION_KEYS: [&str; 3] = ["lang", "theme", "embed"];

/// The incoming traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Load {
    /// Requests per second, from 1 to [`Load::MOST`].
    Steady(u32),
    /// A flash sale: 1,000 requests/s, plus 10,000 buyers within one second.
    Sale,
}

impl Load {
    /// Caps a ten-second run at a million requests.
    pub(crate) const MOST: u32 = 100_000;
    /// The page's presets, in the order in which it suggests them.
    pub const OFFERED: [Load; 5] =
        [Load::Steady(10), Load::Steady(100), Load::Steady(1_000), Load::Steady(10_000), Load::Sale];
    const DEFAULT: Load = Load::Steady(100);

    /// Requests per second, excluding the buyers of a sale.
    pub fn rate(self) -> u32 {
        match self {
            Load::Steady(rate) => rate,
            Load::Sale => 1_000,
        }
    }

    /// The next preset.
    pub fn next(self) -> Option<Load> {
        let Load::Steady(rate) = self else { return None };
        Load::OFFERED.into_iter().find(|offered| *offered == Load::Sale || offered.rate() > rate)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Design {
    pub load: Load,
    /// Each at most once, in the order in which they were switched on.
    pub techniques: Vec<Technique>,
    pub assumptions: Assumptions,
}

impl Default for Design {
    fn default() -> Design {
        Design { load: Load::DEFAULT, techniques: Vec::new(), assumptions: Assumptions::default() }
    }
}

impl Design {
    /// Parses a link to the shop.
    ///
    /// # Errors
    /// The first parameter that is unknown or out of range.
    pub fn read(text: &str) -> Read<Design> {
        Address::read_located(text, |address| {
            let mut design = Design::default();
            for pair in address.pairs().filter(|pair| !PRESENTATION_KEYS.contains(&pair.key.text())) {
                design.set(pair.key, pair.value)?;
            }
            design.validated(address.query())
        })
    }

    /// A copy with the user's input applied to the field with this link key.
    ///
    /// # Errors
    /// If the value would be invalid in a link.
    pub fn with_typed(&self, key: &str, typed: &str) -> Read<Design> {
        let digits: String = typed.chars().filter_map(normalise_digit).collect();
        let mut design = self.with_order_counts_pinned();
        design.set(InputSlice::of(key), InputSlice::of(&digits))?;
        design.validated(InputSlice::of(typed))
    }

    /// A copy with another capacity or machine count, which must be in the field's range.
    pub(super) fn with_value(&self, field: &Field, value: u32) -> Design {
        let mut design = self.with_order_counts_pinned();
        field.set(&mut design.assumptions, value);
        design.assumptions.normalise();
        design
    }

    /// In a link, `servers` and `copies` apply to the order tiers too. An edit must change only one tier.
    fn with_order_counts_pinned(&self) -> Design {
        let mut assumptions = self.assumptions;
        if self.has(Technique::Split) {
            assumptions.order_servers.get_or_insert(assumptions.servers);
        }
        if self.has(Technique::Copies) && Layout(self).has_two_databases() {
            assumptions.order_copies.get_or_insert(assumptions.copies);
        }
        Design { assumptions, ..self.clone() }
    }

    pub fn has(&self, technique: Technique) -> bool {
        self.techniques.contains(&technique)
    }

    /// A copy with one technique toggled.
    #[must_use]
    pub fn toggled(&self, technique: Technique) -> Design {
        let others = self.techniques.iter().copied().filter(|other| *other != technique);
        Design { techniques: others.chain((!self.has(technique)).then_some(technique)).collect(), ..*self }
    }

    /// A copy with only this many of its first techniques.
    #[must_use]
    pub fn beginning(&self, techniques: usize) -> Design {
        Design { techniques: self.techniques.iter().copied().take(techniques).collect(), ..*self }
    }

    #[must_use]
    pub fn under(&self, load: Load) -> Design {
        Design { load, ..self.clone() }
    }

    fn set(&mut self, key: InputSlice, value: InputSlice) -> Read<()> {
        match key.text() {
            "load" if value.text() == "sale" => self.load = Load::Sale,
            "load" => self.load = Load::Steady(value.number(1, Load::MOST.into())? as u32),
            "on" => {
                for named in value.split_all(',').filter(|named| !named.text().is_empty()) {
                    let key = migration::key(named.text(), Technique::ALL.map(Technique::key).into_iter());
                    let known = Technique::ALL.into_iter().find(|technique| Some(technique.key()) == key);
                    let technique = known.ok_or_else(|| unknown(named, &Technique::ALL.map(Technique::key)))?;
                    self.techniques.extend((!self.has(technique)).then_some(technique));
                }
            }
            other => {
                let keys: Vec<&str> = ["load", "on"].into_iter().chain(FIELDS.iter().map(|field| field.key)).collect();
                let field = migration::key(other, keys.iter().copied())
                    .and_then(Field::with_key)
                    .ok_or_else(|| unknown(key, &keys))?;
                field.set(&mut self.assumptions, value.number(field.least.into(), field.most.into())? as u32);
            }
        }
        Ok(())
    }

    fn validated(mut self, input: InputSlice) -> Read<Design> {
        self.assumptions.normalise();
        if self.assumptions.pages().is_some() {
            return Ok(self);
        }
        Err(input.bad(
            Text::new("the request mix exceeds 100%", "各类请求的比例之和超过 100%"),
            Text::new(
                "Searches, order-history reads and new orders must add up to at most 100",
                "搜索、订单查询和下单之和最多为 100",
            ),
        ))
    }
}

/// Converts a full-width digit to ASCII, and drops separators.
fn normalise_digit(letter: char) -> Option<char> {
    match letter {
        ',' | '，' | '_' | ' ' | '%' => None,
        '０'..='９' => char::from_digit(u32::from(letter) - u32::from('０'), 10),
        _ => Some(letter),
    }
}

fn unknown(word: InputSlice, known: &[&str]) -> Box<ParseError> {
    let all = known.join(", ");
    let bad = word.bad(
        Text::new("unknown name in a shop link", "商店链接中有未知的名称"),
        say!("Expected one of {all}", "可选值：{all}"),
    );
    match nearest(word.text(), known.iter().copied()) {
        Some(meant) => bad.meaning(meant),
        None => bad,
    }
}

/// Its link, which omits default values.
impl fmt::Display for Design {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parameters = Vec::new();
        match self.load {
            Load::DEFAULT => {}
            Load::Steady(rate) => parameters.push(format!("load={rate}")),
            Load::Sale => parameters.push("load=sale".to_owned()),
        }
        if !self.techniques.is_empty() {
            let keys: Vec<&str> = self.techniques.iter().map(|technique| technique.key()).collect();
            parameters.push(format!("on={}", keys.join(",")));
        }
        let changed = FIELDS.iter().filter(|field| !field.is_default(self.assumptions));
        parameters.extend(changed.map(|field| format!("{}={}", field.key, field.get(self.assumptions))));
        write!(formatter, "{}{}{}", Route::Shop, if parameters.is_empty() { "" } else { "?" }, parameters.join("&"))
    }
}
