//! Redis Cluster rules: key hashing, and request routing during slot migration.

use super::crc16::crc16;

const SLOTS: u32 = 16_384;

/// The hash tag between the first `{` and the next `}` if it is not empty; otherwise the whole key.
pub fn hashed_part(key: &str) -> &str {
    let tag = key.split_once('{').and_then(|(_, rest)| rest.split_once('}'));
    tag.map(|(tag, _)| tag).filter(|tag| !tag.is_empty()).unwrap_or(key)
}

pub fn slot(key: &str) -> u16 {
    crc16(hashed_part(key).as_bytes()) % SLOTS as u16
}

/// A slot's owner. The initial nodes own equal ranges, and each gives an equal part to every added node.
pub fn owner(slot: u16, at_first: u8, now: u8) -> u8 {
    let scaled = u32::from(slot) * u32::from(at_first);
    let part = (scaled % SLOTS * u32::from(now) / SLOTS) as u8;
    if part < at_first { (scaled / SLOTS) as u8 } else { part }
}

/// A slot's state on one node.
#[derive(Clone, Copy, Debug)]
pub enum Slot {
    Own,
    MigratingTo(u8),
    ImportingFrom(u8),
    At(u8),
}

/// A node's routing decision for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    Serve,
    /// Blocks the request until it can be routed.
    Hold,
    Moved(u8),
    Ask(u8),
}

impl Slot {
    pub fn route(self, has_key: bool, is_asking: bool) -> Route {
        match self {
            Slot::MigratingTo(target) if !has_key => Route::Ask(target),
            Slot::ImportingFrom(owner) if !is_asking => Route::Moved(owner),
            Slot::At(owner) => Route::Moved(owner),
            Slot::Own | Slot::MigratingTo(_) | Slot::ImportingFrom(_) => Route::Serve,
        }
    }
}
