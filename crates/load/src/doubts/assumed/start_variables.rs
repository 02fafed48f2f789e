//! That a variable of a compose file keeps its value, although the command that starts the project may give it another one.

use crate::shared::compose_calls::ComposeCall;
use crate::shared::known_starts;
use crate::shared::prelude::*;
use crate::shared::resolved::variables::Value;
use crate::shared::search::Search;
use model::DeploymentRef;
use model::doubts::{About, Doubt, Doubts, Target};
use model::stage::Stages;
use reading::compose::Starts;
use reading::text::HOLE;

/// A variable of the shell wins over `.env`, and over the default in `${NAME:-default}`.
pub(super) fn set_by_start_scripts(search: &Search<'_>, doubts: &mut Doubts) {
    let Search { reader, model, .. } = search;
    let (followed, mut seen) = (Stages::of(model).followed_variables(), HashSet::default());
    for (at, calls) in calls_by_project(reader, model) {
        let Some(project) =
            model.deployments.get(at).filter(|_| calls.iter().any(|call| has_variables(call)))
        else {
            continue;
        };
        for (name, place) in project.files.iter().flat_map(|file| variables_in(reader, *file)) {
            if reader.options.compose.env.iter().any(|(own, _)| *own == name) {
                continue;
            }
            let usage = Usage { reader, project, name: &name, place };
            let why = usage.set_by_one(&calls, &followed).or_else(|| usage.open_in_all(&calls));
            let Some(why) = why.filter(|_| seen.insert(place)) else { continue };

            let text =
                format!("This assumes that {name} keeps this value, but {why}. Pass its value with --env.");
            let mounted = mounted_through(&reader.sources, project, place).map(Target::File);
            let value = Target::Text(with_quotes(&reader.sources, place));
            doubts.add(Doubt::assumed(About::AsWritten, text), mounted.chain([value]));
        }
    }
}

/// An `--env-file` wins over those before it, and over the default in `${NAME:-default}`.
pub(super) fn set_by_missing_env_files(search: &Search<'_>, doubts: &mut Doubts) {
    let Search { reader, model, .. } = search;
    for (at, project) in model.deployments.entries() {
        let starts = Stages::of(model).starts.get(&at);
        let Some(start) = starts.and_then(Starts::without_an_env_file) else { continue };
        let Some((missing, earlier)) = start.missing_env_file() else { continue };
        let mut targets =
            Vec::from_iter(earlier.iter().filter_map(|name| reader.sources.find(name)).map(Target::File));

        for (name, place) in project.files.iter().flat_map(|file| variables_in(reader, *file)) {
            let is_given = start.variables.iter().any(|(own, _)| own.as_str() == name);
            if !is_given && !(Usage { reader, project, name: &name, place }).is_in_env_file() {
                targets.push(Target::Text(with_quotes(&reader.sources, place)));
            }
        }
        let missing = path::file_name(missing).replace(HOLE, "*");
        let text = format!("This assumes that {missing}, which is missing, does not set another value.");
        doubts.add(Doubt::assumed(About::Placed, text), targets);
    }
}

/// The calls that start each project.
fn calls_by_project<'r>(reader: &'r Reader<'_>, model: &Model) -> Groups<DeploymentRef, &'r ComposeCall> {
    let calls = reader.calls.iter().flat_map(|one| one.compose_calls());
    let by_place: HashMap<Span, &ComposeCall> = calls.map(|call| (call.handover.place, call)).collect();

    let mut by_project = Groups::default();
    for (_, call, start) in known_starts::find(reader, model) {
        by_project.add(start.deployment, call);
    }
    for (at, starts) in &Stages::of(model).starts {
        let own = starts.all.iter().filter(|start| start.basis.is_proved());
        own.filter_map(|start| by_place.get(&start.place?)).for_each(|call| by_project.add(*at, *call));
    }
    by_project
}

fn has_variables(call: &ComposeCall) -> bool {
    !call.variables.by_name.is_empty() || call.variables.unread.is_some()
}

/// A `${NAME…}` in a compose file.
struct Usage<'u> {
    reader: &'u Reader<'u>,
    project: &'u Deployment,
    name: &'u str,
    place: Span,
}

impl Usage<'_> {
    /// Says which of the `calls` sets the variable in a way that was not followed.
    fn set_by_one(&self, calls: &[&ComposeCall], followed: &HashSet<Span>) -> Option<String> {
        let call = calls.iter().find(|call| {
            call.variables.by_name.get(self.name).is_some_and(|value| self.may_differ(value, followed))
        })?;
        Some(format!("{} sets it", path::file_name(&call.command.file)))
    }

    fn may_differ(&self, value: &Value, followed: &HashSet<Span>) -> bool {
        let written = self.reader.sources.text(self.place);
        let is_default = value.known().is_some_and(|own| written.ends_with(&format!("-{own}}}")));
        match value {
            Value::Written { name, .. } => !is_default && !followed.contains(&name.span()),
            Value::Loaded(_) => false,
            Value::MayBeLoaded(file) => {
                self.reader.sources.find(file).is_none_or(|file| !self.project.env_files.contains(&file))
            }
            Value::MayBeWritten => true,
        }
    }

    /// Says why the default may not count, if each of the `calls` loads variables that were not read.
    fn open_in_all(&self, calls: &[&ComposeCall]) -> Option<String> {
        let is_open = |call: &&ComposeCall| {
            call.variables.unread.is_some() && !call.variables.by_name.contains_key(self.name)
        };
        let has_default = self.reader.sources.text(self.place).contains('-');
        if !has_default || !calls.iter().all(is_open) || self.is_in_env_file() {
            return None;
        }
        Some(format!("{} loads variables that were not read", path::file_name(&calls.first()?.command.file)))
    }

    fn is_in_env_file(&self) -> bool {
        let assignment = format!("{}=", self.name);
        self.project.env_files.iter().any(|file| self.reader.says(*file, &[&assignment]))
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
