//! Scans the text of the project's YAML files for the names of variables that they may use.

use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Role, Sources, role_of};

/// Returns every word that could be a variable name in the YAML files, except in pipelines and files of task runners.
pub(super) fn words_in_yaml(sources: &Sources) -> HashSet<String> {
    let mut words = HashSet::default();
    for file in sources.ids() {
        let name = sources.name(file);
        if role_of(name) == Some(Role::Yaml) && !by_name::has_commands(name) {
            let text = sources.file(file).as_str();
            words.extend(text.split(|c| !is_variable_name_char(c)).map(str::to_owned));
        }
    }
    words
}

/// Returns the variables that are the whole value of a Kafka server setting, or that start it without braces before `:`, `-` or `?`, as
/// in `$HOST:2181`.
pub(super) fn server_setting_variables(sources: &Sources) -> HashSet<String> {
    let mut names = HashSet::default();
    for file in sources.ids().filter(|file| by_name::is_read_as_yaml(sources.name(*file))) {
        let lines = sources.file(file).as_str().lines();
        names.extend(lines.filter_map(server_setting_variable).map(str::to_owned));
    }
    names
}

fn server_setting_variable(line: &str) -> Option<&str> {
    let (_, after_prefix) = line.split_once("KAFKA_")?;
    let (key, value) = after_prefix.split_once([':', '='])?;
    let reference = value.trim_matches([' ', '"', '\'']).strip_prefix('$')?.trim_matches(['{', '}']);

    // Bitnami's image uses the prefix `KAFKA_CFG_`.
    let key = key.trim_start_matches("CFG_").to_ascii_lowercase().replace('_', ".");
    if catalog::defs(ConfigScope::Server, &key).is_empty() {
        return None;
    }
    // The name ends before a default or an error message, as in `${NAME:-default}`.
    reference.split([':', '-', '?']).next()
}
