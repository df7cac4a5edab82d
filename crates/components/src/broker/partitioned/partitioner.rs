//! Partitioners, which map keys to partitions in the producer and differ between libraries.

use super::Partition;
use crate::crc32::crc32;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Partitioner {
    /// Kafka's Java client.
    Murmur2,
    /// librdkafka's default, `consistent_random`, for keys that are not empty.
    Crc32,
}

impl Partitioner {
    pub fn hash(self, key: &[u8]) -> u32 {
        match self {
            Partitioner::Murmur2 => murmur2::murmur2(key, murmur2::KAFKA_SEED) & 0x7fff_ffff,
            Partitioner::Crc32 => crc32(key),
        }
    }

    pub fn partition(self, key: &[u8], partitions: u32) -> Partition {
        self.hash(key) % partitions
    }
}
