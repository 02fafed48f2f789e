//! KL116 and the founding check "voters": all nodes of a cluster must list the same set of voters.
//!
//! Kafka never compares the lists. Each node counts votes and looks for the leader according to its own list, so the cluster may work
//! until the wrong controller wins an election.

mod agreed;
mod mismatch;
pub(super) mod other_cluster;

use crate::base::advice::existing_data::KEEP_VOTERS;
use crate::base::founding_rule::{
    self, FixedMembers, FoundingCheck, FoundingContext, FoundingPremise, FoundingResult, FoundingRule, ROLES,
    SERVERS, VOTERS,
};
use crate::base::lookups::outliers::difference::{VoterListDifference, agree, describe};
use crate::base::lookups::outliers::reference;
use crate::base::lookups::voter_lists::{NodeWithVoters, agreed_voters, is_on_loopback};
use crate::base::prelude::*;
use mismatch::{MismatchOutcome, VoterMismatch};

const SAME_LIST: &str = "Use the same voter list on every node, brokers included.";

/// The maximum number of other voter lists that a finding shows.
const MOST_SHOWN: usize = 16;

pub(crate) const CHECK: FoundingRule = FoundingRule {
    check: FoundingCheck::Voters,
    judge,
    relies_on: FoundingPremise::on(&[VOTERS, SERVERS, ROLES, "node.id"], FixedMembers::Controllers),
};

fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    let differing = compare(cx);
    if differing.is_empty() {
        return agreed::answer(cx);
    }
    out.extend(differing);
    Ok(founding_rule::FoundingOutcome::Broken)
}

/// One finding for each voter list that differs from the reference, which is the list most likely to be right.
fn compare(cx: &OneCluster<'_>) -> Sink {
    let mut out = Sink::new();
    let lists: Vec<&NodeWithVoters<'_>> =
        cx.listed().iter().filter(|list| !list.voters.may_have_more).collect();
    let Some(reference) = reference::choose(cx, &lists) else { return out };

    let agreeing = lists.iter().filter(|list| agree(list, reference));
    let agreeing = Vec::from_iter(agreeing.map(|list| list.node));
    let controllers_agree =
        agreed_voters(cx.members()).is_some_and(|ids| Some(ids) == reference.node.voter_ids());

    for list in &lists {
        let Some(mismatch) = VoterMismatch::of(cx, list, reference) else { continue };

        let mut finding = finding(&mismatch, &agreeing);
        finding.identity.former_owner = former_owner(cx, &mismatch);
        finding.impact.differing_voters = mismatch.voter_ids();
        let finding = with_evidence(finding, &mismatch, &lists);
        out.push(with_help(cx, finding, &mismatch, controllers_agree));
    }
    out
}

/// The node and file by which older baselines identify this finding. They treated a name without its domain, or the port inside a
/// container, as the right value, and so reported the other node.
fn former_owner(
    cx: &OneCluster<'_>,
    VoterMismatch { reference, differences, .. }: &VoterMismatch<'_>,
) -> Option<(String, FileId)> {
    let was_taken_as_right = |difference: &VoterListDifference<'_>| {
        let (actual, expected) = difference.actual().zip(difference.expected())?;
        if actual.port() == expected.port() {
            return Some(expected.host()?.split_once('.')?.0 == actual.host()?);
        }
        let voter = cx.members().find(|node| node.id() == actual.id)?;
        Some(voter.controller_listeners()?.first()?.port() == actual.port())
    };
    if !differences.iter().all(|difference| was_taken_as_right(difference) == Some(true)) {
        return None;
    }
    let place = cx.sources.origin(differences.first()?.expected()?.entry.span());
    Some((path::file_name(cx.model.workload_name(reference.node)).to_owned(), place.file))
}

/// Points at the first entry that must change. If entries are only missing, it points at the whole list.
fn finding(mismatch: &VoterMismatch<'_>, agreeing: &[&Node]) -> Finding {
    let VoterMismatch { list, differences, .. } = mismatch;
    let message = describe(list.node, differences, agreeing);

    let first = differences.first();
    let place = first.and_then(VoterListDifference::actual).map_or(list.setting.place(), |voter| voter.entry);
    let label = match first {
        Some(VoterListDifference::Missing(voter)) => format!("{} is missing", voter.entry),
        Some(VoterListDifference::Extra(_)) => "no other node lists this voter".to_owned(),
        _ => "not the same on every node".to_owned(),
    };

    // The harm is set explicitly: whatever effect `with_help` chooses, the election depends on the lists.
    Finding::at(Code::KL116, place, message)
        .harm(ClusterHarm::BlocksLink)
        .label(label)
        .node(list.node)
        .key(VOTERS)
}

/// Adds labels on the lists of the other nodes, and on the further entries that differ.
fn with_evidence(
    mut finding: Finding,
    mismatch: &VoterMismatch<'_>,
    lists: &[&NodeWithVoters<'_>],
) -> Finding {
    let others = lists.iter().filter(|other| other.node != mismatch.list.node);
    for other in others.take(MOST_SHOWN) {
        let title = other.node.title();
        finding = finding.node(other.node);

        for difference in &mismatch.differences {
            finding = match difference.expected().and_then(|voter| other.entry_for(&voter)) {
                Some(voter) => finding.related_value(voter.entry, format!("on {title}")),
                None => finding.related_value(other.setting.place(), format!("the voter list of {title}")),
            };
        }
    }

    for voter in mismatch.differences.iter().skip(1).filter_map(VoterListDifference::actual) {
        finding = finding.related_value(voter.entry, "this entry differs too");
    }
    finding
}

fn with_help(
    cx: &Context<'_>,
    finding: Finding,
    mismatch: &VoterMismatch<'_>,
    controllers_agree: bool,
) -> Finding {
    match mismatch.outcome(cx) {
        MismatchOutcome::LeadsAlone => {
            let finding = finding.effect(Effect::DataAtRisk, None).help(
                "A controller that lists only itself can form a second quorum, which silently loses data. If it has \
                 run with that list, do not start or restart any node before you have read `kraftlint explain KL975`.",
            );
            advise_same_list(finding, mismatch, controllers_agree)
        }
        MismatchOutcome::MissesLeader => {
            advise_same_list(finding.help(why_it_fails(mismatch)), mismatch, controllers_agree)
        }
        MismatchOutcome::AsksOtherCluster(other) => finding
            .help(format!(
                "This list points to {other}, a controller of another cluster, so the node never joins its \
                 own cluster."
            ))
            .advise(format!("Use the same voter list as {}.", mismatch.reference.node)),
        MismatchOutcome::AsksExtraVoters => finding
            .severity(Severity::Warning)
            .effect(Effect::Misbehaves, None)
            .help("Every node should have the same voter list.")
            .advise(
                "Remove the entry if that controller does not exist; otherwise add it to the other lists.",
            )
            .precaution(KEEP_VOTERS),
        MismatchOutcome::MayBeAlias => finding
            .severity(Severity::Warning)
            .help(why_hosts_matter(mismatch))
            .advise("Use the same address for each voter on every node."),
    }
}

fn why_it_fails(mismatch: &VoterMismatch<'_>) -> &'static str {
    if !mismatch.changes_voters() {
        return "A node with the wrong host or port for a voter cannot join while that voter is the leader.";
    }
    if mismatch.differences.iter().any(|difference| matches!(difference, VoterListDifference::Missing(_))) {
        return "Every node needs the complete voter list: if the elected leader is missing from it, the node cannot join.";
    }
    "Each node counts votes and looks for the leader using its own list, so the lists must match."
}

fn why_hosts_matter(mismatch: &VoterMismatch<'_>) -> &'static str {
    let is_ip = |voter: Voter<'_>| voter.host().is_some_and(address::is_ip) && !is_on_loopback(&voter);
    let mut entries = mismatch.differences.iter().flat_map(|one| [one.actual(), one.expected()]).flatten();
    if entries.all(is_ip) {
        return "This is probably a typo: it only works if both IP addresses belong to the same node.";
    }
    "This only works if both host names resolve to the same node."
}

fn advise_same_list(finding: Finding, mismatch: &VoterMismatch<'_>, controllers_agree: bool) -> Finding {
    let finding = finding.advise(SAME_LIST);
    // Only the user knows which controllers have the data.
    if mismatch.changes_voters() && !controllers_agree { finding.precaution(KEEP_VOTERS) } else { finding }
}
