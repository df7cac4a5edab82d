//! The value that the Redis strategies keep under an idempotency key. Redis stores it as a string.

use super::message::{Receipt, Reply};
use faultline_components::Word;
use faultline_protocol::prelude::*;

/// `amount` is the fingerprint of the request that wrote the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RedisValue {
    /// The instance and its handler identify the owner, so that no other request releases the claim.
    InProgress {
        amount: u32,
        instance: NodeId,
        handler: u32,
    },
    Paid {
        amount: u32,
        receipt: Receipt,
    },
    Failed {
        amount: u32,
    },
}

impl RedisValue {
    pub fn encode(self) -> Word {
        match self {
            RedisValue::InProgress { amount, instance, handler } => {
                format!("in-progress {amount} {} {handler}", instance.0)
            }
            RedisValue::Paid { amount, receipt } => {
                format!("paid {amount} {} {} {}", receipt.number, receipt.customer, receipt.amount)
            }
            RedisValue::Failed { amount } => format!("failed {amount}"),
        }
        .into()
    }

    pub fn decode(text: &str) -> Option<RedisValue> {
        let (state, fields) = text.split_once(' ')?;
        let fields: Vec<u32> = fields.split(' ').map(|field| field.parse().ok()).collect::<Option<_>>()?;
        Some(match (state, fields.as_slice()) {
            ("in-progress", &[amount, instance, handler]) => {
                RedisValue::InProgress { amount, instance: NodeId(instance.try_into().ok()?), handler }
            }
            ("paid", &[amount, number, customer, charged]) => {
                let receipt = Receipt { number, customer: customer.try_into().ok()?, amount: charged };
                RedisValue::Paid { amount, receipt }
            }
            ("failed", &[amount]) => RedisValue::Failed { amount },
            _ => return None,
        })
    }

    pub fn amount(self) -> u32 {
        let (RedisValue::InProgress { amount, .. } | RedisValue::Paid { amount, .. } | RedisValue::Failed { amount }) =
            self;
        amount
    }

    /// The stored response; none while the request is in progress.
    pub fn response(self) -> Option<Reply> {
        match self {
            RedisValue::InProgress { .. } => None,
            RedisValue::Paid { receipt, .. } => Some(Reply::Paid(receipt)),
            RedisValue::Failed { .. } => Some(Reply::Failed),
        }
    }
}
