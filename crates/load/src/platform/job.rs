//! Describes a CI job as a Compose project. GitHub Actions and GitLab CI both put the service containers of a job on one network.

use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_reading::compose::{ComposeNetwork, ComposeProject, ComposeService, NetworkAttachment};

/// The name of the network that the containers of a job share.
const NETWORK: &str = "job";

/// A GitHub workflow or a GitLab pipeline.
pub(super) struct WorkflowFile<'w, 'r> {
    pub(super) reader: &'w Reader<'r>,
    pub(super) tree: &'w YamlTree,
    pub(super) file: FileId,
    pub(super) path: &'w str,
}

impl WorkflowFile<'_, '_> {
    /// Returns the project of a job in this file, or `None` if none of its `services` runs Kafka.
    pub(super) fn job_project(
        &self,
        job_name: &str,
        services: Vec<ComposeService>,
    ) -> Option<ComposeProject> {
        let kafka = self.find_kafka(&services)?;
        let network = ComposeNetwork {
            name: Text::decoded(NETWORK, kafka.name.span()),
            is_shared: false,
            fixed_name: None,
            // The runner creates a bridge network, which published ports reach.
            maps_ports: Some(true),
            is_overlay: false,
            subnets: Vec::new(),
        };
        Some(ComposeProject {
            folder: path::parent(self.path).to_owned(),
            // This folder does not exist. Nodes are named after their start folder, so `ci.yml/test` and `ci.yml/e2e` keep the nodes
            // of two jobs in one file apart.
            start_folder: Some(path::join(self.path, job_name)),
            files: vec![self.file],
            services,
            networks: vec![network],
            ..ComposeProject::default()
        })
    }

    /// Returns the first of `services` that has a Kafka image.
    pub(super) fn find_kafka<'s>(&self, services: &'s [ComposeService]) -> Option<&'s ComposeService> {
        let is_kafka =
            |image: &Text| image::identify(image, self.reader.options_of_file(self.file).images).is_kafka();
        services.iter().find(|service| service.image.as_ref().is_some_and(is_kafka))
    }
}

/// Returns the attachment of a container to the network of its job.
pub(super) fn job_network(aliases: Vec<Text>) -> NetworkAttachment {
    NetworkAttachment { name: NETWORK.to_owned(), aliases, address: None }
}
