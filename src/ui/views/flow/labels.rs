//! The visible labels and ruler ticks, none clipped by an edge. They are diffed against the DOM, because recreating
//! them at every event would cost more than the rest of a frame.

use super::tiles::{group, place};
use faultline_picture::flow::labels::{Label, Page};
use faultline_picture::flow::ruler::Tick;
use faultline_picture::flow::{Area, FlowLayout, Geometry};
use faultline_picture::svg;
use faultline_sim::sorted::{SortedMap, map_of};
use faultline_sim::trace::EventIndex;
use web_sys::Element;

/// The maximum number of labels mounted in one step.
const LABELS_PER_STEP: usize = 12;

/// A page's labels, keyed by memory address, which is unique while the page lives.
type ByAddress<'a, Item> = SortedMap<usize, &'a Item>;

fn by_address<'a, Item>(elements: impl Iterator<Item = &'a Item>) -> ByAddress<'a, Item> {
    map_of(elements.map(|item| (std::ptr::from_ref(item) as usize, item)))
}

/// The mounted labels, by page.
pub struct LabelPages {
    container: Element,
    pages: SortedMap<usize, MountedPage>,
}

/// The mounted labels of one page, in their own group.
struct MountedPage {
    group: Element,
    /// The group's axis position.
    along: f64,
    elements: SortedMap<usize, Element>,
}

impl LabelPages {
    pub fn new(container: Element) -> LabelPages {
        LabelPages { container, pages: SortedMap::new() }
    }

    /// Removes the labels of all other pages.
    fn keep(&mut self, is_wanted: impl Fn(usize) -> bool) {
        self.pages.retain(|page, board| {
            let stays = is_wanted(*page);
            if !stays {
                board.group.remove();
            }
            stays
        });
    }

    /// Diffs a page's mounted labels against `wanted`, adding as many as `budget` allows. `write` must produce exactly
    /// one element per label.
    fn show<Item>(
        &mut self,
        page: usize,
        wanted: &ByAddress<Item>,
        (geometry, along): (&Geometry, f64),
        budget: &mut Budget,
        write: impl Fn(&mut String, &Item),
    ) {
        if wanted.is_empty() && !self.pages.contains_key(&page) {
            return;
        }
        if !self.pages.contains_key(&page) {
            let Some(group) = group(&self.container) else { return };
            self.pages.insert(page, MountedPage { group, along: f64::NAN, elements: SortedMap::new() });
        }
        let Some(board) = self.pages.get_mut(&page) else { return };
        if board.along != along {
            board.along = along;
            place(&board.group, geometry, along);
        }
        board.elements.retain(|item, element| {
            let stays = wanted.contains_key(item);
            if !stays {
                element.remove();
            }
            stays
        });
        let mut new: Vec<(usize, &Item)> = wanted
            .iter()
            .filter(|(item, _)| !board.elements.contains_key(item))
            .map(|(key, item)| (*key, *item))
            .collect();
        budget.take(&mut new);
        if new.is_empty() {
            return;
        }
        let mut text = String::new();
        for (_, item) in &new {
            write(&mut text, item);
        }
        // Cannot fail: the group is in the document.
        drop(board.group.insert_adjacent_html("beforeend", &text));
        let mut last = board.group.last_element_child();
        for (key, _) in new.iter().rev() {
            let Some(element) = last else { return };
            last = element.previous_element_sibling();
            board.elements.insert(*key, element);
        }
    }
}

/// The number of labels that one step may still mount: text layout is slow.
struct Budget {
    left: usize,
    /// Whether any labels were left out.
    is_exceeded: bool,
}

impl Budget {
    /// Truncates the labels to the remaining budget, and charges them to it.
    fn take<Item>(&mut self, elements: &mut Vec<Item>) {
        self.is_exceeded |= elements.len() > self.left;
        elements.truncate(self.left);
        self.left -= elements.len();
    }
}

/// The visible range and the playhead.
pub struct View {
    /// The event at the playhead.
    pub at: EventIndex,
    /// The visible range of the axis.
    pub ends: (f64, f64),
    /// No tick starts before this position.
    pub ticks_from: f64,
    /// No label starts after this position.
    pub labels_until: f64,
    pub playhead: f64,
    /// The axis position that groups are positioned relative to.
    pub origin: f64,
}

/// Removes the labels and ticks of all other pages.
pub fn keep((labels, ticks): (&mut LabelPages, &mut LabelPages), is_wanted: impl Fn(usize) -> bool) {
    labels.keep(&is_wanted);
    ticks.keep(&is_wanted);
}

/// Mounts a batch of labels and ticks, and returns whether more remain. All visible pages must have been laid out.
pub fn show(
    (labels, ticks): (&mut LabelPages, &mut LabelPages),
    flow: &FlowLayout,
    pages: &SortedMap<usize, (Page, Vec<Tick>)>,
    view: &View,
) -> bool {
    let mut budget = Budget { left: LABELS_PER_STEP, is_exceeded: false };
    let (from, to) = view.ends;
    let in_view = flow.page_at(from)..=flow.page_at(to);
    keep((&mut *labels, &mut *ticks), |page| in_view.contains(&page));
    for (page, (placed, ruler)) in pages.iter().filter(|(page, _)| in_view.contains(page)) {
        let start = flow.page_ends(*page).0;
        let own = flow.from_origin(start);
        let geometry = &own.geometry;
        let along = start - view.origin;
        let displayed = placed.visible(&own, view.at, view.ends, view.labels_until);
        labels.show(
            *page,
            &by_address(displayed.into_iter()),
            (geometry, along),
            &mut budget,
            |text, label: &Label| svg::label(text, label),
        );
        let now = flow.run.trace.event(view.at).at;
        let inside = |tick: &&Tick| tick.is_shown((view.ticks_from, to), view.playhead, now, geometry.zoom);
        let displayed = by_address(ruler.iter().filter(inside));
        ticks.show(*page, &displayed, (geometry, along), &mut budget, |text, tick: &Tick| {
            svg::tick(text, geometry, tick)
        });
    }
    budget.is_exceeded
}

/// The labels of the bands in view, clear of the other labels, as SVG.
pub fn band_labels(flow: &FlowLayout, pages: &SortedMap<usize, (Page, Vec<Tick>)>, view: &View) -> String {
    let flow = flow.from_origin(view.origin);
    let mut taken = Vec::new();
    for (page, (placed, _)) in pages.iter().filter(|_| flow.run.story().is_detailed) {
        // Labels are placed relative to the start of their page.
        let start = flow.page_ends(*page).0;
        let by = flow.geometry.point(start, 0.0);
        let visible = placed.visible(&flow.from_origin(start), view.at, view.ends, view.labels_until);
        taken.extend(visible.iter().map(|it| Area { x: it.area.x + by.x, y: it.area.y + by.y, ..it.area }));
    }
    let mut text = String::new();
    for label in flow.band_labels(view.at, view.ends, taken) {
        svg::label(&mut text, &label);
    }
    text
}
