//! One wrong sign spoils a whole setting. The checks that follow Kafka say how bad that is, and the finding about the sign
//! takes their place, because only its advice ends the matter.

use crate::base::prelude::*;
use crate::run::consequences::{Owner, owners};

/// Drops the other findings about the keys of each typo, and makes it as severe as the worst of them.
pub(crate) fn gather(found: &mut Sink, cx: &Context<'_>) {
    let mut typos =
        Vec::from_iter(found.extract_if(.., |finding| finding.is_typo && cx.is_selected(finding)));
    if typos.is_empty() {
        return;
    }

    let mut by_key = HashMap::default();
    for (number, typo) in typos.iter().enumerate() {
        for key in &typo.keys {
            by_key.extend(owners(typo).map(|owner| ((owner, key.clone()), number)));
        }
    }

    found.retain(|finding| {
        let mut is_explained = false;
        for setting in settings_of(finding) {
            if let Some(typo) = by_key.get(&setting).and_then(|number| typos.get_mut(*number)) {
                raise(typo, finding);
                is_explained = true;
            }
        }
        !is_explained
    });
    found.append(&mut typos);
}

/// The settings that a finding rests on. A gap stays a gap, and the user's own rules are about what is written.
fn settings_of(finding: &Finding) -> Vec<(Owner, String)> {
    if finding.code == Code::KL903 || finding.policy.is_some() {
        return Vec::new();
    }
    let with_keys = |owner| finding.keys.iter().map(move |key| (owner, key.clone()));
    if let Some(blame) = &finding.blame {
        return blame.nodes.iter().copied().map(Owner::Node).flat_map(with_keys).collect();
    }
    owners(finding).flat_map(with_keys).collect()
}

fn raise(typo: &mut Finding, consequence: &Finding) {
    if consequence.severity > typo.severity {
        typo.severity = consequence.severity;
        typo.effect = consequence.effect;
        typo.refused_by = consequence.refused_by;
        typo.refused_in = consequence.refused_in;
    }
}
