//! KL803, KL807: a client that speaks another protocol than the listener it connects to, or whose login is not accepted there.

pub(crate) mod hosted_kafka;
pub(crate) mod scram_login;
mod without_address;

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::login::{self, ConnectionCredentials, DecidedBy, LoginPart};
use kraftlint_model::network::client_connections::CallerLocation;
use kraftlint_model::{LoginRefusal, LoginResult, RejectedLoginPart, SaslLogin};

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    let mut places = HashSet::default();
    for connection in cx.connections() {
        let Some(answer) = connection.answering_broker() else { continue };
        let (node, listener) = (answer.node, answer.listener.name);
        let own = connection.credentials(cx.model, cx.cluster);
        let found = protocol(cx, connection, &own, node, listener)
            .or_else(|| login(connection, &own, node, listener));
        // The producers and consumers of a Connect worker have logins of their own.
        let found = found.or_else(|| {
            let mut inner = connection.program_connections(cx.model).filter(|(n, link)| {
                link.facts.component.is_some()
                    && !n.settings.iter().any(|s| s.key().ends_with("er.bootstrap.servers"))
            });
            let finding = inner.find_map(|(worker, link)| {
                let credentials = worker.credentials_of(&link);
                credentials.user.known()?;
                login(connection, &credentials, node, listener)
            })?;
            Some(finding.severity(Severity::Warning))
        });
        let Some(finding) = found else { continue };

        // Several tools may share one file.
        if !places.insert(finding.primary.span) && connection.tool.is_some_and(|tool| tool.settings.is_some())
        {
            continue;
        }

        // A list of servers leads to the same listener several times.
        if !seen.insert((connection.caller, connection.key)) {
            continue;
        }

        // An application is a client both as its file and as its container.
        if connection.client.is_none_or(|client| client.process.is_none()) && is_in_container(cx, connection)
        {
            continue;
        }

        let finding = finding.related_value(answer.listener.entry, "the listener on that port");
        out.push(if own.is_guessed { finding.severity(Severity::Warning) } else { finding });
    }
    out.extend(without_address::check(cx, |connection| wrong_user(cx, connection)));
}

/// Another mechanism would rather suggest that the client is for another cluster.
fn wrong_user(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    let answer = connection.answering_broker()?;
    let own = connection.credentials(cx.model, cx.cluster);
    let finding = login(connection, &own, answer.node, answer.listener.name)?;
    let finding = finding.related_value(answer.listener.entry, "the listener with the client's protocol");
    (finding.code == Code::KL807).then_some(finding)
}

/// Does a container ask the same address, from the same place?
fn is_in_container(cx: &OneCluster<'_>, own: &ClientConnection<'_>) -> bool {
    let is_same = |other: &&ClientConnection<'_>| {
        other.address.span() == own.address.span() && other.client.is_some_and(|c| c.process.is_some())
    };
    let speaks = |other: &ClientConnection<'_>| {
        other.credentials(cx.model, cx.cluster).protocol.known().map(str::to_owned)
    };
    own.client.is_some() && cx.connections().iter().filter(is_same).any(|other| speaks(other) == speaks(own))
}

fn protocol(
    cx: &OneCluster<'_>,
    connection: &ClientConnection<'_>,
    own: &ConnectionCredentials<'_>,
    node: &Node,
    listener: &str,
) -> Option<Finding> {
    let (speaks, wanted) = (own.protocol.known()?.to_uppercase(), node.protocol_of(listener)?);
    if speaks == wanted {
        return None;
    }
    let name = caller_of(connection);
    // The check of Strimzi's resources reports this, and points to the listener there.
    if cx
        .model
        .strimzi_cluster(node)
        .is_some_and(|cluster| cluster.has_bootstrap_address(connection.address.as_str()))
        && matches!(
            connection.location,
            kraftlint_model::network::client_connections::CallerLocation::Container(_)
        )
    {
        return None;
    }
    let message = format!(
        "{name} uses {speaks} to connect to {}, but the listener {listener} of {} expects {wanted}",
        connection.address,
        node.title()
    );
    let label = match own.protocol.setting() {
        Some(setting) if setting.key().ends_with(".insecure") => {
            "turns TLS off; `insecure_skip_verify` only skips certificate verification".to_owned()
        }
        Some(_) => "sets the client's protocol".to_owned(),
        None => format!("{name} uses {speaks} by default"),
    };
    let finding = at(Code::KL803, connection, &own.protocol, message).label(label).related_if(
        node.protocols().and_then(|(_, map)| map.get(listener)).map(|mapping| mapping.entry),
        "the listener's protocol",
    );
    let how = connection.call().map_or(String::new(), |call| match &call.file {
        Some(file) => format!(" with security.protocol in {file}"),
        None if !call.properties.is_empty() && !call.has_no_settings => " with security.protocol".to_owned(),
        None => format!(" with a properties file passed to {}", call.file_option),
    });
    let is_in_file =
        own.protocol.setting().is_some_and(|s| s.place().span().file != connection.address.span().file);
    let switches = switches(cx, connection, is_in_file, &speaks, wanted).unwrap_or_default();
    Some(finding.help(format!(
        "Switch the client to {wanted}{how}{switches}, or connect to a listener that uses {speaks}. The \
         broker closes every connection that uses the wrong protocol."
    )))
}

/// The settings with which a known program chooses its protocol, as a part of the advice.
fn switches(
    cx: &OneCluster<'_>,
    connection: &ClientConnection<'_>,
    is_in_file: bool,
    speaks: &str,
    wanted: &str,
) -> Option<String> {
    let client = connection.client?;
    if speaks == "PLAINTEXT"
        && client.auth_settings.iter().any(|s| s.name.as_str().ends_with("Net.SASL.User"))
    {
        return Some(" (sarama only authenticates if Net.SASL.Enable is true)".to_owned());
    }
    let program = cx.model.neighbour_of(client.process?)?;
    let link =
        program.connections().find(|link| link.servers.value.span().contains(connection.address.span()))?;
    let differs = |part: &str| speaks.contains(part) != wanted.contains(part);
    let keys = match &link.facts.login {
        login::LoginKeys::Kafka(prefixes) => {
            // The finding points to the line of the file, and no variable has to change.
            if is_in_file {
                return None;
            }

            let prefix = prefixes.iter().find(|prefix| **prefix != login::TOP_LEVEL)?;
            vec![format!("{prefix}security.protocol")]
        }
        login::LoginKeys::Own(own) => {
            let needed = [(own.sasl_switch, "SASL"), (own.tls_switch, "SSL")]
                .into_iter()
                .filter(|(_, part)| differs(part));
            needed.map(|(key, _)| key.map(str::to_owned)).collect::<Option<_>>()?
        }
        login::LoginKeys::Opaque(_) => return None,
    };
    let names: Vec<String> = keys
        .iter()
        .map(|key| program.key_spelled_like(link.servers, &format!("{}{key}", link.key_prefix)))
        .collect();
    Some(format!(" with {}", join_names(&names)))
}

fn login(
    connection: &ClientConnection<'_>,
    own: &ConnectionCredentials<'_>,
    node: &Node,
    listener: &str,
) -> Option<Finding> {
    if !node.protocol_of(listener)?.starts_with("SASL") {
        return None;
    }

    let mechanism = own.mechanism.known()?;
    let user = own.user.known();
    let login = SaslLogin { mechanism, user: user.unwrap_or_default(), password: own.password.known() };
    let LoginResult::Refused(LoginRefusal { rejected_part: why, place, .. }) =
        node.check_login(listener, &login)
    else {
        return None;
    };
    let (name, broker) = (caller_of(connection), node.title());
    Some(match why {
        RejectedLoginPart::Mechanism(enabled) => {
            let all = join_names(&enabled);
            let message = format!(
                "{name} authenticates with {mechanism}, but the listener {listener} of {broker} only \
                 accepts {all}"
            );
            let label = match own.mechanism.setting() {
                Some(_) => "not enabled on the broker".to_owned(),
                None => format!("{name} uses {mechanism} by default"),
            };
            at(Code::KL803, connection, &own.mechanism, message)
                .label(label)
                .related_value(place, "the enabled mechanisms")
                .help(format!(
                    "Authentication fails (UnsupportedSaslMechanismException). Switch the client to {all}, \
                     or add {mechanism} to sasl.enabled.mechanisms."
                ))
        }
        RejectedLoginPart::User | RejectedLoginPart::Password => {
            let user = user?;
            let is_unknown = matches!(why, RejectedLoginPart::User);
            let message = match is_unknown {
                true => {
                    format!("{name} authenticates to {broker} as {user}, but that user does not exist there")
                }
                false => format!("{name} authenticates to {broker} as {user}, but with the wrong password"),
            };
            let is_brokers =
                || node.outgoing_credentials(listener, mechanism).is_some_and(|own| own.user == user);
            let advice = match (is_unknown, node.has_bitnami_users(listener)) {
                (true, true) => {
                    format!(
                        "Add {user} to KAFKA_CLIENT_USERS, and the client's password to KAFKA_CLIENT_PASSWORDS."
                    )
                }
                (true, false) => format!(
                    "Add user_{user}=\"…\" with the client's password to the login module of the listener."
                ),
                (false, true) => format!(
                    "The client's password must be the one in {}.",
                    if is_brokers() { "KAFKA_INTER_BROKER_PASSWORD" } else { "KAFKA_CLIENT_PASSWORDS" }
                ),
                (false, false) => format!(
                    "The client's password must be the same as in user_{user} of the listener's login module."
                ),
            };
            at(Code::KL807, connection, &own.user, message)
                .label("the client's user")
                .related_value(place, "the users of the listener")
                .help(format!("Authentication fails (SaslAuthenticationException). {advice}"))
        }
    })
}

/// At the client's own setting, or else at the address that it asks.
fn at(
    code: Code,
    connection: &ClientConnection<'_>,
    own: &LoginPart<DecidedBy<'_>>,
    message: String,
) -> Finding {
    // A login that lacks a part is where that part belongs.
    let setting = own.setting().or_else(|| connection.client?.auth_settings.iter().next());
    let finding = Finding::at(code, setting.map_or(connection.address, |s| s.place()), message);
    let finding = finding.key(setting.map_or(connection.key, |s| s.key()));
    // A file may be used in another place than its address suggests.
    let is_certain = matches!(connection.location, CallerLocation::Container(_))
        || !address::is_loopback(address::host_of(connection.address.as_str()));
    finding.severity(if is_certain { Severity::Error } else { Severity::Warning })
}
