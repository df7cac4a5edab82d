//! A client's operations in a sandbox.

use faultline_protocol::prelude::*;

/// The number of writes in a burst.
pub const BURST_LENGTH: u8 = 3;

/// The choice of a server, for protocols whose servers follow the clients in node order.
pub const SERVER: &[Argument] = &[Argument::number("server", "server", "服务器", 1..=9)];

pub const fn read(arguments: &'static [Argument]) -> CustomFault {
    CustomFault {
        key: "read",
        name: Text::new("Read x", "读取 x"),
        help: Text::new("The client sends a read request.", "客户端发送读请求。"),
        applies: is_client,
        arguments,
    }
}

pub const fn write(arguments: &'static [Argument]) -> CustomFault {
    CustomFault {
        key: "write",
        name: Text::new("Write x", "写入 x"),
        help: Text::new("The client writes a new value.", "客户端写入一个新值。"),
        applies: is_client,
        arguments,
    }
}

pub const BURST: CustomFault = CustomFault {
    key: "burst",
    name: Text::new("Write three times", "连写三次"),
    help: Text::new(
        "The client writes three new values in a row, and stops if a write fails.",
        "客户端连续写入三个新值，遇到失败即停止。",
    ),
    applies: is_client,
    arguments: SERVER,
};

fn is_client(node: NodeId, topology: &Topology) -> bool {
    topology.nodes[node.index()].name.starts_with('c')
}
