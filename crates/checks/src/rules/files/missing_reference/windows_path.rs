//! KL009: a path with backslashes, which Compose only finds on Windows.

use crate::base::prelude::*;
use kraftlint_reading::compose::{ComposeProblem, WindowsPath};

const WHY: &str = "On Linux and macOS, a backslash is part of the name";

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let Some(first) = cx.model.nodes_of(cx.at).next() else { return };

    for problem in &cx.deployment.problems {
        let ComposeProblem::WindowsPath(path) = problem else { continue };
        let finding = if path.is_mounted { mounted(cx, path) } else { Some(referred_to(cx, first, path)) };
        out.extend(finding);
    }
}

fn referred_to(cx: &Context<'_>, node: &Node, path: &WindowsPath) -> Finding {
    cx.about(node, finding(path, "Compose"))
}

/// `None` unless a node or a program beside it needs what is there.
fn mounted(cx: &OneDeployment<'_>, path: &WindowsPath) -> Option<Finding> {
    let is_it = |mount: &&Mount| matches!(&mount.source, MountSource::Bind(written, _) if written.span() == path.span);
    let mount_of = |node: &Node| cx.process_of(node)?.mounts.iter().find(is_it);

    let Some((node, mount)) = cx.model.nodes_of(cx.at).find_map(|node| Some((node, mount_of(node)?))) else {
        let mut programs = cx.model.kafka_programs_with_mounts().filter(|(at, _)| at.deployment == cx.at);
        let mount = programs.find_map(|(_, process)| process.mounts.iter().find(is_it))?;
        return Some(not_mounted(path, may_save_files(mount)));
    };

    let has_data = cx.model.data_dirs(node).iter().filter_map(|dir| dir.mount).any(|own| is_it(&own));
    let finding = cx.about(node, not_mounted(path, has_data || may_save_files(mount)));
    if node.files.iter().any(|file| mount.source_in_project() == Some(cx.sources.name(*file))) {
        return Some(finding.effect(Effect::RefusesStart, Some(RefusedBy::Broker)));
    }
    Some(finding)
}

/// A name with a dot is taken for that of a file.
fn may_save_files(mount: &Mount) -> bool {
    !mount.read_only && !path::file_name(mount.target.as_str()).contains('.')
}

fn not_mounted(path: &WindowsPath, may_have_files: bool) -> Finding {
    let finding = finding(path, "Docker").effect(Effect::Misbehaves, None);
    if !may_have_files {
        return finding;
    }
    finding.precaution(
        "If the container has saved files there, first stop it and move them to the right folder.",
    )
}

/// It works on Windows, so it is no error.
fn finding(path: &WindowsPath, program: &str) -> Finding {
    let right = path.written.replace('\\', "/");
    Finding::new(Code::KL009, path.span, format!("the path {} only works on Windows", path.written))
        .label("written with backslashes")
        .help(format!("{WHY}, so {program} does not find it."))
        .advise(format!("Write it with /, as `{right}`."))
        .severity(Severity::Warning)
}
