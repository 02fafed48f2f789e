//! Finds what looks like a Kafka deployment, but gave no node or only a part of one. It is reported, because a run without findings
//! says nothing about it.
//!
//! Each kind of deployment is recognised by a few markers, after all readers have run.

pub(crate) mod comments;
mod env_files;
pub(crate) mod excerpts;
mod helm;
mod inventories;
mod kubernetes;
pub(crate) mod other_tools;
mod scalers;

use std::cell::LazyCell;
use std::ops::Range;

use crate::platform::ansible;
use crate::platform::kubernetes::Manifests;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::shell::pipelines;
use crate::shared::yaml::yaml_parts;
pub(crate) use helm::is_part_of_chart;
use kraftlint_model::files::note::FileNote;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::role_of;
use other_tools::is_data;

/// Finds all of it. `candidates` are the files that are not for Compose, and `inventories` those that gave no node.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    manifests: &Manifests,
    inventories: &[Span],
    notes: &[FileNote],
) -> Vec<UnreadDeployment> {
    let options = reader.options;
    let note = |name: &str| notes.get(notes.binary_search_by(|note| note.path.as_str().cmp(name)).ok()?);
    let is_used = |name: &str| note(name).is_some_and(|note| note.used);
    let of_nodes = LazyCell::new(|| files_of_nodes(model));
    let deployed = LazyCell::new(|| model.files_of_deployments());
    let mut others: Vec<FileId> = candidates
        .iter()
        .filter(|(candidate, _)| match candidate.role {
            // With `-f`, the user has chosen among the compose files.
            Role::Yaml => options.compose.files.is_empty(),
            // The others are copies, or discovery reports them.
            Role::Lookalike => by_name::is_template(&candidate.path),
            Role::Properties | Role::Script => true,
            Role::Dotenv => false,
        })
        .map(|(_, file)| *file)
        .collect();
    others.extend(open_where(reader, by_name::is_for_other_tool, |name, text| {
        !is_used(name)
            && !is_data(name, text)
            && (sign_of_server(name, text).is_some() || helm::release(text).is_some())
    }));
    others.extend(other_tools::open_code(reader, |text| kafka_signs::server_settings(text).is_some()));

    let Manifests { objects, charts, rendered, .. } = manifests;
    let mut found = kubernetes::find(reader, model, objects, charts);
    found.append(&mut reader.log.unread);
    let installers = others.iter().chain(&rendered.outputs).filter(|file| !rendered.tried.contains(file));
    found.extend(helm::releases_and_values(reader, candidates, &Vec::from_iter(installers.copied())));
    found.extend(inventories::find(reader, inventories, &others));
    for file in others.iter().filter(|file| !reader.in_containers.contains(file)) {
        let source = reader.sources.file(*file);
        // A script or a pipeline counts as used for any command of Kafka's.
        let has_commands =
            by_name::is_script(source) || pipelines::top(source.name()).is_some() && !deployed.contains(file);
        if is_used(source.name()) && !has_commands {
            continue;
        }
        if sign_of_server(source.name(), source.bytes()).is_some()
            && !of_nodes.contains(file)
            && let Some(sign) = sign_of_server(source.name(), &without_prose(reader, *file))
        {
            let form =
                if by_name::is_template(source.name()) { UnreadKind::Template } else { UnreadKind::Settings };
            found.push(UnreadDeployment { span: Span::new(*file, sign), form });
        }
    }
    found.retain(|one| !ansible::is_test_of_role(reader, reader.sources.name(one.span.file)));
    // With `--env-file`, the user has chosen one of them.
    if options.compose.env_files.is_empty() {
        let env_files = env_files::find(reader, model, &found, |name| !is_used(name));
        found.extend(env_files.into_iter().filter(|one| !of_nodes.contains(&one.span.file)));
    }
    found.retain(|one| {
        let file = reader.sources.file(one.span.file);
        file.rendering().is_some() || !is_part_of_chart(charts, file.name())
    });
    found.splice(0..0, kubernetes::overlays(reader, model, manifests, &found));
    found.extend(scalers::scalers_sent_to_short_names(reader, model, objects));
    let charts_with_own_part = helm::with_templates_for_kafka(reader, candidates);
    found.extend(helm::charts(reader, manifests));
    found.retain(|one| {
        !manifests.objects.is_input(one.span.file)
            || matches!(one.form, UnreadKind::Pod | UnreadKind::ManyPods(_) | UnreadKind::Resource(_))
    });
    // A release of Bitnami's chart says itself what it lacks. Only the other templates of an umbrella chart remain.
    let of_bitnami: HashSet<FileId> =
        model.bitnami_releases.iter().flat_map(|release| release.files.iter().copied()).collect();
    found.retain(|one| match one.form {
        UnreadKind::Chart(_) if charts_with_own_part.contains(&one.span.file) => true,
        UnreadKind::Chart(_) | UnreadKind::Release | UnreadKind::Values | UnreadKind::Settings => {
            !of_bitnami.contains(&one.span.file)
        }
        _ => true,
    });
    found.splice(0..0, rendered.failures.iter().cloned());
    // The first sign in a file is the most telling one.
    let told = |problem: &ComposeProblem| {
        if let ComposeProblem::NotSeen(gap) = problem { Some(gap.span.file) } else { None }
    };
    let mut seen: HashSet<FileId> = reader.log.problems.iter().filter_map(told).collect();
    seen.extend(reader.log.left_out.iter().map(|gap| gap.span.file));
    found.retain(|one| seen.insert(one.span.file));
    found
}

/// The settings of a server, or its image in the template of a compose file.
fn sign_of_server(name: &str, text: &[u8]) -> Option<Range<usize>> {
    let settings = kafka_signs::server_settings(text);
    if settings.is_some() || !by_name::is_template(name) {
        return settings;
    }
    let mut lines = kafka_signs::lines(text).skip_while(|line| line.text != "services:");
    lines.find_map(|line| {
        let (key, image) = line.pair()?;
        let is_server =
            (key == "image" && kafka_signs::names_server(image)) || key.ends_with("_ADVERTISED_LISTENERS");
        is_server.then(|| line.place(key))
    })
}

/// The code of a file. In YAML, the words of schemas and descriptions are blanked out, too, and in a script what it searches for.
pub(crate) fn without_prose(reader: &Reader<'_>, file: FileId) -> Vec<u8> {
    let name = reader.sources.name(file);
    let mut code = reader.code(file).as_str().as_bytes().to_vec();
    if role_of(name) == Some(Role::Script) || by_name::has_shebang(reader.sources.file(file).bytes()) {
        for command in
            reader.script(file).commands.iter().filter(|one| one.span.file == file && only_searches(one))
        {
            code.get_mut(command.span.range()).unwrap_or_default().fill(b' ');
        }
    }
    if role_of(name) != Some(Role::Yaml) {
        return code;
    }

    let effective = yaml_parts::effective(&reader.yaml(file), name, true);
    let end = Span::new(file, code.len()..code.len());
    let mut from = 0;
    for part in effective.into_iter().chain([end]) {
        let prose = code.get_mut(from..part.range().start).unwrap_or_default();
        prose.iter_mut().filter(|byte| byte.is_ascii_alphabetic()).for_each(|byte| *byte = b' ');
        from = part.range().end;
    }
    code
}

/// `grep node.id`, `$(sed -n s/node.id=//p)` and `word="node.id="` give no key a value.
fn only_searches(command: &Command) -> bool {
    let is_bare_key = |value: &Text| {
        kraftlint_model::uncertainty::doubts::KEYS.contains(&value.as_str().trim_matches(['^', '=']))
    };
    match command.program() {
        "egrep" | "grep" | "pgrep" | "rg" => true,
        "awk" => command.is_substituted(),
        "sed" => command.has_word("-n"),
        "" | "local" | "readonly" => command.assignments.iter().any(|(_, value)| is_bare_key(value)),
        _ => false,
    }
}

/// The files from which nodes have something.
pub(crate) fn files_of_nodes(model: &Model) -> HashSet<FileId> {
    let mut files = HashSet::default();
    for node in &model.nodes {
        files.extend(node.files.iter().copied().chain(node.incomplete.iter().map(|gap| gap.span.file)));
        files.extend(node.settings.iter().flat_map(|setting| [setting.name.file(), setting.value.file()]));
        files.extend(node.starts.iter().map(|start| start.span.file));
    }
    files
}

/// Opens the files with a `wanted` path whose text `counts`. The others are not kept.
pub(crate) fn open_where(
    reader: &mut Reader<'_>,
    wanted: impl Fn(&str) -> bool,
    mut counts: impl FnMut(&str, &[u8]) -> bool,
) -> Vec<FileId> {
    let files = reader.files;
    let is_candidate = |name: &str| by_name::FORMATS_WITH_READER.contains(&by_name::extension(name));
    let mut names = files.listed(&|name| !is_candidate(name) && !by_name::is_code(name));
    names.retain(|name| {
        wanted(name)
            && !(by_name::may_be_shell(name) && reader.is_script(name))
            && reader.content(name).is_ok_and(|text| counts(name, text.bytes()))
            && !files.is_ignored(name)
    });
    names.iter().filter_map(|name| reader.open(name).ok()).collect()
}
