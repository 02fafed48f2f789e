//! What the finders see, and what they have found.

use std::cell::OnceCell;
use std::collections::BTreeSet;

pub(super) use super::reach::DoubtReach;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
pub(super) use kraftlint_model::DoubtAspect;
pub(super) use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause};
use kraftlint_model::uncertainty::doubts::{DoubtTarget, Doubts, KEYS};
use kraftlint_reading::budget::Budget;

pub(super) struct DoubtCollector<'a> {
    pub(super) reader: &'a Reader<'a>,
    pub(super) model: &'a Model,
    pub(super) search: &'a NameSearch<'a>,
    pub(super) clusters: &'a Clusters,
    pub(super) objects: &'a KubernetesObjects,
    pub(super) budget: &'a Budget,
    /// The files of tools without a reader, and templates, if they have a sign.
    pub(super) of_other_tools: HashSet<FileId>,
    pub(super) doubts: Doubts,
    /// These go to their deployments in the end.
    pub(super) likely: Vec<(DoubtReach, Doubt)>,
    /// What the nodes of each setup have already. One place is enough for each doubt.
    pub(super) served: BTreeSet<(&'a str, DoubtReach, Doubt)>,
    pub(super) followed: OnceCell<HashSet<(FileId, &'static str)>>,
}

impl<'a> DoubtCollector<'a> {
    /// Records a doubt for those in the setup of its place.
    pub(super) fn add(&mut self, whom: DoubtReach, doubt: Doubt) {
        let Some(place) = doubt.place else { return };
        if doubt.cause.is_likely() {
            return self.likely.push((whom, doubt));
        }
        let setup = self.model.setup(self.path(place));
        if self.is_drill(&doubt)
            || !self.served.insert((setup, whom.clone(), Doubt { place: None, ..doubt.clone() }))
        {
            return;
        }

        let mut nodes = self.near(&whom, place);
        nodes.retain(|node| doubt.workload.as_ref().is_none_or(|name| self.is_called(node, name)));
        self.doubts.add(doubt, nodes.iter().map(|node| DoubtTarget::Node(node.at)));
    }

    /// Records it for one node.
    pub(super) fn give(&mut self, node: &Node, doubt: Doubt) {
        let is_same = |other: &Doubt| other.about == doubt.about && other.subject == doubt.subject;
        if !self.is_drill(&doubt) && !self.doubts.about(DoubtTarget::Node(node.at)).any(is_same) {
            self.doubts.add(doubt, [DoubtTarget::Node(node.at)]);
        }
    }

    /// A test only edits a copy.
    fn is_drill(&self, doubt: &Doubt) -> bool {
        doubt.cause == DoubtCause::Edit
            && doubt
                .place
                .is_some_and(|place| by_name::is_for_tests(self.reader.names.below_root(self.path(place))))
    }

    /// The nodes in the setup of a place. The budget pays for comparing something with each of them.
    pub(super) fn near(&self, whom: &DoubtReach, place: Span) -> Vec<&'a Node> {
        const STEPS_PER_NODE: usize = 16;
        let near = self.model.nodes_near(self.path(place)).take_while(|_| self.budget.spend(STEPS_PER_NODE));
        near.filter(|node| whom.includes(self.model, node)).collect()
    }

    /// Is this the name of its file or its workload? A stack of Swarm or a release puts its own name first.
    pub(super) fn is_called(&self, node: &Node, name: &str) -> bool {
        let prefix =
            self.model.process_of(node).and_then(|own| name.strip_suffix(own.workload().name.as_str()));
        prefix.is_some_and(|prefix| prefix.is_empty() || prefix.ends_with(['-', '_']))
            || path::file_name(self.path(node.anchor)) == name
    }

    /// Has a reader followed what this file does with the key? Then some node has it from there.
    pub(super) fn is_followed(&self, file: FileId, key: &'static str) -> bool {
        let sources = &self.reader.sources;
        self.followed
            .get_or_init(|| followed(self.model, sources))
            .contains(&(sources.template_of(file), key))
    }

    /// Is it for a tool without a reader? Any tool may fill in a template, so only those of Terraform count.
    pub(super) fn is_for_other_tool(&self, file: FileId) -> bool {
        let name = self.reader.sources.name(file);
        self.of_other_tools.contains(&file) && (!by_name::is_template(name) || name.ends_with(".tftpl"))
    }

    /// The user's file that has this place.
    pub(super) fn path(&self, place: Span) -> &'a str {
        self.reader.sources.name(self.reader.sources.template_of(place.file))
    }
}

fn followed(model: &Model, sources: &Sources) -> HashSet<(FileId, &'static str)> {
    let mut all = HashSet::default();
    for node in &model.nodes {
        for key in KEYS {
            let Some(setting) = node.settings.get(key) else { continue };
            let written = [setting.name.span()].into_iter().chain(setting.value.slice().spans());
            let places = written.chain(setting.overrides.iter().copied());
            all.extend(places.map(|place| (sources.origin(place).file, key)));
        }
        all.extend(node.cluster_ids.iter().map(|id| (sources.origin(id.span).file, "cluster.id")));
    }
    all
}
