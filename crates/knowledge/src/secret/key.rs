//! Decides which keys have a secret as their value.

use super::prefilter::has_secret_substring;

/// The maximum length of a key. Longer text is not treated as a key.
pub const LONGEST_KEY: usize = 160;

/// Returns `true` if the value of `key` (a Kafka key, an environment variable or a command option) must be hidden.
pub fn is_secret_key(key: &str) -> bool {
    if !may_be_secret(key) {
        return false;
    }
    let name = normalize(key);
    let contains_any = |words: &[&str]| words.iter().any(|w| name.contains(w));
    let ends_with_any = |words: &[&str]| words.iter().any(|w| name.ends_with(w));
    // A bare `secrets` is the name of a section, as in a Compose file.
    let is_section = name == "secrets";
    let is_working_directory = matches!(name.as_str(), "pwd" | "oldpwd");
    if is_section || is_working_directory || ends_with_any(PATH_SUFFIXES) {
        return false;
    }
    // `password.encoder.secret` is a secret, but `password.encoder.iterations` is not.
    if name.contains("password_encoder_") || name.contains("passwordencoder") {
        return name.ends_with("secret");
    }
    // Includes misspellings: a typo in the key does not make the value less secret.
    if contains_any(&["passw", "pasw", "passphrase", "secret", "jaas"]) {
        // `TLS_SECRET_NAME` only identifies a secret that is stored elsewhere.
        return !ends_with_any(&["_secret_name", "_secret_id"]);
    }
    if ends_with_any(HARMLESS_SUFFIXES) {
        return false;
    }
    contains_any(CREDENTIAL_SUBSTRINGS)
        || ends_with_any(CREDENTIAL_SUFFIXES)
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

/// The suffixes of keys whose values are the path of a secret, such as `KAFKA_PASSWORD_FILE`.
const PATH_SUFFIXES: &[&str] = &["_file", "_location", "_path"];

/// The substrings that mark a key as secret, unless it has one of the [`HARMLESS_SUFFIXES`].
const CREDENTIAL_SUBSTRINGS: &[&str] = &[
    "credential",
    "private_key",
    "keystore_key",
    "ssl_key_",
    "api_key",
    "apikey",
    "user_info",
    "userinfo",
    "basic_auth",
    "keystore_certificate_chain",
    "truststore_certificates",
];

/// The words that only mark a secret at the end of a key: `confluent.license` is one, but `confluent.license.topic` is not.
const CREDENTIAL_SUFFIXES: &[&str] = &["license", "licence", "_bearer", "_registry_auth"];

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
        || (word.ends_with("pass") && !["bypass", "compass", "trespass"].iter().any(|w| word.ends_with(w)))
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

/// Returns `false` for keys that [`is_secret_key`] need not check, which is nearly all of them.
fn may_be_secret(key: &str) -> bool {
    // An escape or a quote can hide a substring, as in `p\u0061ssword`.
    has_secret_substring(key) || memchr::memchr3(b'\\', b'"', b'\'', key.as_bytes()).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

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
    }

    #[test]
    fn harmless_keys_are_not_secret() {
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
