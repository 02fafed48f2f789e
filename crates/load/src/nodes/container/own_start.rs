//! The settings of a container that starts Kafka itself: its property file, after the build and the start have changed it.

use super::files::{as_received, config_file};
use super::run::ContainerRun;
use super::view::ContainerView;
use crate::shared::files::reader::has_any;
use crate::shared::image::dockerfiles;
use crate::shared::image::script_walk::{ContainerStart, ScriptWalk};
use crate::shared::prelude::*;
use crate::shared::properties::{edited, owner};
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::script::{FormatCall, ServerStart};
use kraftlint_reading::text::Holes as _;

/// Gives the node the settings that are in the file `config` when Kafka starts.
pub(super) fn read_file(
    reader: &mut Reader<'_>,
    node: &mut Node,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    config: &Text,
) {
    let sample = with_sample(reader, node, container).map(|versions| (versions, config.span()));
    let start = ContainerStart { sample, ..container.start() };
    let commands = &run.started.script.commands;
    let (before, rest) =
        commands.split_at(commands.iter().rposition(script::starts_server).unwrap_or(commands.len()));

    let mut walk = ScriptWalk::new(reader, &start);
    walk.run(before, |walk, command| {
        if let [FormatCall { span, config: Some(file), .. }] = run.script.formats.as_slice()
            && *span == command.span
            && let (Some(file), doubt) = walk.file(file.as_str())
        {
            node.formatted_dirs = edited::log_dirs(&file).filter(|_| doubt.is_empty());
        }
    });
    let (file, mut doubt) = walk.file(config.as_str());
    let ScriptWalk { disk, mut read, .. } = walk;
    reader.log.left_out.extend(script::overgrown(&disk));

    let path = start.contents.whole_path(&disk.path(config.as_str()));
    let (mount, given) = (start.contents.mount_at(&path), start.contents.text_at(reader, &path));
    let is_lost = file.is_none() && (given.is_some() || disk.has(config.as_str()));
    let is_as_given = |text: &Text| {
        given.as_ref().is_some_and(|given| {
            given.as_str() == text.as_str() && given.slice().spans() == text.slice().spans()
        })
    };
    match (file.filter(|file| !is_as_given(&file.text)), &mount) {
        (Some(file), _) => {
            let parsed = edited::parse_known(&file.text, &mut doubt);
            reader.log.comments.extend(&parsed.comments);
            edited::apply(node, &parsed, config.span(), as_received(node));
            name_by_variables(node, &start.variables);
            if start.has_plain_base {
                let empty = node.settings.iter().filter(|setting| setting.value.as_str().is_empty());
                reader.assumed.left_empty.extend(empty.map(|setting| setting.name.span()));
            }
        }
        (None, Some(mount)) => {
            let file = config_file(reader, node, mount, &path);
            (node.settings, node.incomplete) = (file.settings, file.incomplete);
        }
        (None, None) => {
            let why =
                format!("Kafka starts with {config}, a file inside the image that kraftlint cannot read");
            node.incomplete = Some(InputGap::new(config.span(), GapCause::FileInImage, why));
        }
    }

    // A file that the container uses is no second node.
    read.extend(given.as_ref().map(Text::file));
    read.retain(|file| {
        reader.sources.name(*file).ends_with(".properties") && !node.mounted_files.contains(file)
    });
    for file in distinct(read) {
        let has_part = node.settings.iter().any(|setting| setting.name.file() == file);
        if has_part || owner::is_server(&reader.parse(file)) {
            node.files.push(file);
            node.mounted_files.push(file);
        }
    }

    if !mount.is_some_and(|mount| mount.read_only) {
        doubt.unread = doubt.unread.or(rest.first().and_then(script::unread_wrapper));
    }
    edited::apply_doubt(reader, node, &doubt);
    if is_lost {
        edited::forget(node, |_| true);
        node.incomplete.get_or_insert_with(|| {
            InputGap::new(
                config.span(),
                GapCause::StartScript,
                format!("{config} is changed before Kafka starts"),
            )
        });
    }
}

/// If a script makes a key of the name of a variable, the user knows the setting by that name.
fn name_by_variables(node: &mut Node, variables: &[(Text, Text)]) {
    let names: HashMap<Span, &Text> = variables.iter().map(|(name, _)| (name.span(), name)).collect();
    let named = |setting: &Setting| match names.get(&setting.name.span()) {
        Some(&name) => Setting { name: name.clone(), ..setting.clone() }.for_key(setting.key()),
        None => setting.clone(),
    };
    node.replace_settings(node.settings.iter().map(named).collect());
}

/// Applies the arguments of the command that starts Kafka. An unknown one may override any setting before it.
pub(super) fn apply_arguments(node: &mut Node, start: &ServerStart) {
    let mut overrides = start.overrides.iter().peekable();
    for word in start.words.iter().skip(1) {
        let setting = word.as_str().trim_start_matches("--override=");
        let written_key = setting.split('=').next().unwrap_or_default();
        let known = overrides.next_if(|(key, _)| key.as_str() == written_key);
        if written_key.has_hole() {
            edited::forget(node, |setting| script::fits(written_key, setting.key()));
            node.incomplete.get_or_insert_with(|| {
                InputGap::new(word.place(), GapCause::StartScript, "this argument may override them")
            });
        } else if let Some((key, value)) = known {
            node.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
        }
    }
    for (key, value) in overrides {
        node.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
    }
}

/// Adds the cluster id with which a `RUN` formats the storage, unless a mount hides the result or the start removes it.
pub(super) fn add_id_of_build(node: &mut Node, container: &ContainerView<'_>, run: &ContainerRun) {
    let process = container.process;
    // Docker fills a new volume from the image. Kubernetes does not.
    let is_pod = matches!(process.networking(), kraftlint_model::Networking::Flat);
    let hides =
        |mount: &Mount| is_pod || !matches!(mount.source, MountSource::Volume(_) | MountSource::Anonymous);
    let is_kept = node
        .data_dirs()
        .is_some_and(|dirs| !dirs.iter().filter_map(|dir| process.mount_at(dir.path)).any(hides));
    if !is_kept || run.script.formats.iter().any(|format| !format.removed.is_empty()) {
        return;
    }

    // With several, each is for another node.
    let formats = Script { commands: run.build.clone(), ..Script::default() }.formats();
    if let [format @ FormatCall { cluster_id: Some(script::FormatClusterId::Known(_)), .. }] =
        formats.as_slice()
    {
        node.cluster_ids.extend(command_kinds::cluster_id(format));
    }
}

/// Does the image install Kafka, and start it from a file that was not followed, such as a program in Python?
pub(super) fn is_started_unseen(
    reader: &Reader<'_>,
    container: &ContainerView<'_>,
    run: &ContainerRun,
) -> bool {
    if !container.is_foreign(run)
        || !container.dockerfile.is_some_and(|file| dockerfiles::installs_kafka(reader, file))
    {
        return false;
    }
    let (contents, folder) = (container.contents(), container.start().folder);
    let named =
        run.started.script.own_words().map(|word| contents.whole_path(&path::join(folder, word.as_str())));
    // With a command of its own, a service may only use the image's tools.
    let copies = contents.copies.iter().filter(|_| !container.process.has_command());
    let mut files =
        named.chain(copies.map(|copy| copy.path().to_owned())).filter_map(|path| contents.source_of(&path));
    files.any(|file| {
        reader
            .content(&file)
            .is_ok_and(|text| has_any(text.bytes(), &["kafka-server-start", "kafka.Kafka\""]))
    })
}

/// The releases of Kafka in the image, if it has the sample files as they are in Kafka's archive.
fn with_sample(reader: &Reader<'_>, node: &Node, container: &ContainerView<'_>) -> Option<VersionSet> {
    let name = ImageReference::parse(container.reference()?.as_str());
    let is_known = container.built.is_some() || container.process.build.is_none();
    if is_known && matches!((name.space, name.name), ("apache" | "strimzi", "kafka")) {
        return Some(node.versions);
    }
    let unpacked = edited::unpacked(container.built.as_ref()?.releases.iter().map(Text::as_str))?;
    Some(reader.options_of_process(container.process).kafka_version.unwrap_or(unpacked))
}

/// If several nodes get one file that an unread program may rewrite, that program gives each its id and its addresses.
pub(super) fn forget_shared_ids(reader: &Reader<'_>, nodes: &mut [Node]) {
    if reader.assumed.rewritten.is_empty() {
        return;
    }
    let place_of_id = |node: &Node| {
        let id = node
            .id_setting()
            .filter(|id| id.origin == SettingOrigin::File && id.name.file() == id.value.file())?;
        reader.assumed.rewritten.contains(&(node.process, node.anchor)).then(|| id.value.span())
    };
    let mut counts: HashMap<Span, usize> = HashMap::default();
    nodes.iter().filter_map(place_of_id).for_each(|place| *counts.entry(place).or_default() += 1);

    for node in
        nodes.iter_mut().filter(|node| place_of_id(node).and_then(|place| counts.get(&place)) > Some(&1))
    {
        edited::forget(node, |setting| {
            let is_own = matches!(setting.key(), "node.id" | "broker.id" | "advertised.listeners");
            setting.origin == SettingOrigin::File && (is_own || setting.value.as_str().contains("localhost"))
        });
    }
}
