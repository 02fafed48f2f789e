//! The Job with which the chart creates the topics in `provisioning.topics`.

use super::super::super::installs::tree::{map, scalar};
use super::super::texts::{as_helm_prints, generated_text};
use super::super::values::BitnamiValues;
use super::builder::ChartObjectBuilder;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the Job, or `None` if provisioning is disabled or has no topic with a name.
pub(super) fn provisioning_job(builder: &ChartObjectBuilder<'_>) -> Option<YamlValue> {
    let values = builder.values;
    let topics = values.written("provisioning.topics").list();
    if topics.is_empty() || !values.is_enabled("provisioning.enabled") {
        return None;
    }

    let span = values.span("provisioning");
    let server = format!("{}:{}", values.full_name(), values.text("service.ports.client"));
    let mut script = Text::empty_at(span);
    for topic in topics {
        append_create_command(&mut script, values, topic, &server);
    }
    if script.as_str().is_empty() {
        return None;
    }

    let command = builder.list([builder.literal("/bin/bash"), builder.literal("-c"), scalar(script)]);
    let container =
        [("name", builder.literal("kafka-provisioning")), ("image", builder.image()), ("command", command)];
    let body = map(span, [("spec.template.spec.containers", builder.list([map(span, container)]))]);
    Some(builder.object("Job", generated_text(&(values.full_name() + "-provisioning"), span), body))
}

/// Appends the line that creates `topic` to `script`, unless the topic has no name.
fn append_create_command(script: &mut Text, values: &BitnamiValues<'_>, topic: &YamlValue, server: &str) {
    let Some(name) = topic.text("name") else { return };
    let span = name.span();
    let command = format!(
        "kafka-topics.sh --create --if-not-exists --bootstrap-server {server} --command-config /tmp/client.properties"
    );
    script.push_decoded(&command, span);

    for (option, value) in topic_options(values, topic, name) {
        // A quote in the value would end the quoted word.
        let value = if value.as_str().contains('\'') { Text::hole(value.span()) } else { value };
        script.push_decoded(&format!(" {option} '"), span);
        script.push(value.slice());
        script.push_decoded("'", span);
    }
    script.push_decoded("\n", span);
}

/// Returns the options of `kafka-topics.sh` that describe `topic`, each with its value.
fn topic_options(values: &BitnamiValues<'_>, topic: &YamlValue, name: Text) -> Vec<(&'static str, Text)> {
    let value_or = |key: &str, default_path: &str| {
        topic.lookup(key).canonical_scalar().unwrap_or_else(|| values.text(default_path))
    };
    let mut options = vec![
        ("--topic", name),
        ("--replication-factor", value_or("replicationFactor", "provisioning.replicationFactor")),
        ("--partitions", value_or("partitions", "provisioning.numPartitions")),
    ];
    for (key, value) in topic.lookup("config").entries() {
        let mut setting = key.clone();
        setting.push_decoded("=", key.span());
        setting.push(as_helm_prints(value).unwrap_or_else(|| Text::hole(key.span())).slice());
        options.push(("--config", setting));
    }
    options
}
