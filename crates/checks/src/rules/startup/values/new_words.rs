//! The words that a release may know although the catalog does not: a codec, a protocol, an assignor.

use super::Instances;
use crate::base::finding::newer_release::lower_for_release;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values;
use kraftlint_knowledge::kafka::catalog::ConfigType;
use kraftlint_knowledge::kafka::version::KafkaRelease;
use kraftlint_knowledge::spelling;

/// Makes a warning of a finding about the value of `key`, if that may have come with the release of the node.
pub(in crate::rules::startup) fn allow_for_new_word(
    finding: Finding,
    node: &Node,
    key: &str,
    value: &Text,
) -> Finding {
    match node.newer_series() {
        Some(release) if finding.code == Code::KL505 && has_new_word(key, value, release.judged_as) => {
            lower_for_release(finding, Severity::Warning, release)
        }
        _ => finding,
    }
}

/// Whether the value has words that `last` does not know, and none of them is a slip.
fn has_new_word(key: &str, value: &Text, last: KafkaRelease) -> bool {
    let defs = catalog::defs(ConfigScope::Server, key);
    let Some(def) = defs.iter().find(|def| VersionSet::from_bits(def.releases).intersects(last.into()))
    else {
        return false;
    };
    let known = match Instances::of(key) {
        Some(instances) => instances.names.iter().map(|(name, _)| *name).collect(),
        None => accepted_values::allowed_words(def),
    };
    let mut unknown = match def.ty {
        ConfigType::List => list::elements(value.slice()).map(Slice::as_str).collect(),
        _ => vec![value.as_str().trim()],
    };
    unknown.retain(|word| !known.contains(word));

    !known.is_empty() && !unknown.is_empty() && unknown.iter().all(|word| may_be_new(word, &known))
}

fn may_be_new(word: &str, known: &[&str]) -> bool {
    let is_word = word.starts_with(|first: char| first.is_ascii_alphabetic())
        && word.chars().all(|sign| sign.is_ascii_alphanumeric() || matches!(sign, '_' | '-' | '.'));
    is_word && !known.iter().any(|right| is_slip(&word.to_lowercase(), &right.to_lowercase()))
}

fn is_slip(word: &str, right: &str) -> bool {
    // Two changed letters make another word of one as short as `xz`.
    word == right || word.len() > 3 && spelling::is_near(word, right)
}
