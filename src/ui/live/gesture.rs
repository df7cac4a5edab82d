//! Pointer and keyboard input on the picture. A touch only ever taps, so the page around it always scrolls.

use super::menu::Menu;
use super::{Live, Look, Message, Mode};
use crate::ui::faults::targets::FLOW_ID;
use faultline_figure::live::Input;
use faultline_picture::flow::Point;
use faultline_picture::live::{Direction, Key, Stage};
use faultline_sim::trace::NodeId;
use faultline_state::{Action, Move};
use web_sys::{Element, Node};
use yew::prelude::*;

/// A shorter drag is a click.
const LINE_PX_MIN: f64 = 40.0;

#[derive(Clone)]
pub enum Gesture {
    Pointer(PointerEvent),
    Click(MouseEvent),
    /// Enter or Space on a node or a message.
    Activate(Node),
    /// An arrow key on a node.
    Shift(Node, Direction),
    Step(Move),
    PlayOrPause,
    Escape,
}

/// A pointer that is down. It stops the clock, so that a message is still there when the click comes.
pub(super) struct Press {
    from: Point,
    to: Point,
    /// The node that it moves, in the editor.
    node: Option<NodeId>,
}

impl Press {
    pub fn line(&self) -> Option<[Point; 2]> {
        (self.node.is_none() && (self.to - self.from).length() >= LINE_PX_MIN).then_some([self.from, self.to])
    }

    pub fn dragged(&self) -> Option<(NodeId, Point)> {
        Some((self.node?, self.to - self.from))
    }
}

impl Gesture {
    pub fn of_key(event: &KeyboardEvent, can_dismiss: bool) -> Option<Gesture> {
        let target = event.target_dyn_into::<Element>()?;
        let is_picture = target.id() == FLOW_ID && !(event.ctrl_key() || event.meta_key() || event.alt_key());
        let directions = [
            ("ArrowLeft", Direction::Left),
            ("ArrowRight", Direction::Right),
            ("ArrowUp", Direction::Up),
            ("ArrowDown", Direction::Down),
        ];
        if let Some((_, direction)) = directions.iter().find(|(key, _)| *key == event.key())
            && target.matches(".figure-preview [data-node]") == Ok(true)
        {
            event.prevent_default();
            return Some(Gesture::Shift(target.into(), *direction));
        }

        let gesture = match event.key().as_str() {
            "Escape" if can_dismiss => Gesture::Escape,
            "Enter" | " " if target.tag_name() == "g" => Gesture::Activate(target.into()),
            " " if is_picture => Gesture::PlayOrPause,
            "ArrowRight" if is_picture => Gesture::Step(Move::Next),
            "ArrowLeft" if is_picture => Gesture::Step(Move::Previous),
            _ => return None,
        };
        event.prevent_default();
        Some(gesture)
    }
}

/// Returns whether to render.
pub(super) fn handle(live: &mut Live, context: &Context<Live>, gesture: &Gesture) -> bool {
    let app = &context.props().app;
    match gesture {
        Gesture::Escape => live.dismiss(),
        Gesture::Step(by) => app.dispatcher.emit(Action::Move(*by)),
        Gesture::PlayOrPause => context.link().send_message(Message::PlayOrPause),
        Gesture::Shift(element, direction) => {
            if let Some(Key::Node(node)) = live.canvas.key_of(element) {
                arrange(live, context, &|stage| stage.moved(node, *direction));
            }
        }
        Gesture::Pointer(event) if drag(live, context, event) => {}
        _ if !context.props().takes_taps() => return false,
        Gesture::Pointer(event) if event.type_() == "pointermove" && event.pointer_type() == "touch" => return false,
        Gesture::Pointer(event) => track(live, context, event),
        Gesture::Activate(node) => select(live, context, live.canvas.key_of(node)),
        Gesture::Click(_) if live.has_drawn => {}
        Gesture::Click(event) => {
            // A screen reader's click has no useful position.
            let point = live.canvas.point_of(event);
            match point.and_then(|point| live.canvas.target_at(point)) {
                Some(Key::Link(ends)) if matches!(live.mode, Mode::Watching) => {
                    let offset = point.zip(live.canvas.stage()).map(|(point, stage)| point * stage.zoom());
                    let menu = offset.and_then(|offset| Menu::of_link(app, &mut live.playback, ends, offset));
                    live.open(menu);
                }
                pointed => select(live, context, pointed.or_else(|| live.canvas.key_of(&event.target_dyn_into()?))),
            }
        }
    }
    true
}

/// Moves a node in the editor. Returns whether the event belongs to such a move.
fn drag(live: &mut Live, context: &Context<Live>, event: &PointerEvent) -> bool {
    let can_move = matches!(context.props().look, Look::Preview(_)) && live.canvas.stage().is_some_and(Stage::has_grid);
    let Some(point) = live.canvas.point_of(event).filter(|_| can_move) else { return false };
    if event.type_() == "pointerdown" {
        let Some(Key::Node(node)) = live.canvas.target_at(point).filter(|_| event.button() == 0) else { return false };
        live.has_drawn = false;
        live.press = Some(Press { from: point, to: point, node: Some(node) });
        drop(live.canvas.container().map(|picture| picture.set_pointer_capture(event.pointer_id())));
        return true;
    }

    let Some(Press { from, node: Some(node), .. }) = live.press else { return false };
    live.press = (event.type_() == "pointermove").then_some(Press { from, to: point, node: Some(node) });
    if event.type_() == "pointerup" && (point - from).length() >= LINE_PX_MIN / 2.0 {
        live.has_drawn = true;
        arrange(live, context, &|stage| stage.dropped(node, point));
    }
    true
}

fn arrange(live: &Live, context: &Context<Live>, lanes: &dyn Fn(&Stage) -> Vec<Vec<NodeId>>) {
    if let (Look::Preview(on_grid), Some(stage)) =
        (&context.props().look, live.canvas.stage().filter(|it| it.has_grid()))
    {
        let id = |node: NodeId| context.props().app.state.player.run.topology.name(node).to_owned();
        on_grid.emit(lanes(stage).into_iter().map(|lane| lane.into_iter().map(id).collect()).collect());
    }
}

fn track(live: &mut Live, context: &Context<Live>, event: &PointerEvent) {
    let Some(point) = live.canvas.point_of(event) else { return };
    match (event.type_().as_str(), &mut live.press) {
        ("pointerdown", _) => {
            live.has_drawn = false;
            live.press = if event.button() == 0 { Some(Press { from: point, to: point, node: None }) } else { None };
            // The release must arrive even if it happens outside the picture.
            drop(live.canvas.container().map(|picture| picture.set_pointer_capture(event.pointer_id())));
        }
        ("pointermove", Some(press)) => press.to = point,
        ("pointerup", press) => {
            let line = press.take().and_then(|press| press.line());
            live.has_drawn = line.is_some();

            let side = line.zip(live.canvas.stage()).map(|([from, to], stage)| stage.side_of(from, to));
            if let Some(partition) =
                side.and_then(|side| Input::partition(&context.props().app.state.player.run, &side))
            {
                context.link().send_message(Message::Apply(partition));
            }
        }
        ("pointercancel", press) => *press = None,
        _ => {}
    }
}

fn select(live: &mut Live, context: &Context<Live>, key: Option<Key>) {
    match (&mut live.mode, key) {
        (Mode::Picking(side), Some(Key::Node(node))) if side.contains(&node) => side.retain(|other| *other != node),
        (Mode::Picking(side), Some(Key::Node(node))) => side.push(node),
        (Mode::Picking(_), _) | (_, None) => {}
        (_, Some(key)) => {
            let target = live.canvas.find(key);
            let menu = target.and_then(|target| Menu::of_sprite(&context.props().app, &mut live.playback, target));
            live.open(menu);
        }
    }
}
