//! What the picture says about its keys. Numbers are shortened so that a reader can check them by hand.

use super::super::canvas::{Canvas, Headline};
use super::{Lookup, Placed, newly_unreachable};
use faultline_protocol::card::literal;
use faultline_sim::show::{HashRing, Owner, RingChange};
use faultline_text::{Text, say};

/// A typed key is cut after so many characters.
const LABEL_MAX: usize = 12;

pub(super) fn same(text: String) -> Text {
    literal(text)
}

pub(super) fn percent(millionths: u32) -> Text {
    literal(format_args!("{}%", (millionths + 5_000) / 10_000))
}

pub(super) fn keys(count: usize) -> Text {
    if count == 1 { Text::new("1 key", "1 个 key") } else { say!("{count} keys", "{count} 个 key") }
}

/// Why an owner gets no keys, if it gets none.
pub(super) fn absence(owner: &Owner) -> Option<Text> {
    match owner {
        Owner { available: false, .. } => Some(Text::new("out", "不可用")),
        Owner { full: true, .. } => Some(Text::new("full", "已满")),
        _ => None,
    }
}

/// A multiple of every possible number of servers, so that a hash modulo this has the same remainders as the whole hash.
pub(super) fn modulus(ring: &HashRing) -> u64 {
    let mut modulus = 360;
    for count in 1..=ring.owners.len() as u64 {
        modulus *= (1..=count).find(|factor| modulus * factor % count == 0).unwrap_or(count);
    }
    modulus
}

pub(super) fn cut(label: &str) -> String {
    let kept: String = label.chars().take(LABEL_MAX).collect();
    if kept.len() < label.len() { kept + "…" } else { kept }
}

/// "ann · 118"
pub(super) fn labelled(ring: &HashRing, label: &str, hash: Option<u64>) -> String {
    hash.map_or_else(|| cut(label), |hash| format!("{} · {}", cut(label), hash % modulus(ring)))
}

/// Two positions in degrees, with as many decimals as tell them apart.
fn degrees(positions: [u64; 2]) -> [String; 2] {
    let written = |decimals: u32| {
        let unit = 10u128.pow(decimals);
        positions.map(|position| {
            let units = (u128::from(position) * 360 * unit) >> 64;
            let fraction = (unit + units % unit).to_string();
            format!("{}{}{}°", units / unit, if decimals > 0 { "." } else { "" }, &fraction[1..])
        })
    };
    (0..3).map(written).find(|[one, other]| one != other).unwrap_or_else(|| written(3))
}

/// A headline, and the line below it in a long and a short wording.
pub(super) type Heading = (Headline, [Text; 2]);

fn in_one_wording(text: Text) -> [Text; 2] {
    [text.clone(), text]
}

pub(super) fn spoken((headline, [line, _]): Heading) -> Text {
    let headline = headline.sentence();
    if line == Text::NONE {
        say!("{headline}.", "{headline:#}。")
    } else {
        say!("{headline}. {line}.", "{headline:#}。{line:#}。")
    }
}

/// How many fair shares the busiest server has: "1.3×".
pub(super) fn busiest(Placed { ring, placement, .. }: Placed) -> Option<String> {
    let tenths = (placement.evenness_of_ring(ring)?.most + 50) / 100;
    Some(format!("{}.{}×", tenths / 10, tenths % 10))
}

pub(super) fn of_balance(placed: Placed) -> Option<Text> {
    let factor = busiest(placed)?;
    Some(say!("The busiest server has {factor} the fair share.", "最忙的服务器是平均份额的 {factor}。"))
}

/// An owner that has stopped, and the keys that still go to it.
fn of_outage(canvas: &Canvas, Placed { ring, placement, .. }: Placed, index: usize) -> Heading {
    let owner = &ring.owners[index];
    let rest = if owner.outage.is_some_and(|outage| outage.is_pause) {
        [Text::new("is paused, but is still in the pool", "已暂停，但尚未被摘除"), Text::new("is paused", "已暂停")]
    } else {
        [Text::new("has crashed, but is still in the pool", "已宕机，但尚未被摘除"), Text::new("has crashed", "已宕机")]
    };

    let own = keys(placement.shares.get(index).map_or(0, |share| share.keys as usize));
    let line = [
        say!("It keeps its {own} until the balancer marks it down", "被负载均衡器摘除之前，{own:#}仍归它"),
        say!("It keeps its {own} until it is marked down", "被摘除之前，{own:#}仍归它"),
    ];
    (Headline { strong: canvas.name(owner.node), class: "", rest }, line)
}

/// The latest news: an outage, or the keys that the last change has moved.
pub(super) fn of_placement(canvas: &Canvas, placed @ Placed { ring, keys: all, placement }: Placed) -> Heading {
    if let Some(index) = newly_unreachable(ring) {
        return of_outage(canvas, placed, index);
    }

    let count = ring.owners.iter().filter(|owner| owner.available).count();
    let total = placement.now.len();
    let Some(moved) = placement.moved(ring).map(|moved| moved.keys) else {
        let rule = if ring.owners.iter().any(|owner| owner.full) {
            Text::new("Full servers are skipped", "跳过已满的服务器")
        } else if !placement.arcs.is_empty() {
            Text::new("A key belongs to the next server clockwise", "key 归顺时针方向的下一台服务器")
        } else if all.hashes.is_empty() {
            Text::NONE
        } else {
            say!("A key belongs to the server for its hash mod {count}", "按哈希值对 {count} 取模的余数选服务器")
        };
        let servers = if count == 1 {
            Text::new("1 server", "1 台服务器")
        } else {
            say!("{count} servers", "{count} 台服务器")
        };
        return (Headline::of(servers, "", Text::NONE), in_one_wording(rule));
    };

    let brief = Text::new("moved", "迁移");
    let mut changed = ring.owners.iter().filter(|owner| owner.available != owner.was_available);
    let cause = match (changed.next(), changed.next()) {
        (Some(owner), None) => {
            let name = canvas.name(owner.node);
            match (ring.change == Some(RingChange::Health), owner.available) {
                (false, true) => say!("moved when {name} joined", "因{name:#}加入而迁移"),
                (false, false) => say!("moved when {name} left", "因{name:#}离开而迁移"),
                (true, true) => say!("moved when {name} came back", "因{name:#}恢复而迁移"),
                (true, false) => say!("moved when {name} was marked down", "因{name:#}被摘除而迁移"),
            }
        }
        _ => brief.clone(),
    };
    let exact = placement.moved_millionths.map(percent);
    let exact = exact
        .map_or(Text::NONE, |share| say!("{share} of all possible keys move", "全部可能的 key 中有 {share} 需要迁移"));
    let strong = say!("{moved} of {total} keys", "{moved} / {total} 个 key");
    (Headline { strong, class: "", rest: [cause, brief] }, in_one_wording(exact))
}

/// Whose a key is, and how that is worked out. An angle and a remainder are two ways to shorten one hash, so neither is
/// called the hash.
pub(super) fn of_lookup(canvas: &Canvas, ring: &HashRing, lookup: &Lookup) -> Heading {
    let name = ring.owners.get(usize::from(lookup.owner)).map_or(Text::NONE, |owner| canvas.name(owner.node));
    let key = cut(&lookup.label);
    let working = match (lookup.walk, lookup.hash) {
        (Some(walk), _) => {
            let [from, to] = degrees(walk);
            [
                say!(
                    "Its hash, scaled to a circle, is at {from}. Go clockwise to {to}",
                    "哈希值按比例映射到圆周上的 {from}，顺时针走到 {to}"
                ),
                say!("It lands at {from}. Go clockwise to {to}", "落在圆周的 {from}，顺时针走到 {to}"),
            ]
        }
        (_, Some(hash)) => {
            let count = ring.owners.iter().filter(|owner| owner.available).count().max(1) as u64;
            let modulus = modulus(ring);
            let short = hash % modulus;
            let remainder = short % count;
            in_one_wording(say!(
                "hash mod {modulus} = {short}, and {short} mod {count} = {remainder}",
                "hash mod {modulus} = {short}，{short} mod {count} = {remainder}"
            ))
        }
        _ => in_one_wording(Text::NONE),
    };
    (Headline::of(name, "", say!("has “{key}”", "负责“{key}”")), working)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::trace::NodeId;

    #[test]
    fn a_shortened_hash_has_the_remainder_of_the_whole() {
        for count in 1..=13u8 {
            let owner = |node| Owner {
                node: NodeId(node),
                available: true,
                was_available: true,
                weight: 1,
                full: false,
                outage: None,
            };
            let ring = HashRing { title: Text::NONE, owners: (0..count).map(owner).collect(), change: None, seed: 1 };
            assert!((1..=count).all(|servers| modulus(&ring).is_multiple_of(servers.into())), "{count}");
            assert!(count > 6 || modulus(&ring) == 360);
        }
    }

    #[test]
    fn close_positions_get_decimals() {
        let degree = u64::MAX / 360 + 1;
        assert_eq!(degrees([86 * degree, 175 * degree]), ["86°", "175°"]);
        assert_eq!(degrees([degree, degree + degree / 16]), ["1.00°", "1.06°"]);
    }
}
