//! Works out the variables that make exports to its recipes. A value that make would have to compute is unknown.
//!
//! Source: "Setting Variables", "Communicating Variables to a Sub-make" and "Target-specific Variable Values" in the manual of GNU make.

use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables, LoadKind, VariableImport, is_shell_variable_name};
use kraftlint_knowledge::script::makefile::{self, MakeAssignment, MakeLine};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Slice, Text};
use kraftlint_reading::words::contains_any;

/// The variables that a makefile exports.
pub(crate) struct MakeExports {
    /// The variables that all recipes receive.
    global: Rc<ExportedVariables>,
    /// The additional variables of single targets, from lines such as `deploy: export A = b`.
    by_target: HashMap<String, Vec<ExportedValue>>,
}

impl MakeExports {
    /// Reads the exports from the text of a makefile.
    pub(crate) fn read(code: &Text) -> MakeExports {
        let lines = makefile::lines(code.slice());
        let exports_all = lines.iter().any(|line| exports_everything(line.text.as_str()));

        let mut global = global_exports(&lines, exports_all);
        if !may_change_included_values(code.as_str(), &lines) {
            global.loads.iter_mut().for_each(|load| load.kind = LoadKind::Verbatim);
        }
        let by_target = target_specific_exports(&lines, &global, exports_all);
        MakeExports { global: Rc::new(global), by_target }
    }

    /// Returns the variables that the recipe of `target` receives.
    pub(crate) fn for_target(&self, target: &str) -> Rc<ExportedVariables> {
        let mut exports = Rc::clone(&self.global);
        for export in self.by_target.get(target).into_iter().flatten() {
            Rc::make_mut(&mut exports).add(export.clone());
        }
        exports
    }
}

/// Returns the variables and included files that apply to all recipes. `exports_all` says whether make exports every variable.
fn global_exports(lines: &[MakeLine<'_>], exports_all: bool) -> ExportedVariables {
    let mut exports = ExportedVariables::default();
    let values = read_assignments_and_includes(lines, exports_all, &mut exports.loads);

    let unexport_lists = lines.iter().filter_map(|line| line.text.as_str().strip_prefix("unexport "));
    let unexported = HashSet::from_iter(unexport_lists.flat_map(str::split_whitespace));
    for line in lines {
        let place = line.text.span();
        let names = if exports_all { names_exported_or_assigned(line) } else { names_after_export(line) };
        for name in variable_names(names) {
            match values.get(name) {
                _ if unexported.contains(name) => exports.add(unknown_value(name, place, &exports)),
                Some(AssignedValue::Certain(export)) => {
                    exports.add(ExportedValue { place, ..export.clone() })
                }
                Some(AssignedValue::Uncertain) => exports.add(unknown_value(name, place, &exports)),
                None => {
                    exports.exported_without_value.insert(name.to_owned());
                }
            }
        }
    }
    exports
}

/// The value that a makefile assigns to a variable.
enum AssignedValue {
    Certain(ExportedValue),
    /// The variable is assigned several times or under a condition, or its assignment may have no effect.
    Uncertain,
}

/// Returns the value of each assigned variable, and appends the included files to `loads`.
fn read_assignments_and_includes(
    lines: &[MakeLine<'_>],
    exports_all: bool,
    loads: &mut Vec<VariableImport>,
) -> HashMap<String, AssignedValue> {
    let mut values = HashMap::default();
    let mut exported_without_value = HashSet::default();
    for line in lines {
        loads.extend(included_files(*line, exports_all));
        if !line.text.as_str().contains('=') {
            exported_without_value.extend(variable_names(names_after_export(line)));
        }

        let Some(export) = parse_assignment(line.text, loads.len()) else { continue };
        let name = export.name.to_string();
        // `export NAME` defines an empty variable, so a later `NAME ?= value` has no effect.
        let is_ignored = export.is_default && exported_without_value.contains(name.as_str());
        let is_uncertain = line.is_conditional || is_ignored || values.contains_key(&name);
        values.insert(
            name,
            if is_uncertain { AssignedValue::Uncertain } else { AssignedValue::Certain(export) },
        );
    }
    values
}

/// Returns the exported target-specific variables, by target.
fn target_specific_exports(
    lines: &[MakeLine<'_>],
    global: &ExportedVariables,
    exports_all: bool,
) -> HashMap<String, Vec<ExportedValue>> {
    let mut by_target: HashMap<String, Vec<ExportedValue>> = HashMap::default();
    for line in lines {
        let Some((targets, assignment)) = line.split_targets() else { continue };
        let Some(export) = parse_assignment(assignment, global.loads.len()) else { continue };
        let name = export.name.as_str();
        let is_exported =
            exports_all || assignment.as_str().starts_with("export ") || global.is_exported(name);
        if !is_exported {
            continue;
        }

        // Whether `?=` takes effect depends on the global value, which may itself be unknown.
        let may_be_ignored = export.is_default && global.variables.contains_key(name);
        let is_certain = !line.is_conditional && !may_be_ignored;
        for target in targets.split_whitespace() {
            let exports = by_target.entry(target.to_owned()).or_default();
            exports.push(ExportedValue { is_certain, ..export.clone() });
        }
    }
    by_target
}

/// Returns `true` if the makefile has a construct that is not evaluated here, and that may rewrite or withhold included values.
fn may_change_included_values(code: &str, lines: &[MakeLine<'_>]) -> bool {
    if contains_any(code, &["$(eval", "define ", "export $(", "override ", "unexport"]) {
        return true;
    }
    let is_conditional_export_or_include =
        |line: &MakeLine<'_>| line.is_conditional && contains_any(line.text.as_str(), &["export", "include"]);
    // With `$(wildcard`, the condition is assumed to only test that the included file exists.
    lines.iter().any(is_conditional_export_or_include) && !code.contains("$(wildcard")
}

/// Returns an unknown value for the variable `name` that none of the included files in `exports` replaces.
fn unknown_value(name: &str, place: Span, exports: &ExportedVariables) -> ExportedValue {
    let export = ExportedValue::new(Text::decoded(name, place), Text::hole(place));
    ExportedValue { is_certain: false, earlier_loads: exports.loads.len(), ..export }
}

/// Returns a load for each file that `line` includes.
fn included_files(line: MakeLine<'_>, exports_all: bool) -> Vec<VariableImport> {
    // A file is optional after `-include`, and under a condition, which is usually `ifneq (,$(wildcard FILE))`.
    let is_optional = !line.text.as_str().starts_with("include") || line.is_conditional;
    let load_file = |file: &str| VariableImport {
        path: Some(file.replace('$', &HOLE.to_string())),
        is_optional,
        exports_all,
        ..VariableImport::from_lines(line.text.span(), &Rc::default())
    };
    line.included_files().map(load_file).collect()
}

/// Parses an assignment such as `export A ?= b` that follows `earlier_loads` included files. A computed value is a hole.
fn parse_assignment(line: Slice<'_>, earlier_loads: usize) -> Option<ExportedValue> {
    let MakeAssignment { name, value, is_default } = makefile::parse_make_assignment(line)?;
    if !is_shell_variable_name(name.as_str()) {
        return None;
    }
    // An included file takes precedence over `?=`, whether it comes before or after it.
    let earlier_loads = if is_default { 0 } else { earlier_loads };
    Some(ExportedValue {
        place: line.span(),
        is_default,
        earlier_loads,
        ..ExportedValue::new(name.to_text(), value)
    })
}

/// Returns `true` for a bare `export` and `.EXPORT_ALL_VARIABLES`, and for `export $(…)`, which may name any variable.
fn exports_everything(line: &str) -> bool {
    line.trim() == "export" || line.starts_with("export $(") || line.starts_with(".EXPORT_ALL_VARIABLES")
}

/// Returns the text between `export` and any `=`: `A B` for `export A B`, and `A ?` for `export A ?= b`.
fn names_after_export<'l>(line: &MakeLine<'l>) -> Option<&'l str> {
    line.text.as_str().strip_prefix("export ")?.split('=').next()
}

/// Like [`names_after_export`], but also returns the left side of an assignment without `export`.
fn names_exported_or_assigned<'l>(line: &MakeLine<'l>) -> Option<&'l str> {
    names_after_export(line).or_else(|| line.text.as_str().split_once('=').map(|(names, _)| names))
}

/// Returns the variable names in `names`, which may end with the start of an assignment operator, such as the `?` of `?=`.
fn variable_names(names: Option<&str>) -> impl Iterator<Item = &str> {
    let names = names.unwrap_or_default().trim_end_matches([':', '?', '+', '!']);
    // A remaining colon means that the assignment is target-specific, as in `deploy: A = b`.
    let names = if names.contains(':') { "" } else { names };
    names.split_whitespace().filter(|name| is_shell_variable_name(name))
}
