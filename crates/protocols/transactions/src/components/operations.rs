//! The sandboxes' operations: orders of three sizes. A refusal follows from the size, so it survives crashes and retries.

use super::business::Business;
use super::orders::Orders;
use faultline_protocol::prelude::*;

const PLACE_ORDER: &str = "place-order";
const EXCEED_LIMIT: &str = "exceed-limit";
const EXCEED_STOCK: &str = "exceed-stock";

pub const OPERATIONS: &[CustomFault] = &[
    at_client(PLACE_ORDER, Text::new("Place an order", "下单"), Text::new("Orders one unit.", "下单购买一件商品。")),
    at_client(
        EXCEED_LIMIT,
        Text::new("Over-limit order", "下单（支付超限）"),
        Text::new("Places an order that exceeds the payment limit.", "下一笔金额超出支付限额的订单。"),
    ),
    at_client(
        EXCEED_STOCK,
        Text::new("Out-of-stock order", "下单（库存不足）"),
        Text::new("Orders more units than are in stock.", "下一笔数量超出库存的订单。"),
    ),
];

const fn at_client(key: &'static str, name: Text, help: Text) -> CustomFault {
    CustomFault { key, name, help, applies: is_client, arguments: &[] }
}

fn is_client(node: NodeId, topology: &Topology) -> bool {
    matches!(topology.nodes[node.index()].position, Position::Initiator)
}

/// The size of the order that an operation places.
pub fn units(key: &str, business: &Business) -> Option<u16> {
    match key {
        PLACE_ORDER => Some(1),
        EXCEED_LIMIT => business.units_over_limit(),
        EXCEED_STOCK => business.stock.map(|stock| 2 * stock),
        _ => None,
    }
}

/// The sentence for an operation. `None` for any other event.
pub fn narrate<Client: Role, T>(context: &EventContext, orders: fn(&Client) -> &Orders<T>) -> Option<Text> {
    let (before, _) = context.ran::<Client>()?;
    let (after, _) = context.runs::<Client>()?;
    let (transaction, order) = orders(after).requested_since(orders(before))?;

    let here = context.display_name(context.step().node);
    let what = Business::describe(order);
    let placed = say!("{here} places order {transaction:#} ({what})", "{here:#}发起订单 {transaction:#}（{what:#}）");
    let is = |key| units(key, orders(after).business()) == Some(order.units);
    Some(match (is(EXCEED_LIMIT), is(EXCEED_STOCK)) {
        (true, _) => {
            say!("{placed}, which exceeds the payment limit", "{placed:#}，金额超出支付限额")
        }
        (_, true) => say!("{placed}, which exceeds the stock", "{placed:#}，数量超出库存"),
        _ => placed,
    })
}
