//! Relates a size limit in a program's own files to the containers that run the program.

use std::rc::Rc;

use super::{LimitedProgram, LimitedPrograms};
use crate::clients::size_limits::clues::has_codec_variable;
use crate::clients::size_limits::spring::profiles_of_container;
use crate::shared::prelude::*;

impl LimitedPrograms<'_> {
    /// Links the program to the containers that are built from the file at `path` and use the program's limit.
    ///
    /// Sets the program's deployments and container clues, and its clusters if it has none yet. Marks it as compressing if it is code and
    /// all containers built from it have a codec, and as deployment-specific if containers activate its profile.
    pub(super) fn add_containers(&self, program: &mut LimitedProgram, path: &str) {
        let mut containers = self.builds.building_file(path);
        // Code may take its codec from a variable.
        let has_codec =
            |container: &ProcessRef| self.model.process(*container).is_some_and(has_codec_variable);
        program.compresses |=
            by_name::is_source_code(path) && !containers.is_empty() && containers.iter().all(has_codec);

        containers.retain(|container| {
            !program.overriding_profiles.iter().any(|profile| self.has_profile(*container, profile))
        });
        // If the containers choose profiles, a profile's limit applies in those that activate it. Otherwise, it applies in the
        // containers that are known clients.
        if let Some(profile) = &program.profile
            && containers.iter().any(|container| !self.active_profiles(*container).is_empty())
        {
            containers.retain(|container| self.has_profile(*container, profile));
            program.is_deployment_specific = !containers.is_empty();
        } else {
            containers.retain(|container| self.clients_by_container.contains_key(container));
        }
        // One container represents all those in its deployment.
        containers.dedup_by_key(|container| container.deployment);

        let cluster_clients =
            Vec::from_iter(containers.iter().filter_map(|container| self.client_in(*container)));
        if program.client_clusters.is_empty() {
            program.client_clusters =
                distinct(cluster_clients.iter().filter_map(|cluster_client| cluster_client.cluster));
        }
        program.container_clues =
            cluster_clients.iter().map(|cluster_client| Rc::clone(&cluster_client.clues)).collect();
        program.deployments = containers.iter().map(|container| container.deployment).collect();
    }

    /// Returns the Spring profiles that the container's variables activate.
    fn active_profiles(&self, container: ProcessRef) -> Vec<&str> {
        self.model.process(container).map(profiles_of_container).unwrap_or_default()
    }

    fn has_profile(&self, container: ProcessRef, profile: &str) -> bool {
        self.active_profiles(container).contains(&profile)
    }

    /// Returns the containers that run the program and give it the brokers' address in a variable, whatever its own files say.
    ///
    /// Returns no containers for a limit that may be unused, or that only applies in some deployments, profiles or stages.
    pub(crate) fn containers_setting_address(&self, program: &LimitedProgram) -> Vec<ProcessRef> {
        let path = self.reader.sources.name(program.file);
        let is_for_stage =
            program.profile.is_some() || by_name::stage_in_path(path::file_name(path)).is_some();
        if program.is_deployment_specific || program.unused_reason.is_some() || is_for_stage {
            return Vec::new();
        }

        let mut containers = self.builds.running_file(path).to_vec();
        containers.retain(|container| {
            self.builds.is_built_from_module(*container, path)
                && self.reads_address_variable(program, *container)
        });
        containers
    }

    /// Returns `true` if the program is likely to read a variable in which the container has the brokers' address.
    fn reads_address_variable(&self, program: &LimitedProgram, container: ProcessRef) -> bool {
        let (Some(cluster_client), Some(process)) =
            (self.client_in(container), self.model.process(container))
        else {
            return false;
        };
        let path = self.reader.sources.name(program.file);
        let is_code_without_address =
            by_name::is_source_code(path) && program.own_clues.iter().all(|clues| clues.brokers.is_empty());
        // Spring and .NET bind variables to the keys in their files, so the file need not name the variable.
        let may_read_any_variable = is_code_without_address
            || starts_with_any(path::file_name(path), &["application", "appsettings"]);

        let mut names = cluster_client.client.bootstrap.iter().map(|(name, _)| name.as_str());
        names.any(|name| {
            process.variable(name).is_some()
                && (may_read_any_variable || self.reader.code(program.file).as_str().contains(name))
        })
    }
}
