//! KL020: a setting of Kafka among the options for Java.
//!
//! Source: `kafka.Kafka` reads its settings from a file and from `--override`, and no system properties.

use crate::base::lookups::{ignored_setting_cost, jvm};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(jvm::variables(cx.node).find_map(|(name, value)| finding(name, value)));
}

pub(crate) fn in_scripts(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        if script.actions.server_starts().is_empty() {
            continue;
        }
        let mut options =
            script.actions.exports().filter(|(name, _)| jvm::VARIABLES.contains(&name.as_str()));
        out.extend(options.find_map(|(name, value)| finding(name, value)));
    }
}

/// The key in `-Dlog.dirs=/data`, if only a file may set it.
fn setting(option: Slice<'_>) -> Option<&str> {
    let (key, _) = option.as_str().strip_prefix("-D")?.split_once('=')?;
    // The client for ZooKeeper reads system properties.
    let is_for_kafka = key.contains('.') && !key.starts_with("zookeeper.");
    let is_known = key.starts_with("listener.name.") || !catalog::defs(ConfigScope::Server, key).is_empty();
    (is_for_kafka && is_known).then_some(key)
}

fn finding(name: &Text, value: &Text) -> Option<Finding> {
    // The files of Log4j may use any property.
    if name.as_str() == "KAFKA_LOG4J_OPTS" {
        return None;
    }
    let (option, key) = jvm::options(value).find_map(|option| Some((option, setting(option)?)))?;
    let is_costly = jvm::options(value).filter_map(setting).any(ignored_setting_cost::matters);
    let message = format!("Kafka does not read {key} from the JVM options");
    let finding = Finding::at(Code::KL020, option, message)
        .severity(ignored_setting_cost::severity(is_costly))
        .label("has no effect here")
        .help(format!(
            "{name} only configures the JVM. Set {key} in Kafka's properties file or, in a container, as \
             its own variable."
        ))
        .key(key);
    Some(finding)
}
