//! `security.protocol`, the SASL mechanism and `sasl.jaas.config`: a constructor logs in before it connects.

use super::{ALL, Answer, At, Check, Fault, Known, Unknown, fault_if, unsecured};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::class::{self, ClassLookup};
use kraftlint_knowledge::kafka::jaas::{self, JaasEntry};

pub(super) const CHECKS: &[Check] = &[
    Check {
        code: Code::KL505,
        keys: &["security.protocol"],
        clients: ALL,
        ask: |at| {
            // `ConfigDef` only validates this from 3.3 on.
            let known = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];
            let word = at.text("security.protocol")?;
            let wrong =
                !at.since((3, 3, 0)) && word.is_some_and(|w| !known.contains(&w.to_uppercase().as_str()));
            fault_if(
                wrong,
                "the value of security.protocol must be one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
            )
        },
        help: "Use one of these four values.",
    },
    Check {
        code: Code::KL804,
        keys: &["sasl.mechanism", "security.protocol"],
        clients: ALL,
        ask: |at| {
            let empty = at.since((3, 3, 0)) && at.text("sasl.mechanism")? == Some("");
            fault_if(is_asked(at)? && empty, "sasl.mechanism is empty, though security.protocol needs SASL")
        },
        help: "Set the mechanism that the listener accepts: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER \
             or GSSAPI.",
    },
    Check {
        code: Code::KL804,
        keys: &["sasl.jaas.config", "security.protocol", "sasl.mechanism"],
        clients: ALL,
        ask: login,
        help: "Write one login module: \
             sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
             username=\"…\" password=\"…\"; with the semicolon (for SCRAM \
             org.apache.kafka.common.security.scram.ScramLoginModule). This is not needed if the client is \
             started with -Djava.security.auth.login.config.",
    },
];

fn is_asked(at: &At<'_>) -> Known<bool> {
    Ok(at.is("security.protocol", "SASL_PLAINTEXT")? || at.is("security.protocol", "SASL_SSL")?)
}

/// Does the constructor log in by SASL?
pub(super) fn is_used(at: &At<'_>) -> Known<bool> {
    Ok(at.connects()? && is_asked(at)?)
}

const OAUTHBEARER: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";

fn login<'c>(at: &At<'c>) -> Answer<'c> {
    if !is_used(at)? {
        return Ok(None);
    }
    let Some(setting) = at.setting("sasl.jaas.config") else {
        if at.inside && !at.client.has_all_security_settings {
            return Err(Unknown);
        }
        // The program may get its login from a JAAS file of the JVM.
        let message = "security.protocol needs SASL, but sasl.jaas.config provides no credentials";
        return Ok(Some(Fault { severity: Severity::Warning, ..Fault::new(message) }));
    };
    let text = at.read(setting.value.as_str())?;
    let place: Slice<'c> = setting.value.slice().trim();
    let entry = match jaas::parse(text) {
        Ok(entry) => entry,
        Err(fault) => return Ok(Some(Fault::at(place, format!("sasl.jaas.config {fault}")))),
    };
    let fault = |message: &'static str| Ok(Some(Fault::at(place, message)));
    let is_disallowed = match entry.module.trim() {
        "com.sun.security.auth.module.JndiLoginModule" => at.since((3, 4, 0)),
        "com.sun.security.auth.module.LdapLoginModule" => at.since((3, 9, 1)),
        _ => false,
    };
    if is_disallowed {
        return fault("sasl.jaas.config names a login module that Kafka does not allow");
    }
    let module = at.class(&entry.module, "login-module");
    if !matches!(module, ClassLookup::Usable | ClassLookup::Unknown) {
        return match class::intended_class(entry.module.trim()) {
            Some(meant) => Ok(Some(Fault::at(
                place,
                format!("sasl.jaas.config names a login module that does not exist; {meant} does"),
            ))),
            None => fault("sasl.jaas.config names a login module that does not exist"),
        };
    }
    // Kafka checks the handlers first, then the module.
    match handlers(at, &entry)? {
        Some(message) => fault(message),
        None if module == ClassLookup::Unknown => Err(Unknown),
        None => Ok(None),
    }
}

/// Why a login with Kafka's own classes refuses the mechanism and the module, if it does.
fn handlers(at: &At<'_>, entry: &JaasEntry) -> Known<Option<&'static str>> {
    let mechanism = at.text("sasl.mechanism")?.unwrap_or("");
    let [login, login_handler, client_handler] = match mechanism {
        "GSSAPI" => ["KerberosLogin", "DefaultLoginCallbackHandler", "KerberosClientCallbackHandler"],
        "OAUTHBEARER" => {
            ["OAuthBearerRefreshingLogin", UNSECURED_LOGIN, "OAuthBearerSaslClientCallbackHandler"]
        }
        _ => ["DefaultLogin", "DefaultLoginCallbackHandler", "SaslClientCallbackHandler"],
    };
    let login = chosen(at, "sasl.login.class", "login", login)?;
    let handler = "callback-handler";
    let login_handler = chosen(at, "sasl.login.callback.handler.class", handler, login_handler)?;
    let client_handler = chosen(at, "sasl.client.callback.handler.class", handler, client_handler)?;
    for handler in [client_handler, login_handler] {
        let validates = handler == "OAuthBearerValidatorCallbackHandler";
        // In these releases it checks nothing until it gets a token, and a client never gets one.
        let asked = ["sasl.oauthbearer.jwks.endpoint.url", "sasl.oauthbearer.jwt.validator.class"];
        let unchecked =
            VersionSet::between((4, 1, 0), (4, 2, 2)).or(VersionSet::between((4, 3, 0), (4, 3, 1)));
        let careless = validates && at.is_in(unchecked);
        if careless && asked.iter().all(|key| at.setting(key).is_none()) {
            continue;
        }
        let wanted = match handler {
            "KerberosClientCallbackHandler" => "GSSAPI",
            _ if handler.starts_with("OAuthBearer") => "OAUTHBEARER",
            _ => mechanism,
        };
        if wanted != mechanism {
            return Ok(Some("the callback handler does not support this sasl.mechanism"));
        }
        if validates || handler == "OAuthBearerLoginCallbackHandler" {
            return endpoint(at, entry, validates);
        }
    }
    if login == "KerberosLogin" {
        let (here, there) = (at.text("sasl.kerberos.service.name")?, entry.option("serviceName"));
        match (here, there) {
            (None, None) => return Ok(Some("Kerberos needs sasl.kerberos.service.name")),
            (Some(here), Some(there)) if here != there => {
                return Ok(Some("sasl.kerberos.service.name differs from serviceName in sasl.jaas.config"));
            }
            _ => {}
        }
    }
    if entry.module != OAUTHBEARER {
        return Ok(None);
    }
    if at.inside
        && !at.client.has_all_security_settings
        && !at.is_written("sasl.login.callback.handler.class")
    {
        return Err(Unknown);
    }
    if login_handler != UNSECURED_LOGIN {
        return Ok(Some("the login module of OAUTHBEARER gets no token from this callback handler"));
    }
    Ok(unsecured::is_refused(at, entry)?
        .then_some("the options of the login module do not produce an unsecured token"))
}

/// Checks the settings of the handlers that call an endpoint. Its answer is unknown here.
fn endpoint(at: &At<'_>, entry: &JaasEntry, validates: bool) -> Known<Option<&'static str>> {
    let [key, own] = if validates {
        ["sasl.oauthbearer.jwks.endpoint.url", "sasl.oauthbearer.jwt.validator.class"]
    } else {
        ["sasl.oauthbearer.token.endpoint.url", "sasl.oauthbearer.jwt.retriever.class"]
    };
    if at.setting(own).is_some() {
        return Err(Unknown);
    }
    let Some(url) = at.text(key)? else {
        return Ok(Some("the callback handler has no endpoint: sasl.oauthbearer.….endpoint.url"));
    };
    if !url.contains(':') {
        return Ok(Some("the endpoint of the callback handler is not a URL"));
    }
    // A file with the key of a later release is for that release, if the client may run it.
    let is_meant = |key: &str| {
        at.is_written(key) && catalog::known_in(ConfigScope::Consumer, key) & at.client.releases().bits() != 0
    };
    let says = |option, key| entry.option(option).is_some() || is_meant(key);
    let known = says("clientId", "sasl.oauthbearer.client.credentials.client.id")
        && says("clientSecret", "sasl.oauthbearer.client.credentials.client.secret");
    // A signed assertion takes the place of the secret.
    let has_assertion =
        ["sasl.oauthbearer.assertion.file", "sasl.oauthbearer.assertion.claim.iss"].into_iter().any(is_meant);
    if !validates && !known && !has_assertion && url.starts_with("http") {
        return Ok(Some("the callback handler has no clientId and clientSecret for the token endpoint"));
    }
    Err(Unknown)
}

const UNSECURED_LOGIN: &str = "OAuthBearerUnsecuredLoginCallbackHandler";

/// The simple name of the class that a key sets, or of Kafka's default. Custom classes are unknown.
fn chosen<'c>(at: &At<'c>, key: &str, kind: &str, otherwise: &'c str) -> Known<&'c str> {
    match at.setting(key) {
        None => Ok(otherwise),
        Some(_) => {
            let name = at.text(key)?.unwrap_or("");
            match at.class(name, kind) {
                ClassLookup::Usable => Ok(name.rsplit(['.', '$']).next().unwrap_or(name)),
                _ => Err(Unknown),
            }
        }
    }
}
