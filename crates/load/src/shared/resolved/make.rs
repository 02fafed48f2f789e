//! The variables that make exports to its recipes. Only plain values are read.
//!
//! From "Setting Variables", "Communicating Variables to a Sub-make" and "Target-specific Variable Values" in the manual of GNU make.

use std::rc::Rc;

use super::exports::{Export, Exports, Load, is_name};
use reading::hash::{HashMap, HashSet};
use reading::source::Span;
use reading::text::{HOLE, Slice, Text};

/// What a makefile exports.
pub(crate) struct MakeExports {
    of_all: Rc<Exports>,
    /// The variables that single targets have on top of those.
    of_targets: HashMap<String, Vec<Export>>,
}

/// A line outside of the recipes.
#[derive(Clone, Copy)]
struct Line<'c> {
    text: Slice<'c>,
    /// It is between `ifeq` and `endif`.
    is_conditional: bool,
}

impl MakeExports {
    pub(crate) fn read(code: &Text) -> MakeExports {
        let lines = lines_of(code);
        let exports_all = lines.iter().any(|line| exports_everything(line.text.as_str()));
        let of_all = exported_to_all(&lines, exports_all);

        let mut of_targets: HashMap<String, Vec<Export>> = HashMap::default();
        for line in &lines {
            let Some((targets, rest)) = for_targets(line.text) else { continue };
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
                        .push(Export { is_certain, ..export.clone() });
                }
            }
        }
        MakeExports { of_all: Rc::new(of_all), of_targets }
    }

    /// What the recipe of a target gets.
    pub(crate) fn for_target(&self, target: &str) -> Rc<Exports> {
        let mut exports = Rc::clone(&self.of_all);
        for export in self.of_targets.get(target).into_iter().flatten() {
            Rc::make_mut(&mut exports).add(export.clone());
        }
        exports
    }
}

fn lines_of(code: &Text) -> Vec<Line<'_>> {
    let (mut lines, mut conditions) = (Vec::new(), 0_usize);
    for line in code.slice().split(b'\n').filter(|line| !line.as_str().starts_with('\t')) {
        let text = line.trim();
        match text.as_str().split([' ', '(']).next() {
            Some("ifdef" | "ifeq" | "ifndef" | "ifneq") => conditions += 1,
            Some("endif") => conditions = conditions.saturating_sub(1),
            _ => lines.push(Line { text, is_conditional: conditions > 0 }),
        }
    }
    lines
}

fn exported_to_all(lines: &[Line<'_>], exports_all: bool) -> Exports {
    let mut exports = Exports::default();
    // `None` if a variable is set several times, or under a condition.
    let mut values: HashMap<String, Option<Export>> = HashMap::default();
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
                Some(Some(export)) => exports.add(Export { place, ..export.clone() }),
                Some(None) => exports.add(unknown(name, place, &exports)),
                None => _ = exports.passed_on.insert(name.to_owned()),
            }
        }
    }
    exports
}

/// A variable whose value is not known, whatever the included files say.
fn unknown(name: &str, place: Span, exports: &Exports) -> Export {
    let export = Export::new(Text::decoded(name, place), Text::hole(place));
    Export { is_certain: false, earlier_loads: exports.loads.len(), ..export }
}

fn included(line: Line<'_>, exports_all: bool) -> Vec<Load> {
    let Some((word @ ("include" | "-include" | "sinclude"), files)) = line.text.as_str().split_once(' ')
    else {
        return Vec::new();
    };
    // The usual condition is `ifneq (,$(wildcard FILE))`.
    let is_optional = word != "include" || line.is_conditional;
    let load = Load { is_optional, exports_all, ..Load::of_lines(line.text.span(), &Rc::default()) };
    let paths = files.split_whitespace().map(|file| file.replace('$', &HOLE.to_string()));
    paths.map(|path| Load { path: Some(path), ..load.clone() }).collect()
}

/// The variable in `export A ?= b`, behind this many loads. Its value is a hole if make works it out.
fn assigned(line: Slice<'_>, earlier_loads: usize) -> Option<Export> {
    let (lead, value) = line.split_once(b'=')?;
    let start = lead.as_str().len() - lead.as_str().trim_start_matches("export ").trim_start().len();
    let end = lead.as_str().trim_end_matches([':', '?', '+', '!']).trim_end().len();
    let name = Some(lead.range(start.min(end)..end)).filter(|name| is_name(name.as_str()))?;
    let is_plain = !lead.as_str().ends_with(['+', '!']) && !value.as_str().contains(['$', '\\', '#']);
    let value = if is_plain { value.trim().to_text() } else { Text::hole(value.span()) };

    // An included file wins over `?=`, wherever it stands.
    let is_default = lead.as_str().ends_with('?');
    let earlier_loads = if is_default { 0 } else { earlier_loads };
    Some(Export { place: line.span(), is_default, earlier_loads, ..Export::new(name.to_text(), value) })
}

/// `export` alone, or with a list that make works out.
fn exports_everything(line: &str) -> bool {
    line.trim() == "export" || line.starts_with("export $(") || line.starts_with(".EXPORT_ALL_VARIABLES")
}

/// `prod` and `export DIR = prod` in `prod: export DIR = prod`.
fn for_targets(line: Slice<'_>) -> Option<(&str, Slice<'_>)> {
    let (targets, rest) = line.split_once(b':')?;
    let is_rule = !targets.as_str().contains('=') && !rest.as_str().starts_with(['=', ':']);
    is_rule.then(|| (targets.as_str(), rest.trim()))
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
