use super::*;
use crate::svg::ColourScheme;

const LANGUAGES: [Language; 2] = [Language::English, Language::SimplifiedChinese];
/// Picture widths: two phones, a side panel, a tablet and a wide screen.
const WIDTHS: [f64; 5] = [288.0, 328.0, 440.0, 740.0, 1100.0];

fn name(node: NodeId) -> &'static str {
    ["a1", "a2", "b1", "b2"][node.index()]
}

fn shown(history: &History, language: Language) -> Shown<'_> {
    Shown { history, name: &|node| name(node), language }
}

/// Visits every fixture in both languages, at every width, with and without a fixed height.
fn each(mut look: impl FnMut(&str, &Picture)) {
    for (name, history) in fixture::all() {
        for width in WIDTHS {
            for (language, height) in
                LANGUAGES.into_iter().flat_map(|language| [(language, None), (language, Some(520.0))])
            {
                let room = Room::new(width, height, history.clients.len(), history.steps());
                look(&format!("{name} at {width}"), &Picture::of(&shown(&history, language), &room));
            }
        }
    }
}

fn all_labels(picture: &Picture) -> Vec<&Label> {
    let held = picture.effects.iter().flat_map(|effects| &effects.held).filter_map(|held| held.value.as_ref());
    let possible = picture.violation_marker.iter().filter_map(|marker| marker.possible.as_ref());
    picture.labels.iter().chain(held).chain(possible).collect()
}

#[test]
fn labels_neither_overlap_nor_leave_the_picture() {
    each(|name, picture| {
        let all = all_labels(picture);
        let size = picture.frame.size.font_px;
        for (index, one) in all.iter().enumerate() {
            assert!(one.x >= 0.0 && one.x + one.width <= picture.width, "{name}: {one:?}");
            assert!(one.y - size >= 0.0 && one.y + 4.0 <= picture.height, "{name}: {one:?}");
            for other in &all[index + 1..] {
                let apart = one.x + one.width <= other.x || other.x + other.width <= one.x;
                assert!(apart || (one.y - other.y).abs() >= size + 7.0, "{name}: {one:?} covers {other:?}");
            }
        }
    });
}

#[test]
fn labels_avoid_bars_and_the_violation_marker() {
    each(|name, picture| {
        let frame = &picture.frame;
        for label in all_labels(picture) {
            if let Some(marker) = &picture.violation_marker {
                let is_apart = label.x > marker.x
                    || label.x + label.width < marker.x
                    || label.y - frame.size.font_px >= marker.foot;
                assert!(is_apart, "{name}: {label:?} is torn at {}", marker.x);
            }
            for bar in &picture.bars {
                let y = frame.y(bar.lane, bar.from);
                let is_beside = label.x + label.width <= bar.from || label.x >= bar.to;
                assert!(
                    is_beside || label.y + 3.0 <= y - frame.size.half || label.y - frame.size.font_px >= y,
                    "{name}: {label:?}"
                );
            }
        }
    });
}

#[test]
fn a_client_does_one_thing_at_a_time() {
    each(|name, picture| {
        for (index, bar) in picture.bars.iter().enumerate() {
            assert!(bar.from < bar.to && bar.to <= picture.width, "{name}: {bar:?}");
            for other in picture.bars[index + 1..].iter().filter(|other| other.lane == bar.lane) {
                assert!(bar.to <= other.from, "{name}: {bar:?} and {other:?}");
            }
        }
    });
}

#[test]
fn linearization_points_lie_between_invocation_and_response() {
    let history = fixture::healthy();
    let picture = Picture::of(&shown(&history, Language::English), &Room::new(740.0, None, 4, history.steps()));
    let effects = picture.effects.expect("an order");
    assert_eq!(effects.at.len(), 10);
    assert!(effects.at.windows(2).all(|pair| pair[0].0 < pair[1].0), "{:?}", effects.at);
    let Explained::InOrder(order) = &history.explained else { panic!() };
    for (effect, (x, y)) in order.iter().zip(&effects.at) {
        let bar = &picture.bars[effect.operation as usize];
        assert!(bar.from < *x && *x < bar.to && picture.frame.y(bar.lane, 0.0) == *y, "{bar:?} at {x}");
    }
    let held: Vec<_> = effects.held.iter().map(|held| held.value.as_ref().map(|label| label.words.as_str())).collect();
    assert_eq!(held, [Some("0"), Some("1"), Some("2"), Some("4"), Some("5"), Some("6"), Some("7")]);
}

#[test]
fn the_layout_is_stable_during_playback() {
    let whole = fixture::long(20);
    let room = Room::new(740.0, Some(400.0), 4, whole.steps());
    let end = Picture::of(&shown(&whole, Language::English), &room);
    for count in 0..20 {
        let Explained::InOrder(order) = &whole.explained else { panic!() };
        let explained = Explained::InOrder(order[..count].to_vec());
        let history = History { operations: whole.operations[..count].to_vec(), explained, ..whole.clone() };
        let picture = Picture::of(&shown(&history, Language::English), &room);
        assert_eq!((picture.width, picture.height), (end.width, end.height));
        assert!(picture.bars.iter().zip(&end.bars).all(|(one, other)| (one.from, one.to) == (other.from, other.to)));
        assert!(
            picture
                .effects
                .iter()
                .flat_map(|effects| &effects.at)
                .zip(&end.effects.as_ref().unwrap().at)
                .all(|(one, other)| one == other)
        );
    }
}

#[test]
fn a_non_linearizable_history_has_a_violation_marker() {
    for width in WIDTHS {
        let history = fixture::broken();
        let picture = Picture::of(&shown(&history, Language::English), &Room::new(width, None, 4, history.steps()));
        let marker = picture.violation_marker.as_ref().expect("a violation marker");
        assert!(picture.effects.is_none() && marker.why.len() == 1);
        let strong: Vec<_> = picture.labels.iter().filter(|label| label.weight > Weight::Plain).collect();
        let said: Vec<_> = strong.iter().map(|label| (label.words.as_str(), label.weight)).collect();
        assert_eq!(said[0], ("read 9", Weight::Wrong), "{width}");
        assert!(["read 10", "10"].contains(&said[1].0) && said[1].1 == Weight::Excludes, "{width}: {said:?}");
    }
}

#[test]
fn long_histories_are_few_marks() {
    let history = fixture::long(5_000);
    let picture = Picture::of(&shown(&history, Language::English), &Room::new(740.0, None, 4, history.steps()));
    assert!(picture.bars.len() <= 200 && picture.width < 2_400.0, "{} bars, {}", picture.bars.len(), picture.width);
    let effects = picture.effects.expect("an order");
    assert!(effects.at.len() <= 200 && effects.held.len() <= 60, "{}", effects.held.len());
}

#[test]
fn a_window_draws_its_own_operations_and_stays_within_the_history() {
    let history = fixture::long(10_000);
    let opening = Window::opening(&history, 740.0);
    assert_eq!(opening.steps().start(), &1);
    assert_eq!(opening.around(0), opening);
    assert_eq!(opening.around(u32::MAX).steps().end(), &20_000);
    let window = opening.around(9_001);
    let picture = Picture::of(&shown(&history, Language::English), &window.room(&history, 740.0));
    assert!(picture.bars.iter().all(|bar| bar.operation.abs_diff(4_500) < 20 && bar.look != BarStyle::Open));
    let effects = picture.effects.expect("an order");
    assert!(effects.at.len() > 10 && effects.held.iter().all(|held| held.x < picture.width));
}

#[test]
fn a_window_opens_on_the_operations_that_contradict_each_other() {
    let not = Contradiction { operation: 7_000, excluded_by: vec![6_980], text: Text::NONE, possible: None };
    let history = History { explained: Explained::Not(not), ..fixture::long(10_000) };
    for width in WIDTHS {
        let window = Window::opening(&history, width);
        let marker = |window: Window| {
            Picture::of(&shown(&history, Language::English), &window.room(&history, width)).violation_marker
        };
        assert_eq!(marker(window).expect("a violation marker").why.len(), 1);
        assert_eq!([marker(window.around(100)), marker(window.around(19_000))], [None, None]);
    }
}

/// To inspect the pictures, write them to a folder: `FAULTLINE_PICTURES=/tmp cargo test -p faultline-picture history`.
#[test]
fn each_picture_exports_as_standalone_svg() {
    let folder = std::env::var_os("FAULTLINE_PICTURES").map(std::path::PathBuf::from);
    for (name, history) in fixture::all() {
        for (width, colour_scheme, language) in
            [(1100.0, ColourScheme::Light, Language::English), (328.0, ColourScheme::Dark, Language::SimplifiedChinese)]
        {
            let shown = shown(&history, language);
            let height = (width > 700.0).then_some(400.0);
            let picture = Picture::of(&shown, &Room::new(width, height, history.clients.len(), history.steps()));
            let text = write(&picture, told(&shown).in_language(language), colour_scheme);
            assert!(text.contains("<title>") && text.ends_with("</svg>\n"));
            if let Some(folder) = &folder {
                std::fs::write(folder.join(format!("history_{name}-{width}.svg")), text).expect("a folder to write to");
            }
        }
    }
}
