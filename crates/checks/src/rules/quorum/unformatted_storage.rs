//! KL137: a script that installs Kafka and starts it, while nothing formats the storage.

use crate::base::prelude::*;
use kraftlint_knowledge::image::scripts::uses_entrypoint;
use kraftlint_model::storage::dirs::StorageDir;
use kraftlint_model::storage::disks::Disk;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.nodes.iter().find_map(|node| in_own_image(cx, node)));
    out.extend(cx.model.nodes.iter().filter_map(|node| in_stock_image(cx, node)));
    for script in cx.model.scripts.iter() {
        let file = script.file;
        let is_new = |c: &&Command| unpacks_kafka(c) || creates_log_dir(cx, file, c);
        let Some(install) = script.actions.commands.iter().find(is_new) else { continue };
        let starts = script.actions.server_starts();
        let spans = starts.iter().map(|start| start.span);
        let by_service = script.actions.commands.iter().filter(|c| starts_service(c)).map(|c| c.span);
        let Some(start) = spans.chain(by_service).next() else { continue };
        // A script that sets up ZooKeeper is not for the KRaft node in some other file.
        let may_be_its =
            |node: &&Node| node.process.is_none() && node.is_kraft() && !script.actions.mentions("zookeeper");
        let node = cx.started_by(file).or_else(|| cx.nodes_near(file).find(may_be_its));
        let Some(node) = node.filter(|n| n.is_broker() || n.is_controller()) else { continue };
        if !node.meta_properties.is_empty()
            || script.actions.commands.iter().any(upgrades)
            || may_format(cx, node, file)
        {
            continue;
        }
        let finding = Finding::new(
            Code::KL137,
            start,
            format!("nothing formats the storage of {node} before Kafka first starts"),
        )
        .label("starts Kafka")
        .related(install.span, "a new installation")
        .help(format!(
            "In KRaft mode, Kafka only starts with formatted log directories. First run `{storage} format -t \
             ID -c FILE`, with Kafka's properties file and one ID for all nodes from `{storage} \
             random-uuid`.",
            storage = KafkaTools::of(cx, node).program("storage")
        ));
        out.push(cx.about(node, finding));
    }
}

/// A Dockerfile that installs Kafka, and whose command only starts it.
fn in_own_image(cx: &WholeRun<'_>, node: &Node) -> Option<Finding> {
    // Whoever runs an image by hand may format its volume in the same way.
    let is_by_hand = cx.model.deployment_of(node.process).is_some_and(|p| p.platform.starts_one_by_one());
    if is_by_hand || !node.meta_properties.is_empty() {
        return None;
    }

    let built = node.built_image.as_deref()?;
    let installs = |script: &Script| script.mentions("kafka_") && script.may_run(&["tar", "bsdtar", "unzip"]);
    let install = &built.runs.iter().find(|run| installs(run.actions()))?.text;
    let words = built.entrypoint.as_ref().or(built.command.as_ref())?;
    let start = words.words.iter().find(|w| w.as_str().contains("kafka-server-start"))?;
    let has_own = cx.process_of(node).is_some_and(|s| s.command.is_some() || s.entrypoint.is_some());
    let is_kraft = node.settings.get("process.roles").is_some()
        || node.versions.is_subset_of(VersionSet::since((4, 0, 0)))
        || words.words.iter().any(|word| word.as_str().contains("/kraft/"));
    if has_own || !is_kraft || !node.is_kraft() || may_format(cx, node, node.anchor.file) {
        return None;
    }

    Some(in_container(cx, node, start).related_text(install, "a new installation"))
}

/// A command that starts Kafka in place of the image's script, on storage that starts empty.
fn in_stock_image(cx: &WholeRun<'_>, node: &Node) -> Option<Finding> {
    let process = cx
        .process_of(node)
        .filter(|process| process.build.is_none() && node.is_image_known && node.entrypoint.is_none())?;
    let start = plain_start(node, process)?;
    if !node.is_complete() || !node.is_kraft() || may_format(cx, node, node.anchor.file) {
        return None;
    }

    let is_mounted =
        |dir: &StorageDir<'_>| process.mounts.iter().any(|mount| path::is_below(dir.path, mount.path()));
    if !node.data_dirs()?.iter().any(is_mounted) || has_only_empty_volumes(cx, node, process) {
        return Some(in_container(cx, node, &start));
    }

    let volume = own_new_volume(cx, node, process)?;
    let finding = in_container(cx, node, &start)
        .severity(Severity::Info)
        .related_text(&volume.target, "Compose creates this volume empty")
        .advise(
            "This is only a hint, because somebody may have formatted the volume by hand. If so, use the \
             cluster.id from its meta.properties as the ID.",
        );
    Some(finding)
}

/// The `kafka-server-start` of a container that runs nothing before it that could format the storage.
fn plain_start(node: &Node, process: &Process) -> Option<Text> {
    let first = process.entrypoint.as_ref().or(process.command.as_ref())?.words.first()?;
    if path::file_name(first.as_str()).starts_with("kafka-server-start") {
        return Some(first.clone());
    }
    let script = &process.started().script;
    let may_format =
        script.mentions_any(&["kafka-storage", "StorageTool", "KafkaDockerWrapper", "meta.properties"])
            || uses_entrypoint(script);
    let start = script.server_starts().pop().filter(|_| node.shows_all_files && !may_format)?;
    Some(start.program)
}

/// The mount of a data directory, if Compose creates its volume and no other service or command can fill it.
fn own_new_volume<'m>(cx: &WholeRun<'m>, node: &'m Node, process: &Process) -> Option<&'m Mount> {
    let deployment = cx.model.deployment_of(node.process)?;
    let mount = cx.model.data_dirs(node).iter().find_map(|dir| dir.mount)?;
    let MountSource::Volume(key) = &mount.source else { return None };
    if !deployment.volume(key)?.starts_empty || process.has_pre_start {
        return None;
    }

    let is_this_volume =
        |mount: &Mount| matches!(&mount.source, MountSource::Volume(other) if other.as_str() == key.as_str());
    let is_shared =
        deployment.processes.iter().filter(|other| other.mounts.iter().any(is_this_volume)).count() > 1;
    // `docker compose run kafka kafka-storage.sh format …` may be in any script.
    let is_formatted_by_script =
        cx.model.scripts.for_kafka().any(|script| !script.actions.format_calls().is_empty());
    (!is_shared && !is_formatted_by_script).then_some(mount)
}

/// An `emptyDir` or a `tmpfs` has nothing at the start, unless an init container fills it.
fn has_only_empty_volumes(cx: &WholeRun<'_>, node: &Node, process: &Process) -> bool {
    let dirs = cx.model.data_dirs(node);
    process.init_containers.is_empty()
        && dirs.iter().all(|dir| dir.disk == Disk::Temporary && !dir.may_be_persistent())
}

fn in_container(cx: &WholeRun<'_>, node: &Node, start: &Text) -> Finding {
    let message = format!("nothing formats the storage of {node} before Kafka first starts");
    let finding = Finding::at(Code::KL137, start.slice(), message).label("starts Kafka").help(format!(
        "In KRaft mode, Kafka only starts with formatted log directories. Make the container run `{} \
         format --ignore-formatted -t ID -c FILE` before it starts Kafka.",
        KafkaTools::of(cx, node).program("storage")
    ));
    cx.about(node, finding.summary(format!("nothing formats the storage of {node}")))
}

/// Does anything format the node, or another one in the setup of `file`? One command may serve several of them.
fn may_format(cx: &WholeRun<'_>, node: &Node, file: FileId) -> bool {
    cx.nodes_near(file).chain([node]).any(|node| !node.format_calls.is_empty())
        || cx.model.is_in_doubt(node, DoubtAspect::Files, "meta.properties")
        || cx.model.is_in_doubt(cx.sources.name(file), DoubtAspect::Files, "meta.properties")
}

/// Does the command replace the release of a Kafka that runs already, with formatted storage?
fn upgrades(command: &Command) -> bool {
    let first = command.words.get(1).map_or("", |word| word.text.as_str());
    matches!((command.program(), first), ("systemctl", "stop" | "restart") | ("ln", "-sfn"))
        || command.program().starts_with("kafka-server-stop")
}

/// `tar xzf kafka_2.13-3.9.1.tgz`, also with a variable as the release.
fn unpacks_kafka(command: &Command) -> bool {
    let mut words = command.texts();
    let program = words.next().unwrap_or_default();
    let unpacks = ["tar", "unzip", "bsdtar"].contains(&program.rsplit('/').next().unwrap_or_default());
    unpacks && words.any(|w| w.contains("kafka_2.") || w.contains("kafka") && w.ends_with("gz"))
}

/// `mkdir` with the data directory of the node that the script starts.
fn creates_log_dir(cx: &WholeRun<'_>, script: FileId, command: &Command) -> bool {
    let Some((program, folders)) = command.words.split_first() else { return false };
    let is_there = |dirs: &str| folders.iter().any(|folder| folder.text.as_str() == dirs.trim());
    program.text.as_str() == "mkdir"
        && cx
            .started_by(script)
            .and_then(|node| node.settings.get("log.dirs")?.value.known_str())
            .is_some_and(is_there)
}

/// `systemctl start kafka`
fn starts_service(command: &Command) -> bool {
    let words: Vec<&str> = command.texts().collect();
    let is = |word: &str| words.contains(&word);
    words.first() == Some(&"systemctl")
        && (is("start") || is("--now"))
        && (is("kafka") || is("kafka.service"))
}
