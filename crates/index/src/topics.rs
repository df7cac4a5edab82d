//! Search keywords and their scenarios. The names of protocols, parameters and scenarios are indexed without this list
//! ([`crate::lookup`]).

pub use faultline_catalogue::content::topics;
pub use faultline_specs::search::Topic;
