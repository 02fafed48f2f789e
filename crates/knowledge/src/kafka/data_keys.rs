//! The keys that decide what becomes of the data that a node already has.

/// What a key decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DataAtStake {
    /// Where the data is.
    Directory,
    /// When it is deleted.
    Retention,
    /// Whose it is.
    Identity,
    /// Which controllers decide what exists.
    Voters,
    /// Whether a replica that lacks some of it may lead.
    Election,
}

/// What `key` decides, if it is one of them.
pub fn stake(key: &str) -> Option<DataAtStake> {
    let is_limit = key.rsplit('.').nth(1) == Some("retention");
    match key {
        "log.dir" | "log.dirs" | "metadata.log.dir" => Some(DataAtStake::Directory),
        "node.id" | "broker.id" | "cluster.id" => Some(DataAtStake::Identity),
        "controller.quorum.voters" => Some(DataAtStake::Voters),
        "unclean.leader.election.enable" => Some(DataAtStake::Election),
        _ if is_limit || key.ends_with("cleanup.policy") => Some(DataAtStake::Retention),
        _ => None,
    }
}
