//! The database's durable tables: stock rows, orders and rejected buyers. Each log record is one transaction.

use super::message::RequestId;
use faultline_protocol::prelude::*;
use std::collections::BTreeMap;

/// The buyer, and the order's number among all orders.
pub type OrderKey = (u32, u32);

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Transaction {
    /// The stock is loaded before the sale.
    #[word("stocked", "录入库存", "开售前录入库存。")]
    #[about]
    Stocked {
        /// The number of units.
        units: u32,
        rows: u32,
    },
    /// An order is inserted, and the stock is decremented.
    #[commit("sale", "成交", "插入订单，库存减一。")]
    Sale {
        /// The request ID.
        request_id: RequestId,
        row: u32,
    },
    /// The order is rejected, as are any redeliveries of it.
    #[abort("refusal" = "rejection", "拒单", "拒绝该买家的订单，消息重复投递时也会拒绝。")]
    Refusal(u32),
    /// An order is paid.
    #[word("payment", "支付", "订单已支付。")]
    Payment { buyer: u32, number: u32 },
    /// An order is closed, and the stock is incremented.
    #[word("closure" = "close order", "关单", "关闭订单，库存加一。")]
    Closure { buyer: u32, number: u32 },
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Order {
    /// The request ID.
    pub request_id: RequestId,
    row: u32,
    pub is_paid: bool,
    pub is_closed: bool,
}

#[derive(Clone, Default, Serialize)]
pub struct Tables {
    /// The units left in each row; empty until the stock is loaded.
    pub rows: Vec<i64>,
    pub orders: BTreeMap<OrderKey, Order>,
    /// How many orders are not closed.
    pub sold: u32,
    /// One bit for each buyer.
    refused: Vec<u8>,
    /// For the state card only.
    #[serde(skip)]
    pub(super) paid: u32,
    /// The first one, for the state card only.
    #[serde(skip)]
    pub(super) anomaly: Option<Anomaly>,
}

/// A commit that breaks a rule of the sale.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Anomaly {
    Oversold,
    DuplicateOrder,
    PaidOrderClosed,
}

/// A row's initial stock.
pub fn share(units: u32, rows: u32, row: u32) -> i64 {
    i64::from(units / rows + u32::from(row < units % rows))
}

impl Tables {
    pub fn left(&self) -> i64 {
        self.rows.iter().sum()
    }

    pub fn has_stock(&self, row: u32) -> bool {
        self.rows.get(row as usize).is_some_and(|left| *left > 0)
    }

    /// A buyer's orders, oldest first.
    pub fn orders_of(&self, buyer: u32) -> impl Iterator<Item = (&OrderKey, &Order)> {
        self.orders.range((buyer, 0)..=(buyer, u32::MAX))
    }

    pub fn has_order(&self, buyer: u32) -> bool {
        self.orders_of(buyer).next().is_some()
    }

    pub fn has_refused(&self, buyer: u32) -> bool {
        self.refused.get(buyer as usize / 8).is_some_and(|bits| bits & 1 << (buyer % 8) != 0)
    }

    pub fn has_decided(&self, buyer: u32) -> bool {
        self.has_order(buyer) || self.has_refused(buyer)
    }

    fn add(&mut self, row: u32, units: i64) {
        if let Some(left) = self.rows.get_mut(row as usize) {
            *left += units;
        }
    }
}

impl Durable for Tables {
    type Record = Transaction;

    fn apply(&mut self, transaction: &Transaction) {
        match *transaction {
            Transaction::Stocked { units, rows } => self.rows = (0..rows).map(|row| share(units, rows, row)).collect(),
            Transaction::Sale { request_id, row } => {
                if !self.has_stock(row) {
                    self.anomaly.get_or_insert(Anomaly::Oversold);
                } else if self.has_order(request_id.buyer) {
                    self.anomaly.get_or_insert(Anomaly::DuplicateOrder);
                }
                let key = (request_id.buyer, self.orders.len() as u32);
                self.orders.insert(key, Order { request_id, row, is_paid: false, is_closed: false });
                self.sold += 1;
                self.add(row, -1);
            }
            Transaction::Refusal(buyer) => {
                let byte = buyer as usize / 8;
                self.refused.resize(self.refused.len().max(byte + 1), 0);
                self.refused[byte] |= 1 << (buyer % 8);
            }
            Transaction::Payment { buyer, number } => {
                self.orders.entry((buyer, number)).and_modify(|order| order.is_paid = true);
                self.paid += 1;
            }
            Transaction::Closure { buyer, number } => {
                let Some(order) = self.orders.get_mut(&(buyer, number)).filter(|order| !order.is_closed) else {
                    return;
                };
                order.is_closed = true;
                if order.is_paid {
                    self.anomaly.get_or_insert(Anomaly::PaidOrderClosed);
                }
                let row = order.row;
                self.sold -= 1;
                self.add(row, 1);
            }
        }
    }
}
