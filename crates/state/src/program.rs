//! Editing a program in the playground: reruns, the editor's marks, and one-press fixes.

use crate::drafts::{Content, Draft};
use crate::shared::Shared;
use crate::{Action, PlayerState, Section, State};
use faultline_scenario::Scenario;
use faultline_scenario::program::{Error, Location, Warning, marks};
use faultline_text::{Language, Text};
use faultline_worker::work::TaskResult;

pub use faultline_scenario::program::marks::of_errors as error_marks;

/// The action that replaces the run and rests on its decisive event. Only the way it is viewed survives: a
/// counterexample, a comparison, earlier runs and the undo history all belong to the old text.
///
/// The work is done here rather than in the reducer, which is part of the initial load.
pub fn rerun(old: &PlayerState, scenario: Scenario) -> Action {
    let mut player = PlayerState::open(scenario, None);
    player.speed = old.speed;
    player.is_action_list_open = old.is_action_list_open;
    player.legend = old.legend;
    player.section = Section::of(&player.run).find(|it| old.section == Some(*it) && *it != Section::Compare);
    player.rescale(old.axis.scale());
    player.rest();
    Action::Rerun(Shared::new(player))
}

/// The text that the playground shows for a link that was just opened: the link's own, unless it is the address of a
/// draft with an error.
pub(crate) fn linked_text<'a>(state: &State, drafts: &'a [Draft]) -> &'a str {
    let scenario = &state.player.run.scenario;
    let own = text_of(scenario);
    let code = scenario.protocol.source().map_or("", |source| source.encoded());
    let is_addressed = |draft: &&Content| state.has_draft_error && draft.link.contains(code) && draft.text != own;
    drafts.iter().map(|draft| &draft.content).find(is_addressed).map_or(own, |draft| &draft.text)
}

/// The text of a scenario's program; empty for a built-in protocol.
pub fn text_of(scenario: &Scenario) -> &'static str {
    scenario.protocol.source().map_or("", |source| source.text())
}

/// The number and text of the line that ran last in the event at the playhead.
pub fn latest_line(player: &PlayerState) -> Option<(u16, &'static str)> {
    let line = *marks::lines_at(&player.scene)?.ran.last()?;
    Some((line, text_of(&player.run.scenario).lines().nth(usize::from(line).checked_sub(1)?)?.trim()))
}

/// The result of the latest search, if that was of this program.
fn result(state: &State) -> Option<&TaskResult> {
    let text = text_of(&state.player.run.scenario);
    let finished = state.inquiry.as_ref().filter(|it| !it.is_in_progress() && text_of(&it.asked.scenario) == text);
    finished?.answer.as_ref()
}

/// The editor's marks for the warnings that are known before a search, or else for those of the latest search.
pub fn warning_marks(state: &State, known: &[Warning]) -> String {
    let searched = result(state).and_then(TaskResult::verdicts).filter(|_| known.is_empty());
    let marked = |Warning { line, column, length, message, .. }: &Warning| {
        marks::row(
            "warning",
            Location { line: *line, column: *column, length: *length },
            message.in_language(state.language),
        )
    };
    searched.map_or(known, |verdicts| &verdicts.warnings).iter().map(marked).collect()
}

/// The editor's marks for the run's own text.
pub fn marks(state: &State) -> String {
    let player = &state.player;
    let never_ran = Text::new("never ran", "从未执行");
    let unreached = result(state).map_or(&[][..], TaskResult::unreached_lines).iter();
    let unreached = unreached.map(|(line, _)| marks::line("unreached", *line, never_ran.in_language(state.language)));
    unreached.chain([marks::of_scene(&player.scene, &player.run.topology, state.language)]).collect()
}

/// A compile error as the status area shows it.
pub fn error_line(error: &Error, language: Language) -> String {
    format!("{}:{} {}", error.at.line, error.at.column, error.message.in_language(language))
}

/// The text with the error's replacement applied, if it has one.
pub fn fixed(text: &str, error: &Error) -> Option<String> {
    error.at.replaced(text, error.replacement.as_ref()?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exploring::command::Command;
    use crate::exploring::inquiry::SubmittedTask;
    use crate::{Browser, ScenarioEdit, Theme, address};
    use faultline_scenario::program::{EXAMPLES, PATH, carried, compile};

    fn page(link: &str) -> State {
        address::first(link, Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false })
    }

    fn append_comment(state: &State) -> Action {
        let protocol = compile(&format!("{}# edited\n", EXAMPLES[0].source)).unwrap();
        rerun(&state.player, carried(&state.player.run.scenario, protocol))
    }

    #[test]
    fn a_rerun_rests_on_the_decisive_event_and_is_searched_again_without_the_old_history() {
        let state = page(PATH).after(Action::Change(ScenarioEdit::Seed(7))).unwrap().after(Action::Go(0)).unwrap();
        let search = Box::new(SubmittedTask::default_search(&state.player, None));
        let state = state.after(Action::Explore(Command::Ask(search))).unwrap();
        let State { player, inquiry, .. } = state.after(append_comment(&state)).unwrap();
        assert!(text_of(&player.run.scenario).ends_with("# edited\n"));
        assert_eq!((player.run.scenario.seed, player.cursor), (7, player.run.story().decisive));
        assert!(inquiry.is_some_and(|it| it.asked.scenario == player.run.scenario) && !player.history.is_edited());
    }

    #[test]
    fn a_link_opens_its_own_text_and_a_reload_the_text_with_an_error() {
        let state = page(PATH);
        let link = address::of(&state);
        let drafts = [Draft { edited_ms: 1, content: Content::new(&link, "class ("), is_earlier: false }];
        let broken = state.after(Action::DraftError(true)).unwrap();
        assert_eq!(linked_text(&page(&address::of(&broken)), &drafts), "class (");
        assert_eq!(linked_text(&page(&address::of(&broken)), &[]), EXAMPLES[0].source);

        for link in [link, address::to_share(&broken, false).to_string()] {
            assert_eq!(linked_text(&broken.after(Action::Visit(link)).unwrap(), &drafts), EXAMPLES[0].source);
        }
    }

    #[test]
    fn a_read_only_link_is_not_rerun() {
        let mut state = page(PATH);
        state.frame.read_only = true;
        assert!(state.after(append_comment(&state)).is_none());
    }

    #[test]
    fn a_fix_counts_characters_and_stays_within_the_text() {
        let error = |line, column, length| Error {
            at: Location { line, column, length },
            message: Text::NONE,
            replacement: Some(":".to_owned()),
        };
        assert_eq!(fixed("# 锁\nif 锁：\n", &error(2, 5, 1)).as_deref(), Some("# 锁\nif 锁:\n"));
        assert_eq!(fixed("if a", &error(9, 9, 9)).as_deref(), Some("if a:"));
    }
}
