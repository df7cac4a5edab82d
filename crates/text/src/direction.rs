//! Right-to-left values inside left-to-right text, and the characters without a width that users' text needs.

/// First strong isolate, and pop directional isolate. Neither has a width.
pub const ISOLATES: [char; 2] = ['\u{2068}', '\u{2069}'];

/// The zero-width non-joiner and joiner. They are part of the spelling of Persian words and of emoji, and reorder nothing.
pub const JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// A value that keeps its place among its neighbours. Otherwise two Hebrew arguments would be drawn in the other order.
pub fn isolated(value: String) -> String {
    let [start, end] = ISOLATES;
    if value.chars().any(is_right_to_left) { format!("{start}{value}{end}") } else { value }
}

/// The blocks whose letters are right-to-left by default.
fn is_right_to_left(letter: char) -> bool {
    matches!(u32::from(letter), 0x590..=0x8ff | 0xfb1d..=0xfdff | 0xfe70..=0xfefc | 0x10800..=0x10fff | 0x1e800..=0x1efff)
}
