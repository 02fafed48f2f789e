//! KL971: a KafkaTopic is deleted, is for another topic, or gets fewer partitions.
//!
//! Source: strimzi-kafka-operator `BatchingTopicController.java`.

use super::differences::{ObjectChange, report};
use super::topics::{self, TopicChange};
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use kraftlint_model::{Operator, TopicResource};

const SECOND_TOPIC: &str = "add a second KafkaTopic, move the producers, and remove the old one when the \
                            consumers have read it.";

pub(crate) fn check(cx: &WholeChange<'_>, out: &mut Sink) {
    for topic in topics::of(cx) {
        let finding = match topic.new {
            None => deleted(cx, &topic),
            Some(new) if new.is_managed && new.is_unpatched && topic.old.is_unpatched => {
                changed(topic.old, new)
            }
            Some(_) => None,
        };
        out.extend(finding.map(|finding| topic.about_it(cx, finding)));
    }
}

fn deleted(cx: &WholeChange<'_>, topic: &TopicChange<'_>) -> Option<Finding> {
    let refuses = |node: &Node| node.lookup("delete.topic.enable").known() == Some("false");
    if topic.broker.is_some_and(|broker| refuses(broker.old) && refuses(broker.new)) {
        return None;
    }

    let TopicResource { object, title, name, folder, operator, .. } = topic.old;
    let keep = match operator {
        Operator::Strimzi => {
            "To keep the topic without this resource, first give it the annotation \
             `strimzi.io/managed: \"false\"`, and apply that alone."
        }
        Operator::Confluent => "Keep the resource until no client needs the topic.",
    };
    let subject = match &object.namespace {
        Some(namespace) => format!("{}@{namespace}", object.name),
        None => object.name.to_string(),
    };

    let message =
        format!("the KafkaTopic {title} is removed, which deletes the topic {name} and its messages");
    let finding = cx.deleted(Code::KL971, object.name.span(), folder, &subject, message).help(
        "The operator deletes the topic when the resource is deleted or pruned. A resource with another name \
         or namespace does not get the messages.",
    );
    Some(finding.advise(keep))
}

fn changed(old: &TopicResource, new: &TopicResource) -> Option<Finding> {
    other_name(old, new).or_else(|| other_cluster(old, new)).or_else(|| fewer_partitions(old, new))
}

fn other_name(old: &TopicResource, new: &TopicResource) -> Option<Finding> {
    let key = if new.operator == Operator::Strimzi { "topicName" } else { "name" };
    let difference = ObjectChange::of(key, &of_topic(new), &old.name, &new.name)?;

    let finding = report(Code::KL971, "a topic cannot be renamed", &[difference])?;
    let help =
        format!("The messages stay in {}. Keep that name. To get another one, {SECOND_TOPIC}", old.name);
    Some(finding.effect(Effect::Misbehaves, None).help(help))
}

fn other_cluster(old: &TopicResource, new: &TopicResource) -> Option<Finding> {
    // The old name may have been a typo.
    old.owner?;
    let difference =
        ObjectChange::of("cluster", &of_topic(new), old.cluster.as_ref()?, new.cluster.as_ref()?)?;

    let finding = report(Code::KL971, "a topic cannot be moved", &[difference])?;
    Some(finding.help(format!("The messages do not follow. Keep the cluster. To move, {SECOND_TOPIC}")))
}

fn fewer_partitions(old: &TopicResource, new: &TopicResource) -> Option<Finding> {
    let (was, is) = (old.partitions.as_ref()?, new.partitions.as_ref()?);
    if is.number::<u32>()? >= was.number()? {
        return None;
    }

    let key = if new.operator == Operator::Strimzi { "partitions" } else { "partitionCount" };
    let difference = ObjectChange::of(key, &of_topic(new), was, is)?;
    let finding = report(Code::KL971, "Kafka cannot remove partitions", &[difference])?;
    let help = format!("The operator refuses the change. Keep {was}. To get fewer, {SECOND_TOPIC}");
    Some(finding.effect(Effect::Misbehaves, None).help(help))
}

fn of_topic(topic: &TopicResource) -> String {
    format!(" of the KafkaTopic {}", topic.title)
}
