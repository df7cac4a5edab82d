//! Session management for web applications that run on several servers.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod comparison;
mod deprecated;
pub mod web_session;

faultline_protocol::family![web_session::WebSession,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
