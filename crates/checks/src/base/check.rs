//! A row in the table of checks. Each theme has its part of the table, `CHECKS`, beside its `mod` lines.
//!
//! The type of a check's function says what it sees, and `run/dispatch.rs` calls it accordingly.

use crate::base::changes::view::OneChange;
use crate::base::changes::whole::WholeChange;
use crate::base::context::state::OneState;
use crate::base::context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
use crate::base::diagnostic::code::Code;
pub(crate) use crate::base::diagnostic::code::Code::*;
use crate::base::finding::{Finding, Sink};
use crate::base::founding_rule::FoundingRule;
use crate::base::lookups::brokers::Brokers;

/// A check, and the rules that it reports. Several rules share a check if they need the same parsed values.
pub(crate) struct Check {
    pub(crate) sees: CheckScope,
    pub(crate) rules: &'static [Code],
}

/// What a check sees.
#[derive(Clone, Copy)]
pub(crate) enum CheckScope {
    Run(fn(&WholeRun<'_>, &mut Sink)),
    Operator(fn(&WholeRun<'_>, &mut Sink)),
    Fallback(fn(&WholeRun<'_>, &mut Sink)),
    File(fn(&OneFile<'_>, &mut Sink)),
    Deployment(fn(&OneDeployment<'_>, &mut Sink)),
    Cluster(fn(&OneCluster<'_>, &mut Sink)),
    Founding(&'static FoundingRule),
    Brokers(fn(&OneCluster<'_>, &Brokers<'_>, &mut Sink)),
    Clients(fn(&OneCluster<'_>, &mut Sink)),
    Node(fn(&OneNode<'_>, &mut Sink)),
    Change(fn(&OneChange<'_>, &mut Sink)),
    Revisions(fn(&WholeChange<'_>, &mut Sink)),
    State(fn(&OneState<'_>, &mut Sink)),
    /// The findings of all checks, once they are weighed.
    Findings(fn(&Context<'_>, &mut [Finding])),
}

/// Sees everything at once, for example to compare clusters.
pub(crate) const fn run(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Run(check), rules }
}

/// The same for the resources of an operator. Its findings replace those of the same rule that other checks have on their lines.
pub(crate) const fn operator(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Operator(check), rules }
}

/// The same for a check that knows less than the others. Its findings only count on lines where they have none.
pub(crate) const fn fallback(check: fn(&WholeRun<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Fallback(check), rules }
}

/// Sees one properties file at a time.
pub(crate) const fn file(check: fn(&OneFile<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::File(check), rules }
}

/// Sees one project at a time.
pub(crate) const fn deployment(check: fn(&OneDeployment<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Deployment(check), rules }
}

/// Sees one cluster at a time.
pub(crate) const fn cluster(check: fn(&OneCluster<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Cluster(check), rules }
}

/// Like [`cluster`], for one of the six checks that also give an answer.
pub(crate) const fn founding(check: &'static FoundingRule, rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Founding(check), rules }
}

/// Like [`cluster`], for a check that needs the number of brokers. It does not run if that is unknown.
pub(crate) const fn brokers(
    check: fn(&OneCluster<'_>, &Brokers<'_>, &mut Sink),
    rules: &'static [Code],
) -> Check {
    Check { sees: CheckScope::Brokers(check), rules }
}

/// Like [`cluster`], and also sees the clients that belong to no cluster, as a cluster without nodes.
pub(crate) const fn cluster_or_clients(
    check: fn(&OneCluster<'_>, &mut Sink),
    rules: &'static [Code],
) -> Check {
    Check { sees: CheckScope::Clients(check), rules }
}

/// Sees one node at a time.
pub(crate) const fn node(check: fn(&OneNode<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Node(check), rules }
}

/// Sees one cluster in two revisions, if there are two.
pub(crate) const fn change(check: fn(&OneChange<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Change(check), rules }
}

/// Sees both revisions at once, also the clusters that only one of them has.
pub(crate) const fn revisions(check: fn(&WholeChange<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::Revisions(check), rules }
}

/// Sees one cluster and its saved state, if it has one.
pub(crate) const fn state(check: fn(&OneState<'_>, &mut Sink), rules: &'static [Code]) -> Check {
    Check { sees: CheckScope::State(check), rules }
}

/// Sees the findings of all other checks, and may reword, raise or hide them. It adds none.
pub(crate) const fn review(check: fn(&Context<'_>, &mut [Finding])) -> Check {
    Check { sees: CheckScope::Findings(check), rules: &[] }
}

impl Check {
    pub(crate) fn as_founding(&self) -> Option<&'static FoundingRule> {
        let CheckScope::Founding(founding) = self.sees else { return None };
        Some(founding)
    }

    /// Lets the check `look`, and adds `whose` each finding is, which a check could forget. Makes sure in tests that the row names every
    /// rule that the check reports.
    pub(crate) fn run(&self, out: &mut Sink, look: impl FnOnce(&mut Sink), whose: impl Fn(&mut Finding)) {
        let start = out.len();
        look(out);
        for finding in out.iter_mut().skip(start) {
            whose(finding);
            debug_assert!(
                self.rules.contains(&finding.code),
                "{} is not in the row of its check",
                finding.code.id()
            );
        }
    }
}
