//! The menu of a node, a link, a message or a tool. It stays inside the view, so an embed never grows or scrolls for it.

use super::toolbar::tool_id;
use super::{Message, Parts};
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use faultline_figure::live::{Choice, Countdown, Tool};
use faultline_picture::flow::Point;
use faultline_picture::flow::cards::value_text;
use faultline_picture::live::{Key, Sprite};
use faultline_picture::path::written;
use faultline_protocol::card::{Field, literal};
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_state::live::{Playback, words};
use faultline_text::Text;
use faultline_text::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgElement};
use yew::prelude::*;

const MARGIN_PX: f64 = 4.0;

pub(super) struct Menu {
    title: Text,
    /// A node's fields in full and its timer, or a remark on a message.
    details: Vec<Text>,
    choices: Vec<Choice>,
    /// Whether a choice without an input is the current value, and not an impossible one.
    is_setting: bool,
    anchor: Element,
    /// The point in the anchor that it belongs to, if not to all of it.
    offset: Option<Point>,
    element: NodeRef,
    is_shown: bool,
}

impl Menu {
    fn new(title: Text, details: Vec<Text>, choices: Vec<Choice>, anchor: Element) -> Menu {
        Menu {
            title,
            details,
            choices,
            is_setting: false,
            anchor,
            offset: None,
            element: NodeRef::default(),
            is_shown: false,
        }
    }

    pub fn of_tool(playback: &Playback, index: usize) -> Option<Menu> {
        let tool = playback.toolbar().tools.get(index)?;
        let menu =
            Menu::new(tool.name().clone(), Vec::new(), tool.choices().to_vec(), environment::element(&tool_id(index))?);
        Some(Menu { is_setting: matches!(tool, Tool::Select(..)), ..menu })
    }

    pub fn of_link(app: &AppContext, playback: &mut Playback, ends: [NodeId; 2], offset: Point) -> Option<Menu> {
        let [one, other] = ends.map(|node| app.state.player.run.topology.display_name(node));
        let title = say!("{one} ↔ {other}", "{} ↔ {}", one.zh, other.zh);
        let menu = Menu::new(title, Vec::new(), playback.controls().of_link(ends), environment::element(FLOW_ID)?);
        Some(Menu { offset: Some(offset), ..menu })
    }

    pub fn of_sprite(
        app: &AppContext,
        playback: &mut Playback,
        (sprite, element): (&Sprite, &SvgElement),
    ) -> Option<Menu> {
        let player = &app.state.player;
        let now = playback.now();

        let (title, details, choices) = match sprite.key {
            Key::Node(node) => {
                let fields = player.scene.cards.get(node.index()).into_iter().flat_map(|card| &card.fields);
                let timer =
                    playback.moment().countdowns.get(node.index())?.as_ref().map(|Countdown { name, to, .. }| {
                        let left = to.since(now).short();
                        say!("Timer ({name}): {left}", "定时器（{}）：{left}", name.zh)
                    });
                (
                    player.run.topology.display_name(node),
                    fields.map(|field| field_line(field, now)).chain(timer).collect(),
                    playback.controls().of_node(node),
                )
            }
            Key::Message(message) => {
                let remark = player.run.trace.messages.get(message as usize)?.connected.then_some(words::ON_CONNECTION);
                (
                    literal(sprite.description.as_ref()?),
                    Vec::from_iter(remark),
                    playback.controls().of_message(message, now),
                )
            }
            _ => return None,
        };
        Some(Menu::new(title, details, choices, element.clone().into()))
    }

    pub fn view(&self, parts: &Parts) -> Html {
        let app = parts.app;
        html! {
            <>
                <div class="live-backdrop" onclick={parts.on_click(Some(Message::Dismiss))} />
                <div ref={&self.element} class="live-menu" role="dialog" aria-label={app.text(&self.title)}>
                    <b>{ app.text(&self.title) }</b>
                    { for self.choices.iter().map(|choice| self.item(parts, choice)) }
                    { for self.details.iter().map(|line| html! { <small>{ app.text(line) }</small> }) }
                </div>
            </>
        }
    }

    fn item(&self, parts: &Parts, Choice { name, input, .. }: &Choice) -> Html {
        let is_current = self.is_setting && input.is_none();
        let onclick = parts.on_click(Some(input.clone().map_or(Message::Dismiss, Message::Apply)));
        html! {
            <button class="quiet" aria-current={is_current.then_some("true")} disabled={input.is_none() && !is_current} {onclick}>
                { parts.app.text(name) }
            </button>
        }
    }

    /// Puts it below its anchor, or else above it. The first time, it takes the focus.
    pub fn show(&mut self, root: &NodeRef) {
        let Some((menu, root)) = self.element.cast::<HtmlElement>().zip(root.cast::<Element>()) else { return };
        let [room, anchor, own] = [&root, &self.anchor, &menu].map(Element::get_bounding_client_rect);
        let (middle, above, below) = match self.offset {
            Some(Point { x, y }) => (anchor.left() + x, anchor.top() + y, anchor.top() + y),
            None => (anchor.left() + anchor.width() / 2.0, anchor.top(), anchor.bottom()),
        };

        let left = middle - own.width() / 2.0 - room.left();
        let fits_below = below + own.height() + 2.0 * MARGIN_PX <= room.bottom();
        let top = if fits_below { below + MARGIN_PX } else { above - own.height() - MARGIN_PX } - room.top();
        for (side, px) in [("left", left.min(room.width() - own.width() - MARGIN_PX)), ("top", top)] {
            drop(menu.style().set_property(side, &(written(px.max(MARGIN_PX)) + "px")));
        }

        if !std::mem::replace(&mut self.is_shown, true)
            && let Ok(Some(first)) = menu.query_selector("button:enabled")
        {
            focus(&first);
        }
    }

    pub fn return_focus(&self) {
        focus(&self.anchor);
    }
}

fn field_line(Field { label, value }: &Field, now: Instant) -> Text {
    let value = value_text(value, now);
    say!("{label}: {value}", "{}：{}", label.zh, value.zh)
}

/// HTML and SVG elements have the same method.
fn focus(element: &Element) {
    drop(element.unchecked_ref::<HtmlElement>().focus());
}
