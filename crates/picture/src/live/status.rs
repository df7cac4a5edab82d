//! Which status a node shows. The stage is quiet: a node at rest or merely busy shows none.

use super::Source;
use super::subject::Part;
use crate::contents::{blamed, has_lock};
use crate::flow::cards::Badge;
use faultline_figure::live::Grade;
use faultline_protocol::card::{BandKind, Icon};
use faultline_sim::show::StatusKind;
use faultline_sim::trace::NodeId;

/// From this width on, a false belief is written out.
const WIDE_PX: f64 = 560.0;

/// What a node's shape and its label say about it.
#[derive(Clone, PartialEq)]
pub(super) struct Status {
    /// The class of its shape.
    pub state: &'static str,
    pub badge: Badge,
    pub is_shown: bool,
    /// For a client with a padlock: whether the lock is really its own.
    pub holds_lock: Option<bool>,
}

impl Status {
    pub fn of(source: &Source, node: NodeId) -> Status {
        let mut badge = Badge::of(source.run, source.scene, node);
        let band = source.scene.cards.get(node.index()).and_then(|card| card.band.as_ref());
        let is_client = source.system.icons[node.index()] == Icon::Client;
        let holds_lock = match band.map(|band| band.kind) {
            Some(kind @ (BandKind::Held | BandKind::FalseBelief)) if is_client && has_lock(source.scene) => {
                Some(kind == BandKind::Held)
            }
            _ => None,
        };

        let mut state = crate::card::state(&badge);
        let mut is_shown = state != "plain" || (holds_lock.is_none() && is_news(source, node, &badge));
        if let Some(band) = band.filter(|band| band.kind == BandKind::FalseBelief && state == "plain") {
            let has_room = holds_lock.is_some()
                && source.layout.axis.is_some_and(|axis| axis.x > 0.0)
                && source.field.width >= WIDE_PX;
            badge = Badge { word: if has_room { &band.label } else { &band.short }.clone(), class: "wrong" };
            is_shown = true;
        }
        // Green is kept for outcomes.
        if badge.class == "held" {
            badge.class = "idle";
        }

        if state == "plain" && !blamed(source.scene, node).is_empty() {
            state = "wrong";
        }
        match source.outcome.filter(|(focus, _)| *focus == node && state != "fault") {
            Some((_, Grade::Good)) if state == "plain" => state = "good",
            Some((_, Grade::Bad)) => state = "wrong",
            _ => {}
        }
        Status { state, badge, is_shown, holds_lock }
    }

    /// Unless it has stopped or failed, the subject has the word.
    pub fn with(self, part: Option<&Part>) -> Status {
        match part {
            _ if self.state != "plain" => self,
            Some(Part::Queued(_)) => Status { is_shown: false, ..self },
            Some(Part::Polling(badge)) => Status { badge: badge.clone(), is_shown: true, ..self },
            _ => self,
        }
    }
}

fn is_news(source: &Source, node: NodeId, badge: &Badge) -> bool {
    let Some(face) = source.scene.nodes.get(node.index()).and_then(|node| node.role_status.as_ref()) else {
        return false;
    };
    let has_band = source.scene.cards.get(node.index()).is_some_and(|card| card.band.is_some());
    let icon = source.system.icons[node.index()];
    match face.kind {
        _ if badge.class == "leader" => true,
        StatusKind::Busy => false,
        // Such as a server that is not registered. A store's rows say what it has.
        StatusKind::Idle => icon == Icon::Server && has_band && !["Idle", "Up"].contains(&&*badge.word.en),
        // Under load the dots show who waits, and a status would flicker.
        StatusKind::Waiting => source.load.is_none() || (has_band && icon != Icon::Client),
        StatusKind::Holding | StatusKind::Decided(_) => source.load.is_none() && icon != Icon::Client,
    }
}
