//! The files that may define a Kafka node, and the verdict on whether each of them is in use.

use std::ops::Range;

use super::suspicion::PathSuspicion;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::files::selection::ContradictingCopy;
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_reading::budget::{Budget, over_limit_gap};

/// The number of budget steps that one comparison of two files costs.
const COMPARISON_COST: usize = 20;

/// Whether a file with server settings is in use, and how it relates to the other files.
pub(super) enum FileVerdict {
    /// The file is in use. Every file starts with this verdict.
    Runs,
    /// The file looks like a sample or a copy, but its cluster needs it.
    Needed {
        /// The rest of a sentence that starts with the node's name: `is named like a backup, but has its own node id`.
        reason: &'static str,
        is_assumed: bool,
    },
    /// The file repeats the node id of another file, but is assumed to be meant for a voter that has no file.
    ForMissingVoter,
    /// The file is an alternative to another file or to a container.
    Variant {
        /// The name of the file or container that this file would replace.
        main: String,
        /// The label of the variants that run together, such as `ssl`.
        group: String,
    },
    /// The file repeats the settings of a container, and is set aside.
    ContainerCopy { description: String, contradictions: Vec<ContradictingCopy> },
    /// The file may be unused. If it runs, its node is in the cluster of this container.
    InClusterOf(ProcessRef),
    /// The file may be unused. With other such files, it describes a cluster of containers a second time.
    InSecondCluster,
    /// The file may be unused, and has only some of the settings of its node.
    Excerpt,
    /// The file is not checked as a node.
    SetAside {
        /// What the file seems to be: `a backup of host1/server.properties`.
        description: String,
        /// Whether somebody may still run the file, in which case a hint says that it was not checked.
        is_guess: bool,
    },
}

/// A property file or a Compose file that has the settings of a Kafka server.
pub(super) struct ServerFile {
    pub(super) file: FileId,
    pub(super) path: String,
    /// The file's first controller, or else its first node, without the changes that images and scripts make.
    pub(super) node: Node,
    /// The remaining nodes of a Compose file.
    pub(super) other_nodes: Vec<Node>,
    pub(super) is_compose: bool,
    pub(super) suspicion: Option<PathSuspicion>,
    /// Whether the user has named the file, on the command line or in a `[[cluster]]`.
    pub(super) is_declared: bool,
    /// The scripts and systemd units that start or format a node with the file.
    pub(super) used_by: Vec<FileId>,
    pub(super) verdict: FileVerdict,
}

impl ServerFile {
    pub(super) fn folder(&self) -> &str {
        path::parent(&self.path)
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        std::iter::once(&self.node).chain(&self.other_nodes)
    }

    /// Returns `true` if the current verdict treats the file as an ordinary member of its cluster.
    pub(super) fn runs(&self) -> bool {
        matches!(
            self.verdict,
            FileVerdict::Runs
                | FileVerdict::Needed { .. }
                | FileVerdict::ForMissingVoter
                | FileVerdict::Excerpt
        )
    }

    pub(super) fn is_named_like_copy(&self) -> bool {
        matches!(self.suspicion, Some(PathSuspicion::Copy(_)))
    }

    /// Returns `true` if the user has named the file, or a script or systemd unit uses it.
    pub(super) fn is_known_to_run(&self) -> bool {
        self.is_declared || !self.used_by.is_empty()
    }

    /// Returns `true` if the user has named the file, or it [has a sign of use](Self::has_sign_of_use).
    pub(super) fn is_declared_or_used(&self, reader: &Reader<'_>) -> bool {
        self.is_declared || self.has_sign_of_use(reader)
    }

    /// Returns `true` if a script uses the file, an unresolved mount may refer to it, or a `[[cluster]]` covers it.
    pub(super) fn has_sign_of_use(&self, reader: &Reader<'_>) -> bool {
        let mut cluster_paths = reader.options.clusters.iter().flat_map(|cluster| &cluster.paths);
        !self.used_by.is_empty()
            || reader.assumed.perhaps_mounted.contains(&self.path)
            || cluster_paths.any(|folder| path::is_below(&self.path, folder))
    }

    /// Returns `true` if the file's path names a stage, such as `prod`, below the folder that it shares with `container`.
    pub(super) fn is_for_other_stage_than(&self, container: &Node) -> bool {
        let relative_path = self.path.strip_prefix(path::common_folder(self.folder(), &container.folder));
        relative_path.and_then(by_name::stage_in_path).is_some()
    }

    /// Returns `true` if any node of this file has the id of `other.node`. Two missing ids count as equal.
    pub(super) fn has_id_of(&self, other: &ServerFile) -> bool {
        self.nodes().any(|node| node.id() == other.node.id())
    }

    /// Returns `true` if a controller in the file has the voter's id, or its address if the voter has no id.
    pub(super) fn defines_voter(&self, voter: &ControllerAddress<'_>) -> bool {
        let mut controllers = self.nodes().filter(|node| node.is_meant_as_controller());
        match voter.id {
            Some(id) => controllers.any(|node| node.id() == Some(id)),
            None => controllers.any(|node| listens_at(node, voter)),
        }
    }
}

/// Returns `true` if the node's listeners have the voter's host and port. `localhost` matches any host, and unknown ports match too.
pub(super) fn listens_at(node: &Node, voter: &ControllerAddress<'_>) -> bool {
    let has_host =
        voter.host == "localhost" || same_node::listener_hosts(node).any(|host| host == voter.host);
    has_host && same_node::listener_ports(node).is_none_or(|ports| ports.contains(&voter.port))
}

/// Returns the voters of `node` that none of the `files` defines.
pub(super) fn missing_voters<'n>(node: &'n Node, files: &[&ServerFile]) -> Vec<ControllerAddress<'n>> {
    let mut voters = node.quorum_addresses().unwrap_or_default();
    voters.retain(|voter| !files.iter().any(|file| file.defines_voter(voter)));
    voters
}

/// Returns `true` if the `files` include at least as many controllers as one of them lists voters.
pub(super) fn have_all_controllers(files: &[&ServerFile]) -> bool {
    let controllers = files.iter().filter(|file| file.node.is_meant_as_controller()).count();
    files.iter().filter_map(|file| file.node.quorum_addresses()).any(|voters| voters.len() <= controllers)
}

/// All server files, with a budget that limits how often they are compared with each other.
pub(super) struct ServerFiles {
    /// The files, sorted by path.
    pub(super) all: Vec<ServerFile>,
    budget: Budget,
    /// A gap for each time that the budget ran out while a file was being compared.
    pub(super) budget_gaps: Vec<InputGap>,
}

impl ServerFiles {
    /// Creates the collection from files that are sorted by path.
    pub(super) fn new(all: Vec<ServerFile>) -> ServerFiles {
        ServerFiles { all, budget: Budget::default(), budget_gaps: Vec::new() }
    }

    pub(super) fn find_by_path(&self, path: &str) -> Option<&ServerFile> {
        self.all.get(self.all.binary_search_by(|server| server.path.as_str().cmp(path)).ok()?)
    }

    /// Returns the indices in `all` of the files in `folder` and its subfolders.
    pub(super) fn indices_below(&self, folder: &str) -> Range<usize> {
        let prefix =
            if folder.is_empty() || folder.ends_with('/') { folder.to_owned() } else { format!("{folder}/") };
        let start = self.all.partition_point(|server| server.path < prefix);
        start..self.all.partition_point(|server| server.path < prefix || server.path.starts_with(&prefix))
    }

    /// Iterates over the files in `folder` and its subfolders. Each file [costs one comparison](Self::charge_comparison).
    pub(super) fn files_below(&self, folder: &str) -> impl Iterator<Item = &ServerFile> {
        let files = self.all.get(self.indices_below(folder)).unwrap_or_default();
        files.iter().take_while(|_| self.charge_comparison())
    }

    /// Charges the budget for one comparison, and returns `false` if the budget has run out.
    ///
    /// Only call this from a callback of [`Self::assign_verdicts`], which reports an exhausted budget.
    pub(super) fn charge_comparison(&self) -> bool {
        self.budget.spend_steps(COMPARISON_COST)
    }

    /// Gives each file the verdict that `decide` returns for it, if any. Each call sees the verdicts of the earlier calls.
    pub(super) fn assign_verdicts(
        &mut self,
        decide: impl Fn(&ServerFiles, &ServerFile) -> Option<FileVerdict>,
    ) {
        for index in 0..self.all.len() {
            let outcome = self.budget.run_part(|| decide(self, self.all.get(index)?));
            match (outcome, self.all.get_mut(index)) {
                (Ok((Some(verdict), _)), Some(server)) => server.verdict = verdict,
                (Err(limit), Some(server)) => {
                    let message = "this file was not compared with the others to see whether it is in use";
                    self.budget_gaps.push(over_limit_gap(limit, server.node.anchor, message));
                }
                _ => {}
            }
        }
    }
}
