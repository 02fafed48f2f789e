//! KL017: a container that runs a mounted or copied script which nobody may execute.
//!
//! Source: execve(2), `EACCES`. A mounted or copied file keeps the mode that it has on the host.

use crate::base::prelude::*;
use crate::base::wording::command::path_argument;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::script::{ScriptLaunch, may_expand_to};
use kraftlint_model::deployments::start_commands::StartScriptCall;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    if cx.model.scripts.iter().all(|script| script.is_executable) {
        return;
    }
    for (deployment, p) in cx.model.deployments.entries() {
        for (process, s) in
            p.processes.iter().enumerate().filter(|(_, s)| !s.workload().is_template && s.build.is_none())
        {
            let at = ProcessRef { deployment, process };
            let is_kafka = |image| image::identify(image, &cx.settings_of_process(s).images).is_kafka();
            if s.image.as_ref().is_some_and(is_kafka) || cx.model.neighbour_of(at).is_some() {
                out.extend(judge(cx, at, s));
            }
        }
    }
    out.extend(cx.model.nodes.iter().filter_map(|node| {
        Some(copied(cx, &node.to_string(), node.process?, node.built_image.as_deref()?)?.node(node))
    }));
    out.extend(
        cx.model
            .processes()
            .filter_map(|(at, process)| copied(cx, process.name.as_str(), at, process.built.as_deref()?)),
    );
}

/// The name of the script that a process runs as `word`, if it is not executable and no command changes that.
fn without_mode<'m>(cx: &WholeRun<'m>, at: ProcessRef, file: FileId, word: &Text) -> Option<&'m str> {
    let name = cx.sources.name(file);
    let is_changed = |path: &str| cx.model.is_path_in_doubt(at, DoubtAspect::Modes, path);
    let is_changed_inside = cx
        .model
        .process(at)?
        .started()
        .script_calls
        .iter()
        .any(|call| call.file == file && is_changed(&call.path));
    (!cx.model.scripts.get(file)?.is_executable
        && !is_changed_inside
        && !is_changed(name)
        && !is_changed(word.as_str()))
    .then_some(name)
}

fn judge(cx: &WholeRun<'_>, at: ProcessRef, process: &Process) -> Option<Finding> {
    let mut calls = direct_calls(process).filter(|call| !call.is_copied);
    let Some(finding) = calls.find_map(|call| mounted(cx, at, process, call.file, &call.word)) else {
        let mut words = process.health_script()?.commands.iter().filter_map(|command| command.words.first());
        return words.find_map(|word| {
            let file = cx.sources.find(&process.host_path_of(word.text.known_str()?)?)?;
            mounted(cx, at, process, file, &word.text)
        });
    };
    Some(match cx.model.node_of(at) {
        Some(node) => finding.harm(ClusterDamage::Stops(vec![node.node_ref])),
        None => finding,
    })
}

fn direct_calls(process: &Process) -> impl Iterator<Item = &StartScriptCall> {
    process.started().script_calls.iter().filter(|call| call.launch == ScriptLaunch::Direct)
}

fn mounted(
    cx: &WholeRun<'_>,
    at: ProcessRef,
    process: &Process,
    file: FileId,
    word: &Text,
) -> Option<Finding> {
    let name = without_mode(cx, at, file, word)?;
    let message = format!("{process} cannot run {word}, because {name} is not executable");
    let help = format!(
        "A mounted file keeps the permissions that it has on the host. Run `chmod +x {}` and commit the \
         change.",
        path_argument(name)
    );
    Some(Finding::at(Code::KL017, word.slice(), message).label("permission denied").help(help))
}

fn copied(cx: &WholeRun<'_>, who: &str, at: ProcessRef, built: &BuiltImage) -> Option<Finding> {
    let has_mode = |path: &str| {
        built
            .chmod_targets
            .iter()
            .any(|copy| path::is_below(path, copy.as_str()) || may_expand_to(copy.as_str(), path))
    };
    let (name, script) = direct_calls(cx.model.process(at)?)
        .filter(|call| call.is_copied && !has_mode(&call.path))
        .find_map(|script| Some((without_mode(cx, at, script.file, &script.word)?, script)))?;
    let message = format!("{who} cannot run {}, because {name} is not executable", script.word);
    let finding =
        Finding::at(Code::KL017, script.word.slice(), message).label("permission denied").help(format!(
            "A file that is copied into an image keeps its permissions, unless the image is built on \
             Windows. Run `chmod +x {}` and commit the change.",
            path_argument(name)
        ));
    // If no script is executable, the files may come from Windows or from an archive.
    let has_modes = cx.model.scripts.iter().any(|script| script.is_executable);
    Some(finding.severity(if has_modes { Severity::Warning } else { Severity::Info }))
}
