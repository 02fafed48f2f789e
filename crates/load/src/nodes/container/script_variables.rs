//! Finds the variables that Kafka's own scripts read, such as `KAFKA_HEAP_OPTS`, in a container that starts Kafka without the entrypoint.

use super::run::ContainerRun;
use super::view::ContainerView;
use crate::shared::prelude::*;

const HEAP_AND_JMX_VARIABLES: [&str; 3] = ["JMX_PORT", "KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS"];

const JVM_OPTION_VARIABLES: [&str; 4] =
    ["EXTRA_ARGS", "JAVA_TOOL_OPTIONS", "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS"];

/// The programs that may clear the environment when they switch the user.
const USER_SWITCHERS: [&str; 3] = ["runuser", "su", "sudo"];

/// Returns the variables for [`Node::script_variables`]: those that Kafka's scripts read, and that the start commands leave unchanged.
pub(super) fn collect(container: &ContainerView<'_>, run: &ContainerRun) -> Vec<Variable> {
    if run.variables_gap.is_some()
        || may_change_kafka_scripts(container, run)
        || sets_heap_elsewhere(container)
    {
        return Vec::new();
    }

    // JVM options may name files that the build or the start adds, such as an agent's jar. Switching the user may drop the options.
    let includes_jvm_options = !run.may_add_files && !run.started.script.may_run(&USER_SWITCHERS);
    let reaches_scripts = |variable: &Variable| {
        let name = variable.name.as_str();
        let is_read = HEAP_AND_JMX_VARIABLES.contains(&name)
            || (includes_jvm_options && JVM_OPTION_VARIABLES.contains(&name));
        is_read && !run.words_changing_variables.iter().any(|word| word.as_str().starts_with(name))
    };

    let service_variables = &container.process.environment;
    let from_image = container.image_variables(service_variables).filter(reaches_scripts);
    from_image.chain(service_variables.iter().filter(|variable| reaches_scripts(variable)).cloned()).collect()
}

/// Returns `true` if the build, the start or a mount may change Kafka's scripts, as in `sed -i … bin/kafka-run-class.sh`.
fn may_change_kafka_scripts(container: &ContainerView<'_>, run: &ContainerRun) -> bool {
    let build_steps = container.built.iter().flat_map(|built| &built.runs);
    let mut words =
        build_steps.flat_map(|step| step.actions().operands()).chain(&run.words_changing_variables);
    words.any(|word| word.as_str().contains("kafka-run-class") || word.as_str() == "patch")
        || container.mounts().any(|mount| mount.target.as_str().contains("/bin/kafka-"))
}

/// Returns `true` if a variable outside [`HEAP_AND_JMX_VARIABLES`] sets the heap size, as in `JAVA_OPTS=-Xmx2g`.
fn sets_heap_elsewhere(container: &ContainerView<'_>) -> bool {
    let sets_heap = |variable: &Variable| {
        !HEAP_AND_JMX_VARIABLES.contains(&variable.name.as_str())
            && variable.value.as_ref().is_some_and(|value| value.as_str().contains("-Xmx"))
    };
    container.process.environment.iter().any(sets_heap)
        || container.image_variables(&[]).any(|variable| sets_heap(&variable))
}
