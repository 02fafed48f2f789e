//! The credentials of a program that has its own keys for SASL and TLS, such as `kafka.sasl.enabled` in Redpanda Console.

use super::{ConnectionCredentials, DecidedBy, LoginPart, is_blank, is_true, non_blank_setting};
use crate::kafka::setting::{KafkaSettings, Setting};
use crate::neighbour::key_pattern::matches;
use std::borrow::Cow;

/// The end of a key that turns TLS off if it is true.
const INSECURE: &str = ".insecure";

/// The prefix of the settings that Vector passes to librdkafka unchanged.
const LIBRDKAFKA_OPTIONS: &str = "librdkafka_options.";

/// A program's own keys for SASL and TLS.
///
/// The keys are relative to a `key_prefix`, which tells the connections of one program apart, such as `sinks.logs.` in Vector.
#[derive(Debug)]
pub struct OwnLoginKeys {
    /// The boolean key that enables SASL, or `None` if a user or a mechanism is enough.
    pub sasl_switch: Option<&'static str>,
    pub user: &'static str,
    pub password: &'static str,
    pub mechanism: &'static str,
    /// The SASL mechanism that applies if `mechanism` is not set.
    pub default_mechanism: Option<&'static str>,
    /// The boolean key that enables TLS, or `None` if one of `tls` is enough.
    pub tls_switch: Option<&'static str>,
    /// The keys for TLS. One that ends with a dot is a prefix. `….enabled: false` and `….insecure: true` turn TLS off.
    pub tls: &'static [&'static str],
}

impl OwnLoginKeys {
    /// Returns the settings for the user, password and mechanism that are not blank. They have no effect while `sasl_switch` is off.
    pub fn login_settings<'s>(&self, key_prefix: &str, settings: &'s KafkaSettings) -> Vec<&'s Setting> {
        let keys = [self.user, self.password, self.mechanism];
        keys.iter().filter_map(|key| non_blank_below(key_prefix, key, settings)).collect()
    }

    /// Returns the settings that ask for TLS, or none if another setting turns TLS off.
    pub fn settings_that_request_tls<'s>(
        &self,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> Vec<&'s Setting> {
        if self.setting_that_disables_tls(key_prefix, settings).is_some() {
            return Vec::new();
        }
        // `insecure: false` asks for TLS, unlike any other setting that is false.
        let is_off = |setting: &Setting| is_false(setting) && !setting.key().ends_with(INSECURE);
        self.tls_settings(key_prefix, settings).filter(|setting| !is_off(setting)).collect()
    }

    /// Returns the setting that turns TLS off, whatever the other TLS settings are.
    pub fn setting_that_disables_tls<'s>(
        &self,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> Option<&'s Setting> {
        let has_ca = || self.tls_settings(key_prefix, settings).any(|setting| setting.key().contains(".ca_"));
        self.tls_settings(key_prefix, settings).find(|setting| {
            let is_disabled = setting.key().ends_with(".enabled") && is_false(setting);
            let is_insecure =
                setting.key().ends_with(INSECURE) && setting.value.known_str().is_some_and(is_true);
            // With a CA certificate, OpenTelemetry's `configtls` uses TLS despite `insecure: true`.
            is_disabled || (is_insecure && !has_ca())
        })
    }

    /// Returns the TLS settings that are not blank.
    fn tls_settings<'s>(
        &self,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> impl Iterator<Item = &'s Setting> {
        settings.iter().filter(move |setting| {
            let key = setting.key().strip_prefix(key_prefix);
            key.is_some_and(|key| self.tls.iter().any(|pattern| matches(key, pattern))) && !is_blank(setting)
        })
    }

    /// Returns the setting that enables SASL in a program without a switch: the user, or a mechanism that needs no user.
    fn setting_that_implies_sasl<'s>(
        &self,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> Option<&'s Setting> {
        if let Some(user) = non_blank_below(key_prefix, self.user, settings) {
            return Some(user);
        }
        let mechanism = non_blank_below(key_prefix, self.mechanism, settings)?;
        let name = mechanism.value.as_str().to_ascii_uppercase();
        let needs_user = name.starts_with("PLAIN") || name.starts_with("SCRAM");
        (!needs_user).then_some(mechanism)
    }

    /// Returns the protocol and credentials of the connection at `key_prefix`. They are unknown if a switch has an unknown value, or
    /// if another kind of authentication is configured, such as Kerberos.
    pub(super) fn credentials<'s>(
        &self,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> ConnectionCredentials<'s> {
        if keys_below(key_prefix, settings).any(is_unsupported_auth_key) {
            return ConnectionCredentials::UNKNOWN;
        }

        let implies_sasl = self.setting_that_implies_sasl(key_prefix, settings);
        let implies_tls = self.settings_that_request_tls(key_prefix, settings).first().copied();
        let sasl = FeatureState::read(self.sasl_switch, implies_sasl, key_prefix, settings);
        let tls = FeatureState::read(self.tls_switch, implies_tls, key_prefix, settings);
        let protocol = match (sasl, tls) {
            (FeatureState::Unknown, _) | (_, FeatureState::Unknown) => return ConnectionCredentials::UNKNOWN,
            (FeatureState::Off, FeatureState::Off) => return ConnectionCredentials::NONE,
            (FeatureState::Off, FeatureState::On(tls)) => {
                let protocol = LoginPart::decided("SSL", tls);
                return ConnectionCredentials { protocol, ..ConnectionCredentials::NONE };
            }
            (FeatureState::On(_), FeatureState::On(tls)) => LoginPart::decided("SASL_SSL", tls),
            (FeatureState::On(sasl), FeatureState::Off) => LoginPart::decided(
                "SASL_PLAINTEXT",
                self.setting_that_disables_tls(key_prefix, settings).unwrap_or(sasl),
            ),
        };

        let get = |key: &str| non_blank_below(key_prefix, key, settings);
        ConnectionCredentials {
            protocol,
            mechanism: self.sasl_mechanism(key_prefix, settings),
            user: get(self.user).map_or(LoginPart::Unknown, LoginPart::of),
            password: get(self.password).map_or(LoginPart::Unknown, LoginPart::of_password),
            is_guessed: false,
        }
    }

    fn sasl_mechanism<'s>(&self, key_prefix: &str, settings: &'s KafkaSettings) -> LoginPart<DecidedBy<'s>> {
        // Vector passes `librdkafka_options."sasl.mechanism"` on to librdkafka.
        if keys_below(key_prefix, settings)
            .any(|key| key.starts_with(LIBRDKAFKA_OPTIONS) && key.contains("sasl.mechanism"))
        {
            return LoginPart::Unknown;
        }

        match non_blank_below(key_prefix, self.mechanism, settings).map(LoginPart::of) {
            Some(LoginPart::Set(DecidedBy { value, setting })) => {
                LoginPart::decided(canonical_mechanism(value), setting)
            }
            Some(other) => other,
            None => self.default_mechanism.map_or(LoginPart::Unknown, LoginPart::Default),
        }
    }
}

/// Whether a connection uses a feature, which is SASL or TLS.
enum FeatureState<'s> {
    /// The feature is on because of this setting.
    On(&'s Setting),
    Off,
    Unknown,
}

impl<'s> FeatureState<'s> {
    /// Reads the boolean setting `switch`. Without a switch, the setting `implied_by` turns the feature on.
    fn read(
        switch: Option<&str>,
        implied_by: Option<&'s Setting>,
        key_prefix: &str,
        settings: &'s KafkaSettings,
    ) -> Self {
        let Some(switch) = switch else { return implied_by.map_or(Self::Off, Self::On) };
        let Some(setting) = non_blank_below(key_prefix, switch, settings) else { return Self::Off };
        match setting.value.known_str() {
            Some(value) if is_true(value) => Self::On(setting),
            Some(_) => Self::Off,
            None => Self::Unknown,
        }
    }
}

/// Returns `true` if `key` configures authentication in a way that [`OwnLoginKeys`] does not describe.
fn is_unsupported_auth_key(key: &str) -> bool {
    let is_passed_to_librdkafka = key.starts_with(LIBRDKAFKA_OPTIONS) && key.contains("security.protocol");
    // The OpenTelemetry Collector has the older `auth.plain_text.…` besides `auth.sasl.…`.
    let is_older_key = key.starts_with("auth.") && key.contains("plain_text.");
    is_passed_to_librdkafka || is_older_key || key.contains("kerberos.")
}

/// Returns the keys that start with `key_prefix`, without that prefix.
fn keys_below<'s>(key_prefix: &str, settings: &'s KafkaSettings) -> impl Iterator<Item = &'s str> {
    settings.iter().filter_map(move |setting| setting.key().strip_prefix(key_prefix))
}

/// Returns the setting whose key is `key_prefix` followed by `key`, unless it is blank.
fn non_blank_below<'s>(key_prefix: &str, key: &str, settings: &'s KafkaSettings) -> Option<&'s Setting> {
    non_blank_setting(settings, &format!("{key_prefix}{key}"))
}

fn is_false(setting: &Setting) -> bool {
    setting.value.known_str().is_some_and(|value| value.trim() == "false")
}

/// Returns Kafka's spelling of a mechanism: `scram-sha512` becomes `SCRAM-SHA-512`. An unknown name is returned unchanged.
fn canonical_mechanism(mechanism: Cow<'_, str>) -> Cow<'_, str> {
    const NAMES: [&str; 5] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"];
    let normalise = |name: &str| name.replace('-', "").to_ascii_uppercase();
    let written = normalise(&mechanism);
    NAMES.into_iter().find(|name| normalise(name) == written).map_or(mechanism, Cow::Borrowed)
}
