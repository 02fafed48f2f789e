//! What differs between two revisions of the files, and what deploying the later one does.

pub mod accepted_deletions;
pub mod ansible_handlers;
pub mod change;
pub mod deploy_effects;
pub mod effective;
mod identity_keys;
pub mod node_inputs;
mod pairing;
pub mod subject;
pub mod unfollowed_lines;
