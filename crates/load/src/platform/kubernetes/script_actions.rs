//! Collects what scripts do with the manifests: the objects that they pass to kubectl, the files that they pipe through `envsubst`,
//! and whether they deploy to a local cluster such as minikube.

use super::commands::DeployToolCall;
use super::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;

/// What all scripts and pipelines among the input files do with the manifests.
#[derive(Default)]
pub(super) struct ScriptActions {
    kubectl_calls: HashSet<KubectlCall>,
    /// The folders whose manifests, including those in subfolders, are for a cluster on a developer's machine.
    local_cluster_folders: HashSet<String>,
    /// The file names, without folders, of the files that go through `envsubst`.
    envsubst_files: HashSet<String>,
}

/// A call of kubectl that names one object, such as `kubectl scale statefulset kafka`.
#[derive(PartialEq, Eq, Hash)]
struct KubectlCall {
    verb: String,
    kind: String,
    name: String,
}

impl KubectlCall {
    fn new(verb: &str, kind: &str, name: &str) -> KubectlCall {
        KubectlCall { verb: verb.to_owned(), kind: normalise_kind(kind), name: name.to_owned() }
    }
}

impl ScriptActions {
    pub(super) fn find(
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &KubernetesObjects,
    ) -> ScriptActions {
        let kafka_objects = objects.written.iter().filter(|object| object.root.mentions_kafka());
        let kafka_folders: HashSet<&str> =
            kafka_objects.flat_map(|object| path::upwards(reader.sources.name(object.file()))).collect();
        // A sign of a local cluster in `app/scripts/up.sh` covers `app`, if that is the nearest folder that contains Kafka manifests.
        let scope_of = |file: FileId| {
            let mut folders = path::upwards(path::parent(reader.sources.name(file)));
            folders.find(|folder| kafka_folders.contains(folder)).unwrap_or("").to_owned()
        };

        let mut actions = ScriptActions::default();
        for object in objects.written.iter().filter(|object| implies_local_cluster(object)) {
            actions.local_cluster_folders.insert(scope_of(object.file()));
        }
        if kafka_folders.is_empty() {
            return actions;
        }

        for (candidate, file) in candidates {
            for script in reader.scripts_mentioning(candidate.role, *file, &["kubectl", "oc ", "envsubst"]) {
                actions.add_script(&script);
            }
            // Pipelines are skipped, because they only use a local cluster for tests.
            if candidate.role == Role::Script && reader.script(*file).commands.iter().any(uses_local_cluster)
            {
                actions.local_cluster_folders.insert(scope_of(*file));
            }
        }
        actions
    }

    fn add_script(&mut self, script: &Script) {
        self.envsubst_files.extend(envsubst_inputs(script).map(|file| path::file_name(file.as_str()).into()));
        for call in script.commands.iter().filter_map(DeployToolCall::parse_kubectl) {
            if let Some((kind, name)) = call.kind_and_name() {
                self.kubectl_calls.insert(KubectlCall::new(call.verb, kind, name));
            }
        }
    }

    /// Returns `true` if a script runs kubectl on `object` with one of these `verbs`.
    pub(super) fn has_kubectl_call(&self, verbs: &[&str], object: &KubernetesObject) -> bool {
        let (kind, name) = (object.kind.as_str(), object.name());
        verbs.iter().any(|verb| self.kubectl_calls.contains(&KubectlCall::new(verb, kind, name)))
    }

    /// Returns `true` if a script passes a file with the same name as `file` to `envsubst`.
    pub(super) fn runs_envsubst_on(&self, file: &str) -> bool {
        self.envsubst_files.contains(path::file_name(file))
    }

    /// Returns `true` if the manifests in `folder` are for a cluster on a developer's machine.
    pub(super) fn deploys_to_local_cluster(&self, folder: &str) -> bool {
        path::upwards(folder).chain([""]).any(|ancestor| self.local_cluster_folders.contains(ancestor))
    }
}

/// Returns `true` for the configuration of a kind cluster, and for a workload with an image that is never pulled.
fn implies_local_cluster(object: &KubernetesObject) -> bool {
    object.root.str("apiVersion").starts_with("kind.x-k8s.io/")
        || object.containers().iter().any(|container| container.str("imagePullPolicy") == "Never")
}

fn uses_local_cluster(command: &Command) -> bool {
    ["minikube", "kind", "k3d", "k3s"].contains(&command.program()) || command.has_word("docker-desktop")
}

/// Returns the files in `envsubst < FILE` and `cat FILE | envsubst`.
fn envsubst_inputs(script: &Script) -> impl Iterator<Item = &Text> {
    let calls = script.commands.iter().enumerate().filter(|(_, command)| command.program() == "envsubst");
    calls.filter_map(|(index, command)| match command.input.as_ref()? {
        CommandInput::File(file) => Some(file),
        CommandInput::Pipe => {
            let previous_command = script.commands.get(index.checked_sub(1)?)?;
            Some(&previous_command.words.last()?.text)
        }
        CommandInput::Text(_) => None,
    })
}

/// Returns one spelling for a kind that kubectl accepts in several, such as `cm`, `configmaps` and `ConfigMap`.
fn normalise_kind(kind: &str) -> String {
    // The API group and the plural ending are dropped, as in `statefulsets.apps`.
    match kind.split('.').next().unwrap_or(kind).trim_end_matches('s') {
        "cm" => "configmap".to_owned(),
        kind => kind.to_ascii_lowercase(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_kind_are_equal() {
        assert_eq!(normalise_kind("cm"), normalise_kind("ConfigMap"));
        assert_eq!(normalise_kind("statefulsets.apps"), normalise_kind("StatefulSet"));
    }
}
