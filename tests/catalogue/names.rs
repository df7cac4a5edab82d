//! A user's names for nodes: generated text and typed mentions follow them, and nothing else does.

use crate::catalogue::{KNOWN, run, runs};
use faultline_figure::ShownRun;
use faultline_figure::edits::encoding::encode;
use faultline_figure::live::Observer;
use faultline_figure::outline::Row;
use faultline_figure::wire::WireShownRun;
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_protocol::card::{FieldValue, literal};
use faultline_scenario::program::code_of;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use std::cmp::Reverse;

/// Of each run's scenes.
const SCENES_MAX: usize = 60;

fn edited(run: &ShownRun, edits: impl IntoIterator<Item = Annotation>) -> ShownRun {
    run.with_figure_edits(encode(&Figure::from_iter(edits)).unwrap())
}

fn rename(node: &'static str, name: &str) -> Annotation {
    Annotation::Rename(node.into(), literal(name))
}

fn program(name: &str, query: &str) -> ShownRun {
    let path = format!("{}/tests/programs/corpus/tuning/{name}.py", env!("CARGO_MANIFEST_DIR"));
    let code = code_of(&std::fs::read_to_string(path).unwrap()).unwrap();
    run(&format!("1/own?{query}&code={code}"))
}

fn texts_of(row: &Row) -> Vec<Text> {
    let mut texts = vec![row.label.clone(), row.subject.clone()];
    texts.extend(row.details.iter().chain(&row.note).cloned());
    texts.extend(row.itemised.iter().map(|(label, _)| label.clone()));
    for effect in &row.effects {
        texts.extend([effect.names.clone(), effect.label.clone()]);
    }
    texts
}

fn outline_texts(run: &ShownRun) -> Vec<Text> {
    let outline = run.outline();
    let mut texts: Vec<Text> = outline.rows.iter().flat_map(texts_of).collect();
    texts.extend(outline.columns.iter().map(|column| column.name.clone()));
    texts
}

/// All but the outline's.
fn other_texts(run: &ShownRun) -> Vec<Text> {
    let story = run.story();
    let mut texts: Vec<Text> = story.note.iter().map(|note| note.text.clone()).collect();
    texts.extend(story.bands.iter().flat_map(|span| [span.band.label.clone(), span.band.short.clone()]));
    texts.extend(story.arrows.iter().flat_map(|arrow| [arrow.label.long.clone(), arrow.label.short.clone()]));
    texts.extend(story.expiries.iter().map(|expiry| expiry.label.clone()));

    for scene in run.scenes().take(SCENES_MAX) {
        texts.push(scene.narration);
        for field in scene.cards.into_iter().flat_map(|card| card.fields) {
            texts.push(field.label);
            if let FieldValue::Text(text) | FieldValue::Wrong(text) = field.value {
                texts.push(text);
            }
        }
    }
    texts
}

/// The scenario's own texts, with their mentions expanded.
fn authored(run: &ShownRun) -> Vec<Text> {
    use Annotation::{Detail, Fold, Label, Note, Reason};

    let id = run.scenario.origin.map(|origin| origin.scenario_spec.id);
    let figures = run.scenario.protocol.annotations().iter().filter(|(own, _)| Some(*own) == id);
    let mut texts = Vec::new();
    for annotation in figures.flat_map(|(_, figure)| figure.annotations()) {
        if let Note(_, text) | Fold(_, text) | Label(_, text) | Detail(_, text) | Reason(text) = annotation {
            texts.push(run.expand_mentions(text));
        }
    }

    // One may be part of another.
    texts.sort_by_key(|text| Reverse(text.en.len()));
    texts
}

/// All of an outline but its words.
fn shape(run: &ShownRun) -> Vec<String> {
    let outline = run.outline();
    let mut lines: Vec<String> = outline.columns.iter().map(|column| format!("{:?}", column.nodes)).collect();
    for row in &outline.rows {
        let Row { kind, number, event, at, is_culprit, lifelines, fold, .. } = row;
        let tags: Vec<_> = row.effects.iter().map(|effect| (effect.kind, &effect.columns)).collect();
        let counts = (row.itemised.len(), row.details.len(), row.note.is_some());
        lines.push(format!("{:?}", (kind, number, event, at, is_culprit, lifelines, fold, tags, counts)));
    }
    lines
}

/// The names that are no word in any other sense: "Client 2", but not "Cache".
fn numbered_names(run: &ShownRun) -> Vec<Text> {
    let mut names: Vec<Text> = run.outline().columns.iter().map(|column| column.name.clone()).collect();
    names.extend((0..run.topology.nodes.len() as u8).map(|node| run.topology.display_name(NodeId(node))));
    names.retain(|name| name.en.contains(' ') && name.en.ends_with(|letter: char| letter.is_ascii_digit()));
    names
}

/// The texts that keep an old name when every node is renamed.
///
/// # Panics
/// If the names change anything but words.
fn stale_texts(original: &ShownRun, id: &str) -> Vec<String> {
    let nodes = &original.topology.nodes;
    let named = edited(original, nodes.iter().map(|node| rename(node.name, &format!("Q{}q", node.name))));
    let namesakes = edited(original, nodes.iter().map(|node| rename(node.name, "a")));
    for run in [&named, &namesakes] {
        let words = |run: &ShownRun| run.verdicts.iter().map(|result| result.verdict.word()).collect::<Vec<_>>();
        assert_eq!((run.digest, words(run)), (original.digest, words(original)), "{id}");
        assert_eq!(shape(run), shape(original), "{id}");
    }

    // An author's sentence may have an untyped name, as in "服务器 2、3". All its other words are as expanded here.
    let mut texts = outline_texts(&named);
    for written in authored(&named) {
        for text in texts.iter_mut().filter(|text| text.en.contains(&*written.en)) {
            *text = Text { en: text.en.replace(&*written.en, "").into(), zh: text.zh.replace(&*written.zh, "").into() };
        }
    }
    texts.extend(other_texts(&named));

    let names = numbered_names(original);
    texts.retain(|text| names.iter().any(|name| text.en.contains(&*name.en) || text.zh.contains(&*name.zh)));
    // A fault's argument is a number, as in its link.
    texts.retain(|text| !text.en.contains("(target server ") && !text.en.contains("(from server "));
    texts.dedup();
    texts.iter().map(|text| format!("{id}: {text} / {}", text.zh)).collect()
}

#[test]
fn names_change_all_generated_words_and_no_row() {
    let mut stale = Vec::new();
    for protocol in KNOWN.protocols() {
        // A failure has a reason too.
        let own = runs().iter().filter(|(listed, _)| listed.protocol.id() == protocol.id());
        if let Some((listed, run)) = own.min_by_key(|(_, run)| (run.story().note.is_none(), run.len())) {
            stale.extend(stale_texts(run, listed.scenario_spec.id));
        }
    }
    assert!(stale.is_empty(), "{}", stale.join("\n"));
}

#[test]
fn a_programs_explanation_has_the_new_names() {
    let backfill = program("shard-backfill-with-dual-writes", "delay=backfill:put:new+2.1s");
    for (original, node, old) in
        [(run("1/own?drop=bank:charge-reply:api"), "api", "API"), (backfill, "backfill", "Backfill")]
    {
        assert_eq!(stale_texts(&original, node), Vec::<String>::new());

        let named = edited(&original, [rename(node, "checkout")]);
        let expected = outline_texts(&original).into_iter().map(|text| text.en.replace(old, "checkout"));
        let texts = outline_texts(&named).into_iter().map(|text| text.en.into_owned());
        assert_eq!(texts.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
        assert_eq!(named.renamed(&literal(format!("{old} fails"))).en, "checkout fails");
    }
}

#[test]
fn a_name_does_not_replace_the_same_word_in_another_sense() {
    let cache = edited(&run("1/cache-beside-database-late-fill"), [rename("c", "Redis")]);
    let texts = outline_texts(&cache);
    assert!(texts.iter().any(|text| text.zh.contains("价格尚未缓存")), "{texts:?}");
    assert!(cache.outline().columns.iter().any(|column| column.name == Text::same("Redis")));

    let own_note = Annotation::Note("c2 sends write to r".into(), literal("Our Redis lock"));
    let lock = edited(&run("1/redis-lock-pause"), [rename("m", "Lock service"), own_note]);
    let texts = [outline_texts(&lock), other_texts(&lock)].concat();
    assert!(texts.iter().all(|text| !text.en.contains("Lock service lock")), "{texts:?}");
    assert!(texts.contains(&literal("Our Redis lock")));
    assert!(texts.iter().any(|text| text.en == "Client 1 to Lock service"));
}

#[test]
fn a_mention_follows_a_name_unless_a_user_has_written_it() {
    let own_label = Annotation::Label("c1 sends set to m".into(), literal("{@c1}"));
    let own_note = Annotation::Note("c2 sends write to r".into(), literal("{@c1}, Client 1"));
    let run = edited(&run("1/redis-lock-pause"), [rename("c1", "Web"), own_label, own_note]);

    let texts = outline_texts(&run);
    let note = Text::new(
        "Without a fencing token, Storage cannot tell that Web has lost the lock.",
        "没有 fencing token，存储无法识别 Web 已失去锁。",
    );
    assert!(texts.contains(&note) && run.outline().annotations().has_note(&note), "{texts:?}");
    assert!(texts.contains(&literal("{@c1}, Client 1")));
    assert!(texts.iter().any(|text| text.en.starts_with("{@c1} → ")));
}

#[test]
fn a_reason_has_the_new_name_in_a_run_from_the_worker_too() {
    let run = edited(&run("1/redis-lock-pause"), [rename("c1", "web")]);
    let remote = WireShownRun::of(&run).into_run(run.scenario.clone()).unwrap();
    for run in [run, remote] {
        let reason = &run.story().note.as_ref().unwrap().text;
        assert!(reason.en.starts_with("web") && reason.en.contains("Client 2"), "{reason}");
    }
}

#[test]
fn a_sandboxs_buttons_have_the_new_names() {
    let run = edited(&run("1/redis-lock-sandbox"), [rename("c1", "Web")]);
    let toolbar = Observer::default().controls(&run, run.len() - 1).toolbar();
    let buttons: Vec<&Text> = toolbar.iter().map(|tool| tool.name()).collect();
    assert!(buttons.iter().any(|name| name.en.starts_with("Web: ") && name.zh.starts_with("Web ")), "{buttons:?}");
    assert!(buttons.iter().all(|name| !name.en.contains("Client 1")), "{buttons:?}");
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn names_change_all_generated_words_and_no_row_in_any_scenario() {
        let stale: Vec<String> =
            runs().iter().flat_map(|(listed, run)| stale_texts(run, listed.scenario_spec.id)).collect();
        assert!(stale.is_empty(), "{}", stale.join("\n"));
    }
}
