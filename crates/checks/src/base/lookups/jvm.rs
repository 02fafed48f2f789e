//! The options that a container or a systemd unit gives to Kafka's Java virtual machine.

use crate::base::prelude::*;

/// The variables that `kafka-run-class.sh`, `kafka-server-start.sh` and Java itself read.
pub(crate) const VARIABLES: [&str; 9] = [
    "KAFKA_HEAP_OPTS",
    "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_GC_LOG_OPTS",
    "KAFKA_JMX_OPTS",
    "KAFKA_OPTS",
    "KAFKA_LOG4J_OPTS",
    "EXTRA_ARGS",
    "JAVA_TOOL_OPTIONS",
    "JDK_JAVA_OPTIONS",
];

/// The variables of a node that hold options: name and value.
pub(crate) fn variables(node: &Node) -> impl Iterator<Item = (&Text, &Text)> {
    VARIABLES.iter().filter_map(|name| node.variable(name))
}

/// The variables with options for the Java machine, if all of them are known: those of a container, or of the unit that starts the node.
pub(crate) fn all_options(cx: &OneNode<'_>) -> Option<Vec<Text>> {
    let node = cx.node;
    if let Some(entry) = &node.entrypoint {
        let is_known = entry.has_all_variables && entry.is_unmodified;
        return is_known.then(|| variables(node).map(|(_, value)| value.clone()).collect());
    }
    let [start] = node.starts.as_slice() else { return None };
    let is_option = |(name, _): &&(Text, Text)| VARIABLES.contains(&name.as_str());
    let unit = cx.model.scripts.get(start.span.file).filter(|unit| shows_all_variables(cx, unit.file))?;
    Some(unit.actions.exports().filter(is_option).map(|(_, value)| value.clone()).collect())
}

/// Only a unit does, unless it reads more from a file. A script inherits variables.
pub(crate) fn shows_all_variables(cx: &Context<'_>, file: FileId) -> bool {
    let Some(unit) = cx.model.scripts.get(file) else { return false };
    !unit.settings.is_empty() && unit.actions.commands.iter().all(|command| command.program() != ".")
}

/// Each option, without the quotes that Compose keeps in a list.
pub(crate) fn options(value: &Text) -> impl Iterator<Item = Slice<'_>> {
    let lines = value.slice().split(b'\n');
    let options = lines.flat_map(|line| line.split(b' ')).flat_map(|word| word.split(b'\t'));
    options.filter(|option| !option.as_str().trim().is_empty())
}

/// What follows `prefix` in an option.
pub(crate) fn after<'t>(option: Slice<'t>, prefix: &str) -> Option<Slice<'t>> {
    let text = option.as_str();
    text.starts_with(prefix).then(|| option.range(prefix.len()..text.len()))
}

/// The port that a Java agent opens: `-javaagent:exporter.jar=7071:rules.yml` or `…=0.0.0.0:7071:rules.yml`.
pub(crate) fn agent_port(option: &str) -> Option<u16> {
    let (_, settings) = option.strip_prefix("-javaagent:")?.split_once('=')?;
    let mut parts = settings.split(':');
    let first = parts.next()?;
    first.parse().ok().or_else(|| parts.next()?.parse().ok())
}

/// The ports that the JVM opens besides the listeners: place, port, what opens it, and the variable.
pub(crate) fn ports(node: &Node) -> Vec<(Slice<'_>, u16, &'static str, &str)> {
    let mut out = Vec::new();
    let names: &[&str] = if node.image.facts.java.reads_jmx_variables {
        &["JMX_PORT", "KAFKA_JMX_PORT"]
    } else {
        &["JMX_PORT"]
    };
    for (name, value) in names.iter().filter_map(|name| node.variable(name)) {
        let port = value.known_str().and_then(|v| v.trim().parse().ok());
        out.extend(port.map(|port| (value.slice(), port, "JMX", name.as_str())));
    }
    for (name, value) in variables(node) {
        for option in options(value) {
            let jmx =
                after(option, "-Dcom.sun.management.jmxremote.port=").and_then(|p| p.as_str().parse().ok());
            let agent = || agent_port(option.as_str());
            let found = jmx.map(|port| (port, "JMX")).or_else(|| Some((agent()?, "the Java agent")));
            out.extend(
                found.map(|(port, what)| (value.slice().range(option.bounds()), port, what, name.as_str())),
            );
        }
    }
    out
}
