//! Tells the topic of a smoke test from one that holds data.

use super::step::StepEffect;
use super::variables::partly_known;
use crate::shared::prelude::*;
use kraftlint_model::storage::partly_known::PartlyKnown;
use kraftlint_reading::text::{HOLE, Holes as _, fits};

/// For `kafka-topics --create`, and for a producer, whose first message creates a missing topic.
pub(super) fn creation(sources: &Sources, command: &Command) -> Option<StepEffect> {
    let created = script::create_topic(command).and_then(|created| created.name);
    let name = created.as_ref().map(Text::slice).or_else(|| script::produced_topic(command))?;
    Some(StepEffect::CreateTopic(partly_known(sources, name)))
}

/// Do these effects create the topic and then delete it, as a smoke test does? The test may also delete its leftovers first.
pub(super) fn is_scratch_topic<'e>(
    name: &PartlyKnown,
    effects: impl Iterator<Item = &'e StepEffect>,
) -> bool {
    let mut is_created = false;
    for effect in effects {
        match effect {
            StepEffect::CreateTopic(created) => is_created |= may_only_delete(name, created),
            StepEffect::DeleteTopic(deleted, _) if is_created && deleted == name => return true,
            _ => {}
        }
    }
    false
}

fn may_only_delete(deleted: &PartlyKnown, created: &PartlyKnown) -> bool {
    // `--topic` takes a regular expression. One that matches every topic deletes more than the created one.
    let pattern = deleted.text.replace(".*", &HOLE.to_string());
    let is_specific = pattern.chars().any(|sign| sign != HOLE);
    // `orders-$OLD` is not `orders-$NEW`.
    let needs_same_variables = deleted.text.has_hole() && created.text.has_hole();
    deleted == created || is_specific && !needs_same_variables && fits(&pattern, &created.text)
}
