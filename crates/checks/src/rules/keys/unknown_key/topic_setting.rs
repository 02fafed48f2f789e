//! KL501: a setting that no topic has, in a command that creates or changes one.
//!
//! Seen on real brokers of 3.9.2 and 4.3.1 (`oracle/kafka/boot`): unlike other unknown keys, Kafka refuses it.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for topic in &cx.model.topics {
        for (key, _) in &topic.configs {
            let Some(name) = key.known_str().map(str::trim) else { continue };
            // Other makers of brokers have settings of their own, such as confluent.placement.constraints.
            let is_foreign = starts_with_any(name, &["confluent.", "redpanda."]);
            if name.is_empty() || is_foreign || catalog::known_in(ConfigScope::Topic, name) != 0 {
                continue;
            }
            let near = catalog::nearest(&[ConfigScope::Topic], name, catalog::all_releases());
            // So may a fork of Kafka.
            let is_other = |node: &Node| node.process.is_some() && !node.is_image_known;
            if near.is_none()
                && catalog::known_in(ConfigScope::Server, name) == 0
                && cx.nodes_near(key.file()).any(is_other)
            {
                continue;
            }
            let hint = near.map_or_else(String::new, |near| format!("; did you mean {}?", near.key));
            out.push(
                Finding::at(Code::KL501, key.slice(), format!("`{name}` is not a topic setting{hint}"))
                    .severity(Severity::Error)
                    .topic(&topic.name)
                    .label("unknown key")
                    .help("Correct the name, or remove the setting. Otherwise, creating or altering the topic fails \
                 with `Unknown topic config name`."),
            );
        }
    }
}
