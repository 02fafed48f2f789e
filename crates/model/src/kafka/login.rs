//! Authentication with a user name and password: which credentials a listener accepts, and which a node presents to other nodes.
//!
//! Source: `JaasContext.loadServerContext`, `PlainServerCallbackHandler`, `ChannelBuilders` (3.0 … 4.4). For each mechanism of a
//! listener, the setting for that listener and mechanism applies, or else the JAAS file of the JVM. With PLAIN, the users are options:
//! `user_alice="…"`. With SCRAM they are in the cluster's metadata, which no file shows.

use super::listeners::contains_listener;
use super::node::Node;
use kraftlint_knowledge::image::{self, Family, SaslListenerPurpose};
use kraftlint_knowledge::kafka::jaas::{self, JaasEntry};
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_reading::text::{Holes as _, Slice};

const PLAIN_MODULE: &str = "org.apache.kafka.common.security.plain.PlainLoginModule";
const ENABLED_MECHANISMS: &str = "sasl.enabled.mechanisms";

/// The credentials that a client or node presents to a SASL listener.
#[derive(Debug, Clone, Copy)]
pub struct SaslLogin<'l> {
    /// The SASL mechanism, such as `PLAIN`.
    pub mechanism: &'l str,
    pub user: &'l str,
    /// The password, if it is known.
    pub password: Option<&'l str>,
}

/// Whether a listener accepts a [`SaslLogin`].
#[derive(Debug, Clone)]
pub enum LoginResult<'n> {
    Accepted,
    Refused(LoginRefusal<'n>),
    /// The files do not show whether authentication succeeds.
    Unknown,
}

/// Why a listener refuses the credentials.
#[derive(Debug, Clone)]
pub struct LoginRefusal<'n> {
    pub rejected_part: RejectedLoginPart,
    /// Where the listener's mechanisms or users are configured.
    pub place: Slice<'n>,
    /// The key of the setting at `place`; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

/// The part of the credentials that a listener does not accept.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RejectedLoginPart {
    /// The mechanism is not enabled. Holds the mechanisms that are.
    Mechanism(Vec<String>),
    /// There is no such user.
    User,
    /// The password is wrong.
    Password,
}

/// The login module of a listener for one mechanism, with its users.
#[derive(Debug)]
pub struct LoginModule<'n> {
    /// The class and its options.
    pub entry: JaasEntry,
    /// Where the login module is configured.
    pub place: Slice<'n>,
    /// The key of the setting at `place`; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

/// The credentials that a node presents to other nodes on a listener.
#[derive(Debug)]
pub struct NodeCredentials<'n> {
    pub user: String,
    pub password: Option<String>,
    /// Where the login module is configured.
    pub place: Slice<'n>,
    /// The key of the setting at `place`; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

impl Node {
    /// The setting with the SASL mechanisms of a listener: its own, or else that of the node.
    pub fn enabled_mechanisms(&self, listener: &str) -> Option<&Setting> {
        let listener_key = format!("listener.name.{}.{ENABLED_MECHANISMS}", listener.to_lowercase());
        self.settings.get(&listener_key).or_else(|| self.settings.get(ENABLED_MECHANISMS))
    }

    /// Whether the listener (upper case) accepts these credentials. The listener must use SASL.
    pub fn check_login(&self, listener: &str, login: &SaslLogin<'_>) -> LoginResult<'_> {
        if self.may_have_unknown_settings() {
            return LoginResult::Unknown;
        }
        if let Some(enabled) = self.enabled_mechanisms(listener) {
            if enabled.value.known_str().is_none_or(|value| value.contains("${")) {
                return LoginResult::Unknown;
            }
            let mechanisms: Vec<&str> =
                list::non_empty_elements(enabled.value.slice()).map(Slice::as_str).collect();
            if !mechanisms.contains(&login.mechanism) {
                return LoginResult::Refused(LoginRefusal {
                    rejected_part: RejectedLoginPart::Mechanism(
                        mechanisms.into_iter().map(str::to_owned).collect(),
                    ),
                    place: enabled.place(),
                    key: Some(enabled.key()),
                });
            }
        }

        if login.mechanism != "PLAIN" || self.has_plain_callback_handler(listener) {
            return LoginResult::Unknown;
        }
        let Some(module) = self.login_module(listener, login.mechanism) else { return LoginResult::Unknown };
        check_plain_credentials(&module, login)
    }

    /// Whether the listener sets its own callback handler for PLAIN, which may take the users from anywhere.
    fn has_plain_callback_handler(&self, listener: &str) -> bool {
        let key =
            format!("listener.name.{}.plain.sasl.server.callback.handler.class", listener.to_lowercase());
        self.settings.get(&key).is_some()
    }

    /// The PLAIN login module of a listener (upper case), if it defines no users, so that nobody can authenticate.
    pub fn module_without_users(&self, listener: &str) -> Option<LoginModule<'_>> {
        let module = self.login_module(listener, "PLAIN")?;
        if self.may_have_unknown_settings()
            || self.has_plain_callback_handler(listener)
            || module.entry.module != PLAIN_MODULE
        {
            return None;
        }

        let may_name_user = |key: &str| key.starts_with("user_") || is_unresolved(key);
        let may_have_users =
            module.entry.options.iter().any(|(key, _)| key.as_deref().is_none_or(may_name_user));
        if may_have_users { None } else { Some(module) }
    }

    /// The user and password that the node presents to other nodes on a listener (upper case), if they are known.
    pub fn outgoing_credentials(&self, listener: &str, mechanism: &str) -> Option<NodeCredentials<'_>> {
        let LoginModule { entry, place, key } = self.login_module(listener, mechanism)?;
        let is_builtin_module =
            entry.module == PLAIN_MODULE || entry.module.ends_with(".scram.ScramLoginModule");
        let user = entry.option("username")?;
        if !is_builtin_module || is_unresolved(user) {
            return None;
        }
        Some(NodeCredentials {
            user: user.to_owned(),
            password: entry.option("password").map(str::to_owned),
            place,
            key,
        })
    }

    /// Where the password of a `user` is written, given the PLAIN `module` of the listener. For Bitnami, the list of all passwords.
    pub fn written_password<'n>(
        &'n self,
        listener: &str,
        module: &LoginModule<'n>,
        user: &str,
    ) -> Option<Slice<'n>> {
        if self.has_bitnami_users(listener) {
            return self.variable("KAFKA_CLIENT_PASSWORDS").map(|(_, passwords)| passwords.slice());
        }
        // In a JAAS file, the module's place is only the name of its section.
        let whole = module.place.text().slice();
        let rest = whole.range(module.place.bounds().start..whole.as_str().len());
        Some(rest.range(jaas::place_of_option(rest.as_str(), &format!("user_{user}"))?))
    }

    /// Whether Bitnami's scripts generate the users of this listener, from variables such as `KAFKA_CLIENT_USERS`.
    pub fn has_bitnami_users(&self, listener: &str) -> bool {
        let key = || format!("listener.name.{}.plain.sasl.jaas.config", listener.to_lowercase());
        // The value that the scripts generate is recorded as unknown.
        self.image.family() == Family::Bitnami
            && self.settings.get(&key()).is_some_and(|setting| setting.value.slice().is_all_hole())
    }

    /// The PLAIN login module that Bitnami's scripts generate for a listener.
    fn bitnami_module<'n>(&'n self, listener: &str, setting: &'n Setting) -> Option<LoginModule<'n>> {
        let (purpose, users_variable) = if self.inter_broker()?.name().eq_ignore_ascii_case(listener) {
            (SaslListenerPurpose::Brokers, "KAFKA_CLIENT_USERS")
        } else if self.controller_names().is_some_and(|(_, names)| contains_listener(names, listener)) {
            (SaslListenerPurpose::Controllers, "KAFKA_CONTROLLER_USER")
        } else {
            (SaslListenerPurpose::Clients, "KAFKA_CLIENT_USERS")
        };
        if !self.entrypoint.as_ref()?.has_all_variables {
            return None;
        }

        let entry =
            image::login_module(purpose, |name| self.variable(name).map(|(_, value)| value.as_str()))?;
        let place = self.variable(users_variable).map_or(setting.place(), |(_, value)| value.slice());
        Some(LoginModule { entry, place, key: Some(setting.key()) })
    }

    /// The login module of a listener for a mechanism, if it is known.
    pub fn login_module(&self, listener: &str, mechanism: &str) -> Option<LoginModule<'_>> {
        let (listener, mechanism) = (listener.to_lowercase(), mechanism.to_lowercase());
        if let Some(setting) =
            self.settings.get(&format!("listener.name.{listener}.{mechanism}.sasl.jaas.config"))
        {
            if mechanism == "plain" && self.has_bitnami_users(&listener) {
                return self.bitnami_module(&listener, setting);
            }
            // An unknown part may hold any option, unless it is inside quotes.
            let entry = jaas::parse(setting.value.as_str()).ok()?;
            return Some(LoginModule { entry, place: setting.place(), key: Some(setting.key()) });
        }

        let file = self.jaas.as_deref()?;
        let section = file.section(&listener)?;
        // A section may have several modules, one for each mechanism.
        let class_suffix = match mechanism.as_str() {
            "plain" => ".PlainLoginModule",
            "gssapi" => ".Krb5LoginModule",
            "oauthbearer" => ".OAuthBearerLoginModule",
            _ => ".ScramLoginModule",
        };
        let entry = section.entries.iter().find(|entry| entry.module.ends_with(class_suffix))?.clone();
        let place = file.text().slice().range(section.offset..section.offset + section.name.len());
        Some(LoginModule { entry, place, key: None })
    }
}

/// Checks `login` against the `user_NAME="password"` options of a PLAIN login module.
fn check_plain_credentials<'n>(module: &LoginModule<'n>, login: &SaslLogin<'_>) -> LoginResult<'n> {
    let may_have_any_user =
        module.entry.options.iter().any(|(key, _)| key.as_deref().is_some_and(is_unresolved));
    if module.entry.module != PLAIN_MODULE || may_have_any_user || is_unresolved(login.user) {
        return LoginResult::Unknown;
    }

    let refused = |rejected_part| {
        LoginResult::Refused(LoginRefusal { rejected_part, place: module.place, key: module.key })
    };
    let Some(expected) = module.entry.option(&format!("user_{}", login.user)) else {
        return refused(RejectedLoginPart::User);
    };
    let Some(password) = login.password else { return LoginResult::Unknown };
    if is_unresolved(expected) || is_unresolved(password) {
        return LoginResult::Unknown;
    }
    if expected == password { LoginResult::Accepted } else { refused(RejectedLoginPart::Password) }
}

/// Whether `text` is partly unknown, or refers to a configuration provider or system property with `${…}`.
fn is_unresolved(text: &str) -> bool {
    text.has_hole() || text.contains("${")
}
