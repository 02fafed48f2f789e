//! KL705: entries of `super.users` that name nobody.
//!
//! Source: `StandardAuthorizer.getConfiguredSuperUsers`, `SecurityUtils.parseKafkaPrincipal` (3.2 … 4.4).

use super::authorizer::standard_authorizer;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::{placeholder, principal};

const RULES: &str = "ssl.principal.mapping.rules";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(setting) = node.settings.get("super.users") else {
        return;
    };
    if standard_authorizer(node).is_none() {
        return;
    }

    let finding = |entry: Slice<'_>, message: String, label: &'static str| {
        Finding::at(Code::KL705, entry, message).label(label).key(setting.key())
    };
    for entry in principal::super_user_entries(&setting.value).filter(|entry| !entry.has_hole()) {
        let text = entry.as_str();
        let kind = text.split_once(':').map(|(kind, _)| kind);
        if joined_users(text).nth(1).is_some() {
            out.push(commas(node, entry));
        } else if text.starts_with("User:") && text.contains(", ") && text.contains('=') {
            let message =
                format!("super.users of {node} has a name with spaces, which matches no certificate");
            out.push(finding(entry, message, "spaces after commas").help(
                "Kafka writes a certificate's subject without spaces, as in CN=kafka,OU=Data, so this user \
                 is not a super user. Remove the spaces.",
            ));
        } else if let Some((rules, user)) = renamed(node, text, &setting.value) {
            let message = format!(
                "super.users of {node} has a full certificate subject, but Kafka maps that subject to the \
                 user {user}"
            );
            let finding =
                finding(entry, message, "matches nobody").related_value(rules.place(), "shortens the name");
            out.push(finding.help(format!(
                "Kafka compares names after applying the mapping rules, so this user is not a super user. \
                 Write User:{user}."
            )));
        } else if kind.is_none() && !placeholder::is_redacted(text) {
            let message = format!("super.users of {node} has the entry `{text}`, which has no type");
            let finding = finding(entry, message, "write User: before the name").help(
                "Kafka refuses to start: it expects principalType:principalName. Write User:NAME, and separate several entries with \
                 semicolons.",
            );
            out.extend(refusal(node, VersionSet::all(), RefusedBy::Broker, finding));
        } else if kind
            .is_some_and(|kind| kind != "User" && kind.trim_matches('"').eq_ignore_ascii_case("User"))
        {
            let message = format!("super.users of {node} has the entry `{text}`, which matches nobody");
            let finding = finding(entry, message, "the type must be exactly User").help(
                "The type must be exactly User, so this user is not a super user. Write User:NAME, without \
                 quotes.",
            );
            out.push(finding);
        }
    }
}

/// The users that `entry` was meant to name: `User:a,User:b`. Names of certificates contain commas too.
pub(super) fn joined_users(entry: &str) -> impl Iterator<Item = &str> {
    entry.split(',').map(str::trim).enumerate().filter_map(|(i, part)| match part.split_at_checked(5) {
        Some((kind, name)) if kind.eq_ignore_ascii_case("User:") => Some(name),
        _ => (i == 0).then_some(part),
    })
}

/// The finding for an `entry` with several users.
pub(super) fn commas(node: &Node, entry: Slice<'_>) -> Finding {
    let message =
        format!("super.users of {node} separates users with commas, so Kafka reads them as one user");
    Finding::at(Code::KL705, entry, message).label("one long name to Kafka").key("super.users").help(
        "None of them is a super user, and the nodes themselves may be locked out. Separate the entries with semicolons: \
         User:admin;User:broker.",
    )
    .replacing(entry, Vec::from_iter(joined_users(entry.as_str()).map(|user| format!("User:{user}"))).join(";"))
}

/// The rules that give the user of this entry another name, and that name, unless it is among `all` entries, too.
fn renamed<'n>(node: &'n Node, entry: &str, all: &Text) -> Option<(&'n Setting, String)> {
    let name = entry.strip_prefix("User:").filter(|name| name.contains('='))?;
    let rules = node.settings.get(RULES)?;
    // A listener may have other rules, and a builder of its own makes any name.
    let has_others = node.settings.iter().any(|s| {
        s.key().ends_with(RULES) && s.key() != RULES || s.key().ends_with("principal.builder.class")
    });
    if has_others {
        return None;
    }

    let user = principal::apply_mapping_rules(rules.value.known_str()?, name)?;
    (!principal::is_super_user(&user, all)).then_some((rules, user))
}
