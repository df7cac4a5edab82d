//! Routing: conversion between the URL fragment and the app state.

mod comparison;
#[cfg(test)]
mod tests;

use super::exploring::design;
use super::exploring::inquiry::{self, SubmittedTask};
use super::exploring::saved_run::SavedRun;
use super::shared::Shared;
use super::{Browser, PlayerState, Route, ScenarioHandle, Section, State, Theme, partial_run, presenting};
use faultline_figure::ShownRun;
use faultline_figure::live::{Guide, Played};
use faultline_figure::subject::suited_to;
use faultline_figure::talk::{SLIDE, Talk};
use faultline_link::{Address, Route as Named};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::{self, Link, Picture};
use faultline_scenario::program;
use faultline_shop::Design;
use faultline_sim::time::Instant;
use faultline_text::{Language, Text};
use std::rc::Rc;

/// The protocols that this page knows.
pub const CATALOGUE: Catalogue = Catalogue(faultline_catalogue::CATALOGUE);

/// The front page's address.
pub const FRONT: &str = "1/";

/// The prefix of a comparison's address.
const COMPARISON: &str = "1/compare/";

/// The history checker's address; a short packed history may follow it.
pub const HISTORY: &str = "1/history/";

/// The SQL page's address.
pub const SQL: &str = "1/sql";

/// The value of `view` that starts the default search.
pub const SEARCH: &str = "search";

/// The value of `view` that stands for [`State::has_draft_error`].
const DRAFT: &str = "draft";

/// The sandbox on the front page. `static/boot.js` names its protocol.
pub(crate) const FRONT_SANDBOX: &str = "redis-lock-sandbox";

/// The scenario of an embed whose link names none.
pub fn opening() -> Listed {
    CATALOGUE.opening().expect("the catalogue is not empty")
}

/// The address of a catalogue scenario.
pub fn of_scenario(id: &str) -> String {
    format!("#1/{id}")
}

/// The address of a comparison.
pub fn of_comparison(id: &str) -> String {
    format!("#{COMPARISON}{id}")
}

/// The state of a page that has just been opened at an address.
pub fn first(text: &str, browser: Browser) -> State {
    let text = text.trim_start_matches('#');

    // A link's run comes at once, because running the front page's first would download that protocol.
    if let Ok(Named::Run(_)) = Address::of(text).route()
        && let Ok(mut link) = Link::read(text, CATALOGUE)
    {
        let is_embedded = link.embed;
        let player = player_of(&mut link, is_embedded);
        let mut state = State { opened_address: text.into(), links_opened: 1, ..with_player(player, browser) };
        show(&mut state, link);
        return state;
    }

    let listed = CATALOGUE.find(FRONT_SANDBOX).unwrap_or_else(opening);
    let player = PlayerState::open(listed.scenario(), Some(ScenarioHandle(listed.scenario_spec)));
    visit(&with_player(player, browser), text)
}

fn with_player(player: PlayerState, Browser { language, theme, still, framed }: Browser) -> State {
    State {
        language,
        theme,
        frame: Default::default(),
        picture: None,
        preferred_picture: None,
        route: Route::Front,
        player,
        unfolded: Default::default(),
        announcement: Default::default(),
        says_when_shown: false,
        inquiry: None,
        strip: None,
        shares: false,
        stage: None,
        talk: Default::default(),
        hidden_edits: None,
        has_draft_error: false,
        opened_address: Rc::from(""),
        links_opened: 0,
        help: false,
        acts: 0,
        visits: 0,
        still,
        framed,
    }
}

/// The state after going to an address.
pub fn visit(state: &State, text: &str) -> State {
    let text = text.trim_start_matches('#');
    let mut next = state.clone();
    next.links_opened += 1;
    next.opened_address = text.into();
    next.help = false;
    next.shares = false;
    next.stage = None;
    // The live region must not keep an announcement from the previous page.
    next.say(Text::NONE);

    let address = Address::of(text);
    let page = match address.route() {
        // An embed shows a run, never the table of contents.
        Ok(Named::Front) if stays_embedded(state) || address.is_embed() => {
            return visit(state, &format!("{FRONT}{}?{}", opening().scenario_spec.id, address.query().text()));
        }
        Ok(Named::Front) => {
            front(&mut next, &address);
            return next;
        }
        Ok(Named::Comparison(id)) => comparison::find(id).map(Route::Comparison).map_err(|bad| address.locate(bad)),
        Ok(Named::History(packed)) => Ok(Route::History(packed.into())),
        Ok(Named::Shop) => Design::read(text).map(|design| Route::Shop(Shared::new(design))),
        Ok(Named::Sql) => Ok(Route::Sql(text.into())),
        Ok(Named::Talk) => match Talk::read(text, CATALOGUE) {
            Ok(talk) => {
                let slide = address.value(SLIDE).and_then(|number| number.text().parse().ok());
                present(&mut next, talk, slide.unwrap_or(1));
                return next;
            }
            Err(problem) => Err(problem),
        },
        // The reader of runs suggests a scenario for a path that names nothing.
        Ok(Named::Run(_)) | Err(_) => match Link::read(text, CATALOGUE) {
            Ok(link) => {
                open(&mut next, link);
                return next;
            }
            // An embed has no editor in which to correct the program.
            Err(_) if !stays_embedded(state) && !address.is_embed() && is_uncompiled(&address) => {
                next.frame = Default::default();
                next.inquiry = None;
                Ok(Route::Uncompiled(text.into()))
            }
            Err(problem) => Err(problem),
        },
    };

    // The other pages have no run, so the current one pauses.
    if page.is_ok() {
        set_appearance(&mut next, address.language(), address.theme());
    }
    next.player.playing = false;
    next.frame.embedded = stays_embedded(state) || address.is_embed();
    next.route = page.unwrap_or_else(|problem| Route::InvalidLink { text: text.into(), problem: Rc::new(*problem) });
    next
}

fn is_uncompiled(address: &Address) -> bool {
    address.path().text() == program::PATH && program::stored::refused_source(address.text()).is_some()
}

/// Presents a talk from the scene with this number, or else from its last.
fn present(state: &mut State, talk: Talk, slide: usize) {
    let scene = slide.min(talk.scenes.len()).saturating_sub(1);
    state.frame = Default::default();
    set_appearance(state, talk.language, talk.theme);
    state.talk = Rc::new(talk);
    presenting::show(state, scene, &Default::default(), false);
}

/// Opens a scene of a talk, paused at its start unless it is Live.
pub(crate) fn open_scene(state: &mut State, link: Link) {
    let at = link.at;
    // A slide looks the same on every machine.
    let preferred = state.preferred_picture.take();
    open(state, link);
    state.player.history.is_demonstration &= state.player.run.is_composed();
    state.picture = Some(state.chosen_picture());
    state.preferred_picture = preferred;
    if state.player.is_live() {
        return;
    }

    state.player.playing = false;
    if at.is_none() {
        state.player.seek(state.player.plays_from());
    }
}

/// The address of a design, with the embed flag.
fn of_design(design: &Design, embed: &str) -> String {
    let link = design.to_string();
    if link.contains('?') { link + &embed.replace('?', "&") } else { link + embed }
}

/// Whether this is an embed in a host page. It keeps its embed and read-only flags across navigation, so the host's
/// links can omit them and still open the full page elsewhere.
fn stays_embedded(state: &State) -> bool {
    state.frame.embedded && state.framed
}

fn front(state: &mut State, address: &Address) {
    set_appearance(state, address.language(), address.theme());
    if state.route != Route::Front {
        state.route = Route::Front;
        show_on_front(state, FRONT_SANDBOX);
    }
    state.player.history.is_demonstration = !state.player.history.is_edited();
    state.frame = Default::default();
    state.picture = None;
    begin(state);
}

/// Replaces the front page's run with a sandbox or a catalogue scenario.
pub(crate) fn show_on_front(state: &mut State, id: &str) {
    if let Some(listed) = CATALOGUE.find(id).filter(|_| state.route == Route::Front) {
        state.player = PlayerState::open(listed.scenario(), Some(ScenarioHandle(listed.scenario_spec)));
        state.player.rest();
    }
}

/// Rests on the decisive event. Live, an embed and a link that names a range play from the start instead.
fn begin(state: &mut State) {
    let player = &mut state.player;
    let plays = player.is_live() || state.frame.embedded || player.range != link::Range::default();
    if plays && !state.still {
        player.seek(player.plays_from());
        player.play();
    } else {
        player.rest();
    }
    player.keep_running();
}

/// Applies a link's language and theme.
fn set_appearance(state: &mut State, language: Option<Language>, theme: Option<faultline_link::Theme>) {
    state.language = language.unwrap_or(state.language);
    state.theme = match theme {
        None => state.theme,
        Some(faultline_link::Theme::Light) => Theme::Light,
        Some(faultline_link::Theme::Dark) => Theme::Dark,
    };
}

fn open(state: &mut State, mut link: Link) {
    let shown = &state.player.run.scenario;
    let is_same_figure = *shown == link.scenario && shown.figure_edits.as_ref() == link.scenario.figure_edits.as_ref();
    let same_run = state.route == Route::Scenario && is_same_figure && link.beside.is_none();
    let is_embed = stays_embedded(state);
    if is_embed && same_run {
        set_appearance(state, link.language, link.theme);
        state.picture = link.diagram().or(state.picture);
        state.follow_picture();
        return seek_embed(state, &link);
    }

    let is_embedded = is_embed || link.embed;
    state.player = player_of(&mut link, is_embedded);
    show(state, link);
}

/// Runs a link, and takes from it the run beside it.
fn player_of(link: &mut Link, is_embedded: bool) -> PlayerState {
    let warning = link.warning();
    let mut player = PlayerState::open(link.scenario.clone(), link.scenario_spec.map(ScenarioHandle));
    // A composed figure begins with its first try. Only a page goes on with free play, which its address alone keeps.
    if latest_instant(link).is_none()
        && link.diagram().is_none_or(|it| it == Picture::Live)
        && let Some(guide) = Guide::opening(&player.run)
        && (is_embedded || Played::is_in_try(&player.run))
    {
        link.digest = None;
        player = PlayerState::open(guide.scenario, player.scenario_spec);
    }

    player.as_written = link.is_as_written(CATALOGUE);
    if !player.is_sandbox() {
        player.suited_picture = suited_to(&player.run);
    }
    player.expected = link.digest;
    let whole = link.digest.filter(|_| !partial_run::is_begun(&player.run));
    player.warning = warning.or_else(|| whole.and_then(|digest| link::mismatch(digest, player.run.digest)));
    player.section = section_of(link, &player.run);
    player.range = link.play.unwrap_or_default();
    player.run_to(latest_instant(link));

    let opens_comparison = link.diagram() != link.picture;
    link.picture = link.diagram();
    player.compare_with(link.compare.first().copied());
    player.compare_settings(link.beside.take());
    if opens_comparison && player.compared.is_some() {
        player.section = Some(Section::Compare);
    }
    player
}

/// Shows the player's run as its link says.
fn show(state: &mut State, link: Link) {
    let is_embed = stays_embedded(state);
    set_appearance(state, link.language, link.theme);
    state.frame.embedded = is_embed || link.embed;
    state.frame.is_puzzle = link.is_puzzle || is_embed && state.frame.is_puzzle;
    state.frame.repeats = link.repeats || is_embed && state.frame.repeats;
    state.frame.only = link.only.or(state.frame.only.filter(|_| is_embed)).filter(|_| state.frame.embedded);
    let reveals = link.view.iter().any(|key| key == link::REVEAL) || is_embed && state.frame.reveals;
    state.frame.reveals = reveals && state.frame.embedded && !link.scenario.values.is_sandbox();
    state.frame.is_lesson = state.frame.only.is_some() && link.view.iter().any(|key| key == link::LESSON);
    // The fault menu previews verdicts.
    state.frame.read_only = link.readonly || state.frame.reveals || is_embed && state.frame.read_only;
    state.picture = link.picture.or(state.picture.filter(|_| is_embed && !link.scenario.values.is_sandbox()));
    state.has_draft_error = link.view.iter().any(|key| key == DRAFT);
    state.route = Route::Scenario;

    if state.frame.is_lesson {
        state.player.unfolded = Some(Shared::new(state.player.run.outline().as_lesson(&state.player.run)));
    }
    if let Some(other) = state.player.compared.as_ref().filter(|_| state.is_one_of_two()) {
        state.player.unfolded = Some(Shared::new(state.player.outline().with_columns_of(&state.player.run, other)));
    }
    state.follow_picture();
    match link.at {
        _ if state.frame.reveals => {
            state.player.touched = true;
            state.player.seek(state.player.outline().steps.first().copied().unwrap_or(0));
        }
        Some(at) => state.player.pause_at(at),
        None => begin(state),
    }
    state.player.history.is_demonstration = opens_in_first_try(state, &link);
    if state.player.history.is_demonstration {
        // With reduced motion, the run would rest beyond the try's first step.
        state.player.seek(state.player.plays_from());
    }
    if state.default_search().is_some() {
        state.inquiry = None;
    }
    let may_search = !state.frame.embedded
        && !state.frame.read_only
        && link.scenario.schedule.is_none()
        && !state.player.is_sandbox();
    if may_search && link.view.iter().any(|key| key == SEARCH) {
        inquiry::begin(state, SubmittedTask::default_search(&state.player, None));
    }
}

/// The latest instant that a link names.
fn latest_instant(link: &Link) -> Option<Instant> {
    let range = link.play.unwrap_or_default();
    link.at.map(|at| at.instant).max(range.from).max(range.to)
}

/// A page opens an untouched sandbox in its first try. An embed has its free controls, unless it asks for the tries
/// or its author has listed some.
fn opens_in_first_try(state: &State, link: &Link) -> bool {
    let has_view = |wanted| link.view.iter().any(|key| key == wanted);
    let run = &state.player.run;
    let is_wanted =
        if state.frame.embedded && !run.is_composed() { has_view(link::TRIES) } else { !has_view(link::CONTROLS) };
    let is_untouched = link.scenario.figure_edits.is_none()
        && link.scenario.origin.is_some_and(|origin| origin.scenario().seed == link.scenario.seed);
    let has_listed = Guide::opening(run).is_some();
    let is_at_start = Guide::start(run, 0).is_some_and(|guide| guide.leads(run));
    is_wanted
        && (is_untouched || has_listed)
        && is_at_start
        && latest_instant(link).is_none()
        && state.player.is_live()
        && !state.tries().is_empty()
}

/// The link of a sandbox as it was opened, while it shows its first try.
pub fn of_demonstration(state: &State) -> Option<Link> {
    let player = &state.player;
    player.history.is_demonstration.then(|| Link { scenario: (*player.author).clone(), ..link_of(state) })
}

/// The run that a composed figure with tries is passed on as, whichever of them has been played last.
pub fn first_try(state: &State) -> Option<Scenario> {
    let first = Guide::opening(&state.player.run).filter(|_| state.chosen_picture() == Picture::Live)?;
    Some(first.scenario)
}

/// Seeks within an embed's current run without recomputing it.
fn seek_embed(state: &mut State, link: &Link) {
    let player = &mut state.player;
    player.touch();
    player.range = link.play.unwrap_or_default();
    player.run_to(latest_instant(link));
    player.section = section_of(link, &player.run);
    match link.at {
        Some(at) => {
            player.pause_at(at);
            player.glides = true;
        }
        None => begin(state),
    }
}

/// The first section that a link opens, of those that the run has.
fn section_of(link: &Link, run: &ShownRun) -> Option<Section> {
    link.view.iter().find_map(|key| Section::of(run).find(|section| section.key() == key))
}

/// The URL fragment for a state.
pub fn of(state: &State) -> String {
    match state.stage.as_ref().and_then(|stage| stage.scene) {
        Some(0) => return state.talk.to_string(),
        Some(scene) => return format!("{}&{SLIDE}={}", state.talk, scene + 1),
        None => {}
    }
    let embed = if state.frame.embedded { "?embed=1" } else { "" };
    match &state.route {
        Route::Front => FRONT.to_owned(),
        Route::InvalidLink { text, .. } => text.to_string(),
        Route::Comparison(comparison) => [COMPARISON, comparison.0.id, embed].concat(),
        Route::Shop(design) => of_design(design, embed),
        Route::History(packed) => [HISTORY, packed, embed].concat(),
        Route::Sql(link) | Route::Uncompiled(link) => link.to_string(),
        Route::Scenario => {
            let player = &state.player;
            if let Some(beside) = &player.saved_run {
                return beside.address.to_string();
            }
            if let Some(start) = &player.recording {
                return Link { scenario: (**start).clone(), ..link_of(state) }.to_string();
            }
            if let Some(mut link) = of_demonstration(state) {
                link.view.extend(link.embed.then(|| link::TRIES.to_owned()));
                return link.to_string();
            }
            let paused = player.touched && !player.playing;
            let at = paused.then(|| player.position());
            let mut link = Link { at, ..link_of(state) };
            // A sandbox that has only kept running keeps its plain address.
            if player.is_endless() && at.is_none() && !player.history.is_edited() {
                link.scenario.until = player.author.until;
            }
            // Like a counterexample, its replay under a fix leaves the address to the design and its search.
            if !player.kept.is_empty()
                && let Some(design) = design::searched_design(state)
            {
                link = Link { scenario: design.clone(), at: None, ..link };
            }
            link.scenario = state.with_hidden_edits(link.scenario);
            link.view.extend(state.has_draft_error.then(|| DRAFT.to_owned()));
            link.view.extend(state.default_search().map(|_| SEARCH.to_owned()));
            link.view.extend(state.frame.reveals.then(|| link::REVEAL.to_owned()));
            link.view.extend(state.frame.is_lesson.then(|| link::LESSON.to_owned()));
            link.to_string()
        }
    }
}

/// Sets [`State::has_draft_error`], also in the address that stands while a counterexample is shown.
pub(crate) fn set_draft_error(state: &mut State, has_error: bool) {
    state.has_draft_error = has_error;
    if let Some(saved) = &state.player.saved_run
        && let Ok(mut link) = Link::read(&saved.address, CATALOGUE)
    {
        link.view.retain(|key| key != DRAFT);
        link.view.extend(has_error.then(|| DRAFT.to_owned()));
        let mut saved = SavedRun::clone(saved);
        saved.address = link.to_string().into();
        state.player.saved_run = Some(Shared::new(saved));
    }
}

/// The link of the run on the screen, as it is shown.
fn link_of(state: &State) -> Link {
    let player = &state.player;
    let mut link = Link::of(player.run.scenario.clone());
    link.scenario_spec = player.scenario_spec.map(|spec| spec.0);
    link.view = player.section.iter().map(|section| section.key().to_owned()).collect();
    let compared = player.compared.iter();
    if player.has_settings {
        link.beside = compared.map(|run| run.scenario.clone()).next()
    } else {
        link.compare = compared.map(|run| run.scenario.protocol).collect()
    }
    // The recipient of a counterexample has no run of their own to compare it with.
    if player.saved_run.is_some() && state.chosen_picture() == Picture::Pair {
        let is_implied = |other: &&ShownRun| player.run.counterpart().is_some_and(|it| it.scenario == other.scenario);
        link.beside = player.other_run().filter(|other| !is_implied(other)).map(|other| other.scenario.clone());
    }
    link.play = (player.range != link::Range::default()).then_some(player.range);
    link.embed = state.frame.embedded;
    link.is_puzzle = state.frame.is_puzzle;
    link.readonly = state.frame.read_only;
    link.repeats = state.frame.repeats;
    link.only = state.frame.only;
    link.picture = state.picture;
    link
}

/// The link reported to the host page: the current run and position, without embed flags.
pub fn here(state: &State) -> String {
    if state.route != Route::Scenario {
        return of(state);
    }
    Link { at: Some(state.player.position()), ..link_of(state).unframed() }.to_string()
}

/// The link from an embed to the full page. It names the language unless that is the browser's `usual` one.
pub fn full_page_link(state: &State, usual: Language) -> String {
    let at = state.player.touched.then(|| state.player.position());
    let language = Some(state.language).filter(|language| *language != usual);
    let link = Link { language, ..link_of(state).unframed() };
    link.sharing(&state.player.run, at).fragment()
}

/// The link to share, with the run's digest and optionally the playhead's position.
pub fn to_share(state: &State, from_here: bool) -> Link {
    let at = from_here.then(|| state.player.position());
    let mut link = Link { picture: Some(state.chosen_picture()), ..link_of(state) };

    // The recipient gets the same verdicts by running the same search. A counterexample, or its replay under a fix, is
    // shared as a plain run.
    let search =
        state.default_search().filter(|it| state.player.saved_run.is_none() && it.asked.scenario == link.scenario);
    link.view.extend(search.map(|_| SEARCH.to_owned()));
    link.sharing(&state.player.run, at).unframed()
}
