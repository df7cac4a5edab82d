//! What the editor's actions do to a description.

use super::{Composition, ControlKind, Description, Entry, Recording, Settings, blank, inputs};
use crate::ShownRun;
use faultline_protocol::{Value, Values};
use faultline_text::Text;

#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Makes the figure a composed one, with the controls that it has.
    Begin,
    /// Replaces these keys.
    Put(Description),
    /// Removes the top-level key that this line of the description belongs to, or its item if it is a list.
    RemoveLine(usize),
    Hide(String, bool),
    /// The IDs in each lane. Without lanes, the rules place the nodes.
    Grid(Vec<Vec<String>>),
    AddZone(Text),
    NameZone(usize, Text),
    /// Puts a node into a zone, or takes it out.
    Enclose(usize, String, bool),
    RemoveZone(usize),
    List(String, bool),
    NameControl(String, Text),
    /// The setting of the second run, if there is to be one.
    Beside(Option<(&'static str, Value)>),
    AddTry(Recording),
    /// Repeats the last try with a setting changed, and with that try beside it or not.
    AddFix {
        setting: (&'static str, Value),
        shows_bug: bool,
    },
    /// Writes one of a try's texts.
    Word(usize, Sentence, Text),
    RemoveLastTry,
    /// Makes the tries start without the inputs of the link.
    ClearInputs,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sentence {
    Name,
    /// The first instruction of a try that repeats another.
    Introduction,
    /// Of the try's own step with this index.
    Instruction(usize),
    Result,
}

/// `run` has the settings that the figure opens with.
pub(crate) fn apply(description: &mut Description, change: &Change, run: &ShownRun) {
    let composition = run.composition();
    let mut values = &run.scenario.values;
    match change {
        Change::Begin if description.is_empty() => description.put(listing(composition)),
        Change::Begin => {}
        Change::Put(keys) => put(description, keys, run),
        Change::RemoveLine(line) => remove_line(description, *line),
        Change::Hide(id, is_hidden) => include(list(description, "hide"), id, *is_hidden),
        Change::Grid(lanes) if lanes.is_empty() => description.remove("grid"),
        Change::Grid(lanes) => description.put(Entry::of_words("grid", lanes.iter().map(|lane| lane.join(" ")))),
        Change::AddZone(name) => {
            let zone = vec![text("name", name), Entry::of_entries("nodes", Vec::new())];
            list(description, "zone").push(Entry::of_entries("", zone));
        }
        Change::NameZone(index, name) => {
            if let Some(zone) = list(description, "zone").get_mut(*index) {
                zone.put(text("name", name));
            }
        }
        Change::Enclose(index, id, is_inside) => {
            if let Some(zone) = list(description, "zone").get_mut(*index) {
                include(list(zone, "nodes"), id, *is_inside);
            }
        }
        Change::RemoveZone(index) => remove_item(list(description, "zone"), *index),
        Change::List(id, true) => controls(description, composition).push(Entry::of_word("", id)),
        Change::List(id, false) => remove_item(controls(description, composition), position(composition, id)),
        Change::NameControl(id, name) => {
            if let Some(item) = controls(description, composition).get_mut(position(composition, id)) {
                name_control(item, id, name);
            }
        }
        Change::Beside(Some(setting)) => description.put(query("beside", &[*setting])),
        Change::Beside(None) => description.remove("beside"),
        Change::AddTry(recording) => {
            if !composition.has_own_tries() {
                description.put(recording.inputs.clone());
            }
            list(description, "try").push(recording.entry.clone());
            values = &recording.values_before;
        }
        Change::AddFix { setting, shows_bug } => add_fix(description, run, *setting, *shows_bug),
        Change::Word(index, sentence, words) => {
            if let Some(entry) = list(description, "try").get_mut(*index) {
                word(entry, *sentence, words);
            }
        }
        Change::RemoveLastTry => drop(list(description, "try").pop()),
        Change::ClearInputs => description.remove(inputs::KEY),
    }

    // An empty list of controls or inputs says something. The others would only hide what the rules derive.
    let may_be_empty = |entry: &Entry| ["controls", inputs::KEY].contains(&entry.key.as_str());
    description.entries.retain(|entry| may_be_empty(entry) || entry.word.is_some() || !entry.is_empty());
    let is_usual = |copy: &Entry| *copy == inputs::entry(&blank(&run.scenario));
    if description.get("try").is_none() || description.get(inputs::KEY).is_some_and(is_usual) {
        description.remove(inputs::KEY);
    }
    pin_settings(description, run, values);
}

/// A figure's first tries start from the inputs of its run, unless the keys have others.
fn put(description: &mut Description, keys: &Description, run: &ShownRun) {
    for entry in &keys.entries {
        description.put(entry.clone());
    }
    if keys.get("try").is_none() || keys.get(inputs::KEY).is_some() || run.composition().has_own_tries() {
        return;
    }

    let Ok(composition) = run.unedited().composition().described(description, &run.scenario) else { return };
    if !composition.tries.iter().any(|script| inputs::is_repeated_by(&run.scenario, script)) {
        description.put(inputs::entry(&run.scenario));
    }
}

/// A try starts from whatever the reader has left, so it names every setting that a control or another try can change.
fn pin_settings(description: &mut Description, run: &ShownRun, values: &Values) {
    let Ok(composition) = run.unedited().composition().described(description, &run.scenario) else { return };
    let Some(entries) = description.entries.iter_mut().find(|entry| entry.key == "try") else { return };

    let mut keys: Vec<&str> = composition.tries.iter().flat_map(|it| &it.settings).map(|(key, _)| *key).collect();
    for control in &composition.controls {
        if let ControlKind::Setting(key, _) = control.kind {
            keys.push(key);
        }
    }

    for (entry, script) in entries.entries.iter_mut().zip(&composition.tries) {
        let mut settings = script.settings.clone();
        for key in &keys {
            if settings.iter().all(|(own, _)| own != key) {
                settings.extend(values.get(key).map(|value| (*key, value)));
            }
        }
        if settings != script.settings {
            entry.put(query("set", &settings));
        }
    }
}

fn add_fix(description: &mut Description, run: &ShownRun, (key, value): (&'static str, Value), shows_bug: bool) {
    let tries = list(description, "try");
    let Some((entry, broken)) = tries.last().zip(run.composition().tries.last()) else { return };

    let old = broken.settings.iter().find(|(own, _)| *own == key).map(|(_, old)| *old);
    let mut settings: Settings = broken.settings.iter().copied().filter(|(own, _)| *own != key).collect();
    settings.push((key, value));

    let mut fix = vec![Entry::of_word("kind", "fix"), query("set", &settings), Entry::of_word("repeat", "")];
    fix.extend(["ends", "about", "focus"].into_iter().filter_map(|key| entry.get(key).cloned()));
    if let Some(old) = old.or(run.scenario.values.get(key)).filter(|_| shows_bug) {
        fix.push(query("beside", &[(key, old)]));
    }
    tries.push(Entry::of_entries("", fix));
}

fn word(entry: &mut Entry, sentence: Sentence, words: &Text) {
    match sentence {
        Sentence::Name if *words != Text::NONE => entry.put(text("name", words)),
        Sentence::Name if entry.get("kind").is_some() => entry.remove("name"),
        Sentence::Name => {}
        Sentence::Introduction => entry.put(text("repeat", words)),
        Sentence::Result => entry.put(text("result", words)),
        Sentence::Instruction(index) => {
            if let Some(step) = list(entry, "step").get_mut(index) {
                step.put(text("say", words));
            }
        }
    }
}

/// Without a name, a control that is on offer has its usual one again.
fn name_control(item: &mut Entry, id: &str, name: &Text) {
    let is_on_offer = item.word.is_some() || item.get("use").is_some();
    if is_on_offer && *name == Text::NONE {
        *item = Entry::of_word("", id);
    } else if is_on_offer {
        *item = Entry::of_entries("", vec![Entry::of_word("use", id), text("name", name)]);
    } else if *name != Text::NONE && item.get("name").is_some() {
        item.put(text("name", name));
    }
}

fn remove_line(description: &mut Description, line: usize) {
    let lines = description.walk();
    let above = &lines[..lines.len().min(line + 1)];
    let Some(top) = above.iter().rposition(|(depth, _)| *depth == 0) else { return };
    let key = above[top].1.key.clone();
    let items = above[top..].iter().filter(|(depth, entry)| *depth == 1 && entry.key.is_empty()).count();

    match items.checked_sub(1) {
        Some(index) => remove_item(list(description, &key), index),
        None => description.remove(&key),
    }
}

/// The author's list, which begins as that of the controls that the figure has.
fn controls<'a>(description: &'a mut Description, composition: &Composition) -> &'a mut Vec<Entry> {
    if description.get("controls").is_none() {
        description.put(listing(composition));
    }
    list(description, "controls")
}

fn listing(composition: &Composition) -> Entry {
    Entry::of_words("controls", composition.controls.iter().map(|control| &control.id))
}

fn position(composition: &Composition, id: &str) -> usize {
    composition.controls.iter().position(|control| control.id == id).unwrap_or(usize::MAX)
}

/// The items under a key, which is added if it is missing.
fn list<'a>(table: &'a mut Entry, key: &str) -> &'a mut Vec<Entry> {
    let index = table.entries.iter().position(|entry| entry.key == key).unwrap_or(table.entries.len());
    if index == table.entries.len() {
        table.entries.push(Entry::of_entries(key, Vec::new()));
    }
    &mut table.entries[index].entries
}

fn include(items: &mut Vec<Entry>, word: &str, is_included: bool) {
    items.retain(|item| item.word.as_deref() != Some(word));
    if is_included {
        items.push(Entry::of_word("", word));
    }
}

fn remove_item(items: &mut Vec<Entry>, index: usize) {
    if index < items.len() {
        items.remove(index);
    }
}

pub(super) fn text(key: &str, text: &Text) -> Entry {
    if text.is_untranslated() {
        return Entry::of_word(key, &text.en);
    }
    Entry::of_entries(key, vec![Entry::of_word("en", &text.en), Entry::of_word("zh", &text.zh)])
}

pub(super) fn query(key: &str, settings: &[(&'static str, Value)]) -> Entry {
    Entry::of_word(key, settings.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("&"))
}
