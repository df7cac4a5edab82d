//! A bucket with a coin for each token, or with a level if they are too many.

use crate::flow::Area;
use crate::panel::canvas::{Canvas, MUTED, STRONG};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_sim::show::Bucket;
use faultline_text::say;

const WIDTH_PX: f64 = 46.0;
const COINS_MAX: f64 = 12.0;

/// A number of tokens, rounded towards zero to a tenth: 0.99 is not a token yet.
fn tokens(amount: i64, unit: i64) -> String {
    let tenths = i128::from(amount) * 10 / i128::from(unit);
    let sign = if tenths < 0 { "-" } else { "" };
    let whole = (tenths / 10).unsigned_abs() as u64;
    let rest = (tenths % 10).unsigned_abs() as u8;
    if rest == 0 { format!("{sign}{whole}") } else { format!("{sign}{whole}.{rest}") }
}

pub(super) fn draw(canvas: &mut Canvas, area: Area, bucket: &Bucket) {
    let unit = bucket.unit.max(1);
    let [held, capacity] = [bucket.tokens, bucket.capacity].map(|amount| (amount as f64 / unit as f64).max(0.0));
    let inside = Area { x: area.x + 5.0, y: area.y + 4.0, width: WIDTH_PX - 10.0, height: area.height - 10.0 };
    if capacity <= COINS_MAX {
        coins(canvas, inside, held.min(capacity), capacity.ceil() as u32);
    } else {
        let height = inside.height * (held / capacity).min(1.0);
        svg::rect(&mut canvas.svg, "held", Area { y: inside.y + inside.height - height, height, ..inside }, 2.0);
    }
    let mut outline = Path::default();
    let top = area.y + 2.0;
    let bottom = area.y + area.height - 4.0;
    outline.to(area.x, top).line(area.x + 4.0, bottom);
    outline.line(area.x + WIDTH_PX - 4.0, bottom).line(area.x + WIDTH_PX, top);
    svg::path(&mut canvas.svg, "edge", outline);

    let x = area.x + WIDTH_PX + 6.0;
    let room = area.width - WIDTH_PX - 6.0;
    let [count, capacity] = [bucket.tokens, bucket.capacity].map(|amount| tokens(amount, unit));
    let noun = if count == "1" { "token" } else { "tokens" };
    let style = if bucket.tokens < unit { Style { class: "name small waiting", ..STRONG } } else { STRONG };
    canvas.say(style, (x, area.y + 19.0), &say!("{count} {noun}", "{count} 个令牌"), room);
    canvas.say(MUTED, (x, area.y + 35.0), &say!("capacity {capacity}", "容量 {capacity}"), room);
}

/// From the bottom up. A token that is still being earned is a smaller coin in its place.
fn coins(canvas: &mut Canvas, area: Area, held: f64, places: u32) {
    let columns = match places {
        0..=4 => places.clamp(1, 2),
        5..=9 => 3,
        _ => 4,
    };
    let pitch = (area.width / f64::from(columns)).min(18.0);
    let left = area.x + (area.width - pitch * f64::from(columns)) / 2.0;
    for index in 0..places {
        let x = left + pitch * (f64::from(index % columns) + 0.5);
        let y = area.y + area.height - pitch * (f64::from(index / columns) + 0.5);
        let radius = pitch / 2.0 - 1.0;
        let share = (held - f64::from(index)).clamp(0.0, 1.0);
        let mut circle = |class, radius| {
            let mut path = Path::default();
            path.circle(x, y, radius);
            svg::path(&mut canvas.svg, class, path);
        };
        if share >= 1.0 {
            circle("held token", radius);
            continue;
        }
        circle("border", radius);
        if share > 0.0 {
            circle("item", radius * share);
        }
    }
}
