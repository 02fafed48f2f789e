//! Authentication with a user name and password: which credentials a listener accepts, and which a node presents to other nodes.
//!
//! Source: `JaasContext.loadServerContext`, `PlainServerCallbackHandler`, `ChannelBuilders` (3.0 … 4.4). For each mechanism of a
//! listener, the setting for that listener and mechanism applies, or else the JAAS file of the JVM. With PLAIN, the users are options:
//! `user_alice="…"`. With SCRAM they are in the cluster's metadata, which no file shows.

use super::node::Node;
use kraftlint_knowledge::image::{self, Family, SaslListenerPurpose};
use kraftlint_knowledge::kafka::jaas::{self, JaasEntry};
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_reading::text::{Holes as _, Slice, Slices};

const PLAIN_MODULE: &str = "org.apache.kafka.common.security.plain.PlainLoginModule";
const ENABLED: &str = "sasl.enabled.mechanisms";

/// What somebody shows to a listener with SASL.
#[derive(Debug, Clone, Copy)]
pub struct SaslLogin<'l> {
    /// The mechanism: `PLAIN`.
    pub mechanism: &'l str,
    /// The user name.
    pub user: &'l str,
    /// The password, if it is known.
    pub password: Option<&'l str>,
}

/// What a listener does with a login.
#[derive(Debug, Clone)]
pub enum LoginResult<'n> {
    /// It lets the user in.
    Accepted,
    /// It does not.
    Refused(LoginRefusal<'n>),
    /// The files do not show it.
    Unknown,
}

/// Why a listener refuses a login.
#[derive(Debug, Clone)]
pub struct LoginRefusal<'n> {
    /// What does not fit.
    pub why: RejectedLoginPart,
    /// Where the listener's side is set.
    pub place: Slice<'n>,
    /// The key that sets it; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

/// The part of a login that a listener does not accept.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RejectedLoginPart {
    /// The mechanism is not among these, the enabled ones.
    Mechanism(Vec<String>),
    /// There is no such user.
    User,
    /// The user has another password.
    Password,
}

/// The login module of a listener for one mechanism, with its users.
#[derive(Debug)]
pub struct LoginModule<'n> {
    /// The class and its options.
    pub entry: JaasEntry,
    /// Where it is set.
    pub place: Slice<'n>,
    /// The key that sets it; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

/// The login that a node brings to others on a listener.
#[derive(Debug)]
pub struct OwnLogin<'n> {
    /// The user name.
    pub user: String,
    /// The password.
    pub password: Option<String>,
    /// Where it is set.
    pub place: Slice<'n>,
    /// The key that sets it; `None` for a JAAS file.
    pub key: Option<&'n str>,
}

/// Whether a part is unknown, or comes from a configuration provider or system property.
fn is_open(text: &str) -> bool {
    text.has_hole() || text.contains("${")
}

impl Node {
    /// The security protocol of a listener (upper case), if it is known. Kafka maps the controller listeners to PLAINTEXT if nothing
    /// is mapped and no listener is called after a secure protocol (`KafkaConfig.effectiveListenerSecurityProtocolMap`).
    pub fn protocol_of(&self, listener: &str) -> Option<&'static str> {
        let known = |name: &str| PROTOCOLS.into_iter().find(|p| p.eq_ignore_ascii_case(name));
        if let Some((_, map)) = self.protocols() {
            return known(map.get(listener)?.protocol.known()?);
        }
        if self.may_have_more() {
            return None;
        }
        if let Some(protocol) = known(listener) {
            return Some(protocol);
        }
        let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
        let opened = self.listeners().map(|(_, listeners)| listeners).unwrap_or_default();
        let is_secure = |name: &str| known(name).is_some_and(|p| p != "PLAINTEXT");
        let plain = !names.iter().any(|n| is_secure(n.as_str())) && !opened.names().any(is_secure);
        let is_controllers = names.iter().any(|n| n.as_str().eq_ignore_ascii_case(listener));
        (plain && is_controllers).then_some("PLAINTEXT")
    }

    /// The setting that makes a listener require client certificates, if any. The listener must use SSL.
    pub fn requires_certificate(&self, listener: &str) -> Option<&Setting> {
        let own = format!("listener.name.{}.ssl.client.auth", listener.to_lowercase());
        let setting = self.settings.get(&own).or_else(|| self.settings.get("ssl.client.auth"))?;
        (setting.value.known()?.trim() == "required").then_some(setting)
    }

    /// The setting with the SASL mechanisms of a listener: its own, or else that of the node.
    pub fn enabled_mechanisms(&self, listener: &str) -> Option<&Setting> {
        let own = format!("listener.name.{}.{ENABLED}", listener.to_lowercase());
        self.settings.get(&own).or_else(|| self.settings.get(ENABLED))
    }

    /// Whether the listener (upper case) accepts these credentials. The listener must use SASL.
    pub fn answer(&self, listener: &str, login: &SaslLogin<'_>) -> LoginResult<'_> {
        if self.may_have_more() {
            return LoginResult::Unknown;
        }
        let own = |key: &str| self.settings.get(&format!("listener.name.{}.{key}", listener.to_lowercase()));
        if let Some(enabled) = self.enabled_mechanisms(listener) {
            if enabled.value.known().is_none_or(|v| v.contains("${")) {
                return LoginResult::Unknown;
            }
            let all: Vec<&str> = list::filled(enabled.value.slice()).map(Slice::as_str).collect();
            if !all.contains(&login.mechanism) {
                let why = RejectedLoginPart::Mechanism(all.into_iter().map(str::to_owned).collect());
                return LoginResult::Refused(LoginRefusal {
                    why,
                    place: enabled.place(),
                    key: Some(enabled.key()),
                });
            }
        }
        let handler = format!("{}.sasl.server.callback.handler.class", login.mechanism.to_lowercase());
        if login.mechanism != "PLAIN" || own(&handler).is_some() {
            return LoginResult::Unknown;
        }
        let Some(module) = self.module(listener, login.mechanism) else { return LoginResult::Unknown };
        let any_user = module.entry.options.iter().any(|(key, _)| key.as_deref().is_some_and(is_open));
        if module.entry.module != PLAIN_MODULE || any_user || is_open(login.user) {
            return LoginResult::Unknown;
        }
        let why = match (module.entry.option(&format!("user_{}", login.user)), login.password) {
            (None, _) => RejectedLoginPart::User,
            (Some(known), Some(password)) if is_open(known) || is_open(password) => {
                return LoginResult::Unknown;
            }
            (Some(known), Some(password)) if known == password => return LoginResult::Accepted,
            (Some(_), Some(_)) => RejectedLoginPart::Password,
            (Some(_), None) => return LoginResult::Unknown,
        };
        LoginResult::Refused(LoginRefusal { why, place: module.place, key: module.key })
    }

    /// The PLAIN login module of a listener (upper case), if it defines no users, so that nobody can authenticate.
    pub fn module_without_users(&self, listener: &str) -> Option<LoginModule<'_>> {
        let handler =
            format!("listener.name.{}.plain.sasl.server.callback.handler.class", listener.to_lowercase());
        let may_be_user =
            |key: &Option<String>| key.as_ref().is_none_or(|key| key.starts_with("user_") || is_open(key));
        self.module(listener, "PLAIN").filter(|module| {
            !self.may_have_more()
                && self.settings.get(&handler).is_none()
                && module.entry.module == PLAIN_MODULE
                && !module.entry.options.iter().any(|(key, _)| may_be_user(key))
        })
    }

    /// The user and password that the node presents to other nodes on a listener (upper case), if they are known.
    pub fn own_login(&self, listener: &str, mechanism: &str) -> Option<OwnLogin<'_>> {
        let LoginModule { entry, place, key } = self.module(listener, mechanism)?;
        let is_kafkas = entry.module == PLAIN_MODULE || entry.module.ends_with(".scram.ScramLoginModule");
        let user = entry.option("username").filter(|user| is_kafkas && !is_open(user))?.to_owned();
        Some(OwnLogin { user, password: entry.option("password").map(str::to_owned), place, key })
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

    /// Do Bitnami's scripts write the users of this listener, from variables such as `KAFKA_CLIENT_USERS`?
    pub fn has_bitnami_users(&self, listener: &str) -> bool {
        let key = || format!("listener.name.{}.plain.sasl.jaas.config", listener.to_lowercase());
        self.image.family() == Family::Bitnami
            && self.settings.get(&key()).is_some_and(|setting| setting.value.slice().is_all_hole())
    }

    /// The PLAIN login module that Bitnami's scripts generate for a listener.
    fn bitnami_module<'n>(&'n self, listener: &str, setting: &'n Setting) -> Option<LoginModule<'n>> {
        let is_controllers =
            |names: Slices<'_>| names.iter().any(|n| n.as_str().eq_ignore_ascii_case(listener));
        let (purpose, users) = if self.inter_broker()?.name().eq_ignore_ascii_case(listener) {
            (SaslListenerPurpose::Brokers, "KAFKA_CLIENT_USERS")
        } else if self.controller_names().is_some_and(|(_, names)| is_controllers(names)) {
            (SaslListenerPurpose::Controllers, "KAFKA_CONTROLLER_USER")
        } else {
            (SaslListenerPurpose::Clients, "KAFKA_CLIENT_USERS")
        };
        self.entry.as_ref().filter(|entry| entry.complete)?;
        let entry =
            image::login_module(purpose, |name| self.variable(name).map(|(_, value)| value.as_str()))?;
        let place = self.variable(users).map_or(setting.place(), |(_, value)| value.slice());
        Some(LoginModule { entry, place, key: Some(setting.key()) })
    }

    /// The login module of a listener for a mechanism, if it is known.
    pub fn module(&self, listener: &str, mechanism: &str) -> Option<LoginModule<'_>> {
        let (listener, mechanism) = (listener.to_lowercase(), mechanism.to_lowercase());
        if let Some(setting) =
            self.settings.get(&format!("listener.name.{listener}.{mechanism}.sasl.jaas.config"))
        {
            if mechanism == "plain" && self.has_bitnami_users(&listener) {
                return self.bitnami_module(&listener, setting);
            }
            // In an unknown part there may be any option, unless it is inside quotes.
            let entry = jaas::parse(setting.value.as_str()).ok()?;
            return Some(LoginModule { entry, place: setting.place(), key: Some(setting.key()) });
        }
        let file = self.jaas.as_deref()?;
        let section = file.section(&listener)?;
        // Several modules in a section: one for each mechanism.
        let module = match mechanism.as_str() {
            "plain" => ".PlainLoginModule",
            "gssapi" => ".Krb5LoginModule",
            "oauthbearer" => ".OAuthBearerLoginModule",
            _ => ".ScramLoginModule",
        };
        let entry = section.entries.iter().find(|e| e.module.ends_with(module))?.clone();
        let place = file.text().slice().range(section.at..section.at + section.name.len());
        Some(LoginModule { entry, place, key: None })
    }
}
