//! How one voter list differs from another. Order, spaces and the letter case of hosts do not matter.

use super::majority::have;
use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::prelude::*;
use kraftlint_reading::text::Equality;

#[derive(Clone, Copy)]
pub(crate) enum VoterListDifference<'m> {
    /// An entry that is not in the reference.
    Extra(Voter<'m>),
    /// An entry that is only in the reference.
    Missing(Voter<'m>),
    /// The same id at another port.
    Port { actual: Voter<'m>, expected: Voter<'m> },
    /// The same id and port at another host.
    Host { actual: Voter<'m>, expected: Voter<'m> },
}

impl<'m> VoterListDifference<'m> {
    /// The entry in the list that differs.
    pub(crate) fn actual(&self) -> Option<Voter<'m>> {
        match *self {
            Self::Extra(actual) | Self::Port { actual, .. } | Self::Host { actual, .. } => Some(actual),
            Self::Missing(_) => None,
        }
    }

    /// The entry in the reference.
    pub(crate) fn expected(&self) -> Option<Voter<'m>> {
        match *self {
            Self::Port { expected, .. } | Self::Host { expected, .. } => Some(expected),
            Self::Missing(expected) => Some(expected),
            Self::Extra(_) => None,
        }
    }

    pub(crate) fn adds_or_removes_voter(&self) -> bool {
        matches!(self, Self::Extra(_) | Self::Missing(_))
    }
}

/// In the order of `list`, and then what it lacks.
pub(crate) fn differences<'m>(
    list: &NodeWithVoters<'m>,
    reference: &NodeWithVoters<'m>,
) -> Vec<VoterListDifference<'m>> {
    // An unknown id may be any id.
    if list.voters().chain(reference.voters()).any(|voter| voter.id.is_none()) {
        return Vec::new();
    }

    let mut differences = Vec::new();
    for actual in list.voters() {
        // If an id is repeated, the last entry counts. KL112 reports the others.
        if list.entry_for(&actual).is_some_and(|last| last.entry.bounds() != actual.entry.bounds()) {
            continue;
        }

        let Some(expected) = reference.entry_for(&actual) else {
            differences.push(VoterListDifference::Extra(actual));
            continue;
        };
        if actual.address.port.compare(expected.address.port, false) == Equality::No {
            differences.push(VoterListDifference::Port { actual, expected });
        } else if actual.address.host.compare(expected.address.host, true) == Equality::No {
            differences.push(VoterListDifference::Host { actual, expected });
        }
    }

    let missing = reference.voters().filter(|voter| list.entry_for(voter).is_none());
    differences.extend(missing.map(VoterListDifference::Missing));
    differences
}

pub(crate) fn agree(a: &NodeWithVoters<'_>, b: &NodeWithVoters<'_>) -> bool {
    a.text() == b.text() || differences(a, b).is_empty()
}

/// All differences in one sentence: "c does not list voter 3, unlike a and b".
pub(crate) fn describe(node: &Node, differences: &[VoterListDifference<'_>], agreeing: &[&Node]) -> String {
    let actual = Vec::from_iter(differences.iter().filter_map(VoterListDifference::actual));
    let expected = Vec::from_iter(differences.iter().filter_map(VoterListDifference::expected));
    let entries = |voters: &[Voter<'_>]| join_nodes(voters.iter().map(printable));
    let noun = if differences.len() == 1 { "voter" } else { "voters" };

    if actual.is_empty() {
        let ids = join_nodes(expected.iter().map(|voter| voter.id_text));
        format!("{node} is missing {noun} {ids} from its voter list, unlike {}", join_nodes(agreeing))
    } else if expected.is_empty() {
        format!(
            "{node} has the extra {noun} {} in its voter list, unlike {}",
            entries(&actual),
            join_nodes(agreeing)
        )
    } else {
        format!(
            "{node} has {} in its voter list, but {}",
            entries(&actual),
            have(agreeing, entries(&expected))
        )
    }
}

pub(super) fn printable(voter: &Voter<'_>) -> String {
    voter.entry.as_str().replace(HOLE, "${…}")
}
