//! KL719: a client whose user may do nothing, because an authorizer is on and no file gives it any rights.
//!
//! Source: `StandardAuthorizer`: without an ACL, only super users may use a resource.

use super::node_not_authorized::{Authorizer, guard};
use crate::base::advice::assignments::SettingAssignments;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut reported = HashSet::default();
    let found = Vec::from_iter(cx.connections().iter().filter_map(|one| finding(cx, one, &mut reported)));
    if !found.is_empty() && !cx.is_in_doubt(DoubtAspect::Rights, None) {
        out.extend(found);
    }
    out.extend(cx.members().find_map(|node| without_certificates(cx, node)));
}

/// Users are named after their certificates, but a listener with TLS asks for none.
fn without_certificates(cx: &OneCluster<'_>, node: &Node) -> Option<Finding> {
    const KEY: &str = "ssl.client.auth";
    let guard = guard(node).filter(|guard| !guard.lets_in("ANONYMOUS"))?;
    let users = guard.users.filter(|users| users.value.as_str().contains("CN="))?;
    let setting_for = |name: &str| {
        let own = node.settings.get(&format!("listener.name.{}.{KEY}", name.to_lowercase()));
        own.or_else(|| node.settings.get(KEY))
    };
    let asks_none = |name: &str| {
        node.protocol_of(name) == Some("SSL")
            && setting_for(name).is_none_or(|s| s.value.known_str().map(str::trim) == Some("none"))
    };
    let listener = node.broker_listeners()?.into_iter().find(|listener| asks_none(listener.name))?;
    let message = format!(
        "every client is User:ANONYMOUS at the listener {} of {}, which requires no certificate",
        listener.name,
        node.title()
    );
    (!cx.model.is_in_doubt(node, DoubtAspect::Rights, "ANONYMOUS")).then(|| {
        Finding::at(Code::KL719, listener.entry, message)
            .label(format!("{KEY} is none"))
            .related_value(users.place(), "users are named after their certificates")
            .help(
                "The ACLs of other users do not apply there, so requests fail with \
                 TopicAuthorizationException.",
            )
            .advise(
                SettingAssignments::one(
                    node,
                    setting_for(listener.name).map_or(KEY, Setting::key),
                    "required",
                )
                .advice(),
            )
            .node(node)
            .key(KEY)
    })
}

/// One for each caller and user.
fn finding<'m>(
    cx: &OneCluster<'_>,
    connection: &ClientConnection<'m>,
    reported: &mut HashSet<(&'m str, String)>,
) -> Option<Finding> {
    let answer = connection.answering_broker()?;
    let guard: Authorizer<'_> = guard(answer.node)?;
    let protocol = answer.node.protocol_of(answer.listener.name)?;
    let own = connection.credentials(cx.model, cx.cluster);
    let (user, setting) = match protocol {
        "PLAINTEXT" => ("ANONYMOUS", None),
        "SASL_PLAINTEXT" | "SASL_SSL" => (own.user.known()?, own.user.setting()),
        _ => return None,
    };
    if guard.lets_in(user) || !reported.insert((connection.caller, user.to_owned())) {
        return None;
    }
    let grant = AdminTask::GrantRights { user: user.to_owned() };
    let name = caller_of(connection);
    let message = format!(
        "{name} connects as User:{user}, but nothing in these files grants that user any permissions"
    );
    let place = setting.map_or(connection.address, |s| s.place());
    let finding = Finding::at(Code::KL719, place, message)
        .label(if setting.is_some() { "its user" } else { "a listener without authentication" })
        .related_value(guard.authorizer.place(), "turns on authorization")
        .related_if(guard.users, "the super users")
        .help(
            "Requests fail with TopicAuthorizationException or GroupAuthorizationException, unless ACLs \
             exist already.",
        )
        .advise(KafkaTools::of(cx, answer.node).run_after("To grant the user permissions,", grant))
        .node(answer.node)
        .key(setting.map_or(connection.key, |s| s.key()));
    Some(finding)
}
