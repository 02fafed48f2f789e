//! The security protocol, SASL mechanism and credentials with which a program connects to Kafka.

mod own_keys;

pub use own_keys::OwnLoginKeys;

use crate::kafka::jaas;
use crate::kafka::setting::{KafkaSettings, Setting};
use std::borrow::Cow;

/// The keys that configure authentication and TLS for a connection.
///
/// All keys are relative to the [`matched_prefix`](super::matched_prefix) of the key with the bootstrap servers.
#[derive(Debug)]
pub enum LoginKeys {
    /// Kafka's standard keys, below each of these prefixes. A later prefix overrides an earlier one. See also [`TOP_LEVEL`].
    Kafka(&'static [&'static str]),
    /// The program's own keys.
    Own(OwnLoginKeys),
    /// Keys that kraftlint does not interpret. The credentials are unknown if a key with one of these prefixes is set, or else absent.
    Opaque(&'static [&'static str]),
}

/// A prefix in [`LoginKeys::Kafka`] that stands for the top-level keys, which apply to all connections.
pub const TOP_LEVEL: &str = "(top)";

/// The protocol, mechanism, user or password of a connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LoginPart<V> {
    /// A setting decides the value.
    Set(V),
    /// Nothing is set, so the program's default applies.
    Default(&'static str),
    /// The part does not apply. For example, there is no user without SASL.
    NotApplicable,
    Unknown,
}

/// A value, and the setting that decides it.
#[derive(Debug, Clone)]
pub struct DecidedBy<'s> {
    /// The value in Kafka's spelling, such as `SASL_SSL` or `SCRAM-SHA-512`.
    pub value: Cow<'s, str>,
    pub setting: &'s Setting,
}

/// The protocol and credentials that a program uses for a connection.
#[derive(Debug, Clone)]
pub struct ConnectionCredentials<'s> {
    /// `PLAINTEXT`, `SSL`, `SASL_PLAINTEXT` or `SASL_SSL`.
    pub protocol: LoginPart<DecidedBy<'s>>,
    /// The SASL mechanism, such as `PLAIN` or `SCRAM-SHA-256`.
    pub mechanism: LoginPart<DecidedBy<'s>>,
    pub user: LoginPart<DecidedBy<'s>>,
    pub password: LoginPart<DecidedBy<'s>>,
    /// Whether the credentials, or their absence, are only inferred from the names of settings rather than from a known program's keys.
    pub is_guessed: bool,
}

impl ConnectionCredentials<'_> {
    pub const UNKNOWN: ConnectionCredentials<'static> = ConnectionCredentials {
        protocol: LoginPart::Unknown,
        mechanism: LoginPart::Unknown,
        user: LoginPart::Unknown,
        password: LoginPart::Unknown,
        is_guessed: false,
    };
    /// No authentication and no encryption.
    pub const NONE: ConnectionCredentials<'static> = ConnectionCredentials {
        protocol: LoginPart::Default("PLAINTEXT"),
        mechanism: LoginPart::NotApplicable,
        user: LoginPart::NotApplicable,
        password: LoginPart::NotApplicable,
        is_guessed: false,
    };
}

impl<'s> LoginPart<DecidedBy<'s>> {
    /// Returns the configured or default value, if it is known.
    pub fn known(&self) -> Option<&str> {
        match self {
            LoginPart::Set(decided) => Some(&decided.value),
            LoginPart::Default(value) => Some(value),
            LoginPart::NotApplicable | LoginPart::Unknown => None,
        }
    }

    /// Returns the setting that decides the value.
    pub fn setting(&self) -> Option<&'s Setting> {
        if let LoginPart::Set(decided) = self { Some(decided.setting) } else { None }
    }

    fn decided(value: impl Into<Cow<'s, str>>, setting: &'s Setting) -> Self {
        LoginPart::Set(DecidedBy { value: value.into(), setting })
    }

    /// Reads the value of `setting`. A value with `${…}` is unknown, since frameworks and configuration providers replace that.
    fn of(setting: &'s Setting) -> Self {
        match setting.value.known_str().map(str::trim) {
            Some(value) if !value.contains("${") => Self::decided(value, setting),
            _ => LoginPart::Unknown,
        }
    }

    /// Reads a password. It is unknown if it has a character that may begin a placeholder or an escape sequence.
    fn of_password(setting: &'s Setting) -> Self {
        let may_be_rewritten = setting.value.as_str().contains(['$', '{', '%', '\\', '<']);
        if may_be_rewritten { LoginPart::Unknown } else { Self::of(setting) }
    }

    /// Reads an option, such as `username`, from a `sasl.jaas.config` setting.
    fn of_jaas_option(setting: &'s Setting, option: &str) -> Self {
        if let Some(text) = setting.value.known_str()
            && let Ok(entry) = jaas::parse(text)
            && let Some(value) = entry.option(option)
        {
            return Self::decided(value.to_owned(), setting);
        }
        LoginPart::Unknown
    }

    /// Turns anything but a configured value into `Unknown`.
    fn set_or_unknown(self) -> Self {
        if matches!(self, LoginPart::Set(_)) { self } else { LoginPart::Unknown }
    }
}

impl LoginKeys {
    /// Returns the credentials of a program with these `settings`. `base` is the prefix of the connection's keys.
    ///
    /// If the program may have further settings (`is_complete` is false), whatever is not set is unknown.
    pub fn credentials<'s>(
        &self,
        base: &str,
        settings: &'s KafkaSettings,
        is_complete: bool,
    ) -> ConnectionCredentials<'s> {
        let credentials = match self {
            LoginKeys::Kafka(prefixes) => kafka_client_credentials(prefixes, base, settings),
            LoginKeys::Own(keys) => keys.credentials(base, settings),
            LoginKeys::Opaque(prefixes) if is_any_set(prefixes, base, settings) => {
                ConnectionCredentials::UNKNOWN
            }
            LoginKeys::Opaque(_) => ConnectionCredentials::NONE,
        };
        if is_complete {
            return credentials;
        }
        ConnectionCredentials {
            protocol: credentials.protocol.set_or_unknown(),
            mechanism: credentials.mechanism.set_or_unknown(),
            user: credentials.user.set_or_unknown(),
            password: credentials.password.set_or_unknown(),
            is_guessed: credentials.is_guessed,
        }
    }
}

/// Returns `true` if a setting that is not blank starts with `base` followed by one of the `prefixes`.
fn is_any_set(prefixes: &[&str], base: &str, settings: &KafkaSettings) -> bool {
    prefixes.iter().any(|prefix| {
        settings.iter().any(|setting| {
            !is_blank(setting)
                && setting.key().strip_prefix(base).is_some_and(|rest| rest.starts_with(*prefix))
        })
    })
}

/// Reads the standard keys of Kafka's Java client and of librdkafka, which has its own keys for the user and password.
fn kafka_client_credentials<'s>(
    prefixes: &[&str],
    base: &str,
    settings: &'s KafkaSettings,
) -> ConnectionCredentials<'s> {
    let get_below = |prefix: &str, key: &str| {
        if prefix == TOP_LEVEL { settings.get(key) } else { settings.get(&[base, prefix, key].concat()) }
    };
    let get = |key: &str| prefixes.iter().rev().find_map(|prefix| get_below(prefix, key));

    let Some(protocol) = get("security.protocol").map(LoginPart::of) else {
        return ConnectionCredentials::NONE;
    };
    if protocol.known().is_some_and(|name| !name.to_ascii_uppercase().starts_with("SASL")) {
        return ConnectionCredentials { protocol, ..ConnectionCredentials::NONE };
    }

    let from_jaas = |option: &str| match get("sasl.jaas.config") {
        Some(setting) => LoginPart::of_jaas_option(setting, option),
        None => LoginPart::Unknown,
    };
    let mechanism = get("sasl.mechanism").or_else(|| get("sasl.mechanisms"));
    let user = get("sasl.username").or_else(|| get("sasl.plain.username"));
    let password = get("sasl.password").or_else(|| get("sasl.plain.password"));
    ConnectionCredentials {
        protocol,
        mechanism: mechanism.map_or(LoginPart::Default("GSSAPI"), LoginPart::of),
        user: user.map_or_else(|| from_jaas("username"), LoginPart::of),
        password: password.map_or_else(|| from_jaas("password"), LoginPart::of_password),
        is_guessed: false,
    }
}

/// Returns the setting of `key`, unless its value is blank.
pub fn non_blank_setting<'s>(settings: &'s KafkaSettings, key: &str) -> Option<&'s Setting> {
    settings.get(key).filter(|setting| !is_blank(setting))
}

fn is_blank(setting: &Setting) -> bool {
    setting.value.as_str().trim().is_empty()
}

/// Returns `true` if `value` turns a boolean setting on.
pub fn is_true(value: &str) -> bool {
    matches!(value.trim().to_ascii_lowercase().as_str(), "true" | "1" | "t" | "yes" | "on")
}

#[cfg(test)]
mod tests {
    use super::super::{kafka_exporter, kafka_ui, redpanda_console};
    use super::*;
    use crate::kafka::setting::SettingOrigin;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::Text;

    /// Describes the protocol, mechanism and user, with `?` for what is unknown and `-` for what does not apply.
    fn describe_login(login: &LoginKeys, base: &str, pairs: &[(&str, &str)]) -> String {
        let mut settings = KafkaSettings::default();
        for (key, value) in pairs {
            let text = |s: &str| Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 });
            let (name, value) = (text(key), text(value));
            settings.set(Setting {
                name,
                mapped_key: None,
                value,
                origin: SettingOrigin::File,
                overridden: Vec::new(),
            });
        }
        let found = login.credentials(base, &settings, true);
        let show = |used: &LoginPart<DecidedBy<'_>>| match used {
            LoginPart::NotApplicable => "-".to_owned(),
            other => other.known().unwrap_or("?").to_owned(),
        };
        format!("{} {} {}", show(&found.protocol), show(&found.mechanism), show(&found.user))
    }

    #[test]
    fn console_needs_its_sasl_switch() {
        let console = &redpanda_console::PROGRAM.connections[0].login;
        let user = ("kafka.sasl.username", "ann");
        assert_eq!(describe_login(console, "", &[user]), "PLAINTEXT - -");
        let on = ("kafka.sasl.enabled", "true");
        assert_eq!(describe_login(console, "", &[user, on]), "SASL_PLAINTEXT PLAIN ann");
        assert_eq!(
            describe_login(console, "", &[user, on, ("kafka.tls.enabled", "true")]),
            "SASL_SSL PLAIN ann"
        );
    }

    #[test]
    fn exporter_spells_the_mechanism_differently() {
        let exporter = &kafka_exporter::PROGRAM.connections[0].login;
        let pairs =
            [("sasl.enabled", "true"), ("sasl.mechanism", "scram-sha512"), ("sasl.username", "\u{fdd0}")];
        assert_eq!(describe_login(exporter, "", &pairs), "SASL_PLAINTEXT SCRAM-SHA-512 ?");
    }

    #[test]
    fn kafka_ui_has_a_login_for_each_cluster() {
        let ui = &kafka_ui::PROGRAM.connections[0].login;
        let base = "kafka.clusters.0.";
        let protocol = ("kafka.clusters.0.properties.security.protocol", "SASL_SSL");
        let jaas =
            ("kafka.clusters.0.properties.sasl.jaas.config", "a.B required username=\"ann\" password=\"x\";");
        assert_eq!(describe_login(ui, base, &[protocol, jaas]), "SASL_SSL GSSAPI ann");
        assert_eq!(describe_login(ui, "kafka.clusters.1.", &[protocol, jaas]), "PLAINTEXT - -");
    }
}
