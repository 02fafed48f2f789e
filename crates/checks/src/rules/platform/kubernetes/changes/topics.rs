//! The resources `KafkaTopic` in two revisions.

use crate::base::changes::view::NodePair;
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use kraftlint_model::TopicResource;

/// A resource of the earlier files whose topic an operator manages.
pub(super) struct TopicChange<'m> {
    pub(super) old: &'m TopicResource,
    /// `None` if it is deleted.
    pub(super) new: Option<&'m TopicResource>,
    /// A node of its cluster, if that is in the files. It is a broker, if one stays.
    pub(super) broker: Option<NodePair<'m>>,
}

impl TopicChange<'_> {
    /// Makes a finding one about its cluster.
    pub(super) fn about_it(&self, cx: &WholeChange<'_>, mut finding: Finding) -> Finding {
        finding.cluster = self.broker.and_then(|broker| cx.cluster_of(broker.new));
        finding.program = Some(self.old.title.clone());
        finding
    }
}

/// Leaves out the topics of a cluster that is removed or replaced, since they go with it.
pub(super) fn of<'m>(cx: &WholeChange<'m>) -> Vec<TopicChange<'m>> {
    let earlier = &cx.before.model.topic_resources;
    let (later, brokers) = (Later::new(cx), brokers(cx));

    let mut all = Vec::new();
    for old in earlier.iter().filter(|old| old.is_managed && old.object.name.known_str().is_some()) {
        let broker = old.owner.and_then(|owner| brokers.get(&owner)).copied();
        let new = later.find(cx, old);
        let has_lost_cluster = old.owner.is_some() && broker.is_none();
        if !has_lost_cluster && (new.is_some() || !later.may_have(cx, old)) {
            all.push(TopicChange { old, new, broker });
        }
    }
    all
}

/// A node of each cluster that stays, by the first node that the cluster had.
fn brokers<'m>(cx: &WholeChange<'m>) -> HashMap<NodeRef, NodePair<'m>> {
    let mut brokers = HashMap::default();
    for node in cx.clusters.iter().flat_map(|change| &change.nodes) {
        let (Some(old), Some(new)) = (node.before, node.after) else { continue };
        let (Some(was), Some(is)) = (&old.operator_member, &new.operator_member) else { continue };

        let is_same = was.object.name.as_str() == is.object.name.as_str()
            && !was.object.is_in_other_namespace_than(&is.object);
        if is_same && (old.is_broker() || !brokers.contains_key(&was.first_node)) {
            brokers.insert(was.first_node, NodePair { old, new });
        }
    }
    brokers
}

/// The resources of the later revision. Environments use the same names, so the folder counts, too.
#[derive(Default)]
struct Later<'m> {
    by_place: HashMap<(&'m str, &'m str), Vec<&'m TopicResource>>,
    /// Those that are new in their folder, by name.
    moved: HashMap<&'m str, Vec<&'m TopicResource>>,
    /// A new one gets its name from a template.
    has_new_template: bool,
}

impl<'m> Later<'m> {
    fn new(cx: &WholeChange<'m>) -> Later<'m> {
        let old_places = HashSet::from_iter(cx.before.model.topic_resources.iter().map(place));

        let mut later = Later::default();
        for new in &cx.model.topic_resources {
            let name = new.object.name.as_str();
            later.by_place.entry(place(new)).or_default().push(new);
            if !old_places.contains(&place(new)) {
                later.moved.entry(name).or_default().push(new);
                later.has_new_template |= new.object.name.known_str().is_none();
            }
        }
        later
    }

    /// The same object in its folder, or else in the new place whose path ends most like the old one.
    fn find(&self, cx: &WholeChange<'m>, old: &'m TopicResource) -> Option<&'m TopicResource> {
        let old_file = path::file_name(cx.before.report.sources.name(old.object.name.file()));
        let likeness = |new: &&TopicResource| {
            let folders = old.folder.rsplit('/').zip(new.folder.rsplit('/'));
            (
                folders.take_while(|(was, is)| was == is).count(),
                old.cluster.as_ref().map(Text::as_str) == new.cluster.as_ref().map(Text::as_str),
                old_file == path::file_name(cx.sources.name(new.object.name.file())),
                old.object.name.span().start == new.object.name.span().start,
            )
        };
        let is_same = |new: &&TopicResource| {
            new.operator == old.operator && !new.object.is_in_other_namespace_than(&old.object)
        };
        let best =
            |all: Option<&Vec<&'m TopicResource>>| all?.iter().copied().filter(is_same).max_by_key(likeness);

        best(self.by_place.get(&place(old))).or_else(|| best(self.moved.get(old.object.name.as_str())))
    }

    /// May it still be applied, although it was not found?
    fn may_have(&self, cx: &WholeChange<'m>, old: &TopicResource) -> bool {
        let variant = cx.before.model.variants.generated.get(&old.folder);
        self.has_new_template || cx.may_be_unread(&[old.object.name.file()], variant)
    }
}

fn place(topic: &TopicResource) -> (&str, &str) {
    (&topic.folder, topic.object.name.as_str())
}
