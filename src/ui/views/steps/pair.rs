//! The pair: the run beside another, with their key difference marked.

use super::scrolling::{EarlierSteps, scroll_to_playhead, use_page_following};
use super::{CURRENT_ID, svg, use_size};
use crate::ui::context::{AppContext, AppProps};
use faultline_figure::pair::Pair;
use faultline_picture::steps::pair::{Band, Contents, PairPicture, rows_of, spoken};
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use faultline_text::Text;
use yew::prelude::*;

/// A band as elements, which compare by identity when the playhead moves.
struct Line {
    picture: Html,
    spoken: String,
    /// That of the own run's row, if it has one here.
    event: Option<EventIndex>,
    is_step: bool,
    is_heading: bool,
}

struct Drawn {
    /// The heading of both sides and its height, if they are level.
    header: Option<(Html, f64)>,
    lines: Vec<Line>,
}

/// Fills its parent's width.
#[component]
pub fn PairView(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let container = use_node_ref();
    let size = use_size(&container);
    use_page_following(app, size.is_some());

    // The figure's editor covers this view, and must not wait for it after each edit.
    let runs = (player.run.clone(), player.compared.clone(), player.saved_run.clone(), player.unfolded.clone());
    let runs = (!app.state.shares).then_some(runs);
    let drawn = use_memo((runs, size.map(|(width, _)| width), app.language()), |(_, width, _)| draw(app, (*width)?));
    let header_px = (*drawn).as_ref().map(|drawn| drawn.header.as_ref().map_or(0.0, |(_, height)| *height));

    // Only a playhead that is on its way divides the figure into what has happened and what is to come.
    let is_whole = player.cursor >= player.resting_event();
    let follows = !is_whole || player.touched || app.state.hides_future();
    use_effect_with((player.run.clone(), player.cursor, size, header_px), {
        let container = container.clone();
        move |_| scroll_to_playhead(&container, header_px.filter(|_| follows))
    });

    let contents = (*drawn).as_ref().map(|Drawn { header, lines }| {
        let ahead = lines.iter().position(|line| line.event > Some(player.cursor)).filter(|_| !is_whole);
        let reached = ahead.unwrap_or(lines.len());
        let current = lines[..reached].iter().rposition(|line| line.event.is_some());
        let shown = if app.state.hides_future() { reached } else { lines.len() };

        let item = |(index, line): (usize, &Line)| {
            let class = classes!(
                (index >= reached).then_some("to-come"),
                line.is_step.then_some("step"),
                line.is_heading.then_some("heading")
            );
            let id = (Some(index) == current).then_some(CURRENT_ID);
            let onclick = line.event.map(|event| app.dispatcher.on(move |_: MouseEvent| Action::Go(event)));
            html! {
                <li {class} {id} aria-current={id.filter(|_| !is_whole).map(|_| "step")} {onclick}>
                    { line.picture.clone() }<span class="unseen">{ line.spoken.clone() }</span>
                </li>
            }
        };
        html! {
            <div class="sequence-stage">
                <div class="sequence-diagram">
                    <div class="sequence-header">
                        { for header.iter().map(|(picture, _)| picture.clone()) }
                        <EarlierSteps container={container.clone()} language={app.language()} />
                    </div>
                    <ol role="list" aria-label={app.text(&Text::new("Steps of both runs", "两次运行的步骤"))}>
                        { for lines.iter().enumerate().take(shown).map(item) }
                    </ol>
                </div>
            </div>
        }
    });
    html! { <div ref={container} class="sequence pair" data-event={player.cursor.to_string()}>{ contents }</div> }
}

fn draw(app: &AppContext, width: i32) -> Option<Drawn> {
    let player = &app.state.player;
    let pair = Pair::of(&player.run, player.outline(), player.other_run()?);
    let PairPicture { width, bands, .. } = PairPicture::of(&pair, width.into(), app.language());
    let picture = |band: &Band| svg(width, band.strip.height, &band.strip.svg);

    let is_level = bands.first()?.contents == Contents::Heading([true, true]);
    let line = |band: &Band| {
        let rows = rows_of(&pair, band);
        Line {
            picture: picture(band),
            spoken: spoken(&pair, band, app.language()),
            event: rows[pair.own].map(|row| row.event),
            is_step: rows.iter().flatten().any(|row| row.number.is_some()),
            is_heading: matches!(band.contents, Contents::Heading(_)),
        }
    };
    let header = |band: &Band| html! { <>{ picture(band) }<span class="unseen">{ spoken(&pair, band, app.language()) }</span></> };
    Some(Drawn {
        header: is_level.then(|| (header(&bands[0]), bands[0].strip.height)),
        lines: bands[usize::from(is_level)..].iter().map(line).collect(),
    })
}
