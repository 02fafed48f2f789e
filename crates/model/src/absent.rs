//! Files that are referred to but missing.

use crate::deployment::Process;
use crate::table::ProcessRef;
use crate::tables::Model;
use knowledge::image;
use reading::hash::HashSet;

/// What is known about a missing file.
#[derive(Debug, Clone, Default)]
pub struct Absent {
    /// A `.gitignore` keeps it out of the repository.
    pub ignored: bool,
    /// A file next to it that is meant to be copied: `.env.example`.
    pub sample: Option<String>,
    /// The files belong to a repository: there is a `.gitignore` or `.git` above it.
    pub repository: bool,
    /// A script of the repository creates it.
    pub written: bool,
    /// The only file with the same name, in another folder.
    pub elsewhere: Option<String>,
    /// The folder above the project from which the same relative path leads to a file, and the right way to that file.
    pub seen_from: Option<(String, String)>,
    /// The path leaves the repository, so it depends on where that is checked out.
    pub is_outside: bool,
}

impl Model {
    /// The containers with mounts that have to do with Kafka, but are no nodes: clients, known programs, and those with Kafka's tools.
    pub fn programs(&self) -> impl Iterator<Item = (ProcessRef, &Process)> {
        let clients: HashSet<ProcessRef> = self.clients.iter().filter_map(|client| client.process).collect();
        let all = self.deployments.entries().flat_map(|(deployment, p)| {
            p.processes.iter().enumerate().map(move |(process, s)| (ProcessRef { deployment, process }, s))
        });
        all.filter(|(at, process)| !process.mounts.is_empty() && self.node_of(*at).is_none()).filter(
            move |(at, process)| {
                let has_tools = || {
                    process.image.as_ref().is_some_and(|name| image::recognise(name, &[]).family.is_kafka())
                };
                clients.contains(at) || self.neighbour_of(*at).is_some() || has_tools()
            },
        )
    }
}
