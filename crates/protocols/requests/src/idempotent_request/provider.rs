//! The payment provider. Its ledger is outside the service's transactions.

use super::message::{Message, Receipt};
use super::settings::Settings;
use super::tables;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;

/// A charge in the provider's ledger, with its key.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("booking" = "ledger entry", "渠道流水", "支付渠道账本中的一笔扣款及其幂等键。")]
pub struct Booking {
    key: u32,
    pub receipt: Receipt,
}

#[derive(Clone, Serialize)]
pub struct Provider {
    #[serde(skip)]
    honours_keys: bool,
    /// Includes entries that are not durable yet.
    bookings: Vec<Booking>,
}

impl Role for Provider {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Records<Booking>;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Provider>) -> Provider {
        Provider { honours_keys: settings.provider_honours_keys, bookings: turn.disk().0.clone() }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Provider>) {
        let Message::Collect { call, key, receipt } = *message else { return };
        let earlier = self.bookings.iter().copied().find(|booking| self.honours_keys && booking.key == key);
        let booking = earlier.unwrap_or(Booking { key, receipt });
        if earlier.is_none() {
            self.bookings.push(booking);
            turn.write(booking);
        }
        if self.bookings.len() > turn.disk().0.len() {
            turn.fsync();
        }
        turn.send_connected(from, Message::Collected { call, receipt: booking.receipt });
    }

    fn status(&self, disk: &Records<Booking>) -> NodeStatus {
        tables::status(disk.0.len())
    }
}
