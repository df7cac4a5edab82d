//! A figure in a link: a version, a full stop, and its edits, packed like a program's source.
//!
//! Version 1 has one edit on each line: a letter and its fields, separated by tabs. A text is one field, or else two, in
//! English and in Chinese. Version 2 adds a line that names a run, to which the claims after it are bound. Version 3 adds the lines of
//! a [`Description`], which begin with a digit. Its plain lists follow the packed edits instead, so that a link shows them.
//! Edits are written in the first version that has them. **Links store all these formats, so they must stay readable.**

use super::run_id::RunId;
use super::stored::{Claim, StoredEdits};
use crate::composition::{Description, Entry};
use faultline_link::packing::{pack, unpack};
use faultline_protocol::annotation::{Annotation, Extra, Name, Names};
use faultline_scenario::link::{EDITS_BYTES_MAX, FIGURE_LISTS, is_list_letter};
use faultline_text::{Text, say};
use std::sync::Arc;

const VERSIONS: [&str; 3] = ["1", "2", "3"];
/// Begins the line that names a run.
const RUN: &str = "@\t";
/// Of that line. It does not count towards the limits, so that any figure can be bound to its run.
const RUN_BYTES: usize = 20;

pub(crate) const EDITS_MAX: usize = 200;
/// In characters.
pub const TEXT_MAX: usize = 300;
pub const NODE_NAME_MAX: usize = 40;
/// Of all edits, before they are packed.
pub const BYTES_MAX: usize = 12 * 1024;

const DAMAGED: Text = Text::new(
    "The edits of this figure are damaged, so it is shown without them. The link may be cut off: copy all of it again.",
    "这张图的编辑内容已损坏，因此按未编辑的样子显示。链接可能被截断了，请重新复制完整的链接。",
);
const NEWER: Text = Text::new(
    "The edits of this figure need a newer release, so it is shown without them. Open the link on the site that created it.",
    "这张图的编辑内容需要更新的版本，因此按未编辑的样子显示。请在生成该链接的站点打开。",
);

/// `None` without any edits. The error says which limit they exceed.
pub fn encode(edits: impl Into<StoredEdits>) -> Result<Option<Arc<str>>, Text> {
    let edits = edits.into();
    check_all(&edits)?;

    let mut lines: Vec<String> = edits.unbound.annotations().iter().filter_map(line).collect();
    for claims in edits.claims.chunk_by(|one, next| one.run == next.run) {
        let RunId { inputs, steps } = claims[0].run;
        lines.push(format!("{RUN}{inputs:x}\t{steps:x}"));
        lines.extend(claims.iter().filter_map(|claim| line(&claim.edit)));
    }

    let mut description = edits.description;
    let lists = take_plain_lists(&mut description);
    for (depth, Entry { key, word, .. }) in description.walk() {
        let word = word.as_ref().map(|word| format!("\t{}", cleaned(word))).unwrap_or_default();
        lines.push(format!("{depth}{}{word}", cleaned(key)));
    }

    let text = lines.join("\n");
    if is_too_large(&text) {
        return Err(too_many());
    }
    if lines.is_empty() {
        return Ok((!lists.is_empty()).then(|| lists.into()));
    }
    let version = VERSIONS[if description.is_empty() { usize::from(!edits.claims.is_empty()) } else { 2 }];
    Ok(Some(format!("{version}.{}{lists}", pack(&text)).into()))
}

/// Removes the lists that can be typed, and returns them as `;hide=c,b1`.
fn take_plain_lists(description: &mut Description) -> String {
    let is_plain = |word: &&str| !word.is_empty() && word.is_ascii() && word.chars().all(is_list_letter);
    let mut lists = String::new();
    for key in FIGURE_LISTS.map(|key| key.trim_start_matches("figure.")) {
        let Some(list) = description.get(key).filter(|list| list.is_list()) else { continue };
        let ids: Option<Vec<&str>> = list.entries.iter().map(|item| item.word.as_deref().filter(is_plain)).collect();
        if let Some(ids) = ids {
            lists += &format!(";{key}={}", ids.join(","));
            description.remove(key);
        }
    }
    lists
}

/// The error is a whole message for the reader of the link.
pub fn decode(encoded: &str) -> Result<StoredEdits, Text> {
    let mut pieces = encoded.split(';');
    let packed = pieces.next().filter(|packed| !packed.is_empty() || encoded.is_empty());
    let mut edits = packed.map_or_else(|| Ok(StoredEdits::default()), decode_packed)?;
    for (key, ids) in pieces.filter_map(|list| list.split_once('=')) {
        edits.description.put(Entry::of_words(key, ids.split(',').filter(|id| !id.is_empty())));
    }
    Ok(edits)
}

fn decode_packed(encoded: &str) -> Result<StoredEdits, Text> {
    let (version, packed) = encoded.split_once('.').ok_or(DAMAGED)?;
    if !VERSIONS.contains(&version) {
        return Err(if version.parse::<u32>().is_ok_and(|version| version > 3) { NEWER } else { DAMAGED });
    }
    if encoded.len() > EDITS_BYTES_MAX {
        return Err(refused(too_many()));
    }

    let Some(text) = unpack(packed, BYTES_MAX + EDITS_MAX * RUN_BYTES) else {
        // A second limit tells what is merely large from what is damaged.
        let is_large = unpack(packed, 64 * BYTES_MAX).is_some();
        return Err(if is_large { refused(too_many()) } else { DAMAGED });
    };
    if is_too_large(&text) {
        return Err(refused(too_many()));
    }

    let edits = read(&text).ok_or(DAMAGED)?;
    // Anyone can write a link, so the limits that `encode` enforces may not hold.
    check_all(&edits).map_err(refused)?;
    Ok(edits)
}

fn read(text: &str) -> Option<StoredEdits> {
    let mut unbound = Vec::new();
    let mut claims = Vec::new();
    let mut run = None;
    for line in text.split('\n').filter(|line| !is_described(line)) {
        if let Some(hashes) = line.strip_prefix(RUN) {
            let (inputs, steps) = hashes.split_once('\t')?;
            let [inputs, steps] = [inputs, steps].map(|hash| u32::from_str_radix(hash, 16).ok());
            run = Some(RunId { inputs: inputs?, steps: steps? });
        } else if let Some(run) = run {
            claims.push(Claim { run, edit: edit(line)? });
        } else {
            unbound.push(edit(line)?);
        }
    }

    let clean = |line: &str| line.split('\t').take(2).map(cleaned).collect::<Vec<_>>().join("\t");
    let described: Vec<String> = text.split('\n').filter(|line| is_described(line)).map(clean).collect();
    let description = Description::parse(described.iter().map(String::as_str))?;
    Some(StoredEdits { unbound: unbound.into_iter().collect(), claims, description })
}

fn is_described(line: &str) -> bool {
    line.starts_with(|letter: char| letter.is_ascii_digit())
}

fn check_all(edits: &StoredEdits) -> Result<(), Text> {
    let claims = edits.claims.iter().map(|claim| &claim.edit);
    edits.unbound.annotations().iter().chain(claims).try_for_each(check)?;

    let mut words = edits.description.walk().into_iter().filter_map(|(_, entry)| entry.word.as_ref());
    if words.any(|word| word.chars().count() > TEXT_MAX) { Err(too_long()) } else { Ok(()) }
}

fn too_long() -> Text {
    say!("A text can have at most {TEXT_MAX} characters", "每段文字最多 {TEXT_MAX} 个字符")
}

fn refused(why: Text) -> Text {
    say!("{why}. This figure is shown without its edits.", "{why:#}。这张图按未编辑的样子显示。")
}

fn is_too_large(text: &str) -> bool {
    let edits: Vec<&str> = text.lines().filter(|line| !line.starts_with(RUN)).collect();
    edits.join("\n").len() > BYTES_MAX || edits.into_iter().map(edit_count).sum::<usize>() > EDITS_MAX
}

/// Each name in a list of rows is an edit. A description has only the limit on bytes.
fn edit_count(line: &str) -> usize {
    if line.starts_with(['k', 'o']) { line.matches('\t').count() } else { usize::from(!is_described(line)) }
}

fn too_many() -> Text {
    let size = BYTES_MAX / 1024;
    say!(
        "A figure can have at most {EDITS_MAX} edits and {size} KB of text",
        "一张图最多有 {EDITS_MAX} 处编辑、{size} KB 文字"
    )
}

/// Whether an edit's text is within its limit.
pub fn check(edit: &Annotation) -> Result<(), Text> {
    use Annotation::{Caption, Fold, Label, Note, Rename, Title};
    let (text, most) = match edit {
        Rename(_, text) => (text, NODE_NAME_MAX),
        Title(text) | Caption(text) | Label(_, text) | Note(_, text) | Fold(_, text) => (text, TEXT_MAX),
        _ => return Ok(()),
    };
    if [&text.en, &text.zh].iter().all(|words| words.chars().count() <= most) {
        Ok(())
    } else if most == TEXT_MAX {
        Err(too_long())
    } else {
        Err(say!("A node's name can have at most {most} characters", "节点名称最多 {most} 个字符"))
    }
}

/// A text on one line, without what XML forbids or what would reverse the text around it.
pub fn cleaned(words: &str) -> String {
    let words = words.split_whitespace().map(|word| word.replace(is_dropped, ""));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

fn is_dropped(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fffe}' | '\u{ffff}')
}

fn line(edit: &Annotation) -> Option<String> {
    Some(fields(edit)?.join("\t"))
}

/// `None` for what only a catalogue scenario can say.
fn fields(edit: &Annotation) -> Option<Vec<String>> {
    let (letter, names, text): (&str, &[Name], _) = match edit {
        Annotation::Title(text) => ("t", &[], Some(text)),
        Annotation::Caption(text) => ("u", &[], Some(text)),
        Annotation::Rename(node, text) => ("r", std::slice::from_ref(node), Some(text)),
        Annotation::Label(row, text) => ("l", std::slice::from_ref(row), Some(text)),
        Annotation::Note(row, text) => ("n", std::slice::from_ref(row), Some(text)),
        Annotation::Fold(row, text) => ("f", std::slice::from_ref(row), Some(text)),
        Annotation::Culprit(row) => ("x", std::slice::from_ref(row), None),
        Annotation::Keep(rows) => ("k", rows, None),
        Annotation::Omit(rows) => ("o", rows, None),
        Annotation::Columns(nodes) => ("c", nodes, None),
        Annotation::HideTags(tags) => ("h", tags, None),
        Annotation::Without(extra) => return Some(vec!["w".into(), extra.word().into()]),
        Annotation::RowDigest(row, digest) => return Some(vec!["d".into(), cleaned(row), format!("{digest:x}")]),
        _ => return None,
    };

    // The format has no escapes: it relies on `cleaned` to remove the tabs and line breaks that separate its parts.
    let mut fields = vec![letter.to_owned()];
    fields.extend(names.iter().map(|name| cleaned(name)));
    if let Some(text) = text {
        fields.push(cleaned(&text.en));
        if !text.is_untranslated() {
            fields.push(cleaned(&text.zh));
        }
    }
    Some(fields)
}

fn edit(line: &str) -> Option<Annotation> {
    let fields: Vec<String> = line.split('\t').map(cleaned).collect();
    let (letter, fields) = fields.split_first()?;
    Some(match (letter.as_str(), fields) {
        ("t", words) => Annotation::Title(text(words)?),
        ("u", words) => Annotation::Caption(text(words)?),
        ("r", [node, words @ ..]) => Annotation::Rename(name(node), filled(words)?),
        ("l", [row, words @ ..]) => Annotation::Label(name(row), filled(words)?),
        ("n", [row, words @ ..]) => Annotation::Note(name(row), text(words)?),
        ("f", [row, words @ ..]) => Annotation::Fold(name(row), text(words)?),
        ("x", [row]) => Annotation::Culprit(name(row)),
        ("k", rows) => Annotation::Keep(names(rows)),
        ("o", rows) => Annotation::Omit(names(rows)),
        ("c", nodes) => Annotation::Columns(names(nodes)),
        ("h", tags) => Annotation::HideTags(names(tags)),
        ("w", [word]) => Annotation::Without(Extra::of(word)?),
        ("d", [row, digest]) => Annotation::RowDigest(name(row), u16::from_str_radix(digest, 16).ok()?),
        _ => return None,
    })
}

fn name(field: &str) -> Name {
    Name::from(field.to_owned())
}

fn names(fields: &[String]) -> Names {
    fields.iter().map(|field| name(field)).collect()
}

fn text(fields: &[String]) -> Option<Text> {
    match fields {
        [both] => Some(Text { en: name(both), zh: name(both) }),
        [en, zh] => Some(Text { en: name(en), zh: name(zh) }),
        _ => None,
    }
}

/// A text that is empty in neither language.
fn filled(fields: &[String]) -> Option<Text> {
    text(fields).filter(|text| !text.en.is_empty() && !text.zh.is_empty())
}
