//! The commands that the containers of a pod run.

use crate::shared::yaml_fields::{at, items, words};
use model::PodCommand;
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// Those of the init containers, and that of the `main` one.
pub(crate) fn read(tree: &Tree, pod: NodeId, main: NodeId) -> Vec<PodCommand> {
    let name = |node: NodeId| tree.str(at(tree, node, &["name"])?);
    let volumes = items(tree, at(tree, pod, &["volumes"]));
    let is_read_only =
        |volume: &NodeId| ["configMap", "secret"].iter().any(|kind| at(tree, *volume, &[kind]).is_some());
    let mount = |mount: NodeId| {
        let volume = volumes.iter().find(|volume| name(**volume) == name(mount));
        Some((tree.text(at(tree, mount, &["mountPath"])?)?, volume.is_some_and(is_read_only)))
    };
    let containers = items(tree, at(tree, pod, &["initContainers"])).into_iter().chain([main]);
    let commands = containers.filter_map(|container| {
        let words: Vec<Text> = ["command", "args"]
            .iter()
            .filter_map(|key| words(tree, container, &[key]))
            .flat_map(|all| all.words)
            .collect();
        let mounts = items(tree, at(tree, container, &["volumeMounts"])).into_iter().filter_map(mount);
        (!words.is_empty()).then(|| PodCommand { words, mounts: mounts.collect() })
    });
    commands.collect()
}
