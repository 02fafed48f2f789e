//! Recognises the commands that create a topic, to tell the temporary topic of a smoke test from one that holds data.

use super::step::StepEffect;
use super::variables::partly_known;
use crate::shared::prelude::*;
use kraftlint_model::storage::partly_known::PartlyKnown;
use kraftlint_reading::text::{HOLE, Holes as _, matches_with_holes};

/// Returns the effect of `kafka-topics --create`, or of a producer, whose first message creates a missing topic.
pub(super) fn creation_effect(sources: &Sources, command: &Command) -> Option<StepEffect> {
    let created = script::create_topic(command).and_then(|created| created.name);
    let name = created.as_ref().map(Text::slice).or_else(|| script::produced_topic(command))?;
    Some(StepEffect::CreateTopic(partly_known(sources, name)))
}

/// Returns `true` if the `effects` create the topic and then delete it, as a smoke test does.
///
/// An additional deletion before the creation is allowed, because a test may clean up after its previous run.
pub(super) fn is_scratch_topic<'e>(
    name: &PartlyKnown,
    effects: impl Iterator<Item = &'e StepEffect>,
) -> bool {
    let mut is_created = false;
    for effect in effects {
        match effect {
            StepEffect::CreateTopic(created) => is_created |= deletion_targets_topic(name, created),
            StepEffect::DeleteTopic(deleted, _) if is_created && deleted == name => return true,
            _ => {}
        }
    }
    false
}

/// Returns `true` if the name or pattern `deleted` may be meant for just the `created` topic.
fn deletion_targets_topic(deleted: &PartlyKnown, created: &PartlyKnown) -> bool {
    if deleted == created {
        return true;
    }
    // `orders-$OLD` is not `orders-$NEW`.
    if deleted.text.has_hole() && created.text.has_hole() {
        return false;
    }

    // `--topic` takes a regular expression. One that matches every topic deletes more than the created one.
    let pattern = deleted.text.replace(".*", &HOLE.to_string());
    let has_literal_part = pattern.chars().any(|c| c != HOLE);
    has_literal_part && matches_with_holes(&pattern, &created.text)
}
