use super::*;
use crate::marks::Mark;
use crate::svg::ColourScheme;
use faultline_sim::show::{EntryState, Quorum, QuorumOn};

const LANGUAGES: [Language; 2] = [Language::English, Language::SimplifiedChinese];
/// Picture widths: two phones, a side panel, a tablet and a wide screen.
const WIDTHS: [f64; 5] = [288.0, 328.0, 440.0, 740.0, 860.0];

fn name(node: NodeId) -> &'static str {
    ["s1", "s2", "s3", "s4", "s5", "s6", "s7"][node.index()]
}

fn shown(logs: &Logs, language: Language) -> Shown<'_> {
    Shown { logs, before: None, name: &name, now: fixture::NOW, language }
}

fn picture(logs: &Logs, width: f64) -> Picture {
    Picture::of(&shown(logs, Language::English), &Room::new(width, None, logs.servers.len(), 0))
}

/// Visits every fixture in both languages and at every width.
fn each(mut look: impl FnMut(&str, &Logs, &Picture)) {
    for (name, logs) in fixture::all() {
        for width in WIDTHS {
            for language in LANGUAGES {
                let room = Room::new(width, None, logs.servers.len(), 0);
                look(&format!("{name} at {width}"), &logs, &Picture::of(&shown(&logs, language), &room));
            }
        }
    }
}

/// The horizontal extent of a label.
fn reach(handle: &Handle) -> (f64, f64) {
    (handle.x, handle.x + handle.width)
}

#[test]
fn columns_fit_their_room_and_follow_each_other() {
    each(|name, logs, picture| {
        let columns = &picture.columns.all;
        assert!(picture.frame.log + picture.columns.width <= picture.width, "{name}: {}", picture.columns.width);
        for pair in columns.windows(2) {
            assert_eq!(pair[0].last() + 1, pair[1].first, "{name}");
            assert!(pair[0].x + pair[0].width <= pair[1].x, "{name}");
        }
        let end = logs.servers.iter().map(columns::last).max();
        assert_eq!(columns.last().map(Column::last), end, "{name}");
    });
}

#[test]
fn quorum_lines_cover_no_entry() {
    each(|name, _, picture| {
        let lines = picture
            .combs
            .iter()
            .map(|quorum_line| quorum_line.x)
            .chain(picture.violation_marker.iter().map(|marker| marker.x));
        for x in lines {
            for bar in picture.rows.iter().flat_map(|row| &row.bars) {
                assert!(x + 5.0 <= bar.x + 2.0 || x - 5.0 >= bar.x + bar.width - 3.0, "{name}: {x} covers {bar:?}");
            }
        }
    });
}

#[test]
fn quorum_lines_cross_no_label() {
    each(|name, _, picture| {
        let combs = picture.combs.iter().map(|quorum_line| (quorum_line.x, &quorum_line.handle));
        let lines: Vec<(f64, &Handle)> =
            combs.chain(picture.violation_marker.iter().map(|marker| (marker.x, &marker.handle))).collect();
        for (index, (x, handle)) in lines.iter().enumerate() {
            let (from, to) = reach(handle);
            assert!(from >= 0.0 && to <= picture.width, "{name}: {handle:?}");
            assert!(handle.y + 8.0 <= picture.height, "{name}: {handle:?}");
            for (other_x, other) in lines.iter().enumerate().filter(|(other, _)| *other != index).map(|(_, line)| line)
            {
                let passes = other.y >= handle.y && *other_x > from - 3.0 && *other_x < to + 3.0;
                assert!(!passes, "{name}: the line of {:?} goes through {handle:?} of {x}", other.words);
                assert!((other.y - handle.y).abs() >= HANDLE_PITCH, "{name}");
            }
        }
    });
}

#[test]
fn ten_thousand_entries_are_a_few_columns_and_few_marks() {
    let logs = fixture::long();
    let wide = picture(&logs, 860.0);
    assert!((8..=14).contains(&wide.columns.all.len()), "{:?}", wide.columns.all);
    let narrow = picture(&logs, 328.0);
    assert!(narrow.columns.all.len() >= 4, "{:?}", narrow.columns);
    let mut count = 0;
    let mut groups = wide.marks();
    while let Some(group) = groups.pop() {
        for mark in group.marks {
            count += 1;
            if let Mark::Group(inner) = mark {
                groups.push(inner);
            }
        }
    }
    assert!(count < 260, "{count} marks");
    // The newest ones are never folded.
    assert_eq!(wide.columns.all.last().map(|column| column.count), Some(1));
}

#[test]
fn entries_that_differ_everywhere_still_fit() {
    let mut logs = fixture::long();
    for server in &mut logs.servers {
        for (index, entry) in server.entries.iter_mut().enumerate() {
            *entry = entry.take().filter(|_| index % 3 > 0);
        }
    }
    for width in WIDTHS {
        let picture = picture(&logs, width);
        assert!(picture.frame.log + picture.columns.width <= width, "{width}: {:?}", picture.columns.all);
    }
}

#[test]
fn figure_7_shows_what_each_follower_has() {
    let picture = picture(&fixture::seven(), 860.0);
    assert!(picture.columns.all.iter().all(|column| !column.is_folded()));
    let looks =
        |row: &Row| -> Vec<(BarStyle, usize)> { row.bars.iter().map(|bar| (bar.look, bar.cells.len())).collect() };
    let entries = |epoch, state, count| (BarStyle::Entries(EntryColour::Epoch(epoch), state), count);
    use EntryState::{Conflicting, Decided, OnDisk};
    assert_eq!(looks(&picture.rows[2]), [entries(1, Decided, 3), entries(4, OnDisk, 1)]);
    // The quorum line after entry 9 splits the bar.
    let last = [entries(2, Conflicting, 3), entries(3, Conflicting, 3), entries(3, Conflicting, 2)];
    assert_eq!(looks(&picture.rows[6]), [&[entries(1, Decided, 3)][..], &last].concat());
    let decided = picture.indexes.iter().find(|index| index.is_decided).map(|index| index.number.as_str());
    assert_eq!(decided, Some("9"));
}

#[test]
fn figure_8_shows_a_majority_that_does_not_commit() {
    let picture = picture(&fixture::eight(), 440.0);
    let void = picture.combs.iter().find(|quorum_line| !quorum_line.decides).expect("a comb that decides nothing");
    assert_eq!((void.teeth.len(), void.handle.words.as_str()), (3, "on 3 of 5, older term"));
    let change: Vec<usize> = picture.rows.iter().map(|row| row.change.len()).collect();
    assert_eq!(change, [1, 0, 1, 0, 0]);
}

#[test]
fn a_lost_entry_displaces_what_comes_after_it() {
    let picture = picture(&fixture::eight_broken(), 440.0);
    let marker = picture.violation_marker.as_ref().expect("a violation marker");
    for bar in picture.rows.iter().flat_map(|row| &row.bars) {
        assert_eq!(bar.is_torn, bar.x > marker.x, "{bar:?}");
    }
    assert_eq!(marker.handle.words, "entry 2 is lost");
}

#[test]
fn newly_committed_entries_are_animated() {
    let before = fixture::eight();
    let mut logs = fixture::eight();
    for entry in logs.servers[0].entries.iter_mut().flatten() {
        entry.state = EntryState::Decided;
        entry.is_new = false;
    }
    let shown = Shown { before: Some(&before), ..shown(&logs, Language::English) };
    let picture = Picture::of(&shown, &Room::new(440.0, None, 5, 0));
    let change: Vec<EntryChange> = picture.rows[0].bars.iter().map(|bar| bar.change).collect();
    assert_eq!(change, [EntryChange::None, EntryChange::Decided, EntryChange::Decided]);
}

#[test]
fn height_and_columns_are_stable_during_playback() {
    let whole = fixture::seven();
    let room = Room::new(740.0, Some(420.0), 7, 12);
    let end = Picture::of(&shown(&whole, Language::English), &room);
    for entries in 0..12 {
        let mut logs = whole.clone();
        logs.servers.iter_mut().for_each(|server| server.entries.truncate(entries));
        logs.quorums.retain(|quorum| quorum.on == QuorumOn::Epoch);
        let picture = Picture::of(&shown(&logs, Language::English), &room);
        assert_eq!(picture.height, end.height);
        for (column, last) in picture.columns.all.iter().zip(&end.columns.all).take(9) {
            assert_eq!((column.x, column.width), (last.x, last.width));
        }
    }
    assert!(end.height <= 420.0, "{}", end.height);
}

#[test]
fn empty_and_degenerate_logs_do_not_panic() {
    let mut logs = fixture::eight();
    logs.servers.iter_mut().for_each(|server| server.entries.clear());
    picture(&logs, 328.0).marks();
    logs.servers.clear();
    picture(&logs, 0.0).marks();
    logs = fixture::eight();
    logs.quorums.push(Quorum { on: QuorumOn::Entry(u32::MAX), ..logs.quorums[0].clone() });
    logs.broken = Some(0);
    picture(&logs, 100.0).marks();
}

#[test]
fn display_names_are_abbreviated_only_in_a_narrow_picture() {
    let logs = fixture::eight();
    let shown = shown(&logs, Language::English);
    let name = |node: NodeId| {
        let number = node.0 + 1;
        faultline_text::say!("Server {number}", "服务器 {number}")
    };
    for (width, first) in [(328.0, "S1"), (740.0, "Server 1")] {
        assert_eq!(Picture::named(&shown, &Room::new(width, None, 5, 0), &name).names[0], first);
    }
    assert!(describe(&shown, &name).en.starts_with("Server 1 is the leader in term 4."));
}

#[test]
fn the_description_is_in_both_languages() {
    let logs = fixture::eight();
    let told = told(&shown(&logs, Language::English));
    assert_eq!(
        told.en,
        "s1 is the leader in term 4. Votes: elected by 3 of 5 (s1, s2, s3). \
         Up to entry 1: committed: on 5 of 5 (s1, s2, s3, s4, s5). Up to entry 2: on 3 of 5, older term (s1, s2, s3). \
         s1: last index 3, last entry in term 4, 1 applied. s2: last index 2, last entry in term 2, 1 applied. \
         s3: last index 2, last entry in term 2, 1 applied. s4: last index 1, last entry in term 1, 1 applied. \
         s5: last index 2, last entry in term 3, 1 applied, down."
    );
    assert!(told.zh.starts_with("s1 是任期 4 的 Leader。投票：3/5 票当选（s1、s2、s3）。"), "{}", told.zh);
}

#[test]
fn the_description_counts_holes_before_a_conflicting_entry() {
    let mut logs = fixture::eight();
    let entries = &mut logs.servers[0].entries;
    entries[0] = None;
    entries[2].as_mut().unwrap().state = EntryState::Conflicting;

    let told = told(&shown(&logs, Language::English));
    assert!(told.en.contains("gap at index 1, conflicting entries from index 3"), "{}", told.en);
}

/// To inspect the pictures, write them to a folder: `FAULTLINE_PICTURES=/tmp cargo test -p faultline-picture log`.
#[test]
fn each_picture_exports_as_standalone_svg() {
    let folder = std::env::var_os("FAULTLINE_PICTURES").map(std::path::PathBuf::from);
    for (name, logs) in fixture::all() {
        for (width, colour_scheme, language) in
            [(860.0, ColourScheme::Light, Language::English), (328.0, ColourScheme::Dark, Language::SimplifiedChinese)]
        {
            let shown = shown(&logs, language);
            let height = (width > 700.0).then_some(500.0);
            let picture = Picture::of(&shown, &Room::new(width, height, logs.servers.len(), 0));
            let text = write(&picture, &shown, colour_scheme);
            assert!(text.contains("<title>") && text.ends_with("</svg>\n"));
            if let Some(folder) = &folder {
                std::fs::write(folder.join(format!("logs_{name}-{width}.svg")), text).expect("a folder to write to");
            }
        }
    }
}
