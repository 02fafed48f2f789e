//! Recognises values that only refer to a secret, and so need not be hidden.

use super::key::is_secret_key;

/// Returns `true` if `value` only stands for a secret, as `${NAME}` and `***` do, or is a harmless word, as in
/// `ALLOW_EMPTY_PASSWORD: yes` and `LICENSE: accept`.
pub fn is_reference(value: &str) -> bool {
    let value = value.trim_matches(['"', '\'']);
    let is_masked = !value.is_empty() && value.bytes().all(|b| b == b'*');
    is_variable(value)
        || is_masked
        || matches!(value, "…" | "..." | "${…}" | "true" | "false" | "yes" | "no" | "accept")
}

/// Returns `true` for `${NAME}`, `$NAME` and `${file:/x:key}`.
fn is_variable(value: &str) -> bool {
    if let Some(name) = value.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
        let is_name = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_');
        return is_name || is_provider_reference(name);
    }
    // Without braces, the name must be in upper case. `$name` may just as well be a password with a dollar sign.
    let Some(name) = value.strip_prefix('$') else { return false };
    !name.is_empty()
        && name.bytes().all(|b| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_')
        && !name.starts_with(|c: char| c.is_ascii_digit())
}

/// Returns `true` for a reference to a Kafka config provider, such as `file:/run/secrets/kafka:password`. A variable with a default is
/// not one: `PW:-hush` in Compose, `PW:hush` in Spring.
fn is_provider_reference(reference: &str) -> bool {
    let Some((provider, path)) = reference.split_once(':') else { return false };
    let is_provider_name =
        !provider.is_empty() && provider.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit());
    // In `password:hush`, the text after the colon is a Spring default, and so the secret itself.
    if !is_provider_name || is_secret_key(provider) {
        return false;
    }
    let has_shell_operator = path.starts_with(['-', '+', '?', '=']);
    let has_nested_variable = path.contains(['$', '{', '}']);
    !has_shell_operator && !has_nested_variable
}
