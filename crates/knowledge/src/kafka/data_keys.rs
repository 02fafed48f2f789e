//! The keys that decide what happens to a node's existing data.

/// The aspect of a node's data that a key controls.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DataAtStake {
    /// Where the data is.
    Directory,
    /// When the data is deleted.
    Retention,
    /// Which node and cluster the data belongs to.
    Identity,
    /// Which controllers hold the cluster's metadata.
    Voters,
    /// Whether an out-of-sync replica may become the leader.
    Election,
}

/// Returns the aspect of a node's data that `key` controls, if any.
pub fn data_at_stake(key: &str) -> Option<DataAtStake> {
    // For example, `log.retention.ms` or `log.retention.bytes`.
    let is_retention_limit = key.rsplit('.').nth(1) == Some("retention");
    match key {
        "log.dir" | "log.dirs" | "metadata.log.dir" => Some(DataAtStake::Directory),
        "node.id" | "broker.id" | "cluster.id" => Some(DataAtStake::Identity),
        "controller.quorum.voters" => Some(DataAtStake::Voters),
        "unclean.leader.election.enable" => Some(DataAtStake::Election),
        _ if is_retention_limit || key.ends_with("cleanup.policy") => Some(DataAtStake::Retention),
        _ => None,
    }
}
