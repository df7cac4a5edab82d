//! Gives columns, arrows and tags the colours that their [owners](crate::ownership) have in Live.

use super::{Column, Row, RowKind, Source};
use crate::ownership::Colour;
use faultline_protocol::card::BandKind;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

impl Source<'_> {
    pub(super) fn column_colour(self, nodes: &[NodeId]) -> Option<Colour> {
        let [node] = nodes else { return None };
        if self.ownership.tells_apart() { self.ownership.of_node(*node) } else { None }
    }

    /// That of the client that a band's short label consists of, as for a lock's owner.
    pub(super) fn named_colour(self, short: &Text) -> Option<Colour> {
        let mut competitors = self.ownership.competitors().iter();
        let owner = competitors.find(|node| self.run.topology.display_name(**node) == *short)?;
        self.column_colour(&[*owner])
    }
}

pub(super) fn assign(source: Source, columns: &[Column], rows: &mut [Row]) {
    if !source.ownership.tells_apart() {
        return;
    }

    for row in rows {
        if let RowKind::Messages(arrow) = &row.kind {
            let mut colours = arrow.messages.iter().map(|message| source.ownership.of_message(*message));
            let first = colours.next().flatten();
            row.colour = if colours.all(|colour| colour == first) { first } else { None };
        }

        // Other tags keep the colours of their kinds: waiting, leading, or wrong.
        for effect in &mut row.effects {
            let own = if let [column] = effect.columns[..] { columns[column].colour } else { None };
            effect.colour = match effect.kind {
                BandKind::Value | BandKind::Held => effect.colour.or(own).or(row.colour),
                _ => None,
            };
        }
    }
}
