//! Which values of `--env` a printed command may repeat. It may end up in a comment under a pull request.

use kraftlint_checks::diagnostic::mask;

/// A longer number may be the PIN of a key store.
const MOST_DIGITS: usize = 3;

/// Is the value known to be harmless, as a version, a port or a switch is?
pub(super) fn may_be_printed(name: &str, value: &str) -> bool {
    let is_number = value.bytes().all(|byte| byte.is_ascii_digit());
    if is_number && value.len() > MOST_DIGITS && !name.ends_with("PORT") {
        return false;
    }
    !mask::is_secret_key(name)
        && mask::value(name, value) == value
        && mask::only_harmless(name, value) == value
}
