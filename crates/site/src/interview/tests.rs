//! The path has a place for every fundamental, its figures answer their questions, its tables have results, and its chapters begin with the plain flow.

use super::*;
use crate::tests::Built;
use faultline_catalogue::CATALOGUE;
use faultline_chapters::{CHAPTERS, Step};
use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_figure::outline::{Outline, RowKind};
use faultline_figure::subject::suited_to;
use faultline_scenario::link::{Link, Picture};
use faultline_sim::fault::Fault;
use faultline_sim::trace::NodeId;
use std::collections::BTreeSet;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

/// Those that its stops lead to, each once.
fn chapters() -> impl Iterator<Item = &'static Chapter> {
    all_stops()
        .iter()
        .filter(|stop| is_home(stop))
        .filter_map(|stop| CHAPTERS.iter().find(|chapter| chapter.id == stop.chapter))
}

/// Everything that a stop says in Chinese.
fn text_of(stop: &'static Stop) -> String {
    let rows = stop.tables.iter().flat_map(|table| table.rows).flat_map(|row| row.cells.iter().chain([&row.name]));
    let texts = stops::texts(stop).unwrap().into_iter().chain(stop.points.iter().map(|point| &point.text)).chain(rows);
    texts.map(|text| &*text.zh).collect()
}

#[test]
fn every_fundamental_has_its_stop_in_order() {
    let mut position = 0;
    let mut missing = Vec::new();
    for line in include_str!("fundamentals.txt").lines().filter(|line| !line.starts_with('#')) {
        let [heading, id, terms] = line.split(" | ").collect::<Vec<_>>()[..] else { panic!("{line}") };
        position += all_stops()[position..]
            .iter()
            .position(|stop| stop.id == id)
            .unwrap_or_else(|| panic!("out of order: {line}"));

        let text = text_of(&all_stops()[position]);
        missing.extend(
            terms.split('、').filter(|term| !text.contains(term)).map(|term| format!("{heading}: {id} lacks {term}")),
        );
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

/// The text of a stop's English figure, in the order in which it is drawn.
fn figure_text(lesson: &Lesson, document: &Document) -> String {
    let markup = match &lesson.drawing {
        figure::Drawing::Designs(_) => lesson.drawing.html(lesson.question, document).into_string(),
        figure::Drawing::Runs(runs) if runs.is_empty() => {
            lesson.alternatives.iter().map(|table| table.html(document).into_string()).collect()
        }
        figure::Drawing::Runs(runs) => {
            let pictures =
                runs.iter().map(|(link, run)| Export::of_shown(run, link).unwrap().write(Form::Picture).unwrap());
            pictures.map(|svg| svg.rsplit("</style>").next().unwrap().to_owned()).collect()
        }
    };
    let texts: Vec<&str> =
        markup.split('<').filter_map(|tag| Some(tag.split_once('>')?.1)).filter(|it| !it.is_empty()).collect();
    texts.join(" ")
}

#[test]
fn every_figure_shows_what_its_answer_says() {
    let built = Built::new("figures");
    let shell = Shell::read(KNOWN, &built.0).unwrap();
    let document = Document { folder: INTERVIEW_FOLDER.to_owned(), edition: EDITIONS[0], shell: &shell, base: None };
    let lines: Vec<&str> = include_str!("figures.txt").lines().filter(|line| !line.starts_with('#')).collect();
    assert_eq!(lines.len(), all_stops().len());

    let mut problems = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let [id, shown, absent] = line.split('|').map(str::trim).collect::<Vec<_>>()[..] else { panic!("{line}") };
        assert_eq!(id, all_stops()[index].id);
        let text = figure_text(&Lesson::of(index, KNOWN).unwrap(), &document);

        let mut rest = text.as_str();
        for phrase in shown.split("; ") {
            match rest.split_once(phrase) {
                Some((_, after)) => rest = after,
                None => problems.push(format!("{id} lacks “{phrase}”: {text}")),
            }
        }
        if !absent.is_empty() && text.contains(absent) {
            problems.push(format!("{id} has “{absent}”: {text}"));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn no_figure_is_taller_than_a_laptops_screen_or_headed_by_a_list_of_settings() {
    let built = Built::new("heights");
    let shell = Shell::read(KNOWN, &built.0).unwrap();
    let mut problems = Vec::new();
    for (index, edition) in (0..all_stops().len()).flat_map(|index| EDITIONS.map(|edition| (index, edition))) {
        let document = Document { folder: INTERVIEW_FOLDER.to_owned(), edition, shell: &shell, base: None };
        let images = Lesson::of(index, KNOWN).unwrap().drawing.images(&document).unwrap();
        for (path, svg) in images.iter().filter(|(path, _)| !path.ends_with(".small.svg")) {
            let picture = roxmltree::Document::parse(svg).unwrap();
            let height: f64 = picture.root_element().attribute("height").unwrap().parse().unwrap();
            let mut texts = picture.descendants().filter_map(|node| node.text());
            if height > 800.0 || texts.any(|text| text.starts_with("Before: ") && text.contains("; ")) {
                problems.push(format!("{}, {path}: {height} px", all_stops()[index].id));
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn every_short_answer_is_short_and_has_key_terms() {
    for stop in all_stops() {
        for (text, characters_max) in [(&stop.short.en, 260), (&stop.short.zh, 110)] {
            let marks = text.matches("**").count();
            assert!(marks >= 4 && marks % 2 == 0, "{text}");
            assert!(text.replace("**", "").chars().count() <= characters_max, "{text}");
        }
    }
}

#[test]
fn every_flashcard_has_its_own_key() {
    let keys: Vec<String> =
        chapters().flat_map(|chapter| chapter.follow_ups.iter().map(|asked| chapter.card_key(asked))).collect();
    assert_eq!(keys.iter().collect::<BTreeSet<_>>().len(), keys.len());
}

#[test]
fn a_claim_about_a_product_names_its_version_or_its_limit() {
    for (id, english, chinese) in [
        ("which-scheme", "partition, pause or crash", "网络分区、停顿或宕机"),
        ("redis-lock", "DELEX key IFEQ value", "DELEX key IFEQ value"),
        ("redlock", "deprecated RedLock", "已弃用 RedLock"),
        ("redlock", "RFencedLock", "RFencedLock"),
        ("zookeeper-lock", "3.9.3", "3.9.3"),
        ("sessions", "Tomcat 6 or 7", "Tomcat 6 或 7"),
        ("sessions", "individual attributes", "按属性写入"),
        ("ordering", "zero-based position", "下标"),
    ] {
        let stop = all_stops().iter().find(|stop| stop.id == id).unwrap();
        let chapter = CHAPTERS.iter().find(|chapter| chapter.id == stop.chapter).unwrap();

        let mut texts = vec![&chapter.answer];
        texts.extend(chapter.follow_ups.iter().map(|asked| &asked.better));
        texts.extend(stop.points.iter().map(|point| &point.text));
        texts.extend(stop.tables.iter().map(|table| &table.words));
        texts.extend(stop.tables.iter().flat_map(|table| table.rows).flat_map(|row| row.cells));
        assert!(texts.iter().any(|text| text.en.contains(english) && text.zh.contains(chinese)), "{id}: {english}");
    }
}

#[test]
fn every_row_of_a_table_has_all_its_results() {
    let tables = all_stops().iter().flat_map(|stop| Alternatives::of_stop(stop.id, KNOWN).unwrap());
    let counts = tables.map(|Alternatives { table, results }| {
        assert!(results.iter().all(|row| row.len() == table.results.len()), "{}: {results:?}", table.title);
        results.len()
    });
    assert_eq!(counts.collect::<Vec<_>>(), [7, 2, 4]);
}

/// What is wrong with the picture at a caption. `previous` is the event of the one before.
fn flaws(run: &ShownRun, outline: &Outline, Step { event, words, .. }: &Step, previous: Option<u32>) -> Vec<String> {
    let mut flaws = Vec::new();
    if outline.reached(*event) <= previous.map_or(0, |previous| outline.reached(previous)) {
        flaws.push("adds no row".to_owned());
    }

    let is_drawn = |node: &NodeId| outline.columns.iter().any(|column| column.nodes.contains(node));
    let names = (0..run.topology.nodes.len() as u8).map(NodeId).filter(|node| !is_drawn(node));
    let names = names.map(|node| run.topology.display_name(node));
    flaws.extend(names.filter(|name| words.en.contains(&*name.en)).map(|name| format!("has no column for {name}")));

    let has_response = |kind: &RowKind| matches!(kind, RowKind::Messages(arrow) if !arrow.responses.is_empty());
    flaws.extend(outline.rows.iter().filter(|row| has_response(&row.kind)).map(|row| format!("merges {}", row.label)));
    flaws
}

#[test]
fn a_first_lesson_has_the_plain_flow() {
    let mut problems = Vec::new();
    for Chapter { id, calm, .. } in chapters() {
        let link = Link::read(calm.run, KNOWN).unwrap();
        let run = ShownRun::of(link.scenario);
        let is_fault = |fault: &Fault| !matches!(fault, Fault::CustomFault { key: "join", .. });
        problems.extend(run.scenario.faults.iter().any(is_fault).then(|| format!("{id} has a fault")));
        if link.picture.unwrap_or(suited_to(&run)) != Picture::Steps {
            continue;
        }

        let mut outline = run.outline().as_lesson(&run);
        let mut previous = None;
        for step in calm.steps {
            outline = outline.narrating(&run, step.event).unwrap_or(outline);
            let found = flaws(&run, &outline, step, previous.replace(step.event));
            problems.extend(found.iter().map(|flaw| format!("{id}: “{}” {flaw}", step.words)));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}
