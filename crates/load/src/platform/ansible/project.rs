//! The playbooks of a repository by purpose, and the choice of those that belong to an inventory.

use crate::shared::prelude::*;

/// The playbooks and firewall scripts of a repository, or of one of several Ansible projects in it.
pub(super) struct AnsibleProject<'p> {
    /// Every playbook, including those that others import.
    pub(super) all_playbooks: Vec<&'p str>,
    /// The entry points that may set up a node.
    pub(super) node_playbooks: Vec<&'p str>,
    /// The entry points that only set up clients, topics or a firewall.
    pub(super) other_playbooks: Vec<&'p str>,
    /// The first firewall command of each script that has one.
    pub(super) firewall_scripts: Vec<Span>,
}

impl<'p> AnsibleProject<'p> {
    /// Returns the project of an inventory: the playbooks that share the longest path with it, and the scripts that are at least as near.
    pub(super) fn nearest_to(&self, inventory_file: &str, sources: &Sources) -> AnsibleProject<'p> {
        let shared_length = |file: &str| path::common_folder(path::parent(file), inventory_file).len();
        // Without any playbook, all scripts belong to the project.
        let longest = self.all_playbooks.iter().map(|playbook| shared_length(playbook)).max().unwrap_or(0);
        let nearest = |playbooks: &[&'p str]| {
            Vec::from_iter(playbooks.iter().copied().filter(|playbook| shared_length(playbook) == longest))
        };
        let scripts = self.firewall_scripts.iter().copied();

        AnsibleProject {
            all_playbooks: nearest(&self.all_playbooks),
            node_playbooks: nearest(&self.node_playbooks),
            other_playbooks: nearest(&self.other_playbooks),
            firewall_scripts: scripts
                .filter(|script| shared_length(sources.name(script.file)) >= longest)
                .collect(),
        }
    }
}
