//! Finds the variables that a container's start script refers to, and those among them that it only prints.

use std::collections::BTreeSet;

use super::unknown_commands::{RUNTIME_VARIABLE_PREFIXES, runs_opaque_program};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_model::deployments::start_commands::UnfilteredStart;

/// The prefixes of the variables that Kafka's scripts read, besides [`RUNTIME_VARIABLE_PREFIXES`].
const KAFKA_VARIABLE_PREFIXES: [&str; 3] = ["GC_", "JMX_", "KAFKA_"];

/// The programs that can read any variable of their environment.
const ENVIRONMENT_READERS: [&str; 7] = ["awk", "compgen", "dub", "env", "envsubst", "printenv", "ub"];

/// Returns the name in each `$NAME` and `${NAME}` of the `code`.
pub(super) fn referenced_variables(code: &[Text]) -> impl Iterator<Item = &str> {
    let references = code.iter().flat_map(|text| text.as_str().split('$').skip(1));
    references.filter_map(|rest| rest.trim_start_matches('{').split(|c| !is_variable_name_char(c)).next())
}

/// Returns the variables that the node's start script only uses in messages or comments, and that nothing else can read.
pub(super) fn variables_only_logged(node: &Node, process: &Process) -> BTreeSet<String> {
    let UnfilteredStart { script, code } = &process.started().unfiltered;
    if may_read_unnamed_variables(node, script) {
        return BTreeSet::new();
    }

    // The effective code has no comments or messages.
    let effective_code = Vec::from_iter(code.iter().map(script::effective_code));
    // `${!name}` reads a variable without naming it.
    if effective_code.iter().any(|text| text.contains("${!")) {
        return BTreeSet::new();
    }

    let used_names =
        HashSet::from_iter(effective_code.iter().flat_map(|text| text.split(|c| !is_variable_name_char(c))));
    let is_unused = |name: &&str| {
        !used_names.contains(name)
            && !starts_with_any(name, &KAFKA_VARIABLE_PREFIXES)
            && !starts_with_any(name, &RUNTIME_VARIABLE_PREFIXES)
    };
    referenced_variables(code).filter(is_unused).map(str::to_owned).collect()
}

/// Returns `true` if a config provider or a program may read variables that the script does not name.
fn may_read_unnamed_variables(node: &Node, script: &Script) -> bool {
    let has_config_provider = node.settings.get("config.providers").is_some();
    // If the script does not start Kafka itself, other code does.
    if has_config_provider || !script.commands.iter().any(script::starts_server) {
        return true;
    }
    script
        .commands
        .iter()
        .any(|command| runs_opaque_program(script, command) || reads_whole_environment(command))
}

/// Returns `true` for a command such as `envsubst` or a bare `env`, unless it only starts another command.
fn reads_whole_environment(command: &Command) -> bool {
    ENVIRONMENT_READERS.contains(&command.program()) && !command.only_starts_commands
}
