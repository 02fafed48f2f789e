//! What scripts do with `kubectl`, `helm` and the tools for a local cluster.

use super::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;

/// The options whose value may be the next word.
const WITH_VALUE: [&str; 23] = [
    "-n",
    "--namespace",
    "--context",
    "--kube-context",
    "--kubeconfig",
    "-f",
    "--filename",
    "-k",
    "--kustomize",
    "--values",
    "--set",
    "--version",
    "-p",
    "--patch",
    "--patch-file",
    "-l",
    "-c",
    "--type",
    "--name",
    "--port",
    "--target-port",
    "--replicas",
    "--address",
];

/// A call of kubectl, Helm or `docker build`.
pub(crate) struct DeployToolCall<'c> {
    pub(crate) verb: &'c str,
    /// The words after it, without options.
    pub(crate) arguments: Vec<Slice<'c>>,
    /// Each option with its value, or with itself if it has none.
    options: Vec<(&'c str, Slice<'c>)>,
}

impl<'c> DeployToolCall<'c> {
    /// The command, if it runs one of these programs. Another one may come first, as in `microk8s kubectl`.
    pub(crate) fn of(command: &'c Command, programs: &[&str]) -> Option<DeployToolCall<'c>> {
        DeployToolCall::with(command, programs, |option| WITH_VALUE.contains(&option))
    }

    pub(crate) fn with(
        command: &'c Command,
        programs: &[&str],
        takes_value: fn(&str) -> bool,
    ) -> Option<DeployToolCall<'c>> {
        let program = command.texts().take(2).position(|word| programs.contains(&path::file_name(word)))?;
        DeployToolCall::of_arguments(command.words.get(program + 1..)?, takes_value)
    }

    /// The call with these words behind its program.
    pub(crate) fn of_arguments(
        words: &'c [script::ShellWord],
        takes_value: fn(&str) -> bool,
    ) -> Option<DeployToolCall<'c>> {
        let mut words = words.iter().map(|word| word.text.slice());
        let (mut arguments, mut options) = (Vec::new(), Vec::new());
        while let Some(word) = words.next() {
            match (word.as_str(), word.split_once(b'=')) {
                (argument, _) if !argument.starts_with('-') => arguments.push(word),
                (_, Some((option, value))) => options.push((option.as_str(), value)),
                (option, None) if takes_value(option) => {
                    options.extend(words.next().map(|value| (option, value)))
                }
                (switch, None) => options.push((switch, word)),
            }
        }
        let (verb, arguments) = arguments.split_first()?;
        Some(DeployToolCall { verb: verb.as_str(), arguments: arguments.to_vec(), options })
    }

    /// The values of these options.
    pub(crate) fn all(&self, names: &'static [&str]) -> impl Iterator<Item = Slice<'c>> {
        self.options.iter().filter(move |(option, _)| names.contains(option)).map(|(_, value)| *value)
    }

    pub(crate) fn of_kubectl(command: &'c Command) -> Option<DeployToolCall<'c>> {
        DeployToolCall::of(command, &["kubectl", "oc"])
    }

    /// The kind and the name in `statefulset kafka` or `statefulset/kafka`, if they are known.
    pub(crate) fn object(&self) -> Option<(&'c str, &'c str)> {
        let word = |at: usize| self.arguments.get(at).copied()?.known();
        // `create secret generic NAME`
        let name = if (self.verb, word(0)?) == ("create", "secret") { 2 } else { 1 };
        word(0)?.split_once('/').or_else(|| word(0).zip(word(name)))
    }
}

/// What the scripts of a run do.
#[derive(Default)]
pub(super) struct DeployToolCalls {
    /// Each verb of kubectl with the kind and the name of its object.
    calls: HashSet<[String; 3]>,
    /// The folders whose manifests are for a cluster on a developer's machine.
    local: HashSet<String>,
    /// The names of the files that go through `envsubst`.
    pub(super) substituted: HashSet<String>,
}

impl DeployToolCalls {
    pub(super) fn find(
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &KubernetesObjects,
    ) -> DeployToolCalls {
        let of_kafka = objects.all.iter().filter(|object| object.root.says_kafka());
        let folders: HashSet<&str> =
            of_kafka.flat_map(|object| path::upwards(reader.sources.name(object.file()))).collect();
        // A file is about the nearest folder that has manifests for Kafka below it.
        let top = |file: FileId| {
            path::upwards(path::parent(reader.sources.name(file)))
                .find(|folder| folders.contains(folder))
                .unwrap_or("")
                .to_owned()
        };
        let mut found = DeployToolCalls::default();
        for object in &objects.all {
            let mut containers = object.pod().into_iter().flat_map(|pod| pod.items("spec.containers"));
            if object.root.str("apiVersion").starts_with("kind.x-k8s.io/")
                || containers.any(|one| one.str("imagePullPolicy") == "Never")
            {
                found.local.insert(top(object.file()));
            }
        }
        if folders.is_empty() {
            return found;
        }
        for (candidate, file) in candidates {
            for script in reader.scripts_with(candidate.role, *file, &["kubectl", "oc ", "envsubst"]) {
                found.add(&script);
            }
            // A pipeline only tests in such a cluster.
            if candidate.role == Role::Script
                && reader.script(*file).commands.iter().any(is_for_local_cluster)
            {
                found.local.insert(top(*file));
            }
        }
        found
    }

    fn add(&mut self, script: &Script) {
        self.substituted.extend(substituted(script).map(|file| path::file_name(file.as_str()).into()));
        for call in script.commands.iter().filter_map(DeployToolCall::of_kubectl) {
            if let Some((kind, name)) = call.object() {
                self.calls.insert([call.verb.to_owned(), plain_kind(kind), name.to_owned()]);
            }
        }
    }

    /// Does kubectl do one of these with the object?
    pub(super) fn have(&self, verbs: &[&str], object: &KubernetesObject) -> bool {
        verbs.iter().any(|verb| {
            self.calls.contains(&[
                (*verb).to_owned(),
                plain_kind(object.kind.as_str()),
                object.name().to_owned(),
            ])
        })
    }

    pub(super) fn is_local(&self, folder: &str) -> bool {
        path::upwards(folder).chain([""]).any(|top| self.local.contains(top))
    }
}

fn is_for_local_cluster(command: &Command) -> bool {
    ["minikube", "kind", "k3d", "k3s"].contains(&command.program()) || command.has_word("docker-desktop")
}

/// The files in `envsubst < FILE` and `cat FILE | envsubst`.
fn substituted(script: &Script) -> impl Iterator<Item = &Text> {
    let calls = script.commands.iter().enumerate().filter(|(_, command)| command.program() == "envsubst");
    calls.filter_map(|(at, command)| match command.input.as_ref()? {
        CommandInput::File(file) => Some(file),
        CommandInput::Pipe => Some(&script.commands.get(at.checked_sub(1)?)?.words.last()?.text),
        CommandInput::Text(_) => None,
    })
}

/// The same for each spelling that kubectl accepts: `cm`, `configmaps`, `ConfigMap`.
fn plain_kind(kind: &str) -> String {
    match kind.split('.').next().unwrap_or(kind).trim_end_matches('s') {
        "cm" => "configmap".to_owned(),
        kind => kind.to_ascii_lowercase(),
    }
}
