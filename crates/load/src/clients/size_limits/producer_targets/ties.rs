//! Evaluates how closely a program is tied to one cluster, regardless of any other clusters.

use super::addresses::AddressEvidence;
use super::{ClusterCandidate, ProducerTargets};
use crate::clients::size_limits::programs::LimitedProgram;
use crate::shared::prelude::*;
use kraftlint_model::ClusterRef;
use kraftlint_model::clients::size_limits::ProducerDoubt;

/// What the files say about whether a program writes to a cluster.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum ClusterTie {
    /// The program is a client of the cluster, is deployed with it, or has its address and shares its folder.
    Close,
    /// Nothing speaks against the cluster.
    Possible,
    /// The program probably does not write to the cluster, for this reason.
    Separate(ProducerDoubt),
}

impl ProducerTargets<'_> {
    /// Returns how closely the program is tied to the candidate's cluster.
    pub(super) fn tie(&mut self, program: &LimitedProgram, candidate: ClusterCandidate) -> ClusterTie {
        let ClusterCandidate { cluster, evidence } = candidate;
        let is_named = evidence == AddressEvidence::Named;
        match program.unused_reason {
            // Naming a broker outweighs being in a folder for tests.
            Some(ProducerDoubt::TestCode) if is_named => return ClusterTie::Possible,
            Some(reason) => return ClusterTie::Separate(reason),
            None if evidence == AddressEvidence::Against => {
                return ClusterTie::Separate(ProducerDoubt::OtherAddress);
            }
            None => {}
        }

        let is_client = program.client_clusters.contains(&cluster);
        let deployed_clusters = self.clusters_deployed_with(program);
        let is_deployed_together =
            program.is_deployment_specific && (is_client || deployed_clusters.contains(&cluster));
        // A stage may replace an address that it only inherits.
        let is_address_final = self.profile_or_stage(program).is_none() || program.has_address_near_limit();
        let names_its_only_cluster = program.client_clusters == [cluster] && is_named && is_address_final;
        let is_proven = is_deployed_together || names_its_only_cluster;
        if !is_proven && let Some(reason) = self.separation_reason(program, candidate) {
            return ClusterTie::Separate(reason);
        }

        // On `localhost`, each profile may have a broker of its own.
        let has_address = is_named || (evidence == AddressEvidence::LocalPort && program.profile.is_none());
        let is_only_cluster_in_deployment =
            is_deployed_together && deployed_clusters.len() == program.deployments.len();
        if is_client
            || is_only_cluster_in_deployment
            || (has_address && self.is_in_or_above_program_folder(program, cluster))
        {
            ClusterTie::Close
        } else {
            ClusterTie::Possible
        }
    }

    /// Returns `true` if the cluster is defined in the program's folder or above it, ignoring folders such as `deploy` and `scripts`.
    fn is_in_or_above_program_folder(&self, program: &LimitedProgram, cluster: ClusterRef) -> bool {
        let Some(mut folder) = self.topology.files(cluster).next().map(path::parent) else { return false };
        if by_name::is_scripts_folder(folder) {
            folder = path::parent(folder);
        }
        let cluster_folder = by_name::application_root(folder);
        let program_folder = path::parent(self.sources.name(program.file));
        path::common_folder(cluster_folder, program_folder).len() == cluster_folder.len()
    }

    /// Returns a reason if the program seems to be for a different stage, platform or module than the cluster.
    fn separation_reason(
        &mut self,
        program: &LimitedProgram,
        candidate: ClusterCandidate,
    ) -> Option<ProducerDoubt> {
        let ClusterCandidate { cluster, evidence } = candidate;
        let program_file = self.sources.name(program.file);
        let cluster_file = self.topology.files(cluster).next()?;
        if program_file == cluster_file {
            return None;
        }

        // Only the parts in which the paths differ can name different stages.
        let common_length = path::common_folder(path::parent(program_file), path::parent(cluster_file)).len();
        let stage_in_path = |file: &str| by_name::stage_in_path(file.get(common_length..).unwrap_or(file));
        let program_stage =
            stage_in_path(program_file).or(program.profile.clone().filter(|name| by_name::is_stage(name)));
        let cluster_stage = self.topology.files(cluster).find_map(stage_in_path);
        if program_stage.is_some() && cluster_stage.is_some() && program_stage != cluster_stage {
            return Some(ProducerDoubt::OtherStage);
        }

        // A program that Kustomize deploys runs in Kubernetes, and no address links it to this Compose cluster.
        if evidence == AddressEvidence::Possible
            && self.topology.runs_in_compose(cluster)
            && self.is_in_kustomization(program_file, common_length)
        {
            return Some(ProducerDoubt::OtherPlatform);
        }

        // A profile does not separate the program from a cluster that its address still leads to.
        let profile = match program.profile.as_deref() {
            Some(name) if is_address_valid_in_profile(name, evidence) => None,
            profile => profile.or(program_stage.as_deref()),
        };
        // A `compose.prod.yml` in or above the program's folder belongs with the profile `prod`.
        let is_cluster_above = path::parent(cluster_file).len() == common_length;
        if is_cluster_above && profile.is_some_and(|name| self.topology.is_named_after(cluster, name)) {
            return None;
        }

        if self.is_test_cluster(cluster, cluster_file) {
            return Some(ProducerDoubt::OtherModule);
        }
        // The program's addresses are already reflected in `evidence`.
        let no_servers = std::iter::empty();
        let program_folder = path::parent(program_file);
        if !self.unproven.is_guess(self.topology.clusters.get(cluster)?, program_folder, profile, no_servers)
        {
            return None;
        }
        Some(if profile.is_some() { ProducerDoubt::OtherStage } else { ProducerDoubt::OtherModule })
    }

    /// Returns `true` if a folder above `file` has a `kustomization.yaml`, ignoring the folders in the first `common_length` bytes.
    fn is_in_kustomization(&self, file: &str, common_length: usize) -> bool {
        let mut folders = path::folders_above(file).take_while(|folder| folder.len() > common_length);
        folders.any(|folder| self.files.kind(&path::child(folder, "kustomization.yaml")) == Kind::File)
    }

    /// Returns `true` if the cluster has a test overlay on top of `base_file`, or only runs in CI workflows.
    fn is_test_cluster(&self, cluster: ClusterRef, base_file: &str) -> bool {
        let has_test_overlay = self
            .topology
            .files(cluster)
            .any(|file| file != base_file && by_name::is_test_file(path::file_name(file)));
        has_test_overlay || self.topology.nodes(cluster).all(|node| self.model.is_in_workflow(node))
    }
}

/// Returns `true` if an address with this `evidence` still leads to the cluster in `profile`. In `staging`, `localhost` is another machine.
fn is_address_valid_in_profile(profile: &str, evidence: AddressEvidence) -> bool {
    // A negated profile, such as `!local`, does not say where the program runs.
    if profile.starts_with('!') {
        return false;
    }
    let names_environment = |word: &str| {
        by_name::is_stage(word) || by_name::is_non_compose_environment(word) || by_name::is_for_tests(word)
    };
    match evidence {
        AddressEvidence::Named => true,
        AddressEvidence::LocalPort => !profile.split(['-', '_', ',', ' ']).any(names_environment),
        AddressEvidence::Possible | AddressEvidence::Against => false,
    }
}
