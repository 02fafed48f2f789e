//! With which protocol, mechanism and user a program connects to Kafka.

use crate::kafka::jaas;
use crate::kafka::setting::{KafkaSettings, Setting};
use std::borrow::Cow;

/// How a program is configured to log in. All keys are relative to the part of
/// [`ProgramConnection::servers`](super::ProgramConnection::servers) up to its last `*`.
#[derive(Debug)]
pub enum LoginKeys {
    /// With Kafka's own keys below each of these, or at the [`TOP`]; a later one wins.
    Kafka(&'static [&'static str]),
    /// With its own keys.
    Own(OwnLoginKeys),
    /// In another place, if a key that starts like one of these is set; otherwise not at all.
    Elsewhere(&'static [&'static str]),
}

/// Stands for the keys without any prefix, which hold for all connections.
pub const TOP: &str = "(top)";

/// Parts of keys with which programs log in without their usual settings: Vector passes them on to its library, and the OpenTelemetry
/// Collector has older ones.
const OTHER_WAYS: [[&str; 2]; 3] =
    [["librdkafka_options.", "security.protocol"], ["auth.", "plain_text."], ["", "kerberos."]];

/// A program's own keys for the login.
#[derive(Debug)]
pub struct OwnLoginKeys {
    /// The key without which it does not log in; empty if a user or a mechanism is enough.
    pub switch: &'static str,
    /// The user.
    pub user: &'static str,
    /// The password.
    pub password: &'static str,
    /// The mechanism and its default, which is empty if there is none.
    pub mechanism: (&'static str, &'static str),
    /// The key without which it does not encrypt; empty if one of `tls` is enough.
    pub tls_switch: &'static str,
    /// Keys for encryption. `tls.` matches all keys that start like that. `….enabled: false` and `….insecure: true` turn it off.
    pub tls: &'static [&'static str],
}

/// One part of what a program uses for a connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LoginPart<V> {
    /// A setting says so.
    Set(V),
    /// No setting does, so it is the program's default.
    Default(&'static str),
    /// It does not use any: there is no user without a login.
    Nothing,
    /// Unknown.
    Unknown,
}

/// A value, and the setting that decides it.
#[derive(Debug, Clone)]
pub struct DecidedBy<'s> {
    /// The value, as Kafka names it: `SASL_SSL`, `SCRAM-SHA-512`.
    pub value: Cow<'s, str>,
    /// The setting.
    pub setting: &'s Setting,
}

/// What a program uses for a connection.
#[derive(Debug, Clone)]
pub struct ConnectionCredentials<'s> {
    /// `PLAINTEXT`, `SSL`, `SASL_PLAINTEXT` or `SASL_SSL`.
    pub protocol: LoginPart<DecidedBy<'s>>,
    /// `PLAIN`, `SCRAM-SHA-256` …
    pub mechanism: LoginPart<DecidedBy<'s>>,
    /// The user's name.
    pub user: LoginPart<DecidedBy<'s>>,
    /// The user's password.
    pub password: LoginPart<DecidedBy<'s>>,
    /// The names of settings suggest it, or that there are none.
    pub is_guessed: bool,
}

impl ConnectionCredentials<'_> {
    /// Nothing is known.
    pub const UNKNOWN: ConnectionCredentials<'static> = ConnectionCredentials {
        protocol: LoginPart::Unknown,
        mechanism: LoginPart::Unknown,
        user: LoginPart::Unknown,
        password: LoginPart::Unknown,
        is_guessed: false,
    };
    /// No login and no encryption.
    pub const NONE: ConnectionCredentials<'static> = ConnectionCredentials {
        protocol: LoginPart::Default("PLAINTEXT"),
        mechanism: LoginPart::Nothing,
        user: LoginPart::Nothing,
        password: LoginPart::Nothing,
        is_guessed: false,
    };
}

impl<'s> LoginPart<DecidedBy<'s>> {
    /// The value, set or default, if it is known.
    pub fn known(&self) -> Option<&str> {
        match self {
            LoginPart::Set(by) => Some(&by.value),
            LoginPart::Default(value) => Some(value),
            LoginPart::Nothing | LoginPart::Unknown => None,
        }
    }

    /// The setting that decides it.
    pub fn setting(&self) -> Option<&'s Setting> {
        if let LoginPart::Set(by) = self { Some(by.setting) } else { None }
    }

    /// Programs replace some signs before they use a password.
    fn of_password(setting: &'s Setting) -> LoginPart<DecidedBy<'s>> {
        let is_open = setting.value.as_str().contains(['$', '{', '%', '\\', '<']);
        if is_open { LoginPart::Unknown } else { LoginPart::of(setting) }
    }

    /// Frameworks and configuration providers replace `${…}`.
    fn of(setting: &'s Setting) -> LoginPart<DecidedBy<'s>> {
        match setting.value.known().map(str::trim).filter(|value| !value.contains("${")) {
            Some(value) => LoginPart::Set(DecidedBy { value: value.into(), setting }),
            None => LoginPart::Unknown,
        }
    }
}

impl LoginKeys {
    /// What a program with these `settings` uses. `base` is the part before each key. If it may have other settings
    /// (`is_complete` is false), whatever is not set is unknown.
    pub fn credentials<'s>(
        &self,
        base: &str,
        settings: &'s KafkaSettings,
        is_complete: bool,
    ) -> ConnectionCredentials<'s> {
        let found = match self {
            LoginKeys::Kafka(prefixes) => kafkas(prefixes, base, settings),
            LoginKeys::Own(own) => own.credentials(base, settings),
            LoginKeys::Elsewhere(keys) => {
                let is_set = |key: &&str| {
                    settings.iter().any(|s| {
                        !is_blank(s) && s.key().strip_prefix(base).is_some_and(|rest| rest.starts_with(*key))
                    })
                };
                if keys.iter().any(is_set) {
                    ConnectionCredentials::UNKNOWN
                } else {
                    ConnectionCredentials::NONE
                }
            }
        };
        if is_complete {
            return found;
        }
        let certain = |used: LoginPart<DecidedBy<'s>>| {
            if matches!(used, LoginPart::Set(_)) { used } else { LoginPart::Unknown }
        };
        ConnectionCredentials {
            protocol: certain(found.protocol),
            mechanism: certain(found.mechanism),
            user: certain(found.user),
            password: certain(found.password),
            is_guessed: found.is_guessed,
        }
    }
}

/// The settings of a Kafka client, or of librdkafka, which has its own key for the user.
fn kafkas<'s>(prefixes: &[&str], base: &str, settings: &'s KafkaSettings) -> ConnectionCredentials<'s> {
    let below = |prefix: &str, key: &str| {
        if prefix == TOP { settings.get(key) } else { settings.get(&[base, prefix, key].concat()) }
    };
    let get = |key: &str| prefixes.iter().rev().find_map(|prefix| below(prefix, key));
    let protocol = match get("security.protocol") {
        None => return ConnectionCredentials::NONE,
        Some(setting) => LoginPart::of(setting),
    };
    if protocol.known().is_some_and(|p| !p.to_ascii_uppercase().starts_with("SASL")) {
        return ConnectionCredentials { protocol, ..ConnectionCredentials::NONE };
    }
    let mechanism = get("sasl.mechanism").or_else(|| get("sasl.mechanisms"));
    let user = get("sasl.username").or_else(|| get("sasl.plain.username")).map(LoginPart::of);
    let password = get("sasl.password").or_else(|| get("sasl.plain.password")).map(LoginPart::of_password);
    let from_jaas =
        |option: &str| {
            let setting = get("sasl.jaas.config")?;
            let name = setting
                .value
                .known()
                .and_then(|text| jaas::parse(text).ok())
                .and_then(|entry| entry.option(option).map(str::to_owned));
            Some(name.map_or(LoginPart::Unknown, |value| {
                LoginPart::Set(DecidedBy { value: value.into(), setting })
            }))
        };
    ConnectionCredentials {
        protocol,
        mechanism: mechanism.map_or(LoginPart::Default("GSSAPI"), LoginPart::of),
        user: user.or_else(|| from_jaas("username")).unwrap_or(LoginPart::Unknown),
        password: password.or_else(|| from_jaas("password")).unwrap_or(LoginPart::Unknown),
        is_guessed: false,
    }
}

impl OwnLoginKeys {
    /// The settings for a login that are set; these have no effect without the switch.
    pub fn set_for_login<'s>(&self, base: &str, settings: &'s KafkaSettings) -> Vec<&'s Setting> {
        let keys = [self.user, self.password, self.mechanism.0];
        keys.iter().filter_map(|key| filled(settings, &format!("{base}{key}"))).collect()
    }

    /// The settings for encryption that are set; none if one of them turns it off.
    pub fn set_for_tls<'s>(&self, base: &str, settings: &'s KafkaSettings) -> Vec<&'s Setting> {
        if self.without_tls(base, settings).is_some() {
            return Vec::new();
        }
        let is_off = |s: &Setting| is_false(s) && !s.key().ends_with(INSECURE);
        self.about_tls(base, settings).filter(|s| !is_off(s)).collect()
    }

    fn about_tls<'s>(&self, base: &str, settings: &'s KafkaSettings) -> impl Iterator<Item = &'s Setting> {
        settings.iter().filter(move |setting| {
            let key = setting.key().strip_prefix(base);
            key.is_some_and(|key| self.tls.iter().any(|mark| super::fits(key, mark))) && !is_blank(setting)
        })
    }

    /// The setting that turns encryption off, whatever else is set for it. `insecure` does not with a certificate to trust
    /// (OpenTelemetry's `configtls`).
    pub fn without_tls<'s>(&self, base: &str, settings: &'s KafkaSettings) -> Option<&'s Setting> {
        let trusts = || self.about_tls(base, settings).any(|s| s.key().contains(".ca_"));
        let turns_off = |s: &&Setting| {
            let is_insecure = s.key().ends_with(INSECURE) && s.value.known().is_some_and(is_on);
            s.key().ends_with(".enabled") && is_false(s) || is_insecure && !trusts()
        };
        self.about_tls(base, settings).find(turns_off)
    }

    /// The setting that makes the program log in, if no switch does: the user, or a mechanism that needs none.
    fn logs_in<'s>(&self, base: &str, settings: &'s KafkaSettings) -> Option<&'s Setting> {
        let needs_user = |s: &&Setting| {
            let name = s.value.as_str().to_ascii_uppercase();
            name.starts_with("PLAIN") || name.starts_with("SCRAM")
        };
        let mechanism =
            || filled(settings, &format!("{base}{}", self.mechanism.0)).filter(|s| !needs_user(s));
        filled(settings, &format!("{base}{}", self.user)).or_else(mechanism)
    }

    fn credentials<'s>(&self, base: &str, settings: &'s KafkaSettings) -> ConnectionCredentials<'s> {
        let mut keys = settings.iter().filter_map(|s| s.key().strip_prefix(base));
        if keys.any(|key| OTHER_WAYS.iter().any(|[start, part]| key.starts_with(start) && key.contains(part)))
        {
            return ConnectionCredentials::UNKNOWN;
        }

        let get = |key: &str| filled(settings, &format!("{base}{key}"));
        let by_switch = |key: &str, without: Option<&'s Setting>| match key {
            "" => Ok(without),
            _ => match get(key) {
                None => Ok(None),
                Some(switch) => match switch.value.known().map(is_on) {
                    Some(is_on) => Ok(is_on.then_some(switch)),
                    None => Err(()),
                },
            },
        };
        let login = by_switch(self.switch, self.logs_in(base, settings));
        let tls = by_switch(self.tls_switch, self.set_for_tls(base, settings).first().copied());
        let (Ok(login), Ok(tls)) = (login, tls) else { return ConnectionCredentials::UNKNOWN };

        let Some(setting) = tls.or(login) else { return ConnectionCredentials::NONE };
        let setting =
            if tls.is_some() { setting } else { self.without_tls(base, settings).unwrap_or(setting) };
        let value = match (login, tls) {
            (Some(_), Some(_)) => "SASL_SSL",
            (Some(_), None) => "SASL_PLAINTEXT",
            _ => "SSL",
        };
        let protocol = LoginPart::Set(DecidedBy { value: value.into(), setting });
        if login.is_none() {
            return ConnectionCredentials { protocol, ..ConnectionCredentials::NONE };
        }

        // Vector passes `librdkafka_options."sasl.mechanism"` on to its library.
        let is_passed_on = |s: &Setting| {
            s.key()
                .strip_prefix(base)
                .is_some_and(|key| key.starts_with("librdkafka_options.") && key.contains("sasl.mechanism"))
        };
        let mechanism = match (get(self.mechanism.0), self.mechanism.1) {
            _ if settings.iter().any(is_passed_on) => LoginPart::Unknown,
            (Some(setting), _) => match LoginPart::of(setting) {
                LoginPart::Set(by) => LoginPart::Set(DecidedBy { value: kafkas_name(by.value), ..by }),
                other => other,
            },
            (None, "") => LoginPart::Unknown,
            (None, default) => LoginPart::Default(default),
        };
        let user = get(self.user).map_or(LoginPart::Unknown, LoginPart::of);
        let password = get(self.password).map_or(LoginPart::Unknown, LoginPart::of_password);
        ConnectionCredentials { protocol, mechanism, user, password, is_guessed: false }
    }
}

/// The setting of `key`, unless it is blank.
pub fn filled<'s>(settings: &'s KafkaSettings, key: &str) -> Option<&'s Setting> {
    settings.get(key).filter(|setting| !is_blank(setting))
}

/// The end of a key that turns encryption off if it is true.
const INSECURE: &str = ".insecure";

fn is_false(setting: &Setting) -> bool {
    setting.value.known().is_some_and(|value| value.trim() == "false")
}

fn is_blank(setting: &Setting) -> bool {
    setting.value.as_str().trim().is_empty()
}

/// Does this value turn a switch on?
pub fn is_on(value: &str) -> bool {
    matches!(value.trim().to_ascii_lowercase().as_str(), "true" | "1" | "t" | "yes" | "on")
}

/// Kafka's name of a mechanism, which some programs write differently: `scram-sha512`.
fn kafkas_name(mechanism: Cow<'_, str>) -> Cow<'_, str> {
    const NAMES: [&str; 5] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"];
    let plain = |name: &str| name.replace('-', "").to_ascii_uppercase();
    let own = plain(&mechanism);
    NAMES.into_iter().find(|name| plain(name) == own).map_or(mechanism, Cow::Borrowed)
}

#[cfg(test)]
mod tests {
    use super::super::{kafka_exporter, kafka_ui, redpanda_console};
    use super::*;
    use crate::kafka::setting::SettingOrigin;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::Text;

    /// The protocol, mechanism and user of the first connection, with `?` for what is unknown.
    fn uses(login: &LoginKeys, base: &str, pairs: &[(&str, &str)]) -> String {
        let mut settings = KafkaSettings::default();
        for (key, value) in pairs {
            let text = |s: &str| Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 });
            let (name, value) = (text(key), text(value));
            settings.set(Setting {
                name,
                mapped: None,
                value,
                origin: SettingOrigin::File,
                overrides: Vec::new(),
            });
        }
        let found = login.credentials(base, &settings, true);
        let show = |used: &LoginPart<DecidedBy<'_>>| match used {
            LoginPart::Nothing => "-".to_owned(),
            other => other.known().unwrap_or("?").to_owned(),
        };
        format!("{} {} {}", show(&found.protocol), show(&found.mechanism), show(&found.user))
    }

    #[test]
    fn knows_what_a_program_uses() {
        let console = &redpanda_console::PROGRAM.connections[0].login;
        let user = ("kafka.sasl.username", "ann");
        assert_eq!(uses(console, "", &[user]), "PLAINTEXT - -");
        let on = ("kafka.sasl.enabled", "true");
        assert_eq!(uses(console, "", &[user, on]), "SASL_PLAINTEXT PLAIN ann");
        assert_eq!(uses(console, "", &[user, on, ("kafka.tls.enabled", "true")]), "SASL_SSL PLAIN ann");
        let exporter = &kafka_exporter::PROGRAM.connections[0].login;
        let pairs =
            [("sasl.enabled", "true"), ("sasl.mechanism", "scram-sha512"), ("sasl.username", "\u{fdd0}")];
        assert_eq!(uses(exporter, "", &pairs), "SASL_PLAINTEXT SCRAM-SHA-512 ?");
        let ui = &kafka_ui::PROGRAM.connections[0].login;
        let base = "kafka.clusters.0.";
        let protocol = ("kafka.clusters.0.properties.security.protocol", "SASL_SSL");
        let jaas =
            ("kafka.clusters.0.properties.sasl.jaas.config", "a.B required username=\"ann\" password=\"x\";");
        assert_eq!(uses(ui, base, &[protocol, jaas]), "SASL_SSL GSSAPI ann");
        assert_eq!(uses(ui, "kafka.clusters.1.", &[protocol, jaas]), "PLAINTEXT - -");
    }
}
