//! Lists the values that a file gives to variables: from the parsed exports of a script that runs Compose, or from a line of text.

use std::rc::Rc;

use crate::shared::compose::compose_calls::RoutineAction;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_reading::source::role_of;

/// A value that a file gives to a variable.
#[derive(Clone, Copy)]
pub(super) struct Assignment<'t> {
    pub(super) name: Slice<'t>,
    pub(super) value: &'t str,
}

/// Returns, for each parsed script that runs Compose, the variables that it passes to Compose or to another routine.
pub(super) fn exports_by_script<'r>(reader: &'r Reader<'_>) -> HashMap<FileId, Vec<Assignment<'r>>> {
    let mut by_file: HashMap<FileId, Vec<Assignment<'r>>> = HashMap::default();
    for calls in reader.calls.iter() {
        let file = calls.routine.file;
        if role_of(reader.sources.name(file)) != Some(Role::Yaml) && calls.compose_calls().next().is_some() {
            by_file.entry(file).or_default();
        }
    }

    // Commands share their lists of variables, so each list and each assignment is only taken once.
    let (mut seen_lists, mut seen_names) = (HashSet::default(), HashSet::default());
    for calls in reader.calls.iter() {
        let Some(assignments) = by_file.get_mut(&calls.routine.file) else { continue };
        let environments = calls.actions.iter().map(RoutineAction::environment);
        for list in environments.flat_map(|environment| [&environment.exports, &environment.inherited]) {
            if !seen_lists.insert(Rc::as_ptr(list)) {
                continue;
            }
            for export in list.variables.values().flatten() {
                // An included file may replace a value from make's `?=`. That file is read by Compose, or has a doubt of its own.
                let may_be_replaced = export.is_default && !list.loads.is_empty();
                if !may_be_replaced && seen_names.insert(export.name.span()) {
                    assignments.push(Assignment { name: export.name.slice(), value: export.value.as_str() });
                }
            }
        }
    }
    by_file
}

/// Returns the assignments in a line, in the forms `A=1`, `A: 1` and `A ?= 1`.
pub(super) fn assignments_in(line: Slice<'_>) -> Vec<Assignment<'_>> {
    let text = line.as_str();
    let mut assignments = Vec::new();
    for (operator_offset, _) in text.match_indices(['=', ':']) {
        let (before, after) = text.split_at(operator_offset);
        let before = before.trim_end_matches([' ', '?']);
        let before_name = before.trim_end_matches(is_variable_name_char);
        // `${A:-1}` only uses the variable.
        if before_name.len() == before.len() || before_name.ends_with(['{', '$']) {
            continue;
        }
        let value = after.trim_start_matches(['=', ':', ' ', '"', '\'']);
        let value = value.split([' ', '"', '\'', ';', '\r']).next().unwrap_or_default();
        assignments.push(Assignment { name: line.range(before_name.len()..before.len()), value });
    }
    assignments
}
