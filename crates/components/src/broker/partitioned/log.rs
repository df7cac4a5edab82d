//! The durable state of a partitioned topic.

use super::Partition;
use super::sequences::{Admission, Batch, Sequences};
use crate::broker::Body;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Record<B: Body> {
    /// A message appended to its partition.
    #[word("append", "追加消息", "把消息追加到分区末尾。")]
    Append { body: B, partition: Partition, producer: NodeId, batch: Option<Batch> },
    /// The committed offset, where the partition's next consumer starts.
    #[word("offset", "消费位移", "已提交的位移，该分区的下一个消费者从这里开始消费。")]
    #[about]
    Offset { partition: Partition, offset: u32 },
    /// The group's new generation.
    #[word("generation", "新 generation", "消费组新的 generation。")]
    Generation(u32),
    /// The topic's new partition count.
    #[word("partitions", "分区数", "主题变更后的分区数。")]
    Partitions(u32),
}

#[derive(Clone, Serialize)]
pub struct Log<B> {
    messages: SortedMap<Partition, Vec<B>>,
    offsets: SortedMap<Partition, u32>,
    sequences: SortedMap<(NodeId, Partition), Sequences>,
    pub generation: u32,
    /// `None` until the initial partition count changes.
    pub partitions: Option<u32>,
}

impl<B> Default for Log<B> {
    fn default() -> Log<B> {
        Log {
            messages: SortedMap::new(),
            offsets: SortedMap::new(),
            sequences: SortedMap::new(),
            generation: 0,
            partitions: None,
        }
    }
}

impl<B> Log<B> {
    /// The non-empty partitions, with their messages by offset.
    pub fn used(&self) -> impl Iterator<Item = (Partition, &[B])> {
        self.messages.iter().map(|(partition, messages)| (*partition, &messages[..]))
    }

    pub fn committed(&self, partition: Partition) -> u32 {
        self.offsets.get(&partition).copied().unwrap_or(0)
    }

    /// The consumer lag: messages past the committed offsets.
    pub fn lag(&self) -> u32 {
        self.used().map(|(partition, messages)| messages.len() as u32 - self.committed(partition)).sum()
    }

    pub fn admit(&self, producer: NodeId, partition: Partition, batch: Option<Batch>) -> Admission {
        let known = self.sequences.get(&(producer, partition)).zip(batch);
        known.map_or(Admission::Append, |(sequences, batch)| sequences.admit(batch))
    }
}

impl<B: Body> Durable for Log<B> {
    type Record = Record<B>;

    fn apply(&mut self, record: &Record<B>) {
        match *record {
            Record::Append { ref body, partition, producer, batch } => {
                self.messages.entry(partition).or_default().push(body.clone());
                if let Some(batch) = batch {
                    self.sequences.entry((producer, partition)).or_default().append(batch);
                }
            }
            Record::Offset { partition, offset } => {
                self.offsets.insert(partition, offset);
            }
            Record::Generation(generation) => self.generation = generation,
            Record::Partitions(partitions) => self.partitions = Some(partitions),
        }
    }
}
