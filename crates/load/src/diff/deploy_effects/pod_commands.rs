//! The commands in the other containers and the hooks of a pod, as they are written.

use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::PodVolume;
use kraftlint_model::storage::mounts::is_at_or_below;

/// The workloads of all pods, by their folder and name.
pub(super) struct PodWorkloads<'o> {
    objects: &'o KubernetesObjects,
    named: HashMap<(&'o str, &'o str, Span), &'o KubernetesObject>,
}

/// A command, and the `volumeMounts` of its container.
pub(super) struct CommandWithMounts<'o> {
    pub(super) words: Vec<Text>,
    mounts: &'o [YamlValue],
}

impl<'o> PodWorkloads<'o> {
    pub(super) fn new(sources: &'o Sources, objects: &'o KubernetesObjects) -> PodWorkloads<'o> {
        let workloads = objects.applied(sources).filter(|(_, object)| object.pod().is_some());
        let named = workloads.map(|(folder, one)| ((folder, one.name(), one.title().span()), one)).collect();
        PodWorkloads { objects, named }
    }

    pub(super) fn commands<'w>(&'w self, folder: &'w str, name: &'w Text) -> Vec<CommandWithMounts<'w>> {
        let named: &HashMap<_, &KubernetesObject> = &self.named;
        let Some(pod) = named.get(&(folder, name.as_str(), name.span())).and_then(|one| one.pod()) else {
            return Vec::new();
        };
        let mut lists = vec![pod.items("spec.initContainers"), pod.items("spec.containers")];

        // The sketch of Bitnami's chart leaves out the user's own containers.
        if let Some(chart) = self.objects.chart_inputs.get(folder) {
            let role = if name.as_str().ends_with("-controller") { "controller" } else { "broker" };
            for values in [&chart.values, chart.values.at(role)] {
                lists.extend([values.items("initContainers"), values.items("sidecars")]);
            }
        }
        lists.into_iter().flatten().flat_map(commands_of).collect()
    }
}

fn commands_of(container: &YamlValue) -> [CommandWithMounts<'_>; 3] {
    let own = [container.texts("command"), container.texts("args")].concat();
    let hook = |name: &str| container.texts(&format!("lifecycle.{name}.exec.command"));

    let mounts = container.items("volumeMounts");
    [own, hook("postStart"), hook("preStop")].map(|words| CommandWithMounts { words, mounts })
}

impl CommandWithMounts<'_> {
    /// Where it sees the folder that is `below` Kafka's mount of this `volume`.
    pub(super) fn path_of(&self, volume: &PodVolume, below: &str) -> Option<String> {
        let in_volume = path::join(&path::join("/", &volume.folder), below);
        for mount in self.mounts.iter().filter(|mount| mount.str("name") == volume.name.as_str()) {
            let top = path::join("/", mount.str("subPath"));
            if is_at_or_below(&in_volume, &top) && !mount.has("subPathExpr") && !mount.is_true("readOnly") {
                return Some(path::join(
                    mount.str("mountPath"),
                    in_volume.strip_prefix(&top)?.trim_start_matches('/'),
                ));
            }
        }
        None
    }
}
