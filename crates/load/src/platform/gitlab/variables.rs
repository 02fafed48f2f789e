//! Reads the `variables` of a GitLab pipeline, and expands the references between them.

use super::pipeline::Pipeline;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::expand_dollar_references;
use crate::shared::yaml::yaml_fields::node_at_path;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_reading::yaml::NodeId;

/// How often all values are expanded. Each round resolves one more level of references.
const EXPANSION_ROUNDS: usize = 4;

/// The variables of one or more mappings, before expansion.
#[derive(Default)]
pub(super) struct DeclaredVariables {
    /// The variables, with the highest precedence first. A name may be repeated.
    pub(super) entries: Vec<DeclaredVariable>,
    /// The first YAML node that may add variables which could not be read.
    pub(super) unread: Option<NodeId>,
}

impl DeclaredVariables {
    /// Reads a mapping of variables. If `node` does not resolve to a mapping, it is recorded as unread.
    pub(super) fn read(pipeline: &Pipeline<'_>, node: Option<NodeId>) -> Self {
        let tree = pipeline.tree;
        let Some(mapping) =
            node.and_then(|node| pipeline.resolve(node)).filter(|node| tree.is_mapping(*node))
        else {
            return DeclaredVariables { entries: Vec::new(), unread: node };
        };

        let mut entries = Vec::new();
        for entry in tree.entries(mapping) {
            let Some(name) = tree.text(entry.key) else { continue };
            // A variable is either `NAME: text` or `NAME: { value: text, expand: false }`.
            let field = |key: &str| pipeline.text(node_at_path(tree, entry.value, &[key])?);
            let value = pipeline.text(entry.value).or_else(|| field("value"));
            entries.push(DeclaredVariable {
                name,
                value: value.unwrap_or_else(|| Text::hole(tree.span(entry.value))),
                is_raw: field("expand").is_some_and(|expand| expand.as_str() == "false"),
            });
        }
        DeclaredVariables { entries, unread: None }
    }

    /// Adds variables that have a lower precedence than the existing ones.
    pub(super) fn append(&mut self, other: DeclaredVariables) {
        self.entries.extend(other.entries);
        self.unread = self.unread.or(other.unread);
    }

    /// Returns the first variable of each name, with its references expanded. A variable may refer to one that is declared later.
    pub(super) fn expand(&self) -> Vec<Variable> {
        let mut names = HashSet::default();
        let effective =
            Vec::from_iter(self.entries.iter().filter(|variable| names.insert(variable.name.as_str())));

        let mut values: HashMap<&str, Text> = HashMap::default();
        for _ in 0..EXPANSION_ROUNDS {
            values = effective
                .iter()
                .map(|variable| (variable.name.as_str(), variable.expanded_value(|name| values.get(name))))
                .collect();
        }
        effective
            .iter()
            .map(|variable| Variable::new(variable.name.clone(), values.remove(variable.name.as_str())))
            .collect()
    }
}

/// A variable as it is written in the pipeline.
pub(super) struct DeclaredVariable {
    pub(super) name: Text,
    pub(super) value: Text,
    /// Whether the variable has `expand: false`.
    is_raw: bool,
}

impl DeclaredVariable {
    /// Returns the value with each `$NAME` replaced through `lookup`, unless the variable has `expand: false`.
    pub(super) fn expanded_value<'v>(&self, lookup: impl Fn(&str) -> Option<&'v Text>) -> Text {
        if self.is_raw { self.value.clone() } else { expand_dollar_references(&self.value, lookup) }
    }
}

/// Returns `true` if `variable` configures a Kafka image, and is not a client's list of bootstrap servers.
pub(super) fn is_for_broker(variable: &Variable) -> bool {
    let name = variable.name.as_str();
    is_for_image(name) && !may_hold_servers(name)
}
