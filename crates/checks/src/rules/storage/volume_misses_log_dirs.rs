//! KL304: a data volume mounted where Kafka does not store its data.

use crate::base::english::capitalized;
use crate::base::prelude::*;
use crate::base::wording::keep_disk::terms;
use kraftlint_knowledge::image::LogDirs;
use kraftlint_model::storage::mounts::is_at_or_below;
use kraftlint_reading::container::MountKind;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if node.image.facts.log_dirs == LogDirs::ChosenAtStart {
        return;
    }
    let Some(process) = cx.process_of(node).filter(|s| !s.has_unknown_mount()) else { return };
    out.extend(drive(cx, node, process).or_else(|| misses(cx, process)));
}

fn misses(cx: &OneNode<'_>, process: &Process) -> Option<Finding> {
    let node = cx.node;
    let lost = node.dirs_lost_with_container(process)?;
    let dir = lost.first()?;

    // A mount over a lost directory is hidden by the volume that the image declares.
    let own = node.image_volume_at(dir.path);
    let hidden = own.zip(process.mount_at(dir.path).filter(|mount| is_named(mount)));
    let (mount, message, label) = if let Some((own, mount)) = hidden {
        let message = format!(
            "{node} does not store its data in the volume at {}, because the image has its own volume at \
             {own}",
            mount.target
        );
        (mount, message, "Kafka's data is not stored in this volume")
    } else {
        let mount = unused(cx, process)?;
        let message =
            format!("{node} writes its data to {}, not to the volume at {}", dir.path, mount.target);
        (mount, message, "Kafka stores no data in this volume")
    };

    let terms = terms(cx, node);
    let finding = Finding::at(Code::KL304, mount.target.slice(), message)
        .label(label)
        .help(format!("{} discards the data, because it is not in this volume.", capitalized(terms.loss)))
        .advise(Advice::keep_disk(node, &lost, Some(mount)))
        .precaution(terms.precaution)
        .key("log.dirs");
    Some(match dir.value_span {
        Some(span) => finding.related(span, "the data is written here"),
        None => finding.related(node.anchor, format!("log.dirs is not set; the default is {}", dir.path)),
    })
}

/// A volume that looks meant for the data, but provides none of the directories.
fn unused<'m>(cx: &OneNode<'_>, process: &'m Process) -> Option<&'m Mount> {
    let dirs = cx.node.data_dirs()?;
    let used: Vec<&str> = dirs.iter().filter_map(|dir| process.mount_at(dir.path)).map(Mount::path).collect();
    let mut named = process.mounts.iter().filter(|mount| is_named(mount) && !used.contains(&mount.path()));
    named.find(|mount| holds_data(mount) && !is_exchange(cx, mount) && !has_plugins(cx.node, mount))
}

/// With the class path `/kafka-tiers/core/*`, that goes for `/kafka-tiers/s3`, too.
fn has_plugins(node: &Node, mount: &Mount) -> bool {
    let may_be_data = contains_any(path::file_name(mount.path()), &["data", "kafka", "kraft", "log"]);
    let folder = if may_be_data { mount.path() } else { path::parent(mount.path()) };
    let lists = node.settings.iter().filter(|setting| setting.key().ends_with(".class.path"));
    lists.flat_map(|list| list.value.as_str().split(':')).any(|path| is_at_or_below(path, folder))
}

/// `k:/var/lib/kafka/data`: Compose takes a single letter for a drive of Windows (compose-go `format/volume.go`).
fn drive(cx: &OneNode<'_>, node: &Node, process: &Process) -> Option<Finding> {
    let deployment = cx.model.deployment_of(node.process)?;
    let letter = |m: &Mount| {
        let (letter, path) = m.target.as_str().split_once(':')?;
        let is_declared = deployment.volumes.iter().any(|v| v.name.as_str() == letter);
        (letter.len() == 1 && path.starts_with('/') && is_declared).then(|| letter.to_owned())
    };
    let (mount, letter) = process.mounts.iter().find_map(|m| Some((m, letter(m)?)))?;
    let message = format!(
        "{node} does not use the volume {letter}, because Compose treats {letter}: as a Windows drive \
             letter"
    );
    let finding = Finding::at(Code::KL304, mount.target.slice(), message)
        .label("treated as the path of an anonymous volume")
        .help(
            "Give the volume a name of at least two letters. Otherwise, the data stays in the \
                 container and is lost when the container is removed.",
        )
        .key("log.dirs");
    Some(finding)
}

/// Does a program beside Kafka mount the same host folder? Then it is for files that they pass to each other.
fn is_exchange(cx: &OneNode<'_>, mount: &Mount) -> bool {
    let (Some(own), MountSource::Bind(_, Some(folder))) = (cx.node.process, &mount.source) else {
        return false;
    };
    let is_same = |other: &Mount| matches!(&other.source, MountSource::Bind(_, Some(f)) if f == folder);
    let processes = cx.model.deployment_of(own).into_iter().flat_map(|p| &p.processes);
    processes.enumerate().any(|(process, s)| {
        cx.model.neighbour_of(ProcessRef { process, ..own }).is_some() && s.mounts.iter().any(is_same)
    })
}

/// A named volume or a host folder that Kafka may write to.
fn is_named(mount: &Mount) -> bool {
    matches!(mount.source, MountSource::Bind(..) | MountSource::Volume(_))
        && !matches!(mount.kind, MountKind::Config | MountKind::Tmpfs)
        && !mount.read_only
}

/// Does the mount look meant for Kafka's data?
fn holds_data(mount: &Mount) -> bool {
    const NOT: [&str; 25] = [
        "creds",
        "credentials",
        "keys",
        "keystore",
        "truststore",
        "etc",
        "config",
        "conf",
        "certs",
        "secrets",
        "ssl",
        "tls",
        "scripts",
        "plugins",
        "libs",
        "jars",
        "jar",
        "jmx",
        "bin",
        "init",
        "security",
        "connect",
        "connectors",
        "backup",
        "users",
    ];
    let is_other = |path: &str| {
        let mut words = path.split(['/', '-', '_']);
        words.any(|w| NOT.contains(&w) || w.contains("config") || w.contains("initdb"))
    };
    let target = mount.target.as_str().to_ascii_lowercase();
    // Log files of programs, not Kafka's data.
    let logs = target.ends_with("/logs") && !target.ends_with("kafka-logs/logs");
    if logs || target == "/tmp" || target.split('/').any(|s| s == "log") {
        return false;
    }
    let source = match &mount.source {
        MountSource::Bind(written, _) => path::file_name(written.as_str().trim_end_matches('/')),
        MountSource::Volume(name) => name.as_str(),
        _ => "",
    };
    let source = source.to_ascii_lowercase();
    if is_other(&target) || is_other(&source) || path::file_name(&target).contains('.') {
        return false;
    }
    let is_kafkas = |text: &str| contains_any(text, &["kafka", "kraft", "bitnami", "broker"]);
    // `/data` alone says little, so the name of the volume or host folder must fit too.
    is_kafkas(&target) || target.contains("data") && (is_kafkas(&source) || source.contains("data"))
}
