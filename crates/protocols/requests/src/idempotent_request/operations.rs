//! The sandbox's operations, and their narration.

use super::client::{Belief, Client};
use super::message::{Message, Reply, Request, Timer, Verb};
use faultline_protocol::prelude::*;

pub const PAY: &str = "pay";
pub const RESEND: &str = "resend";
pub const QUERY: &str = "query";
pub const CLOSE: &str = "close";

pub static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: PAY,
        name: Text::new("Pay the next order", "支付下一笔订单"),
        help: Text::new(
            "Each order has its own customer and idempotency key.",
            "每笔订单属于不同的用户，有各自的幂等键。",
        ),
        applies: is_client,
        arguments: &[],
    },
    CustomFault {
        key: RESEND,
        name: Text::new("Send the payment again", "重发支付请求"),
        help: Text::new("Repeats the payment on the next instance.", "向下一个实例重发这笔支付。"),
        applies: is_client,
        arguments: &[],
    },
    CustomFault {
        key: QUERY,
        name: Text::new("Query the status", "查单"),
        help: Text::new("Looks up the payment's record in the database.", "在数据库中查询这笔支付的记录。"),
        applies: is_client,
        arguments: &[],
    },
    CustomFault {
        key: CLOSE,
        name: Text::new("Close the payment", "关单"),
        help: Text::new("Closes the payment unless it is already paid.", "如果尚未支付则关单。"),
        applies: is_client,
        arguments: &[],
    },
];

fn is_client(node: NodeId, topology: &Topology) -> bool {
    topology.name(node) == "c"
}

pub fn narrate(context: &EventContext) -> Option<Text> {
    let (client, _) = context.runs::<Client>().filter(|(client, _)| client.settings.is_sandbox)?;
    let Some((before, _)) = context.ran::<Client>() else {
        return Some(Text::new(
            "The client has no record of earlier payments, so it starts from order 1",
            "客户端没有之前的支付记录，从订单 1 开始",
        ));
    };

    if let Some(Message::Reply { reply: Reply::NotFound, .. }) = context.delivered() {
        return (client.belief() == Belief::Unknown).then_some(Text::new(
            "“Not found” doesn't mean that the payment failed: the request may still arrive",
            "“查无此单”不代表支付失败：请求可能仍在途中",
        ));
    }

    let is_operation = matches!(context.step().kind, StepKind::Inject(_));
    if is_operation || matches!(context.fired(), Some(Timer::BackOff)) { request(context, before) } else { None }
}

fn request(context: &EventContext, before: &Client) -> Option<Text> {
    let (to, &Message::Request(Request { verb, customer: order, key: Some(key), .. })) = context.sent().next()? else {
        return None;
    };
    let to = context.display_name(to);
    Some(match verb {
        Verb::Pay if before.customer() == order => {
            say!("The client resends the payment to {to} with key {key}", "客户端向{to:#}重发支付请求，幂等键为 {key}")
        }
        Verb::Pay => say!(
            "The client sends {to} the payment for order {order} with key {key}",
            "客户端向{to:#}发起订单 {order} 的支付，幂等键为 {key}"
        ),
        Verb::Query => say!("The client asks {to} for the status of key {key}", "客户端向{to:#}查询键 {key} 的状态"),
        Verb::Close => {
            say!("The client asks {to} to close the payment with key {key}", "客户端请求{to:#}关闭键 {key} 对应的支付")
        }
    })
}
