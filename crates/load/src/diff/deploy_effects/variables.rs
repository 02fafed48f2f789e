//! What the start of a container does with its variables.

use std::collections::BTreeSet;

use super::unknown::{self, FOR_RUNTIME};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_model::deployments::start_commands::WholeStart;

/// The starts of the other names that Kafka's scripts read.
const FOR_KAFKA: [&str; 3] = ["GC_", "JMX_", "KAFKA_"];

/// These programs take the whole environment.
const TAKING_ALL: [&str; 7] = ["awk", "compgen", "dub", "env", "envsubst", "printenv", "ub"];

pub(super) fn named_in(code: &[Text]) -> impl Iterator<Item = &str> {
    let references = code.iter().flat_map(|text| text.as_str().split('$').skip(1));
    references.filter_map(|rest| rest.trim_start_matches('{').split(|c| !is_in_name(c)).next())
}

/// Those that it prints, and that nothing else reads.
pub(super) fn only_logged(node: &Node, process: &Process) -> BTreeSet<String> {
    let WholeStart { script, code } = &process.started().whole;
    let may_read_any = |command: &Command| {
        unknown::is_unread(script, command) || TAKING_ALL.contains(&command.program()) && !command.delegates
    };
    let has_provider = node.settings.get("config.providers").is_some();
    if has_provider
        || !script.commands.iter().any(script::starts_server)
        || script.commands.iter().any(may_read_any)
    {
        return BTreeSet::new();
    }

    let effective = Vec::from_iter(code.iter().map(script::effective_code));
    // `${!name}` reads a variable without naming it.
    if effective.iter().any(|text| text.contains("${!")) {
        return BTreeSet::new();
    }
    let used = HashSet::from_iter(effective.iter().flat_map(|text| text.split(|c| !is_in_name(c))));
    let is_idle = |name: &&str| {
        !used.contains(name) && !starts_with_any(name, &FOR_KAFKA) && !starts_with_any(name, &FOR_RUNTIME)
    };
    named_in(code).filter(is_idle).map(str::to_owned).collect()
}
