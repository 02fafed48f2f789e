//! The variables that make or a pipeline exports before a shell runs its first command.

use std::cell::RefCell;
use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables};
use super::make::MakeExports;
use crate::shared::shell::routines::Routine;
use crate::shared::yaml::yaml_fields::at;
use crate::shared::yaml::yaml_parts::pairs;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlTree};

/// The keys under which a pipeline, a job or a step has its variables.
const SECTIONS: [&str; 3] = ["env", "environment", "variables"];

/// The file around a shell.
pub(crate) enum EnclosingFile {
    /// A script or a unit, which adds nothing.
    Plain,
    Pipeline(PipelineFile),
    Makefile(MakeExports),
}

/// The file of a pipeline.
pub(crate) struct PipelineFile {
    tree: Rc<YamlTree>,
    /// The variables that each list of mappings gives. Most steps share theirs.
    known: RefCell<HashMap<Vec<NodeId>, Rc<ExportedVariables>>>,
}

impl EnclosingFile {
    pub(crate) fn of_pipeline(tree: Rc<YamlTree>) -> EnclosingFile {
        EnclosingFile::Pipeline(PipelineFile { tree, known: RefCell::default() })
    }

    /// What the command at `place` inherits.
    pub(crate) fn exports_at(&self, routine: &Routine, place: Span) -> Rc<ExportedVariables> {
        match self {
            EnclosingFile::Plain => Rc::default(),
            EnclosingFile::Pipeline(pipeline) => pipeline.exports_at(routine, place),
            EnclosingFile::Makefile(exports) => exports.for_target(&routine.name),
        }
    }
}

impl PipelineFile {
    fn exports_at(&self, routine: &Routine, place: Span) -> Rc<ExportedVariables> {
        // A step may be an alias of one outside its job.
        let place = if routine.place.contains(place) { place } else { last_byte(routine.place) };
        let mut known = self.known.borrow_mut();
        let exports = known.entry(self.mappings_with_variables(place)).or_insert_with_key(|mappings| {
            let mut exports = ExportedVariables::default();
            mappings.iter().for_each(|node| add_section(&self.tree, *node, &mut exports));
            Rc::new(exports)
        });
        Rc::clone(exports)
    }

    /// The pipeline, the job and the step around `place`, each after the jobs that it extends.
    fn mappings_with_variables(&self, place: Span) -> Vec<NodeId> {
        let (tree, mut mappings) = (&*self.tree, Vec::new());
        for &root in tree.documents() {
            for node in nodes_around(tree, root, place) {
                let bases = at(tree, node, &["extends"]);
                let names =
                    bases.iter().flat_map(|bases| tree.listed(bases)).filter_map(|base| tree.str(*base));
                mappings.extend(names.filter_map(|base| at(tree, root, &[base])));
                mappings.push(node);
            }
        }
        mappings.retain(|node| SECTIONS.iter().any(|key| tree.get(*node, key).is_some()));
        mappings
    }
}

fn last_byte(span: Span) -> Span {
    Span { start: span.end.saturating_sub(1), ..span }
}

/// The way from `root` down to `place`.
fn nodes_around(tree: &YamlTree, root: NodeId, place: Span) -> Vec<NodeId> {
    let is_around = |node: &NodeId| tree.span(*node).contains(place);
    let child = |node: &NodeId| {
        let values = pairs(tree, *node).iter().map(|(_, value)| *value);
        values.chain(tree.items(*node).iter().copied()).find(is_around)
    };
    std::iter::successors(Some(root).filter(is_around), child).collect()
}

/// Adds the variables of a pipeline, a job or a step. They replace those from further out.
fn add_section(tree: &YamlTree, node: NodeId, exports: &mut ExportedVariables) {
    for key in SECTIONS {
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
            exports.add(ExportedValue { place: tree.span(entry.key), ..ExportedValue::new(name, value) });
        }
    }
}
