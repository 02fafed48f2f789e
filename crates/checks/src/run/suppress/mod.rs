//! What the user has asked not to see: the selection of rules, ignore comments and ignore settings.

pub(crate) mod choose;
mod configured_ignores;
mod inline_ignores;
mod unused_ignores;
