//! KL705, KL719: users without the rights that they are meant to have, in a cluster that Strimzi runs.
//!
//! Source: Strimzi's documentation, "Authorization": it applies to all listeners.

use super::resources::{all, clusters};
use crate::base::prelude::*;
use kraftlint_model::{StrimziCluster, StrimziListener};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for cluster in clusters(cx) {
        if cluster.is_patched {
            continue;
        }

        let kind = cluster.authorization.as_ref().filter(|kind| kind.as_str() == "simple");
        let (Some(kind), Some(listeners)) = (kind, cluster.listeners.as_deref()) else { continue };
        let found = [without_certificates(cluster, listeners), anonymous(cx, cluster, listeners, kind)];
        for finding in found.into_iter().flatten() {
            out.push(cx.about(cx.model.node(cluster.node), finding));
        }
    }
}

/// All super users have the names of certificates, but users log in with SCRAM.
fn without_certificates(cluster: &StrimziCluster, listeners: &[StrimziListener]) -> Option<Finding> {
    let mut logins = listeners.iter().filter_map(|listener| listener.authentication.as_ref());
    let login = logins.clone().next()?;
    if logins.any(|kind| kind.as_str() != "scram-sha-512") {
        return None;
    }

    let user = cluster.super_users.first()?;
    if !cluster.super_users.iter().all(|user| user.as_str().starts_with("CN=")) {
        return None;
    }

    let name = user.known_str()?.strip_prefix("CN=").filter(|name| !name.contains(','))?;
    let message = format!(
        "the super user CN={name} is the name of a certificate, but no listener of {} requires one",
        cluster.name
    );
    let finding = Finding::at(Code::KL705, user.slice(), message)
        .label("nobody has this name")
        .related_text(login, "users authenticate with a password")
        .help(format!("This user has no special rights. With SCRAM, the name has no prefix: write {name}."))
        .key("super.users");
    Some(finding)
}

/// A program asks a listener without authentication, where it may do nothing.
fn anonymous(
    cx: &WholeRun<'_>,
    cluster: &StrimziCluster,
    listeners: &[StrimziListener],
    kind: &Text,
) -> Option<Finding> {
    let mut clients = cluster.clients.iter().filter(|client| {
        // KL803 reports those that try to log in.
        client.is_bootstrap
            && cluster.has_bootstrap_address(client.address.as_str())
            && client.resource.as_ref().is_none_or(|own| own.authentication.is_none())
    });
    let (client, listener) = clients.find_map(|client| {
        let listener = listeners
            .iter()
            .find(|l| l.number == client.port && l.is_internal() && l.authentication.is_none())?;
        Some((client, listener))
    })?;
    // Another environment may have a cluster with this name.
    let is_only = clusters(cx).filter(|other| other.name.as_str() == cluster.name.as_str()).count() == 1;
    let mut users =
        cluster.super_users.iter().chain(all(cx, |strimzi| &strimzi.topics_and_users).map(|user| &user.name));
    let has_rights = users.any(|user| user.as_str().ends_with("ANONYMOUS"))
        || cluster.config.iter().any(|(key, _)| key.as_str() == "allow.everyone.if.no.acl.found");
    if !is_only || has_rights {
        return None;
    }
    let message = format!(
        "clients on port {} of {} are treated as the user ANONYMOUS, who has no permissions",
        client.port, client.cluster
    );
    let finding = Finding::at(Code::KL719, client.address.slice(), message)
        .severity(Severity::Warning)
        .label("does not authenticate here")
        .related_text(&listener.port, "a listener without authentication")
        .related_text(kind, "applies to all listeners")
        .help(
            "The brokers deny every request (TopicAuthorizationException). Use a listener with \
                 authentication, and give the client a KafkaUser with ACLs.",
        )
        .key("authorization");
    Some(finding)
}
