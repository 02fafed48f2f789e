//! Records the assumption that a variable of a compose file keeps its value, although a start script or a missing `--env-file`
//! may override it.

use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::compose::known_starts;
use crate::shared::compose::plain_values::{
    self, CallIndex, KnownStarts, PlainValueSource, VariableInCompose,
};
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use crate::shared::shell::resolved::variables::CommandVariable;
use kraftlint_model::DeploymentRef;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_reading::compose::{ComposeStarts, StartEvidence};
use kraftlint_reading::text::HOLE;

/// Adds a doubt for each variable that a start script may set. A shell variable overrides `.env` and the default in `${NAME:-default}`.
pub(super) fn find_values_set_by_start_scripts(search: &NameSearch<'_>, doubts: &mut Doubts) {
    let NameSearch { reader, model, .. } = search;
    let index = CallIndex::new(reader);
    for (project_ref, starts) in starts_by_project(reader, model, &index) {
        let Some(project) = model.deployments.get(project_ref).filter(|_| starts.may_set_variables()) else {
            continue;
        };
        let followed = followed_names(model, project_ref);
        // The nodes of a project repeat most variables, so the doubt is cached by the text of the reference.
        let mut cache = HashMap::default();
        for usage in plain_values::variable_usages(reader, &project.files, &project.env_files) {
            let doubt = cache.entry(reader.sources.text(usage.place)).or_insert_with(|| {
                if followed.contains(usage.name.as_str()) {
                    return overridden_make_default_doubt(reader, &starts, &index, &usage);
                }
                starts.doubt_about(reader, &index, &usage, &project.env_files)
            });
            if let Some(doubt) = doubt {
                let mounted = mounted_through(&reader.sources, project, usage.place).map(DoubtTarget::File);
                let value = DoubtTarget::Text(with_quotes(&reader.sources, usage.place));
                doubts.add(Doubt { project: Some(project_ref), ..doubt.clone() }, mounted.chain([value]));
            }
        }
    }
}

/// Adds a doubt for each value that a missing `--env-file` may set. Such a file overrides earlier env files and the default in
/// `${NAME:-default}`.
pub(super) fn find_values_set_by_missing_env_files(search: &NameSearch<'_>, doubts: &mut Doubts) {
    let NameSearch { reader, model, .. } = search;
    for (project_ref, project) in model.deployments.entries() {
        let starts = model.compose.stages.starts.get(&project_ref);
        let Some(start) = starts.and_then(ComposeStarts::start_with_missing_env_file) else { continue };
        let Some((missing, earlier)) = start.missing_env_file() else { continue };
        let mut targets = Vec::from_iter(
            earlier.iter().filter_map(|name| reader.sources.find(name)).map(DoubtTarget::File),
        );

        for usage in plain_values::variable_usages(reader, &project.files, &project.env_files) {
            let is_given = start.variables.iter().any(|(name, _)| name.as_str() == usage.name);
            if !is_given && usage.source != PlainValueSource::EnvFile {
                targets.push(DoubtTarget::Text(with_quotes(&reader.sources, usage.place)));
            }
        }
        let missing = path::file_name(missing).replace(HOLE, "*");
        let text = format!("kraftlint assumes that {missing}, which is missing, does not set another value.");
        doubts.add(Doubt::assumed(DoubtedClaim::NodeGetsFiles, text), targets);
    }
}

/// Returns the known starts of each project, in the order of the projects. A project whose start is only assumed gets the starts of all
/// projects with the same files.
fn starts_by_project<'r>(
    reader: &'r Reader<'_>,
    model: &'r Model,
    index: &CallIndex<'r>,
) -> Vec<(DeploymentRef, KnownStarts<'r>)> {
    let stages = &model.compose.stages;
    let mut by_project: HashMap<DeploymentRef, KnownStarts<'_>> = HashMap::default();
    for (_, call, start) in known_starts::find(reader, model) {
        by_project.entry(start.deployment).or_default().calls.push(call);
    }
    for project_ref in model.deployments.refs() {
        let Some(starts) = stages.starts.get(&project_ref) else { continue };
        let owners = if starts.strongest_evidence() == StartEvidence::Plain {
            projects_with_same_files(model, project_ref)
        } else {
            vec![project_ref]
        };
        for start in owners
            .iter()
            .filter_map(|owner| stages.starts.get(owner))
            .flat_map(|owner_starts| &owner_starts.all)
        {
            by_project.entry(project_ref).or_default().add(start, index);
        }
    }
    let mut by_project = Vec::from_iter(by_project);
    by_project.order_by_key(|(project_ref, _)| *project_ref);
    by_project
}

fn projects_with_same_files(model: &Model, project_ref: DeploymentRef) -> Vec<DeploymentRef> {
    let files = model.deployments.get(project_ref).map(|project| &project.files);
    model
        .deployments
        .entries()
        .filter(|(_, other)| Some(&other.files) == files)
        .map(|(other_ref, _)| other_ref)
        .collect()
}

/// Returns the variables that the project was read with, because its first start command sets them.
fn followed_names(model: &Model, project_ref: DeploymentRef) -> HashSet<&str> {
    let first = model.compose.stages.starts.get(&project_ref).and_then(|starts| starts.all.first());
    first.into_iter().flat_map(|start| &start.variables).map(|(name, _)| name.as_str()).collect()
}

/// Returns a doubt if the variable is set with make's `?=`, and an included file or a caller may override it in every call.
fn overridden_make_default_doubt(
    reader: &Reader<'_>,
    starts: &KnownStarts<'_>,
    index: &CallIndex<'_>,
    usage: &VariableInCompose,
) -> Option<Doubt> {
    let may_be_overridden = |call: &&ComposeCall| {
        let is_default = matches!(
            call.variables.by_name.get(&usage.name),
            Some(CommandVariable::Written { is_default: true, .. })
        );
        is_default && (call.variables.unread_load.is_some() || call.variables.missing_optional_file.is_some())
    };
    if starts.calls.iter().all(may_be_overridden)
        && let Some(call) = starts.calls.first()
    {
        let (name, file) = (&usage.name, path::file_name(&call.command.file));
        let text = format!(
            "kraftlint assumes that {name} keeps this value, but {file} includes a file that was not read."
        );
        return Some(Doubt::assumed(DoubtedClaim::NodeGetsFiles, text));
    }
    // Otherwise, there is only a doubt if every call has a caller that overrides the default.
    let callers = starts.calls.iter().map(|call| index.file_overriding_default(call, &usage.name));
    let caller = *callers.collect::<Option<Vec<_>>>()?.first()?;
    Some(plain_values::replaced_value_doubt(&usage.name, path::file_name(reader.sources.name(caller))))
}

/// Extends `place` to the quotes around it. An empty value has no text of its own, so a finding points at all of `"${NAME:-}"`.
fn with_quotes(sources: &Sources, place: Span) -> Span {
    let wider = Span { start: place.start.saturating_sub(1), end: place.end + 1, ..place };
    match sources.file(place.file).bytes().get(wider.range()) {
        Some([b'"', .., b'"'] | [b'\'', .., b'\'']) => wider,
        _ => place,
    }
}

/// Returns the files that the project mounts with a path that is written within `place`.
fn mounted_through(sources: &Sources, project: &Deployment, place: Span) -> impl Iterator<Item = FileId> {
    let mounts = project.processes.iter().flat_map(|process| &process.mounts);
    mounts.filter_map(move |mount| match &mount.source {
        MountSource::Bind(written, Some(source)) if place.contains(written.span()) => sources.find(source),
        _ => None,
    })
}
