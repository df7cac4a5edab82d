//! A borrowed or shared model. Sharing lets a caller own both model and search without a self-reference.

use super::Model;
use std::ops::Deref;
use std::sync::Arc;

pub(super) enum ModelRef<'m, M: Model> {
    Borrowed(&'m M),
    Shared(Arc<M>),
}

impl<M: Model> Clone for ModelRef<'_, M> {
    fn clone(&self) -> Self {
        match self {
            ModelRef::Borrowed(model) => ModelRef::Borrowed(model),
            ModelRef::Shared(model) => ModelRef::Shared(model.clone()),
        }
    }
}

impl<M: Model> Deref for ModelRef<'_, M> {
    type Target = M;
    fn deref(&self) -> &M {
        match self {
            ModelRef::Borrowed(model) => model,
            ModelRef::Shared(model) => model,
        }
    }
}
