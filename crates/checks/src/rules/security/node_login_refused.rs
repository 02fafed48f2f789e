//! KL712, and KL232 and KL233 for mechanisms: a node logs in at another one that does not accept it.

use super::majority::by_count;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::prelude::*;
use kraftlint_model::{LoginRefusal, LoginResult, RejectedLoginPart, SaslLogin};

const TO_CONTROLLERS: &str = "sasl.mechanism.controller.protocol";

/// A node that leaves its mechanism at GSSAPI has no login for it, and is refused by the others. One line corrects both.
pub(super) fn hide_behind_default_mechanism(cx: &Context<'_>, found: &mut [Finding]) {
    let causes = found.iter().filter(|one| one.code == Code::KL702 && one.is_error());
    let mut failing: HashSet<NodeRef> =
        causes.filter(|one| one.has_key(TO_CONTROLLERS)).flat_map(|one| one.nodes.iter().copied()).collect();
    failing.retain(|at| cx.model.node(*at).is_some_and(|node| node.settings.get(TO_CONTROLLERS).is_none()));

    for finding in found.iter_mut().filter(|one| one.code == Code::KL233) {
        if !finding.nodes.is_empty() && finding.nodes.iter().all(|node| failing.contains(node)) {
            finding.assessment.hidden_by.push(Code::KL702);
        }
    }
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut first = None;
    for side in [CalledRole::Controllers, CalledRole::Brokers] {
        let calls: Vec<&NodeCall<'_>> =
            cx.calls(side).iter().filter(|c| c.protocol.starts_with("SASL_")).collect();
        let servers = calls.iter().filter(|c| c.is_answered());
        let servers = by_count(servers, |c| {
            let logins = c.node.settings.iter().filter(|s| decides_who_gets_in(s));
            logins.map(|s| (s.key(), s.value.as_str())).collect::<Vec<_>>()
        });
        let found = servers.iter().find_map(|server| {
            calls.iter().filter(|c| c.reaches(cx.model, server)).find_map(|call| refused(call, server))
        });
        // With one login for both sides, one finding is enough.
        let Some(found) = found.filter(|f| first.replace(f.primary.span) != Some(f.primary.span)) else {
            continue;
        };
        out.push(found);
    }
}

/// Only the module of PLAIN lists users. The others have the node's own login, which may differ on each.
fn decides_who_gets_in(setting: &Setting) -> bool {
    let key = setting.key();
    key.contains("sasl.")
        && (!key.ends_with("sasl.jaas.config") || setting.value.as_str().contains("PlainLoginModule"))
}

fn refused(call: &NodeCall<'_>, server: &NodeCall<'_>) -> Option<Finding> {
    let (mechanism, by) = call.mechanism()?;
    // The listener where the call arrives: the one with the same name, or else the only one for controllers.
    let listeners = server.listeners()?;
    let listener = match listeners.iter().find(|(name, _)| *name == call.listener) {
        Some(found) => found,
        None if call.side == CalledRole::Controllers && listeners.len() == 1 => listeners.first()?,
        None => return None,
    };
    if listener.1 != call.protocol {
        return None;
    }
    if let Some(finding) = without_user(call, mechanism) {
        return Some(finding);
    }
    let own = call.login();
    let login = SaslLogin {
        mechanism,
        user: own.as_ref().map_or("", |l| l.user.as_str()),
        password: own.as_ref().and_then(|l| l.password.as_deref()),
    };
    let LoginResult::Refused(LoginRefusal { rejected_part: why, place, key }) =
        server.node.check_login(&listener.0, &login)
    else {
        return None;
    };
    let (node, other) = (call.node.title(), server.node.title());
    let itself = call.node == server.node;
    let at = match (call.side, itself) {
        (_, true) => "its own controller".to_owned(),
        (CalledRole::Controllers, _) => format!("the controller {other}"),
        (CalledRole::Brokers, _) => format!("the broker {other}"),
    };
    let (effect, result) = match call.side {
        CalledRole::Controllers => {
            (Effect::CannotJoin, "The node never registers or takes part in elections.")
        }
        CalledRole::Brokers => {
            (Effect::Misbehaves, "The brokers cannot fetch from each other, so nothing is replicated.")
        }
    };
    let finding = match why {
        // KL702 finds a node that has no login for the default mechanism.
        RejectedLoginPart::Mechanism(_) if itself && by.is_none() => return None,
        RejectedLoginPart::Mechanism(enabled) => {
            let (code, mechanism_key) = match call.side {
                CalledRole::Controllers => (Code::KL233, TO_CONTROLLERS),
                CalledRole::Brokers => (Code::KL232, "sasl.mechanism.inter.broker.protocol"),
            };
            let message = format!(
                "{node} authenticates with {mechanism}, but {at} only accepts {}",
                join_names(&enabled)
            );
            let finding = match by {
                Some(by) => Finding::at(code, by.place(), message).label("not enabled there").key(by.key()),
                None => Finding::at(code, call.place, message)
                    .label(format!("{mechanism} is the default"))
                    .key(call.key),
            };
            let advice = match (by, enabled.as_slice()) {
                (None, [only]) if code != Code::KL233 || !only.starts_with("SCRAM") => {
                    SettingAssignments::one(call.node, mechanism_key, only).advice_after("On every node,")
                }
                _ => "Use the same mechanism on every node, and list it in sasl.enabled.mechanisms.".into(),
            };
            finding.related_value(place, "the enabled mechanisms").help(result).advise(advice)
        }
        RejectedLoginPart::User | RejectedLoginPart::Password => {
            let own = own.as_ref()?;
            let (message, advice) = match why {
                RejectedLoginPart::User => (
                    format!(
                        "{node} authenticates to {at} as {}, but that user does not exist there",
                        own.user
                    ),
                    format!("Add user_{}=\"…\" with the same password to the login module there.", own.user),
                ),
                _ => (
                    format!(
                        "{node} authenticates to {at} as {}, but that user has a different password there",
                        own.user
                    ),
                    match (server.node.has_bitnami_users(&listener.0), call.side) {
                        (true, CalledRole::Controllers) => {
                            "Give KAFKA_CONTROLLER_PASSWORD the same value on every node.".to_owned()
                        }
                        (true, CalledRole::Brokers) => {
                            "Give KAFKA_INTER_BROKER_PASSWORD the same value on every broker.".to_owned()
                        }
                        (false, _) => format!("The password must be the same as in user_{} there.", own.user),
                    },
                ),
            };
            let mut finding = Finding::at(Code::KL712, own.place, message)
                .label("this node's credentials")
                .related_value(place, format!("the users of {other}"));
            if matches!(why, RejectedLoginPart::Password) {
                let expected = password_elsewhere(place, &format!("user_{}=", own.user));
                finding = finding
                    .related_if(password_elsewhere(own.place, "password="), format!("the password of {node}"))
                    .related_if(expected, format!("the password that {other} expects"));
            }
            finding
                .help(format!("{result} {advice}"))
                .key(own.key.unwrap_or("sasl.jaas.config"))
                .key(key.unwrap_or("sasl.jaas.config"))
        }
    };
    Some(finding.effect(effect, None).node(call.node).node(server.node).harm(call.refused_by(server.node)))
}

/// The value of an `option` in a login, if it comes from another file, such as `.env`.
fn password_elsewhere<'t>(login: Slice<'t>, option: &str) -> Option<Slice<'t>> {
    let start = login.as_str().find(&format!("{option}\""))? + option.len() + 1;
    let (value, _) = login.range(start..login.as_str().len()).split_once(b'"')?;
    (value.span().file != login.span().file).then_some(value)
}

/// A module that only lists the users of others.
fn without_user(call: &NodeCall<'_>, mechanism: &str) -> Option<Finding> {
    let node = call.node;
    let module = node.login_module(&call.listener, mechanism)?;
    if !node.is_complete() {
        return None;
    }

    let is_elsewhere = node.settings.iter().any(|s| s.key().ends_with("callback.handler.class"))
        || module.key.is_none() && node.jaas.as_ref()?.section(&call.listener)?.entries.len() > 1;
    if is_elsewhere {
        return None;
    }

    let option = module.entry.missing_option()?;
    let message = format!(
        "{} authenticates to other nodes on {}, but its login module there has no {option}",
        node.title(),
        call.listener
    );
    let help = "Options that begin with user_ only define who may authenticate on this listener. Add the options \
         username and password for the node itself.";
    let finding = Finding::at(Code::KL712, module.place, message).label("incomplete").help(help);
    let effect = if call.side == CalledRole::Controllers { Effect::CannotJoin } else { Effect::Misbehaves };
    let harm =
        if call.side == CalledRole::Controllers { ClusterHarm::Refuses } else { ClusterHarm::NoReplication };
    Some(finding.effect(effect, None).harm(harm).node(node).key(module.key.unwrap_or("sasl.jaas.config")))
}
