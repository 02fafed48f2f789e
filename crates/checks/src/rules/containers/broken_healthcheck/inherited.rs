//! Health checks whose tool inherits the variables of the broker: a port that is taken, or a heap for which there is no room.
//!
//! Sources: apache/kafka `bin/kafka-run-class.sh`; moby `daemon/health.go`, which gives a check the environment of the container.

use super::checked::CheckedNode;
use crate::base::finding::advice::ProbeChange;
use crate::base::lookups::health_target::tool;
use crate::base::lookups::heap_size;
use crate::base::lookups::inherited_ports::{PortOpener, VARIABLES, opener};
use crate::base::prelude::*;
use crate::rules::containers::memory;

/// A port that Kafka has opened because of a variable, and that each tool with the same variable tries to open again.
pub(in crate::rules::containers) struct TakenPort {
    pub(in crate::rules::containers) name: Text,
    pub(in crate::rules::containers) value: Text,
    /// What the port is for.
    pub(in crate::rules::containers) what: String,
    /// The message with which the tool stops.
    pub(in crate::rules::containers) stops: &'static str,
}

/// Each Kafka tool starts another JVM, which tries to open the same port for JMX or for a Java agent. `keeps` says whether it gets a
/// variable as Kafka has it.
pub(in crate::rules::containers) fn taken(node: &Node, keeps: impl Fn(&str) -> bool) -> Option<TakenPort> {
    for variable in VARIABLES.into_iter().filter(|variable| keeps(variable)) {
        let Some((name, value)) = node.variable(variable) else { continue };
        let (what, stops) = match opener(variable, value.as_str()) {
            Some(PortOpener::Agent(Some(port))) => {
                (format!("port {port} of the Java agent"), "`BindException: Address already in use`")
            }
            _ if value.known_str().is_none() => continue,
            // A command that sets any variable for JMX may give the tool another port.
            Some(PortOpener::Jmx) if keeps("JMX") || !variable.contains("JMX") => {
                ("the JMX port".to_owned(), "`Port already in use`")
            }
            Some(PortOpener::Debugger) => {
                ("port 5005 of the debugger".to_owned(), "`bind failed: Address already in use`")
            }
            _ => continue,
        };
        return Some(TakenPort { name: name.clone(), value: value.clone(), what, stops });
    }
    None
}

pub(super) fn port(checked: &CheckedNode<'_>, test: &CommandWords, command: &Command) -> Option<Finding> {
    tool(command)?;
    let TakenPort { name, value, what, stops } =
        taken(checked.node, |name| !test.words.iter().any(|w| w.as_str().contains(name)))?;
    let word = &command.words.first()?.text;
    let message = format!("{checked} tries to open {what}, which Kafka already uses");
    let finding = Finding::at(Code::KL609, word.slice(), message)
        .label(format!("inherits {name}"))
        .related_text(&value, "used by Kafka and by each tool")
        .help(checked.consequence_of(&format!("The tool exits with {stops}")))
        .advise(with_variable(checked, format!("{name}="), word));
    Some(finding)
}

/// The tool takes the heap of the broker, and the memory limit has no room for both.
pub(super) fn heap(
    cx: &Context<'_>,
    checked: &CheckedNode<'_>,
    test: &CommandWords,
    command: &Command,
) -> Option<Finding> {
    tool(command)?;
    let node = checked.node;
    let (limit, most) = memory::limit_of(cx.model, node.process?)?;
    let (name, value) = node.variable("KAFKA_HEAP_OPTS")?;
    let heap = heap_size::heap(value.known_str()?)?;

    // A tool uses little of its heap, so half as much again is enough for a large one.
    let fits = heap.saturating_add(heap.min(1 << 30).max(heap / 2)) <= most;
    if fits || test.words.iter().any(|w| w.as_str().contains("KAFKA_HEAP_OPTS")) {
        return None;
    }
    let word = &command.words.first()?.text;
    let message = format!(
        "{checked} starts a second JVM with a heap of {}, which does not fit within the memory limit",
        heap_size::shown(heap)
    );
    let finding = Finding::at(Code::KL609, word.slice(), message)
        .label(format!("inherits {name}"))
        .related_text(value, "applies to Kafka and to each tool")
        .related_text(limit, "both JVMs share this limit")
        .keys(["healthcheck", "KAFKA_HEAP_OPTS"])
        .help("Kafka or the check may be OOM-killed when both use their heap.")
        .advise(with_variable(checked, format!("{name}=-Xmx128m"), word));
    Some(finding)
}

fn with_variable(checked: &CheckedNode<'_>, assignment: String, program: &Text) -> Advice {
    checked.change(ProbeChange::Variable { assignment, program: program.to_string() })
}
