//! A state machine as a row of boxes with the transitions between them. The current state is filled.

use super::{CENTRED, arrow};
use crate::flow::Area;
use crate::panel::canvas::{Canvas, STRONG};
use crate::svg::{self, Style};
use faultline_sim::show::MachineState;
use faultline_text::say;

const GAP_PX: f64 = 14.0;
const HEIGHT_PX: f64 = 35.0;
/// The least and the greatest distance from one box to the next.
const PITCH_PX: (f64, f64) = (56.0, 150.0);
/// The room for the number of states that do not fit.
const MORE_PX: f64 = 24.0;

pub(super) fn draw(canvas: &mut Canvas, area: Area, states: &[MachineState]) {
    let fitting = |room: f64| (((room + GAP_PX) / PITCH_PX.0) as usize).max(1);
    let room = area.width - if states.len() > fitting(area.width) { MORE_PX } else { 0.0 };
    let count = states.len().min(fitting(room));
    let current = states.iter().position(|state| state.is_current);
    let first = current.unwrap_or(0).saturating_sub(count / 2).min(states.len() - count);
    let shown = first..first + count;
    let pitch = ((room + GAP_PX) / count.max(1) as f64).min(PITCH_PX.1);
    let place = |index: usize| Area {
        x: area.x + pitch * (index - first) as f64,
        width: pitch - GAP_PX,
        height: HEIGHT_PX,
        ..area
    };
    for index in shown.clone() {
        let MachineState { name, note, is_current, next } = &states[index];
        let own = place(index);
        let class = if *is_current { "current" } else { "idle" };
        svg::rect(&mut canvas.svg, &format!("state {class}"), own, 8.0);
        let x = own.x + own.width / 2.0;
        let room = own.width - 4.0;
        let classes = ["name small", "tiny"].map(|font| format!("{font} middle {class}"));
        let baseline = own.y + if note.is_some() { 15.0 } else { 22.0 };
        canvas.say(Style { class: &classes[0], ..STRONG }, (x, baseline), name, room);
        if *is_current {
            canvas.description.push(say!("current state", "当前状态").in_language(canvas.language).to_owned());
        }
        if let Some(note) = note {
            canvas.say(Style { class: &classes[1], ..CENTRED }, (x, own.y + 29.0), note, room);
        }
        for next in next.iter().map(|next| usize::from(*next)).filter(|next| shown.contains(next) && *next != index) {
            transition(canvas, own, place(next), next.abs_diff(index) == 1);
        }
    }
    if count < states.len() {
        let more = states.len() - count;
        let point = (area.x + area.width - MORE_PX / 2.0, area.y + 22.0);
        canvas.say(CENTRED, point, &say!("+{more}", "+{more}"), MORE_PX - 2.0);
    }
}

/// Straight between neighbours, and otherwise below the boxes. Forward and backward arrows keep apart.
fn transition(canvas: &mut Canvas, from: Area, to: Area, is_adjacent: bool) {
    let side = if from.x < to.x { 1.0 } else { -1.0 };
    let middle = |area: Area| area.x + area.width / 2.0;
    if is_adjacent {
        let reach = side * (from.width / 2.0 + 1.5);
        let y = from.y + HEIGHT_PX / 2.0 - side * 5.0;
        return arrow(canvas, &[(middle(from) + reach, y), (middle(to) - reach, y)]);
    }
    let start = middle(from) + side * 5.0;
    let end = middle(to) + side * 5.0;
    let bottom = from.y + HEIGHT_PX + 1.0;
    let low = bottom + 7.0 - side * 1.5;
    arrow(canvas, &[(start, bottom), (start, low), (end, low), (end, bottom)]);
}
