//! KL957: a change switches controllers with data from a static quorum to a dynamic one, or back.
//!
//! The `kraft.version` on the disks decides the kind of quorum, not the configuration. Static voters find no quorum
//! without `controller.quorum.voters`, and a dynamic quorum ignores that list.

use super::merge_findings::merge_all;
use super::quorum::{MAKE_DYNAMIC, NEEDS_OWN_COMMAND, can_be_dynamic, static_voters};
use super::repairs::RepairedNodes;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::lookups::dynamic_quorum::{QUORUM_BOOTSTRAP_SERVERS, QUORUM_VOTERS, bootstrap_servers};
use crate::base::platform::operators::operator_sets_quorum;
use crate::base::prelude::*;
use crate::base::wording::generated::quorum_kind_advice;
use crate::base::wording::quorum_kind::read_kraft_version;
use kraftlint_knowledge::script::FormatCall;

/// The `kraft.version` of a static quorum.
const STATIC_QUORUM: u8 = 0;
/// The `kraft.version` of a dynamic quorum.
const DYNAMIC_QUORUM: u8 = 1;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::find(cx);
    let controllers: Vec<NodePair<'_>> = cx
        .pairs_with_data()
        .filter(|pair| {
            pair.old.is_controller() && pair.new.is_controller() && cx.first_kept_dir(*pair).is_some()
        })
        .filter(|pair| !repairs.stored_voters.contains(&pair.new.node_ref))
        .collect();

    out.extend(merge_all(controllers.iter().copied(), |pair| check_static_to_dynamic(cx, pair)));
    out.extend(merge_all(controllers.iter().copied(), |pair| check_dynamic_to_static(cx, pair)));
}

/// Returns a finding if bootstrap servers replace the voter list of a controller that was formatted as a static voter.
fn check_static_to_dynamic(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let servers = bootstrap_servers(new)?;
    if static_voters(old).is_none() || old.format_calls.iter().any(is_for_dynamic_quorum) {
        return None;
    }

    if let Some(finding) = hint_if_already_dynamic(cx, servers) {
        return Some(finding);
    }

    // Since 4.1, and earlier in Confluent Server, a command that no file shows can have made the quorum dynamic.
    let is_certain = old.versions.is_subset_of(VersionSet::before((4, 1, 0)))
        && old.settings.get(QUORUM_BOOTSTRAP_SERVERS).is_none()
        && !operator_sets_quorum(old);
    // Bitnami's chart and Confluent's operator have their own switch for the kind of quorum.
    let advice = match quorum_kind_advice(cx, new, STATIC_QUORUM) {
        Some(stay_static) => Advice::from(stay_static),
        None if !can_be_dynamic(cx) => Advice::from("Keep the list.").then(NEEDS_OWN_COMMAND),
        None => match read_kraft_version(cx.transition(), &format!("accept this with {ACCEPT}.")) {
            Some(check) => Advice::from(check).then("For a static quorum:").then(MAKE_DYNAMIC),
            None => MAKE_DYNAMIC.into(),
        },
    };

    let message = "bootstrap servers replace the static voter list, but the disks were formatted for a \
                   static quorum (kraft.version 0)";
    let finding = Finding::at(Code::KL957, servers.place(), message)
        .label(format!("was {QUORUM_VOTERS}"))
        .severity(if is_certain { Severity::Error } else { Severity::Warning })
        .help(
            "No voters are left, so the nodes find no quorum; --standalone does nothing on a formatted disk.",
        )
        .advise(advice)
        .key(QUORUM_BOOTSTRAP_SERVERS);
    Some(finding)
}

/// Returns a hint if the saved cluster state shows that the quorum is already dynamic. A quorum never becomes static
/// again, so the age of the state does not matter.
fn hint_if_already_dynamic(cx: &OneChange<'_>, servers: &Setting) -> Option<Finding> {
    let level = cx.state()?.features.get("kraft.version")?.number().filter(|level| level.value > 0)?;

    let message = "bootstrap servers replace the static voter list, and the quorum is already dynamic";
    let finding = Finding::at(Code::KL957, servers.place(), message)
        .label(format!("was {QUORUM_VOTERS}"))
        .severity(Severity::Info)
        .related(level.span, "kraft.version in the running cluster")
        .help("If the saved state is from this cluster, the nodes no longer need the list.");
    Some(finding.key(QUORUM_BOOTSTRAP_SERVERS))
}

fn is_for_dynamic_quorum(format: &FormatCall) -> bool {
    format.standalone.is_some()
        || format.initial_controllers.is_some()
        || format.no_initial_controllers.is_some()
}

/// Returns a finding if a static voter list replaces the controller's bootstrap servers.
fn check_dynamic_to_static(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let (Some(_), Some(voters)) = (bootstrap_servers(old), static_voters(new)) else { return None };

    let message = "a static voter list replaces the bootstrap servers, but the disks have a dynamic quorum \
                   (kraft.version 1)";
    let finding = Finding::at(Code::KL957, voters.place(), message)
        .label(format!("was {QUORUM_BOOTSTRAP_SERVERS}"))
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .help("A dynamic quorum cannot become static: it uses the voters in its log and ignores this list.")
        .advise(
            quorum_kind_advice(cx, new, DYNAMIC_QUORUM)
                .unwrap_or_else(|| format!("Keep {QUORUM_BOOTSTRAP_SERVERS}.")),
        )
        .key(QUORUM_VOTERS);
    Some(finding)
}
