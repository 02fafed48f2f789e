//! Reads the options of an Ansible module directly from YAML. Jinja expressions are not evaluated, and become holes.

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::node_at_path;
use kraftlint_reading::jinja;
use kraftlint_reading::yaml::{NodeId, YamlKind};

/// A YAML mapping with the options of a module, or with the fields of one such option.
#[derive(Clone, Copy)]
pub(super) struct ModuleOptions<'t> {
    pub(super) tree: &'t YamlTree,
    pub(super) node: NodeId,
}

impl<'t> ModuleOptions<'t> {
    /// Returns the options of each task in `tree` that uses one of the `modules`, in the order of the file.
    pub(super) fn find_all(tree: &'t YamlTree, modules: &[&str]) -> impl Iterator<Item = ModuleOptions<'t>> {
        // The name may be qualified, as in `community.docker.docker_container`.
        let is_module = |key| {
            tree.str(key).and_then(|name| name.rsplit('.').next()).is_some_and(|name| modules.contains(&name))
        };

        let mut nodes = Vec::new();
        // Playbooks and task files are lists.
        let mut pending: Vec<NodeId> =
            tree.documents().iter().copied().filter(|root| tree.is_sequence(*root)).collect();
        while let Some(node) = pending.pop() {
            match tree.kind(node) {
                YamlKind::Mapping(pairs) => {
                    nodes.extend(pairs.iter().filter(|pair| is_module(pair.0)).map(|pair| pair.1));
                    pending.extend(pairs.iter().map(|pair| pair.1));
                }
                YamlKind::Sequence(items) => pending.extend(items),
                _ => {}
            }
        }

        nodes.order();
        nodes.into_iter().map(move |node| ModuleOptions { tree, node })
    }

    /// Returns the value of the first option among `names` that is set.
    pub(super) fn get(self, names: &[&str]) -> Option<NodeId> {
        names.iter().find_map(|name| node_at_path(self.tree, self.node, &[name]))
    }

    /// Returns the text of the first option among `names` that is set.
    pub(super) fn text(self, names: &[&str]) -> Option<Text> {
        Some(self.text_with_holes(self.get(names)?))
    }

    /// Returns a hole in place of the value of the first option among `names` that is set.
    pub(super) fn hole(self, names: &[&str]) -> Option<Text> {
        Some(Text::hole(self.tree.span(self.get(names)?)))
    }

    /// Returns the items of the first option among `names` that is set.
    pub(super) fn list(self, names: &[&str]) -> Vec<Text> {
        let Some(node) = self.get(names) else { return Vec::new() };
        self.tree.items_or_self(&node).iter().map(|item| self.text_with_holes(*item)).collect()
    }

    /// Returns the keys and values of an option that is a mapping.
    pub(super) fn pairs(self, name: &str) -> Vec<(Text, Text)> {
        let entries = self.get(&[name]).into_iter().flat_map(|node| self.tree.entries(node));
        entries.map(|entry| (self.text_with_holes(entry.key), self.text_with_holes(entry.value))).collect()
    }

    /// Returns a scalar with a hole for each `{{ … }}`. A value that has `{% … %}`, is encrypted or is not a scalar becomes a
    /// single hole.
    fn text_with_holes(self, node: NodeId) -> Text {
        if let Some(text) = self.tree.text(node)
            && !text.as_str().contains("{%")
            && self.tree.tag(node).is_none_or(|(tag, _)| tag != "!vault")
        {
            return jinja::replace_tags_with_holes(&text);
        }
        Text::hole(self.tree.span(node))
    }
}
