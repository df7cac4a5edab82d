//! `cargo xtask new-protocol <family>/<name>`: copies the protocol in `xtask/template` under a new name, and lists it.

use crate::builds::SLOW_TESTS;
use crate::files;
use crate::process::{Outcome, cargo_with, root, run, say};

const TEMPLATE: &str = "xtask/template/src/note";
const CONTENTS: &str = "crates/catalogue/src/contents.toml";
/// The English question of the template's subject.
const QUESTION: &str = "The response is lost. Is it stored twice?";

/// Each family with its crate, and a subject of the front-page group that takes its new protocols.
const FAMILIES: [(&str, &str, &str); 10] = [
    ("transactions", "transactions", "2pc"),
    ("locks", "locks", "redis-lock"),
    ("balancing", "balancing", "load-balancing"),
    ("sessions", "sessions", "sessions"),
    ("requests", "requests", "idempotency"),
    ("messaging", "requests", "idempotency"),
    ("replication", "replication", "cap"),
    ("caching", "caching", "cache-consistency"),
    ("scaling", "scaling", "sharding"),
    ("consensus", "consensus", "raft"),
];

/// The forms of a protocol's name.
struct Names {
    /// `read_repair`: its folder.
    folder: String,
    /// `read-repair`: in links.
    id: String,
    /// `ReadRepair`: its type.
    type_name: String,
    /// `Read repair`: on the page.
    title: String,
}

pub fn new_protocol(place: &str) -> Outcome {
    let (family, name) = place.split_once('/').ok_or("Name its family too, as in `locks/read_repair`.")?;
    let (_, package, neighbour) = FAMILIES.iter().find(|(known, ..)| *known == family).ok_or_else(|| {
        format!("Unknown family `{family}`; expected one of {}.", FAMILIES.map(|(known, ..)| known).join(", "))
    })?;
    let names = Names::of(name)?;
    let variant = Names::of(family)?.type_name;
    let own = format!("crates/protocols/{package}/src/{}", names.folder);
    if root().join(&own).exists() {
        return Err(format!("{own} already exists."));
    }
    let edit = |path: &str, change: &dyn Fn(&str) -> Option<String>| -> Outcome {
        let file = root().join(path);
        files::write(&file, change(&files::read_text(&file)?).ok_or_else(|| format!("{path} has an unexpected form."))?)
    };
    files::copy(&root().join(TEMPLATE), &root().join(&own))?;
    for file in files::names(&root().join(&own))? {
        edit(&format!("{own}/{file}"), &|text| Some(renamed(text, &names, &variant)))?;
    }
    edit(&format!("crates/protocols/{package}/src/lib.rs"), &|text| with_protocol(text, &names))?;
    edit(CONTENTS, &|text| with_subject(text, neighbour, &names.id))?;
    edit("tests/catalogue/subjects.rs", &with_answer)?;
    run(&mut cargo_with("fmt --all"))?;
    say("Testing it, and recording its golden trace and its links");
    let bless = |arguments: &str| run(cargo_with(arguments).env("FAULTLINE_BLESS", "1"));
    bless(&format!("test --quiet --package faultline-{package} {}", names.folder))?;
    bless(&format!("{SLOW_TESTS} --quiet -- catalogue::registry:: catalogue::links:: catalogue::subjects::"))?;
    bless("test --quiet --test repository -- references:: docs::")?;
    println!(
        "\n{own} runs. Read it from top to bottom, and change it step by step.\n\
         See it: cargo xtask serve, then #1/{id}-answer-lost\n\
         Test it: cargo xtask test {folder}\n\
         Its golden trace: tests/golden/{id}-answer-lost.txt",
        id = names.id,
        folder = names.folder
    );
    Ok(())
}

impl Names {
    fn of(name: &str) -> Result<Names, String> {
        let words: Vec<&str> = name.split(['_', '-']).collect();
        let is_word = |word: &&str| {
            !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
        };
        if !words.iter().all(is_word) || name.starts_with(|letter: char| letter.is_ascii_digit()) {
            return Err(format!("`{name}` is not a valid name: use snake case, as in read_repair."));
        }
        let capital = |word: &str| word[..1].to_ascii_uppercase() + &word[1..];
        Ok(Names {
            folder: words.join("_"),
            id: words.join("-"),
            type_name: words.iter().map(|word| capital(word)).collect(),
            title: capital(&words.join(" ")),
        })
    }
}

/// Substitutes the new protocol's names in a template file.
fn renamed(template: &str, names: &Names, family: &str) -> String {
    let Names { folder, id, type_name, title } = names;
    template
        .replace("scenarios!(Note, \"note\")", &format!("scenarios!({type_name}, \"{folder}\")"))
        .replace("//! # Note", &format!("//! # {title}"))
        .replace("pub struct Note;", &format!("pub struct {type_name};"))
        .replace("for Note {", &format!("for {type_name} {{"))
        .replace("Family::Transactions", &format!("Family::{family}"))
        .replace("Text::new(\"Note\", \"便签\")", "Text::same(\"Note\")")
        .replace("\"Note\"", &format!("\"{title}\""))
        .replace("\"note\"", &format!("\"{id}\""))
        .replace("[note]", &format!("[{id}]"))
        .replace("note-answer", &format!("{id}-answer"))
}

/// A family's `lib.rs` with one more module and protocol. The formatter sorts and wraps them.
fn with_protocol(text: &str, Names { folder, type_name, .. }: &Names) -> Option<String> {
    let text = with_last_item(text, "family![", "];", &format!("{folder}::{type_name}"))?;
    Some(text.replacen("pub mod ", &format!("pub mod {folder};\npub mod "), 1))
}

/// The contents with one more subject, last in the group of its neighbour.
fn with_subject(text: &str, neighbour: &str, id: &str) -> Option<String> {
    with_last_item(text, &format!("\"{neighbour}\""), "]", &format!("\"{id}\""))
}

/// Adds the template's question to `ANSWERS` in `tests/catalogue/subjects.rs`.
fn with_answer(text: &str) -> Option<String> {
    let answer = format!("(\"{QUESTION}\", \"drop=s:ack\", \"answered\", \"holds\")");
    if text.contains(&answer) { Some(text.to_owned()) } else { with_last_item(text, "ANSWERS:", "];", &answer) }
}

/// Appends an item to the list that is closed by the first `end` after `start`.
fn with_last_item(text: &str, start: &str, end: &str, item: &str) -> Option<String> {
    let start = text.find(start)?;
    let items = text[..start + text[start..].find(end)?].trim_end().trim_end_matches(',');
    Some(format!("{items}, {item}{}", &text[items.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_has_four_forms() {
        let names = Names::of("read_repair").unwrap();
        assert_eq!((&*names.folder, &*names.id), ("read_repair", "read-repair"));
        assert_eq!((&*names.type_name, &*names.title), ("ReadRepair", "Read repair"));
        for wrong in ["", "Read", "2pc", "read repair", "a__b"] {
            assert!(Names::of(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_protocol_is_listed_last_in_its_family() {
        let text = "pub mod b;\n\nfamily![\n    b::B,\n];\n";
        let listed = "pub mod new;\npub mod b;\n\nfamily![\n    b::B, new::New,\n];\n";
        assert_eq!(with_protocol(text, &Names::of("new").unwrap()).unwrap(), listed);
    }

    #[test]
    fn every_family_has_a_crate_and_a_group_that_take_a_protocol() {
        let read = |path: &str| files::read_text(&root().join(path)).unwrap();
        for (family, package, neighbour) in FAMILIES {
            let with = with_subject(&read(CONTENTS), neighbour, "new").expect(family);
            assert!(with.contains("\", \"new\""), "{family}");
            let with =
                with_protocol(&read(&format!("crates/protocols/{package}/src/lib.rs")), &Names::of("new").unwrap());
            assert!(with.expect(family).contains(", new::New"), "{family}");
        }
    }
}
