//! Decides what is known to be harmless: keys whose values grant no access, and words whose form shows what they are.

mod keys;
mod ordinary;
mod self_evident;

pub(crate) use keys::is_setting;
pub(super) use keys::{is_cluster_id, is_option, names_address, names_setting, shown_words_for};
pub use ordinary::is_ordinary;
pub(super) use ordinary::{is_address, is_name_with_digits};
pub(super) use self_evident::{is_keyword_or_command, is_self_evident};

/// Which words may be shown in a place, from the fewest to the most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ShownWords {
    /// Only words that are harmless anywhere, such as `true`, `9092` and `/data`. See [`is_self_evident`].
    #[default]
    SelfEvident,
    /// All words that do not look like a token, such as `orders` and `broker2`. See [`is_ordinary`].
    Ordinary,
    /// All words, including those that look random, such as a cluster id.
    Everything,
}

/// Returns `true` for an ASCII letter, a digit or `_`.
pub(super) fn is_identifier_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}
