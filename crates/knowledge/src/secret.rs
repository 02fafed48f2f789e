//! Decides which keys have a secret as their value, and which values only refer to a secret.

/// The maximum length of a key. Longer text is not treated as a key.
pub const LONGEST_KEY: usize = 160;

/// Returns `true` if the value of `key` (a Kafka key, an environment variable or a command option) must be hidden.
pub fn is_secret_key(key: &str) -> bool {
    if !may_be_secret(key) {
        return false;
    }
    let name = normalize(key);
    let has = |words: &[&str]| words.iter().any(|w| name.contains(w));
    let ends = |words: &[&str]| words.iter().any(|w| name.ends_with(w));
    // In every shell, `PWD` is the working directory.
    if matches!(name.as_str(), "secrets" | "pwd" | "oldpwd") || ends(&["_file", "_location", "_path"]) {
        return false;
    }
    // `password.encoder.secret` is a secret, but `password.encoder.iterations` is not.
    if name.contains("password_encoder_") || name.contains("passwordencoder") {
        return name.ends_with("secret");
    }
    // Includes misspellings: a typo in the key does not make the value less secret.
    if has(&["passw", "pasw", "passphrase", "secret", "jaas"]) {
        return !ends(&["_secret_name", "_secret_id"]);
    }
    if ends(HARMLESS_SUFFIXES) {
        return false;
    }
    has(&["credential", "private_key", "keystore_key", "ssl_key_", "api_key", "apikey"])
        || has(&[
            "user_info",
            "userinfo",
            "basic_auth",
            "keystore_certificate_chain",
            "truststore_certificates",
        ])
        || ends(&["license", "licence", "_bearer", "_registry_auth"])
        || is_access_key(&name)
        || name.split('_').any(is_secret_word)
}

/// Converts `key` to lower snake case. Unicode escapes are decoded, and quotes and other backslashes are dropped.
fn normalize(key: &str) -> String {
    let mut name = String::with_capacity(key.len() + 4);
    let mut rest = key;
    let mut was_lower = false;
    while let Some(first) = rest.chars().next() {
        let (c, length) = match decode_escape(rest) {
            Some(decoded) => (decoded, ESCAPE_LENGTH),
            None => (first, first.len_utf8()),
        };
        rest = rest.get(length..).unwrap_or("");
        match c {
            '.' | '-' | ' ' => {
                name.push('_');
                was_lower = false;
            }
            '\\' | '"' | '\'' => {}
            c => {
                // `dbPass` becomes `db_pass`.
                if was_lower && c.is_ascii_uppercase() {
                    name.push('_');
                }
                was_lower = c.is_ascii_lowercase();
                name.push(c.to_ascii_lowercase());
            }
        }
    }
    name
}

/// The suffixes of keys whose values say how, where or for whom a secret is used, but do not contain the secret.
const HARMLESS_SUFFIXES: &[&str] = &[
    "_ms",
    "_seconds",
    "_url",
    "_uri",
    "_class",
    "_type",
    "_source",
    "_algorithm",
    "_provider",
    "_id",
    "_name",
    "_enable",
    "_enabled",
    "_scope",
    "_size",
    "_length",
    "_mode",
    "_policy",
    "_header",
    "_through",
    "proxy_pass",
];

/// Returns `true` for a word that marks a secret anywhere in a key, such as `pass`, `dbpass` or `pw2`, but not `passive` or `bypass`.
fn is_secret_word(word: &str) -> bool {
    let word = word.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_word =
        matches!(word, "pw" | "pat" | "pin" | "psk" | "otp" | "cred" | "creds" | "token" | "tokens");
    is_word
        || word.ends_with("pwd")
        || word.ends_with("pass") && !["bypass", "compass", "trespass"].iter().any(|w| word.ends_with(w))
}

/// Returns `true` if a normalized `name` is that of a key which grants access, such as `license_key` or `master_key`. A key that
/// identifies, sorts or distributes records, such as `message_key`, is not a secret.
fn is_access_key(name: &str) -> bool {
    const HARMLESS_KINDS: &[&str] = &[
        "cache",
        "event",
        "foreign",
        "gpg",
        "group",
        "hash",
        "index",
        "map",
        "message",
        "metrics",
        "object",
        "order",
        "partition",
        "primary",
        "public",
        "record",
        "routing",
        "row",
        "shard",
        "sort",
        "topology",
        "unique",
    ];
    let name = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let Some(before_key) = name.strip_suffix("key") else { return false };
    // These words also mark a secret without a separator: `apikey`.
    if ["access", "api", "master", "priv", "private", "secret"].iter().any(|word| before_key.ends_with(word))
    {
        return true;
    }
    // `monkey` only happens to end with "key".
    let Some(words) = before_key.strip_suffix('_') else { return false };
    let kind = words.rsplit('_').next().unwrap_or(words);
    !kind.is_empty() && !HARMLESS_KINDS.contains(&kind)
}

/// The length of an escape in property files, such as `\u0070`.
const ESCAPE_LENGTH: usize = 6;

/// Decodes the `\uXXXX` escape at the start of `text`.
fn decode_escape(text: &str) -> Option<char> {
    let digits = text.get(..ESCAPE_LENGTH)?.strip_prefix("\\u")?;
    if !digits.bytes().all(|b| b.is_ascii_hexdigit()) {
        return None;
    }
    char::from_u32(u32::from_str_radix(digits, 16).ok()?)
}

/// Substrings of which every secret key contains at least one, unless an escape or a quote hides it.
// RENAME SECRET_SUBSTRINGS
pub const PARTS: [&str; 19] = [
    "auth",
    "bearer",
    "cookie",
    "session",
    "pas",
    "secret",
    "jaas",
    "pw",
    "cred",
    "key",
    "info",
    "certificate",
    "token",
    "pat",
    "pin",
    "psk",
    "otp",
    "license",
    "licence",
];

/// Returns a table with a bit mask for each byte. Bit `n` is set if `PARTS[n]` has that letter at `position`, or is too short to have one.
#[expect(clippy::indexing_slicing, reason = "runs in the compiler")]
const fn parts_by_letter(position: usize) -> [u32; 256] {
    let (mut table, mut step) = ([0; 256], 0);
    while step < 256 * PARTS.len() {
        let (number, byte) = (step / 256, step % 256);
        let part = PARTS[number].as_bytes();
        if part.len() <= position || part[position] == (byte as u8).to_ascii_lowercase() {
            table[byte] |= 1 << number;
        }
        step += 1;
    }
    table
}

/// Returns `true` if `text` contains one of the [`PARTS`], ignoring case. This runs for every key and every line, so it takes
/// one pass over the text and needs no setup at run time.
// RENAME has_secret_substring
pub fn has_part(text: &str) -> bool {
    static TABLES: [[u32; 256]; 3] = [parts_by_letter(0), parts_by_letter(1), parts_by_letter(2)];
    let parts = |table: &[u32; 256], byte: u8| table.get(usize::from(byte)).copied().unwrap_or(0);
    let has_part_at = |start: usize| {
        PARTS
            .iter()
            .any(|part| text.get(start..start + part.len()).is_some_and(|own| own.eq_ignore_ascii_case(part)))
    };

    // The bit masks of the parts that start with the previous letter, and with the previous two letters.
    let (mut after_one, mut after_two) = (0, 0);
    for (at, byte) in text.bytes().enumerate() {
        if after_two & parts(&TABLES[2], byte) != 0 && has_part_at(at - 2) {
            return true;
        }
        (after_one, after_two) = (parts(&TABLES[0], byte), after_one & parts(&TABLES[1], byte));
    }
    // A part with two letters, such as `pw`, may end the text.
    after_two != 0 && has_part_at(text.len() - 2)
}

/// Returns `false` for keys that [`is_secret_key`] need not check, which is nearly all of them.
fn may_be_secret(key: &str) -> bool {
    has_part(key) || memchr::memchr3(b'\\', b'"', b'\'', key.as_bytes()).is_some()
}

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
    !provider.is_empty()
        && provider.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit())
        && !is_secret_key(provider)
        && !path.starts_with(['-', '+', '?', '='])
        && !path.contains(['$', '{', '}'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_each_part_anywhere_and_in_any_case() {
        for part in PARTS {
            assert!(has_part(part) && has_part(&format!("\u{e9}_{}", part.to_uppercase())), "{part}");
            assert!(!has_part(&part[..part.len() - 1]), "{part}");
        }
    }

    #[test]
    fn knows_secret_keys() {
        for key in [
            "ssl.keystore.password",
            "ssl.key.password",
            "ssl.keystore.key",
            "sasl.jaas.config",
            "KAFKA_SASL_JAAS_CONFIG",
            "KAFKA_CFG_SSL_KEYSTORE_KEY",
            "KAFKA_CLIENT_PASSWORDS",
            "AWS_SECRET_ACCESS_KEY",
            "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
            "password.encoder.secret",
            "API_KEY",
            "delegation.token.secret.key",
            "delegation.token.master.key",
            "basic.auth.user.info",
            "GITHUB_TOKEN",
            "sasl.oauthbearer.client.credentials.client.secret",
            "sasl.oauthbearer.assertion.private.key.passphrase",
            "KAFKA_SSL_KEYSTORE_CREDENTIALS",
            "MY_PASS",
            "DBPASS",
            "keystore_storepass",
            "ADMIN_PW",
            "PW2",
            "PWD_DB",
            "dbPass",
            "GITHUB_PAT",
            "PIN",
            "confluent.license",
            "KAFKA_CONFLUENT_LICENSE",
            "LICENSE_KEY",
            "masterKey",
            "SharedAccessKey",
            "ssl.keystore.pass\\u0077ord",
            "ssl.keystore.\\\\u0050assword",
        ] {
            assert!(is_secret_key(key), "{key}");
        }
        for key in [
            "key.serializer",
            ":!\\u00k",
            "\\u0041\\t'",
            "group.id",
            "sasl.oauthbearer.token.endpoint.url",
            "ssl.keystore.type",
            "sasl.mechanism",
            "delegation.token.max.lifetime.ms",
            "delegation.token.expiry.check.interval.ms",
            "node.id",
            "secrets",
            "password.encoder.iterations",
            "password.encoder.keyfactory.algorithm",
            "ssl.keystore.location",
            "KAFKA_PASSWORD_FILE",
            "basic.auth.credentials.source",
            "sasl.login.callback.handler.class",
            "sasl.oauthbearer.client.credentials.client.id",
            "ssl.keymanager.algorithm",
            "advertised.listeners",
            "sasl.oauthbearer.assertion.private.key.file",
            "KAFKA_NODE_ID",
            "transactional.id",
            "PATH",
            "PWD",
            "PASSIVE",
            "BYPASS",
            "pattern",
            "PING",
            "COMPASS",
            "spinning",
            "KAFKA_PASSWORD_ENCODER_KEY_LENGTH",
            "confluent.license.topic",
            "KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR",
            "MESSAGE_KEY",
            "topologyKey",
            "key",
            "monkey",
        ] {
            assert!(!is_secret_key(key), "{key}");
        }
    }
}
