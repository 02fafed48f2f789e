//! Decides which keys have a secret as their value, and which values only refer to a secret.

mod key;
mod prefilter;
mod reference;

pub use key::{LONGEST_KEY, is_secret_key};
pub use prefilter::{SECRET_SUBSTRINGS, has_secret_substring};
pub use reference::is_reference;
