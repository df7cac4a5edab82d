//! A puzzle's page: its run, into which the reader injects faults.

use super::legend::legend;
use super::{Lesson, onward, status};
use crate::document::Document;
use crate::failure::Failure;
use crate::prose::{with_code, without_code_marks};
use crate::svg;
use faultline_course::Track;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::link::Picture;
use faultline_text::{Text, say};
use maud::html;

const PICTURE: &str = "run.svg";

/// The page and its picture.
pub(super) fn files(
    track: &Track,
    next: Option<&Lesson>,
    document: &Document,
) -> Result<[(String, String); 2], Failure> {
    let puzzle = track.puzzle();
    let edition = document.edition;
    let failed = |reason: Text| Failure::Input(format!("puzzle {}: {reason}", track.puzzle_id()));
    let start = puzzle.link(edition.language);
    let mut link = Link::read(&start, Catalogue(&[])).map_err(|bad| failed(bad.sentence()))?;
    link.picture = Some(Picture::Timeline);
    let solution = puzzle.solved_link(edition.language).map_err(|bad| failed(bad.sentence()))?;
    let run = ShownRun::of(link.scenario.clone());
    let property = run.asked().map_or(&Text::NONE, |result| &result.property.title);
    let goal =
        say!("Violate “{property}” with as few faults as you can.", "用尽量少的故障，让“{property:#}”不再成立。");
    let brief = without_code_marks(&puzzle.brief);
    let main = html! {
        h1.question { (edition.words(&puzzle.title)) }
        p.prose.begins { (with_code(&edition.words(&puzzle.brief))) }
        section id="puzzle" data-id=(track.puzzle_id()) data-fewest=(puzzle.fewest) data-link=(start) data-steps=(run.len()) {
            div.goal {
                p { b { (edition.words(&goal)) } }
                p.small.held id="best" hidden {}
                p.small.muted.scripted {
                    (edition.say(
                        "Select an arrow to delay or drop that message. Select a node's line to crash or pause the node at that point. \
                         A crash and its restart count as one fault.",
                        "点箭头，可以延迟或丢弃这条消息。点节点的时间线，可以让它在那一刻宕机或停顿。宕机和随后的重启只算一个故障。",
                    ))
                    @if run.trace.messages.iter().any(|message| message.connected) {
                        (edition.say(
                            " A message on a connection to Redis, a queue or a database cannot be dropped, but a crash loses it while it is in transit.",
                            "与 Redis、队列或数据库之间的连接上的消息不能丢弃，但节点宕机时，还在途中的消息会丢失。",
                        ))
                    }
                }
            }
            fault-line src={ (document.address(&start)) "&embed=puzzle&picture=timeline" } theme="host" {
                a href=(document.address(&start)) { img src=(PICTURE) alt=(edition.words(&puzzle.title)); }
            }
            div.judging.scripted { (status()) }
            div.afterword {
                p.tools.scripted {
                    button.button id="again" { (edition.say("Start again", "重新开始")) }
                    button.button id="give-up" data-link=(solution) { (edition.say("Show a solution", "查看解法")) }
                }
                (legend(edition, true))
                details { summary { (edition.say("Hint", "提示")) } p { (with_code(&edition.words(&puzzle.hint))) } }
                details id="explanation" {
                    summary { (edition.say("One way to break it, and the fix", "一种解法，以及如何修复")) }
                    p { (with_code(&edition.words(&puzzle.explanation))) }
                }
            }
        }
        footer { (onward(next, document)) }
    };
    let picture = svg::picture(&run, &Link { language: Some(edition.language), ..link }).map_err(failed)?;
    Ok([document.study_page([&puzzle.title, &brief], "puzzle", &main)?, (document.file(PICTURE), picture)])
}
