//! The variables with which each of Kafka's tools tries to open a port that the server already uses.
//!
//! Source: apache/kafka `bin/kafka-run-class.sh`. The JVM reads `JAVA_TOOL_OPTIONS` itself.

pub(crate) const VARIABLES: [&str; 7] = [
    "JMX_PORT",
    "KAFKA_JMX_OPTS",
    "KAFKA_OPTS",
    "KAFKA_HEAP_OPTS",
    "KAFKA_JVM_PERFORMANCE_OPTS",
    "JAVA_TOOL_OPTIONS",
    "KAFKA_DEBUG",
];

/// What opens the port.
pub(crate) enum PortOpener {
    Jmx,
    /// With its port, if the options show one.
    Agent(Option<u16>),
    Debugger,
}

/// What one of the [`VARIABLES`] starts with this value.
pub(crate) fn opener(name: &str, value: &str) -> Option<PortOpener> {
    match name {
        _ if value.trim().is_empty() => None,
        "JMX_PORT" => Some(PortOpener::Jmx),
        "KAFKA_DEBUG" => Some(PortOpener::Debugger),
        _ if value.contains("jmxremote.port=") => Some(PortOpener::Jmx),
        _ if value.contains("-javaagent:") => Some(PortOpener::Agent(agent_port(value))),
        _ => None,
    }
}

/// The port in `-javaagent:exporter.jar=7071:rules.yml` or `…=0.0.0.0:7071:rules.yml`.
fn agent_port(options: &str) -> Option<u16> {
    let agents = options.split_whitespace().filter_map(|o| o.strip_prefix("-javaagent:")?.split_once('='));
    let mut ports = agents.filter_map(|(_, settings)| {
        let mut parts = settings.split(':');
        let first = parts.next()?;
        first.parse().ok().or_else(|| parts.next()?.parse().ok())
    });
    ports.next()
}
