//! KL702: a listener's login that Kafka can read, but not use, because something is missing.
//!
//! Source: `OAuthBearerUnsecuredLoginCallbackHandler`, `OAuthBearerValidatorCallbackHandler`, `KerberosLogin.getServiceName`,
//! `Krb5LoginModule`, and real nodes of 3.9.2 and 4.1.2.

use crate::base::lookups::channels::Channel;
use crate::base::prelude::*;
use kraftlint_model::LoginModule;

const OAUTH: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
const KERBEROS: &str = "com.sun.security.auth.module.Krb5LoginModule";

/// What is missing, and what to do.
struct Lack {
    what: String,
    help: String,
    /// The releases that do not start. If there are none, nobody can log in.
    stops: VersionSet,
}

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !(node.is_broker() || node.is_controller()) {
        return;
    }
    for channel in Channel::of(node).iter().filter(|c| c.opened && c.protocol.starts_with("SASL_")) {
        let enabled = channel.setting("sasl.enabled.mechanisms").map_or("GSSAPI", |s| s.value.as_str());
        for mechanism in
            ["OAUTHBEARER", "GSSAPI"].iter().filter(|m| enabled.split(',').any(|e| e.trim() == **m))
        {
            let Some(module) = node.login_module(channel.name, mechanism) else { continue };
            let lack =
                if *mechanism == "GSSAPI" { kerberos(channel, &module) } else { oauth(channel, &module) };
            out.extend(lack.and_then(|lack| finding(channel, &module, mechanism, lack)));
        }
    }
}

/// Whether any setting, for all listeners or for this one, ends like this.
fn has(channel: &Channel<'_>, end: &str) -> bool {
    let own = channel.own_key("");
    channel
        .node
        .settings
        .iter()
        .any(|s| s.key() == end || s.key().starts_with(&own) && s.key().ends_with(end))
}

fn oauth(channel: &Channel<'_>, module: &LoginModule<'_>) -> Option<Lack> {
    let handler = channel.own_key("oauthbearer.sasl.server.callback.handler.class");
    let validates = channel.node.settings.get(&handler).and_then(|s| s.value.known_str());
    let is_kafkas =
        validates.is_some_and(|class| class.trim().ends_with(".OAuthBearerValidatorCallbackHandler"));
    if is_kafkas
        && !has(channel, "sasl.oauthbearer.jwks.endpoint.url")
        && !has(channel, "sasl.oauthbearer.jwt.validator.class")
    {
        return Some(Lack {
            what: "cannot check tokens, because sasl.oauthbearer.jwks.endpoint.url is not set".to_owned(),
            help:
                "Set sasl.oauthbearer.jwks.endpoint.url to the URL at which the identity provider publishes \
                 its keys."
                    .to_owned(),
            // Later releases only notice when a client logs in.
            stops: VersionSet::before((4, 1, 0)),
        });
    }
    let options = &module.entry.options;
    let makes_token = |key: &Option<String>| key.as_ref().is_none_or(|key| key.starts_with("unsecuredLogin"));
    if module.entry.module != OAUTH
        || options.is_empty()
        || options.iter().any(|(key, _)| makes_token(key))
        || has(channel, "sasl.login.callback.handler.class")
    {
        return None;
    }
    let handler = channel.own_key("oauthbearer.sasl.login.callback.handler.class");
    Some(Lack {
        what: "requires a token for the broker itself, which Kafka cannot create".to_owned(),
        help: format!(
            "Remove the options of the login module if only clients authenticate on this listener, or else \
             set {handler}."
        ),
        stops: VersionSet::all(),
    })
}

fn kerberos(channel: &Channel<'_>, module: &LoginModule<'_>) -> Option<Lack> {
    let is_true = |key: &str| module.entry.option(key).is_some_and(|v| v.eq_ignore_ascii_case("true"));
    if module.entry.module != KERBEROS {
        return None;
    }
    if module.entry.option("serviceName").is_none() && !has(channel, "sasl.kerberos.service.name") {
        return Some(Lack {
            what: "has no service name".to_owned(),
            help:
                "Set sasl.kerberos.service.name to the first part of the broker's principal, usually kafka."
                    .to_owned(),
            stops: VersionSet::all(),
        });
    }
    (is_true("useKeyTab") && !is_true("storeKey")).then(|| Lack {
        what: "does not store the broker's key".to_owned(),
        help: "Without the key, the broker cannot check the tickets of clients. Add storeKey=true to the login module.".to_owned(),
        stops: VersionSet::NONE,
    })
}

fn finding(channel: &Channel<'_>, module: &LoginModule<'_>, mechanism: &str, lack: Lack) -> Option<Finding> {
    let node = channel.node;
    let message = format!(
        "the JAAS configuration for {mechanism} on the listener {} of {node} {}",
        channel.name, lack.what
    );
    let result =
        if lack.stops.is_empty() { "" } else { "Kafka cannot open the listener, so it fails to start. " };
    let finding = Finding::at(Code::KL702, module.place, message)
        .label("incomplete")
        .related_value(channel.place, "the listener")
        .help(format!("{result}{}", lack.help))
        .key(module.key.unwrap_or("sasl.jaas.config"));
    if !lack.stops.is_empty() {
        return refusal(node, lack.stops, RefusedBy::Broker, finding);
    }
    Some(finding.node(node).severity(Severity::Warning).effect(Effect::Misbehaves, None))
}
