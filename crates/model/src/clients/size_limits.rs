//! Size limits that were found by their names, outside the settings of a cluster's clients, topics and brokers.

use crate::table::ClusterRef;
use crate::uncertainty::unread::LooseLimit;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// All of them.
#[derive(Debug, Default)]
pub struct NamedSizeLimits {
    /// The producers that may write to each cluster.
    pub producers: HashMap<ClusterRef, Vec<LikelyProducer>>,
    /// For a cluster whose brokers have the limit of a producer: code that starts a producer without one.
    pub with_default: HashMap<ClusterRef, DefaultProducer>,
    /// The limits that code or another tool may give to the topics of each cluster.
    pub topics: HashMap<ClusterRef, Vec<LikelyTopic>>,
    /// For each file with a limit, the topics to which its code or its module sends.
    pub sent_to: HashMap<FileId, Vec<Text>>,
    /// The limits of each cluster's producers that are under a name which their library does not have.
    pub foreign_keys: HashMap<ClusterRef, Vec<ForeignKey>>,
    /// The other limits near each cluster.
    pub nearby: HashMap<ClusterRef, NearbyLimits>,
    /// The values of clients that are not plain numbers, but whose number is among these limits.
    pub worked_out: HashSet<Span>,
    /// What the Spring applications that write to a cluster make of the limit in a line.
    uses: HashMap<(ClusterRef, (FileId, usize)), LimitUse>,
}

impl NamedSizeLimits {
    /// Records what one running application makes of the limit at this place.
    pub fn add_use(&mut self, sources: &Sources, cluster: ClusterRef, place: Span, new: LimitUse) {
        let known = self.uses.entry((cluster, sources.line(sources.origin(place)))).or_insert(new);
        *known = new.max(*known);
    }

    /// What the applications that write to this cluster make of the limit at this place.
    pub fn use_of(&self, sources: &Sources, cluster: ClusterRef, place: Span) -> LimitUse {
        let known = self.uses.get(&(cluster, sources.line(sources.origin(place))));
        known.copied().unwrap_or(LimitUse::AsWritten)
    }
}

/// What a running application makes of a limit in its files. Of several applications, the last variant counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LimitUse {
    /// Its profile is off, or a later profile or a variable overrides it.
    Replaced,
    /// It counts, and the producer compresses.
    Compressed,
    /// It may count, and only the settings beside it say whether the producer compresses.
    AsWritten,
    /// It counts, and compression is turned off.
    Uncompressed,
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
    /// How likely it writes to this cluster.
    pub reach: ProducerReach,
}

/// How likely a producer writes to a cluster.
#[derive(Debug, Clone, PartialEq)]
pub enum ProducerReach {
    /// Its address leads there, or nothing else is near.
    Likely,
    /// It is the client of another cluster, which has the same address.
    SameAddress,
    /// It writes to this cluster, or to one of those. For them, it is [`ProducerDoubt::SeveralClusters`].
    OrOneOf(Vec<ClusterRef>),
    /// A higher limit is not a finding.
    Unsure(ProducerDoubt),
}

/// Why a producer may never write to a cluster.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ProducerDoubt {
    /// It may as well write to another one.
    SeveralClusters,
    /// It names an address that no broker has.
    OtherAddress,
    /// It is for another stage or profile.
    OtherStage,
    /// One of the two is in another module, a test or an example.
    OtherPart,
    /// Kustomize deploys it, and Compose the cluster.
    OtherPlatform,
    /// The limit is in a sample, or something overrides it.
    NotInUse,
    /// The path of its code suggests a test or an example.
    TestCode,
}

/// A producer in code that sets no limit.
#[derive(Debug, Clone)]
pub struct DefaultProducer {
    /// Its file.
    pub name: String,
    /// Where it is created.
    pub place: Span,
    /// What its library calls the limit.
    pub key: &'static str,
    /// It takes no settings from elsewhere.
    pub is_whole: bool,
}

/// A topic that gets a limit of its own, if that code or tool runs.
#[derive(Debug, Clone)]
pub struct LikelyTopic {
    /// `None` if it may be any topic.
    pub name: Option<String>,
    /// Its limit.
    pub limit: LooseLimit,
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
    /// What follows from that, as a clause.
    pub effect: &'static str,
    /// The limit in bytes, if the library is known to ignore it.
    pub ignored_bytes: Option<i64>,
    /// What to write instead, as a sentence.
    pub advice: &'static str,
}

impl NearbyLimits {
    /// Keeps the extremes of both.
    pub fn merge(&mut self, other: NearbyLimits) {
        let both = [other.most_sent, self.most_sent];
        self.most_sent = both.into_iter().flatten().max_by_key(|limit| limit.bytes.unwrap_or(i64::MAX));
        self.has_producer |= other.has_producer;
        self.foreign = self.foreign.or(other.foreign);

        let both = [self.least_accepted, other.least_accepted];
        self.least_accepted = both.into_iter().flatten().min_by_key(|limit| limit.bytes);
    }
}
