//! The number that a node has for a key, set or by default.

use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_model::Node;

/// What a node has for a key with a number.
#[derive(Clone, Copy)]
pub(crate) struct NumericSetting<'m> {
    pub(crate) value: i64,
    /// `None` if this is Kafka's default.
    pub(crate) setting: Option<&'m Setting>,
}

/// The number that a node has for `key`: set, or Kafka's default if nothing else can set it.
pub(crate) fn number<'m>(node: &'m Node, key: &str) -> Option<NumericSetting<'m>> {
    let found = node.lookup(key);
    let setting = found.set();
    if setting.is_none() && !node.is_complete() {
        return None;
    }
    Some(NumericSetting { value: found.known()?.parse().ok()?, setting })
}
