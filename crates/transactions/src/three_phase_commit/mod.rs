//! Three-phase commit: two-phase commit with one more round, so that nobody has to wait for a dead coordinator.
//!
//! **The problem.** In two-phase commit a database that has voted yes can tell neither "all voted yes" from "somebody
//! voted no", nor "committed" from "aborted". If the coordinator dies in that window, everybody waits, locks held.
//!
//! **The idea** (Skeen 1981). No state may be next to both a commit and an abort. So a round is put in between:
//! canCommit asks; preCommit tells everybody that all said yes, and only when everybody knows that, doCommit commits.
//! A database in READY then knows that nobody has committed; one in PRECOMMIT knows that nobody has refused.
//!
//! **The time-out rules** add time-outs to both sides. canCommit only looks: nothing is executed or locked before
//! preCommit, which a database may still refuse. The coordinator aborts when phase 1 or 2 takes too long. A
//! participant that hears nothing aborts in INIT and READY and **commits in PRECOMMIT**.
//!
//! **What goes wrong.** "Knows that nobody has committed" is true only as long as everybody moves on together. A message
//! goes to one recipient at a time: if the coordinator dies after its first preCommit, one database sits in PRECOMMIT
//! and the others in READY, and their time-outs send them opposite ways. No partition and no loss is needed. The
//! textbook picture hides this by drawing a broadcast as one step.
//!
//! **What mends it.** Skeen's protocol has a second half that this variant leaves out: when the coordinator is silent,
//! nobody decides alone; one of them collects all states and brings everybody to one decision (`termination = on`, see
//! `termination.rs`). It assumes that silence means death. A partition makes that false; then only quorums help
//! (`termination = quorum`), and the price is what three phases were meant to abolish: a minority waits.
//!
//! **Two liberties**, both because nothing is executed before preCommit. Where others may end a transaction, a database
//! that refuses preCommit stays in READY and says so, and the coordinator brings back those in PRECOMMIT before anybody
//! aborts: "p here, a there" must never exist. And a commit that reaches a database in READY (it was down, or on the
//! minority's side) is executed then, whatever the row holds: its yes was a promise.
//!
//! **Where to read.** `coordinator.rs` and `participant.rs` for the three phases, `silence.rs` for what a participant
//! does when nobody speaks to it, `termination.rs` for the rule by which the others end it, `settings.rs` and
//! `parameters.rs` for what can be varied, `entries/` for what goes wrong and what mends it.
//!
//! Sources: D. Skeen, "Nonblocking commit protocols", SIGMOD 1981; "A quorum-based commit protocol", 1982;
//! P. Bernstein, V. Hadzilacos, N. Goodman, *Concurrency Control and Recovery in Database Systems*, 1987, ch. 7.

mod cards;
mod client;
mod coordinator;
mod disk;
mod execution;
mod inquiries;
mod message;
mod narration;
mod participant;
mod properties;
mod settings;
mod silence;
mod state;
mod termination;
mod words;

#[cfg(test)]
mod tests;

use client::Client;
use coordinator::Coordinator;
use faultline_components::atomic_commitment::nodes;
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use participant::Participant;
use settings::Settings;

/// See the module's own words.
pub struct ThreePhaseCommit;

faultline_protocol::scenarios!(ThreePhaseCommit, "three_phase_commit");

impl Definition for ThreePhaseCommit {
    type Settings = Settings;
    const ID: &'static str = "3pc";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Three-phase commit", "三阶段提交（3PC）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["abort-has-a-reason", "nobody-stays-in-doubt", "every-order-is-answered"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let nodes = nodes::<Client, Coordinator, Participant>(settings, settings.participants, settings.fsync);
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, _moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, &settings.business()))
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![settings.business().ledger(&cards::sites(world, settings))]
    }
}
