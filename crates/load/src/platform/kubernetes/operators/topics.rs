//! The resources `KafkaTopic` of both operators.

use super::super::fixed;
use super::resource::{OperatorResource, settings};
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::{ObjectName, Operator, Topic, TopicResource};

/// Adds one. `owner` is the first node of its cluster, if that is in the files.
pub(super) fn add(
    found: &OperatorResource<'_>,
    operator: Operator,
    owner: Option<NodeRef>,
    model: &mut Model,
) {
    let resource = resource(found, operator, owner);
    if resource.is_final && owner.is_some() {
        model.topics.push(Topic {
            name: resource.name.clone(),
            partitions: resource.partitions.clone(),
            replication: found.spec.text("replicas"),
            configs: resource.configs.clone(),
            bootstrap: None,
            is_remote: true,
            folder: resource.folder.clone(),
            process: None,
            owner,
            span: found.name.span(),
        });
    }

    if !found.group.all.overlays.is_patch(found.object) {
        model.topic_resources.push(resource);
    }
}

fn resource(found: &OperatorResource<'_>, operator: Operator, owner: Option<NodeRef>) -> TopicResource {
    let (root, spec) = (&found.object.root, found.spec);
    let (name, partitions, config) = match operator {
        Operator::Strimzi => ("topicName", "partitions", "config"),
        Operator::Confluent => ("name", "partitionCount", "configs"),
    };
    let cluster = match operator {
        Operator::Strimzi => root.at("metadata.labels").get(CLUSTER_LABEL).scalar().cloned(),
        Operator::Confluent => spec.text("kafkaClusterRef.name"),
    };

    // Strimzi does not see a resource without its label.
    let is_managed = operator == Operator::Confluent
        || (cluster.is_some() && found.annotation("strimzi.io/managed").as_str() != "false");
    let object_name = fixed::uniform(root.at("metadata.name"), &found.name);
    TopicResource {
        operator,
        object: ObjectName { name: object_name, namespace: found.namespace.clone() },
        title: found.title(),
        folder: found.group.folder.to_owned(),
        name: spec.text(name).unwrap_or_else(|| found.name.clone()),
        cluster,
        owner,
        partitions: spec.text(partitions),
        configs: settings(spec.at(config)),
        is_managed,
        is_final: found.is_final(),
    }
}
