//! The one step between a comparison and "holds" or "does not apply".
//!
//! A check compares what was read, and declares what it relies on. If a doubt
//! touches that, the answer is "not known".

use crate::base::founding_rule::{FixedMembers, FoundingContext, FoundingPremise, Inconclusive};
use crate::base::platform::operators::operator_sets_quorum;
use crate::base::platform::reserved_keys;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use crate::run::checklist::barriers;
use kraftlint_knowledge::neighbour::variables::is_message_size_limit;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim};

const META: &str = "meta.properties";
const CLUSTER_ID: &str = "cluster.id";

struct Guard<'m> {
    cx: &'m FoundingContext<'m>,
    reliance: &'m FoundingPremise,
    port: Option<u16>,
}

/// Passes if nothing touches what the check relies on.
pub(super) fn pass(cx: &FoundingContext<'_>, reliance: &FoundingPremise) -> Result<(), Inconclusive> {
    let guard = Guard { cx, reliance, port: reliance.port.and_then(|port| port(cx)) };
    for node in &cx.members {
        if let Some(missing) = [doubts, values, barriers].iter().find_map(|source| source(&guard, node)) {
            return Err(Inconclusive { lack: reliance.lack, ..missing });
        }
    }
    Ok(())
}

/// Does the guard look at the value behind this doubt? If it passes then, the doubt is settled.
pub(super) fn weighs(reliance: &FoundingPremise, doubt: &Doubt) -> bool {
    match (&doubt.about, doubt.subject.as_deref()) {
        (DoubtedClaim::Aspect(DoubtAspect::Settings), Some(key)) => {
            reliance.keys.contains(&"message.max.bytes") && is_message_size_limit(key)
        }
        (DoubtedClaim::Aspect(DoubtAspect::Files), Some(META)) => reliance.keys.contains(&CLUSTER_ID),
        _ => false,
    }
}

impl Guard<'_> {
    /// What the check relies on, in words, if the doubt touches that.
    fn touched(&self, node: &Node, doubt: &Doubt) -> Option<String> {
        let DoubtedClaim::Aspect(aspect) = doubt.about else { return None };
        let relies_on = |key: &str| self.reliance.keys.contains(&key) && self.may_change(node, key);
        let port = || Some(format!("port {} on {node}", self.port?));

        match (aspect, doubt.subject.as_deref()) {
            (DoubtAspect::Count, _) if self.counts(node) => {
                Some(format!("the replicas of {}", mention(self.cx.model.workload_name(node))))
            }
            // A key in code is for a client.
            (DoubtAspect::Settings, Some(key)) if doubt.cause != DoubtCause::Code && relies_on(key) => {
                Some(format!("{key} of {node}"))
            }
            (DoubtAspect::Settings, None) if self.reliance.keys.iter().any(|key| relies_on(key)) => {
                Some(format!("the settings of {node}"))
            }
            (DoubtAspect::Files, Some(META))
                if relies_on(CLUSTER_ID) && may_format(self.cx, node, doubt.place?.file) =>
            {
                Some(format!("{CLUSTER_ID} of {node}"))
            }
            (DoubtAspect::Ports, Some(own)) if own.parse().ok() == self.port => port(),
            (DoubtAspect::Ports, None) if doubt.cause != DoubtCause::Command => port(),
            // The voters keep the old names.
            (DoubtAspect::Names, _) if doubt.cause == DoubtCause::Overlay && !operator_sets_quorum(node) => {
                port()
            }
            _ => None,
        }
    }

    /// Saved files show what a node runs with, whatever has made them.
    fn may_change(&self, node: &Node, key: &str) -> bool {
        let is_saved = match key {
            CLUSTER_ID => {
                node.meta_properties.iter().any(|meta| self.cx.model.snapshots.files.contains(&meta.file))
            }
            _ => node.is_completed_by_snapshot,
        };
        !is_saved && !reserved_keys::has(node, key)
    }

    /// An operator gives each further copy an id of its own.
    fn counts(&self, node: &Node) -> bool {
        match self.reliance.members {
            _ if gap_kinds::is_left_to_operator(node, "node.id") || node.is_completed_by_snapshot => false,
            FixedMembers::Any => false,
            FixedMembers::Controllers => node.may_be_controller(),
            FixedMembers::All => true,
        }
    }
}

fn doubts(guard: &Guard<'_>, node: &Node) -> Option<Inconclusive> {
    let own = guard.cx.model.doubts.about(DoubtTarget::Node(node.node_ref));
    guard.cx.model.doubts_of(node).chain(own).find_map(|doubt| {
        let (what, kind) = explain(doubt, &guard.touched(node, doubt)?);
        Some(Inconclusive::to_supply(what, doubt.place?, kind))
    })
}

/// May a command in this file give the node another id than those that were compared?
fn may_format(cx: &FoundingContext<'_>, node: &Node, file: FileId) -> bool {
    let is_compared = cx.cluster.formats.iter().any(|format| cx.sources.origin(format.tool).file == file);
    let has_own = !node.format_calls.is_empty()
        || !node.meta_properties.is_empty()
        || gap_kinds::cluster_id(cx, node).is_some();
    node.process.is_none() && !has_own && !is_compared && !cx.is_single_node()
}

/// Says how the doubt touches `thing`, and which kind of gap that is.
fn explain(doubt: &Doubt, thing: &str) -> (String, GapKind) {
    let differs = format!("{thing} may differ from the files");
    let is_about = |aspect| doubt.about == DoubtedClaim::Aspect(aspect);
    match doubt.cause {
        DoubtCause::Command | DoubtCause::Code if is_about(DoubtAspect::Ports) => {
            (differs, GapKind::PossibleBarrier)
        }
        DoubtCause::Command | DoubtCause::Edit => {
            let kind =
                if is_about(DoubtAspect::Count) { GapKind::UnknownReplicas } else { GapKind::StartScript };
            (format!("a command may change {thing}"), kind)
        }
        DoubtCause::Code => (differs, GapKind::ClusterIdElsewhere),
        DoubtCause::Assumption(_) => (format!("{thing} may be replaced"), GapKind::SettingsElsewhere),
        DoubtCause::OtherTool => (format!("another tool may change {thing}"), GapKind::SettingsElsewhere),
        DoubtCause::Variable => {
            (format!("another value of this variable changes {thing}"), GapKind::VariableOfScript)
        }
        DoubtCause::Unread => {
            (format!("a file that was not read may add nodes, or change {thing}"), GapKind::SettingsElsewhere)
        }
        DoubtCause::Overlay if is_about(DoubtAspect::Names) => (
            format!("an overlay may rename resources, so that they no longer reach {thing}"),
            GapKind::UnrenderedOverlay,
        ),
        DoubtCause::Overlay => {
            (format!("a Kustomize overlay may change {thing}"), GapKind::UnrenderedOverlay)
        }
        DoubtCause::EachMachine => {
            (format!("{thing} depends on the number of machines"), GapKind::SettingsElsewhere)
        }
        DoubtCause::Computed => (
            format!("{thing} is only known at run time, so it could not be compared"),
            GapKind::ClusterIdElsewhere,
        ),
        DoubtCause::OtherSites => {
            (format!("{thing} was not compared with the nodes at the other sites"), GapKind::OtherSites)
        }
        DoubtCause::Firewall => (
            format!("a firewall rule that kraftlint cannot read may block {thing}"),
            GapKind::PossibleBarrier,
        ),
        DoubtCause::Policy => (
            format!("a network policy that kraftlint cannot read may block {thing}"),
            GapKind::PossibleBarrier,
        ),
    }
}

/// A value that loading only takes to be final.
fn values(guard: &Guard<'_>, node: &Node) -> Option<Inconclusive> {
    let doubts = &guard.cx.model.doubts;
    if !doubts.may_replace_text() {
        return None;
    }
    guard.reliance.keys.iter().filter(|key| guard.may_change(node, key)).find_map(|key| {
        let place = node.settings.get(key)?.value.span();
        let doubt = doubts.at(place).find(|doubt| doubt.may_replace_text() && doubt.is_for(node))?;
        let (what, kind) = explain(doubt, &format!("{key} of {node}"));
        Some(Inconclusive::to_supply(what, place, kind))
    })
}

/// Containers and policies that were read, but of which no rule can tell whether they close the port.
fn barriers(guard: &Guard<'_>, node: &Node) -> Option<Inconclusive> {
    let (barrier, place) = barriers::around(guard.cx, node, guard.port?)?;
    Some(Inconclusive::to_supply(
        format!("{barrier} may block the controller port of {node}"),
        place,
        GapKind::PossibleBarrier,
    ))
}
