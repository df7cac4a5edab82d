//! The sandbox's operations.

use faultline_protocol::prelude::*;

pub(super) const SAVE: &str = "save";
pub(super) const BURST: &str = "burst";
pub(super) const SEARCH: &str = "search";

pub(super) const BURST_SIZE: u32 = 3;

pub(super) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: SAVE,
        name: Text::new("Change the price", "修改价格"),
        help: Text::new("Saves a new price for product 1.", "保存商品 1 的新价格。"),
        applies: |node, topology| topology.name(node) == "app",
        arguments: &[],
    },
    CustomFault {
        key: BURST,
        name: Text::new("Change the price three times", "连续改价三次"),
        help: Text::new("Saves three prices without waiting for a response.", "不等待响应，连续保存三个价格。"),
        applies: |node, topology| topology.name(node) == "app",
        arguments: &[],
    },
    CustomFault {
        key: SEARCH,
        name: Text::new("Search", "搜索"),
        help: Text::new("Searches the index for all products.", "在索引中搜索全部商品。"),
        applies: |node, topology| topology.name(node) == "app",
        arguments: &[],
    },
];
