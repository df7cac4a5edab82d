//! Workloads: each user's scripted updates.

use super::value::{Item, Name, Object, Update};
use faultline_protocol::prelude::*;

const WEEKS: u8 = 52;

/// The workload, which also determines the replicated object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Plan {
    /// two users add milk, one removes it
    #[word("milk", "两人都添加牛奶，其中一人又删除")]
    Milk,
    /// one adds milk, another removes it
    #[word("bought", "一人加牛奶，另一人删掉")]
    Bought,
    /// two users edit the list concurrently
    #[word("evening", "两人各自修改清单")]
    Evening,
    /// a year of adds and removes
    #[word("year", "一整年的添加和删除")]
    Year,
    /// one likes a post
    #[word("like", "一人点赞")]
    Like,
    /// every user likes a post
    #[word("likes", "每人点一个赞")]
    Likes,
    /// two users both sell the last item
    #[word("sell", "两人同时卖出最后一件库存")]
    Sell,
    /// two users rename a contact
    #[word("rename", "两人修改同一个备注")]
    Rename,
}

impl Plan {
    pub fn object(self) -> Object {
        match self {
            Plan::Milk | Plan::Bought | Plan::Evening | Plan::Year => Object::List,
            Plan::Like | Plan::Likes => Object::Likes,
            Plan::Sell => Object::Stock,
            Plan::Rename => Object::Name,
        }
    }

    /// This replica's first scripted update later than `after`, by its monotonic clock.
    pub fn next(self, me: NodeId, replicas: u8, after: LocalTime) -> Option<(LocalTime, Update)> {
        let own = self.script(replicas).into_iter().filter(|(_, replica, _)| *replica == me.0);
        own.map(|(millis, _, update)| (LocalTime::from_micros(millis * 1_000), update)).find(|(at, _)| *at > after)
    }

    /// (millisecond, replica, update), in time order.
    fn script(self, replicas: u8) -> Vec<(u64, u8, Update)> {
        use Item::{Bread, Eggs, Milk};
        use Update::{Add, Like, Remove, Rename, Sell};
        let week = |week: u8| {
            let at = 10 + 20 * u64::from(week);
            let replica = week % replicas;
            let item = Item::ALL[usize::from(week) % Item::ALL.len()];
            [(at, replica, Add(item)), (at + 10, replica, Remove(item))]
        };
        match self {
            Plan::Milk => vec![(10, 0, Add(Milk)), (30, 1, Add(Milk)), (150, 0, Remove(Milk))],
            Plan::Bought => vec![(10, 0, Add(Milk)), (250, 1, Remove(Milk))],
            Plan::Evening => {
                vec![(10, 0, Add(Milk)), (200, 0, Add(Eggs)), (230, 1, Remove(Milk)), (260, 1, Add(Bread))]
            }
            Plan::Year => (0..WEEKS).flat_map(week).collect(),
            Plan::Like => vec![(10, 0, Like)],
            Plan::Likes => (0..replicas).map(|replica| (10 + 10 * u64::from(replica), replica, Like)).collect(),
            Plan::Sell => vec![(10, 0, Sell), (150, 1, Sell)],
            Plan::Rename => vec![(10, 0, Rename(Name(NodeId(0)))), (150, 1, Rename(Name(NodeId(1))))],
        }
    }
}
