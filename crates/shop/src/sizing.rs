//! Sizing: the machine counts, or the machine capacity, that bring the bottleneck down to the target utilisation.

use super::{Design, Field, Findings, Layout, Load, TierKind, UTILISATION_TARGET_PERCENT, Usage};
use faultline_text::grouped;
use faultline_text::{Text, say};

/// A change of hardware that relieves the bottleneck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub design: Design,
    pub name: Text,
    /// What changes, with the numbers.
    pub changes: Text,
}

impl Findings {
    /// Scales out if the bottleneck can, and scales up only if no technique helps. None if the design has enough headroom, and
    /// for a sale, which is a burst to absorb and not a load to size for.
    pub fn remedy(&self) -> Option<Remedy> {
        let bottleneck = self.strained_tier().filter(|_| self.design.load != Load::Sale)?;
        scale_out(&self.design, bottleneck.tier)
            .or_else(|| scale_up(&self.design, bottleneck).filter(|_| self.no_technique_helps()))
    }
}

fn meets_target(design: &Design, tier: TierKind) -> bool {
    let usage = Layout(design).demand(tier);
    100 * usage.offered_total() <= UTILISATION_TARGET_PERCENT * usage.capacity
}

/// Gives every tier the fewest machines that meet the target; a tier that cannot meet it stays as it is.
fn scale_out(current: &Design, bottleneck: TierKind) -> Option<Remedy> {
    let tiers = Layout(current).tiers();
    // Primaries come first, because replicas are counted per primary.
    let design = tiers.iter().rev().fold(current.clone(), |design, tier| smallest(&design, *tier).unwrap_or(design));
    if !meets_target(&design, bottleneck) {
        return None;
    }
    let change = |tier: &TierKind| {
        let name = tier.name();
        let from = Layout(current).machines(*tier);
        let to = Layout(&design).machines(*tier);
        (from != to).then(|| say!("{name} {from} → {to}", "{name:#} {from} → {to}"))
    };
    let changes = tiers.iter().filter_map(change).reduce(|all, next| say!("{all}, {next}", "{all:#}，{next:#}"))?;
    Some(Remedy {
        design,
        name: Text::new("Scale out with more machines", "水平扩容，增加机器"),
        changes: say!(
            "Machines for at most {UTILISATION_TARGET_PERCENT}% utilisation: {changes}.",
            "要使利用率不超过 {UTILISATION_TARGET_PERCENT}%，所需机器数为：{changes:#}。"
        ),
    })
}

fn smallest(design: &Design, tier: TierKind) -> Option<Design> {
    let field = Layout(design).count_field(tier)?;
    (field.least..=field.most).map(|count| design.with_value(field, count)).find(|sized| meets_target(sized, tier))
}

fn scale_up(current: &Design, bottleneck: &Usage) -> Option<Remedy> {
    let tier = bottleneck.tier;
    let (key, machine) = match tier {
        TierKind::Servers(_) => ("server", Text::new("server", "服务器")),
        TierKind::Cache => ("cache", Text::new("cache server", "缓存服务器")),
        TierKind::Index => ("index", Text::new("search server", "搜索服务器")),
        TierKind::Queue => ("queue", Text::new("broker", "消息服务器")),
        TierKind::Database(_) | TierKind::Copies(_) => ("database", Text::new("database machine", "数据库")),
    };
    let field = Field::with_key(key)?;
    let machines = u64::from(Layout(current).machines(tier));
    let needed = (100 * bottleneck.offered_total()).div_ceil(UTILISATION_TARGET_PERCENT * machines);
    let capacity = u32::try_from(needed).ok().filter(|capacity| *capacity <= field.most)?;
    let name = tier.name();
    let unit = tier.unit();
    let from = grouped(field.get(current.assumptions).into());
    let to = grouped(needed);
    let count = Layout(current).count_field(tier);
    let why = if count.is_some_and(|count| current.with_value(count, count.most) != *current) {
        say!(
            "Even the most machines that this model allows are not enough for the {name}.",
            "即使机器数加到本模型的上限，{name:#}的容量也不够。"
        )
    } else {
        say!("In this model, the {name} cannot be scaled out any further.", "本模型中{name:#}已无法水平扩容。")
    };
    Some(Remedy {
        design: current.with_value(field, capacity),
        name: Text::new("Scale up to faster machines", "垂直扩容，换更快的机器"),
        changes: say!(
            "{why} Each {machine} must handle {to} {unit} instead of {from}.",
            "{why:#}每台{machine:#}的容量要从 {from} 提高到 {to} {unit:#}。"
        ),
    })
}
