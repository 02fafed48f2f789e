//! KL017: a container that runs a mounted or copied script which nobody may execute.
//!
//! Source: execve(2), `EACCES`. A mounted or copied file keeps the mode that it has on the host.

use super::copied_scripts;
use super::mounted_scripts::mounted_script;
use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rules::{Sink, WholeRun};
use knowledge::image;
use knowledge::image::dockerfile::Built;
use model::{Process, ProcessRef};
use reading::source::{Content, path};

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    if cx.model.scripts.iter().all(|script| script.is_executable) {
        return;
    }
    let mut found = Vec::new();
    for (deployment, p) in cx.model.deployments.entries() {
        for (process, s) in
            p.processes.iter().enumerate().filter(|(_, s)| !s.workload().is_template && s.build.is_none())
        {
            let is_kafka = |image| image::recognise(image, &cx.settings.images).family.is_kafka();
            if s.image.as_ref().is_some_and(is_kafka)
                || cx.model.neighbour_of(ProcessRef { deployment, process }).is_some()
            {
                found.extend(judge(cx, s));
            }
        }
    }
    found.extend(cx.model.nodes.iter().filter_map(|node| {
        Some(copied(cx, &node.name, cx.process_of(node)?, node.built.as_deref()?)?.node(&node.name))
    }));
    found.extend(
        cx.model
            .processes()
            .filter_map(|(_, process)| copied(cx, process.name.as_str(), process, process.built.as_deref()?)),
    );
    out.extend(
        found.into_iter().filter(|finding| !cx.is_mentioned_with(finding.primary.span.file, &["chmod"])),
    );
}

/// Does a script in another folder change the mode of this file, as `chmod +x ../kafka/*.sh` does?
fn is_changed_from_outside(cx: &WholeRun<'_>, file: &str) -> bool {
    cx.model.scripts.files().any(|script| {
        let Content::Text(text) = cx.sources.file(script).content() else { return false };
        let words = text.lines().filter(|line| line.contains("chmod")).flat_map(str::split_whitespace);
        words.map(|word| word.trim_matches(['"', '\''])).filter(|word| word.starts_with("../")).any(|word| {
            let fixed = word.split_once(['*', '$']).map_or(word, |(start, _)| path::parent(start));
            path::is_below(file, &path::join(path::parent(cx.sources.name(script)), fixed))
        })
    })
}

fn judge(cx: &WholeRun<'_>, process: &Process) -> Option<Diagnostic> {
    let scripts = [Some(process.script()), process.health_script()];
    scripts.iter().flatten().flat_map(|script| &script.commands).find_map(|command| {
        let word = &command.words.first()?.text;
        let file = mounted_script(cx, process, word).filter(|script| !script.is_executable)?.file;
        let name = Some(cx.sources.name(file)).filter(|name| !is_changed_from_outside(cx, name))?;
        let message = format!(
            "{} cannot run {}, because {name} is not executable",
            process.name.as_str(),
            word.as_str()
        );
        let help = format!("A mounted file keeps its mode. Run `chmod +x {name}` and commit the change.");
        Some(Diagnostic::at(Code::KL017, word.slice(), message).label("permission denied").help(help))
    })
}

fn copied(cx: &WholeRun<'_>, who: &str, process: &Process, built: &Built) -> Option<Diagnostic> {
    if cx.file_says(built.base.file(), "chmod") {
        return None;
    }
    let mut scripts =
        copied_scripts::in_build(cx, built).into_iter().chain(copied_scripts::at_start(cx, process, built));
    let script = scripts
        .find(|script| cx.model.scripts.get(script.file).is_some_and(|script| !script.is_executable))?;
    let name = Some(cx.sources.name(script.file)).filter(|name| !is_changed_from_outside(cx, name))?;
    let message = format!("{who} cannot run {}, because {name} is not executable", script.word.as_str());
    let finding = Diagnostic::at(Code::KL017, script.word.slice(), message)
        .label("permission denied")
        .help(format!("A copied file keeps its mode, unless the image is built on Windows. Run `chmod +x {name}` and commit the change."));
    // If no script is executable, the files may come from Windows or from an archive.
    let has_modes = cx.model.scripts.iter().any(|script| script.is_executable);
    Some(finding.severity(if has_modes { Severity::Warning } else { Severity::Info }))
}
