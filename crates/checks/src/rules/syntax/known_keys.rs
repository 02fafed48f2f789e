//! Which keys Kafka knows in each kind of properties file, and which values it refuses for them.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values;
use kraftlint_model::PropertyFileKind;

/// The scopes whose keys have a meaning in a document.
pub(super) fn scopes(kind: PropertyFileKind) -> &'static [ConfigScope] {
    match kind {
        PropertyFileKind::Server => &[ConfigScope::Server],
        PropertyFileKind::Client(ClientKind::Producer) => &[ConfigScope::Producer],
        PropertyFileKind::Client(ClientKind::Consumer) => &[ConfigScope::Consumer],
        PropertyFileKind::Client(_) => &[ConfigScope::Admin, ConfigScope::Producer, ConfigScope::Consumer],
        PropertyFileKind::Meta => &[],
    }
}

pub(super) fn is_known(kind: PropertyFileKind, key: &str) -> bool {
    scopes(kind).iter().any(|s| !catalog::defs(*s, key).is_empty())
}

/// The releases that know the key, if all of them reject the value because of its type or range.
pub(super) fn refuses(
    kind: PropertyFileKind,
    key: &str,
    value: &str,
    versions: VersionSet,
) -> Option<VersionSet> {
    let judgement = accepted_values::check_acceptance(*scopes(kind).first()?, key, value, versions);
    judgement.is_malformed().then_some(judgement.known)
}
