//! Removes the findings that the user has asked not to see, through the selection of rules, ignore comments or ignore
//! settings. Start with [`choose`].

pub(crate) mod choose;
mod comment_target;
mod configured_ignores;
mod ignore_comment;
mod inline_ignores;
mod unused_ignores;
