//! Property files inside other files: in a script's here-document, in cloud-init's `write_files`, in a Kubernetes ConfigMap, in an Ansible
//! task. Each of them configures a node.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::pieces::{self, SettingsPiece};
use crate::platform::kubernetes::objects::{GeneratedObjects, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use crate::shared::shell::server_starts;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::script::{AffectedSettings, HereDocument, PossibleEdits, ScriptEdit, ShellOptions};
use kraftlint_model::PropertyFile;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties;

/// A file without any of these has no configuration of a server.
const SIGNS: [&str; 3] = ["process.roles", "controller.quorum.voters", "controller.listener.names"];

const IN_KUBERNETES: &str = "in Kubernetes, the start script of a pod may add settings";

/// Adds the nodes that scripts and YAML files contain.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
) {
    let used = model.files_of_deployments();
    let ignored_by_images = ignored_by_images(model);
    let mut read = None;
    for (candidate, file) in
        candidates.iter().filter(|(_, file)| !used.contains(file) && !objects.is_input(*file))
    {
        if !reader.mentions(*file, &SIGNS) {
            continue;
        }
        let content = reader.sources.file(*file).content().clone();
        let (texts, more, scripts) = match candidate.role {
            Role::Script => (
                script::here_documents(*file, content.as_str()),
                None,
                vec![ShellOptions::default().unrolled(script::text_of(*file, content.as_str()).slice())],
            ),
            Role::Yaml => {
                let values = objects.values(reader, *file);
                let commands = match objects.of(*file) {
                    [] => texts_with(&values, ".properties"),
                    _ => texts_with(&objects.used_with(reader, *file), ".properties"),
                };
                let scripts = commands.iter().map(|text| ShellOptions::default().unrolled(text.slice()));
                (
                    long_texts(&values),
                    in_kubernetes(objects, *file).or_else(|| appended(&values)),
                    scripts.collect(),
                )
            }
            _ => continue,
        };
        let edits: Vec<ScriptEdit> = scripts.iter().flat_map(Script::possible_edits).collect();
        let mut overriding: Vec<_> = scripts.iter().flat_map(Script::server_starts).collect();
        overriding.retain(|start| !start.overrides.is_empty());
        let mut found = 0;
        // Such a file has just enough for the storage tool.
        let only_formats = !scripts.iter().flat_map(|script| &script.commands).any(copies)
            && scripts.iter().any(|script| !script.formats().is_empty() && script.server_starts().is_empty());
        let mut unread = Vec::new();
        for document in texts {
            let text = &document.text;
            if is_manifest(text.as_str()) || only_formats && document.command.contains("/tmp/") {
                continue;
            }
            let (parsed, has_all_keys) = match jinja::is_for_terraform(&candidate.path) {
                true => template::certain(text, TemplateSyntax::Terraform),
                false => (properties::parse_text(text.slice()), true),
            };
            if !owner::is_server(&parsed) {
                continue;
            }
            let place = text.span();
            if ignored_by_images.contains(&place) {
                reader.log.note(&candidate.path, true, "in a container whose image does not read it");
                continue;
            }
            let mut after = read
                .get_or_insert_with(|| places_of_settings(model))
                .range(Span { end: place.start, ..place }..);
            if let Some((_, node)) =
                after.next().filter(|(setting, _)| place.contains(Span { end: setting.start, ..**setting }))
            {
                // Its lines are checked, although commands have made more of it.
                if model.node(*node).is_some_and(|node| node.process.is_none()) {
                    model.documents.push(PropertyFile::of_node(*file, Arc::new(parsed), *node));
                }
                continue;
            }
            unread.push(SettingsPiece { document, parsed, has_all_keys });
        }

        for (SettingsPiece { document, parsed, has_all_keys }, added) in pieces::by_file(unread) {
            let HereDocument { text, is_appended, .. } = document;
            found += 1;
            let name = reader.sources.name(*file);
            let shown = reader.names.of_file(name);
            let shown = by_name::without_sh(&shown);
            let shown = if found == 1 { shown.to_owned() } else { format!("{shown}-{found}") };
            let versions = reader.options_in(*file).versions();
            let mut node = standalone::node(*file, &shown, path::parent(name), &parsed, versions, false);
            let before = is_appended.then(|| {
                InputGap::new(
                    node.anchor,
                    GapCause::PartialFile,
                    "this command appends settings to a file whose other lines kraftlint cannot see",
                )
            });
            let filled = (!has_all_keys).then(|| InputGap::unfilled_template(node.anchor));
            node.incomplete = node.incomplete.take().or_else(|| more.clone()).or(before).or(filled);
            pieces::append(&mut node, &added);
            match edits.iter().enumerate().find(|(_, edit)| writes(edit, &text)) {
                Some((at, origin)) => {
                    node.mark_edited_unknown(&PossibleEdits::after(&edits, at, writes_server));
                    let is_it = |file: &Text| script::may_be_same(file.as_str(), origin.file.as_str());
                    server_starts::change(
                        &mut node,
                        &Vec::from_iter(overriding.iter().filter(|start| start.config.iter().any(is_it))),
                    );
                }
                // Its path is unknown.
                None => node.mark_edited_unknown(&PossibleEdits::about_path(
                    "*.properties",
                    edits.iter().filter(|edit| may_change_server(edit)),
                )),
            }
            if candidate.role == Role::Script {
                let line = parsed.properties.iter().find(|property| property.key.known().is_none());
                let open = line.map(|line| {
                    InputGap::new(
                        line.key.span(),
                        GapCause::Placeholder,
                        "this line may expand to any settings",
                    )
                });
                node.incomplete = node.incomplete.take().or(open);
                node.is_written_by_script = true;
            }
            let node = model.add(node);
            for piece in std::iter::once(parsed).chain(added) {
                reader.log.comments.extend(&piece.comments);
                model.documents.push(PropertyFile::of_node(*file, Arc::new(piece), node));
            }
        }
        if found > 0 {
            reader.log.note(&candidate.path, true, "server properties inside");
        }
    }
}

/// The texts that a node mounts in vain. They are meant for that node, and not for a further one.
fn ignored_by_images(model: &Model) -> HashSet<Span> {
    let mounts = model.nodes.iter().filter_map(|node| model.unread_file(node));
    mounts
        .filter_map(
            |mount| if let MountSource::Content(text) = &mount.source { Some(text.span()) } else { None },
        )
        .collect()
}

/// The same for the ConfigMaps of each rendered chart or overlay whose pods have given no node.
pub(crate) fn find_rendered(reader: &Reader<'_>, model: &mut Model, objects: &KubernetesObjects) {
    let makers = model.nodes.iter().filter_map(|node| model.deployment_of(node.process)?.maker());
    let with_nodes: HashSet<String> = makers.map(str::to_owned).collect();

    // Variants often have the same file, which is not one more node.
    let mut seen = HashSet::default();
    for made in objects.made.iter().filter(|made| !with_nodes.contains(&made.folder)) {
        for map in made.objects.iter().filter(|object| object.is("ConfigMap")) {
            for (key, text) in map.root.pairs("data") {
                if contains_any(text.as_str(), &SIGNS) && seen.insert(text.as_str().to_owned()) {
                    let name = path::child(map.name(), key.as_str().trim_end_matches(".properties"));
                    add_rendered(reader, model, made, &name, &text);
                }
            }
        }
    }
}

fn add_rendered(reader: &Reader<'_>, model: &mut Model, made: &GeneratedObjects, name: &str, text: &Text) {
    let parsed = properties::parse_text(text.slice());
    let is_script = text.as_str().starts_with("#!") || by_name::is_sh(name);
    if is_script || !owner::is_server(&parsed) {
        return;
    }

    let (file, name) = (text.file(), path::child(&made.folder, name));
    let versions = reader.options_in(file).versions();
    let mut node =
        standalone::node(file, reader.names.below_root(&name), &made.folder, &parsed, versions, false);
    node.incomplete.get_or_insert_with(|| InputGap::new(node.anchor, GapCause::StartScript, IN_KUBERNETES));

    let commands = made.objects.iter().flat_map(|object| object.root.texts_with(".properties"));
    let edits = Vec::from_iter(
        commands.flat_map(|text| ShellOptions::default().unrolled(text.slice()).possible_edits()),
    );
    node.mark_edited_unknown(&PossibleEdits::about_path(
        "*.properties",
        edits.iter().filter(|edit| may_change_server(edit)),
    ));

    let node = model.add(node);
    model.documents.push(PropertyFile::of_node(file, Arc::new(parsed), node));
}

/// Does the command put a file in another place, also behind `sudo` or `docker`?
fn copies(command: &Command) -> bool {
    let is_copier = |word: &str| matches!(path::file_name(word), "cp" | "scp" | "mv" | "install");
    !matches!(command.program(), "echo" | "printf") && command.texts().any(is_copier)
}

/// Does the edit write this here-document?
fn writes(edit: &ScriptEdit, document: &Text) -> bool {
    let has_text = matches!(&edit.reach, AffectedSettings::Lines(text) if text.place().contains(document.slice().range(0..1).span()));
    let is_on_its_line =
        document.place().contains(edit.file.place()) && !document.place().contains(document.span());
    edit.is_evident && (has_text || is_on_its_line)
}

/// Such a text has a node of its own.
fn writes_server(edit: &ScriptEdit) -> bool {
    let mut written =
        edit.content().into_iter().flat_map(|text| properties::parse_text(text.slice()).properties);
    written.any(|property| SIGNS.contains(&property.key.as_str()))
}

fn may_change_server(edit: &ScriptEdit) -> bool {
    let name = path::file_name(edit.file.as_str());
    name.ends_with(".properties")
        && (edit.is_sed() || edit.appends && contains_any(name, &["server", "broker", "controller"]))
}

/// A compose file or a Kubernetes manifest also parses as properties, and may have some inside.
fn is_manifest(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("services:") || line.starts_with("apiVersion:"))
}

/// Where the nodes have their settings from. A text with such a place is mounted or written by commands, and has its node already.
fn places_of_settings(model: &Model) -> BTreeMap<Span, NodeRef> {
    model
        .nodes
        .iter()
        .flat_map(|node| node.settings.iter().map(|setting| (setting.name.span(), node.at)))
        .collect()
}

/// The values in a YAML file that contain `part`.
fn texts_with(values: &[Cow<'_, YamlValue>], part: &str) -> Vec<Text> {
    let mut out: Vec<Text> = values.iter().flat_map(|value| value.texts_with(part)).cloned().collect();
    // Aliases repeat them.
    out.order_by_key(Text::place);
    out.dedup_by_key(|text| text.place());
    out
}

/// The texts of several lines in a YAML file. Of a script, only the here-documents count.
fn long_texts(values: &[Cow<'_, YamlValue>]) -> Vec<HereDocument> {
    let contents = |text: Text| match script::here_documents_in(text.slice()) {
        inside if inside.is_empty() => {
            vec![HereDocument { text, is_appended: false, command: String::new() }]
        }
        inside => inside,
    };
    texts_with(values, "\n").into_iter().flat_map(contents).collect()
}

/// In Kubernetes, the pods of one ConfigMap get an id of their own from a start script.
fn in_kubernetes(objects: &KubernetesObjects, file: FileId) -> Option<InputGap> {
    let place = objects.of(file).first()?.root.place()?;
    Some(InputGap::new(Span { end: place.start, ..place }, GapCause::StartScript, IN_KUBERNETES))
}

/// A command such as `echo key=value >> server.properties` adds to what the file has.
fn appended(values: &[Cow<'_, YamlValue>]) -> Option<InputGap> {
    let appends = |line: &str| {
        !line.contains("<<") && line.split_once(">>").is_some_and(|(_, to)| to.contains(".properties"))
    };
    let command = texts_with(values, ">>")
        .into_iter()
        .find(|text| script::without_prose(text).as_str().lines().any(appends))?;
    Some(InputGap::new(command.span(), GapCause::StartScript, "this command adds settings"))
}
