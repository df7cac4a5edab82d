//! The essays in `examples/`. A number in their text is in bold, and is a quotation from the figure of its section.

use crate::command::streams;
use faultline_catalogue::CATALOGUE;
use faultline_cli::FINE;
use faultline_figure::live::Observer;
use faultline_picture::live::Stage;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_testkit::Player;
use faultline_text::Language;
use std::fs;

/// What a section's text asks the reader to do.
#[derive(Clone, Copy)]
enum Deed {
    /// Press the figure's first button, or drag its slider to the end.
    Use,
    Reshuffle,
    /// Follow its tries.
    Follow,
    Look,
    /// Read its steps.
    Read,
}

const ESSAYS: [(&str, &[Deed]); 3] = [
    ("consistent-hashing", &[Deed::Look, Deed::Use, Deed::Look, Deed::Use, Deed::Reshuffle, Deed::Use]),
    ("distributed-locks", &[Deed::Use, Deed::Follow, Deed::Follow, Deed::Follow, Deed::Use, Deed::Use]),
    ("double-refund", &[Deed::Look, Deed::Read, Deed::Follow]),
];

/// The texts of the picture in a post's column.
fn picture(Player { run, now, .. }: &Player, language: Language) -> String {
    let mut stage = Stage::of(run, (666.0, Stage::height(run, 666.0, language)), language);
    let event = run.trace.event_at(*now);
    let shot = stage.shot(run, &run.scene(event), &Observer::default().moment(run, event));

    let markup: String = shot.frame(now.as_micros() as f64).iter().map(|sprite| &*sprite.svg).collect();
    let texts = markup.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
    texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" ")
}

/// What a reader sees before the deed and after it.
fn seen(link: &str, deed: Deed, language: Language) -> String {
    let catalogue = Catalogue(CATALOGUE);
    let mut player = Player::open(catalogue, link);
    let mut pictures = vec![picture(&player, language)];
    match deed {
        Deed::Look => {}
        Deed::Read => {
            let rows = &player.run.outline().rows;
            pictures = rows.iter().map(|row| row.sentence.in_language(language).to_owned()).collect();
        }
        Deed::Use => {
            let tools = Observer::default().controls(&player.run, player.event()).listed();
            let choice = tools[0].choices().last().unwrap();
            player.apply(choice.input.as_ref().unwrap()).watch(8.0);
            pictures.extend([choice.name.in_language(language).to_owned(), picture(&player, language)]);
        }
        Deed::Reshuffle => {
            let mut scenario = player.run.scenario.clone();
            scenario.seed += 1;
            pictures.push(picture(&Player::open(catalogue, &Link::of(scenario).to_string()), language));
        }
        Deed::Follow => {
            for index in 0..player.run.composition().tries.len() {
                player.follow(index, &mut |player, stop| {
                    assert!(stop.outcome.as_ref().is_none_or(|it| it.is_as_recorded), "try {index} of {link}");
                    assert!(stop.choice.is_some() || stop.outcome.is_some(), "try {index} of {link} is stuck");
                    // The run beside it has the same inputs.
                    let mut beside = player.run.scenario.clone();
                    for (key, value) in &player.run.composition().tries[index].beside {
                        beside.set(key, *value);
                    }
                    if beside != player.run.scenario {
                        let mut twin = Player::open(catalogue, &Link::of(beside).to_string());
                        twin.now = player.now;
                        pictures.push(picture(&twin, language));
                    }
                    pictures.push(picture(player, language));
                });
            }
        }
    }
    pictures.join(" | ")
}

#[test]
fn every_number_in_an_essay_is_in_its_figure() {
    let mut problems = Vec::new();
    for (name, deeds) in ESSAYS {
        for (suffix, language, client) in
            [("", Language::English, "Client "), (".zh", Language::SimplifiedChinese, "客户端 ")]
        {
            let path = format!("{}/examples/{name}{suffix}.md", env!("CARGO_MANIFEST_DIR"));
            let (code, links, err) = streams(&["link", &path]);
            assert_eq!((code, err.as_str(), links.lines().count()), (FINE, "", deeds.len()), "{path}");

            let essay = fs::read_to_string(&path).unwrap();
            let mut figures = links.lines().zip(deeds.iter().copied());
            for section in essay.split("\n## ") {
                let figure = section.contains("```").then(|| figures.next().unwrap());
                let all = figure.map_or(String::new(), |(link, deed)| seen(link, deed, language));
                let mut rest = all.as_str();

                let prose: String = section.split("```").step_by(2).collect();
                for (index, piece) in prose.split("**").enumerate() {
                    if index % 2 == 0 {
                        let mut numbers = piece.match_indices(|letter: char| letter.is_ascii_digit());
                        let stray = numbers
                            .find(|(at, _)| ![client, "Worker "].iter().any(|name| piece[..*at].ends_with(name)));
                        problems.extend(stray.map(|_| format!("{path}: a number is not in bold: {piece}")));
                    } else if let Some((_, after)) = rest.split_once(piece) {
                        rest = after;
                    } else {
                        problems.push(format!("{path}: “{piece}” is not in its figure: {all}"));
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}
