//! The picture in the DOM: one SVG group for each sprite, which is rewritten or moved only if it differs from the last frame.

use super::announcer::Announcer;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::patch::patch;
use faultline_figure::ShownRun;
use faultline_figure::live::{Moment, Outcome};
use faultline_picture::flow::Point;
use faultline_picture::live::{Key, Shot, Sprite, Stage};
use faultline_picture::path::written;
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_state::shared::Shared;
use faultline_text::Language;
use std::sync::Arc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, MouseEvent, Node, SvgElement};
use yew::prelude::*;

const SVG: &str = "http://www.w3.org/2000/svg";
/// Laying out text is the largest part of a frame. If more cards change at once during play, they take turns.
const CARDS_PER_FRAME: usize = 4;
/// Moving this many sprites takes much of a frame. An event's text, its shot and its cards then get a frame each.
const CROWD: usize = 100;

#[derive(Default)]
pub(super) struct Canvas {
    svg: NodeRef,
    layer: NodeRef,
    announcer: Announcer,
    size: (f64, f64),
    /// The height that a composed figure has asked for, and for what.
    fitted: Option<(Fit, f64)>,
    has_buttons: bool,
    highlighted: Vec<Key>,
    staged: Option<Staged>,
    /// The last frame, and the element of each of its sprites.
    sprites: Vec<Sprite>,
    elements: Vec<SvgElement>,
    /// Whether the next frame is the first of its shot, and whether the last one left cards to later frames.
    is_new_shot: bool,
    is_behind: bool,
    /// Whether the player's event has left its shot to the next frame.
    is_shot_due: bool,
}

/// A width, the figure's edits, and a language. A slider is none of these, so the post does not move under it.
type Fit = (i32, Option<Arc<str>>, Language);

/// One run at the playhead.
#[derive(Clone, Copy)]
pub(super) struct Shown<'a> {
    pub run: &'a Shared<ShownRun>,
    pub scene: &'a Shared<Scene>,
    pub moment: &'a Moment,
    pub outcome: Option<&'a Outcome>,
    pub language: Language,
    pub typed_key: Option<&'a str>,
    /// Whether its nodes and messages can be selected.
    pub has_buttons: bool,
}

/// A stage and a shot, with what they were made for.
struct Staged {
    stage: Stage,
    run: Shared<ShownRun>,
    size: (f64, f64),
    language: Language,
    shot: Option<(Shared<Scene>, Shot)>,
}

impl Staged {
    fn fits(&self, run: &ShownRun, size: (f64, f64), language: Language) -> bool {
        self.size == size && self.language == language && is_same_system(&self.run, run)
    }
}

impl Canvas {
    /// `line` is the partition that is being drawn.
    pub fn view(&self, line: Option<[Point; 2]>) -> Html {
        let line = line.map(|[from, to]| ["M", &[from.x, from.y, to.x, to.y].map(written).join(" ")].concat());
        html! {
            <>
                <svg ref={&self.svg} class="paper"><g ref={&self.layer} /><path class="barrier one-way" d={line} /></svg>
                { self.announcer.view() }
            </>
        }
    }

    pub fn container(&self) -> Option<Element> {
        self.svg.get()?.parent_element()
    }

    pub fn measure(&mut self) {
        if let Some(container) = self.container() {
            self.size = (container.client_width().into(), container.client_height().into());
        }
    }

    pub fn is_fitted_to(&self, app: &AppContext) -> bool {
        let wanted = (&app.state.player.run.scenario.figure_edits, app.language());
        self.fitted.as_ref().is_some_and(|((_, edits, language), _)| (edits, *language) == wanted)
    }

    /// Makes it as tall as its run needs at its width, and returns that height.
    pub fn fit_height(&mut self, app: &AppContext) -> f64 {
        let run = &app.state.player.run;
        let width = self.container().map_or(0, |container| container.client_width());
        let fit = (width, run.scenario.figure_edits.clone(), app.language());
        let known = self.fitted.take().filter(|(own, _)| *own == fit);
        let height = known.map_or_else(|| Stage::height(run, width.into(), app.language()), |(_, height)| height);

        self.fitted = Some((fit, height));
        self.set_height(height);
        height
    }

    pub fn set_height(&self, height: f64) {
        if let Some(container) = self.container() {
            drop(container.unchecked_into::<HtmlElement>().style().set_property("height", &(written(height) + "px")));
        }
    }

    /// Draws a node so far from its place, until the next frame.
    pub fn drag(&mut self, node: NodeId, by: Point) {
        let mut drawn = self.sprites.iter_mut().zip(&self.elements);
        if let Some((sprite, element)) = drawn.find(|(sprite, _)| sprite.key == Key::Node(node)) {
            let before = sprite.clone();
            sprite.at = sprite.at + by;
            update(element, Some(&before), sprite);
        }
    }

    /// Prepares the frames after an event. The stage stays when the user adds a fault.
    pub fn follow(&mut self, shown: Shown, is_playing: bool) {
        let Shown { run, scene, moment, outcome, language, typed_key, has_buttons } = shown;
        let was_shot_due = std::mem::take(&mut self.is_shot_due);
        let size = self.size;

        // Another system's nodes have other IDs.
        if self.staged.as_ref().is_some_and(|staged| !node_ids(&staged.run).eq(node_ids(run))) {
            self.sprites.clear();
            for element in self.elements.drain(..) {
                element.remove();
            }
        }

        let fitting = self.staged.take().filter(|staged| staged.fits(run, size, language));
        let mut staged = fitting.unwrap_or_else(|| Staged {
            stage: Stage::of(run, size, language),
            run: run.clone(),
            size,
            language,
            shot: None,
        });

        let has_other_outcome = staged.stage.mark(outcome) | typed_key.is_some_and(|key| staged.stage.look_up(key));
        let has_other_scene = staged.shot.as_ref().is_none_or(|(known, _)| known != scene);
        let is_continued = is_playing && staged.shot.is_some() && staged.run == *run && !has_other_outcome;
        if has_other_scene && is_continued && self.is_crowded() && !was_shot_due {
            self.is_shot_due = true;
        } else if has_other_scene || has_other_outcome {
            let shot = staged.stage.shot(run, scene, moment);
            staged.shot = Some((scene.clone(), shot));
            self.is_new_shot = true;
            self.announcer.follow(staged.stage.results());

            // A hidden node that comes back may need another zoom.
            let view_box = staged.stage.view_box();
            if let Some(svg) =
                self.svg.cast::<Element>().filter(|svg| svg.get_attribute("viewBox").as_ref() != Some(&view_box))
            {
                set(&svg, "viewBox", &view_box);
                set(&svg, "data-written", "");
            }
        }

        staged.run = run.clone();
        self.staged = Some(staged);
        self.has_buttons = has_buttons;
    }

    pub fn is_shot_due(&self) -> bool {
        self.is_shot_due
    }

    fn is_crowded(&self) -> bool {
        self.sprites.len() > CROWD
    }

    pub fn draw(&mut self, now_micros: f64, is_playing: bool) {
        let (Some(Staged { shot: Some((_, shot)), run, .. }), Some(layer)) = (&self.staged, self.layer.get()) else {
            return;
        };
        let mut frame = shot.frame(now_micros);
        let is_new_shot = std::mem::take(&mut self.is_new_shot);
        // On a slow device every frame has a new shot, and its cards must not wait forever.
        let may_postpone = is_playing && !(is_new_shot && self.is_behind);
        let at_once = if self.is_crowded() && is_new_shot { 0 } else { CARDS_PER_FRAME };
        self.is_behind = may_postpone && postpone_cards(&mut frame, &self.sprites, at_once, is_new_shot);

        let mut old: Vec<_> = self.sprites.drain(..).zip(self.elements.drain(..)).rev().collect();

        // From front to back, so that a new element can be inserted before its successor.
        for sprite in frame.into_iter().rev() {
            let known = old.iter().rposition(|(known, _)| known.key == sprite.key).map(|index| old.remove(index));
            let (before, element) = known.unzip();
            let Some(element) = element.or_else(|| self.create(&layer, &sprite, run)) else { continue };

            update(&element, before.as_ref(), &sprite);
            self.sprites.push(sprite);
            self.elements.push(element);
        }

        for (_, element) in old {
            // The keyboard must not lose its place when a message arrives.
            if element.matches(":focus-visible").unwrap_or(false) {
                environment::focus(FLOW_ID);
            }
            element.remove();
        }
    }

    /// Marks the nodes that are picked, or the message that a try waits at.
    pub fn highlight(&mut self, keys: Vec<Key>) {
        if self.highlighted.is_empty() && keys.is_empty() {
            return;
        }

        for (sprite, element) in self.sprites.iter().zip(&self.elements) {
            let attribute = if matches!(sprite.key, Key::Node(_)) { "aria-pressed" } else { "aria-current" };
            if keys.contains(&sprite.key) {
                set(element, attribute, "true");
            } else if self.highlighted.contains(&sprite.key) {
                drop(element.remove_attribute(attribute));
            }
        }
        self.highlighted = keys;
    }

    /// Where an event is, in the stage's coordinates.
    pub fn point_of(&self, event: &MouseEvent) -> Option<Point> {
        let bounds = self.svg.cast::<Element>()?.get_bounding_client_rect();
        let offset =
            Point { x: f64::from(event.client_x()) - bounds.left(), y: f64::from(event.client_y()) - bounds.top() };
        Some(offset * self.stage()?.zoom().recip())
    }

    pub fn stage(&self) -> Option<&Stage> {
        self.staged.as_ref().map(|staged| &staged.stage)
    }

    pub fn target_at(&self, point: Point) -> Option<Key> {
        let (_, shot) = self.staged.as_ref()?.shot.as_ref()?;
        shot.target_at(&self.sprites, point)
    }

    pub fn key_of(&self, node: &Node) -> Option<Key> {
        self.elements.iter().position(|element| element.contains(Some(node))).map(|index| self.sprites[index].key)
    }

    pub fn find(&self, key: Key) -> Option<(&Sprite, &SvgElement)> {
        self.sprites.iter().zip(&self.elements).find(|(sprite, _)| sprite.key == key)
    }

    fn create(&self, layer: &Node, sprite: &Sprite, run: &ShownRun) -> Option<SvgElement> {
        let element = gloo::utils::document().create_element_ns(Some(SVG), "g").ok()?;
        match sprite.key {
            Key::Node(node) => set(&element, "data-node", run.topology.name(node)),
            Key::Queued(node, ..) => set(&element, "data-queued", run.topology.name(node)),
            Key::Message(message) => set(&element, "data-message", &message.to_string()),
            _ => {}
        }
        if matches!(sprite.key, Key::Node(_) | Key::Item(_) | Key::Queued(..)) {
            set(&element, "class", "glides");
        }

        if self.has_buttons && sprite.bounds.is_some() {
            set(&element, "role", "button");
            set(&element, "tabindex", "0");
        } else if sprite.description.is_some() {
            set(&element, "role", "img");
        } else {
            set(&element, "aria-hidden", "true");
        }

        layer.insert_before(&element, self.elements.last().map(AsRef::as_ref)).ok()?;
        Some(element.unchecked_into())
    }
}

fn node_ids(run: &ShownRun) -> impl Iterator<Item = &str> {
    run.topology.nodes.iter().map(|node| node.name)
}

fn is_same_system(one: &ShownRun, other: &ShownRun) -> bool {
    let identity = |run: &ShownRun| (run.scenario.protocol.id(), run.scenario.own_source().map(|source| source.text()));
    // A longer name needs a wider card.
    let has_same_names = one.topology.renamed == other.topology.renamed;
    let is_composed_alike = one.scenario.figure_edits == other.scenario.figure_edits;
    identity(one) == identity(other)
        && one.scenario.values == other.scenario.values
        && has_same_names
        && is_composed_alike
}

/// If more than `at_once` cards have changed, keeps some as they are drawn, and returns true. A frame that has computed a
/// shot then rewrites none.
fn postpone_cards(frame: &mut [Sprite], drawn: &[Sprite], at_once: usize, is_new_shot: bool) -> bool {
    let cards = frame.iter_mut().filter(|sprite| matches!(sprite.key, Key::Node(_)));
    let changed: Vec<_> = cards
        .filter_map(|card| {
            let before =
                drawn.iter().find(|it| it.key == card.key && it.bounds == card.bounds && it.svg != card.svg)?;
            Some((card, before))
        })
        .collect();
    if changed.len() <= at_once {
        return false;
    }

    for (card, before) in changed.into_iter().skip(if is_new_shot { 0 } else { at_once }) {
        *card = before.clone();
    }
    true
}

fn update(element: &SvgElement, before: Option<&Sprite>, sprite: &Sprite) {
    match before {
        Some(before) if before.has_elements_of(sprite) => {}
        Some(before) => patch(element, &reusable(before), &sprite.elements()),
        None => element.set_inner_html(&sprite.elements().concat()),
    }
    if before.is_some_and(|before| before.is_shrunk) != sprite.is_shrunk {
        drop(element.toggle_attribute_with_force("data-shrunk", sprite.is_shrunk));
    }
    if before.is_none_or(|before| before.at != sprite.at) {
        let transform = format!("translate({}px,{}px)", written(sprite.at.x), written(sprite.at.y));
        drop(element.style().set_property("transform", &transform));
    }
    if let Some(description) = &sprite.description
        && before.is_none_or(|it| it.description != sprite.description)
    {
        // A node's button is named by the text that it shows.
        let is_named = matches!(sprite.key, Key::Node(_)) && element.has_attribute("tabindex");
        set(element, if is_named { "aria-description" } else { "aria-label" }, description);
    }
}

/// A drawn sprite's elements, with a blank for each highlight: a row that changes again lights up again.
fn reusable(sprite: &Sprite) -> Vec<&str> {
    let mut elements = sprite.elements();
    for element in &mut elements {
        if element.contains("class=\"lit") {
            *element = "";
        }
    }
    elements
}

fn set(element: &Element, name: &str, value: &str) {
    drop(element.set_attribute(name, value));
}
