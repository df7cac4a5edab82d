//! The visited set: a compact hash table of fingerprints (Cleary). An entry's home slot implies its upper bits, so only
//! the remainder and the probe distance are stored. It is lossless: entries are equal only if their fingerprints are.

/// The minimum number of an entry's upper bits that store its probe distance.
const DISTANCE_BITS_MIN: u32 = 8;
/// The maximum probe distance; all ones marks an empty slot.
const DISTANCE_MAX: usize = (1 << DISTANCE_BITS_MIN) - 2;
/// The load factor, in percent, at which the table grows by half.
const LOAD_PERCENT_MAX: usize = 70;
/// A failed probe grows the table above this load factor; below it, the fingerprints are poorly mixed.
const LOAD_PERCENT_DENSE: usize = 40;
const HOMES_MIN: usize = 64;
/// The maximum number of upper fingerprint bits that select the home slot.
const HOME_BITS_MAX: u32 = 32;

/// A set of fingerprints, optionally mapping each to a state number.
pub(super) struct VisitedSet {
    /// Packed little-endian entries of `width` bytes.
    bytes: Vec<u8>,
    /// The state number in each slot; empty unless `numbered`.
    numbers: Vec<u32>,
    numbered: bool,
    /// Fingerprint width, and the low bits that don't affect the home slot.
    bits: u32,
    rest_bits: u32,
    /// The number of home slots; extra slots follow for probing past the end.
    homes: usize,
    /// How many low bits of a fingerprint an entry keeps.
    kept_bits: u32,
    width: usize,
    /// The bits of an entry in a word.
    mask: u64,
    occupied: usize,
    /// Entries that exceeded the probe distance. Empty unless fingerprints are poorly mixed.
    overflow: Vec<(u64, u32)>,
}

/// The result of an insertion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    New,
    /// Its number, where numbers are kept.
    Known(u32),
}

impl VisitedSet {
    /// For fingerprints of `bits` bits, at most 62.
    pub fn new(bits: u32, numbered: bool) -> VisitedSet {
        let mut visited = VisitedSet {
            bytes: Vec::new(),
            numbers: Vec::new(),
            numbered,
            bits,
            rest_bits: bits.saturating_sub(HOME_BITS_MAX),
            homes: 0,
            kept_bits: 0,
            width: 0,
            mask: 0,
            occupied: 0,
            overflow: Vec::new(),
        };
        visited.allocate(HOMES_MIN);
        visited
    }

    /// Staggers the initial size of one of `count` empty tables, so that they don't all grow at once.
    pub fn staggered(mut self, position: usize, count: usize) -> VisitedSet {
        self.allocate(HOMES_MIN + HOMES_MIN / 2 * position / count);
        self
    }

    /// Allocates an empty table.
    fn allocate(&mut self, homes: usize) {
        // At most this many consecutive prefixes share a home slot; their low bits distinguish them.
        let of_one_home = (1u64 << (self.bits - self.rest_bits)).div_ceil(homes as u64);
        self.homes = homes;
        self.kept_bits = self.rest_bits + of_one_home.next_power_of_two().trailing_zeros();
        self.width = (self.kept_bits + DISTANCE_BITS_MIN).div_ceil(8) as usize;
        self.mask = u64::MAX >> (u64::BITS - 8 * self.width as u32);
        let slots = homes + DISTANCE_MAX + 1;
        self.bytes = vec![u8::MAX; slots * self.width + size_of::<u64>() - self.width];
        self.numbers = if self.numbered { vec![0; slots] } else { Vec::new() };
        self.occupied = 0;
    }

    fn home(&self, fingerprint: u64) -> usize {
        (((fingerprint >> self.rest_bits) * self.homes as u64) >> (self.bits - self.rest_bits)) as usize
    }

    /// The increment of an entry per slot of probe distance.
    fn step(&self) -> u64 {
        1 << self.kept_bits
    }

    /// The fingerprint of the entry in a slot.
    fn fingerprint(&self, slot: usize, entry: u64) -> u64 {
        let home = slot - (entry >> self.kept_bits) as usize;
        let first = ((home as u64) << (self.bits - self.rest_bits)).div_ceil(self.homes as u64);
        let kept = entry & (self.step() - 1);
        let low = (kept >> self.rest_bits).wrapping_sub(first) & ((1 << (self.kept_bits - self.rest_bits)) - 1);
        (first + low) << self.rest_bits | kept & ((1 << self.rest_bits) - 1)
    }

    /// The entry that begins at this byte.
    fn read(&self, position: usize) -> u64 {
        let word = self.bytes[position..].first_chunk().map_or(0, |bytes| u64::from_le_bytes(*bytes));
        word & self.mask
    }

    fn write(&mut self, position: usize, entry: u64) {
        if let Some(bytes) = self.bytes[position..].first_chunk_mut() {
            *bytes = (u64::from_le_bytes(*bytes) & !self.mask | entry).to_le_bytes();
        }
    }

    /// Reads the home slot to bring it into the cache.
    pub fn prefetch(&self, fingerprint: u64) -> u8 {
        self.bytes[self.home(fingerprint) * self.width]
    }

    /// Inserts a fingerprint unless it is present. If `same` rejects a match (a collision), probing continues.
    pub fn insert(&mut self, fingerprint: u64, number: u32, mut same: impl FnMut(u32) -> bool) -> Found {
        let step = self.step();
        let width = self.width;
        let first = self.home(fingerprint) * width;

        let mut position = first;
        let mut entry = fingerprint & (step - 1);
        loop {
            let there = self.read(position);
            if there == entry {
                let known = if self.numbered { self.numbers[position / width] } else { 0 };
                if same(known) {
                    return Found::Known(known);
                }
            } else if there == self.mask {
                break;
            } else if position == first + DISTANCE_MAX * width {
                return self.insert_overflowing(fingerprint, number, same);
            }
            position += width;
            entry += step;
        }

        if !self.overflow.is_empty()
            && let Some(known) = self.find_in_overflow(fingerprint, &mut same)
        {
            return Found::Known(known);
        }

        self.write(position, entry);
        if self.numbered {
            self.numbers[position / width] = number;
        }
        self.occupied += 1;
        if self.occupied * 100 >= self.homes * LOAD_PERCENT_MAX {
            self.grow();
        }
        Found::New
    }

    /// Handles an exceeded probe distance: grows the table, or overflows if it is sparse.
    #[cold]
    fn insert_overflowing(&mut self, fingerprint: u64, number: u32, mut same: impl FnMut(u32) -> bool) -> Found {
        if let Some(known) = self.find_in_overflow(fingerprint, &mut same) {
            return Found::Known(known);
        }
        if self.occupied * 100 >= self.homes * LOAD_PERCENT_DENSE {
            self.grow();
            return self.insert(fingerprint, number, same);
        }
        self.overflow.push((fingerprint, number));
        Found::New
    }

    fn find_in_overflow(&self, fingerprint: u64, same: &mut impl FnMut(u32) -> bool) -> Option<u32> {
        let mut alike = self.overflow.iter().filter(|(other, _)| *other == fingerprint);
        alike.find(|(_, known)| same(*known)).map(|(_, known)| *known)
    }

    #[cold]
    fn grow(&mut self) {
        let old = VisitedSet {
            bytes: std::mem::take(&mut self.bytes),
            numbers: std::mem::take(&mut self.numbers),
            overflow: std::mem::take(&mut self.overflow),
            ..*self
        };
        self.allocate(old.homes + old.homes / 2);

        for (slot, entry) in (0..=old.homes + DISTANCE_MAX).map(|slot| (slot, old.read(slot * old.width))) {
            if entry != old.mask {
                let number = if self.numbered { old.numbers[slot] } else { 0 };
                self.insert(old.fingerprint(slot, entry), number, |_| false);
            }
        }

        for (fingerprint, number) in old.overflow {
            self.insert(fingerprint, number, |_| false);
        }
    }

    /// The extra bytes needed to grow, if growth is imminent.
    pub fn growth_bytes(&self) -> u64 {
        let soon = self.occupied * 100 >= self.homes * (LOAD_PERCENT_MAX - 10);
        if soon { self.bytes() * 3 / 2 } else { 0 }
    }

    pub fn bytes(&self) -> u64 {
        let overflow = self.overflow.capacity() * size_of::<(u64, u32)>();
        (self.bytes.len() + self.numbers.len() * size_of::<u32>() + overflow) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::fingerprint::mix;

    fn mixed(number: u64, bits: u32) -> u64 {
        mix(number) >> (64 - bits)
    }

    #[test]
    fn growing_keeps_every_entry() {
        for bits in [62, 59, 40, 33, 32, 31, 20] {
            let mut visited = VisitedSet::new(bits, true);
            let mut numbers = std::collections::HashMap::new();
            for number in 0..60_000u32 {
                let fingerprint = mixed(u64::from(number), bits);
                let first = *numbers.entry(fingerprint).or_insert(number);
                let expected = if first == number { Found::New } else { Found::Known(first) };
                assert_eq!(visited.insert(fingerprint, number, |_| true), expected, "{bits} bits");
            }
            for (fingerprint, number) in numbers {
                assert_eq!(visited.insert(fingerprint, 7, |_| true), Found::Known(number), "{bits} bits");
            }
            assert!(visited.overflow.is_empty());
        }
    }

    #[test]
    fn narrow_fingerprints_can_fill_their_range() {
        for bits in 0..13 {
            let mut visited = VisitedSet::new(bits, false);
            for expected in [Found::New, Found::Known(0)] {
                for fingerprint in 0..1 << bits {
                    assert_eq!(visited.insert(fingerprint, 0, |_| true), expected, "{fingerprint} of {bits} bits");
                }
            }
        }
    }

    #[test]
    fn entries_are_compact() {
        let mut visited = VisitedSet::new(31, false);
        (0..50_000).for_each(|number| {
            visited.insert(mixed(number, 31), 0, |_| true);
        });
        // Three bytes per entry (31 bits, minus 16 implied by the slot, plus the distance), at a load factor of at
        // least 46%, the minimum just after growing.
        assert!(visited.bytes() < 50_000 * 13 / 2, "{}", visited.bytes());
    }

    #[test]
    fn poorly_mixed_fingerprints_are_kept() {
        for spread in [0, 1, 1 << 20] {
            let mut visited = VisitedSet::new(59, true);
            for number in 0..500u32 {
                assert_eq!(visited.insert(u64::from(number / 2) * spread, number, |_| false), Found::New);
            }
            for number in 0..500u32 {
                let found = visited.insert(u64::from(number / 2) * spread, 1_000, |known| known == number);
                assert_eq!(found, Found::Known(number));
            }
        }
    }

    #[test]
    fn colliding_states_are_distinguished() {
        for fingerprint in [0, 5, (1 << 59) - 1] {
            let mut visited = VisitedSet::new(59, true);
            let states = [10, 11, 12];
            for (number, _) in states.iter().enumerate() {
                assert_eq!(visited.insert(fingerprint, number as u32, |_| false), Found::New);
            }
            for (number, state) in states.iter().enumerate() {
                let same = |known: u32| states[known as usize] == *state;
                assert_eq!(visited.insert(fingerprint, 9, same), Found::Known(number as u32));
            }
        }
    }
}
