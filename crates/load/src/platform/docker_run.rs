//! Containers that scripts start with `docker run`. Each script with one for Kafka, or for a program beside it, is read like a Compose
//! project, whose services are the containers.

use std::sync::Arc;

use super::builds::{ByFolder, ImageBuilds, own_images};
use super::docker;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::stays_in_folder;
use crate::shared::shell::routines::Routine;
use crate::shared::shell::{cloud_init, pipelines};
use kraftlint_knowledge::neighbour::variables::{is_servers_option, names_servers};
use kraftlint_knowledge::script::{DockerRun, ShellOptions};
use kraftlint_knowledge::{image, neighbour};
use kraftlint_model::Platform;
use kraftlint_reading::compose::{
    self, ComposeNetwork, ComposeProject, ComposeService, ComposeVolume, NetworkAttachment,
};
use kraftlint_reading::container::{CommandWords, OtherOption, env_file_option};
use kraftlint_reading::source::without_mark;
use kraftlint_reading::text::HOLE;
use memchr::memmem;

/// The network of containers that name none.
const DEFAULT: &str = "bridge";

pub(crate) fn deployments(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
) -> Vec<Deployment> {
    let mut found = Vec::new();
    for (candidate, file) in candidates {
        for script in scripts(reader, candidate, *file) {
            found.push((candidate, file, runs_in(reader, candidate, &script), script));
        }
    }
    let wanted = own_images(found.iter().flat_map(|(_, _, runs, _)| images(runs)));
    let builds = ImageBuilds::find(reader, model, candidates, &wanted, ByFolder::No);

    let mut deployments = Vec::new();
    for (candidate, file, runs, script) in found {
        let folder = pipelines::start_folder(&candidate.path);
        let is_built = |image: &str| builds.of_container(image, folder, reader.options_in(*file)).is_some();
        let Some(mut project) = project_with(reader, *file, folder, runs, &is_built) else { continue };
        for command in &script.commands {
            connect(&mut project, command);
            create_bridge(&mut project, command);
        }
        if candidate.path.ends_with(".container") {
            project.services.iter_mut().for_each(|service| of_quadlet(reader, &candidate.path, service));
        }
        if candidate.role == Role::Yaml {
            reader.log.note(&candidate.path, true, "commands for Kafka");
            reader.log.comments.extend(reader.yaml(*file).comments());
        }
        deployments.push(docker::deployment(Platform::DockerRun, project));
    }
    deployments
}

fn images(runs: &[DockerRun]) -> impl Iterator<Item = &str> {
    runs.iter().filter_map(|run| Some(run.image.as_ref()?.as_str()))
}

fn runs_in(reader: &mut Reader<'_>, candidate: &Candidate, script: &Script) -> Vec<DockerRun> {
    let mut runs = script.docker_runs();
    // A function or a loop may start one container again, or one release after the other.
    let mut seen = HashMap::default();
    let mut names = HashSet::default();
    runs.retain(|run| {
        let text = |text: Option<&Text>| text.map(|text| text.as_str().to_owned());
        *seen.entry(run.span).or_insert_with(|| text(run.image.as_ref())) == text(run.image.as_ref())
            && names.insert((run.span, text(run.name.as_ref())))
    });

    let folder = pipelines::start_folder(&candidate.path);
    for run in &mut runs {
        if candidate.role == Role::Script && run.env_files.iter().all(|file| is_untouched(script, file)) {
            read_env_files(reader, folder, run);
        }
        pass_on(script, run);
    }
    runs
}

/// The scripts in a file that may start containers: the file itself, the jobs of a pipeline, or cloud-init's `runcmd`.
fn scripts(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Vec<Arc<Script>> {
    let bytes = reader.sources.file(file).bytes();
    // A loop or a function may give each container its name. It may also choose another machine for each.
    let repeated = |script: &Script, text: &Text| {
        let is_open = |run: &DockerRun| {
            run.open || [name(run), run.image.clone()].iter().flatten().any(|text| text.known().is_none())
        };
        let is_remote = || reader.says(file, &["DOCKER_HOST"]) || script.commands.iter().any(chooses_machine);
        (script.docker_runs().iter().any(is_open) && !is_remote())
            .then(|| {
                ShellOptions { repeats: true, ..ShellOptions::default() }
                    .words(text.slice())
                    .without_messages()
            })
            .filter(|repeated| !repeated.commands.is_empty())
    };
    let texts: Vec<Vec<Text>> = match candidate.role {
        Role::Script if !may_run(bytes) && !reader.mentions(file, &["[Container]"]) => return Vec::new(),
        Role::Script => {
            let script = reader.script(file);
            let text = script::is_shell_script(&candidate.path)
                .then(|| script::text_of(file, reader.sources.file(file).as_str()));
            return vec![text.and_then(|text| repeated(&script, &text)).map_or(script, Arc::new)];
        }
        Role::Yaml if pipelines::top(&candidate.path).is_some() && may_run(bytes) => {
            reader.routines(Role::Yaml, file).iter().flat_map(steps).collect()
        }
        Role::Yaml => {
            cloud_init::commands(reader, file, " run ").map(|text| vec![text]).into_iter().collect()
        }
        _ => return Vec::new(),
    };
    let commands = |step: &Text| {
        let script = script::parse_words(step.slice()).without_messages();
        repeated(&script, step).unwrap_or(script).commands
    };
    let join = |steps: &Vec<Text>| split_at_removals(steps.iter().flat_map(commands).collect());
    // Jobs may share their steps through an alias.
    let mut seen = HashSet::default();
    let starts_new_containers = |steps: &&Vec<Text>| {
        let starting = steps.iter().filter(|step| may_run(step.as_str().as_bytes()));
        let places = Vec::from_iter(starting.map(Text::place));
        !places.is_empty() && seen.insert(places)
    };
    texts.iter().filter(starts_new_containers).flat_map(join).map(Arc::new).collect()
}

/// A job may remove one of its containers, and give the next one the same port.
fn split_at_removals(commands: Vec<Command>) -> Vec<Script> {
    let (mut all, mut current, mut names) = (Vec::new(), Script::default(), HashSet::<String>::default());
    for command in commands {
        let removes = command.texts().take(3).skip(1).any(|word| matches!(word, "kill" | "rm" | "stop"));
        if removes && command.texts().any(|word| names.contains(word) || word.starts_with(HOLE)) {
            all.push(std::mem::take(&mut current));
            names.clear();
        }
        names.extend(command.value("--name").map(|name| name.as_str().to_owned()));
        current.commands.push(command);
    }
    all.push(current);
    all
}

/// Every workflow has `run:` and `runs-on:`, and those are not the command.
fn may_run(text: &[u8]) -> bool {
    const RUN: &str = " run";
    let is_word = |at: usize| !matches!(text.get(at + RUN.len()), Some(b':' | b'-' | b'a'..=b'z'));
    memmem::find_iter(text, RUN).any(is_word) && has_any(text, &["docker", "podman", "nerdctl"])
}

/// The steps of a job, in groups whose containers run at the same time.
fn steps(job: &Routine) -> Vec<Vec<Text>> {
    let (mut all, mut together) = (Vec::new(), Vec::new());
    for shell in job.shells.iter().filter(|shell| !shell.is_remote) {
        if shell.steps.iter().any(|step| step.mentions(&["docker rm", "docker stop", "docker kill"])) {
            all.push(std::mem::take(&mut together));
        }
        let lines = shell.steps.iter().filter_map(|step| step.lines());
        if shell.is_optional() {
            all.push(lines.collect());
        } else {
            together.extend(lines);
        }
    }
    all.push(together);
    all
}

/// `-e NAME` passes on the value that the script has exported, if it does so once.
fn pass_on(script: &Script, run: &mut DockerRun) {
    for entry in run.env.iter_mut().filter(|entry| !entry.as_str().contains('=')) {
        let all = script
            .commands
            .iter()
            .flat_map(|command| command.assignments.iter().map(move |set| (command, set)));
        let mut own = all.filter(|(_, (name, _))| name.as_str() == entry.as_str());
        if let (Some((command, (_, value))), None) = (own.next(), own.next())
            && command.is_export
            && !command.is_conditional
        {
            entry.push_decoded("=", entry.span());
            entry.push_slice(value.slice(), |encoding| encoding);
        }
    }
}

/// Who owns a volume depends on how Podman maps users. Drop-in files are not read, and may add anything.
fn of_quadlet(reader: &Reader<'_>, file: &str, service: &mut ComposeService) {
    service.is_prepared = true;
    if reader.files.kind(&format!("{file}.d")) == Kind::Directory {
        service.environment_incomplete =
            Some(InputGap::new(service.name.span(), GapCause::Elsewhere, "its drop-in files were not read"));
        service.ports_incomplete = true;
    }
}

/// `docker network connect [--alias NAME] NETWORK CONTAINER`
fn connect(project: &mut ComposeProject, command: &Command) {
    let words: Vec<&Text> = command.words.iter().map(|word| &word.text).collect();
    let is_it = |pair: &[&Text]| matches!(pair, [a, b] if (a.as_str(), b.as_str()) == ("network", "connect"));
    let (true, [.., name, container]) = (words.windows(2).any(is_it), words.as_slice()) else { return };
    let service = project.services.iter_mut().find(|s| s.name.as_str() == container.as_str());
    let Some(service) = service.filter(|s| s.network_mode.is_none()) else { return };
    let aliases = command.value("--alias").map(Slice::to_text).into_iter().collect();
    service.networks.push(NetworkAttachment { name: name.as_str().to_owned(), aliases, address: None });
    if project.networks.iter().all(|n| n.name.as_str() != name.as_str()) {
        project.networks.push(network(name.as_str(), &service.name));
    }
}

/// `docker network create [--driver bridge] NETWORK`. Other options may give it the addresses of the host's network.
fn create_bridge(project: &mut ComposeProject, command: &Command) {
    let words: Vec<&str> = command.texts().collect();
    if let ["docker", "network", "create", rest @ ..] = words.as_slice()
        && let [name] | [name, "-d" | "--driver", "bridge"] | ["-d" | "--driver", "bridge", name] = rest
        && let Some(network) = project.networks.iter_mut().find(|n| n.name.as_str() == *name)
    {
        network.maps_ports = Some(true);
    }
}

/// Does the script use the file as it is, and where it is?
fn is_untouched(script: &Script, file: &Text) -> bool {
    let is_it = |text: &str| path::file_name(text) == path::file_name(file.as_str());
    stays_in_folder(script)
        && script.commands.iter().all(|command| {
            let reads = command.texts().any(|word| word.starts_with("--env-file"));
            let writes = command.writes.iter().map(Text::as_str).any(is_it);
            !writes && (reads || !command.texts().any(is_it))
        })
}

/// Adds the variables of `--env-file`, if all of these files are here. Docker takes each line as it is, and `--env` overrides it.
fn read_env_files(reader: &mut Reader<'_>, folder: &str, run: &mut DockerRun) {
    let files: Option<Vec<Text>> =
        run.env_files.iter().map(|name| reader.text(&path::join(folder, name.known()?))).collect();
    let Some(files) = files.filter(|files| !files.is_empty()) else { return };
    let lines = files.iter().flat_map(|file| file.slice().split(b'\n')).map(|line| {
        let text = line.as_str();
        line.range(
            text.len() - without_mark(text).trim_start_matches([' ', '\t']).len()
                ..text.trim_end_matches('\r').len(),
        )
    });
    let (comments, lines): (Vec<_>, Vec<_>) =
        lines.filter(|line| !line.is_empty()).partition(|line| line.as_str().starts_with('#'));
    reader.log.comments.extend(comments.into_iter().map(Slice::span));
    files
        .iter()
        .for_each(|file| reader.log.note(reader.sources.name(file.file()), true, "variables for docker run"));
    let mut all: Vec<Text> = lines.into_iter().map(Slice::to_text).chain(run.env.drain(..)).collect();
    let mut seen = HashSet::default();
    all.reverse();
    all.retain(|entry| seen.insert(entry.as_str().split('=').next().map(str::to_owned)));
    all.reverse();
    run.other_options.extend(run.env_files.iter().map(|name| env_file_option(name, folder)));
    (run.env, run.env_files) = (all, Vec::new());
}

pub(crate) fn project(
    reader: &Reader<'_>,
    file: FileId,
    folder: &str,
    runs: Vec<DockerRun>,
) -> Option<ComposeProject> {
    project_with(reader, file, folder, runs, &|_| false)
}

/// `is_built` says whether a Dockerfile with Kafka builds an image.
fn project_with(
    reader: &Reader<'_>,
    file: FileId,
    folder: &str,
    mut runs: Vec<DockerRun>,
    is_built: &dyn Fn(&str) -> bool,
) -> Option<ComposeProject> {
    // What is only known when the script runs may stand for several containers.
    runs.retain(|r| r.host.is_none() && !r.open && name(r).is_some_and(|name| name.known().is_some()));
    let is_ours = |r: &DockerRun| {
        r.env.iter().any(|v| v.as_str().split('=').next().is_some_and(names_servers))
            || r.command.iter().any(|word| is_servers_option(word.as_str()))
            || r.image.as_ref().is_some_and(|image| {
                image::identify(image, reader.options_in(file).images).is_kafka()
                    || neighbour::of_image(image.as_str()).is_some()
                    || is_built(image.as_str())
            })
    };
    if !runs.iter().any(is_ours) {
        return None;
    }
    // A script may have two ways to start the same container. One without a name gives way to others.
    let names: Vec<(String, bool)> =
        runs.iter().filter_map(|r| Some((name(r)?.as_str().to_owned(), r.name.is_some()))).collect();
    let is_single = |r: &DockerRun| {
        let is_rival = |(other, is_named): &&(String, bool)| {
            (*is_named || r.name.is_none()) && name(r).is_some_and(|name| name.as_str() == other)
        };
        names.iter().filter(is_rival).count() == 1
    };
    let services: Vec<ComposeService> =
        runs.iter().filter(|r| is_single(r)).filter_map(|r| service(reader, file, folder, r)).collect();
    let mut project = ComposeProject {
        folder: folder.to_owned(),
        files: vec![file],
        fragment: true,
        ..ComposeProject::default()
    };
    for service in &services {
        for attachment in &service.networks {
            if !project.networks.iter().any(|n| n.name.as_str() == attachment.name) {
                // Docker's default network has no names.
                let shared = attachment.name != DEFAULT || reader.says(file, &["--link", "network connect"]);
                project.networks.push(ComposeNetwork { shared, ..network(&attachment.name, &service.name) });
            }
        }
        for mount in &service.mounts {
            if let MountSource::Volume(name) = &mount.source
                && !project.volumes.iter().any(|v| v.name.as_str() == name.as_str())
            {
                project.volumes.push(ComposeVolume {
                    name: name.clone(),
                    starts_empty: true,
                    file_system: None,
                    device: None,
                    fixed_name: Some(name.clone()),
                });
            }
        }
    }
    project.services = services;
    Some(project)
}

/// The container's name, or else that of its image.
fn name(run: &DockerRun) -> Option<Text> {
    if let Some(name) = &run.name {
        return Some(name.clone());
    }
    let image = run.image.as_ref()?.slice();
    let last = image.rsplit_once(b'/').map_or(image, |(_, last)| last);
    Some(last.split_once(b':').map_or(last, |(name, _)| name).to_text())
}

fn network(name: &str, anchor: &Text) -> ComposeNetwork {
    let text = Text::decoded(name, anchor.span());
    ComposeNetwork {
        name: text.clone(),
        // Anybody can attach a container to it.
        shared: true,
        fixed_name: Some(text),
        maps_ports: (name == DEFAULT).then_some(true),
        is_overlay: false,
        subnets: Vec::new(),
    }
}

fn service(reader: &Reader<'_>, file: FileId, folder: &str, run: &DockerRun) -> Option<ComposeService> {
    let words = |words: Vec<Text>| (!words.is_empty()).then_some(CommandWords { words, span: run.span });
    let mut service = ComposeService::named(name(run)?, file);
    add_options(&mut service, run);
    service.image.clone_from(&run.image);
    service.container_name.clone_from(&run.name);
    service.command = words(run.command.clone());
    service.entrypoint = words(run.entrypoint.iter().cloned().collect());
    service.environment_incomplete = run.env_files.first().map(|file| {
        InputGap::new(file.span(), GapCause::UnreadEnvFile, format!("env file {file} was not read"))
    });
    // What is missing then is only in the wrong place.
    if let Some(option) = script::late_option(&run.command) {
        service.environment_incomplete = Some(InputGap::new(
            option.span(),
            GapCause::Elsewhere,
            "Docker does not read options after the image name",
        ));
    }
    for entry in &run.publishes {
        match compose::ports(entry) {
            Some(ports) => service.ports.extend(ports),
            None => service.ports_incomplete = true,
        }
    }
    service.ports_key = run.publishes.first().map(Text::span);
    let volumes = run.volumes.iter().map(|entry| from_here(reader, entry));
    service.mounts = volumes.filter_map(|entry| compose::mount(&entry, folder)).collect();
    // `--mount` has another syntax. With the option `U`, Podman gives a volume to the user of the container.
    let is_given = |volume: &Text| volume.as_str().rsplit([':', ',']).take(3).any(|option| option == "U");
    service.is_prepared = !run.mounts.is_empty() || run.volumes.iter().any(is_given);
    match run.network.as_ref() {
        Some(mode) if mode.known().is_none_or(|m| matches!(m, "host" | "none") || m.contains(':')) => {
            service.network_mode = Some(mode.clone());
        }
        named => {
            let name = named.map_or(DEFAULT, |n| n.as_str()).to_owned();
            service.networks = vec![NetworkAttachment { name, aliases: run.aliases.clone(), address: None }];
        }
    }
    Some(service)
}

/// The options that also a workflow gives to its services.
pub(crate) fn add_options(service: &mut ComposeService, run: &DockerRun) {
    service.hostname.clone_from(&run.hostname);
    service.user.clone_from(&run.user);
    service.switches = run.switches;
    service.memory.clone_from(&run.memory);
    service.health_test = run.health.as_ref().map(|test| CommandWords {
        words: vec![Text::decoded("CMD-SHELL", test.span()), test.clone()],
        span: test.span(),
    });
    service.environment.extend(run.env.iter().map(variable));
    service.extra_hosts.clone_from(&run.hosts);
    service.other_options = other_options(run);
}

/// The options that a plan would not find in the other fields of the service.
fn other_options(run: &DockerRun) -> Vec<OtherOption> {
    let mut all = run.other_options.clone();
    let mut add = |name: &str, value: &Text| all.push(OtherOption::new(name, value.clone()));

    run.network.iter().for_each(|network| add("--network", network));
    run.aliases.iter().for_each(|alias| add("--network-alias", alias));
    run.hosts.iter().for_each(|(host, address)| add(&format!("--add-host {host}"), address));
    run.mounts.iter().for_each(|mount| add("--mount", mount));
    run.publishes.iter().filter(|port| port.known().is_none()).for_each(|port| add("--publish", port));
    for volume in &run.volumes {
        let mode = volume.as_str().split(':').nth(2).unwrap_or("rw");
        if volume.known().is_none() || !["ro", "rw"].contains(&mode) {
            add("--volume", volume);
        }
    }
    all
}

/// Reads `$(pwd)/config:/config` as `./config:/config`, since most scripts are started in their own folder.
fn from_here(reader: &Reader<'_>, entry: &Text) -> Text {
    const HERE: [&str; 4] = ["$(pwd)", "$PWD", "${PWD}", "`pwd`"];
    let written = reader.sources.text(entry.span());
    let written = written.trim_start_matches(['"', '\'']);
    let Some(rest) = entry.as_str().strip_prefix(HOLE) else { return entry.clone() };
    if !rest.starts_with(['/', ':']) || !starts_with_any(written, &HERE) {
        return entry.clone();
    }

    let mut text = Text::decoded(".", entry.span());
    let start = entry.as_str().len() - rest.len();
    text.push_slice(entry.slice().range(start..entry.as_str().len()), |encoding| encoding);
    text
}

/// `NAME=value`; a name alone takes its value from the shell.
fn variable(entry: &Text) -> Variable {
    let (name, value) = match entry.slice().split_once(b'=') {
        Some((name, value)) => (name.to_text(), value.to_text()),
        None => (entry.clone(), Text::hole(entry.span())),
    };
    Variable { name, value: Some(value), from_file: false, listed: true, overrides: Vec::new() }
}

/// `docker -H HOST …`, `docker --context NAME …`
fn chooses_machine(command: &Command) -> bool {
    command.mentions("--context")
        || (command.program() == "docker"
            && command.texts().nth(1).is_some_and(|word| word.starts_with("-H")))
}
