//! What runs where. Each platform turns its files into deployments.

pub(crate) mod ansible;
mod docker;
pub(crate) mod docker_run;
mod gitlab;
mod job;
pub(crate) mod kubernetes;
mod lone_dockerfiles;
mod workflows;

use crate::shared::prelude::*;
use kubernetes::Manifests;
use model::Platform;
use reading::compose;

/// What the platforms have found.
pub(crate) struct Platforms {
    /// It only has deployments yet, and the nodes of operators.
    pub(crate) model: Model,
    /// The objects of Kubernetes, and their overlays.
    pub(crate) manifests: Manifests,
    /// The files that are not for Compose.
    pub(crate) other_files: Vec<(Candidate, FileId)>,
}

/// Reads the deployments in `files`.
pub(crate) fn read(reader: &mut Reader<'_>, files: &[(Candidate, FileId)]) -> Platforms {
    let mut model = Model::default();
    model.deployments = of_compose(reader, files).into();
    let used = model.files_of_deployments();
    let other_files: Vec<_> = files.iter().filter(|(_, file)| !used.contains(file)).cloned().collect();
    open_drop_ins(reader, &other_files);
    let of_workflows = workflows::deployments(reader, files);
    let of_ansible = ansible::deployments(reader, &other_files);
    for deployment in
        docker_run::deployments(reader, &other_files).into_iter().chain(of_workflows).chain(of_ansible)
    {
        model.deployments.push(deployment);
    }
    let manifests = kubernetes::read(reader, &mut model, &other_files);
    Platforms { model, manifests, other_files }
}

/// Adds the images that no deployment builds and no node may run, and returns the number of the first one. `named`: the Dockerfiles that the
/// user has named.
pub(crate) fn add_lone_images(reader: &mut Reader<'_>, model: &mut Model, named: &[String]) -> usize {
    let first = model.deployments.len();
    for deployment in lone_dockerfiles::deployments(reader, model, named) {
        model.deployments.push(deployment);
    }
    first
}

fn of_compose(reader: &mut Reader<'_>, files: &[(Candidate, FileId)]) -> Vec<Deployment> {
    let yaml: Vec<(FileId, bool)> =
        files.iter().filter(|(c, _)| c.role == Role::Yaml).map(|(c, f)| (*f, c.named)).collect();
    let found = compose::projects(reader.files, &mut reader.sources, &yaml, reader.options.compose);
    for (file, why) in found.skipped {
        reader.log.note(reader.sources.name(file), false, why);
    }
    for (file, what) in found.used {
        reader.log.note(reader.sources.name(file), true, what);
    }
    reader.log.comments.extend(found.comments);
    found.projects.into_iter().map(|project| docker::deployment(Platform::Compose, project)).collect()
}

/// Opens the files in `NAME.service.d` beside each unit.
fn open_drop_ins(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) {
    if !candidates.iter().any(|(candidate, _)| candidate.path.ends_with(".service")) {
        return;
    }
    for name in reader.files.listed(&|name| name.ends_with(".conf")) {
        if let Some(unit) = script::unit_of_drop_in(&name).and_then(|unit| reader.sources.find(unit))
            && let Ok(file) = reader.open(&name)
        {
            reader.drop_ins.entry(unit).or_default().push(file);
            reader.log.note(&name, true, "a part of a systemd unit");
        }
    }
}
