//! Adds the `KafkaTopic` resources of Strimzi and Confluent for Kubernetes to the model.

use super::super::canonical::canonical_text;
use super::resource::{OperatorResource, settings_in};
use crate::shared::prelude::*;
use kraftlint_model::{ObjectName, Operator, Topic, TopicResource};

/// Adds a `KafkaTopic` resource, unless it is only a patch. Also adds the topic itself, if its cluster and its values are certain.
///
/// `owner` is the first node of the topic's cluster, if that cluster is in the files.
pub(super) fn add_topic(
    resource: &OperatorResource<'_>,
    operator: Operator,
    owner: Option<NodeRef>,
    model: &mut Model,
) {
    let topic = read_topic(resource, operator, owner);
    if topic.is_unpatched && owner.is_some() {
        model.topics.push(Topic {
            name: topic.name.clone(),
            partitions: topic.partitions.clone(),
            replication: resource.spec.text("replicas"),
            configs: topic.configs.clone(),
            bootstrap: None,
            is_remote: true,
            folder: topic.folder.clone(),
            process: None,
            owner,
            span: resource.name.span(),
        });
    }

    if !resource.group.context.overlays.is_patch(resource.object) {
        model.topic_resources.push(topic);
    }
}

fn read_topic(resource: &OperatorResource<'_>, operator: Operator, owner: Option<NodeRef>) -> TopicResource {
    let spec = resource.spec;
    let (name_key, partitions_key, config_key) = match operator {
        Operator::Strimzi => ("topicName", "partitions", "config"),
        Operator::Confluent => ("name", "partitionCount", "configs"),
    };
    let cluster = match operator {
        Operator::Strimzi => resource.cluster_label().scalar().cloned(),
        Operator::Confluent => spec.text("kafkaClusterRef.name"),
    };
    let is_managed = match operator {
        // Strimzi does not see a resource without the cluster label.
        Operator::Strimzi => {
            cluster.is_some() && resource.annotation("strimzi.io/managed").as_str() != "false"
        }
        Operator::Confluent => true,
    };

    let object_name = canonical_text(resource.object.root.lookup("metadata.name"), &resource.name);
    TopicResource {
        operator,
        object: ObjectName { name: object_name, namespace: resource.namespace.clone() },
        title: resource.qualified_name(),
        folder: resource.group.folder.to_owned(),
        name: spec.text(name_key).unwrap_or_else(|| resource.name.clone()),
        cluster,
        owner,
        partitions: spec.text(partitions_key),
        configs: settings_in(spec.lookup(config_key)),
        is_managed,
        is_unpatched: resource.is_final(),
    }
}
