//! The legend: the picture's marks, drawn with the picture's own classes, and the messages of this run.

use crate::ui::context::AppProps;
use faultline_scenario::link::Picture;
use faultline_sim::sorted::SortedSet;
use faultline_text::Text;
use yew::prelude::*;

/// The classes and the outline of a path in a 44 × 18 sample.
type Path = (&'static str, &'static str);

const SHAFT: &str = "M1 9h35";
const TIP: &str = "M43 9 34 5v8z";
const BAND: &str = "M5 2h34a4 4 0 0 1 4 4v6a4 4 0 0 1-4 4H5a4 4 0 0 1-4-4V6a4 4 0 0 1 4-4z";
const ARC: &str = "M22 2a7 7 0 1 1-7 7";
const HATCH: &str = "M3 14 15 2M10 16 24 2M19 16 33 2M28 16 41 3";

/// The paths of a sample, and its name.
type Mark = (&'static [Path], Text);

/// The messages of Steps and the timeline.
static ARROWS: [Mark; 3] = [
    (&[("arrow request shaft", SHAFT), ("arrow request tip", TIP)], Text::new("Request", "请求")),
    (&[("arrow reply shaft", SHAFT), ("arrow reply tip", TIP)], Text::new("Response", "响应")),
    (
        &[("arrow request shaft", SHAFT), ("arrow request cross", "M32 4l10 10M32 14 42 4")],
        Text::new("Dropped message", "消息丢失"),
    ),
];

/// The marks that every picture has.
static SHARED: [Mark; 6] = [
    (&[("band held", BAND)], Text::new("Holds a lock, a lease or a reservation", "持有锁、租约或预留资源")),
    (&[("band leader", BAND)], Text::new("Leader", "Leader 或主节点")),
    (&[("band waiting", BAND)], Text::new("Waiting", "等待中")),
    (&[("band belief", BAND)], Text::new("Acts on stale state", "基于过期状态执行操作")),
    (&[("band wrong", BAND)], Text::new("Stale, lost or duplicated data", "旧值、丢失或重复的数据")),
    (&[("wall partition", "M1 9l6-4 6 8 6-8 6 8 6-8 6 8 6-4")], Text::new("Network partition", "网络分区")),
];

static STEPS: [Mark; 3] = [
    (
        &[("arrow culprit shaft", SHAFT), ("arrow culprit tip", TIP)],
        Text::new("Causes the violation", "导致性质不成立的消息"),
    ),
    (&[("arrow request shaft", "M1 4h21"), ("flight", "M22 4v14")], Text::new("Message in flight", "在途消息")),
    (&[("stem dead", "M22 0v18")], Text::new("The node is down", "节点已宕机")),
];

static TIMELINE: [Mark; 5] = [
    (&[("band value", BAND)], Text::new("Stored value or outcome", "存储的值或结果")),
    (&[("outage hatch", HATCH), ("outage border", BAND)], Text::new("Paused or crashed", "停顿或宕机")),
    (&[("timer hollow", "M22 3l6 6-6 6-6-6z")], Text::new("A timer fires", "定时器触发")),
    (
        &[("fold zigzag", "M2 16 8 2l6 14 6-14 6 14 6-14 6 14")],
        Text::new("Repeated messages, collapsed", "折叠的重复消息"),
    ),
    (
        &[("lifeline line", "M0 9h20M24 9h20"), ("gap strokes", "M18 14l4-10M22 14l4-10")],
        Text::new("Idle time, collapsed", "折叠的空闲时间"),
    ),
];

static LIVE: [Mark; 3] = [
    (&[("dial of-timer", ARC)], Text::new("Time until the node's next timer fires", "距节点下一个定时器触发的时间")),
    (&[("dial of-lease", ARC)], Text::new("Time until a lease expires", "租约的剩余时间")),
    (&[("stem dead", "M1 9h42")], Text::new("These nodes have exchanged messages", "两个节点近期有消息往来")),
];

#[component]
pub fn Legend(AppProps { app }: &AppProps) -> Html {
    let run = &app.state.player.run;
    let kinds = use_memo(run.clone(), |run| {
        run.trace.messages.iter().map(|message| message.name.kind).collect::<SortedSet<&'static str>>()
    });
    let terms = run.scenario.protocol.terms().iter().filter(|term| kinds.contains(&term.kind));
    let (arrows, own): (&[Mark], &[Mark]) = match app.state.diagram() {
        Picture::Timeline => (&ARROWS, &TIMELINE),
        Picture::Live => (&[], &LIVE),
        _ => (&ARROWS, &STEPS),
    };
    let mark = |(paths, name): &Mark| {
        html! {
            <li>
                <svg class="paper" width="44" height="18" aria-hidden="true">
                    { for paths.iter().map(|&(class, d)| html! { <path {class} {d} /> }) }
                </svg>
                { app.text(name) }
            </li>
        }
    };
    html! {
        <>
            <ul class="legend-marks">{ for arrows.iter().chain(&SHARED).chain(own).map(mark) }</ul>
            <dl class="legend-terms">
                { for terms.map(|term| html! {
                    <><dt>{ app.text(&term.label) }</dt><dd>{ app.text(&term.gloss) }</dd></>
                }) }
            </dl>
        </>
    }
}
