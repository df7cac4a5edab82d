//! Session management for web applications that run on several servers.
//!
//! The family has one protocol, [`web_session::WebSession`], whose ID in links is `session`. A user's next request may
//! reach a server that does not have the session, and a setting chooses the strategy that deals with this.
//! [`comparison`] runs the strategies under the same users and faults.
//!
//! Start reading at [`web_session`], and then follow a request through `browser.rs`, `balancer.rs` and `server/`.
//!
//! The protocol's `mod.rs` describes the problem and implements `Definition`, and `CONTRIBUTING.md` lists the other
//! files. [`protocols`] lists it for the catalogue.

pub mod comparison;
mod web_session;

faultline_protocol::family![web_session::WebSession,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
