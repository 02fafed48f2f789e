//! The users and passwords that Bitnami's scripts give to a SASL listener with the mechanism PLAIN.
//!
//! From `libkafka.sh` and `kafka-env.sh` of bitnami/containers, `bitnami/kafka` (3.6 to 4.0).

use crate::kafka::jaas::JaasEntry;

/// Who connects to a SASL listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaslListenerPurpose {
    /// The controller listener.
    Controllers,
    /// The inter-broker listener, which also accepts the client users.
    Brokers,
    /// A listener for clients.
    Clients,
}

struct Credentials<'t> {
    user: &'t str,
    password: &'t str,
}

/// Returns the PLAIN login module that `kafka_configure_server_jaas` writes for a listener, or `None` if a user or password is read
/// from a file. `get` looks up a variable by its full name.
pub fn login_module<'t>(
    purpose: SaslListenerPurpose,
    get: impl Fn(&str) -> Option<&'t str>,
) -> Option<JaasEntry> {
    let clients = match purpose {
        SaslListenerPurpose::Controllers => Vec::new(),
        SaslListenerPurpose::Brokers | SaslListenerPurpose::Clients => client_credentials(&get)?,
    };
    let node_login = match purpose {
        SaslListenerPurpose::Controllers => Some(node_credentials(&get, "CONTROLLER", "controller_user")?),
        SaslListenerPurpose::Brokers => Some(node_credentials(&get, "INTER_BROKER", "user")?),
        SaslListenerPurpose::Clients => None,
    };

    let mut options = Vec::new();
    if let Some(node_login) = &node_login {
        options.push((Some("username".to_owned()), node_login.user.to_owned()));
        options.push((Some("password".to_owned()), node_login.password.to_owned()));
    }
    for Credentials { user, password } in clients.into_iter().chain(node_login) {
        options.push((Some(format!("user_{user}")), password.to_owned()));
    }
    Some(JaasEntry { module: "org.apache.kafka.common.security.plain.PlainLoginModule".to_owned(), options })
}

/// Pairs each client user with its password. A user beyond the end of the password list gets an empty one.
fn client_credentials<'t>(get: &impl Fn(&str) -> Option<&'t str>) -> Option<Vec<Credentials<'t>>> {
    let items = |list: &'t str| list.split([',', ';', ' ']).filter(|item| !item.is_empty());
    let mut passwords = items(inline_value(get, "KAFKA_CLIENT_PASSWORDS", "bitnami")?);
    let users = items(inline_value(get, "KAFKA_CLIENT_USERS", "user")?);
    Some(users.map(|user| Credentials { user, password: passwords.next().unwrap_or("") }).collect())
}

/// Returns the credentials with which nodes authenticate to each other. `role` is `CONTROLLER` or `INTER_BROKER`.
fn node_credentials<'t>(
    get: &impl Fn(&str) -> Option<&'t str>,
    role: &str,
    default_user: &'t str,
) -> Option<Credentials<'t>> {
    let user = inline_value(get, &format!("KAFKA_{role}_USER"), default_user)?;
    let password = inline_value(get, &format!("KAFKA_{role}_PASSWORD"), "bitnami")?;
    Some(Credentials { user, password })
}

/// Returns the value of the variable `name`, or `default` if it is unset or empty. `None` if its `_FILE` counterpart is set.
fn inline_value<'t>(get: &impl Fn(&str) -> Option<&'t str>, name: &str, default: &'t str) -> Option<&'t str> {
    if get(&format!("{name}_FILE")).is_some() {
        return None;
    }
    Some(get(name).filter(|value| !value.is_empty()).unwrap_or(default))
}
