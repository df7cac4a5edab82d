//! The fault menu. Arrow keys select, Enter applies and Escape closes; the focused item previews its effect.

use super::targets::{FLOW_ID, selection_anchor};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::icon::glyph;
use faultline_picture::flow::cards::{status, value_text};
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::words::{Words, span};
use faultline_sim::fault::Fault;
use faultline_sim::trace::NodeId;
use faultline_state::breaking::targets::injection_points;
use faultline_state::breaking::verbs::{DURATIONS, Verb, durations, of_sweep, verbs};
use faultline_state::player::Popover as Open;
use faultline_state::selection::{Anchor, Sweep, Target};
use faultline_state::{Action, ScenarioEdit, verdict, words};
use faultline_text::Text;
use faultline_text::say;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlSelectElement};
use yew::prelude::*;

/// The popover's distance from its target and from the edge of the window.
const MARGIN_PX: f64 = 12.0;

/// The longest menu that is not folded.
const UNFOLDED_MAX: usize = 6;

/// The index of "permanently", after all finite durations.
const PERMANENT: usize = DURATIONS;

/// The selected index in each of the popover's lists.
#[derive(Clone, Copy, PartialEq)]
struct MenuState {
    target: usize,
    place: usize,
    duration: usize,
    verb: usize,
    /// Whether "More faults" has been chosen.
    shows_all: bool,
}

impl Default for MenuState {
    fn default() -> MenuState {
        MenuState { target: 0, place: 0, duration: PERMANENT, verb: 0, shows_all: false }
    }
}

#[component]
pub fn Popover(AppProps { app }: &AppProps) -> Html {
    let menu_state = use_state_eq(MenuState::default);
    let root = use_node_ref();
    let (anchor, (head, mut offered)) = match &app.state.player.popover {
        None => (Anchor::default(), (Html::default(), Vec::new())),
        Some(Open::Verbs(pointing)) => (pointing.anchor, for_targets(app, &menu_state, &pointing.targets)),
        Some(Open::Swept(sweep, anchor)) => (*anchor, for_sweep(app, sweep, *anchor)),
    };
    if app.state.frame.is_puzzle {
        prefer_restart(&mut offered);
    }
    let has_more = fold(&mut offered, menu_state.shows_all);
    {
        // Unfolding changes the popover's height.
        let root = root.clone();
        let verb = if menu_state.shows_all { menu_state.verb } else { 0 };
        use_effect_with((anchor, menu_state.shows_all), move |(anchor, _)| {
            let frame = Rc::new(RefCell::new(None));
            position_when_drawn(root, (*anchor, verb), frame.clone(), FRAMES_MAX);
            move || drop(frame.take())
        });
    }
    {
        // Another target, step or duration changes what the selected item would inject.
        let dispatcher = app.dispatcher.clone();
        let MenuState { target, place, duration, verb, shows_all } = *menu_state;
        let change = offered.get(verb).map(|verb| verb.change.clone());
        let change = change.filter(|_| shows_all || app.state.player.preview.is_some());
        use_effect_with((target, place, duration, shows_all), move |_| {
            if change.is_some() {
                dispatcher.emit(Action::Preview(change));
            }
        });
    }
    menu(app, &menu_state, &root, head, (&offered, has_more))
}

/// Puts the crash with a restart before the permanent one, after which nothing more can go wrong at that node.
fn prefer_restart(verbs: &mut [Verb]) {
    let is_crash = |verb: &&mut Verb| match &verb.change {
        ScenarioEdit::Add(faults) => matches!(faults.first(), Some(Fault::Crash { .. })),
        _ => false,
    };
    let mut crashes = verbs.iter_mut().filter(is_crash);
    if let (Some(permanent), Some(with_restart)) = (crashes.next(), crashes.next()) {
        std::mem::swap(permanent, with_restart);
    }
}

/// Puts the common faults of a long menu first, and drops the others unless all are shown. Returns whether it dropped any.
fn fold(verbs: &mut Vec<Verb>, shows_all: bool) -> bool {
    if verbs.len() <= UNFOLDED_MAX {
        return false;
    }
    let (common, rare): (Vec<Verb>, Vec<Verb>) = verbs.drain(..).partition(Verb::is_common);
    let has_more = !shows_all && !rare.is_empty();
    *verbs = common;
    verbs.extend(rare.into_iter().filter(|_| shows_all));
    has_more
}

/// The header and the menu items for the selected target.
fn for_targets(app: &AppContext, menu_state: &UseStateHandle<MenuState>, targets: &[Target]) -> (Html, Vec<Verb>) {
    let MenuState { target: chosen, place, duration, .. } = **menu_state;
    let player = &app.state.player;
    let target = targets[chosen.min(targets.len() - 1)];
    let words = Words::new(player.run.scenario.protocol, &player.run.topology);
    let name_of = |target: &Target| match target {
        Target::Message(message) => {
            let name = words.message(&player.run.trace.message(*message).name);
            // An arrow's label may differ from its message's name, such as UPDATE for `add`.
            let label = player.run.story().arrows.get(*message as usize).map(|arrow| &arrow.label.short);
            match label.filter(|label| !name.en.contains(&*label.en)) {
                Some(label) => say!("{name} ({label})", "{name:#}（{label:#}）"),
                None => name,
            }
        }
        Target::Node { node, .. } => player.run.topology.display_name(*node),
    };
    let points = match target {
        Target::Node { node, event } => injection_points(player, node, event),
        Target::Message(_) => Vec::new(),
    };
    let durations = durations(player);
    let at = points.get(place).or(points.first()).copied();
    let here = at.unwrap_or(faultline_sim::fault::InjectionPoint::At(player.at()));
    let offered = verbs(player, target, here, durations.get(duration).copied());
    let translate = |text: &Text| app.text(text);
    let pick = |set: fn(&mut MenuState, usize)| {
        let menu_state = menu_state.clone();
        Callback::from(move |index: usize| {
            let mut changed = *menu_state;
            set(&mut changed, index);
            menu_state.set(changed);
        })
    };
    let count = targets.len();
    let which = {
        let choose = &words::BREAK_WHAT;
        say!("{choose}: there are {count} here", "{choose:#}（此处共 {count} 个）")
    };
    let head = html! {
        <>
            if count > 1 {
                { select("choice target", &translate(&which), chosen, targets.iter().map(|t| translate(&name_of(t))).collect(),
                    pick(|menu_state, index| *menu_state = MenuState { target: index, ..MenuState::default() })) }
            }
            if let Target::Node { node, .. } = target {
                { node_state(app, node) }
            } else if count == 1 {
                <h2>{ translate(&name_of(&target)) }</h2>
            }
            if points.len() > 1 {
                { select("choice when", &translate(&words::WHEN), place, points.iter().map(|p| translate(&words.when(p))).collect(),
                    pick(|menu_state, index| menu_state.place = index)) }
            }
            if !points.is_empty() {
                { select("choice", &translate(&words::HOW_LONG), duration, {
                    let finite = durations.iter().map(|d| span(*d));
                    finite.chain([translate(&words::FOR_GOOD)]).collect()
                }, pick(|menu_state, index| menu_state.duration = index)) }
            }
        </>
    };
    (head, offered)
}

/// A node's name, its status and every field of its card, at the playhead.
fn node_state(app: &AppContext, node: NodeId) -> Html {
    let run = &app.state.player.run;
    let scene = &app.state.player.scene;
    let fields = scene.cards.get(node.index()).map_or(&[][..], |card| &card.fields[..]);
    html! {
        <>
            <h2>
                { app.text(&run.topology.display_name(node)) }{ " " }
                <span class="pill">{ app.text(&status(run, scene, node)) }</span>
            </h2>
            if !fields.is_empty() {
                <dl class="node-state" tabindex="0">
                    { for fields.iter().map(|field| html! {
                        <>
                            <dt>{ app.text(&field.label) }</dt>
                            <dd>{ app.text(&value_text(&field.value, scene.at)) }</dd>
                        </>
                    }) }
                </dl>
            }
        </>
    }
}

fn select(class: &'static str, name: &str, chosen: usize, options: Vec<String>, pick: Callback<usize>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            pick.emit(usize::try_from(select.selected_index()).unwrap_or(0));
        }
    });
    html! {
        <label {class}>
            <span>{ name.to_owned() }</span>
            <select class="field" {onchange}>
                { for options.into_iter().enumerate().map(|(index, option)| html! {
                    <option selected={index == chosen}>{ option }</option>
                }) }
            </select>
        </label>
    }
}

/// The header and the menu items for a dragged interval. A partition's sides are edited here.
fn for_sweep(app: &AppContext, sweep: &Sweep, anchor: Anchor) -> (Html, Vec<Verb>) {
    let player = &app.state.player;
    let head = match sweep {
        Sweep::Across { sides, .. } => {
            let toggle = |node: NodeId| {
                let sweep = with_node_moved(sweep, node);
                app.dispatcher.on(move |_: MouseEvent| Action::Swept(sweep.clone(), anchor))
            };
            html! {
                <div class="sides" role="group" aria-label={app.text(&words::SIDES)}>
                    { for (0..player.run.topology.nodes.len() as u8).map(NodeId).map(|node| html! {
                        <button class="button" aria-pressed={sides[0].contains(&node).to_string()} onclick={toggle(node)}>
                            { app.text(&player.run.topology.display_name(node)) }
                        </button>
                    }) }
                </div>
            }
        }
        Sweep::Along { node, .. } => html! { <h2>{ app.text(&player.run.topology.display_name(*node)) }</h2> },
    };
    (head, of_sweep(player, sweep))
}

/// Moves a node to the other side of the partition, unless that would leave its side empty.
fn with_node_moved(sweep: &Sweep, node: NodeId) -> Sweep {
    let mut sweep = sweep.clone();
    if let Sweep::Across { sides: [one, other], .. } = &mut sweep {
        let (from, to) = if one.contains(&node) { (one, other) } else { (other, one) };
        if from.len() > 1 || !from.contains(&node) {
            from.retain(|known| *known != node);
            to.push(node);
            to.sort_unstable();
        }
    }
    sweep
}

/// The menu items, and the preview of the focused one.
fn menu(
    app: &AppContext,
    menu_state: &UseStateHandle<MenuState>,
    root: &NodeRef,
    head: Html,
    (verbs, has_more): (&[Verb], bool),
) -> Html {
    let count = verbs.len() + usize::from(has_more);
    let current = menu_state.verb.min(count.saturating_sub(1));
    let onkeydown = {
        let root = root.clone();
        let dispatcher = app.dispatcher.clone();
        Callback::from(move |event: KeyboardEvent| {
            let in_choice = environment::is_typing(event.target());
            let next = match event.key().as_str() {
                "Escape" => {
                    event.prevent_default();
                    dispatcher.emit(Action::Leave);
                    return environment::focus(FLOW_ID);
                }
                _ if in_choice => return,
                "ArrowDown" => (current + 1) % count.max(1),
                "ArrowUp" => (current + count.max(1) - 1) % count.max(1),
                "Home" => 0,
                "End" => count.saturating_sub(1),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if let Some(root) = root.cast::<HtmlElement>() {
                focus_item(&root, next);
            }
        })
    };
    // The item after the last fault is "More faults".
    let items = (0..count).map(|index| {
        let verb = verbs.get(index);
        let change = verb.map(|verb| verb.change.clone());
        let onclick = {
            let dispatcher = app.dispatcher.clone();
            let change = change.clone();
            let menu_state = menu_state.clone();
            move |_: MouseEvent| match change.clone() {
                Some(change) => {
                    dispatcher.emit(Action::Inject(change));
                    environment::focus(FLOW_ID);
                }
                None => menu_state.set(MenuState { verb: index, shows_all: true, ..*menu_state }),
            }
        };
        let dispatcher = app.dispatcher.clone();
        let menu_state = menu_state.clone();
        let root = root.clone();
        let onfocus = move |_: FocusEvent| {
            menu_state.set(MenuState { verb: index, ..*menu_state });
            dispatcher.emit(Action::Preview(change.clone()));
        };
        // The focus follows the pointer, so that Enter applies the item that is previewed.
        let onpointerenter = move |_: PointerEvent| root.cast().iter().for_each(|root| focus_item(root, index));
        html! {
            <button role="menuitem" key={index} tabindex={if index == current { "0" } else { "-1" }}
                {onclick} {onfocus} {onpointerenter}>
                { app.text(verb.map_or(&words::MORE_FAULTS, |verb| &verb.name)) }
            </button>
        }
    });
    let leave = app.dispatcher.on(|_: MouseEvent| Action::Leave);
    html! {
        <>
            <div class="veil" onclick={leave}></div>
            <div ref={root.clone()} class="popover" role="dialog" aria-label={app.text(&words::BREAK)} {onkeydown}>
                <div class="popover-head">{ head }</div>
                <div role="menu" aria-label={app.text(&words::BREAK)}>{ for items }</div>
                <div class="said">{ preview_summary(app) }</div>
            </div>
        </>
    }
}

/// The previewed fault and, unless that would solve a puzzle for the reader, the verdicts that it would change.
fn preview_summary(app: &AppContext) -> Html {
    let player = &app.state.player;
    let Some(preview) = &player.preview else { return Html::default() };
    let what = html! { <p class="foreseen what">{ app.text(&preview.what) }</p> };
    if app.state.frame.is_puzzle {
        return what;
    }
    let changes = verdict::changes(&player.run, &preview.run);
    let line = |(before, after): &(&PropertyVerdict, &PropertyVerdict)| {
        let title = &after.property.title;
        let was = verdict::word(before);
        let is = verdict::word(after);
        let text = say!("{title}: {was} → {is}", "{title:#}：{was:#} → {is:#}");
        html! { <p class="foreseen">{ glyph(verdict::outcome(&preview.run, after).0) }<span>{ app.text(&text) }</span></p> }
    };
    let nothing = match preview.differs_at {
        None => Some(words::NOTHING_CHANGES),
        Some(_) => changes.is_empty().then_some(words::NO_VERDICT_CHANGES),
    };
    html! {
        <>
            { what }
            { for changes.iter().map(line) }
            if let Some(nothing) = nothing { <p class="muted">{ app.text(&nothing) }</p> }
        </>
    }
}

/// How many frames a popover opened by keyboard waits for the flow to draw the selection.
const FRAMES_MAX: u32 = 12;

/// Positions the popover and focuses an item once the flow has drawn its anchor.
fn position_when_drawn(
    root: NodeRef,
    (anchor, item): (Anchor, usize),
    frame: Rc<RefCell<Option<AnimationFrame>>>,
    frames_left: u32,
) {
    let next = frame.clone();
    let request = request_animation_frame(move |_| {
        let by_keyboard = anchor.width == 0.0 && anchor.height == 0.0;
        let drawn = if by_keyboard { selection_anchor() } else { Some(anchor) };
        match (drawn, root.cast::<HtmlElement>()) {
            (None, _) if frames_left > 0 && Rc::strong_count(&next) > 1 => {
                position_when_drawn(root, (anchor, item), next, frames_left - 1);
            }
            (drawn, Some(root)) => {
                position_next_to(&root, &drawn.unwrap_or(anchor));
                focus_item(&root, item);
            }
            (_, None) => {}
        }
    });
    *frame.borrow_mut() = Some(request);
}

/// Positions the popover next to the anchor, inside the window. Uses the CSSOM because the CSP forbids style
/// attributes.
fn position_next_to(root: &HtmlElement, anchor: &Anchor) {
    let size = |value: Result<wasm_bindgen::JsValue, _>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
    let window = environment::window();
    let width = size(window.inner_width());
    let height = size(window.inner_height());
    let own_width = f64::from(root.offset_width());
    let own_height = f64::from(root.offset_height());
    // Prefer the left: the preview is drawn to the right of the anchor.
    let before = anchor.left - own_width - MARGIN_PX;
    let after = (anchor.left + anchor.width + MARGIN_PX).min(width - own_width - MARGIN_PX).max(MARGIN_PX);
    let left = if before >= MARGIN_PX { before } else { after };
    let top = anchor.top.min(height - own_height - MARGIN_PX).max(MARGIN_PX);
    for (property, value) in
        [("left", format!("{left:.0}px")), ("top", format!("{top:.0}px")), ("opacity", "1".to_owned())]
    {
        drop(root.style().set_property(property, &value));
    }
}

fn focus_item(root: &HtmlElement, index: usize) {
    let items = root.query_selector_all("[role=menuitem]").ok();
    let item = items.and_then(|items| items.item(index as u32)).and_then(|node| node.dyn_into::<HtmlElement>().ok());
    if let Some(item) = item {
        drop(item.focus());
    }
}
