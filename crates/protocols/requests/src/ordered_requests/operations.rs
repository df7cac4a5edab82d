//! The sandbox's operations, and their narration.

use super::client::Client;
use super::message::{ClientTimer, Message};
use super::settings::CLIENT;
use faultline_protocol::prelude::*;

pub const BURST: &str = "burst";
pub const STEP: &str = "step";
pub const RESEND: &str = "resend";

pub static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: BURST,
        name: Text::new("Send a burst", "连发三步"),
        help: Text::new("Inserts, updates and deletes a new order.", "对一笔新订单依次发出插入、修改、删除。"),
        applies: |node, _| node == CLIENT,
        arguments: &[],
    },
    CustomFault {
        key: STEP,
        name: Text::new("Send the next step", "发送下一步"),
        help: Text::new(
            "Sends one step. After a delete, it starts a new order.",
            "每次只发一步；删除之后开始一笔新订单。",
        ),
        applies: |node, _| node == CLIENT,
        arguments: &[],
    },
    CustomFault {
        key: RESEND,
        name: Text::new("Send the last step again", "重发上一步"),
        help: Text::new("Repeats the last request unchanged, as a retry does.", "像重试一样，原样重发上一个请求。"),
        applies: |node, _| node == CLIENT,
        arguments: &[],
    },
];

pub fn narrate(context: &EventContext) -> Option<Text> {
    if let Some(ClientTimer::Resend { request: 0 }) = context.fired() {
        return Some(Text::new(
            "The client skips the order IDs that it may have used before the crash",
            "客户端跳过宕机前可能用过的订单号",
        ));
    }

    let StepKind::Inject(_) = context.step().kind else { return None };
    let (before, _) = context.ran::<Client>()?;
    let (client, _) = context.runs::<Client>()?;
    if client.decided == before.decided {
        let (step, _) = context.sent::<Message>().next().and(client.last_sent.as_ref())?;
        let name = step.name();
        return Some(say!("The client sends {name} again", "客户端重发{name:#}"));
    }

    let step = client.unacknowledged().last()?;
    let name = step.name();
    Some(if client.single_step == Some(step) {
        say!("The client sends {name}", "客户端发出{name:#}")
    } else {
        say!("The client sends {name}; the update and the delete will follow", "客户端发出{name:#}，随后发出修改和删除")
    })
}
