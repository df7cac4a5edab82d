//! The list of keyboard shortcuts and touch gestures.

use crate::ui::context::AppProps;
use crate::ui::environment;
use faultline_state::words;
use faultline_text::Text;
use yew::prelude::*;

const KEYS: [(&[&str], Text); 14] = [
    (&["←", "→"], Text::new("previous event, next event", "上一个、下一个事件")),
    (&["Shift ←", "Shift →"], Text::new("previous key step, next key step", "上一个、下一个关键步骤")),
    (&["↑", "↓"], Text::new("select the node above or below", "选择上方、下方的节点")),
    (&["Space"], Text::new("play, pause", "播放、暂停")),
    (&["Home", "End"], Text::new("go to the start, the end", "跳到开头、结尾")),
    (&["Enter"], Text::new("inject a fault into the selection", "对选中的对象注入故障")),
    (
        &["↑", "↓", "Enter", "Esc"],
        Text::new("in the fault menu: select, apply, close", "在故障菜单中：选择、应用、关闭"),
    ),
    (&["u", "Ctrl Z"], Text::new("undo", "撤销")),
    (&["r", "Ctrl Y"], Text::new("redo", "重做")),
    (&["Ctrl wheel"], Text::new("zoom", "缩放")),
    (&["drag"], Text::new("along a lifeline: inject a pause or a crash", "沿生命线拖动：注入一段时间的停顿或宕机")),
    (&["drag"], Text::new("across lifelines: a partition", "横跨生命线拖动：注入网络分区")),
    (&["f"], Text::new("present full screen, step by step", "全屏逐步讲解")),
    (&["?"], Text::new("show this help", "显示帮助")),
];

const TOUCHES: [(&[&str], Text); 5] = [
    (&["tap"], Text::new("an arrow or a lifeline: inject a fault", "箭头或生命线：注入故障")),
    (&["tap"], Text::new("a node's card: its full state and its faults", "节点卡片：查看完整状态、注入故障")),
    (&["pinch"], Text::new("zoom", "缩放")),
    (
        &["drag"],
        Text::new(
            "along a lifeline, with Break on: a pause or an outage",
            "打开“注入故障”后沿生命线拖动：注入一段时间的停顿或宕机",
        ),
    ),
    (
        &["drag"],
        Text::new(
            "across lifelines in Break mode to inject a partition",
            "打开“注入故障”后横跨生命线拖动：注入网络分区",
        ),
    ),
];

/// The localised name of a key or gesture.
fn named(key: &'static str) -> Text {
    match key {
        "Space" => Text::new("Space", "空格"),
        "Enter" => Text::new("Enter", "回车"),
        "Ctrl wheel" => Text::new("Ctrl wheel", "Ctrl + 滚轮"),
        "drag" => Text::new("drag", "拖动"),
        "tap" => Text::new("tap", "点按"),
        "pinch" => Text::new("pinch", "双指开合"),
        _ => Text::same(key),
    }
}

/// The keys, or the gestures on a touch screen.
#[component]
pub fn Shortcuts(AppProps { app }: &AppProps) -> Html {
    let is_touch = environment::matches("(pointer: coarse)");
    let entries = if is_touch { &TOUCHES[..] } else { &KEYS[..] };
    html! {
        <>
            if !is_touch { <p class="muted small">{ app.text(&words::KEYS_HINT) }</p> }
            <dl class="keys">
                { for entries.iter().map(|(keys, action)| html! {
                    <>
                        <dt>{ for keys.iter().map(|key| html! { <kbd>{ app.text(&named(key)) }</kbd> }) }</dt>
                        <dd>{ app.text(action) }</dd>
                    </>
                }) }
            </dl>
        </>
    }
}
