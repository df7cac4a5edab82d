//! The user interface: pages, the player, views and fault injection. It depends on what a protocol *has* (a ledger, a
//! queue), never on a specific protocol.
//!
//! All mutable state is in [`faultline_state`]. Views render a [`views::ViewContext`] and dispatch actions. Nothing
//! re-renders per frame: the [`playhead`] moves, and its subscribers update the DOM directly.
//!
//! | Feature | Folder |
//! | --- | --- |
//! | A run's page: header, actions, drawer and sections | `page/scenario/` |
//! | Controls and scrubber | `player/` |
//! | The pictures, verdicts and charts | `views/` |
//! | Live | `live/` |
//! | Searches and their results | `exploring/` |
//! | *Share*, *Edit figure*, presentation mode and talks | `sharing/`, `figure/`, `presenting/` |
//! | Embedding | `embedding/`, with `static/fault-line.js` in the host page |
//! | The playground | `playground/`, with `static/editor.js` |
//!
//! The [`scheduler`] spreads work over frames by priority: input, then the picture's tiles, then labels and panels,
//! then tiles that may scroll into view. The browser's own work dominates frame time, so the page minimises
//! invalidation. Marks with the same style are one element, the canvas is painted once and then only moved, and
//! elements that change at every step have a fixed size.

pub mod app;
pub mod chunks;
pub mod comparison;
pub mod context;
pub mod deferred;
pub mod draft;
pub mod embedding;
pub mod environment;
pub mod exploring;
pub mod faults;
pub mod figure;
pub mod history;
pub mod icon;
pub mod jobs;
pub mod live;
pub mod page;
mod patch;
pub mod player;
pub mod playground;
pub mod playhead;
pub mod presenting;
mod resize;
pub mod scheduler;
mod select;
pub mod sharing;
pub mod shop;
pub mod sql;
pub mod style_sheet;
pub mod views;
mod worker;
