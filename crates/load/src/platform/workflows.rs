//! Finds GitHub workflows and GitLab pipelines, and makes a deployment of each job that has Kafka as a service container.

use super::job::WorkflowFile;
use super::{docker, github, gitlab};
use crate::shared::prelude::*;
use kraftlint_model::Platform;

#[derive(Clone, Copy)]
enum CiSystem {
    GitHub,
    GitLab,
}

/// Returns a deployment for each CI job in `candidates` that has Kafka among its `services`.
pub(crate) fn deployments(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Deployment> {
    let mut deployments = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        let Some(system) = CiSystem::from_path(&candidate.path) else { continue };
        if !reader.sources.file(*file).as_str().contains("services:") {
            continue;
        }
        let tree = reader.yaml(*file);
        let Some(root) = tree.documents().first() else { continue };

        let workflow = WorkflowFile { reader, tree: &tree, file: *file, path: &candidate.path };
        let projects = match system {
            CiSystem::GitHub => github::projects(&workflow, *root),
            CiSystem::GitLab => gitlab::projects(&workflow),
        };
        if projects.is_empty() {
            continue;
        }

        reader.log.note(&candidate.path, true, "service containers of a workflow");
        reader.log.comments.extend(tree.comments());
        deployments
            .extend(projects.into_iter().map(|project| docker::deployment(system.platform(), project)));
    }
    deployments
}

impl CiSystem {
    /// Returns the CI system that would run the YAML file at `file_path`, if any.
    fn from_path(file_path: &str) -> Option<CiSystem> {
        let folder = path::parent(file_path);
        if file_path.ends_with(".gitlab-ci.yml") {
            Some(CiSystem::GitLab)
        } else if folder.ends_with("/workflows") || folder == "workflows" {
            Some(CiSystem::GitHub)
        } else {
            None
        }
    }

    fn platform(self) -> Platform {
        match self {
            CiSystem::GitHub => Platform::GitHubJob,
            CiSystem::GitLab => Platform::GitLabJob,
        }
    }
}
