//! Collects the doubts that the finders raise, and attaches each to the nodes that it applies to.

use std::cell::OnceCell;
use std::collections::BTreeSet;

pub(super) use super::reach::DoubtReach;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
pub(super) use kraftlint_model::DoubtAspect;
use kraftlint_model::uncertainty::doubts::{CLUSTER_CRITICAL_KEYS, DoubtTarget, Doubts};
pub(super) use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause};
use kraftlint_reading::budget::Budget;

/// The state that all finders share. It decides which nodes a doubt applies to, and drops duplicates.
pub(super) struct DoubtCollector<'a> {
    pub(super) reader: &'a Reader<'a>,
    pub(super) model: &'a Model,
    pub(super) search: &'a NameSearch<'a>,
    pub(super) clusters: &'a Clusters,
    pub(super) objects: &'a KubernetesObjects,
    pub(super) budget: &'a Budget,
    /// The files that `other_tools::open` selected: templates, and files for tools such as Terraform that kraftlint does not parse.
    pub(super) other_tool_files: HashSet<FileId>,
    pub(super) doubts: Doubts,
    /// The [likely](DoubtCause::is_likely) doubts, which are added to deployments after all finders have run.
    pub(super) likely: Vec<(DoubtReach, Doubt)>,
    /// The doubts already added to the nodes of each setup, without their places. Only the first place of a doubt is kept.
    pub(super) recorded: BTreeSet<(&'a str, DoubtReach, Doubt)>,
    /// The cache of [`Self::is_key_followed`].
    pub(super) followed_keys: OnceCell<HashSet<(FileId, &'static str)>>,
}

impl<'a> DoubtCollector<'a> {
    /// Records a doubt about the nodes within `reach` in the [setup](Model::setup) of its place. A likely doubt is recorded for
    /// deployments instead.
    ///
    /// A doubt that names a workload only applies to that one. Doubts without a place, edits in tests and repeated doubts are dropped.
    pub(super) fn add(&mut self, reach: DoubtReach, doubt: Doubt) {
        let Some(place) = doubt.place else { return };
        if doubt.cause.is_likely() {
            self.likely.push((reach, doubt));
            return;
        }
        let setup = self.model.setup(self.source_path(place));
        if self.is_edit_in_test(&doubt) {
            return;
        }
        let is_new = self.recorded.insert((setup, reach.clone(), Doubt { place: None, ..doubt.clone() }));
        if !is_new {
            return;
        }

        let mut nodes = self.nodes_near(&reach, place);
        nodes.retain(|node| doubt.workload.as_ref().is_none_or(|name| self.has_name(node, name)));
        self.doubts.add(doubt, nodes.iter().map(|node| DoubtTarget::Node(node.node_ref)));
    }

    /// Records a doubt about one node, unless it is an edit in a test, or the node already has one with the same claim and subject.
    pub(super) fn add_to_node(&mut self, node: &Node, doubt: Doubt) {
        let is_same = |other: &Doubt| other.about == doubt.about && other.subject == doubt.subject;
        if !self.is_edit_in_test(&doubt) && !self.doubts.about(DoubtTarget::Node(node.node_ref)).any(is_same)
        {
            self.doubts.add(doubt, [DoubtTarget::Node(node.node_ref)]);
        }
    }

    /// Returns `true` for an edit in a test folder, such as `sed -i` in `tests/run.sh`. Tests are assumed to edit a copy of the
    /// configuration.
    fn is_edit_in_test(&self, doubt: &Doubt) -> bool {
        doubt.cause == DoubtCause::Edit
            && doubt.place.is_some_and(|place| {
                by_name::is_for_tests(self.reader.names.below_root(self.source_path(place)))
            })
    }

    /// Returns the nodes within `reach` in the setup of `place`. Each node of the setup is charged to the budget, and the list is
    /// cut short if the budget runs out.
    pub(super) fn nodes_near(&self, reach: &DoubtReach, place: Span) -> Vec<&'a Node> {
        const STEPS_PER_NODE: usize = 16;
        let near = self
            .model
            .nodes_near(self.source_path(place))
            .take_while(|_| self.budget.spend_steps(STEPS_PER_NODE));
        near.filter(|node| reach.includes(self.model, node)).collect()
    }

    /// Returns `true` if `name` is the name of the node's file or workload. A Swarm stack or a Helm release adds a prefix to the
    /// workload's name, as in `prod_kafka`.
    pub(super) fn has_name(&self, node: &Node, name: &str) -> bool {
        let prefix = self
            .model
            .process_of(node)
            .and_then(|process| name.strip_suffix(process.workload().name.as_str()));
        prefix.is_some_and(|prefix| prefix.is_empty() || prefix.ends_with(['-', '_']))
            || path::file_name(self.source_path(node.anchor)) == name
    }

    /// Returns `true` if the model already reflects what `file` does with `key`, because some node got that setting from the file.
    pub(super) fn is_key_followed(&self, file: FileId, key: &'static str) -> bool {
        let sources = &self.reader.sources;
        self.followed_keys
            .get_or_init(|| followed_keys(self.model, sources))
            .contains(&(sources.template_of(file), key))
    }

    /// Returns `true` for a file of a tool that kraftlint does not parse. Any tool may render a template, so the only templates
    /// included are Terraform's.
    pub(super) fn is_for_other_tool(&self, file: FileId) -> bool {
        let name = self.reader.sources.name(file);
        self.other_tool_files.contains(&file) && (!by_name::is_template(name) || name.ends_with(".tftpl"))
    }

    /// Returns the path of the file that contains `place`, or of its template if the file was rendered.
    pub(super) fn source_path(&self, place: Span) -> &'a str {
        self.reader.sources.name(self.reader.sources.template_of(place.file))
    }
}

/// Returns each of the [`CLUSTER_CRITICAL_KEYS`] that a node has, paired with each file that contributes to the setting.
fn followed_keys(model: &Model, sources: &Sources) -> HashSet<(FileId, &'static str)> {
    let mut keys_by_file = HashSet::default();
    for node in &model.nodes {
        for key in CLUSTER_CRITICAL_KEYS {
            let Some(setting) = node.settings.get(key) else { continue };
            let written = [setting.name.span()].into_iter().chain(setting.value.slice().spans());
            let places = written.chain(setting.overridden.iter().copied());
            keys_by_file.extend(places.map(|place| (sources.origin(place).file, key)));
        }
        keys_by_file.extend(node.cluster_ids.iter().map(|id| (sources.origin(id.span).file, "cluster.id")));
    }
    keys_by_file
}
