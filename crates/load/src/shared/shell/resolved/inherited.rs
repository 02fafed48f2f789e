//! The variables that make or a pipeline exports before a shell runs its first command.

use std::cell::RefCell;
use std::rc::Rc;

use super::exports::{ExportedValue, ExportedVariables};
use super::make::MakeExports;
use crate::shared::shell::routines::Routine;
use crate::shared::yaml::yaml_fields::node_at_path;
use crate::shared::yaml::yaml_parts::mapping_pairs;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlTree};

/// The keys under which a pipeline, a job or a step defines variables.
const VARIABLE_SECTIONS: [&str; 3] = ["env", "environment", "variables"];

/// The file that contains a shell session, as a source of variables.
pub(crate) enum EnclosingFile {
    /// A script or a systemd unit, which exports nothing besides what its commands do.
    Script,
    Pipeline(PipelineFile),
    Makefile(MakeExports),
}

impl EnclosingFile {
    pub(crate) fn from_pipeline(tree: Rc<YamlTree>) -> EnclosingFile {
        EnclosingFile::Pipeline(PipelineFile { tree, exports_by_scopes: RefCell::default() })
    }

    /// Returns the variables that the command at `place` in `routine` inherits.
    pub(crate) fn exports_at(&self, routine: &Routine, place: Span) -> Rc<ExportedVariables> {
        match self {
            EnclosingFile::Script => Rc::default(),
            EnclosingFile::Pipeline(pipeline) => pipeline.exports_at(routine, place),
            EnclosingFile::Makefile(exports) => exports.for_target(&routine.name),
        }
    }
}

/// The YAML file of a pipeline.
pub(crate) struct PipelineFile {
    tree: Rc<YamlTree>,
    /// The variables for each result of [`PipelineFile::scopes_around`]. Most steps have the same scopes, and so share an entry.
    exports_by_scopes: RefCell<HashMap<Vec<NodeId>, Rc<ExportedVariables>>>,
}

impl PipelineFile {
    fn exports_at(&self, routine: &Routine, place: Span) -> Rc<ExportedVariables> {
        // A step that is an alias has the span of its anchor, which may be outside the job. The end of the job is used instead.
        let place = if routine.place.contains(place) { place } else { last_byte(routine.place) };

        let mut cache = self.exports_by_scopes.borrow_mut();
        let exports = cache.entry(self.scopes_around(place)).or_insert_with_key(|scopes| {
            let mut exports = ExportedVariables::default();
            for &scope in scopes {
                add_variables(&self.tree, scope, &mut exports);
            }
            Rc::new(exports)
        });
        Rc::clone(exports)
    }

    /// Returns the mappings that define variables for `place`: the pipeline, the job and the step, each after the jobs that it extends.
    fn scopes_around(&self, place: Span) -> Vec<NodeId> {
        let tree = &*self.tree;
        let mut scopes = Vec::new();
        for &root in tree.documents() {
            for node in nodes_around(tree, root, place) {
                if let Some(extends) = node_at_path(tree, node, &["extends"]) {
                    let base_names = tree.items_or_self(&extends).iter().filter_map(|base| tree.str(*base));
                    scopes.extend(base_names.filter_map(|name| node_at_path(tree, root, &[name])));
                }
                scopes.push(node);
            }
        }
        scopes.retain(|node| VARIABLE_SECTIONS.iter().any(|key| tree.get(*node, key).is_some()));
        scopes
    }
}

fn last_byte(span: Span) -> Span {
    Span { start: span.end.saturating_sub(1), ..span }
}

/// Returns the nodes that contain `place`, from `root` down to the innermost one.
fn nodes_around(tree: &YamlTree, root: NodeId, place: Span) -> Vec<NodeId> {
    let contains_place = |node: &NodeId| tree.span(*node).contains(place);

    let mut nodes = Vec::new();
    let mut next = contains_place(&root).then_some(root);
    while let Some(node) = next {
        nodes.push(node);
        let values = mapping_pairs(tree, node).iter().map(|(_, value)| *value);
        next = values.chain(tree.items(node).iter().copied()).find(contains_place);
    }
    nodes
}

/// Adds the variables of `scope`, which is a pipeline, a job or a step. They replace earlier variables of the same name.
fn add_variables(tree: &YamlTree, scope: NodeId, exports: &mut ExportedVariables) {
    for key in VARIABLE_SECTIONS {
        let Some(entry) = tree.get(scope, key) else { continue };
        let Some(section) = tree.resolve(entry.value) else { continue };
        // In GitHub and GitLab, `environment: {name: production}` names a deployment target, and has no variables.
        if key == "environment" && tree.get(section, "name").is_some() {
            continue;
        }

        for &(name, value) in mapping_pairs(tree, section) {
            let Some(name) = tree.text(name) else { continue };
            let value = match tree.text(value) {
                Some(value) if !value.as_str().contains(['$', '{']) => value,
                // Expressions such as `${{ secrets.HOST }}` are not evaluated.
                _ => Text::hole(name.span()),
            };
            exports.add(ExportedValue { place: tree.span(entry.key), ..ExportedValue::new(name, value) });
        }
    }
}
