//! A hash ring. A key belongs to the first virtual node at or after its hash (Karger et al., *Consistent Hashing and
//! Random Trees*, STOC 1997).

use super::Index;
use faultline_sim::sorted::sort_by_key;

/// A *virtual node*. The ring spans the whole `u64` range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    pub position: u64,
    pub owner: Index,
}

/// Virtual nodes, sorted by position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    points: Vec<Point>,
}

impl Ring {
    /// Builds a ring. If points collide, the first wins.
    pub fn of(mut points: Vec<Point>) -> Ring {
        sort_by_key(&mut points, |point| point.position);
        points.dedup_by_key(|point| point.position);
        Ring { points }
    }

    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// The owner of that position; none if the ring is empty.
    pub fn owner(&self, position: u64) -> Option<Index> {
        self.walk(position).next()
    }

    /// The owners of all points, clockwise from this position.
    pub fn walk(&self, position: u64) -> impl Iterator<Item = Index> {
        let first = self.points.partition_point(|point| point.position < position);
        let (before, from) = self.points.split_at(first);
        from.iter().chain(before).map(|point| point.owner)
    }
}

/// Four positions from an MD5 digest: its little-endian 32-bit words, scaled to the 64-bit ring.
pub(super) fn four_positions(text: &[u8]) -> [u64; 4] {
    let digest = md5::compute(text).0;
    [0, 4, 8, 12].map(|at| {
        let number = u32::from_le_bytes([digest[at], digest[at + 1], digest[at + 2], digest[at + 3]]);
        u64::from(number) << 32
    })
}
