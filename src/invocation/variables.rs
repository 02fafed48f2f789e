//! Decides which `--env` values a suggested command may repeat. The output may be posted on a pull request.

use kraftlint_checks::diagnostic::mask;

/// A longer number could be the PIN of a key store.
const MAX_HARMLESS_DIGITS: usize = 3;

/// Returns `true` if the variable's value is known not to be a secret, such as a version, a port or a boolean.
pub(super) fn may_be_printed(name: &str, value: &str) -> bool {
    let is_number = value.bytes().all(|byte| byte.is_ascii_digit());
    // `KAFKA_PORT=9092` is long enough for a PIN, but its name shows that it is a port.
    if is_number && value.len() > MAX_HARMLESS_DIGITS && !name.ends_with("PORT") {
        return false;
    }
    !mask::is_secret_key(name) && mask::mask_value(name, value) == value
}
