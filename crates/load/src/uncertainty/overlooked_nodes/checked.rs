//! Recognises the settings that the nodes in the model account for: their own lines, and other lines that describe the same nodes.

use super::written::WrittenIdentity;
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, hosts_and_ports};

/// A file and the number of a line in it.
pub(super) type LineInFile = (FileId, usize);

/// Returns the lines that set the identity of a node, including lines that a later line overrides.
pub(super) fn identity_lines(model: &Model, sources: &Sources) -> HashSet<LineInFile> {
    let mut places = Vec::new();
    for node in &model.nodes {
        for setting in node.settings.iter().filter(|setting| IdentityKey::from_name(setting.key()).is_some())
        {
            places.push(setting.name.span());
            places.extend(setting.value.slice().spans());
            places.extend(&setting.overridden);
        }

        let Some(process) = model.process_of(node) else { continue };
        for variable in &process.environment {
            if IdentityKey::from_name(variable.name.as_str()).is_some() {
                places.push(variable.name.span());
                places.extend(&variable.overrides);
            }
        }
    }
    places.into_iter().map(|place| sources.line(sources.origin(place))).collect()
}

/// A part of a setting's value by which two descriptions of a node are matched.
#[derive(PartialEq, Eq, Hash)]
enum Token {
    /// A host in lower case, and a port.
    Address(String, u16),
    /// The whole value as it is written, which also matches ids and unexpanded variables.
    Text(String),
}

/// The identities of the nodes that kraftlint checks, grouped by quorum.
pub(super) struct CheckedIdentities {
    /// For each voter, the advertised listeners and ids of the nodes that list it.
    members_by_voter: HashMap<Token, HashSet<Token>>,
}

impl CheckedIdentities {
    pub(super) fn new(model: &Model, sources: &Sources) -> CheckedIdentities {
        /// The first few tokens of a list of voters are enough to identify the quorum.
        const MAX_VOTER_TOKENS: usize = 9;

        let mut members_by_voter: HashMap<Token, HashSet<Token>> = HashMap::default();
        for node in &model.nodes {
            let Some(voters) = node.quorum_list() else { continue };
            let identifying_settings = [node.settings.get("advertised.listeners"), node.id_setting()];

            for voter in written_and_expanded_tokens(voters, sources).into_iter().take(MAX_VOTER_TOKENS) {
                let members = members_by_voter.entry(voter).or_default();
                for setting in identifying_settings.iter().flatten() {
                    members.extend(written_and_expanded_tokens(&setting.value, sources));
                }
            }
        }
        CheckedIdentities { members_by_voter }
    }

    /// Returns `true` if each node that `identity` describes shares a voter and an advertised address with a checked node.
    ///
    /// If `identity` has no advertised listeners, the ids are compared instead.
    pub(super) fn contains(&self, identity: &WrittenIdentity) -> bool {
        let voters = HashSet::from_iter(identity.values(IdentityKey::Voters).flat_map(value_tokens));
        let quorums = Vec::from_iter(voters.iter().filter_map(|voter| self.members_by_voter.get(voter)));
        if quorums.is_empty() {
            return false;
        }

        let is_member = |token: &Token| quorums.iter().any(|members| members.contains(token));
        let key =
            if identity.has_key(IdentityKey::Advertised) { IdentityKey::Advertised } else { IdentityKey::Id };
        identity.values(key).all(|value| distinguishing_tokens(value).iter().any(is_member))
    }
}

/// Returns the tokens of `value`, both before and after its variables were expanded.
fn written_and_expanded_tokens(value: &Text, sources: &Sources) -> Vec<Token> {
    let source_text = sources.text(value.place());
    // The source text may include the name and quotes, as in `KAFKA_NODE_ID="${ID}"`.
    let written_value = source_text.rsplit('=').next().unwrap_or_default().trim_matches(['"', '\'']);

    let mut all_tokens = value_tokens(written_value);
    all_tokens.extend(value_tokens(value.as_str()));
    all_tokens
}

/// Returns the tokens of `value`, without loopback addresses if it has another address. Any node may also advertise `localhost`.
fn distinguishing_tokens(value: &str) -> Vec<Token> {
    let mut tokens = value_tokens(value);
    if hosts_and_ports(value).any(|(host, _)| !address::is_loopback(host)) {
        tokens.retain(|token| !matches!(token, Token::Address(host, _) if address::is_loopback(host)));
    }
    tokens
}

/// Returns a token for the whole `value`, followed by one for each address in it that has a host.
fn value_tokens(value: &str) -> Vec<Token> {
    let mut tokens = vec![Token::Text(value.trim().to_owned())];
    for (host, port) in hosts_and_ports(value) {
        if !host.is_empty() {
            tokens.push(Token::Address(host.to_ascii_lowercase(), port));
        }
    }
    tokens
}
