//! Platform-independent hashing: SipHash over postcard's specified encoding, never a derived `Hash`.

mod encoder;

use encoder::Encoder;
use serde::Serialize;
use siphasher::sip::SipHasher13;
use std::hash::Hasher as _;

/// A 64-bit hasher that gives the same result on every platform. Inside [`encoded`] it captures the bytes instead.
#[derive(Clone)]
pub struct Hasher(Mode);

#[derive(Clone)]
enum Mode {
    Keyed(SipHasher13),
    Digest(SipHasher13),
    Fast(u64),
    Capturing(Vec<u8>),
}

const SECOND_KEY: u64 = 0x6661_756c_746c_696e;
/// An initial capacity that fits most encodings.
const ENCODED_BYTES: usize = 768;

/// Returns the bytes that `feed` writes, for exact comparison where a hash is not enough.
pub fn encoded(feed: impl FnOnce(&mut Hasher)) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(ENCODED_BYTES);
    append_encoding(&mut bytes, feed);
    bytes
}

/// Like [`encoded`], into an existing buffer.
pub fn append_encoding(bytes: &mut Vec<u8>, feed: impl FnOnce(&mut Hasher)) {
    let mut hasher = Hasher(Mode::Capturing(std::mem::take(bytes)));
    feed(&mut hasher);
    if let Mode::Capturing(captured) = hasher.0 {
        *bytes = captured;
    }
}

impl Hasher {
    /// A hasher whose results depend on `key`: a run's seed, or 0.
    pub fn keyed(key: u64) -> Hasher {
        Hasher(Mode::Keyed(SipHasher13::new_with_keys(key, SECOND_KEY)))
    }

    /// The hasher of a run's digest. Unlike a state's identity, it may leave out what no user can see in a payload.
    pub fn digest() -> Hasher {
        Hasher(Mode::Digest(SipHasher13::new_with_keys(0, SECOND_KEY)))
    }

    pub fn is_digest(&self) -> bool {
        matches!(self.0, Mode::Digest(_))
    }

    /// A cheaper hasher for visited sets. Its results may change between releases, so they must never be stored.
    pub fn fast() -> Hasher {
        Hasher(Mode::Fast(0))
    }

    pub fn bytes(&mut self, bytes: &[u8]) -> &mut Hasher {
        match &mut self.0 {
            Mode::Keyed(hash) | Mode::Digest(hash) => hash.write(bytes),
            Mode::Fast(hash) => {
                let (words, rest) = bytes.as_chunks();
                // The leading 1 marks the length.
                let last = rest.iter().fold(1, |word, byte| word << 8 | u64::from(*byte));
                *hash = mix(words.iter().fold(*hash, |hash, word| mix(hash ^ u64::from_le_bytes(*word))) ^ last);
            }
            Mode::Capturing(captured) => captured.extend_from_slice(bytes),
        }
        self
    }

    pub fn number(&mut self, number: u64) -> &mut Hasher {
        match &mut self.0 {
            Mode::Keyed(hash) | Mode::Digest(hash) => hash.write(&number.to_le_bytes()),
            Mode::Fast(hash) => *hash = mix(*hash ^ number),
            Mode::Capturing(captured) => captured.extend_from_slice(&number.to_le_bytes()),
        }
        self
    }

    /// Hashes a string with a length prefix, so that adjacent strings are unambiguous.
    pub fn text(&mut self, text: &str) -> &mut Hasher {
        self.number(text.len() as u64).bytes(text.as_bytes())
    }

    /// Hashes items regardless of their order, as a sum of mixed hashes keyed by `key`. Inside [`encoded`] it writes
    /// their sorted encodings.
    pub(crate) fn multiset<T>(
        &mut self,
        key: u64,
        items: impl Iterator<Item = T>,
        feed: impl Fn(T, &mut Hasher),
    ) -> &mut Hasher {
        if matches!(self.0, Mode::Capturing(_)) {
            let mut all: Vec<Vec<u8>> = items.map(|item| encoded(|hasher| feed(item, hasher))).collect();
            all.sort_unstable();
            self.number(all.len() as u64);
            return all.iter().fold(self, |hasher, one| hasher.number(one.len() as u64).bytes(one));
        }

        let is_fast = matches!(self.0, Mode::Fast(_));
        let hashed = items.map(|item| {
            let mut hasher = if is_fast { Hasher(Mode::Fast(key)) } else { Hasher::keyed(key) };
            feed(item, &mut hasher);
            mix(hasher.finish())
        });
        self.number(hashed.fold(0, u64::wrapping_add))
    }

    pub fn finish(&self) -> u64 {
        match &self.0 {
            Mode::Keyed(hash) | Mode::Digest(hash) => hash.finish(),
            Mode::Fast(hash) => *hash,
            Mode::Capturing(_) => 0,
        }
    }
}

/// Feeds the byte encoding of `value` to `hasher`.
///
/// # Panics
/// If the value cannot be encoded, such as a map of unknown length. That is a bug in the protocol.
pub fn hash_into<T: Serialize + ?Sized>(value: &T, hasher: &mut Hasher) {
    let mut encoder = Encoder::new(hasher);
    let Ok(()) = value.serialize(&mut encoder);
    encoder.flush();
}

/// A bijective mixing function on integers of `bits` bits, at most 64.
pub const fn mix_within(bits: u32, number: u64) -> u64 {
    let mask = u64::MAX >> (64 - bits);
    let half = bits.div_ceil(2);
    // Odd multipliers and xorshifts are both invertible. Only the xorshift carries high bits into low ones, so this
    // needs three rounds where a full word needs two.
    let mut x = number;
    let mut round = 0;
    while round < 3 {
        x = ((x ^ x >> half).wrapping_mul(FACTORS[round])) & mask;
        round += 1;
    }
    x ^ x >> half
}

/// The multipliers of SplitMix64, and of MurmurHash3's finaliser.
const FACTORS: [u64; 3] = [0xbf58_476d_1ce4_e5b9, 0x94d0_49bb_1331_11eb, 0xff51_afd7_ed55_8ccd];

/// The SplitMix64 finaliser. Sums of mixed hashes make a good multiset fingerprint; XOR would cancel equal members.
#[inline]
pub const fn mix(hash: u64) -> u64 {
    let mut x = hash.wrapping_add(0x9e37_79b9_7f4a_7c15);
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}
