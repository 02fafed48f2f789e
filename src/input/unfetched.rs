//! A partial clone lacks the files that its sparse checkout leaves out. If they are unchanged, only some edits need them.

use std::collections::BTreeSet;

use super::{FilesWithStdin, KnownFindings, node_files};
use kraftlint_checks::path_base::PathBase;
use kraftlint_model::files::config_scope;
use kraftlint_model::{Deployment, Model, Process};
use kraftlint_reading::source::{Files as _, Sources, path};

/// Those of the files that were read that differ between the revisions.
pub(super) struct DifferingFiles<'m> {
    names: BTreeSet<String>,
    model: &'m Model,
    sources: &'m Sources,
}

impl<'m> DifferingFiles<'m> {
    /// `model` and `sources` are those of today's `files`.
    pub(super) fn of(
        known: &KnownFindings,
        files: &FilesWithStdin,
        model: &'m Model,
        sources: &'m Sources,
    ) -> DifferingFiles<'m> {
        let mut names = BTreeSet::new();
        if let (Some(before), Some(since)) = (&known.before, &known.since) {
            for (model, sources) in [(&before.model, &before.report.sources), (model, sources)] {
                names.extend(sources.ids().map(|file| sources.name(file).to_owned()));
                names.extend(node_files::of(model, sources));
            }
            names.retain(|name| since.files.read(name).ok() != files.read(name).ok());
        }
        DifferingFiles { names, model, sources }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// Is the file with this `name` for the image of containers that no edit touches?
    pub(super) fn leave_alone(&self, name: &str, base: &PathBase) -> bool {
        let whole = |name: &str| path::join(&base.working_directory, name);
        let mut is_for_image = false;
        for deployment in &self.model.deployments {
            for process in &deployment.processes {
                if build_folder(process).is_some_and(|folder| path::is_below(&whole(name), &whole(folder))) {
                    if self.touch(deployment, process) {
                        return false;
                    }
                    is_for_image = true;
                }
            }
        }
        is_for_image
    }

    fn touch(&self, deployment: &Deployment, process: &Process) -> bool {
        let of_project = deployment.files.iter().chain(&deployment.env_files);
        let mut places = Vec::from_iter(of_project.map(|file| self.sources.name(*file)));
        places.extend(config_scope::of_process(self.sources, process));
        places.extend(process.mounts.iter().filter_map(|mount| mount.source_in_project()));
        places.extend(build_folder(process));

        // A `.env` that was deleted is not among today's files.
        self.names.contains(&path::child(&deployment.folder, ".env"))
            || self.names.iter().any(|name| places.iter().any(|place| path::is_below(name, place)))
    }
}

fn build_folder(process: &Process) -> Option<&str> {
    process.build.as_ref()?.folder.as_deref()
}
