//! What scripts do with `kubectl`, `helm` and the tools for a local cluster.

use super::objects::{Object, Objects};
use crate::shared::prelude::*;
use knowledge::script::Input;

/// The options whose value may be the next word.
const WITH_VALUE: [&str; 16] = [
    "-n",
    "--namespace",
    "--context",
    "--kube-context",
    "--kubeconfig",
    "-f",
    "--values",
    "--set",
    "--version",
    "-p",
    "--type",
    "--name",
    "--port",
    "--target-port",
    "--replicas",
    "--address",
];

/// A call of kubectl or Helm.
pub(crate) struct Call<'c> {
    pub(crate) verb: &'c str,
    /// The words after it, without options.
    pub(crate) arguments: Vec<&'c Text>,
}

impl<'c> Call<'c> {
    /// The command, if it runs one of these programs. Another one may come first, as in `microk8s kubectl`.
    pub(crate) fn of(command: &'c Command, programs: &[&str]) -> Option<Call<'c>> {
        let mut words = command.words.iter().map(|word| &word.text);
        words.by_ref().take(2).find(|word| programs.contains(&path::file_name(word.as_str())))?;
        let mut arguments = Vec::new();
        while let Some(word) = words.next() {
            match word.as_str() {
                option if WITH_VALUE.contains(&option) => _ = words.next(),
                option if option.starts_with('-') => {}
                _ => arguments.push(word),
            }
        }
        let (verb, arguments) = arguments.split_first()?;
        Some(Call { verb: verb.as_str(), arguments: arguments.to_vec() })
    }

    pub(crate) fn of_kubectl(command: &'c Command) -> Option<Call<'c>> {
        Call::of(command, &["kubectl", "oc"])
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
pub(super) struct Commands {
    /// Each verb of kubectl with the kind and the name of its object.
    calls: HashSet<[String; 3]>,
    /// The folders whose manifests are for a cluster on a developer's machine.
    local: HashSet<String>,
    /// The names of the files that go through `envsubst`.
    pub(super) substituted: HashSet<String>,
}

impl Commands {
    pub(super) fn find(
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &Objects,
    ) -> Commands {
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
        let mut found = Commands::default();
        for object in &objects.all {
            let mut containers = object.pod().into_iter().flat_map(|pod| pod.items("spec.containers"));
            if object.root.str("apiVersion").starts_with("kind.x-k8s.io/")
                || containers.any(|one| one.str("imagePullPolicy") == "Never")
            {
                found.local.insert(top(object.file()));
            }
        }
        for (_, file) in candidates.iter().filter(|(c, _)| c.role == Role::Script && !folders.is_empty()) {
            let script = reader.script(*file);
            found.substituted.extend(substituted(&script).map(|file| path::file_name(file.as_str()).into()));
            for command in &script.commands {
                if let Some((verb, (kind, name))) =
                    Call::of_kubectl(command).and_then(|call| Some((call.verb, call.object()?)))
                {
                    found.calls.insert([verb.to_owned(), plain_kind(kind), name.to_owned()]);
                }
                if ["minikube", "kind", "k3d", "k3s"].contains(&command.program())
                    || command.has_word("docker-desktop")
                {
                    found.local.insert(top(*file));
                }
            }
        }
        found
    }

    /// Does kubectl do one of these with the object?
    pub(super) fn have(&self, verbs: &[&str], object: &Object) -> bool {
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

/// The files in `envsubst < FILE` and `cat FILE | envsubst`.
fn substituted(script: &Script) -> impl Iterator<Item = &Text> {
    let calls = script.commands.iter().enumerate().filter(|(_, command)| command.program() == "envsubst");
    calls.filter_map(|(at, command)| match command.input.as_ref()? {
        Input::File(file) => Some(file),
        Input::Pipe => Some(&script.commands.get(at.checked_sub(1)?)?.words.last()?.text),
        Input::Text(_) => None,
    })
}

/// The same for each spelling that kubectl accepts: `cm`, `configmaps`, `ConfigMap`.
fn plain_kind(kind: &str) -> String {
    match kind.split('.').next().unwrap_or(kind).trim_end_matches('s') {
        "cm" => "configmap".to_owned(),
        kind => kind.to_ascii_lowercase(),
    }
}
