//! That a value is final, although something that was not followed may replace it.

use std::cell::LazyCell;

use super::settings::no_others;
use crate::doubts::notes::{Notes, Whom};
use crate::host::script_files;
use crate::shared::prelude::*;
use crate::shared::search::Search;
use model::doubts::{About, Doubt, Doubts, Program, Target};
use model::stage::Stages;
use model::{Form, cluster_of, commands};

/// What scripts and templates change a file with.
const EDITORS: [&str; 5] = ["sed ", "perl ", "awk ", "crudini ", "tee -a"];

pub(super) fn find(notes: &mut Notes<'_>) {
    replaced_by_overlays(notes.model, &mut notes.doubts);
    set_by_start_scripts(notes.search, &mut notes.doubts);
    edited_by_unread_files(notes);
}

/// Such a value stays known, because the base may also be applied on its own, and a change to it may then lose data.
fn replaced_by_overlays(model: &Model, doubts: &mut Doubts) {
    let text = "This assumes that you apply the file as it is, but Kustomize replaces a value here. Add \
        --render to check the result.";
    doubts
        .add(Doubt::assumed(About::AsWritten, text), model.replaced_values.iter().copied().map(Target::Text));
}

/// A variable of the shell wins over `.env`, and over the default in `${NAME:-default}`.
fn set_by_start_scripts(search: &Search<'_>, doubts: &mut Doubts) {
    let Search { reader, model, .. } = search;
    let mut seen = HashSet::default();
    let projects = LazyCell::new(|| script_files::projects(model, &reader.sources));
    let followed = Stages::of(model).followed_variables();
    for (_, script) in commands::scripts(model) {
        let passing = script.commands.iter().filter(|one| one.is_export || !one.words.is_empty());
        let assignments = passing
            .flat_map(|command| &command.assignments)
            .filter(|(name, _)| !followed.contains(&name.span()));
        let given: HashMap<&str, &Text> = assignments.map(|(name, value)| (name.as_str(), value)).collect();
        if given.is_empty() {
            continue;
        }

        let starts = script_files::starts(reader, model, &projects, script);
        for (project, file) in distinct(starts.iter().map(|start| (start.deployment, start.span.file))) {
            let file = path::file_name(reader.sources.name(file));
            let Some(project) = model.deployments.get(project) else { continue };
            for (name, place) in project.files.iter().flat_map(|own| variables_in(reader, *own)) {
                let Some(value) = given.get(name.as_str()) else { continue };
                let is_default = value
                    .known()
                    .is_some_and(|own| reader.sources.text(place).ends_with(&format!("-{own}}}")));
                if is_default
                    || reader.options.compose.env.iter().any(|(own, _)| *own == name)
                    || !seen.insert(place)
                {
                    continue;
                }

                let text = format!(
                    "This assumes that {name} keeps this value, but {file} sets it. Pass its value with --env."
                );
                let mounted = mounted_through(&reader.sources, project, place).map(Target::File);
                let value = Target::Text(with_quotes(&reader.sources, place));
                doubts.add(Doubt::assumed(About::AsWritten, text), mounted.chain([value]));
            }
        }
    }
}

/// The name and the place of each `${NAME…}` in a file.
fn variables_in(reader: &Reader<'_>, file: FileId) -> Vec<(String, Span)> {
    let code = reader.code(file);
    let mut found = Vec::new();
    let mut start = 0;
    for part in code.as_str().split_inclusive('}') {
        if let Some((before, inside)) = part.rsplit_once("${") {
            let name =
                inside.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or_default();
            found.push((name.to_owned(), Span::new(file, start + before.len()..start + part.len())));
        }
        start += part.len();
    }
    found
}

/// An empty value has no text of its own, so a finding points to all of `"${NAME:-}"`.
fn with_quotes(sources: &Sources, place: Span) -> Span {
    let wider = Span { start: place.start.saturating_sub(1), end: place.end + 1, ..place };
    match sources.file(place.file).bytes().get(wider.range()) {
        Some([b'"', .., b'"'] | [b'\'', .., b'\'']) => wider,
        _ => place,
    }
}

/// The files that a project mounts with a path from this place.
fn mounted_through(sources: &Sources, project: &Deployment, place: Span) -> impl Iterator<Item = FileId> {
    let mounts = project.processes.iter().flat_map(|process| &process.mounts);
    mounts.filter_map(move |mount| match &mount.source {
        MountSource::Bind(written, Some(source)) if place.contains(written.span()) => sources.find(source),
        _ => None,
    })
}

/// A template of Terraform, for example, completes the file of an image on each machine.
fn edited_by_unread_files(notes: &mut Notes<'_>) {
    let Notes { reader, model, search, clusters, .. } = *notes;
    let unread = model.unread.iter().filter(|one| matches!(one.form, Form::Template | Form::Settings));
    let cluster_of = LazyCell::new(|| cluster_of(clusters, model));

    for file in unread.map(|one| one.span.file) {
        let (name, code) = (reader.sources.name(file), reader.code(file));
        let says = |word: &str| {
            let mut starts = code.as_str().match_indices(word).map(|(at, _)| at);
            starts.any(|at| search.is_in_effect(Span::new(file, at..at + word.len())))
        };
        let appends = says(">>") && code.as_str().split(">>").skip(1).any(may_name_settings);
        if !appends && !EDITORS.into_iter().any(says) {
            continue;
        }

        let is_named = |node: &&Node| {
            node.process.is_none() && says(path::file_name(reader.sources.name(node.anchor.file)))
        };
        for node in notes.near(&Whom::All, Span::new(file, 0..0)).into_iter().filter(is_named) {
            if !notes.budget.spend(code.as_str().len()) {
                return;
            }
            let doubts = &mut notes.doubts;
            let why = format!("{} changes its file and was not read", path::file_name(name));
            let changed = node.settings.iter().filter(|setting| says(setting.key()));
            let text = format!("This assumes that {node} keeps this value, but {why}.");
            let values = changed.map(|setting| Target::Text(setting.value.place()));
            doubts.add(Doubt::assumed(About::AsWritten, text), values);
            doubts.add(no_others(Program::Node(node.at), &node.name, &why), [Target::Node(node.at)]);

            if ["node.id", "broker.id", "controller.quorum."].into_iter().any(says) {
                let text = format!("This assumes that {node} runs on one machine only, but {why}.");
                let cluster = cluster_of.get(node.at).copied().flatten().map(Target::Cluster);
                doubts.add(Doubt::assumed(About::AllNodes { is_likely: false }, text), cluster);
            }
        }
    }
}

/// May the first word be the file of a node? A script that only reports appends to its log.
fn may_name_settings(text: &str) -> bool {
    let file = text.split_whitespace().next().unwrap_or_default().trim_matches(['"', '\'', ';']);
    !matches!(by_name::extension(file), "csv" | "log" | "md" | "out" | "tsv" | "txt")
}
