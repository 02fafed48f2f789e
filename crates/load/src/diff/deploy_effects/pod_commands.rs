//! Lists the commands of a pod's containers and lifecycle hooks, as they are written in the manifest.

use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::PodVolume;
use kraftlint_model::storage::mounts::is_at_or_below;

/// An index of the Kubernetes objects that define pods.
pub(super) struct PodWorkloads<'o> {
    objects: &'o KubernetesObjects,
    by_key: HashMap<WorkloadKey<'o>, &'o KubernetesObject>,
}

#[derive(PartialEq, Eq, Hash)]
struct WorkloadKey<'o> {
    /// The folder of the deployment that applies the workload.
    folder: &'o str,
    name: &'o str,
    name_span: Span,
}

impl<'o> PodWorkloads<'o> {
    pub(super) fn new(sources: &'o Sources, objects: &'o KubernetesObjects) -> PodWorkloads<'o> {
        let mut by_key = HashMap::default();
        for (folder, object) in objects.applied(sources).filter(|(_, object)| object.pod_template().is_some())
        {
            by_key.insert(
                WorkloadKey { folder, name: object.name(), name_span: object.name_text().span() },
                object,
            );
        }
        PodWorkloads { objects, by_key }
    }

    /// Returns the commands of all containers of the workload `name` in `folder`, including init containers and hooks.
    pub(super) fn commands<'w>(&'w self, folder: &'w str, name: &'w Text) -> Vec<CommandWithMounts<'w>> {
        let key = WorkloadKey { folder, name: name.as_str(), name_span: name.span() };
        let Some(pod) = self.by_key.get(&key).and_then(|workload| workload.pod_template()) else {
            return Vec::new();
        };
        let mut container_lists = vec![pod.items("spec.initContainers"), pod.items("spec.containers")];

        // The manifests that kraftlint derives from Bitnami's chart lack the containers that the user adds in the values.
        if let Some(chart) = self.objects.chart_inputs.get(folder) {
            let role = if name.as_str().ends_with("-controller") { "controller" } else { "broker" };
            for values in [&chart.values, chart.values.lookup(role)] {
                container_lists.extend([values.items("initContainers"), values.items("sidecars")]);
            }
        }
        container_lists.into_iter().flatten().flat_map(container_commands).collect()
    }
}

/// Returns a container's main command and its `postStart` and `preStop` hooks. A missing command has no words.
fn container_commands(container: &YamlValue) -> [CommandWithMounts<'_>; 3] {
    let main_command = [container.texts("command"), container.texts("args")].concat();
    let hook = |name: &str| container.texts(&format!("lifecycle.{name}.exec.command"));

    let mounts = container.items("volumeMounts");
    [main_command, hook("postStart"), hook("preStop")].map(|words| CommandWithMounts { words, mounts })
}

/// A command, and the `volumeMounts` of its container.
pub(super) struct CommandWithMounts<'o> {
    pub(super) words: Vec<Text>,
    mounts: &'o [YamlValue],
}

impl CommandWithMounts<'_> {
    /// Returns the path under which the command can write to a folder, given Kafka's mount of `volume` and the folder's path below it.
    pub(super) fn writable_path(&self, volume: &PodVolume, below_mount: &str) -> Option<String> {
        let path_in_volume = path::join(&path::join("/", &volume.folder), below_mount);
        for mount in self.mounts.iter().filter(|mount| mount.str("name") == volume.name.as_str()) {
            let mounted_folder = path::join("/", mount.str("subPath"));
            // With `subPathExpr`, it is not known which folder of the volume is mounted.
            if !is_at_or_below(&path_in_volume, &mounted_folder)
                || mount.has("subPathExpr")
                || mount.is_true("readOnly")
            {
                continue;
            }

            let relative_path = path_in_volume.strip_prefix(&mounted_folder)?.trim_start_matches('/');
            return Some(path::join(mount.str("mountPath"), relative_path));
        }
        None
    }
}
