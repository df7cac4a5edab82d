//! Indexes over the catalogue: the subjects of the front page, search words, full-text lookup and cited sources.
//!
//! [`subjects`], [`interview`], [`topics`], [`references`] and [`limits`] come from the content
//! files. [`front`] has the front page's texts. [`lookup`] is the search field and `faultline list`, and documents how
//! their results are ranked. [`published`] has the files from which the page searches.

pub mod front;
pub mod interview;
pub mod limits;
pub mod lookup;
pub mod published;
pub mod references;
pub mod subjects;
pub mod topics;
