//! KL710: nodes that log in to each other with SCRAM, although nothing creates their user.
//!
//! Source: KIP-900. The users are in the cluster's metadata, so those of the nodes must exist before the first start.

use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::lookups::scram_users;
use crate::base::prelude::*;
use kraftlint_knowledge::image::EntrypointFormatting;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::scram_users_of_format;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for side in [CalledRole::Controllers, CalledRole::Brokers] {
        let several = cx.members().filter(|n| n.is_broker()).count() > 1;
        if side == CalledRole::Brokers && !several {
            continue;
        }

        let found = cx.calls(side).iter().find_map(|call| {
            let (mechanism, by) = call.mechanism().filter(|(m, _)| m.starts_with("SCRAM-"))?;
            Some((call, mechanism, by?))
        });
        let Some((call, mechanism, by)) = found else { continue };

        let formats = call.node.format_calls.iter().chain(&cx.cluster.formats);
        let place = match formats.clone().next() {
            Some(format) if formats.clone().all(|f| f.add_scram.is_empty() && !f.has_unknown_argument) => {
                format.span
            }
            None if formats_itself(call.node) => call.node.anchor,
            _ => continue,
        };
        if !cx.cluster.scram_users.is_empty() || cx.is_in_doubt(DoubtAspect::Settings, mechanism) {
            continue;
        }

        let user = call.login().map(|login| login.user);
        let message = format!(
            "{} authenticates to other nodes with {mechanism}, but nothing creates its user{}",
            call.node.title(),
            user.as_ref().map(|user| format!(" {user}")).unwrap_or_default()
        );
        let finding = Finding::at(Code::KL710, by.place(), message)
            .label("the users are in the cluster's metadata")
            .related(place, "formats the directory without --add-scram")
            .help("The nodes cannot authenticate to each other.")
            .advise(format_with_user(mechanism, user.as_deref()))
            .precaution(create_user(cx, call.node, mechanism, user.as_deref()))
            .node(call.node)
            .key(by.key());
        out.push(finding);
        return;
    }
}

/// The format commands create users, but not the one with which a node logs in.
pub(crate) fn differently(cx: &OneCluster<'_>, out: &mut Sink) {
    if cx.cluster.scram_users.is_empty() {
        return;
    }
    let several = cx.members().filter(|n| n.is_broker()).count() > 1;
    let mut found = cx.calls(CalledRole::Controllers).iter().find_map(|call| refused(cx, call));
    if found.is_none() && several {
        let calls = cx.calls(CalledRole::Brokers);
        found =
            calls.iter().find_map(|call| refused(cx, call)).or_else(|| only_on_brokers(cx, calls.first()?));
    }
    out.extend(found);
}

/// The first leader takes the users from its own directory. What a broker is formatted with is never read.
fn only_on_brokers(cx: &OneCluster<'_>, call: &NodeCall<'_>) -> Option<Finding> {
    let (mechanism, by) = call.mechanism().filter(|(mechanism, _)| mechanism.starts_with("SCRAM-"))?;
    let (controllers, brokers): (Vec<&Node>, Vec<&Node>) =
        cx.members().partition(|node| node.may_be_controller());
    let is_known = |node: &&Node| {
        !node.format_calls.is_empty() && node.format_calls.iter().all(|format| !format.has_unknown_argument)
    };
    if !cx.cluster.is_complete
        || !controllers.iter().all(is_known)
        || cx.is_in_doubt(DoubtAspect::Settings, mechanism)
    {
        return None;
    }

    let user = call.login()?.user;
    let created = Vec::from_iter(scram_users::creating(cx, &user).map(|one| one.span));
    let unread = &formatted_in(&brokers) - &formatted_in(&controllers);
    if !created.iter().all(|place| unread.contains(place)) {
        return None;
    }

    let controller = controllers.first()?;
    let message = format!(
        "the brokers authenticate to each other as `{user}`, but no controller is formatted with that user"
    );
    let finding = Finding::new(Code::KL710, controller.format_calls.first()?.span, message)
        .label(format!("formats {controller} without the user"))
        .related(*created.first()?, "has no effect on a broker")
        .help(
            "Only the format commands of the controllers create users, so the brokers cannot authenticate \
             to each other.",
        )
        .advise(format_with_user(mechanism, Some(&user)))
        .precaution(create_user(cx, call.node, mechanism, Some(&user)))
        .harm(ClusterHarm::NoReplication);
    Some(finding.node(controller).key(by?.key()))
}

/// The places of the users in the format commands of these nodes.
fn formatted_in(nodes: &[&Node]) -> HashSet<Span> {
    let formats = nodes.iter().flat_map(|node| &node.format_calls);
    formats.flat_map(scram_users_of_format).map(|user| user.span).collect()
}

fn refused(cx: &OneCluster<'_>, call: &NodeCall<'_>) -> Option<Finding> {
    let (mechanism, _) = call.mechanism()?;
    if !mechanism.starts_with("SCRAM-") || call.node.image.facts.creates_scram_users {
        return None;
    }

    let login = call.login().filter(|login| !placeholder::has_placeholder(&login.user))?;
    let formats = || call.node.format_calls.iter().chain(&cx.cluster.formats);
    let format = formats().find(|format| !format.add_scram.is_empty())?;
    if formats().any(|format| format.has_unknown_argument) {
        return None;
    }

    let (user, node) = (login.user.as_str(), call.node.title());
    let (message, command, label, advice, precaution) =
        match scram_users::difference(cx, user, mechanism, login.password.as_deref()) {
            Some((command, difference)) => {
                let (fault, advice) = difference.words(mechanism);
                (
                    format!(
                        "{node} authenticates to other nodes as `{user}`, but that user is created {fault}"
                    ),
                    command,
                    "creates the user",
                    advice.to_owned(),
                    DataCaution::NONE,
                )
            }
            // A file that is no script may create it, too.
            None if scram_users::creating(cx, user).next().is_some()
                || cx.is_in_doubt(DoubtAspect::Settings, mechanism) =>
            {
                return None;
            }
            None => (
                format!(
                    "{node} authenticates to other nodes as `{user}`, but nothing creates that user for \
                     {mechanism}"
                ),
                format.span,
                "only creates other users",
                format_with_user(mechanism, Some(user)),
                create_user(cx, call.node, mechanism, Some(user)),
            ),
        };
    let finding = Finding::at(Code::KL710, login.place, message)
        .label("the node's credentials")
        .related(command, label)
        .help("The nodes cannot authenticate to each other when they first start.")
        .advise(advice)
        .precaution(precaution);
    Some(finding.node(call.node).key(login.key.unwrap_or("sasl.jaas.config")))
}

fn format_with_user(mechanism: &str, user: Option<&str>) -> String {
    let name = user.unwrap_or("USER");
    format!(
        "For a new cluster, add --add-scram '{mechanism}=[name={name},password=…]' to each format command."
    )
}

fn create_user(cx: &OneCluster<'_>, node: &Node, mechanism: &str, user: Option<&str>) -> DataCaution {
    let lead = "If the cluster has data, first create the user: while the nodes still use their previous \
         credentials,";
    let steps = KafkaTools::of_cluster(cx, node).run_after(lead, scram_users::create(Some(mechanism), user));
    DataCaution::Procedure {
        stake: "If the cluster has data, reformatting would erase it",
        page: None,
        steps,
    }
}

/// Does the image format the directory, without any users?
fn formats_itself(node: &Node) -> bool {
    node.image.facts.formatting == EntrypointFormatting::ClusterIdOnly && node.entrypoint.is_some()
}
