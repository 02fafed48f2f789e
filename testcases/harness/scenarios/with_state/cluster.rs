//! Three nodes with both roles and one broker, in `before/` and `after/`, and their `state/`.

use std::collections::BTreeMap;
use std::path::PathBuf;

use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran};

pub(super) const ID: &str = "Mx4tG0nVQ7e2rWb9ZyHcuA";
pub(super) const OTHER_ID: &str = "8vXq1nJpTgKc5dZrWm0bYQ";
pub(super) const VOTERS: &str = "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093";
const DEFAULTS: &str = "Default configs for brokers in the cluster are:\n";

const TOPICS: &str = "\
Topic: __consumer_offsets\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: __consumer_offsets\tPartition: 0\tLeader: 3\tReplicas: 3,2,1\tIsr: 3,2,1
Topic: invoices\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: a.list=x,y,min.insync.replicas=2
\tTopic: invoices\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: N/A\tLastKnownElr: N/A
\tTopic: invoices\tPartition: 1\tLeader: 2\tReplicas: 2,3,4\tIsr: 2,3,4\tElr: \tLastKnownElr: \n";

const FEATURES: &str = "\
Feature: group.version     SupportedMaxVersion: 1        FinalizedVersionLevel: 0        Epoch: 7
Feature: metadata.version  SupportedMaxVersion: 4.1-IV1  FinalizedVersionLevel: 3.9-IV0  Epoch: 7\n";

/// The text of each file by its path. A `place` stands for all paths that start with it; `files` is both
/// revisions.
pub(super) struct Cluster(pub(super) BTreeMap<String, String>);

impl Cluster {
    pub(super) fn healthy() -> Cluster {
        let (mut files, mut brokers) = (BTreeMap::new(), String::new());
        for id in 1..=4 {
            for revision in ["before", "after"] {
                files.insert(format!("{revision}/k{id}/server.properties"), settings(id));
                files.insert(format!("{revision}/k{id}/start.sh"), start());
            }
            brokers += &heading(id);
            brokers.extend(settings(id).lines().map(|line| entry("STATIC_BROKER", line)));
        }

        let quorum =
            format!("ClusterId:  {ID}\nLeaderId:  1\nCurrentVoters:  [1,2,3]\nCurrentObservers:  [4]\n");
        files.insert("state/quorum.txt".to_owned(), quorum);
        files.insert("state/brokers.txt".to_owned(), brokers + DEFAULTS);
        files.insert("state/topics.txt".to_owned(), TOPICS.to_owned());
        files.insert("state/features.txt".to_owned(), FEATURES.to_owned());
        Cluster(files)
    }

    pub(super) fn replace(mut self, place: &str, old: &str, new: &str) -> Cluster {
        let mut is_found = false;
        for (_, text) in self.0.iter_mut().filter(|(path, _)| is_at(path, place)) {
            is_found |= text.contains(old);
            *text = text.replace(old, new);
        }
        assert!(is_found, "{place} has no {old:?}");
        self
    }

    pub(super) fn remove(mut self, place: &str) -> Cluster {
        self.0.retain(|path, _| !is_at(path, place));
        self
    }

    pub(super) fn file(mut self, path: &str, text: &str) -> Cluster {
        self.0.insert(path.to_owned(), text.to_owned());
        self
    }

    /// Adds a line to property files.
    pub(super) fn set(self, place: &str, setting: &str) -> Cluster {
        self.replace(place, "node.id=", &format!("{setting}\nnode.id="))
    }

    /// Adds an entry for broker 2 to the state.
    pub(super) fn runs_with(self, source: &str, setting: &str) -> Cluster {
        self.replace("state", &heading(3), &(entry(source, setting) + &heading(3)))
    }

    pub(super) fn dynamic(self, setting: &str) -> Cluster {
        self.replace("state", DEFAULTS, &(DEFAULTS.to_owned() + &entry("DYNAMIC_DEFAULT_BROKER", setting)))
    }

    pub(super) fn write(&self, test: &str) -> PathBuf {
        let folder = empty(&format!("with-state-{}", test.replace(' ', "-")));
        for (path, text) in &self.0 {
            run::write(&folder, path, text);
        }
        folder
    }

    pub(super) fn run(&self, test: &str, command: &str) -> Ran {
        run::run(&self.write(test), &Vec::from_iter(command.split(' ')))
    }
}

fn is_at(path: &str, place: &str) -> bool {
    path.starts_with(place) || (place == "files" && !path.starts_with("state"))
}

fn settings(id: u8) -> String {
    let (role, listener) = if id <= 3 { (",controller", ",CONTROLLER://:9093") } else { ("", "") };
    format!(
        "process.roles=broker{role}\nnode.id={id}\n{VOTERS}\ncontroller.listener.names=CONTROLLER\n\
         listeners=PLAINTEXT://k{id}:9092{listener}\nlog.dirs=/data/k{id}\ndefault.replication.factor=3\n\
         min.insync.replicas=2\n"
    )
}

fn start() -> String {
    format!(
        "#!/bin/sh\n/opt/kafka_2.13-4.1.0/bin/kafka-storage.sh format -g -t {ID} -c server.properties\n\
         exec /opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh server.properties\n"
    )
}

fn heading(id: u8) -> String {
    format!("All configs for broker {id} are:\n")
}

fn entry(source: &str, setting: &str) -> String {
    format!("  {setting} sensitive={} synonyms={{{source}_CONFIG:{setting}}}\n", setting.ends_with("=null"))
}
