//! The parser for commands from the host page. Any site can embed the app, so malformed messages are ignored and all
//! sizes are bounded.

use faultline_scenario::link::{BYTES_MAX, Range};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_state::Theme;
use faultline_state::embedding::Order;
use js_sys::Reflect;
use wasm_bindgen::JsValue;

/// The protocol version, which every message carries as `faultline`.
pub const VERSION: f64 = 1.0;

/// The maximum length of a time string: `999999.999999s*10000` and some slack.
const TIME_LENGTH_MAX: u32 = 24;

pub fn read(data: &JsValue) -> Option<Order> {
    if !data.is_object() || field(data, "faultline")?.as_f64()? != VERSION {
        return None;
    }
    Some(match text(data, "do", 8)?.as_str() {
        "hello" => Order::Hello,
        "play" => Order::Play(range(data)?),
        "poster" => Order::Poster,
        "pause" => Order::Pause,
        "seek" => Order::Seek(text(data, "to", TIME_LENGTH_MAX)?.parse().ok()?),
        "step" => Order::SeekEvent(event(data)?),
        "load" => Order::Load(text(data, "link", BYTES_MAX as u32)?),
        "return" => Order::Return(text(data, "link", BYTES_MAX as u32)?),
        "theme" => Order::Theme(match text(data, "theme", 8)?.as_str() {
            "light" => Theme::Light,
            "dark" => Theme::Dark,
            "auto" => Theme::Auto,
            _ => return None,
        }),
        _ => return None,
    })
}

/// A time range. Either end may be omitted; the end must not precede the start.
fn range(data: &JsValue) -> Option<Range> {
    let range = Range { from: instant(data, "from")?, to: instant(data, "to")? };
    let backwards = range.from.zip(range.to).is_some_and(|(from, to)| from > to);
    (!backwards).then_some(range)
}

/// The event index for a one-based step number.
fn event(data: &JsValue) -> Option<EventIndex> {
    let number = field(data, "number")?.as_f64().filter(|number| number.fract() == 0.0)?;
    (number as EventIndex).checked_sub(1)
}

/// Messages are structured clones, so reading a field runs no foreign code.
fn field(data: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(data, &name.into()).ok()
}

/// A string field. One that exceeds the limit is rejected without being copied.
fn text(data: &JsValue, name: &str, length_max: u32) -> Option<String> {
    let text: js_sys::JsString = wasm_bindgen::JsCast::dyn_into(field(data, name)?).ok()?;
    (text.length() <= length_max).then(|| text.into())
}

/// A time in link notation: `Some(None)` if the field is omitted, `None` if it is invalid.
fn instant(data: &JsValue, name: &str) -> Option<Option<Instant>> {
    if field(data, name)?.is_undefined() {
        return Some(None);
    }
    text(data, name, TIME_LENGTH_MAX)?.parse().ok().map(Some)
}
