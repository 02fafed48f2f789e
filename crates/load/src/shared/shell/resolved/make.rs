//! The variables that make exports to its recipes. Only plain values are read.
//!
//! From "Setting Variables", "Communicating Variables to a Sub-make" and "Target-specific Variable Values" in the manual of GNU make.

use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables, LoadKind, VariableImport, is_name};
use kraftlint_knowledge::script::makefile::{self, MakeAssignment, MakeLine};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Slice, Text};
use kraftlint_reading::words::contains_any;

/// What a makefile exports.
pub(crate) struct MakeExports {
    of_all: Rc<ExportedVariables>,
    /// The variables that single targets have on top of those.
    of_targets: HashMap<String, Vec<ExportedValue>>,
}

impl MakeExports {
    pub(crate) fn read(code: &Text) -> MakeExports {
        let lines = makefile::lines(code.slice());
        let exports_all = lines.iter().any(|line| exports_everything(line.text.as_str()));
        let mut of_all = exported_to_all(&lines, exports_all);
        if !may_change_included_values(code.as_str(), &lines) {
            of_all.loads.iter_mut().for_each(|load| load.kind = LoadKind::Verbatim);
        }

        let mut of_targets: HashMap<String, Vec<ExportedValue>> = HashMap::default();
        for line in &lines {
            let Some((targets, rest)) = line.for_targets() else { continue };
            let Some(export) = assigned(rest, of_all.loads.len()) else { continue };
            let is_known_to_all = of_all.variables.contains_key(export.name.as_str());
            let is_passed_on = is_known_to_all || of_all.passed_on.contains(export.name.as_str());
            if exports_all || rest.as_str().starts_with("export ") || is_passed_on {
                // Whether a `?=` counts depends on a value that may itself be unknown.
                let may_give_way = export.is_default && is_known_to_all;
                let is_certain = !line.is_conditional && !may_give_way;
                for target in targets.split_whitespace() {
                    of_targets
                        .entry(target.to_owned())
                        .or_default()
                        .push(ExportedValue { is_certain, ..export.clone() });
                }
            }
        }
        MakeExports { of_all: Rc::new(of_all), of_targets }
    }

    /// What the recipe of a target gets.
    pub(crate) fn for_target(&self, target: &str) -> Rc<ExportedVariables> {
        let mut exports = Rc::clone(&self.of_all);
        for export in self.of_targets.get(target).into_iter().flatten() {
            Rc::make_mut(&mut exports).add(export.clone());
        }
        exports
    }
}

/// Whether the makefile has a construct that is not followed, and that may rewrite or withhold the values of an included file.
fn may_change_included_values(code: &str, lines: &[MakeLine<'_>]) -> bool {
    let is_guarded =
        |line: &MakeLine<'_>| line.is_conditional && contains_any(line.text.as_str(), &["export", "include"]);
    contains_any(code, &["$(eval", "define ", "export $(", "override ", "unexport"])
        || lines.iter().any(is_guarded) && !code.contains("$(wildcard")
}

fn exported_to_all(lines: &[MakeLine<'_>], exports_all: bool) -> ExportedVariables {
    let mut exports = ExportedVariables::default();
    // `None` if a variable is set several times, or under a condition.
    let mut values: HashMap<String, Option<ExportedValue>> = HashMap::default();
    let mut named = HashSet::default();
    for line in lines {
        exports.loads.extend(included(*line, exports_all));
        if !line.text.as_str().contains('=') {
            named.extend(exported(line.text.as_str(), false));
        }
        if let Some(export) = assigned(line.text, exports.loads.len()) {
            let entry = values.entry(export.name.to_string()).and_modify(|known| *known = None);
            // `export NAME` defines an empty variable, which a later `?=` leaves alone.
            let is_ignored = export.is_default && named.contains(export.name.as_str());
            entry.or_insert((!line.is_conditional && !is_ignored).then_some(export));
        }
    }

    let withdrawn = lines.iter().filter_map(|line| line.text.as_str().strip_prefix("unexport "));
    let withdrawn = HashSet::from_iter(withdrawn.flat_map(str::split_whitespace));
    for line in lines {
        let place = line.text.span();
        for name in exported(line.text.as_str(), exports_all) {
            match values.get(name) {
                _ if withdrawn.contains(name) => exports.add(unknown(name, place, &exports)),
                Some(Some(export)) => exports.add(ExportedValue { place, ..export.clone() }),
                Some(None) => exports.add(unknown(name, place, &exports)),
                None => _ = exports.passed_on.insert(name.to_owned()),
            }
        }
    }
    exports
}

/// A variable whose value is not known, whatever the included files say.
fn unknown(name: &str, place: Span, exports: &ExportedVariables) -> ExportedValue {
    let export = ExportedValue::new(Text::decoded(name, place), Text::hole(place));
    ExportedValue { is_certain: false, earlier_loads: exports.loads.len(), ..export }
}

fn included(line: MakeLine<'_>, exports_all: bool) -> Vec<VariableImport> {
    // The usual condition is `ifneq (,$(wildcard FILE))`.
    let is_optional = !line.text.as_str().starts_with("include") || line.is_conditional;
    let load = || VariableImport {
        is_optional,
        exports_all,
        ..VariableImport::of_lines(line.text.span(), &Rc::default())
    };
    let paths = line.included().map(|file| file.replace('$', &HOLE.to_string()));
    paths.map(|path| VariableImport { path: Some(path), ..load() }).collect()
}

/// The variable in `export A ?= b`, behind this many loads. Its value is a hole if make works it out.
fn assigned(line: Slice<'_>, earlier_loads: usize) -> Option<ExportedValue> {
    let MakeAssignment { name, value, is_default } =
        makefile::assignment(line).filter(|one| is_name(one.name.as_str()))?;
    // An included file wins over `?=`, wherever it stands.
    let earlier_loads = if is_default { 0 } else { earlier_loads };
    Some(ExportedValue {
        place: line.span(),
        is_default,
        earlier_loads,
        ..ExportedValue::new(name.to_text(), value)
    })
}

/// `export` alone, or with a list that make works out.
fn exports_everything(line: &str) -> bool {
    line.trim() == "export" || line.starts_with("export $(") || line.starts_with(".EXPORT_ALL_VARIABLES")
}

/// The names in `export A B` and `export A ?= b`, and in `A = b` if everything is exported.
fn exported(line: &str, exports_all: bool) -> impl Iterator<Item = &str> {
    let names = match line.strip_prefix("export ") {
        Some(rest) => rest.split('=').next().unwrap_or_default(),
        None if exports_all => line.split_once('=').map_or("", |(name, _)| name),
        None => "",
    };
    // A colon that is left belongs to a target.
    let names = Some(names.trim_end_matches([':', '?', '+', '!'])).filter(|names| !names.contains(':'));
    names.unwrap_or_default().split_whitespace().filter(|name| is_name(name))
}
