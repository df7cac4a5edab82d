//! The panels that are drawn together with the messages, over the whole catalogue, at desktop and phone size.

use crate::catalogue::KNOWN;
use faultline_figure::ShownRun;
use faultline_picture::flow::{Area, Flow, FlowLayout, Layout, Orientation};
use faultline_picture::panel::{Drawing, Painter};
use faultline_picture::text_metrics;
use faultline_picture::{Axis, Scale};
use faultline_sim::show::Panel;
use faultline_text::Language;
use roxmltree::{Document, Node};

const DESKTOP: (Orientation, (f64, f64)) = (Orientation::Right, (1_390.0, 620.0));
const PHONE: (Orientation, (f64, f64)) = (Orientation::Down, (366.0, 430.0));

fn run(id: &str) -> ShownRun {
    ShownRun::of(KNOWN.find(id).unwrap_or_else(|| panic!("no scenario {id}")).scenario())
}

/// The layout of a run, and its panel at some events.
fn drawn(
    run: &ShownRun,
    (orientation, size): (Orientation, (f64, f64)),
    language: Language,
    events: impl IntoIterator<Item = u32>,
) -> (Layout, Vec<Drawing>) {
    let axis = Axis::of(run, Scale::Folded);
    let flow = Flow::of(run, &axis);
    let layout = Layout::fit(run, &axis, &flow, orientation, size, 1.0);
    let flow_layout = FlowLayout { run, axis: &axis, flow: &flow, geometry: layout.geometry, language };
    let mut painter = Painter::default();
    (layout, events.into_iter().map(|event| painter.draw(&layout, &flow_layout, &run.scene(event))).collect())
}

/// The panel's text after each event.
fn descriptions(id: &str) -> Vec<String> {
    let run = run(id);
    drawn(&run, DESKTOP, Language::English, 0..run.len()).1.into_iter().map(|panel| panel.description).collect()
}

/// Each text of a panel, with its bounding box.
fn texts(svg: &str) -> Vec<(String, Area)> {
    let svg = format!("<svg>{svg}</svg>");
    let document = Document::parse(&svg).unwrap();
    let texts = document.descendants().filter(|element| element.has_tag_name("text"));
    texts.map(|text| (text.text().unwrap_or_default().to_owned(), bounding_box(text))).collect()
}

fn bounding_box(text: Node) -> Area {
    let number = |name: &str| text.attribute(name).map(|value| value.parse::<f64>().unwrap());
    let has = |class: &str| text.attribute("class").unwrap().split(' ').any(|own| own == class);

    let sizes = [("tally", 22.0), ("tiny", 11.0), ("status", 11.0), ("small", 12.0)];
    let size = sizes.into_iter().find(|(class, _)| has(class)).map_or(13.0, |(_, size)| size);
    let weight = if has("name") || has("status") || has("tally") { text_metrics::BOLD } else { 1.0 };
    let words = text.text().unwrap_or_default();
    let width = number("textLength").unwrap_or(text_metrics::width(words) * weight * size / text_metrics::LABEL_PX);

    let before = [("middle", 0.5), ("end", 1.0)].into_iter().find(|(class, _)| has(class));
    let x = number("x").unwrap() - before.map_or(0.0, |(_, share)| share * width);
    let own = Area { x, y: number("y").unwrap() - 0.8 * size, width, height: size };
    text.ancestors().filter_map(|group| group.attribute("transform")).fold(own, translated)
}

fn translated(area: Area, transform: &str) -> Area {
    let offsets = transform.strip_prefix("translate(").and_then(|rest| rest.strip_suffix(')')?.split_once(' '));
    let (x, y) = offsets.unwrap_or_else(|| panic!("{transform} is not a translation"));
    Area { x: area.x + x.parse::<f64>().unwrap(), y: area.y + y.parse::<f64>().unwrap(), ..area }
}

/// The panel's layout defects in a run's resting frame.
fn defects(run: &ShownRun) -> Vec<String> {
    let rest = run.story().decisive;
    let is_needed =
        |panel: &Panel| matches!(panel, Panel::Queue(_) | Panel::Ring(_) | Panel::Shards(_) | Panel::Views(_));
    let needs_panel = run.scene(rest).panels.iter().any(is_needed);
    let mut defects = Vec::new();
    for picture in [DESKTOP, PHONE] {
        for language in [Language::English, Language::SimplifiedChinese] {
            let mut defect = |defect: String| defects.push(format!("{:?}, {language:?}: {defect}", picture.0));
            let (layout, panels) = drawn(run, picture, language, [rest]);
            let Some(dock) = layout.panel else {
                if needs_panel {
                    defect("no panel".to_owned());
                }
                continue;
            };
            let room = dock.area;
            let svg = panels[0].groups.concat();
            if room.width > picture.1.0 || room.height > picture.1.1 || room.meets(&layout.lanes()) {
                defect(format!("the panel is at {room:?}"));
            }
            let texts = texts(&svg);
            let is_free_lock = texts.iter().any(|(words, _)| ["The lock is free", "锁空闲"].contains(&words.as_str()));
            if texts.len() < 2 && !is_free_lock {
                defect(format!("only {texts:?}"));
            }
            for (index, (words, area)) in texts.iter().enumerate() {
                let is_outside = area.x + area.width > room.width || area.y + area.height > room.height;
                if words.contains('…') || area.x < 0.0 || area.y < 0.0 || is_outside {
                    defect(format!("“{words}” is cut"));
                }
                for (other, _) in texts[..index].iter().filter(|(_, other)| other.meets(area)) {
                    defect(format!("“{words}” overlaps “{other}”"));
                }
            }
        }
    }
    defects
}

#[test]
fn a_stale_holder_is_shown_next_to_the_real_one() {
    let shows_both = |text: &String| text.contains("Client 1, stale") && text.contains("Client 2, holds the lock");
    assert!(descriptions("redis-lock-pause").iter().any(shows_both));
}

#[test]
fn a_small_picture_keeps_only_a_real_queue() {
    let small = (Orientation::Right, (962.0, 440.0));
    let has_panel = |id| drawn(&run(id), small, Language::English, []).0.panel.is_some();
    assert!(!has_panel("redis-lock-pause") && has_panel("zookeeper-lock-middle-dies"));
    assert!(
        descriptions("zookeeper-lock-middle-dies")
            .iter()
            .any(|text| text.starts_with("Lock queue") && text.contains("watches Client"))
    );
}

#[test]
fn the_ring_shows_the_keys_that_moved_and_the_latest_lookup() {
    let id = "load-balancer-ring-gains-a-provider";
    let run = run(id);
    let hashing = run.scenario.protocol.hashing().unwrap();
    let values = &run.scenario.values;
    let scene = run.scene(run.len() - 1);
    let Some(Panel::Ring(ring)) = scene.panels.last() else { panic!("no ring") };
    let keys = (hashing.keys)(values);
    let moved = (hashing.place)(values, ring, &keys).moved(ring).unwrap().keys;
    let (_, panels) = drawn(&run, DESKTOP, Language::English, [scene.event]);
    assert!(moved > 0 && panels[0].description.starts_with(&format!("{moved} of {} keys", keys.names.len())));
    assert_eq!(panels[0].groups[0].matches("class=\"asks ").count(), moved as usize);
    assert!(descriptions(id).iter().any(|text| text.contains("Provider 4 has “#")));
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn queues_rings_and_shards_are_whole_and_legible_in_the_resting_frame() {
        let mut found = Vec::new();
        for (listed, run) in crate::catalogue::runs() {
            let defects = defects(run);
            found.extend(defects.into_iter().map(|defect| format!("{}: {defect}", listed.scenario_spec.id)));
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
    }
}

#[test]
fn each_rate_limiter_shows_its_mechanism_under_the_same_burst() {
    for (id, title, reading) in [
        ("rate-limiter-double-burst", "Fixed window", "2 / 2 full, 2 / 2 full, 0, 1 s, 2 s"),
        ("rate-limiter-sliding-window", "Sliding window", "2 / 2 full"),
        ("rate-limiter-token-bucket", "Token bucket", "0.2 tokens, capacity 2"),
        ("rate-limiter-leaky-bucket", "Leaky bucket", "2 / 2 full"),
    ] {
        let all = descriptions(id);
        let shows = |text: &String| text.contains(&format!("{title}, {reading}")) && text.contains("admitted");
        assert!(all.iter().any(shows), "{id}: {all:#?}");
        assert!(all.last().unwrap().contains("rejected"), "{id}");
    }
}

#[test]
fn a_breaker_goes_through_its_states() {
    let current = |text: &String| Some(text.split_once(", current state")?.0.rsplit(", ").next()?.to_owned());
    let mut states: Vec<String> = descriptions("circuit-breaker-outage").iter().filter_map(current).collect();
    states.dedup();
    assert_eq!(states, ["Closed", "Open", "Half-open", "Closed"]);
}

#[test]
fn a_chapter_on_a_small_phone_has_room_for_the_views() {
    for id in ["rate-limiter-token-bucket", "circuit-breaker-outage"] {
        assert!(drawn(&run(id), (Orientation::Down, (286.0, 300.0)), Language::English, []).0.panel.is_some(), "{id}");
    }
}
