//! KL506: a key of another kind of program, which has no effect here.

use super::finding::{at, shown};
use super::loss;
use super::owner::SettingsOwner;
use crate::base::advice::key_spelling::spelled;
use crate::base::prelude::*;

pub(super) fn judge(owner: &SettingsOwner<'_>, setting: &Setting) -> Option<Finding> {
    let key = setting.key();
    let known = |scope: ConfigScope| !catalog::defs(scope, key).is_empty();
    let scopes: Vec<ConfigScope> = ConfigScope::ALL.into_iter().filter(|s| known(*s)).collect();
    let kind = match scopes.as_slice() {
        [] => return None,
        [ConfigScope::Server] => "server",
        [ConfigScope::Topic] => "topic",
        [ConfigScope::Producer] => "producer",
        [ConfigScope::Consumer] => "consumer",
        [ConfigScope::Server, ConfigScope::Topic] => "server or topic",
        scopes if scopes.contains(&ConfigScope::Server) => "server",
        _ => "client",
    };
    let name = &setting.name;
    let advice = match (kind, owner.what) {
        ("topic", "server") => match owner.node.zip(catalog::server_key_for_topic_key(key)) {
            Some((node, broker)) => {
                format!("To set a default for all topics, set {} here.", spelled(node, broker))
            }
            None => format!("Remove {name} here."),
        },
        (_, "server") => format!("Move {key} to the configuration of the clients."),
        _ => format!("Set {key} on the {kind} instead."),
    };
    let why = match (kind, owner.what) {
        ("topic", "server") => "Topic settings are given when a topic is created or altered.".to_owned(),
        (_, what) => format!("A {what} does not read it."),
    };
    let article = if matches!(owner.what, "server" | "producer" | "consumer" | "client") { "a" } else { "" };
    let message =
        format!("{} is a {kind} setting and has no effect on {article} {}", shown(setting), owner.what);
    let finding = at(Code::KL506, setting, message).label(format!("only for a {kind}"));
    Some(match loss::instead(owner, setting) {
        Some(instead) => finding.help(format!("{instead} {advice}")).severity(Severity::Warning),
        None => finding.help(format!("{why} {advice}")),
    })
}
