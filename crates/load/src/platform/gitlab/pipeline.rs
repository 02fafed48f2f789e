//! Looks up values in the YAML of a GitLab pipeline, following `extends` and `!reference`.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::replace_references_with_holes;
use crate::shared::yaml::yaml_fields::{node_at_path, sequence_items};
use kraftlint_reading::yaml::{NodeId, ScalarType};

/// How many levels of `extends` and `!reference` are followed. GitLab itself allows fewer.
const MAX_DEPTH: usize = 32;

/// A parsed `.gitlab-ci.yml`.
pub(super) struct Pipeline<'t> {
    pub(super) tree: &'t YamlTree,
    /// The top-level mapping, which contains the jobs.
    pub(super) root: NodeId,
}

impl<'t> Pipeline<'t> {
    /// Returns the pipeline in the last document that is a mapping, since a `spec` header may come first.
    pub(super) fn new(tree: &'t YamlTree) -> Option<Self> {
        let root = *tree.documents().iter().rfind(|root| tree.is_mapping(**root))?;
        Some(Pipeline { tree, root })
    }

    /// Returns the *layers* of a job: the job itself and all jobs that it `extends`, with the highest precedence first.
    pub(super) fn layers(&self, job: NodeId) -> Vec<NodeId> {
        let mut layers = Vec::new();
        let mut pending = vec![(job, 0)];
        while let Some((job, depth)) = pending.pop() {
            if depth < MAX_DEPTH && !layers.contains(&job) {
                layers.push(job);
                pending.extend(self.parents(job).into_iter().flatten().map(|parent| (parent, depth + 1)));
            }
        }
        layers
    }

    /// Returns the jobs that `job` directly `extends`, with `None` for each one that is not in this file.
    pub(super) fn parents(&self, job: NodeId) -> Vec<Option<NodeId>> {
        let Some(extends) = node_at_path(self.tree, job, &["extends"]) else { return Vec::new() };
        let names = self.tree.items_or_self(&extends);
        names.iter().map(|name| node_at_path(self.tree, self.root, &[self.tree.str(*name)?])).collect()
    }

    /// Follows aliases and `!reference` tags. Returns `None` if the target is in another file, or is merged from several jobs.
    pub(super) fn resolve(&self, mut node: NodeId) -> Option<NodeId> {
        for _ in 0..MAX_DEPTH {
            node = self.tree.resolve(node)?;
            if self.tree.tag(node).is_none_or(|(tag, _)| tag != "!reference") {
                return Some(node);
            }
            node = self.reference_target(node)?;
        }
        None
    }

    /// Returns the node that `!reference [JOB, KEY, …]` points to.
    fn reference_target(&self, reference: NodeId) -> Option<NodeId> {
        let path: Vec<&str> =
            self.tree.items(reference).iter().filter_map(|key| self.tree.str(*key)).collect();
        let (job_name, keys) = path.split_first()?;
        let layers = self.layers(node_at_path(self.tree, self.root, &[job_name])?);

        let mut targets = layers.into_iter().filter_map(|layer| node_at_path(self.tree, layer, keys));
        let target = targets.next()?;
        let is_merged = self.tree.is_mapping(target) && targets.next().is_some();
        if is_merged { None } else { Some(target) }
    }

    /// Returns the resolved items of a list. Lists directly inside it are flattened.
    pub(super) fn list_items(&self, list: Option<NodeId>) -> Vec<NodeId> {
        let mut flattened = Vec::new();
        for item in sequence_items(self.tree, list.and_then(|list| self.resolve(list))) {
            let Some(item) = self.resolve(item) else { continue };
            flattened.extend(self.tree.items_or_self(&item).iter().filter_map(|inner| self.resolve(*inner)));
        }
        flattened
    }

    /// Returns the text of a scalar other than null. Each `$[[ inputs.NAME ]]` becomes a hole, since the including file chooses its value.
    pub(super) fn text(&self, node: NodeId) -> Option<Text> {
        let node = self.resolve(node)?;
        if self.tree.scalar_type(node) == Some(ScalarType::Null) {
            return None;
        }
        Some(replace_references_with_holes(&self.tree.text(node)?, "$[[", "]]"))
    }

    /// Returns the first `include` that may set variables for Kafka. GitLab's own templates set none.
    pub(super) fn first_custom_include(&self) -> Option<NodeId> {
        let includes = node_at_path(self.tree, self.root, &["include"])?;
        self.tree
            .items_or_self(&includes)
            .iter()
            .copied()
            .find(|include| node_at_path(self.tree, *include, &["template"]).is_none())
    }

    /// Returns the gap that reports `node` as a possible source of further variables.
    pub(super) fn unread_variables_gap(&self, node: NodeId) -> InputGap {
        InputGap::new(
            self.tree.span(node),
            GapCause::Elsewhere,
            "another part of the pipeline may add variables",
        )
    }
}
