//! KL303: data in a temporary folder of the host, or of a pod.

use super::dirs::dirs;
use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rules::mounts::{is_at_or_below, mount};
use crate::rules::{OneNode, Sink};
use reading::container::MountKind;

pub(in crate::rules) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    out.extend(in_empty_dir(cx));
    // In a container, volumes decide: see KL304 and KL611.
    if node.process.is_some() || !node.is_kraft() {
        return;
    }
    let Some(dirs) = dirs(node) else { return };
    let Some(dir) = dirs.iter().find(|d| is_at_or_below(d.path, "/tmp")) else { return };
    let message = format!("{} stores its data in {}", node.title(), dir.path);
    let finding = Diagnostic::new(Code::KL303, dir.set.or(node.sample).unwrap_or(node.anchor), message);
    let label = if dir.set.or(node.sample).is_some() {
        "a temporary folder"
    } else {
        "log.dirs is not set; this is the default"
    };
    out.push(
        finding
            .label(label)
            .severity(severity(cx))
            .help(
                "Many systems empty /tmp at a restart or after some days, and the node then loses its data and its identity. Set log.dirs to \
                 a permanent folder.",
            )
            .key("log.dirs"),
    );
}

fn severity(cx: &OneNode<'_>) -> Severity {
    if cx.settings.production { Severity::Warning } else { Severity::Info }
}

/// A StatefulSet is there to keep data. A Deployment with an `emptyDir` is usually meant to be thrown away.
fn in_empty_dir(cx: &OneNode<'_>) -> Option<Diagnostic> {
    cx.model.pod(cx.node)?.set.as_ref()?;
    let (process, dirs) = (cx.process_of(cx.node)?, dirs(cx.node)?);
    let volume = dirs
        .iter()
        .filter_map(|dir| mount(process, dir.path))
        .find(|m| m.kind == MountKind::Volume(Some("emptyDir")))?;
    let message =
        format!("{} stores its data in an emptyDir, which is deleted with its pod", cx.node.title());
    Some(
        Diagnostic::at(Code::KL303, volume.target.slice(), message)
            .label("not persistent")
            .severity(severity(cx))
            .help("Each update of the StatefulSet replaces its pods, and their data is lost. Mount a volume from volumeClaimTemplates here.")
            .key("log.dirs"),
    )
}
