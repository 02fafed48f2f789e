//! `helm install` and `helm upgrade` in scripts, pipelines and task runners.

use std::sync::Arc;

use super::install::{Chart, Install};
use super::tree::{self, scalar};
use crate::shared::prelude::*;
use crate::shared::yaml_parts;
use knowledge::script::Input;

/// The options that take no value. Any other does.
const SWITCHES: [&str; 22] = [
    "--atomic",
    "--cleanup-on-fail",
    "--create-namespace",
    "--debug",
    "--dependency-update",
    "--devel",
    "--dry-run",
    "--force",
    "--generate-name",
    "--hide-notes",
    "--insecure-skip-tls-verify",
    "--install",
    "--no-hooks",
    "--reset-then-reuse-values",
    "--reset-values",
    "--reuse-values",
    "--rollback-on-failure",
    "--skip-crds",
    "--wait",
    "--wait-for-jobs",
    "-g",
    "-i",
];

/// A call of Helm.
struct Call<'c> {
    arguments: Vec<Slice<'c>>,
    /// Each option with its value, or with itself if it has none.
    options: Vec<(&'c str, Slice<'c>)>,
}

impl<'c> Call<'c> {
    fn of(command: &'c Command) -> Option<Call<'c>> {
        let mut words = command.words.iter().map(|word| word.text.slice());
        words.by_ref().take(2).find(|word| matches!(path::file_name(word.as_str()), "helm" | "helm3"))?;
        let mut call = Call { arguments: Vec::new(), options: Vec::new() };
        while let Some(word) = words.next() {
            match (word.as_str(), word.split_once(b'=')) {
                (argument, _) if !argument.starts_with('-') => call.arguments.push(word),
                (_, Some((option, value))) => call.options.push((option.as_str(), value)),
                (switch, None) if SWITCHES.contains(&switch) => call.options.push((switch, word)),
                (option, None) => call.options.extend(words.next().map(|value| (option, value))),
            }
        }
        Some(call)
    }

    fn all(&self, names: &'static [&str]) -> impl Iterator<Item = Slice<'c>> {
        self.options.iter().filter(move |(option, _)| names.contains(option)).map(|(_, value)| *value)
    }

    fn words(&self) -> Vec<&'c str> {
        self.arguments.iter().map(|word| word.as_str()).collect()
    }
}

pub(super) fn find(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Install> {
    let mut scripts = Vec::new();
    for (candidate, file) in candidates {
        let found = scripts_with_helm(reader, candidate.role, *file);
        scripts.extend(found.into_iter().map(|script| (path::parent(&candidate.path), script)));
    }
    let calls = || {
        scripts.iter().flat_map(|(folder, script)| {
            script.commands.iter().filter_map(move |command| Some((*folder, command, Call::of(command)?)))
        })
    };
    let mut repositories = HashMap::default();
    for (.., call) in calls() {
        if let ["repo", "add", alias, address] = call.words().as_slice() {
            repositories.insert(*alias, *address);
        }
    }
    calls()
        .filter_map(|(folder, command, call)| install(reader, folder, command, &call, &repositories))
        .collect()
}

fn scripts_with_helm(reader: &Reader<'_>, role: Role, file: FileId) -> Vec<Arc<Script>> {
    match role {
        Role::Script if reader.mentions(file, &["helm"]) => vec![reader.script(file)],
        Role::Yaml if reader.mentions(file, &["helm "]) => {
            yaml_parts::scripts_with(&reader.yaml(file), "helm").into_iter().map(Arc::new).collect()
        }
        _ => Vec::new(),
    }
}

fn install(
    reader: &mut Reader<'_>,
    folder: &str,
    command: &Command,
    call: &Call<'_>,
    repositories: &HashMap<&str, &str>,
) -> Option<Install> {
    let is_unnamed = call.all(&["--generate-name", "-g"]).next().is_some();
    let (verb, name, chart, rest) = match call.arguments.as_slice() {
        [verb, chart, rest @ ..] if is_unnamed => (verb, "", chart, rest),
        [verb, name, chart, rest @ ..] => (verb, name.as_str(), chart, rest),
        _ => return None,
    };
    if !matches!(verb.as_str(), "install" | "upgrade") {
        return None;
    }

    let which = match (call.all(&["--repo"]).last(), chart.as_str().split_once('/')) {
        (Some(address), _) => Chart::remote(address.as_str(), chart.as_str())?,
        (None, Some((alias, name))) if repositories.contains_key(alias) => {
            Chart::remote(repositories.get(alias)?, name)?
        }
        _ => Chart::named("", chart.as_str())?,
    };
    let namespace = call.all(&["-n", "--namespace"]).last();
    let mut install =
        Install::new(which, chart.span(), folder).named(name, namespace.map_or("", Slice::as_str));
    install.version = call.all(&["--version"]).last().map(Slice::to_text);

    for file in call.all(&["-f", "--values"]).flat_map(|files| files.split(b',')) {
        match &command.input {
            Some(Input::Text(text)) if file.as_str() == "-" => install.add(&scalar(text.clone())),
            _ => install.add_named(reader, folder, &file.to_text()),
        }
    }
    for pair in call.all(&["--set"]).flat_map(|pairs| tree::split(pairs, b',')) {
        match pair.split_once(b'=') {
            Some((key, value)) => install.set(key, value),
            None => install.hidden = Some(pair.span()),
        }
    }
    for pair in call.all(&["--set-string"]).flat_map(|pairs| tree::split(pairs, b',')) {
        match pair.split_once(b'=') {
            Some((key, value)) => install.set_text(key, value),
            None => install.hidden = Some(pair.span()),
        }
    }
    for (key, value) in
        call.all(&["--set-file", "--set-json", "--set-literal"]).filter_map(|pair| pair.split_once(b'='))
    {
        install.set(key, Text::hole(value.span()).slice());
    }

    // Unseen values may come from the running release, or from more options in a variable.
    let more = call.all(&["--reuse-values", "--reset-then-reuse-values"]).chain(rest.iter().copied()).next();
    install.open_end = more.map(Slice::span);
    Some(install)
}
