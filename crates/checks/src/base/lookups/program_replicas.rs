//! How many replicas a program wants for its own topics.

use super::cluster_programs::leads_to;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{ProgramTopic, TopicCreationTime};

/// The replication factor that the program asks for; `None` if it is unknown or does not matter here.
pub(crate) fn factor<'n>(
    cx: &OneCluster<'_>,
    neighbour: &'n Neighbour,
    topic: &ProgramTopic,
) -> Option<(u32, Option<&'n Setting>)> {
    let is_created = match topic.created {
        TopicCreationTime::Always | TopicCreationTime::CappedAtBrokerCount => true,
        TopicCreationTime::IfKeySet(key) => neighbour
            .non_blank_setting(key)
            .is_some_and(|s| !s.value.as_str().trim().eq_ignore_ascii_case("false")),
        TopicCreationTime::AtSource => is_source(cx, neighbour),
        TopicCreationTime::AtTarget => is_target(cx, neighbour),
    };
    // A single cluster or flow may have a value of its own. `heartbeats.topic.replication.factor` is another topic's.
    let is_other =
        |key: &str| {
            neighbour.program.topics.iter().any(|other| {
                other.factor_key.len() > topic.factor_key.len() && key.ends_with(other.factor_key)
            })
        };
    let is_own = |s: &Setting| {
        s.key().strip_suffix(topic.factor_key).is_some_and(|rest| rest.ends_with('.')) && !is_other(s.key())
    };
    if !is_created || neighbour.settings.iter().any(is_own) {
        return None;
    }
    if let Some(setting) = neighbour.non_blank_setting(topic.factor_key) {
        return Some((setting.value.number()?, Some(setting)));
    }

    let default = topic.default_factor?;
    if !neighbour.is_complete || cx.may_get(neighbour, topic.factor_key) {
        return None;
    }

    Some((default, None))
}

pub(crate) fn is_source(cx: &OneCluster<'_>, neighbour: &Neighbour) -> bool {
    mirrors(cx, neighbour, |flow, alias| flow.starts_with(&format!("{alias}->")))
}

pub(crate) fn is_target(cx: &OneCluster<'_>, neighbour: &Neighbour) -> bool {
    mirrors(cx, neighbour, |flow, alias| flow.ends_with(&format!("->{alias}")))
}

/// Is this cluster, under its alias, part of a flow `a->b` that is enabled?
fn mirrors(cx: &OneCluster<'_>, neighbour: &Neighbour, is_part: impl Fn(&str, &str) -> bool) -> bool {
    let flows = neighbour.settings.iter().filter(|s| s.value.known_str().map(str::trim) == Some("true"));
    let flows: Vec<&str> = flows.filter_map(|s| s.key().strip_suffix(".enabled")).collect();
    neighbour.connections().filter(|link| leads_to(cx, neighbour, link)).any(|link| {
        let alias = link.key_prefix.trim_end_matches('.');
        flows.iter().any(|flow| is_part(flow, alias))
    })
}
