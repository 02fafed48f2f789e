//! KL711: nodes with an authorizer that does not let the other nodes of the cluster in.
//!
//! Source: `ControllerApis`, `KafkaApis`, `StandardAuthorizer`, `DefaultKafkaPrincipalBuilder`, and booted clusters of 3.6.2 and 4.3.1.

use super::authorizer::standard_authorizer;
use super::invalid_super_users::{commas, joined_users};
use super::majority::by_count;
use crate::base::advice::authorization::add_super_user;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::{placeholder, principal};

const SUPER: &str = "super.users";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if !cx.members().any(|n| standard_authorizer(n).is_some()) {
        return;
    }
    let mut reported: Vec<String> = Vec::new();
    for side in [CalledRole::Controllers, CalledRole::Brokers] {
        let calls = cx.calls(side);
        let guarded = calls
            .iter()
            .filter(|c| c.is_answered() && shows_rights(cx, c.node))
            .filter_map(|c| Some((c, at_start(c.node)?)));
        let guarded = guarded
            .filter(|(c, guard)| !guard.is_open || side == CalledRole::Controllers && needs_votes(c.node));
        for (server, guard) in
            by_count(guarded, |(_, guard)| (guard.is_open, guard.users.map(|s| s.value.as_str())))
        {
            let is_early = |call: &NodeCall<'_>| call.node.is_controller() && call.node != server.node;
            // Voters whose files are not here have no login either.
            let is_anonymous =
                side == CalledRole::Controllers && server.protocol == "PLAINTEXT" && needs_votes(server.node);
            let found = calls
                .iter()
                .filter(|c| (!guard.is_open || is_early(c)) && c.reaches(cx.model, server))
                .chain(is_anonymous.then_some(server))
                .find_map(|call| {
                    let user = user_of(call, server.node)?;
                    (!guard.lets_in(&user) && !reported.contains(&user)).then_some((call, user))
                });
            if let Some((call, user)) = found {
                let found = finding(call, server, &guard, &user);
                let found = cause(&found, server.node, &guard, &user).unwrap_or(found);
                out.push(if server.node.is_complete() { found } else { found.severity(Severity::Warning) });
                reported.push(user);
            }
        }
    }
}

/// A template or a pod may get more settings, but hardly these, unless some file has them.
fn shows_rights(cx: &OneCluster<'_>, node: &Node) -> bool {
    let is_unseen = |key: &str| {
        node.settings.get(key).is_none() && cx.model.is_in_doubt(node, DoubtAspect::Settings, key)
    };
    node.is_complete()
        || node.settings.get(SUPER).is_some()
            && !cx.model.is_in_doubt(node, DoubtAspect::Settings, SUPER)
            && ![
                "allow.everyone.if.no.acl.found",
                "principal.builder.class",
                "ssl.client.auth",
                "ssl.principal.mapping.rules",
            ]
            .into_iter()
            .any(is_unseen)
}

/// An authorizer with its super users.
pub(crate) struct Authorizer<'n> {
    pub(super) authorizer: &'n Setting,
    pub(super) users: Option<&'n Setting>,
    /// Once it has read the ACLs, it may let everybody in.
    is_open: bool,
}

/// A user in a certificate that is not here. Without mapping rules, its name is the whole subject.
const SUBJECT: &str = "<subject>";

impl Authorizer<'_> {
    pub(crate) fn lets_in(&self, name: &str) -> bool {
        self.users.is_some_and(|users| match name {
            SUBJECT => users.value.as_str().contains('='),
            _ => principal::is_super_user(name, &users.value),
        })
    }
}

/// The authorizer of a node. `None` if it may let everybody in.
pub(crate) fn guard(node: &Node) -> Option<Authorizer<'_>> {
    at_start(node).filter(|guard| !guard.is_open && node.is_complete())
}

/// Does a controller need other voters before it can read the ACLs?
fn needs_votes(node: &Node) -> bool {
    node.voters().is_some_and(|(_, voters)| voters.iter().nth(1).is_some())
}

/// The authorizer of a node until it has read the ACLs, when it lets in only super users.
fn at_start(node: &Node) -> Option<Authorizer<'_>> {
    let authorizer = standard_authorizer(node)?;
    let is_open = match node.lookup("allow.everyone.if.no.acl.found") {
        SettingLookup::Set(setting) => {
            setting.value.known_str().is_none_or(|v| v.trim().eq_ignore_ascii_case("true"))
        }
        _ => false,
    };
    if node.settings.iter().any(|s| s.key().ends_with("principal.builder.class")) {
        return None;
    }
    let users = node.settings.get(SUPER);
    let is_known = users.is_none_or(|s| {
        s.value.known_str().is_some_and(|v| !v.contains("${") && !placeholder::is_redacted(v))
    });
    is_known.then_some(Authorizer { authorizer, users, is_open })
}

/// The user that `server` sees when the call arrives.
pub(crate) fn user_of(call: &NodeCall<'_>, server: &Node) -> Option<String> {
    match call.protocol {
        "PLAINTEXT" => Some("ANONYMOUS".to_owned()),
        // With client certificates, the user is in the certificate.
        "SSL" => {
            let mut asks = server.settings.iter().filter(|s| s.key().ends_with("ssl.client.auth")).peekable();
            if asks.peek().is_none() {
                return Some("ANONYMOUS".to_owned());
            }
            let is_mapped = server.settings.iter().any(|s| s.key().ends_with("ssl.principal.mapping.rules"));
            let is_required = server.settings.get("ssl.client.auth").is_some()
                && asks
                    .all(|s| s.value.known_str().is_some_and(|v| v.trim().eq_ignore_ascii_case("required")));
            (is_required && !is_mapped).then(|| SUBJECT.to_owned())
        }
        _ => call.login().map(|login| login.user),
    }
}

/// KL705 with the weight of `refused`, if only a comma keeps `user` from being a super user.
fn cause(refused: &Finding, server: &Node, guard: &Authorizer<'_>, user: &str) -> Option<Finding> {
    let has_user =
        |entry: &str| joined_users(entry).nth(1).is_some() && joined_users(entry).any(|name| name == user);
    let entry = principal::super_user_entries(&guard.users?.value).find(|entry| has_user(entry.as_str()))?;
    let finding = commas(server, entry).node(server).harm(refused.damage());
    Some(finding.severity(refused.current_severity()).effect(refused.impact.effect, None).help(format!(
        "None of them is a super user, so the nodes themselves, which connect as User:{user}, are locked out. Separate the entries with \
         semicolons on every node: User:admin;User:broker."
    )))
}

fn finding(call: &NodeCall<'_>, server: &NodeCall<'_>, guard: &Authorizer<'_>, user: &str) -> Finding {
    let who = match call.node == server.node {
        true if guard.is_open || !server.node.is_broker() => "another voter".to_owned(),
        true => "its own broker".to_owned(),
        false => call.node.title(),
    };
    let message = format!(
        "{} does not authorize {who}, which connects as User:{user} and is not a super user",
        server.node.title()
    );
    let place = guard.users.map_or(guard.authorizer.place(), Setting::place);
    let mut finding = Finding::at(Code::KL711, place, message)
        .label(if guard.users.is_some() { "lacks the nodes' own user" } else { "super.users is not set" })
        .related_value(guard.authorizer.place(), "turns on authorization");
    finding = match call.login() {
        Some(login) => finding.related_value(login.place, "the user that it authenticates as"),
        None if user == SUBJECT => {
            finding.related_value(call.place, "the user is the subject of its certificate")
        }
        None => finding.related_value(
            call.place,
            format!("{} has no authentication, so the user is ANONYMOUS", call.protocol),
        ),
    };
    let result = match call.side {
        CalledRole::Controllers if guard.is_open => {
            "The controllers never elect a leader, because allow.everyone.if.no.acl.found only takes effect \
             once there is a leader."
        }
        CalledRole::Controllers => {
            "The controllers refuse its requests, and it shuts down or never registers."
        }
        CalledRole::Brokers => {
            finding = finding.severity(Severity::Warning).effect(Effect::Misbehaves, None);
            "Unless an ACL allows it, brokers cannot fetch from each other, and nothing is replicated."
        }
    };
    let caution = match user {
        "ANONYMOUS" => {
            "This also gives all rights to unauthenticated clients, so SASL between the nodes is safer."
        }
        SUBJECT => {
            "Without ssl.principal.mapping.rules, this is the whole subject of a node's certificate: \
             User:CN=kafka-1,O=Example."
        }
        _ => "",
    };
    finding
        .help(result)
        .advise(add_super_user(server.node, &format!("User:{user}"), "On every node,"))
        .advise(caution)
        .node(server.node)
        .node(call.node)
        .harm(call.refused_by(server.node))
        .key(guard.users.map_or(guard.authorizer.key(), Setting::key))
        .key(SUPER)
}
