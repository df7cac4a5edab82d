use super::*;
use crate::marks::Mark;
use crate::text_metrics;
use faultline_shop::{Design, Study};

fn findings(link: &str) -> Findings {
    Study::new(&Design::read(link).unwrap()).finish()
}

fn has_path(picture: &Picture, wanted: &str) -> bool {
    let mut marks = picture.groups.iter().flat_map(|group| &group.marks);
    marks.any(|mark| matches!(mark, Mark::Path { class, .. } if *class == wanted))
}

/// Each label with its baseline and its left and right edges.
fn texts(picture: &Picture) -> Vec<(&str, f64, f64, f64)> {
    let marks = picture.groups.iter().flat_map(|group| &group.marks);
    let placed = marks.filter_map(|mark| {
        let Mark::Words { class, x, y, words } = mark else { return None };
        let width = text_metrics::width(words);
        let before = [("end", 1.0), ("middle", 0.5)].into_iter().find(|(anchor, _)| class.contains(anchor));
        let left = x - width * before.map_or(0.0, |(_, share)| share);
        Some((&**words, *y, left, left + width))
    });
    placed.collect()
}

const DESK: Room = Room { width: 880.0, language: Language::English };

#[test]
fn congestion_and_the_violation_marker_appear_only_under_overload() {
    let [calm, full] = ["1/shop", "1/shop?load=1000"].map(|link| Picture::of(&findings(link), DESK));
    for class in ["jam", "torn", "edge full", "left"] {
        assert!(!has_path(&calm, class) && has_path(&full, class), "{class}");
    }
    // A hidden frame has no width.
    assert!(has_path(&Picture::of(&findings("1/shop?load=1000"), Room { width: 0.0, ..DESK }), "torn"));
    assert_eq!(Picture::of(&Findings::of(&Design::default()), DESK).height, full.height);
}

#[test]
fn boxes_show_offered_load_and_mark_a_tier_near_saturation() {
    let overloaded = Picture::of(&findings("1/shop?load=1000&server=100"), DESK);
    for percent in ["1,000%", "235%"] {
        assert!(texts(&overloaded).iter().any(|(words, ..)| *words == percent), "{percent}");
    }
    let near = Picture::of(&findings("1/shop?load=400"), DESK);
    assert!(has_path(&near, "edge near") && !has_path(&near, "edge full"));
}

#[test]
fn labels_neither_overlap_nor_overflow() {
    for link in [
        "1/shop?load=1000",
        "1/shop?load=1000&on=index",
        "1/shop?load=1500&on=balancer,replicas,shard&server=10&database=10",
        "1/shop?load=sale&on=index,cache,split,replicas,shard,queue",
    ] {
        let findings = findings(link);
        for language in [Language::English, Language::SimplifiedChinese] {
            for width in [328.0, 880.0] {
                let picture = Picture::of(&findings, Room { width, language });
                let texts = texts(&picture);
                for (index, (words, y, left, right)) in texts.iter().enumerate() {
                    assert!(*left >= -0.5 && *right <= width + 0.5, "{link} at {width}: {words}");
                    let covered = texts[..index].iter().find(|(_, at, from, to)| at == y && from < right && left < to);
                    assert_eq!(covered, None, "{link} at {width}: {words}");
                }
            }
        }
    }
}
