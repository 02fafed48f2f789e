//! What kubectl, Helm and Kustomize do behind the manifests.

use super::{docker, edits};
use crate::doubts::notes::{Aspect, Cause, Notes, Whom};
use crate::platform::kubernetes::commands::Call;
use crate::shared::prelude::*;
use model::quorum;

/// With these, kubectl may change settings without naming them.
const OPAQUE: [&str; 6] = ["--patch-file", "--from=", "/env/", "/args", "/command", "envFrom"];

pub(super) fn kubectl(notes: &mut Notes<'_>, command: &Command, call: &Call<'_>) {
    let doubt = |aspect| Cause::Command.may_change(aspect, command.span);
    match call.verb {
        "apply" | "create" | "replace" => edits::set_keys(notes, &Whom::Pods, command, None),
        "autoscale" | "scale" => {
            for (_, name) in objects(call) {
                notes.add(Whom::Pods, doubt(Aspect::Count).workload(name));
            }
        }
        "cp" => docker::copy(notes, command),
        "edit" | "patch" | "set" => {
            for (kind, name) in objects(call) {
                change(notes, command, kind, name);
            }
        }
        "expose" => {
            let service =
                command.value("--name").map_or(call.object().map(|(_, name)| name), |own| own.known());
            notes.add(Whom::Pods, doubt(Aspect::Names).subject(service));
        }
        // `LOCAL:REMOTE`. A program on the host may mean this port, whatever else runs there.
        "port-forward" => {
            for ports in call.arguments.iter().skip(1) {
                let local = ports.known().and_then(|ports| ports.split(':').next());
                notes.add(Whom::Hosts, doubt(Aspect::Ports).subject(local));
            }
        }
        _ => {}
    }
}

/// The kinds and the known names in `sts a b` or `sts/a deploy/b`. A file or a selector may stand for any.
fn objects<'c>(call: &Call<'c>) -> Vec<(&'c str, Option<&'c str>)> {
    let (mut kind, mut found) = ("", Vec::new());
    for word in call.arguments.iter().copied().skip(usize::from(call.verb == "set")) {
        match word.split_once(b'/') {
            _ if word.as_str().contains('=') => {}
            Some((own, name)) => found.push((own.as_str(), name.known())),
            None if kind.is_empty() => kind = word.as_str(),
            None => found.push((kind, word.known())),
        }
    }
    if found.is_empty() { vec![(kind, None)] } else { found }
}

fn change(notes: &mut Notes<'_>, command: &Command, kind: &str, name: Option<&str>) {
    let has_any = |signs: &[&str]| signs.iter().any(|sign| command.mentions(sign));
    // Any pod may read a ConfigMap.
    let is_workload = ["sts", "statefulset", "deploy"].iter().any(|start| kind.starts_with(start));
    edits::set_keys(notes, &Whom::Pods, command, if is_workload { name } else { None });

    let file = command.value("-f").map(|file| path::file_name(file.as_str()));
    let Some(name) = name.or(file) else { return };
    if has_any(&["\"replicas", "/replicas", " replicas:", "{replicas:"]) {
        let cause = if file.is_some() { Cause::Edit } else { Cause::Command };
        notes.add(Whom::Pods, cause.may_change(Aspect::Count, command.span).workload(Some(name)));
    }
    if command.has_word("edit") || has_any(&OPAQUE) {
        notes.add(Whom::Pods, Cause::Edit.may_change(Aspect::Settings, command.span).workload(Some(name)));
    }

    if matches!(kind, "svc" | "service" | "services") && has_any(&["selector", "targetPort"]) {
        for node in notes.near(&Whom::Pods, command.span) {
            if quorum::list(node)
                .is_some_and(|list| list.as_str().split(['@', '.', ':', ',']).any(|part| part == name))
            {
                notes.give(node, Cause::Edit.may_change(Aspect::Ports, command.span));
            }
        }
    }
}

pub(super) fn helm(notes: &mut Notes<'_>, command: &Command, call: &Call<'_>) {
    edits::set_keys(notes, &Whom::Pods, command, None);
    // The names of a chart's Services begin with that of its release.
    if matches!(call.verb, "install" | "upgrade") {
        let release = call.arguments.first().and_then(|name| name.known());
        notes.add(Whom::Pods, Cause::Command.may_change(Aspect::Names, command.span).subject(release));
    }
}

pub(super) fn kustomize(notes: &mut Notes<'_>, command: &Command) {
    edits::set_keys(notes, &Whom::Pods, command, None);
    // `edit set replicas NAME=3`
    for (name, _) in
        command.texts().skip_while(|word| *word != "replicas").filter_map(|word| word.split_once('='))
    {
        notes.add(Whom::Pods, Cause::Command.may_change(Aspect::Count, command.span).workload(Some(name)));
    }
}
