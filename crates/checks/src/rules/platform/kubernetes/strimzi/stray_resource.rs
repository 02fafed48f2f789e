//! KL631: a topic or a user whose label names another cluster than the one beside it.

use super::resources::{all, clusters};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::{StrimziCluster, TopicOrUser};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let names: HashSet<&str> = clusters(cx).map(|cluster| cluster.name.as_str()).collect();
    let mut near: HashMap<&str, Vec<&StrimziCluster>> = HashMap::default();
    for cluster in clusters(cx) {
        near.entry(&cluster.folder).or_default().push(cluster);
    }

    for resource in all(cx, |strimzi| &strimzi.topics_and_users) {
        let beside = near.get(resource.folder.as_str()).or_else(|| near.get(path::parent(&resource.folder)));
        if let Some([cluster]) = beside.map(Vec::as_slice)
            && !names.contains(resource.cluster.as_str())
            && is_meant_for(resource, cluster)
        {
            out.push(cx.about(cx.model.node(cluster.node), finding(resource, cluster)));
        }
    }
}

fn is_meant_for(resource: &TopicOrUser, cluster: &StrimziCluster) -> bool {
    let (label, name) = (resource.cluster.as_str(), cluster.name.as_str());
    let is_open = |text: &str| text.contains(['{', '$', HOLE]) || placeholder::has_placeholder(text);
    // Kustomize may add a prefix or a suffix to the name.
    let is_renamed = label.starts_with(&format!("{name}-")) || label.ends_with(&format!("-{name}"));
    let is_elsewhere =
        resource.namespace.as_ref().zip(cluster.namespace.as_ref()).is_some_and(|(a, b)| a != b);

    let may_change = resource.is_patched || !cluster.is_applied_as_written || is_open(label) || is_open(name);
    !may_change && !is_renamed && !is_elsewhere
}

fn finding(resource: &TopicOrUser, cluster: &StrimziCluster) -> Finding {
    let (own, label, name) = (&resource.name, &resource.cluster, &cluster.name);
    let message =
        format!("{own} is labelled for the cluster {label}, but the cluster in these files is called {name}");
    Finding::at(Code::KL631, label.slice(), message)
        .label("no cluster here has this name")
        .related_text(name, "the name of the cluster")
        .help(format!(
            "Set the strimzi.io/cluster label to {name}. Strimzi only creates topics and users whose label \
             matches the name of the cluster."
        ))
        .key(format!("{own} strimzi.io/cluster"))
}
