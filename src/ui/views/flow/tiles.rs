//! The tiles on one side of the playhead: the past in colour, or the future in grey.

use crate::ui::environment::now_ms;
use faultline_picture::flow::camera::{TILE_PX, tile_start};
use faultline_picture::flow::draw::Drawn;
use faultline_picture::flow::flow_layout::LEAD_PX;
use faultline_picture::flow::{FlowLayout, Geometry, Orientation};
use faultline_picture::path::written;
use faultline_picture::svg;
use faultline_sim::sorted::SortedMap;
use wasm_bindgen::JsCast;
use web_sys::Element;

const SVG: &str = "http://www.w3.org/2000/svg";

/// Lines and bars at the bottom, then arrows, then small marks.
const LAYERS: usize = 3;
/// The index of the arrows' layer.
const ARROWS: usize = 1;

/// A tile is first drawn off-document, which needs no browser layout, and mounted later. Tiles are grouped by layer, so
/// that an arrow reaching into the next tile stays above that tile's lines.
pub struct TileSet {
    layers: Vec<Element>,
    tiles: SortedMap<i64, Tile>,
    /// The mounted arrows that are already in flight at the start of the first tile.
    entering: Option<Entering>,
    /// The same for the upcoming first tile, not yet mounted.
    upcoming: Option<Entering>,
    /// The axis position that tiles are positioned relative to.
    origin: f64,
}

struct Tile {
    /// The non-empty layers, each with its index.
    layers: Vec<(usize, Element)>,
    is_mounted: bool,
    /// The wall-clock time it took to draw, which predicts the cost of mounting it.
    took_ms: f64,
}

/// The arrows that enter a tile from before it, if any.
struct Entering {
    tile: i64,
    arrows: Option<Element>,
}

impl TileSet {
    /// Creates the layers as children of `group`.
    pub fn new(group: &Element) -> Option<TileSet> {
        let mut layers = Vec::new();
        for _ in 0..LAYERS {
            layers.push(self::group(group)?);
        }
        Some(TileSet { layers, tiles: SortedMap::new(), entering: None, upcoming: None, origin: 0.0 })
    }

    /// Removes the tiles outside `wanted`, and positions the others relative to `origin`.
    pub fn keep(&mut self, geometry: &Geometry, wanted: Option<(i64, i64)>, origin: f64) {
        self.tiles.retain(|tile, drawn| {
            let stays = is_among(wanted, *tile);
            if !stays {
                drawn.layers.iter().for_each(|(_, element)| element.remove());
            }
            stays
        });
        let first = self.first();
        if first.is_none() {
            self.replace_entering(None);
        } else if let Some(upcoming) = self.upcoming.take_if(|upcoming| Some(upcoming.tile) == first) {
            self.replace_entering(Some(upcoming));
        }
        if self.origin != origin {
            self.origin = origin;
            let elements = self
                .tiles
                .iter()
                .flat_map(|(tile, drawn)| drawn.layers.iter().map(move |(_, element)| (*tile, element)));
            let arrows = self.entering.iter().chain(&self.upcoming);
            let arrows = arrows.filter_map(|entering| Some((entering.tile, entering.arrows.as_ref()?)));
            for (tile, element) in elements.chain(arrows) {
                place(element, geometry, tile_start(tile) - origin);
            }
        }
    }

    pub fn is_drawn(&self, tile: i64) -> bool {
        self.tiles.contains_key(&tile)
    }

    pub fn is_mounted(&self, tile: i64) -> bool {
        self.tiles.get(&tile).is_some_and(|drawn| drawn.is_mounted)
    }

    pub fn draw(&mut self, flow: &FlowLayout, tile: i64) {
        let start_ms = now_ms();
        let from = tile_start(tile);
        let low = from.max(-LEAD_PX);
        let high = (from + TILE_PX).min(flow.end());
        let flow = flow.from_origin(from);
        let drawn = [flow.draw_lasting(low, high), flow.draw_arrows(low, high), flow.draw_points(low, high)];
        let mut text = String::new();
        let mut indices = Vec::new();
        for (index, drawn) in drawn.iter().enumerate().filter(|(_, drawn)| !drawn.is_empty()) {
            self.write(&mut text, &flow, from, drawn);
            indices.push(index);
        }
        let layers = indices.into_iter().zip(self.parsed(&text)).collect();
        self.tiles.insert(tile, Tile { layers, is_mounted: false, took_ms: now_ms() - start_ms });
    }

    pub fn took_ms(&self, tile: i64) -> f64 {
        self.tiles.get(&tile).map_or(0.0, |drawn| drawn.took_ms)
    }

    /// Mounts a drawn tile.
    pub fn mount(&mut self, tile: i64) {
        let Some(drawn) = self.tiles.get_mut(&tile) else { return };
        drawn.is_mounted = true;
        for (index, element) in &drawn.layers {
            append(&self.layers[*index], element);
        }
    }

    /// The first mounted tile.
    fn first(&self) -> Option<i64> {
        self.tiles.iter().find(|(_, drawn)| drawn.is_mounted).map(|(tile, _)| *tile)
    }

    /// Whether the arrows that enter the first tile are mounted.
    pub fn has_entered(&self) -> bool {
        self.first() == self.entering.as_ref().map(|entering| entering.tile)
    }

    /// Draws and mounts the arrows that enter the first tile.
    pub fn enter(&mut self, flow: &FlowLayout) {
        let arrows = self.first().map(|first| self.draw_entering(flow, first));
        self.replace_entering(arrows);
    }

    /// The tile that will be first once `view` is mounted and only `nearby` is kept, if its entering arrows are
    /// undrawn.
    pub fn unprepared(&self, view: Option<(i64, i64)>, nearby: Option<(i64, i64)>) -> Option<i64> {
        let will_be_mounted =
            |(tile, drawn): &(&i64, &Tile)| is_among(nearby, **tile) && (drawn.is_mounted || is_among(view, **tile));
        let (first, _) = self.tiles.iter().find(will_be_mounted)?;
        let drawn = self.entering.iter().chain(&self.upcoming).any(|entering| entering.tile == *first);
        (!drawn).then_some(*first)
    }

    /// Draws the entering arrows of the upcoming first tile.
    pub fn prepare(&mut self, flow: &FlowLayout, view: Option<(i64, i64)>, nearby: Option<(i64, i64)>) {
        if let Some(first) = self.unprepared(view, nearby) {
            self.upcoming = Some(self.draw_entering(flow, first));
        }
    }

    fn draw_entering(&self, flow: &FlowLayout, tile: i64) -> Entering {
        let from = tile_start(tile);
        let flow = flow.from_origin(from);
        let drawn = flow.draw_entering(from);
        let mut text = String::new();
        if !drawn.is_empty() {
            self.write(&mut text, &flow, from, &drawn);
        }
        Entering { tile, arrows: self.parsed(&text).into_iter().next() }
    }

    fn replace_entering(&mut self, now: Option<Entering>) {
        if let Some(arrows) = now.as_ref().and_then(|now| now.arrows.as_ref()) {
            append(&self.layers[ARROWS], arrows);
        }
        let before = std::mem::replace(&mut self.entering, now);
        if let Some(arrows) = before.and_then(|before| before.arrows) {
            arrows.remove();
        }
    }

    /// Appends the SVG of one layer that starts at an axis position.
    fn write(&self, text: &mut String, flow: &FlowLayout, from: f64, drawn: &[Drawn]) {
        let at = moved(flow.geometry.orientation, (from - self.origin) * flow.geometry.zoom);
        text.push_str("<g transform=\"");
        text.push_str(&at);
        text.push_str("\">");
        svg::marks(text, drawn);
        text.push_str("</g>");
    }

    /// Parses SVG groups into detached elements.
    fn parsed(&self, text: &str) -> Vec<Element> {
        let container = self.layers[0].clone_node().ok().and_then(|node| node.dyn_into::<Element>().ok());
        let Some(container) = container.filter(|_| !text.is_empty()) else { return Vec::new() };
        container.set_inner_html(text);
        let mut elements = Vec::new();
        let mut next = container.first_element_child();
        while let Some(element) = next {
            next = element.next_element_sibling();
            elements.push(element);
        }
        elements
    }
}

fn is_among(tiles: Option<(i64, i64)>, tile: i64) -> bool {
    tiles.is_some_and(|(first, last)| (first..=last).contains(&tile))
}

/// Cannot fail: the child is not an ancestor of the parent.
fn append(parent: &Element, child: &Element) {
    drop(parent.append_child(child));
}

/// Appends a new SVG group.
pub fn group(parent: &Element) -> Option<Element> {
    let group = parent.owner_document()?.create_element_ns(Some(SVG), "g").ok()?;
    parent.append_child(&group).ok()?;
    Some(group)
}

/// Translates an element to an axis position.
pub fn place(element: &Element, geometry: &Geometry, along: f64) {
    move_by(element, geometry.orientation, along * geometry.zoom);
}

/// Translates an element along the axis, in canvas pixels.
pub fn move_by(element: &Element, orientation: Orientation, px: f64) {
    set(element, "transform", &moved(orientation, px));
}

fn moved(orientation: Orientation, px: f64) -> String {
    let (x, y) = if orientation == Orientation::Right { (px, 0.0) } else { (0.0, px) };
    format!("translate({} {})", written(x), written(y))
}

/// Cannot fail: the names are valid constants.
pub fn set(element: &Element, name: &str, value: &str) {
    drop(element.set_attribute(name, value));
}
