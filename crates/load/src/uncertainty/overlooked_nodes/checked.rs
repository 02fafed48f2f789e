//! What the nodes of the model account for: their lines, and whatever describes one of them again.

use super::written::WrittenIdentity;
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, addresses};

/// The lines that reach a node, also those that a later line replaces.
pub(super) fn lines(model: &Model, sources: &Sources) -> HashSet<(FileId, usize)> {
    let mut places = Vec::new();
    for node in &model.nodes {
        for setting in node.settings.iter().filter(|setting| IdentityKey::of(setting.key()).is_some()) {
            places.push(setting.name.span());
            places.extend(setting.value.slice().spans());
            places.extend(&setting.overrides);
        }
        for variable in variables(model, node).filter(|one| IdentityKey::of(one.name.as_str()).is_some()) {
            places.push(variable.name.span());
            places.extend(&variable.overrides);
        }
    }
    places.into_iter().map(|place| sources.line(sources.origin(place))).collect()
}

fn variables<'m>(model: &'m Model, node: &Node) -> impl Iterator<Item = &'m Variable> + use<'m> {
    model.process_of(node).into_iter().flat_map(|process| &process.environment)
}

/// What tells nodes apart. A value that is not an address, such as a variable, counts as it is written.
#[derive(PartialEq, Eq, Hash)]
enum Mark {
    Address(String, u16),
    Text(String),
}

/// Each voter, with the advertised addresses and the ids of the nodes that list it.
pub(super) struct CheckedIdentities(HashMap<Mark, HashSet<Mark>>);

impl CheckedIdentities {
    pub(super) fn of(model: &Model, sources: &Sources) -> CheckedIdentities {
        /// The first few show which quorum it is.
        const MOST_VOTERS: usize = 9;

        let mut all: HashMap<Mark, HashSet<Mark>> = HashMap::default();
        for node in &model.nodes {
            let own = [node.settings.get("advertised.listeners"), node.id_setting()];
            let voters = node.quorum_list().map(|list| marks_of_text(list, sources)).unwrap_or_default();
            for voter in voters.into_iter().take(MOST_VOTERS) {
                all.entry(voter)
                    .or_default()
                    .extend(own.iter().flatten().flat_map(|one| marks_of_text(&one.value, sources)));
            }
        }
        CheckedIdentities(all)
    }

    /// Is each of its nodes a checked one, with the same voters and the same advertised address? Without an address, the id counts.
    pub(super) fn include(&self, written: &WrittenIdentity) -> bool {
        let voters = HashSet::from_iter(written.values(IdentityKey::Voters).flat_map(marks));
        let peers = Vec::from_iter(voters.iter().filter_map(|voter| self.0.get(voter)));
        let is_checked =
            |value| telling_marks(value).iter().any(|mark| peers.iter().any(|known| known.contains(mark)));

        let key =
            if written.has(IdentityKey::Advertised) { IdentityKey::Advertised } else { IdentityKey::Id };
        !peers.is_empty() && written.values(key).all(is_checked)
    }
}

/// Those of its value, and of its line before the variables were filled in.
fn marks_of_text(text: &Text, sources: &Sources) -> Vec<Mark> {
    let written = sources.text(text.place());
    let mut all = marks(written.rsplit('=').next().unwrap_or_default().trim_matches(['"', '\'']));
    all.extend(marks(text.as_str()));
    all
}

/// Each node may also advertise `localhost`.
fn telling_marks(value: &str) -> Vec<Mark> {
    let mut all = marks(value);
    if addresses(value).any(|(host, _)| !address::is_loopback(host)) {
        all.retain(|mark| !matches!(mark, Mark::Address(host, _) if address::is_loopback(host)));
    }
    all
}

fn marks(value: &str) -> Vec<Mark> {
    let mut all = vec![Mark::Text(value.trim().to_owned())];
    all.extend(
        addresses(value)
            .filter(|(host, _)| !host.is_empty())
            .map(|(host, port)| Mark::Address(host.to_ascii_lowercase(), port)),
    );
    all
}
