//! An author's zones: a dashed frame around some nodes, with its name.

use super::{Key, Source, Sprite};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use faultline_sim::trace::NodeId;

const PADDING_PX: f64 = 7.0;
const NAME_PX: f64 = 18.0;

/// The part of the field that leaves room for frames around the nodes in it.
pub(super) fn inside(field: Area) -> Area {
    Area {
        x: field.x + PADDING_PX,
        width: field.width - 2.0 * PADDING_PX,
        height: field.height - NAME_PX - PADDING_PX,
        ..field
    }
}

pub(super) fn draw(source: &Source) -> Option<Sprite> {
    let slots = &source.layout.slots;
    let mut text = String::new();
    for zone in &source.run.composition().zones {
        let members: Vec<NodeId> = zone.nodes.iter().filter_map(|id| source.run.topology.named(id)).collect();
        let placed = members.iter().map(|node| slots[node.index()]).filter(|slot| slot.is_placed());
        let extents: Vec<Area> = placed.map(|slot| slot.extent()).collect();
        let Some(whole) = extents.iter().copied().reduce(enclosing) else { continue };

        // One frame must not seem to have a node that is outside the zone.
        let mut others = slots.iter().zip(0..=u8::MAX).filter(|(_, node)| !members.contains(&NodeId(*node)));
        let areas = if others.any(|(slot, _)| slot.body().meets(&frame_of(whole))) { extents } else { vec![whole] };
        for frame in areas.into_iter().map(frame_of) {
            svg::rect(&mut text, "zone", frame, 10.0);
            let corner = (frame.x + PADDING_PX, frame.y + frame.height - 6.0);
            let name = zone.name.in_language(source.language);
            let room = frame.width - 2.0 * PADDING_PX;

            // A wire passes behind the name.
            let backing = Area {
                x: corner.0 - 2.0,
                y: corner.1 - 11.0,
                width: Style::KEY.width(name).min(room) + 4.0,
                height: 14.0,
            };
            svg::rect(&mut text, "ground", backing, 3.0);
            Style::KEY.write(&mut text, corner, name, room);
        }
    }
    (!text.is_empty()).then(|| Sprite::new(Key::Zones, Point::ORIGIN, &text))
}

fn frame_of(nodes: Area) -> Area {
    let area = nodes.grown(PADDING_PX);
    Area { height: area.height + NAME_PX - PADDING_PX / 2.0, ..area }
}

fn enclosing(one: Area, other: Area) -> Area {
    let x = one.x.min(other.x);
    let y = one.y.min(other.y);
    let right = (one.x + one.width).max(other.x + other.width);
    let bottom = (one.y + one.height).max(other.y + other.height);
    Area { x, y, width: right - x, height: bottom - y }
}
