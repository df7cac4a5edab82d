//! A node's icon, 16 px wide.

use crate::path::written;
use faultline_protocol::card::Icon;

pub(crate) fn icon(text: &mut String, icon: Icon, x: f64, y: f64) {
    let path = match icon {
        Icon::Client => "m3 3.5h10v7h-10zm-1.5 9.5h13",
        Icon::Server => "m2.5 2.5h11v4.5h-11zm0 6.5h11v4.5h-11z",
        Icon::Cache => "m4 4h8v8h-8zm2.5-2.5v2.5m3-2.5v2.5m-3 8v2.5m3-2.5v2.5m-8-8h2.5m-2.5 3h2.5m8-3h2.5m-2.5 3h2.5",
        Icon::Database => "m3 4c0-2.7 10-2.7 10 0s-10 2.7-10 0v8c0 2.7 10 2.7 10 0v-8m-10 4c0 2.7 10 2.7 10 0",
        Icon::Coordinator => "m6 2h4v3.5h-4zm-4 8.5h4v3.5h-4zm8 0h4v3.5h-4zm-2-5v2.5m-4 2.5v-2.5h8v2.5",
        Icon::Balancer => "m1.5 8h13m-8.5 0l4-5h4.5m-8.5 5l4 5h4.5",
        Icon::Queue => "m1.5 3.5h13m-13 9h13m-11-6.5v4m4-4v4m4-4v4",
    };
    text.push_str(&format!("<path class=\"glyph\" d=\"M{} {}{path}\"/>", written(x), written(y)));
}
