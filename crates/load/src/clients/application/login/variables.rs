//! Reads the authentication settings in a container's environment variables, and recognises variables that may hold further ones.

use super::keywords::has_login_keyword;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;

const PROTOCOL_KEY: &str = "security.protocol";
const PASSWORD_KEY: &str = "sasl.password";

/// The endings of variable names that many applications use for authentication, each with Kafka's key.
const LOGIN_SUFFIXES: [(&str, &str); 5] = [
    ("KAFKA_SECURITY_PROTOCOL", PROTOCOL_KEY),
    ("KAFKA_SASL_MECHANISM", "sasl.mechanism"),
    ("KAFKA_SASL_MECHANISMS", "sasl.mechanism"),
    ("KAFKA_SASL_USERNAME", "sasl.username"),
    ("KAFKA_SASL_USER", "sasl.username"),
];

/// The variable with the password. It is not among the [`LOGIN_SUFFIXES`], because an application that gets a password may have
/// further authentication settings.
const PASSWORD_VARIABLE: &str = "KAFKA_SASL_PASSWORD";

/// Returns the authentication settings in the commonly named variables of the client's container.
pub(super) fn login_from_variables(model: &Model, client: &Client) -> KafkaSettings {
    let mut login = KafkaSettings::default();
    let Some(process) = client.process.and_then(|process_ref| model.process(process_ref)) else {
        return login;
    };

    for (suffix, key) in LOGIN_SUFFIXES.into_iter().chain([(PASSWORD_VARIABLE, PASSWORD_KEY)]) {
        let mut matching =
            process.environment.iter().filter(|variable| variable.name.as_str().ends_with(suffix));
        // `SOURCE_KAFKA_SASL_USER` and `TARGET_KAFKA_SASL_USER` are for different clusters.
        let (Some(variable), None) = (matching.next(), matching.next()) else { continue };
        let Some(value) = &variable.value else { continue };

        let is_usable = match key {
            PROTOCOL_KEY => is_protocol(value.as_str()),
            PASSWORD_KEY => {
                variable.name.as_str() == PASSWORD_VARIABLE && is_literal_password(value.as_str())
            }
            _ => true,
        };
        if is_usable {
            login.set(Setting {
                name: variable.name.clone(),
                mapped_key: Some(key.into()),
                value: value.clone(),
                origin: if variable.is_from_env_file {
                    SettingOrigin::EnvFile
                } else {
                    SettingOrigin::Environment
                },
                overridden: Vec::new(),
            });
        }
    }
    login
}

fn is_protocol(value: &str) -> bool {
    PROTOCOLS.into_iter().any(|protocol| protocol.eq_ignore_ascii_case(value.trim()))
}

/// Returns `false` for an empty value, and for a reference to a secret, such as `op://vault/kafka` or `ENC(…)`.
fn is_literal_password(value: &str) -> bool {
    !value.is_empty() && !value.contains([':', '('])
}

/// Returns `true` if `variable` may configure authentication or encryption, and does not have one of the [`LOGIN_SUFFIXES`].
pub(super) fn is_other_login_variable(variable: &Variable) -> bool {
    const SECURITY_WORDS: [&str; 8] = ["SASL", "SSL", "TLS", "SECUR", "JAAS", "KERBEROS", "OAUTH", "CERT"];
    const CREDENTIAL_WORDS: [&str; 6] = ["USER", "PASS", "SECRET", "AUTH", "TOKEN", "KEY"];

    let name = variable.name.as_str().to_ascii_uppercase();
    if LOGIN_SUFFIXES.iter().any(|(suffix, _)| name.ends_with(suffix)) {
        return false;
    }

    let is_kafka_credential =
        contains_any(&name, &["KAFKA", "BROKER"]) && contains_any(&name, &CREDENTIAL_WORDS);
    is_kafka_credential
        || contains_any(&name, &SECURITY_WORDS)
        || variable.value.as_ref().is_some_and(|value| has_login_keyword(value.as_str()))
}
