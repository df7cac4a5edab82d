//! Rounds the times in a program's labels.

use crate::outline::Row;
use faultline_sim::sorted::SortedSet;
use faultline_sim::time::Span;
use faultline_text::Text;

/// Writes "90000.001s" as "25 h", unless two times would then look alike, or it is one of the program's strings.
pub fn round_times(rows: &mut [Row], program: &str) {
    let mut texts: Vec<&mut Text> = Vec::new();
    for row in rows {
        texts.push(&mut row.label);
        texts.push(&mut row.sentence);
        texts.extend(row.itemised.iter_mut().map(|(label, _)| label));
        texts.extend(&mut row.note);
        texts.extend(&mut row.details);
        texts.extend(row.effects.iter_mut().map(|effect| &mut effect.label));
    }

    let is_boundary = |char: char| !char.is_ascii_alphanumeric() && !".-_".contains(char);
    let words = texts.iter().flat_map(|text| text.en.split(is_boundary));
    let times: SortedSet<Span> = words.filter_map(time).collect();
    let mut forms = SortedSet::new();
    let shared: Vec<String> =
        times.iter().map(|time| time.short()).filter(|form| !forms.insert(form.clone())).collect();

    let rounded = |piece: &str| {
        let word = piece.trim_end_matches(is_boundary).trim_end_matches('.');
        if let Some(millis) = word.strip_suffix("ms").filter(|it| it.parse::<u32>().is_ok() && !program.contains(word))
        {
            return piece.replace(word, &format!("{millis} ms"));
        }

        time(word)
            .filter(|time| !shared.contains(&time.short()) && !program.contains(word))
            .map_or_else(|| piece.to_owned(), |time| piece.replace(word, &time.short()))
    };
    for words in texts.into_iter().flat_map(|text| [&mut text.en, &mut text.zh]) {
        *words = words.split_inclusive(is_boundary).map(rounded).collect::<String>().into();
    }
}

/// A time such as `13.001s`.
fn time(value: &str) -> Option<Span> {
    let number = value.strip_suffix('s')?;
    let (seconds, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_plain = !seconds.is_empty() && fraction.len() <= 6;
    format!("{seconds}{fraction:0<6}").parse().ok().filter(|_| is_plain).map(Span::micros)
}
