//! The variables that make or a pipeline exports before a shell runs its first command.

use crate::platform::launch::exports::is_name;
use crate::shared::prelude::*;
use crate::shared::routines::Routine;
use crate::shared::yaml_fields::at;
use crate::shared::yaml_parts::pairs;
use reading::source::is_makefile;
use reading::yaml::NodeId;

/// What a shell gets from the file around it.
#[derive(Default)]
pub(super) struct Inherited {
    /// By name, the places that set each. There are several if branches of a makefile do.
    pub(super) variables: HashMap<String, Vec<Span>>,
    /// The files whose variables make includes and exports, each with its line.
    pub(super) files: Vec<(String, Span)>,
}

/// What the command at `place` inherits.
pub(super) fn inherited_at(reader: &Reader<'_>, role: Role, routine: &Routine, place: Span) -> Inherited {
    if role == Role::Yaml {
        return from_pipeline(&reader.yaml(routine.file), routine, place);
    }
    if is_makefile(reader.sources.name(routine.file)) {
        return from_make(&reader.code(routine.file), routine);
    }
    Inherited::default()
}

fn from_pipeline(tree: &Tree, routine: &Routine, place: Span) -> Inherited {
    // A step may be an alias of one outside its job.
    let place = if routine.place.contains(place) { place } else { last_byte(routine.place) };
    let mut inherited = Inherited::default();
    for &root in tree.documents() {
        for node in nodes_around(tree, root, place) {
            let bases = at(tree, node, &["extends"]);
            for base in bases.iter().flat_map(|bases| tree.listed(bases)).filter_map(|base| tree.str(*base)) {
                at(tree, root, &[base]).into_iter().for_each(|base| add_section(tree, base, &mut inherited));
            }
            add_section(tree, node, &mut inherited);
        }
    }
    inherited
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
fn add_section(tree: &Tree, node: NodeId, inherited: &mut Inherited) {
    for entry in ["env", "environment", "variables"].into_iter().filter_map(|key| tree.get(node, key)) {
        let Some(section) = tree.resolve(entry.value) else { continue };
        for name in pairs(tree, section).iter().filter_map(|(name, _)| tree.str(*name)) {
            inherited.variables.insert(name.to_owned(), vec![tree.span(entry.key)]);
        }
    }
}

/// From "Communicating Variables to a Sub-make" and "Target-specific Variable Values" in the manual of GNU make.
fn from_make(code: &Text, target: &Routine) -> Inherited {
    let lines = Vec::from_iter(code.slice().split(b'\n').filter(|line| !line.as_str().starts_with('\t')));
    let exports_all = lines.iter().any(|line| exports_everything(line.as_str()));

    let (mut inherited, mut of_target) = (Inherited::default(), HashMap::default());
    for line in lines {
        let text = line.as_str().trim();
        if let Some(rest) = for_target(text, &target.name) {
            of_target.extend(exported(rest, exports_all).map(|name| (name.to_owned(), vec![line.span()])));
        } else if let Some(("include" | "-include" | "sinclude", files)) = text.split_once(' ') {
            let files = files.split_whitespace().filter(|_| exports_all);
            inherited.files.extend(files.map(|file| (file.to_owned(), line.span())));
        } else {
            for name in exported(text, exports_all) {
                inherited.variables.entry(name.to_owned()).or_default().push(line.span());
            }
        }
    }
    inherited.variables.extend(of_target);
    inherited
}

/// `export` alone, or with a list that make works out.
fn exports_everything(line: &str) -> bool {
    line.trim() == "export" || line.starts_with("export $(") || line.starts_with(".EXPORT_ALL_VARIABLES")
}

/// `export DIR = prod` in `prod: export DIR = prod`.
fn for_target<'l>(line: &'l str, target: &str) -> Option<&'l str> {
    let (targets, rest) = line.split_once(':')?;
    let is_rule = !targets.contains('=') && !rest.starts_with(['=', ':']);
    (is_rule && targets.split_whitespace().any(|name| name == target)).then_some(rest.trim())
}

/// The names in `export A B` and `export A ?= b`, and in `A = b` if everything is exported.
fn exported(line: &str, exports_all: bool) -> impl Iterator<Item = &str> {
    let names = match line.strip_prefix("export ") {
        Some(rest) => rest.split('=').next().unwrap_or_default(),
        None if exports_all => line.split_once('=').map_or("", |(name, _)| name),
        None => "",
    };
    // A colon that is left belongs to another target.
    let names = Some(names.trim_end_matches([':', '?', '+', '!'])).filter(|names| !names.contains(':'));
    names.unwrap_or_default().split_whitespace().filter(|name| is_name(name))
}
