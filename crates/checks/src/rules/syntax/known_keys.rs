//! Which keys Kafka knows in each kind of properties file, and which values it refuses for them.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values;
use kraftlint_model::DocumentKind;

/// The scopes whose keys have a meaning in a document.
pub(super) fn scopes(kind: DocumentKind) -> &'static [Scope] {
    match kind {
        DocumentKind::Server => &[Scope::Server],
        DocumentKind::Client(ClientKind::Producer) => &[Scope::Producer],
        DocumentKind::Client(ClientKind::Consumer) => &[Scope::Consumer],
        DocumentKind::Client(_) => &[Scope::Admin, Scope::Producer, Scope::Consumer],
        DocumentKind::Meta => &[],
    }
}

pub(super) fn is_known(kind: DocumentKind, key: &str) -> bool {
    scopes(kind).iter().any(|s| !catalog::defs(*s, key).is_empty())
}

/// The releases that know the key, if all of them reject the value because of its type or range.
pub(super) fn refuses(
    kind: DocumentKind,
    key: &str,
    value: &str,
    versions: VersionSet,
) -> Option<VersionSet> {
    let judgement = accepted_values::judge(*scopes(kind).first()?, key, value, versions);
    judgement.is_malformed().then_some(judgement.known)
}
