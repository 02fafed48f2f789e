//! The words of a message that show what they are by their form.

use std::sync::LazyLock;

use super::words::{MaskPattern, MessageWord};
use crate::base::diagnostic::mask::harmless::{is_ordinary, is_setting};
use kraftlint_knowledge::secret::is_secret_key;

fn whole(forms: &[&str]) -> MaskPattern {
    MaskPattern::new(&format!("^(?:{})$", forms.join("|")))
}

/// These may have any letters and digits.
static ADDRESS: LazyLock<MaskPattern> = LazyLock::new(|| {
    whole(&[
        // A URL up to its port. `places` has hidden the password.
        r"[A-Za-z][A-Za-z0-9+:_-]*://(?:[A-Za-z0-9._-]*:?\*+@)?[A-Za-z0-9._-]*(?::-?[0-9]{1,5})?",
        // `1@bus:9093`, and Java's `bus/10.0.0.2:9093`.
        r"(?:[0-9]+@|@)?[A-Za-z0-9._-]*(?:/[0-9a-f.:]+)?:[0-9]{2,5}",
        r"[a-z0-9._-]*/[0-9]{1,3}(?:\.[0-9]{1,3}){3}",
        r"@?[a-z0-9.-]+\.(?:com|org|net|io|cloud|dev|local|internal|lan|svc|example|invalid|test|de|uk|cn)",
        // A time.
        r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.+-]+Z?",
        // A class, an object, or the frame of a stack trace.
        r"(?:[a-z][a-z0-9_]*\.){2,}[A-Z][a-z0-9A-Z$]*[a-z]{3}[A-Za-z0-9$]*(?:\.[a-zA-Z0-9$]+)?",
        r"(?:org|kafka|java|sun|io|com)\.[A-Za-z0-9.$]+(?:/0x[0-9a-f]+)?@[0-9a-f]{6,8}",
        r"(?:[a-z]+\.)*[A-Z][A-Za-z0-9$]+(?:Exception|Error|\.(?:java|scala):[0-9]+)",
    ])
});

/// These must also consist of ordinary words.
static NAME: LazyLock<MaskPattern> = LazyLock::new(|| {
    whole(&[
        r"(?:~|\.{1,2})?/[A-Za-z0-9._-]+/[A-Za-z0-9._/-]*|\.{1,2}/[A-Za-z0-9._-]+",
        r"[A-Za-z0-9._/-]+\.(?:ya?ml|json|tpl|txt|md|tgz|lock|env|properties|conf|sh|log|jar|jks|p12|pem|crt|key|py|go|js)(?::[0-9]+)*",
        // `.Values.sasl.passwords`
        r"(?:\$[A-Za-z]*)?(?:\.[A-Za-z][A-Za-z0-9_]*){2,}",
        r"(?:org|com|io|net|java|javax|jdk|sun|scala|kafka)\.[A-Za-z0-9.$_]+",
        r"(?:User|(?:Topic|Group|Cluster|TransactionalId):[A-Z]+):[A-Za-z0-9._-]+",
    ])
});

/// Is `word` an address, a path, a class, a setting or the like?
pub(super) fn is_name(word: &str) -> bool {
    is_setting(word) && word.contains(['.', '_'])
        || ADDRESS.is_in(word)
        || is_ordinary(word) && NAME.is_in(word)
}

/// False for `admin:admin`, `Welcome@1` and `broker-secret`, which are made of known words, but not by a program.
pub(super) fn may_be_prose(word: &MessageWord<'_>) -> bool {
    let text = word.text.trim_start_matches(['$', '#', '%', '@', '!', ':']).trim_end_matches(['$', '%']);
    let is_login =
        text.contains(':') && text.contains(char::is_lowercase) && !text.ends_with(char::is_numeric);
    let is_like_password = is_secret_key(text)
        && text.contains(|c: char| c == '-' || c == '_' || c.is_ascii_digit())
        && text.contains(char::is_lowercase)
        && !text.starts_with(['-', '/'])
        && !text.starts_with("Secret.v1")
        && !word.is_key();
    let has_odd_sign = text.len() > 2 && text.contains(['!', '@', '#', '$', '%', '^', '~', '+']);
    !is_login && !is_like_password && !has_odd_sign
}
