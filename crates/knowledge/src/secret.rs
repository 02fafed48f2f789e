//! Decides which keys have a secret as their value, and which values only refer to a secret.

/// Anything longer is not a key.
pub const LONGEST_KEY: usize = 160;

/// True if the value of `key` (a Kafka key, an environment variable or a command option) must be hidden.
pub fn is_secret_key(key: &str) -> bool {
    if !may_be_secret(key) {
        return false;
    }
    let mut name = String::with_capacity(key.len() + 4);
    let mut rest = key;
    let mut was_lower = false;
    while let Some(c) = rest.chars().next() {
        let (c, len) = escaped(rest).map_or((c, c.len_utf8()), |c| (c, ESCAPE));
        rest = rest.get(len..).unwrap_or("");
        match c {
            '.' | '-' | ' ' => {
                name.push('_');
                was_lower = false;
            }
            '\\' | '"' | '\'' => {}
            c => {
                // `dbPass` counts as `db_pass`.
                if was_lower && c.is_ascii_uppercase() {
                    name.push('_');
                }
                was_lower = c.is_ascii_lowercase();
                name.push(c.to_ascii_lowercase());
            }
        }
    }
    let has = |words: &[&str]| words.iter().any(|w| name.contains(w));
    let ends = |words: &[&str]| words.iter().any(|w| name.ends_with(w));
    // In every shell, `PWD` is the working directory.
    if matches!(name.as_str(), "secrets" | "pwd" | "oldpwd") || ends(&["_file", "_location", "_path"]) {
        return false;
    }
    if name.contains("password_encoder_") || name.contains("passwordencoder") {
        return name.ends_with("secret");
    }
    // Includes misspellings: a typo in the key does not make the value less secret.
    if has(&["passw", "pasw", "passphrase", "secret", "jaas"]) {
        return !ends(&["_secret_name", "_secret_id"]);
    }
    if ends(HARMLESS) {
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
        || is_key_to_something(&name)
        || name.split('_').any(is_secret_word)
}

/// Endings of keys whose values say how, where or for whom a secret is used, but do not contain it.
const HARMLESS: &[&str] = &[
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

/// `pass`, `DBPASS`, `PW2`: words that mark a secret anywhere in a key. Not `passive`, `bypass` or `path`.
fn is_secret_word(word: &str) -> bool {
    let word = word.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_word =
        matches!(word, "pw" | "pat" | "pin" | "psk" | "otp" | "cred" | "creds" | "token" | "tokens");
    is_word
        || word.ends_with("pwd")
        || word.ends_with("pass") && !["bypass", "compass", "trespass"].iter().any(|w| word.ends_with(w))
}

/// `LICENSE_KEY`, `masterKey`: a key that unlocks something, not one that identifies, sorts or distributes
/// records.
fn is_key_to_something(name: &str) -> bool {
    const HARMLESS: &[&str] = &[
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
    let Some(of) = name.strip_suffix("key") else { return false };
    let joined = ["access", "api", "master", "priv", "private", "secret"].iter().any(|w| of.ends_with(w));
    let of = of.strip_suffix('_').map(|of| of.rsplit('_').next().unwrap_or(of));
    joined || of.is_some_and(|of| !of.is_empty() && !HARMLESS.contains(&of))
}

/// The length of an escape in property files, such as `\u0070`.
const ESCAPE: usize = 6;

/// The character of the escape at the start of `text`.
fn escaped(text: &str) -> Option<char> {
    let digits = text.get(..ESCAPE)?.strip_prefix("\\u")?;
    if !digits.bytes().all(|b| b.is_ascii_hexdigit()) {
        return None;
    }
    char::from_u32(u32::from_str_radix(digits, 16).ok()?)
}

/// Each secret word contains one of these, unless an escape or a quote hides it.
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

/// For each byte, a bit for each of the [`PARTS`] that has this letter at `place`, or has ended before it.
#[expect(clippy::indexing_slicing, reason = "runs in the compiler")]
const fn parts_by_letter(place: usize) -> [u32; 256] {
    let (mut table, mut step) = ([0; 256], 0);
    while step < 256 * PARTS.len() {
        let (number, byte) = (step / 256, step % 256);
        let part = PARTS[number].as_bytes();
        if part.len() <= place || part[place] == (byte as u8).to_ascii_lowercase() {
            table[byte] |= 1 << number;
        }
        step += 1;
    }
    table
}

/// Does `text` contain one of the [`PARTS`], in any case? Every key and every line is asked, so this takes
/// one pass, and has nothing to set up.
pub fn has_part(text: &str) -> bool {
    static TABLES: [[u32; 256]; 3] = [parts_by_letter(0), parts_by_letter(1), parts_by_letter(2)];
    let parts = |table: &[u32; 256], byte: u8| table.get(usize::from(byte)).copied().unwrap_or(0);
    let is_at = |start: usize| {
        PARTS
            .iter()
            .any(|part| text.get(start..start + part.len()).is_some_and(|own| own.eq_ignore_ascii_case(part)))
    };

    // The parts that start with the last letter, and with the last two.
    let (mut one, mut two) = (0, 0);
    for (at, byte) in text.bytes().enumerate() {
        if two & parts(&TABLES[2], byte) != 0 && is_at(at - 2) {
            return true;
        }
        (one, two) = (parts(&TABLES[0], byte), one & parts(&TABLES[1], byte));
    }
    two != 0 && is_at(text.len() - 2)
}

/// False for keys that [`is_secret_key`] need not check, which is nearly all of them.
fn may_be_secret(key: &str) -> bool {
    has_part(key) || memchr::memchr3(b'\\', b'"', b'\'', key.as_bytes()).is_some()
}

/// `${NAME}`, `$NAME` or `${file:/x:key}`: refers to a secret but does not contain it. `$name` without braces
/// may just as well be a password with a dollar sign. `ALLOW_EMPTY_PASSWORD: yes` and `LICENSE: accept` are
/// also harmless.
pub fn is_reference(value: &str) -> bool {
    let value = value.trim_matches(['"', '\'']);
    let is_name = |n: &str, part: fn(&u8) -> bool| !n.is_empty() && n.bytes().all(|b| part(&b) || b == b'_');
    let is_variable = match value.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
        Some(name) => is_name(name, u8::is_ascii_alphanumeric) || is_provided(name),
        None => value.strip_prefix('$').is_some_and(|n| {
            is_name(n, |b| b.is_ascii_uppercase() || b.is_ascii_digit())
                && !n.starts_with(|c: char| c.is_ascii_digit())
        }),
    };
    is_variable
        || !value.is_empty() && value.bytes().all(|b| b == b'*')
        || matches!(value, "…" | "..." | "${…}" | "true" | "false" | "yes" | "no" | "accept")
}

/// A value that Kafka reads from a config provider: `file:/run/secrets/kafka:password`. Not `PW:-hush` in
/// Compose or `PW:hush` in Spring.
fn is_provided(reference: &str) -> bool {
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
