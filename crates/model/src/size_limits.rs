//! Size limits that were found by their names, outside the settings of a cluster's clients, topics and brokers.

use crate::table::ClusterRef;
use crate::unread::LooseLimit;
use reading::hash::{HashMap, HashSet};
use reading::source::Span;
use reading::text::Text;

/// All of them.
#[derive(Debug, Default)]
pub struct SizeLimits {
    /// The producers that probably write to each cluster. Each has a guess at its value.
    pub producers: HashMap<ClusterRef, Vec<LikelyProducer>>,
    /// The other limits near each cluster.
    pub nearby: HashMap<ClusterRef, NearbyLimits>,
    /// The values of clients that are not plain numbers, but whose number is among these limits.
    pub worked_out: HashSet<Span>,
}

/// A program with a limit for the messages that it sends.
#[derive(Debug)]
pub struct LikelyProducer {
    /// Its service or its file.
    pub name: String,
    /// What it calls the limit.
    pub key: String,
    /// The limit as it is written, such as `10 << 20`.
    pub value: Text,
    /// The same in bytes.
    pub bytes: i64,
    /// It compresses its records.
    pub compresses: bool,
    /// The topics that it names.
    pub topics: Vec<Text>,
}

/// The extremes of the limits that may or may not apply to a cluster. An unknown one may be any extreme.
#[derive(Debug, Default, Clone, Copy)]
pub struct NearbyLimits {
    /// The highest that may be a producer's.
    pub most_sent: Option<LooseLimit>,
    /// At least one of those is a producer's.
    pub has_producer: bool,
    /// The lowest that may be a topic's or a broker's.
    pub least_accepted: Option<LooseLimit>,
    /// The highest that is a topic's or a broker's.
    pub most_accepted: Option<LooseLimit>,
    /// The first that a producer's library does not have.
    pub foreign: Option<ForeignKey>,
}

/// A limit under a name that the producer's library does not have.
#[derive(Debug, Clone, Copy)]
pub struct ForeignKey {
    /// The name.
    pub place: Span,
    /// The library, for messages.
    pub library: &'static str,
    /// What to write instead, as a sentence.
    pub advice: &'static str,
}

impl NearbyLimits {
    /// Keeps the extremes of both.
    pub fn merge(&mut self, other: NearbyLimits) {
        let highest = |both: [Option<LooseLimit>; 2]| {
            both.into_iter().flatten().max_by_key(|limit| limit.bytes.unwrap_or(i64::MAX))
        };
        self.most_sent = highest([other.most_sent, self.most_sent]);
        self.most_accepted = highest([other.most_accepted, self.most_accepted]);
        self.has_producer |= other.has_producer;
        self.foreign = self.foreign.or(other.foreign);

        let both = [self.least_accepted, other.least_accepted];
        self.least_accepted = both.into_iter().flatten().min_by_key(|limit| limit.bytes);
    }
}
