//! What a founding check returns, and the lookups that name what is missing.

use std::ops::Deref;

use crate::base::lookups::voter_lists::is_listed_as_controller;
use crate::base::prelude::*;
pub(crate) use crate::base::report::FoundingCheck;
use crate::base::wording::gap_kinds;
use kraftlint_model::mention::unmarked;
use kraftlint_model::network::node_links::link_address;

/// One of the six checks that every cluster gets an answer to.
pub(crate) struct FoundingRule {
    pub(crate) check: FoundingCheck,
    /// Compares the values, and reports those that contradict each other.
    pub(crate) judge: fn(&FoundingContext<'_>, &mut Sink) -> FoundingResult,
    pub(crate) relies_on: FoundingPremise,
}

/// The outcome of a check, or why it is not known.
pub(crate) type FoundingResult = Result<FoundingOutcome, Inconclusive>;

pub(crate) enum FoundingOutcome {
    /// What was compared.
    Holds(String),
    /// It has reported an error or a warning.
    Broken,
    /// Why there is nothing to compare.
    DoesNotApply(String),
}

pub(crate) fn does_not_apply(why: &str) -> FoundingResult {
    Ok(FoundingOutcome::DoesNotApply(why.to_owned()))
}

pub(crate) const USES_ZOOKEEPER: &str = "the brokers use ZooKeeper";
pub(crate) const SINGLE_NODE: &str = "there is only one node";

/// What a check relies on.
pub(crate) struct FoundingPremise {
    /// The keys whose values it compares.
    pub(crate) keys: &'static [&'static str],
    pub(crate) members: FixedMembers,
    /// The port that must be open, if there is one.
    pub(crate) port: Option<fn(&FoundingContext<'_>) -> Option<u16>>,
    /// What kind of gap it is if one of these is touched.
    pub(crate) lack: InconclusiveReason,
}

impl FoundingPremise {
    pub(crate) const fn on(keys: &'static [&'static str], members: FixedMembers) -> FoundingPremise {
        FoundingPremise { keys, members, port: None, lack: InconclusiveReason::ToSupply }
    }
}

/// The nodes of which no further copies may run.
#[derive(Clone, Copy)]
pub(crate) enum FixedMembers {
    /// Their number does not matter.
    Any,
    Controllers,
    All,
}

/// What keeps a check from an answer.
pub(crate) struct Inconclusive {
    pub(crate) what: String,
    pub(crate) place: Span,
    pub(crate) kind: GapKind,
    pub(crate) lack: InconclusiveReason,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum InconclusiveReason {
    /// The owner can put it into the files or accept the gap, so `--strict` asks for that.
    ToSupply,
    BeyondFiles,
    /// The values are there and do not fit, but no finding of this check says so.
    Verdict,
}

impl Inconclusive {
    pub(crate) fn to_supply(what: String, place: Span, kind: GapKind) -> Inconclusive {
        Inconclusive { what, place, kind, lack: InconclusiveReason::ToSupply }
    }

    pub(crate) fn beyond_files(what: String, place: Span, kind: GapKind) -> Inconclusive {
        Inconclusive { what, place, kind, lack: InconclusiveReason::BeyondFiles }
    }

    pub(crate) fn undecided(what: String, place: Span) -> Inconclusive {
        let kind = GapKind::DoubtfulValue(unmarked(&what).into_owned());
        Inconclusive { what, place, kind, lack: InconclusiveReason::Verdict }
    }
}

/// The cluster that a check answers for.
pub(crate) struct FoundingContext<'m> {
    pub(crate) one: &'m OneCluster<'m>,
    pub(crate) members: Vec<&'m Node>,
    pub(crate) first: &'m Node,
}

impl<'m> FoundingContext<'m> {
    pub(crate) fn kraft_nodes(&self) -> impl Iterator<Item = &'m Node> {
        self.members.iter().copied().filter(|node| node.is_kraft())
    }

    /// The same, and the brokers that migrate from ZooKeeper.
    pub(crate) fn quorum_users(&self) -> impl Iterator<Item = &'m Node> {
        self.members.iter().copied().filter(|node| node.needs_controllers())
    }

    pub(crate) fn uses_zookeeper(&self) -> bool {
        self.kraft_nodes().next().is_none()
    }

    /// Does an operator make the nodes, while the user overrides none of these keys?
    pub(crate) fn operator_sets(&self, keys: &[&str]) -> bool {
        self.members.iter().all(|node| keys.iter().all(|key| gap_kinds::is_left_to_operator(node, key)))
    }

    pub(crate) fn is_single_node(&self) -> bool {
        let has_one_voter = self.first.voter_ids().is_some_and(|ids| ids.len() == 1);
        self.members.len() == 1
            && self.model.instance_count(self.first) == Some(1)
            && (has_one_voter || self.first.id().is_some())
            && self.all_nodes().is_ok()
    }

    /// Makes sure that no voter is missing from the files.
    pub(crate) fn all_nodes(&self) -> Result<(), Inconclusive> {
        let Some(node) = self.kraft_nodes().next() else { return Ok(()) };
        if self.cluster.is_complete || self.cluster.is_declared {
            return Ok(());
        }

        // A controller may have a wrong id, and need not say under which name it runs.
        let quorum = self.quorum(node)?;
        let controllers = self.members.iter().filter(|member| member.is_meant_as_controller()).count();
        let has_all = |node: &Node| {
            link_address::complete_quorum_list(node).is_some_and(|all| all.len() <= controllers)
        };
        // A voter that most nodes do not list is a slip, and not a file that is missing.
        if has_all(node)
            || 2 * self.kraft_nodes().filter(|one| has_all(one)).count() > self.kraft_nodes().count()
        {
            return Ok(());
        }

        if let Some(broker) =
            self.members.iter().find(|one| !one.is_controller() && is_listed_as_controller(self.model, one))
        {
            return Err(Inconclusive::undecided(
                format!("{broker} is listed as a controller, but lacks that role"),
                broker.anchor,
            ));
        }
        if quorum.value.slice().has_hole() {
            return Err(self.missing(node, quorum.key()));
        }
        let what = format!("{node} lists controllers that are not in these files");
        Err(Inconclusive::to_supply(what, quorum.value.span(), GapKind::MissingNodes))
    }

    /// The voters of a node, or else its bootstrap servers.
    pub(crate) fn quorum(&self, node: &'m Node) -> Result<&'m Setting, Inconclusive> {
        let filled = |key| node.settings.get(key).filter(|setting| !setting.value.as_str().trim().is_empty());
        filled(VOTERS).or_else(|| filled(SERVERS)).ok_or_else(|| self.missing(node, VOTERS))
    }

    /// The value of a key, set or by default.
    pub(crate) fn value(&self, node: &'m Node, key: &str) -> Result<&'m str, Inconclusive> {
        let lookup = node.lookup(key);
        match lookup.known() {
            Some(value) if lookup.set().is_some() || node.is_image_known => Ok(value),
            _ => Err(self.missing(node, key)),
        }
    }

    /// Says why a key has no value that can be compared.
    pub(crate) fn missing(&self, node: &Node, key: &str) -> Inconclusive {
        if let Some(setting) = node.settings.get(key) {
            let Some(place) = first_hole(&setting.value) else {
                return Inconclusive::undecided(
                    format!("{key} of {node} is not valid"),
                    setting.value.span(),
                );
            };
            let mut missing = Inconclusive::to_supply(
                format!("{key} of {node} is not known {}", gap_kinds::HAS_HOLE),
                place,
                gap_kinds::value(self, node, setting),
            );
            if gap_kinds::lacks_only_facts(node, setting) {
                missing.lack = InconclusiveReason::BeyondFiles;
            }
            return missing;
        }

        let what = format!("{node} may get {key} from outside these files");
        match &node.settings_gap {
            Some(gap) if gap_kinds::is_left_to_operator(node, key) => {
                Inconclusive::beyond_files(what, gap.span, GapKind::OperatorDefault)
            }
            Some(gap) => Inconclusive::to_supply(what, gap.span, gap_kinds::settings(self, node)),
            None if !node.is_image_known => Inconclusive::to_supply(
                what,
                node.unknown_image_span.unwrap_or(node.anchor),
                gap_kinds::settings(self, node),
            ),
            None => Inconclusive::undecided(format!("{node} does not set {key}"), node.anchor),
        }
    }
}

pub(crate) const ROLES: &str = "process.roles";
pub(crate) const VOTERS: &str = "controller.quorum.voters";
pub(crate) const SERVERS: &str = "controller.quorum.bootstrap.servers";

pub(crate) fn first_hole(value: &Text) -> Option<Span> {
    let at = value.as_str().find(HOLE)?;
    Some(value.slice().range(at..at + HOLE.len_utf8()).span())
}

impl<'m> Deref for FoundingContext<'m> {
    type Target = OneCluster<'m>;

    fn deref(&self) -> &OneCluster<'m> {
        self.one
    }
}
