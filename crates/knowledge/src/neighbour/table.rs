//! Constructors that name the parts of the rows in a program's tables.

/// A variable and the key that it sets.
type VariableRow = (&'static str, &'static str);

/// The prefix of keys that have none, such as `group.id`.
pub(super) const NO_PREFIX: &str = "";

/// States that `variable` sets `key`.
pub(super) const fn sets_key(variable: &'static str, key: &'static str) -> VariableRow {
    (variable, key)
}

/// States that the variables with `variable_prefix`, which must end with `_`, set the keys with `key_prefix`.
pub(super) const fn maps_prefix(variable_prefix: &'static str, key_prefix: &'static str) -> VariableRow {
    (variable_prefix, key_prefix)
}

/// A key that a program does not read, although it looks right.
pub(super) struct UnreadKey(&'static str);

/// Starts a row for a key that the program does not read: `unread("sasl.").use_instead("client.sasl.")`.
pub(super) const fn unread(key: &'static str) -> UnreadKey {
    UnreadKey(key)
}

impl UnreadKey {
    /// Names the key that the program reads instead.
    pub(super) const fn use_instead(self, replacement: &'static str) -> (&'static str, &'static str) {
        (self.0, replacement)
    }

    /// Names the key that the program reads instead, with a sentence that explains the mistake or its effect.
    pub(super) const fn use_instead_because(
        self,
        replacement: &'static str,
        explanation: &'static str,
    ) -> (&'static str, &'static str, &'static str) {
        (self.0, replacement, explanation)
    }
}

/// A key whose value is `default` unless it is set.
pub(super) const fn with_default(
    key: &'static str,
    default: &'static str,
) -> (&'static str, Option<&'static str>) {
    (key, Some(default))
}

/// A key that has no default value.
pub(super) const fn without_default(key: &'static str) -> (&'static str, Option<&'static str>) {
    (key, None)
}
