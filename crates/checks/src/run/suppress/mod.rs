//! What the user has asked not to see: the selection of rules, ignore comments and ignore settings.

pub(crate) mod choose;
mod ignore_comments;
mod ignore_settings;
mod unused_ignores;
