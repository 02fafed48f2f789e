//! The facts about one script, unit or makefile.

use super::line_ends;
use crate::shared::pipelines;
use crate::shared::prelude::*;
use knowledge::java;
use model::{DeploymentRef, Platform, ScriptFile, Start};
use reading::compose::CommandLine;

/// The Compose projects by their folder, and by their file if they have only one. `None` if several have that path.
pub(crate) type Projects = HashMap<String, Option<DeploymentRef>>;

pub(crate) fn projects(model: &Model, sources: &Sources) -> Projects {
    let mut found = Projects::default();
    for (at, deployment) in
        model.deployments.entries().filter(|(_, one)| matches!(one.platform, Platform::Compose))
    {
        let file = match deployment.files.as_slice() {
            [only] => Some(sources.name(*only)),
            _ => None,
        };
        for name in file.into_iter().chain([deployment.folder.as_str()]) {
            found.entry(name.to_owned()).and_modify(|known| *known = None).or_insert(Some(at));
        }
    }
    found
}

pub(super) fn read(
    reader: &Reader<'_>,
    model: &Model,
    projects: &Projects,
    file: FileId,
    is_for_kafka: bool,
) -> ScriptFile {
    let (source, parsed) = (reader.sources.file(file), reader.script(file));
    let unit = (source.name().ends_with(".service") || reader.drop_ins.contains_key(&file)).then_some(&file);
    let units = unit.into_iter().chain(reader.drop_ins.get(&file).into_iter().flatten());
    let deploys =
        |words: &[script::Word]| words.iter().map(|word| word.text.as_str()).eq(["stack", "deploy"]);
    ScriptFile {
        file,
        settings: units
            .flat_map(|file| script::unit_settings(*file, reader.sources.file(*file).bytes()))
            .collect(),
        is_for_kafka,
        is_executable: reader.files.is_executable(source.name()),
        saved: line_ends::saved(reader.files, source),
        requests: if reader.in_containers.contains(&file) { Vec::new() } else { parsed.requests() },
        certificates: parsed.certificates(),
        deploys_stack: parsed.commands.iter().any(|command| command.words.windows(2).any(deploys)),
        starts: starts(reader, model, projects, &parsed),
        releases: reader.releases(file),
        javas: if is_for_kafka { javas(&reader.code(file)) } else { Vec::new() },
        parsed: reader.whole_script(file),
        actions: parsed,
    }
}

/// The commands that start a known project.
pub(crate) fn starts(reader: &Reader<'_>, model: &Model, projects: &Projects, script: &Script) -> Vec<Start> {
    // In another folder, it is unclear which compose file is meant.
    if script.commands.iter().any(leaves_folder) {
        return Vec::new();
    }
    let here = script.commands.iter().filter(|command| command.hosts.is_empty());
    here.filter_map(|command| start(reader, model, projects, command)).collect()
}

fn leaves_folder(command: &Command) -> bool {
    if command.program() != "cd" {
        return false;
    }

    let folder = command.words.get(1).and_then(|word| word.text.known());
    folder.is_some_and(|folder| !folder.contains('$') && folder != ".")
}

fn start(reader: &Reader<'_>, model: &Model, projects: &Projects, command: &Command) -> Option<Start> {
    if !command.program().starts_with("docker") {
        return None;
    }

    let words: Vec<&str> = command.texts().collect();
    let is_stack = words.starts_with(&["docker", "stack", "deploy"]);
    let (verb, files) = if is_stack {
        let named = words
            .iter()
            .zip(words.iter().skip(1))
            .filter(|(option, _)| matches!(**option, "-c" | "--compose-file"));
        (2, named.map(|(_, file)| *file).collect())
    } else {
        let line = CommandLine::of(&words).filter(|line| words.get(line.verb) == Some(&"up"))?;
        if line.values("--project-directory").chain(line.values("--env-file")).next().is_some() {
            return None;
        }
        (line.verb, Vec::from_iter(line.files()))
    };

    // With these, a pipeline chooses another project outside the command.
    if reader.says(command.span.file, &["working-directory:", " dir:", "COMPOSE_FILE:"]) {
        return None;
    }

    let folder = pipelines::start_folder(reader.sources.name(command.span.file));
    let deployment = (*match files.as_slice() {
        [file] => projects.get(&path::join(folder, file))?,
        [] if !is_stack => projects.get(folder)?,
        _ => return None,
    })?;

    let (verb, rest) = command.words.get(verb..)?.split_first()?;
    let scaled = rest.iter().enumerate().filter_map(|(at, word)| match word.text.as_str() {
        "--scale" => rest.get(at + 1),
        option => option.starts_with("--scale=").then_some(word),
    });
    let started = model.deployments.get(deployment)?;
    let mut files = started.env_files.iter().chain([&command.span.file]);
    Some(Start {
        deployment,
        span: command.span,
        verb: verb.text.clone(),
        is_stack,
        scaled: scaled.map(|word| word.text.clone()).collect(),
        may_have_profiles: rest.iter().any(|word| may_be_service(started, &word.text))
            || files.any(|file| reader.says(*file, &["--profile", "COMPOSE_PROFILES"])),
    })
}

fn may_be_service(deployment: &Deployment, word: &Text) -> bool {
    word.known().is_none_or(|word| deployment.processes.iter().any(|process| process.name.as_str() == word))
}

/// A here-document may also choose Java, so all `code` counts, and not only the commands.
fn javas(code: &Text) -> Vec<(Span, u32)> {
    let is_removed = |at: usize| {
        let command = code.as_str().get(..at).and_then(|before| before.rsplit(['\n', '&', ';']).next());
        command.is_some_and(|command| command.split(' ').any(|word| matches!(word, "purge" | "remove")))
    };
    let found = java::releases(code.as_str()).into_iter().filter(|(_, range)| !is_removed(range.start));
    found.map(|(release, range)| (Span::new(code.file(), range), release)).collect()
}
