//! What a browser's user can do in a sandbox.

use super::is_browser;
use faultline_protocol::prelude::*;

pub(super) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: "log-in",
        name: Text::new("Log in", "登录"),
        help: Text::new("The user logs in, which creates a session.", "用户登录，创建新会话。"),
        applies: is_browser,
        arguments: &[],
    },
    CustomFault {
        key: "add",
        name: Text::new("Add an item", "加购"),
        help: Text::new(
            "The user sends a request that adds an item to the cart.",
            "用户发送请求，向购物车添加一件商品。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    CustomFault {
        key: "log-out",
        name: Text::new("Log out", "登出"),
        help: Text::new("The user ends the session.", "用户结束会话。"),
        applies: is_browser,
        arguments: &[],
    },
];
