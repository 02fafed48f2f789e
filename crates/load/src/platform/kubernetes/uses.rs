//! Which manifests the nodes depend on. A fault in any other does not keep Kafka from running.

use std::cell::OnceCell;

use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::operators::kinds;
use super::workload::is_kafka;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// All texts in the objects that make the nodes of a group. Among them are their labels, and the names of
/// what they refer to.
#[derive(Default)]
pub(super) struct ObjectTexts<'m>(OnceCell<HashSet<&'m str>>);

impl<'m> ObjectTexts<'m> {
    fn texts(group: &ObjectGroup<'m>) -> HashSet<&'m str> {
        let makers = group.own.iter().copied().filter(|object| runs_kafka(group, object));
        makers.flat_map(|object| object.root.walk()).map(|(_, value)| value.as_str()).collect()
    }

    pub(super) fn have(&self, group: &ObjectGroup<'m>, object: &KubernetesObject) -> bool {
        if object.pod().is_some() || kinds::is_resource(object) {
            return runs_kafka(group, object);
        }

        let texts = self.0.get_or_init(|| ObjectTexts::texts(group));
        let selector = object.root.at("spec.selector").entries();
        let selects = !selector.is_empty() && selector.iter().all(|(_, own)| texts.contains(own.as_str()));
        selects || texts.contains(object.name())
    }
}

fn runs_kafka(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    let mut containers = object.pod().into_iter().flat_map(|pod| pod.items("spec.containers"));
    kinds::is_resource(object) || containers.any(|container| is_kafka(group, container))
}

/// The same question for a file that does not parse, so that only its lines can answer.
pub(super) fn may_be_for_nodes(file: &[u8]) -> bool {
    const SIGNS: [&str; 5] =
        ["kafka.strimzi.io/", "platform.confluent.io/", "process.roles", "PROCESS_ROLES", "_LISTENERS"];
    let is_server = |(key, value): (&str, &str)| {
        (key.ends_with("image") || key == "app") && kafka_signs::names_server(value)
    };
    kafka_signs::lines(file).any(|line| contains_any(line.text, &SIGNS) || line.pair().is_some_and(is_server))
}
