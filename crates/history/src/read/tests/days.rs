//! Times of day, which have no date.

use super::violation;
use crate::{History, Options};

/// Rows are separated by semicolons, and cells by spaces.
fn table(header: &str, rows: &str) -> Result<History, String> {
    let rows = rows.replace("; ", "\n").replace(' ', ",").replace('_', " ");
    History::read(format!("{header}\n{rows}"), &Options::default()).map_err(|bad| bad.to_string())
}

fn operations(rows: &str) -> Result<History, String> {
    table("client,op,value,start,end", rows)
}

fn note(history: &History) -> String {
    history.warnings().iter().map(ToString::to_string).collect()
}

#[test]
fn a_history_is_read_across_midnight() {
    let history = operations("a write 1 23:59:58 23:59:59; b read 1 00:00:01 00:00:02").unwrap();
    assert_eq!(violation(&history), None);
    assert!(note(&history).contains("crossing midnight, from 23:59:58 to 00:00:02 on the next day"));
}

/// In each, the read at `?` is after the write of 2, so that 1 is stale.
#[test]
fn midnight_neither_causes_nor_hides_a_violation() {
    for (rows, reading) in [
        ("a write 1 23:59:50 23:59:51; a write 2 23:59:58 23:59:59; b read ? 00:00:01 00:00:02", "next day"),
        ("a write 1 23:59:58 23:59:59; a write 2 00:00:01 00:00:02; b read ? 00:00:03 00:00:04", "next day"),
        // An operation spans midnight, or ends on it.
        ("a write 1 23:59:50 23:59:51; a write 2 23:59:59 00:00:01; b read ? 00:00:02 00:00:03", "next day"),
        ("a write 1 23:59:50 23:59:51; a write 2 23:59:59 00:00:00; b read ? 00:00:02 00:00:03", "next day"),
        // Sorted as text, by end time, and by client.
        ("b read ? 00:00:02 00:00:03; a write 1 23:59:50 23:59:51; a write 2 23:59:59 00:00:01", "next day"),
        (
            "a write 1 23:59:50 23:59:51; a write 2 00:00:01 00:00:02; c read 1 23:59:55 00:00:03; b read ? 00:00:04 00:00:05",
            "next day",
        ),
        (
            "b read 1 23:30:00 23:30:01; b read ? 03:00:00 03:00:01; c write 1 21:00:00 21:00:01; c write 2 00:10:00 00:10:01",
            "next day",
        ),
        (
            "a write 1 11:59:50_PM 11:59:51_PM; a write 2 12:00:01_AM 12:00:02_AM; b read ? 1:00:00_am 1:00:01_am",
            "next day",
        ),
        (
            "a write 1 23:50:00 23:50:01; b read 1 00:05:00 00:05:01; a read 1 12:00:00 12:00:01; a write 2 23:40:00 23:40:01; \
             b read ? 00:01:00 00:01:01",
            "2 days later",
        ),
        ("a write 1 01:00:00 01:00:01; a write 2 22:00:00 22:00:01; b read ? 23:00:00 23:00:01", "one day"),
        ("a write 1 11:59:50_AM 11:59:51_AM; a write 2 12:59:58_PM 12:59:59_PM; b read ? 1:00:01_PM 1:00:02_PM", ""),
        (
            "b read 1 09:00:00 09:00:01; b read ? 17:00:00 17:00:01; c write 1 08:00:00 08:00:01; c write 2 16:00:00 16:00:01",
            "",
        ),
    ] {
        for (value, is_stale) in [("1", true), ("2", false)] {
            let history = operations(&rows.replace('?', value)).unwrap_or_else(|why| panic!("{rows}: {why}"));
            assert_eq!(violation(&history).is_some(), is_stale, "{rows}");
            let note = note(&history);
            assert!(note.contains(reading) && note.is_empty() == reading.is_empty(), "{rows}: {note}");
        }
    }
}

#[test]
fn times_whose_order_is_unknown_are_refused() {
    for (rows, cause) in [
        ("b read 1 00:00:01 00:00:02; a write 1 23:59:58 23:59:59", "line 3: the times have no date"),
        ("b read 1 00:00:01 00:30:00; a write 1 22:00:00 23:59:59", "may cross midnight"),
        ("a write 1 20:00:00 20:00:01; b read 1 02:00:00 02:00:01", "may cross midnight"),
        ("a write 1 11:00:00 11:00:01; a read 1 02:00:00 02:00:01", "line 3: the times have no date"),
        (
            "a write 1 23:50:00 23:50:01; a read 1 00:10:00 00:10:01; a read 1 23:55:00 23:55:01",
            "line 4: the times have no date",
        ),
        // Two nights, sorted by client.
        (
            "a write 1 23:50:00 23:50:01; a read 1 00:10:00 00:10:01; a read 1 22:00:00 22:00:01; a read 1 00:20:00 00:20:01; \
             b read 1 23:00:00 23:00:01; b read 1 00:05:00 00:05:01",
            "may cross midnight",
        ),
        (
            "a write 1 12:59:58 12:59:59; b read 1 01:00:01 01:00:02",
            "line 3: the times seem to be from a 12-hour clock",
        ),
        ("b read 1 01:00:01 01:00:02; a write 1 12:59:58 12:59:59", "12-hour clock"),
        ("a write 1 11:59:58 11:59:59; b read 1 00:00:01 00:00:02", "12-hour clock"),
        ("a write 1 12:59:59 01:00:01", "12-hour clock"),
        ("a write 1 10:00:05 10:00:04", "ends before it starts"),
        ("a write 1 59:58.1 59:59.0; b read 1 00:01.0 00:02.0", "line 2: “59:58.1” has no hours or no seconds"),
        ("a write 1 2024-05-06T23:59:58 2024-05-06T23:59:59; b read 1 00:00:01 00:00:02", "line 3: only some times"),
        ("a write 1 23:59:58 2024-05-07T00:00:01", "only some times"),
    ] {
        let why = operations(rows).err().unwrap_or_else(|| panic!("{rows} is accepted"));
        assert!(why.contains(cause), "{rows}: {why}");
    }
}

#[test]
fn events_may_cross_midnight_in_the_order_of_the_file() {
    let events = |rows| table("time,client,type,op,value", rows);
    let write = "23:59:58 a invoke write 1; 23:59:59 a ok write 1";
    let read = "00:00:01 b invoke read nil; 00:00:02 b ok read 1";
    let ordered = format!("{write}; {read}");
    let sorted = format!("{read}; {write}");

    assert_eq!(violation(&events(&ordered).unwrap()), None);
    assert!(events(&sorted).is_err_and(|why| why.contains("may cross midnight")));
    let swapped = events("10:00:02 a invoke write 1; 10:00:01 a ok write 1");
    assert!(swapped.is_err_and(|why| why.contains("before the previous one's")));
}

#[test]
fn a_fault_after_midnight_follows_the_operations_before_it() {
    let rows = "a write 1 23:59:58 23:59:59; nemesis kill 0 00:00:00 00:00:03; b read 1 00:00:01 00:00:02";
    let history = operations(rows).unwrap();
    assert_eq!((history.faults[0].from, history.faults[0].to), (2, Some(4)));
}
