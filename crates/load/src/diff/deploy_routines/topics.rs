//! Reads what a command does to topics, and tells the temporary topic of a smoke test from one that holds data.

use super::nodes::AffectedNodes;
use super::step::{LocatedEffect, MessageDeletion, StepEffect, span_to_report};
use super::variables::partly_known;
use crate::shared::prelude::*;
use kraftlint_model::scripts::deploy_routines::{RemovedData, RetentionSetting};
use kraftlint_model::storage::partly_known::PartlyKnown;
use kraftlint_reading::text::{HOLE, Holes as _, matches_with_holes};
use script::DeletingCall;

/// Returns the effects of a command that creates a topic or deletes messages. `nodes_at` finds the nodes at its bootstrap servers.
pub(super) fn effects(
    sources: &Sources,
    command: &Command,
    nodes_at: impl Fn(&Text) -> AffectedNodes,
) -> Vec<LocatedEffect> {
    let created = script::create_topic(command).and_then(|created| created.name);
    if let Some(name) = created.as_ref().map(Text::slice).or_else(|| script::produced_topic(command)) {
        return vec![(
            StepEffect::CreateTopic { name: partly_known(sources, name), is_by_producer: created.is_none() },
            command.span,
        )];
    }

    let Some(servers) = command.value("--bootstrap-server") else { return Vec::new() };
    let host = address::host_of(servers.as_str().split(',').next().unwrap_or_default());
    let is_remote = host.contains('.') && !address::is_loopback(host);

    let mut effects = Vec::new();
    for call in script::deleting_calls(command) {
        let (data, topic, place) = match call {
            DeletingCall::Topic { name, option } => {
                let topic = partly_known(sources, name.slice());
                (RemovedData::Topic(topic.text.clone()), Some(topic), span_to_report(sources, option))
            }
            DeletingCall::Records(tool) => (RemovedData::Records, None, span_to_report(sources, tool)),
            DeletingCall::Retention { topic, key, value, entry } => {
                let [topic, value] = [topic, value].map(|text| Some(text?.as_str().to_owned()));
                (RemovedData::Retention(RetentionSetting { topic, key: key.to_owned(), value }), None, entry)
            }
        };
        let deletion = MessageDeletion { data, topic, nodes: nodes_at(&servers.to_text()), is_remote };
        effects.push((StepEffect::DeleteMessages(deletion), place));
    }
    effects
}

/// Returns `true` if `deletion` is about a topic that the `effects` create and then delete, as a smoke test does.
///
/// An additional deletion before the creation is allowed, because a test may clean up after its previous run.
/// With `needs_producer`, they must produce to the topic.
pub(super) fn follows_creation<'e>(
    deletion: &MessageDeletion,
    needs_producer: bool,
    effects: impl Iterator<Item = &'e StepEffect>,
) -> bool {
    let Some(name) = &deletion.topic else { return false };
    let mut is_created = false;
    for effect in effects {
        match effect {
            StepEffect::CreateTopic { name: created, is_by_producer }
                if *is_by_producer || !needs_producer =>
            {
                is_created |= deletion_targets_topic(name, created);
            }
            StepEffect::DeleteMessages(other) if is_created && other.topic == deletion.topic => return true,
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
