//! Indexes over the catalogue: the subjects of the front page, search words, full-text lookup and cited sources.

mod deprecated;
pub mod front;
pub mod interview;
pub mod limits;
pub mod lookup;
pub mod references;
pub mod subjects;
pub mod topics;
