//! What a rule says about itself on its page, besides its grades. A page writes `BlocksLink` as `blocks-link`.

/// What the findings of a rule do to their cluster, as long as they have the effect on its page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClusterHarm {
    None,
    /// Its nodes do not start.
    StopsNode,
    /// Compose rejects the file, so none of its services starts.
    StopsProject,
    /// The cluster only starts on hosts that already have the image.
    NoImage,
    /// Its nodes have the same id, so only one of them stays.
    Clash,
    /// Its nodes need the same port or directory, and the first to start gets it.
    Race,
    /// An operator refuses the whole cluster.
    Rejected,
    SplitsQuorum,
    NoLeader,
    /// Nodes only talk to those with the same cluster id.
    Divides,
    /// The voter lists and the links show what happens.
    BlocksLink,
    /// The same, for a voter that has no node.
    LacksNode,
    /// The same; if the links show nothing, its nodes reach no controller.
    CutsOff,
    /// Its nodes never get to any controller.
    KeepsOut,
    /// Controllers turn its node away for its protocol or its login, and all nodes that are set up alike.
    Refuses,
    /// What follows from it cannot be worked out.
    Unclear,
    NoReplication,
    UnreachableBroker,
    /// Some topics cannot be created or written. The finding says whether a cluster needs them.
    NoTopics,
}

impl ClusterHarm {
    /// Do the nodes start and join, on a host that can write a log at all?
    pub(crate) fn lets_nodes_run(self) -> bool {
        matches!(
            self,
            ClusterHarm::NoImage
                | ClusterHarm::NoReplication
                | ClusterHarm::UnreachableBroker
                | ClusterHarm::NoTopics
        )
    }
}

/// What to do first if the cluster has data; `base/advice/existing_data.rs` has the words.
#[derive(Debug, Clone, Copy)]
pub(crate) enum DataPrecaution {
    None,
    KeepNodeId,
    SharedNodeId,
    KeepVoters,
    KeepIdsAndVoters,
    KeepQuorum,
    KeepClusterId,
    SaveTopics,
    LeaveToOwner,
    CopyData,
    MayMove,
    Reassign,
    CheckSegments,
    CheckFile,
    Migrate,
    /// The advice makes a value count that does not count today, so it depends on the key.
    ByKey,
    ByKeyUnlessHint,
    /// The advice removes a value, which may be the higher retention.
    IfRetention,
}

/// What a rule is about, where other parts of the program need to know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RuleTopic {
    /// It only matters if the cluster is to outlast the loss of a node, or to run for long.
    Durability,
    /// A client, or another program beside Kafka.
    Neighbour,
    /// A setting that has no effect.
    IgnoredSetting,
    /// A setting that a later release will drop.
    Deprecation,
    /// A release that an operator refuses.
    UnsupportedRelease,
    /// A size limit that does not fit another one, but rejects no message.
    MessageSize,
}

/// What is wrong about an outlier.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OutlierMistake {
    Id,
    Voters,
    BootstrapServers,
    /// In `controller.listener.names`.
    ControllerName,
    InterBrokerName,
    /// A wrong or missing name in the listeners, the advertised ones or the protocol map.
    ListenerName,
    ListenerHost,
    ListenerPort,
    AdvertisedHost,
    AdvertisedPort,
}

/// One of the checks that every cluster gets an answer to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum FoundingCheck {
    /// No two nodes share an id.
    NodeIds,
    /// All nodes list the same voters.
    Voters,
    /// All nodes have the same cluster id.
    ClusterId,
    /// The port at which nodes look for a controller leads to one.
    ControllerPort,
    /// Brokers and topics accept what producers may send.
    MessageSizes,
    /// The controller listener is not the inter-broker listener.
    ControllerListener,
}

impl FoundingCheck {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            FoundingCheck::NodeIds => "node-ids",
            FoundingCheck::Voters => "voters",
            FoundingCheck::ClusterId => "cluster-id",
            FoundingCheck::ControllerPort => "controller-port",
            FoundingCheck::MessageSizes => "message-sizes",
            FoundingCheck::ControllerListener => "controller-listener",
        }
    }

    /// What people call it.
    pub fn title(self) -> String {
        self.name().replace('-', " ")
    }
}
