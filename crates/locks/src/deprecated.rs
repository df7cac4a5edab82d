//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod memcached_lock_recipe {
    #[deprecated = "renamed to `AddState`"]
    pub type Adding = crate::memcached_lock::recipe::AddState;
}
