//! Message queues: each queue's node, and the status of its messages.

use super::{ViewContext, has_panel};
use faultline_sim::payload::Outcome;
use faultline_sim::show::{Mailbox, Mailboxes, Panel, QueuedMessage, StatusKind};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// Longer queues show only their newest messages and count the rest.
const LETTERS_MAX: usize = 6;

pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::Mailboxes(_)))
}

pub fn panels(ctx: ViewContext) -> Html {
    let ctx = &ctx;
    let panels = ctx.scene.panels.iter().filter_map(|panel| match panel {
        Panel::Mailboxes(mailboxes) => Some(mailboxes),
        _ => None,
    });
    html! { <>{ for panels.map(|mailboxes| draw(ctx, mailboxes)) }</> }
}

fn draw(ctx: &ViewContext, mailboxes: &Mailboxes) -> Html {
    html! {
        <section class="queue mailboxes" aria-label={ctx.text(&mailboxes.title)}>
            <h2>{ ctx.text(&mailboxes.title) }</h2>
            { for mailboxes.boxes.iter().map(|mailbox| draw_box(ctx, mailbox)) }
        </section>
    }
}

fn draw_box(ctx: &ViewContext, mailbox: &Mailbox) -> Html {
    let node = ctx.node_name(mailbox.node);
    let name = ctx.text(&mailbox.name);
    let hidden = mailbox.letters.len().saturating_sub(LETTERS_MAX);
    let earlier = (hidden > 0).then(|| say!("{hidden} earlier messages", "更早的 {hidden} 条"));
    html! {
        <div key={format!("{} {name}", mailbox.node.0)} role="group" aria-label={format!("{node} {name}")}>
            <h3><span class="who">{ name }</span>{ " " }<span class="muted">{ node }</span></h3>
            <ol>
                if mailbox.letters.is_empty() {
                    <li class="free">{ ctx.text(&Text::new("empty", "空")) }</li>
                }
                { for earlier.iter().map(|content| html! { <li class="free">{ ctx.text(content) }</li> }) }
                { for mailbox.letters[hidden..].iter().map(|letter| draw_message(ctx, letter)) }
            </ol>
        </div>
    }
}

fn draw_message(ctx: &ViewContext, letter: &QueuedMessage) -> Html {
    let class = match letter.kind {
        StatusKind::Holding | StatusKind::Busy => "holder",
        StatusKind::Waiting => "waiter",
        StatusKind::Idle | StatusKind::Decided(Outcome::Commit | Outcome::Abort) => "settled",
    };
    html! {
        <li class={class}>
            <i class="swatch" />
            <span class="who">{ &letter.name }</span>
            <span class="muted">{ ctx.text(&letter.state) }</span>
        </li>
    }
}
