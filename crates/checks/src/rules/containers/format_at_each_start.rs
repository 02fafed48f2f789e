//! KL624: a container or a systemd unit that formats its storage at each start, without `--ignore-formatted`.
//!
//! Source: `StorageTool` and `Formatter` in Kafka. A stopped container keeps its files, so the directory is formatted when it starts again.

use crate::base::platform::containers::restarts_same_container;
use crate::base::prelude::*;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId};

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let fails = |f: &&FormatCall| {
        f.ignore_formatted.is_none()
            && !f.mentions_meta_properties
            && !f.has_unknown_argument
            && f.host.is_none()
    };
    let found = node.format_calls.iter().filter(fails).find_map(|format| match node.process {
        Some(_) if format.must_succeed => Some((format, severity(cx, node)?)),
        None if is_in_command(node, format) && !is_run_once(cx, node) || is_before_each_start(cx, format) => {
            Some((format, Severity::Warning))
        }
        _ => None,
    });
    let Some((format, severity)) = found else { return };
    let help = match format.cluster_id {
        Some(FormatClusterId::Random(_)) => {
            "kafka-storage fails with \"already formatted\", and Kafka does not start. Run kafka-storage \
             random-uuid once, write its result into this command as a fixed id, and add \
             --ignore-formatted. If the node has data, use the cluster.id in its meta.properties instead."
        }
        _ if node.process.is_none() => {
            "kafka-storage fails with \"already formatted\", and Kafka does not start. Add \
             --ignore-formatted."
        }
        _ => {
            "The files survive a restart, so kafka-storage fails with \"already formatted\" and Kafka \
             does not start. Add --ignore-formatted."
        }
    };
    let message =
        format!("{} formats its storage every time it starts, which fails after a restart", node.title());
    let finding = Finding::new(Code::KL624, format.span, message)
        .label("without --ignore-formatted")
        .help(help)
        .key("cluster.id")
        .severity(severity);
    out.push(finding);
}

/// Is it in the `CMD` or `ENTRYPOINT` of the Dockerfile that copies the node's file?
fn is_in_command(node: &Node, format: &FormatCall) -> bool {
    let mut commands =
        node.built_image.iter().flat_map(|built| built.entrypoint.iter().chain(&built.command));
    format.must_succeed && commands.any(|words| words.span.contains(format.span))
}

/// Does a script near the node run an image with `--rm`?
fn is_run_once(cx: &OneNode<'_>, node: &Node) -> bool {
    let scripts = cx.model.scripts.for_kafka().filter(|script| cx.concerns(script.file, node));
    scripts.flat_map(|script| script.actions.docker_runs()).any(|run| run.switches.is_removed_on_exit)
}

/// Is the command in `ExecStartPre=` of a unit, where no `-` allows it to fail, or in a script that is called an entrypoint?
fn is_before_each_start(cx: &OneNode<'_>, format: &FormatCall) -> bool {
    let Some(unit) = cx.model.scripts.get(format.span.file).filter(|script| !script.settings.is_empty())
    else {
        return format.must_succeed
            && path::file_name(cx.sources.name(format.span.file)).contains("entrypoint");
    };
    // The unit may only run once, or empty the directory first.
    let may_be_empty =
        !format.removed_folders.is_empty() || unit.settings.iter().any(|(key, _)| key.contains("Condition"));
    !may_be_empty
        && unit
            .values("ExecStartPre")
            .any(|line| line.slice().span().start == format.span.start && !line.as_str().starts_with('-'))
}

/// How likely it is that the same container, or another one with the same data, starts again. Compose makes a new one after `down`. `None`
/// for a container that is removed when it ends.
fn severity(cx: &OneNode<'_>, node: &Node) -> Option<Severity> {
    let at = node.process?;
    let (process, deployment) = (cx.model.process(at)?, cx.model.deployment_of(at)?);
    if deployment.platform.starts_one_by_one() {
        return (!process.switches.is_removed_on_exit).then_some(Severity::Warning);
    }
    let is_kept = match node.data_dirs() {
        Some(dirs) => dirs.iter().any(|dir| process.has_named_mount(dir.path)),
        None => process.mounts.iter().any(|mount| matches!(mount.source, MountSource::Volume(_))),
    };
    let policy = process.restart.as_ref().and_then(Text::known_str).unwrap_or("no");
    let restarts = matches!(policy, "always" | "unless-stopped") || policy.starts_with("on-failure");
    let is_reused = restarts && restarts_same_container(cx.model, node);
    Some(if is_kept || is_reused { Severity::Warning } else { Severity::Info })
}
