//! What the user can make the clients do in a sandbox.

use super::layout::CLIENT;
use faultline_protocol::prelude::*;

pub(super) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: "send",
        name: Text::new("Send a request", "发送请求"),
        help: Text::new("The clients send one request, with a random key.", "客户端发送一个请求，键随机选取。"),
        applies: |node, _| node == CLIENT,
        arguments: &[],
    },
    CustomFault {
        key: "rate",
        name: Text::new("Set the request rate", "调整请求速率"),
        help: Text::new(
            "Sets the background traffic to a multiple of its initial rate; 0 stops it.",
            "把背景流量设为初始速率的若干倍；0 表示停止。",
        ),
        applies: |node, _| node == CLIENT,
        arguments: &[Argument::number("factor", "factor", "倍数", 0..=8)],
    },
];
