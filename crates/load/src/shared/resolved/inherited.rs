//! The variables that make or a pipeline exports before a shell runs its first command. Only plain values are read.

use std::rc::Rc;

use super::exports::{Export, Exports, Load, is_name};
use crate::shared::routines::Routine;
use crate::shared::yaml_fields::at;
use crate::shared::yaml_parts::pairs;
use reading::hash::{HashMap, HashSet};
use reading::source::Span;
use reading::text::{HOLE, Slice, Text};
use reading::yaml::{NodeId, Tree};

/// The file around a shell.
pub(crate) enum Surroundings {
    /// A script or a unit, which adds nothing.
    Plain,
    Pipeline(Rc<Tree>),
    Makefile {
        of_all: Rc<Exports>,
        /// The variables that single targets have on top of those.
        of_targets: HashMap<String, Vec<Export>>,
    },
}

impl Surroundings {
    /// What the command at `place` inherits.
    pub(crate) fn exports_at(&self, routine: &Routine, place: Span) -> Rc<Exports> {
        match self {
            Surroundings::Plain => Rc::default(),
            Surroundings::Pipeline(tree) => Rc::new(from_pipeline(tree, routine, place)),
            Surroundings::Makefile { of_all, of_targets } => {
                let mut exports = Rc::clone(of_all);
                for export in of_targets.get(&routine.name).into_iter().flatten() {
                    Rc::make_mut(&mut exports)
                        .add(Export { earlier_loads: of_all.loads.len(), ..export.clone() });
                }
                exports
            }
        }
    }

    /// From "Communicating Variables to a Sub-make" and "Target-specific Variable Values" in the manual of GNU make.
    pub(crate) fn of_makefile(code: &Text) -> Surroundings {
        let lines = Vec::from_iter(code.slice().split(b'\n').filter(|line| !line.as_str().starts_with('\t')));
        let exports_all = lines.iter().any(|line| exports_everything(line.as_str()));
        let of_all = exported_to_all(&lines, exports_all);

        let mut of_targets: HashMap<String, Vec<Export>> = HashMap::default();
        for (targets, rest) in lines.iter().filter_map(|line| for_targets(*line)) {
            let Some((name, value)) = assigned(rest) else { continue };
            if exports_all
                || rest.as_str().starts_with("export ")
                || of_all.variables.contains_key(name.as_str())
            {
                let export = Export { name, value, place: rest.span(), is_certain: true, earlier_loads: 0 };
                for target in targets.split_whitespace() {
                    of_targets.entry(target.to_owned()).or_default().push(export.clone());
                }
            }
        }
        Surroundings::Makefile { of_all: Rc::new(of_all), of_targets }
    }
}

fn from_pipeline(tree: &Tree, routine: &Routine, place: Span) -> Exports {
    // A step may be an alias of one outside its job.
    let place = if routine.place.contains(place) { place } else { last_byte(routine.place) };
    let mut exports = Exports::default();
    for &root in tree.documents() {
        for node in nodes_around(tree, root, place) {
            let bases = at(tree, node, &["extends"]);
            for base in bases.iter().flat_map(|bases| tree.listed(bases)).filter_map(|base| tree.str(*base)) {
                at(tree, root, &[base]).into_iter().for_each(|base| add_section(tree, base, &mut exports));
            }
            add_section(tree, node, &mut exports);
        }
    }
    exports
}

fn last_byte(span: Span) -> Span {
    Span { start: span.end.saturating_sub(1), ..span }
}

/// The way from `root` down to `place`.
fn nodes_around(tree: &Tree, root: NodeId, place: Span) -> Vec<NodeId> {
    let is_around = |node: &NodeId| tree.span(*node).contains(place);
    let child = |node: &NodeId| {
        let values = pairs(tree, *node).iter().map(|(_, value)| *value);
        values.chain(tree.items(*node).iter().copied()).find(is_around)
    };
    std::iter::successors(Some(root).filter(is_around), child).collect()
}

/// Adds the variables of a pipeline, a job or a step. They replace those from further out.
fn add_section(tree: &Tree, node: NodeId, exports: &mut Exports) {
    for key in ["env", "environment", "variables"] {
        let Some(entry) = tree.get(node, key) else { continue };
        let Some(section) = tree.resolve(entry.value) else { continue };
        // GitHub and GitLab name the target of a deployment that way.
        if key == "environment" && tree.get(section, "name").is_some() {
            continue;
        }
        for &(name, value) in pairs(tree, section) {
            let Some(name) = tree.text(name) else { continue };
            let value = tree.text(value).filter(|value| !value.as_str().contains(['$', '{']));
            let value = value.unwrap_or_else(|| Text::hole(name.span()));
            exports.add(Export {
                name,
                value,
                place: tree.span(entry.key),
                is_certain: true,
                earlier_loads: 0,
            });
        }
    }
}

fn exported_to_all(lines: &[Slice<'_>], exports_all: bool) -> Exports {
    let values = only_values(lines);
    let withdrawn = lines.iter().filter_map(|line| line.as_str().trim().strip_prefix("unexport "));
    let withdrawn = HashSet::from_iter(withdrawn.flat_map(str::split_whitespace));
    let mut exports = Exports::default();
    for line in lines.iter().map(|line| line.trim()) {
        let (text, place) = (line.as_str(), line.span());
        if let Some(("include" | "-include" | "sinclude", files)) = text.split_once(' ') {
            for file in files.split_whitespace().filter(|_| exports_all) {
                let path = Some(file.replace('$', &HOLE.to_string()));
                exports.loads.push(Load { path, ..Load::of_lines(place, &Rc::default()) });
            }
            continue;
        }
        for name in exported(text, exports_all) {
            let known = values.get(name).cloned().flatten().filter(|_| !withdrawn.contains(name));
            let is_certain = known.is_some();
            let (name, value) = known.unwrap_or_else(|| (Text::decoded(name, place), Text::hole(place)));
            exports.add(Export { name, value, place, is_certain, earlier_loads: exports.loads.len() });
        }
    }
    exports
}

/// The name and the value of each variable; `None` if it is set several times, or under a condition.
fn only_values(lines: &[Slice<'_>]) -> HashMap<String, Option<(Text, Text)>> {
    let (mut values, mut conditions) = (HashMap::default(), 0_usize);
    for line in lines {
        match line.as_str().split([' ', '(']).find(|word| !word.is_empty()).map(str::trim) {
            Some("ifdef" | "ifeq" | "ifndef" | "ifneq") => conditions += 1,
            Some("endif") => conditions = conditions.saturating_sub(1),
            _ => {}
        }
        if let Some((name, value)) = assigned(line.trim()) {
            let entry = values.entry(name.to_string()).and_modify(|known| *known = None);
            entry.or_insert((conditions == 0).then_some((name, value)));
        }
    }
    values
}

/// The name and the value in `export A ?= b`. The value is a hole if make works it out.
fn assigned(line: Slice<'_>) -> Option<(Text, Text)> {
    let (lead, value) = line.split_once(b'=')?;
    let start = lead.as_str().len() - lead.as_str().trim_start_matches("export ").trim_start().len();
    let end = lead.as_str().trim_end_matches([':', '?', '+', '!']).trim_end().len();
    let name = lead.range(start.min(end)..end);
    let is_plain = !lead.as_str().ends_with(['+', '!']) && !value.as_str().contains(['$', '\\', '#']);
    let value = if is_plain { value.trim().to_text() } else { Text::hole(value.span()) };
    is_name(name.as_str()).then(|| (name.to_text(), value))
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
