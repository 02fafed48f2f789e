//! Records how the containers that run a program use its size limit, and which clusters they connect to.

use super::LimitCollector;
use crate::clients::size_limits::clues::has_codec_variable;
use crate::clients::size_limits::cluster_client::ClusterClient;
use crate::clients::size_limits::mention::{LimitMention, MentionedSize};
use crate::clients::size_limits::programs::LimitedProgram;
use crate::clients::size_limits::spring::{SpringApplication, SpringRun};
use crate::shared::prelude::*;
use kraftlint_model::ClusterRef;
use kraftlint_model::clients::size_limits::LimitUse;

impl LimitCollector<'_> {
    /// Records a limit in a program's own files for the clusters that the program's containers connect to.
    pub(super) fn add_for_containers(&mut self, mention: &LimitMention, program: &LimitedProgram) {
        // A limit in a container's variable is not in the program's own files.
        if mention.process.is_some() {
            return;
        }
        match self.applications.get(path::parent(self.sources.name(program.file))) {
            Some(application) => self.add_for_spring_runs(application, mention, program),
            None => self.add_for_address_variables(mention, program),
        }
    }

    /// Records the limit for each cluster whose address the program gets from a container's variable.
    fn add_for_address_variables(&mut self, mention: &LimitMention, program: &LimitedProgram) {
        let Some(size) = &mention.size else { return };
        for container in self.programs.containers_setting_address(program) {
            if let Some(cluster_client) = self.programs.client_in(container)
                && let Some(cluster) =
                    self.targets.for_container(program.file, container, &cluster_client.clues)
            {
                self.add_for_connected_cluster(cluster, mention, program, size);
            }
        }
    }

    /// Records how each run with a known cluster uses the limit, and adds the limit to that cluster if the run loads it and keeps it.
    fn add_for_spring_runs(
        &mut self,
        application: &SpringApplication,
        mention: &LimitMention,
        program: &LimitedProgram,
    ) {
        for run in &application.runs {
            let Some(cluster) = self.cluster_for_run(application, run, program.file) else { continue };
            let Some(size) = self.record_use(application, run, cluster, mention) else { continue };
            if application.is_active_in_run(self.sources, run, mention.place) {
                self.add_for_connected_cluster(cluster, mention, program, &size);
            }
        }
    }

    /// Records how a Spring run uses the limit, and returns the size in that run unless the limit is replaced or unknown.
    fn record_use(
        &mut self,
        application: &SpringApplication,
        run: &SpringRun,
        cluster: ClusterRef,
        mention: &LimitMention,
    ) -> Option<MentionedSize> {
        let limit_use = application.limit_use(self.sources, run, mention.place);
        let resolved = application.resolve_placeholder(self.sources, run, mention.place);
        let size = resolved
            .and_then(|value| MentionedSize::parse(&mention.name, &value))
            .or_else(|| mention.size.clone());

        // A variable may replace the mention's default. If both values are on one line, `limit_use` wins over `Replaced`.
        let place_in_run = size.as_ref().map_or(mention.place, |size| size.written.span());
        self.collected.limits.add_use(self.sources, cluster, mention.value_place(), LimitUse::Replaced);
        self.collected.limits.add_use(self.sources, cluster, place_in_run, limit_use);

        if limit_use == LimitUse::Replaced { None } else { size }
    }

    /// Records whether a client with a limit in its code gets a codec from a variable of its container.
    pub(super) fn record_container_codec(
        &mut self,
        mention: &LimitMention,
        cluster_client: &ClusterClient<'_>,
    ) {
        let process = cluster_client.client.process.and_then(|container| self.model.process(container));
        let (Some(process), Some(cluster)) = (process, cluster_client.cluster) else { return };
        if by_name::is_source_code(self.sources.name(mention.place.file)) {
            let limit_use =
                if has_codec_variable(process) { LimitUse::Compressed } else { LimitUse::AsWritten };
            self.collected.limits.add_use(self.sources, cluster, mention.place, limit_use);
        }
    }

    /// Records the use of each limit that a Spring run gets from a variable or an option, since its codec may be set in its files.
    pub(crate) fn add_spring_launch_limits(&mut self) {
        for application in self.applications.values() {
            for run in &application.runs {
                if let Some((place, limit_use)) = application.launch_limit(run)
                    && let Some(cluster) = self.cluster_for_run(application, run, place.file)
                {
                    self.collected.limits.add_use(self.sources, cluster, place, limit_use);
                }
            }
        }
    }

    /// Returns the cluster that a Spring run connects to, if exactly one matches. `file` contains the limit.
    fn cluster_for_run(
        &mut self,
        application: &SpringApplication,
        run: &SpringRun,
        file: FileId,
    ) -> Option<ClusterRef> {
        let spring_clues = application.address_clues(run);
        let clues = match self.programs.client_in(run.container) {
            // The code may read the address from a variable that is not Spring's.
            Some(cluster_client) if !cluster_client.clues.brokers.is_empty() => &cluster_client.clues,
            _ => &spring_clues,
        };
        self.targets.for_container(file, run.container, clues)
    }
}
