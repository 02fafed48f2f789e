//! The nodes and deployments that a playbook has left on a host.

use std::ops::Range;
use std::sync::Arc;

use super::rendered::{as_file, certain_text, parse};
use super::setup::{HostSetup, WrittenFile};
use super::task::TaskCertainty;
use super::{containers, units, written_ports};
use crate::platform::machines::TemplatedMachines;
use crate::platform::{docker, docker_run};
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone};
use crate::shared::search::kafka_signs;
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_knowledge::script::{PossibleEdits, ScriptEdit};
use kraftlint_model::{Host, JaasFile, Platform, ReleaseEvidence, ReleaseEvidenceKind};
use kraftlint_reading::compose::{self, ComposeProblem, ComposeProject};
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText};
use kraftlint_reading::properties;
use kraftlint_reading::text::{HOLE, Holes as _};

const UNKNOWN_LINES: &str = "a part of the template depends on a value that is only known when Ansible runs";

/// A property file or a JAAS file for a server.
#[derive(Clone)]
struct Finished<'s> {
    file: &'s WrittenFile,
    text: Text,
}

/// Reads what `setup` has for Kafka.
pub(super) fn read(reader: &mut Reader<'_>, host: &Arc<Host>, setup: &HostSetup) -> TemplatedMachines {
    let files = || {
        setup
            .files
            .iter()
            .filter(|file| file.chance > TaskCertainty::OnSomeHosts)
            .filter_map(|file| Some((file, file.contents.as_ref()?)))
    };
    let (mut servers, mut scripts, mut projects) = (Vec::new(), Vec::new(), Vec::new());
    let (mut units, mut logins, mut found) = (Vec::new(), Vec::new(), TemplatedMachines::default());
    for (file, filled) in files().filter(|(file, _)| by_name::is_env_file(&file.path)) {
        let rendered = filled.text.to_file(&mut reader.sources);
        reader.sources.add_name(&on_host(host, &file.path), rendered);
    }
    for (file, filled) in files().filter(|(file, _)| !by_name::is_env_file(&file.path)) {
        if kafka_signs::lines(filled.text.as_str().as_bytes()).any(|line| line.text == "services:") {
            if let Some((project, profiles)) = of_compose(reader, host, file, filled) {
                found.select_profiles(&project, profiles);
                projects.push((Platform::Compose, project));
            }
        } else if file.path.ends_with(".service") {
            let unit = units::add(reader, setup, file, &filled.text);
            scripts.push((Script::clone(&reader.script(unit)), file.chance));
            units.push(unit);
        } else if ends_with_any(&file.path, &[".container", ".sh"]) {
            let rendered = filled.text.to_file(&mut reader.sources);
            scripts.push((
                script::parse_file(rendered, &file.path, filled.text.as_str()).without_messages(),
                file.chance,
            ));
        } else if let Some(text) = server_text(filled) {
            servers.push(Finished { file, text: as_file(reader, &text) });
        } else if let Some(text) = units::jaas_text(reader, setup, file) {
            logins.push(Finished { file, text });
        }
    }
    for command in &setup.commands {
        scripts.push((
            script::parse_words(as_file(reader, &command.line).slice()).without_messages(),
            command.chance,
        ));
    }

    let tasks = as_tasks(&setup.tasks).map(|tasks| tasks.to_file(&mut reader.sources));
    let mut runs = Vec::from_iter(tasks.iter().flat_map(|file| containers::runs(&reader.yaml(*file))));
    runs.extend(
        scripts
            .iter()
            .filter(|(_, chance)| *chance > TaskCertainty::OnSomeHosts)
            .flat_map(|(script, ..)| script.docker_runs()),
    );
    let first = runs.iter().min_by_key(|run| run.env.is_empty()).map(|run| run.span.file);
    projects.extend(
        first
            .and_then(|file| docker_run::project(reader, file, &host.folder, runs))
            .map(|project| (Platform::Ansible, project)),
    );

    let mut edits = Vec::from_iter(tasks.iter().flat_map(|file| containers::edits(reader, *file)));
    edits.extend(scripts.iter().flat_map(|(script, ..)| script.edits()));
    for (platform, mut project) in projects {
        mount(&mut project, host, &mut servers, &logins, &edits);
        found.deployments.push(Deployment {
            host: Some(Arc::clone(host)),
            folder: host.folder.clone(),
            ..docker::deployment(platform, project)
        });
    }

    // If several files may be written, some are probably for other hosts.
    if servers.len() > 1 && servers.iter().any(|server| server.file.chance < TaskCertainty::Always) {
        return found;
    }
    let started = Vec::from_iter(scripts.iter().flat_map(|(script, ..)| script.server_starts()));
    let is_started = |server: &Finished<'_>| started.iter().any(|start| names(start.config.as_ref(), server));
    // The others are spare files.
    if servers.iter().any(is_started) {
        servers.retain(is_started);
    }

    for server in &servers {
        let stem = path::file_name(&server.file.path).trim_end_matches(".properties");
        let is_unique = |stem: &&str| {
            servers.iter().filter(|other| path::file_name(&other.file.path).starts_with(stem)).count() == 1
        };
        let own =
            Some(stem).filter(is_unique).unwrap_or_else(|| path::file_name(path::parent(&server.file.path)));
        let (mut node, parsed) = node(reader, host, (servers.len() > 1).then_some(own), &server.text);
        node.mark_edited_unknown(&PossibleEdits::about_path(&server.file.path, &edits));
        server_starts::change(
            &mut node,
            &Vec::from_iter(started.iter().filter(|start| names(start.config.as_ref(), server))),
        );
        if let ([_], [start]) = (servers.as_slice(), started.as_slice()) {
            node.other_file = units::other_file(setup, server.file, start).map(Box::new);
        }
        let starts_it =
            |script: &Script| script.server_starts().iter().any(|start| names(start.config.as_ref(), server));
        found.units.extend(units.extract_if(.., |unit| starts_it(&reader.script(*unit))));
        let start = scripts.iter().map(|(script, ..)| script).find(|script| starts_it(script));
        node.jaas = jaas_file(reader, start, &logins).map(Box::new);
        add_format(&mut node, &scripts, |config| servers.len() == 1 || names(config, server));
        if let Some(evidence) = setup.releases.iter().find_map(release)
            && reader.options_of(&node).kafka_version.is_none()
        {
            node.conclude(evidence);
        }
        found.nodes.push((node, Some(parsed)));
    }
    found
}

/// The JAAS file with which a unit or a script starts its server.
fn jaas_file(reader: &Reader<'_>, start: Option<&Script>, files: &[Finished<'_>]) -> Option<JaasFile> {
    let file = match (start.and_then(command_kinds::jaas), files) {
        (Some(path), _) => files.iter().find(|one| one.file.path == path)?,
        // An env file or the unit of a package may name it.
        (None, [only]) if reader.options.is_compared && start.is_none_or(server_starts::reads_variables) => {
            only
        }
        (None, _) => return None,
    };
    JaasFile::rendered(file.text.clone())
}

/// The node of a rendered property file. `own` is its name among several on the host.
pub(super) fn node(
    reader: &Reader<'_>,
    host: &Arc<Host>,
    own: Option<&str>,
    text: &Text,
) -> (Node, Arc<Properties>) {
    let mut parsed = properties::parse_text(text.slice());
    let unknown =
        parsed.properties.iter().find(|line| line.key.known().is_none()).map(|line| line.key.span());
    parsed.properties.retain(|line| line.key.known().is_some());
    let mut node =
        standalone::node(text.file(), "", "", &parsed, reader.options_in(text.file()).versions(), false);
    node.incomplete =
        unknown.map(|place| InputGap::new(place, GapCause::UnknownLines, UNKNOWN_LINES)).or(node.incomplete);
    (standalone::on_host(reader, node, host, own), Arc::new(parsed))
}

/// The text, if it is for a server.
pub(super) fn server_text(filled: &RenderedTemplate) -> Option<TracedText> {
    let parsed = parse(filled.text.as_str(), filled.text.place().file);
    owner::is_server(&parsed).then(|| certain_text(filled, &parsed, |_| false))
}

/// The tasks as a file of YAML.
fn as_tasks(tasks: &[(JinjaValue, JinjaValue)]) -> Option<TracedText> {
    let mut text = TracedText::new(
        "",
        tasks.iter().min_by_key(|(_, options)| options.get("image").is_none())?.0.place()?,
    );
    for (name, options) in tasks {
        text.push_str("- ");
        text.push(&JinjaValue::map([(name.clone(), options.clone())]).json(name.place()?), None);
        text.push_str("\n");
    }
    Some(text)
}

/// The name under which a file of the host is known here.
fn on_host(host: &Host, path: &str) -> String {
    path::join(&host.folder, path.replace(HOLE, "_").trim_start_matches(['/', '~']).trim_start_matches('/'))
}

/// Is this the path of the server's file?
fn names(path: Option<&Text>, server: &Finished<'_>) -> bool {
    path.is_some_and(|path| path.as_str() == server.file.path)
}

/// The project of a compose file, and the profiles that are switched on. What it lacks may be on the host.
fn of_compose(
    reader: &mut Reader<'_>,
    host: &Host,
    file: &WrittenFile,
    filled: &RenderedTemplate,
) -> Option<(ComposeProject, Vec<String>)> {
    let text = &filled.text;
    let (mut start, mut unknown) = (0, Vec::<Range<usize>>::new());
    for line in text.as_str().split_inclusive('\n') {
        unknown.extend(line.trim_start().starts_with(HOLE).then_some(start..start + line.trim_end().len()));
        start += line.len();
    }
    let gap = unknown
        .first()
        .and_then(|line| text.slice(line.clone()).sources().next())
        .map(|place| InputGap::new(place, GapCause::UnknownLines, UNKNOWN_LINES));
    let rendered = text.replace(&unknown, "").to_file(&mut reader.sources);
    let folder = path::parent(&on_host(host, &file.path)).to_owned();
    let (mut project, profiles) = compose::project_with_profiles(
        reader.files,
        &mut reader.sources,
        reader.options.compose,
        &folder,
        &[rendered],
        &[],
    );
    let is_broken = project.problems.iter().any(|problem| matches!(problem, ComposeProblem::Syntax { .. }));
    if is_broken && text.as_str().has_hole() {
        return None;
    }
    let place = |problem: &ComposeProblem| {
        if let ComposeProblem::MissingReference { span, .. } = problem { Some(*span) } else { None }
    };
    let missing: HashSet<Span> = project.problems.iter().filter_map(place).collect();
    project.problems.retain(|problem| match problem {
        ComposeProblem::MissingReference { .. }
        | ComposeProblem::WindowsPath(_)
        | ComposeProblem::Unset { .. }
        | ComposeProblem::Required { .. } => false,
        ComposeProblem::Undeclared { .. } | ComposeProblem::Invalid { .. } => gap.is_none(),
        _ => true,
    });
    for service in &mut project.services {
        if let Some(own) = service.environment_incomplete.as_mut().filter(|own| missing.contains(&own.span)) {
            *own = InputGap::new(
                own.span,
                GapCause::Elsewhere,
                "kraftlint found no task that writes this env file",
            );
        }
        service.environment_incomplete = service.environment_incomplete.take().or(gap.clone());
        service.ports_incomplete |= gap.is_some() && !written_ports::are_all(reader, service, filled);
        service.build.iter_mut().for_each(|build| build.folder = None);
    }
    project.problems.extend(gap.map(ComposeProblem::NotSeen));
    Some((project, profiles))
}

/// Gives containers the JAAS files and property files that they mount. The latter then are not nodes of their
/// own. Other paths of the host are unknown.
fn mount<'s>(
    project: &mut ComposeProject,
    host: &Host,
    servers: &mut Vec<Finished<'s>>,
    logins: &[Finished<'s>],
    edits: &[ScriptEdit],
) {
    project.home = Some(host.folder.clone());
    for service in &mut project.services {
        // Other tasks may create its folders.
        service.is_prepared = true;
        let mut files = Vec::new();
        for mount in &mut service.mounts {
            let MountSource::Bind(written, here) = &mut mount.source else { continue };
            let source = match here.take() {
                Some(resolved) if !written.as_str().starts_with('/') => resolved,
                _ => on_host(host, written.as_str()),
            };

            let is_inside = |one: &Finished<'_>| path::is_below(&on_host(host, &one.file.path), &source);
            let logins = logins.iter().filter(|one| is_inside(one)).cloned();
            for server in servers.extract_if(.., |server| is_inside(server)).chain(logins) {
                let mut target = mount.target.clone();
                target.push_decoded(
                    on_host(host, &server.file.path).get(source.len()..).unwrap_or_default(),
                    target.span(),
                );
                let is_edited = PossibleEdits::about_path(&server.file.path, edits).reason().is_some();
                if !is_edited {
                    files.push(Mount { target, source: MountSource::Content(server.text), ..mount.clone() });
                }
            }
        }

        service
            .mounts
            .retain(|mount| files.iter().all(|file: &Mount| file.target.as_str() != mount.target.as_str()));
        service.mounts.append(&mut files);
    }
}

/// Of several commands that format the node, it is unknown which one runs, so only their cluster ids count.
fn add_format(node: &mut Node, scripts: &[(Script, TaskCertainty)], is_own: impl Fn(Option<&Text>) -> bool) {
    let mut formats = Vec::new();
    for (script, chance) in scripts.iter().filter(|(_, chance)| *chance > TaskCertainty::OnSomeHosts) {
        for mut format in script.formats().into_iter().filter(|format| is_own(format.config.as_ref())) {
            // `creates` and `when` keep it from running again.
            format.looks_for_meta |= *chance < TaskCertainty::Always || format.ignore_formatted.is_none();
            formats.push(format);
        }
    }
    node.cluster_ids.extend(formats.iter().filter_map(command_kinds::cluster_id).take(1));
    node.formats = if formats.len() == 1 { formats } else { Vec::new() };
}

/// The release in a text such as `3.9.1` or `kafka_2.13-3.9.1.tgz`.
fn release(text: &TracedText) -> Option<ReleaseEvidence> {
    let in_archive = mention::releases(text.as_str()).pop().map(|found| (found.range, found.named));
    let (range, named) =
        in_archive.or_else(|| Some((0..text.as_str().len(), NamedReleases::parse(text.known()?)?)))?;
    if named.early {
        return None;
    }

    let words = text.slice(range);
    let span = words.sources().filter(|source| *source != text.place()).last().unwrap_or(text.place());
    Some(ReleaseEvidence {
        witness: ReleaseEvidenceKind::Path,
        words: words.as_str().to_owned(),
        span: Some(span),
        named,
    })
}
