//! What is mounted in the Kafka container of a pod.

use crate::shared::yaml_fields::{at, items};
use model::{Claim, PodVolume};
use reading::yaml::{NodeId, Tree};

/// The volumes of a container in the manifest `root`.
pub(crate) fn read(tree: &Tree, root: NodeId, pod: NodeId, container: NodeId) -> Vec<PodVolume> {
    let str_at = |node: NodeId, keys: &[&str]| at(tree, node, keys).and_then(|n| tree.str(n));
    let class = |claim: NodeId| Claim {
        class: at(tree, claim, &["spec", "storageClassName"]).and_then(|n| tree.text(n)),
    };
    let templates = items(tree, at(tree, root, &["spec", "volumeClaimTemplates"]));
    let volumes = items(tree, at(tree, pod, &["volumes"]));
    let named = |name: &str| volumes.iter().copied().find(|v| str_at(*v, &["name"]) == Some(name));
    let new_folder = |volume: NodeId| {
        // Without a type, the container's runtime makes it.
        let is_created =
            matches!(str_at(volume, &["hostPath", "type"]), None | Some("" | "DirectoryOrCreate"));
        tree.text(at(tree, volume, &["hostPath", "path"]).filter(|_| is_created)?)
    };
    let is_config =
        |volume: NodeId| ["configMap", "secret"].iter().any(|key| at(tree, volume, &[key]).is_some());
    let claim = |name: &str| {
        if let Some(template) = templates.iter().find(|t| str_at(**t, &["metadata", "name"]) == Some(name)) {
            return Some(class(*template));
        }
        let claim = str_at(named(name)?, &["persistentVolumeClaim", "claimName"])?;
        let is_it = |root: &&NodeId| {
            str_at(**root, &["kind"]) == Some("PersistentVolumeClaim")
                && str_at(**root, &["metadata", "name"]) == Some(claim)
        };
        Some(tree.documents().iter().find(is_it).map_or_else(Claim::default, |root| class(*root)))
    };
    let mounts = items(tree, at(tree, container, &["volumeMounts"])).into_iter();
    mounts
        .filter_map(|mount| {
            let name = str_at(mount, &["name"])?;
            let claim = claim(name);
            let bound = claim.as_ref().and_then(|claim| host_path_of(tree, claim.class.as_ref()?.as_str()));
            Some(PodVolume {
                target: tree.text(at(tree, mount, &["mountPath"])?)?,
                is_part: ["subPath", "subPathExpr"].iter().any(|key| at(tree, mount, &[*key]).is_some()),
                claim: claim.filter(|_| bound.is_none()),
                new_folder: bound.or_else(|| named(name)).and_then(new_folder),
                is_config: named(name).is_some_and(is_config),
            })
        })
        .collect()
}

/// The `spec` of a PersistentVolume of this class that is a folder of the machine.
fn host_path_of(tree: &Tree, class: &str) -> Option<NodeId> {
    let str_at = |node: NodeId, key: &str| at(tree, node, &[key]).and_then(|n| tree.str(n));
    let volumes = tree.documents().iter().filter(|root| str_at(**root, "kind") == Some("PersistentVolume"));
    let specs = volumes.filter_map(|root| at(tree, *root, &["spec"]));
    let mut of_class = specs.filter(|spec| str_at(*spec, "storageClassName") == Some(class));
    let has = |spec: NodeId, key: &str| at(tree, spec, &[key]).is_some();
    // With several of them, or one that is reserved, it is unclear which claim gets which.
    of_class
        .next()
        .filter(|spec| of_class.next().is_none() && has(*spec, "hostPath") && !has(*spec, "claimRef"))
}
