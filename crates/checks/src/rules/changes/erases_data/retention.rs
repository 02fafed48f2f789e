//! KL962: a new or changed call of `kafka-configs --alter` makes Kafka keep fewer messages.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::retention_lowered::{LIMITS, RetentionLimit, data_lost_by_policy_change};
use crate::rules::changes::values::EffectiveNumber;
use kraftlint_model::Topic;
use kraftlint_model::scripts::deploy_routines::{DataRemoval, RemovedData, RetentionSetting};

const POLICY: &str = "cleanup.policy";

/// Returns a finding if the `setting` of a command keeps less than each value that it may replace.
pub(super) fn finding(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    command: &DataRemoval,
    setting: &RetentionSetting,
) -> Option<Finding> {
    let limit = LIMITS.iter().find(|limit| limit.topic_key == Some(setting.key.as_str()));
    let later_topics = topics_named(cx.model, setting);
    let is_created_elsewhere = later_topics.iter().any(|topic| !topic.span.contains(command.place));
    let is_new_topic = is_created_elsewhere && topics_named(&cx.before.model, setting).is_empty();
    // The retention limits do not apply with `cleanup.policy=compact`.
    let is_only_compacted = values_of(&later_topics, POLICY).iter().any(|policy| policy == "compact");
    if is_new_topic || (limit.is_some() && is_only_compacted) {
        return None;
    }

    let new = setting.value.clone().or_else(|| broker_value(pair.new, limit))?;
    let mut old_values = earlier_values(cx, pair.old, command, setting);
    let is_default = old_values.is_empty();
    if is_default {
        old_values.extend(broker_value(pair.old, limit));
    }
    let losses: Option<Vec<_>> = old_values.iter().map(|old| describe_loss(limit, old, &new)).collect();
    let Loss { was, is, lost } = losses?.pop()?;

    let topics = match setting.topic.as_deref() {
        None => "the brokers".to_owned(),
        Some(name) if name.has_hole() => "a topic".to_owned(),
        Some(name) => format!("the topic {name}"),
    };
    let message = match limit {
        Some(_) => format!("the retention of {topics} is lowered from {was} to {is}"),
        None => format!("{POLICY} of {topics} changes from {was} to {is}, so Kafka keeps less"),
    };
    let help = format!(
        "Soon after this command runs, Kafka deletes {lost}, permanently. Keep the old value until no consumer needs \
         these messages."
    );
    let label = if is_default { format!("the brokers' value is {was}") } else { format!("was {was}") };
    let finding = Finding::new(Code::KL962, command.place, message).label(label).help(help);
    Some(finding.related(pair.new.anchor, "this node loses data").node(pair.new))
}

/// The old and the new value in words, and the messages that the new one deletes.
struct Loss {
    was: String,
    is: String,
    lost: String,
}

/// Compares two values of a `limit`, or of the cleanup policy if there is no limit. Returns `None` if nothing is lost.
fn describe_loss(limit: Option<&RetentionLimit>, old: &str, new: &str) -> Option<Loss> {
    let Some(limit) = limit else {
        let lost = data_lost_by_policy_change(old, new).filter(|_| !old.has_hole())?;
        return Some(Loss { was: old.to_owned(), is: new.to_owned(), lost: lost.to_owned() });
    };
    let (was, is) = limit.describe_if_lowered(old.parse().ok()?, new.parse().ok()?)?;
    Some(Loss { lost: format!("what exceeds {is}"), was, is })
}

/// Returns the values that the same routine has set before, or else those of all earlier commands for the topic.
fn earlier_values(
    cx: &OneChange<'_>,
    old: &Node,
    command: &DataRemoval,
    setting: &RetentionSetting,
) -> Vec<String> {
    let (mut own, mut others) =
        (Vec::new(), values_of(&topics_named(&cx.before.model, setting), &setting.key));
    for removal in old.deploy_effects.deploys.iter().flat_map(|deploy| &deploy.removals) {
        if let RemovedData::Retention(earlier) = &removal.data
            && (&earlier.topic, &earlier.key) == (&setting.topic, &setting.key)
        {
            let values = if removal.routine == command.routine { &mut own } else { &mut others };
            values.extend(earlier.value.clone());
        }
    }
    if own.is_empty() { others } else { own }
}

/// Returns the commands and resources that create or alter the topic of `setting`.
fn topics_named<'m>(model: &'m Model, setting: &RetentionSetting) -> Vec<&'m Topic> {
    model.topics.iter().filter(|topic| setting.topic.as_deref() == Some(topic.name.as_str())).collect()
}

fn values_of(topics: &[&Topic], key: &str) -> Vec<String> {
    let configs = topics.iter().flat_map(|topic| &topic.configs);
    configs.filter(|(name, _)| name.as_str() == key).map(|(_, value)| value.to_string()).collect()
}

/// Returns the value of `limit`, or else of the cleanup policy, for the topics that have none of their own.
fn broker_value(broker: &Node, limit: Option<&RetentionLimit>) -> Option<String> {
    match limit {
        Some(limit) => Some(EffectiveNumber::for_key(broker, limit.key)?.value.to_string()),
        None => broker.lookup("log.cleanup.policy").known().map(str::to_owned),
    }
}
