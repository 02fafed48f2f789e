//! Message size limits that kraftlint recognises only by name, such as `max_request_size` in source code. They are not among the
//! settings of a cluster's known clients, topics and brokers.

use crate::table::ClusterRef;
use crate::uncertainty::unread::UnattributedSizeLimit;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// A file, and a line number in that file.
type FileLine = (FileId, usize);

/// The message size limits that were found by their names.
#[derive(Debug, Default)]
pub struct NamedSizeLimits {
    /// The producers that may write to each cluster.
    pub producers: HashMap<ClusterRef, Vec<LikelyProducer>>,
    /// For each cluster whose brokers set a producer's limit: code that creates a producer without a limit.
    pub default_producers: HashMap<ClusterRef, DefaultProducer>,
    /// The limits that code or another tool may give to the topics of each cluster.
    pub topics: HashMap<ClusterRef, Vec<LikelyTopic>>,
    /// For each file with a limit, the topics to which its code or its module sends.
    pub topics_by_file: HashMap<FileId, Vec<Text>>,
    /// The limits of each cluster's producers that are set under a key which their library does not have.
    pub foreign_keys: HashMap<ClusterRef, Vec<ForeignKey>>,
    /// The other limits near each cluster.
    pub nearby: HashMap<ClusterRef, NearbyLimits>,
    /// The client settings that are expressions rather than plain numbers, and whose results are among these limits.
    pub evaluated_expressions: HashSet<Span>,
    /// How the applications that write to a cluster use the limit on a line, by cluster, file and line.
    uses: HashMap<(ClusterRef, FileLine), LimitUse>,
}

impl NamedSizeLimits {
    /// Records how one running application uses the limit at `place`.
    pub fn add_use(&mut self, sources: &Sources, cluster: ClusterRef, place: Span, new: LimitUse) {
        let recorded = self.uses.entry((cluster, sources.line(sources.origin(place)))).or_insert(new);
        *recorded = new.max(*recorded);
    }

    /// How the applications that write to `cluster` use the limit at `place`.
    pub fn use_of(&self, sources: &Sources, cluster: ClusterRef, place: Span) -> LimitUse {
        let recorded = self.uses.get(&(cluster, sources.line(sources.origin(place))));
        recorded.copied().unwrap_or(LimitUse::AsWritten)
    }
}

/// How a running application uses a limit in its files. If applications differ, the variant that is declared last applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LimitUse {
    /// The limit's profile is not active, or a later profile or a variable overrides the limit.
    Replaced,
    /// The limit applies, and the producer compresses its records.
    Compressed,
    /// The limit may apply, and only the settings next to it say whether the producer compresses.
    AsWritten,
    /// The limit applies, and compression is turned off.
    Uncompressed,
}

/// A program with a limit for the messages that it sends.
#[derive(Debug)]
pub struct LikelyProducer {
    /// The name of the producer's service or file.
    pub name: String,
    /// The producer's name for the limit.
    pub key: String,
    /// The limit as it is written, such as `10 << 20`.
    pub value: Text,
    /// The limit in bytes.
    pub bytes: i64,
    /// Whether the producer compresses its records.
    pub compresses: bool,
    /// The topics that the producer names.
    pub topics: Vec<Text>,
    pub reach: ProducerReach,
}

/// How likely it is that a producer writes to a cluster.
#[derive(Debug, Clone, PartialEq)]
pub enum ProducerReach {
    /// The producer's address leads to the cluster, or no other cluster is near.
    Likely,
    /// The producer is a client of another cluster, which has the same address.
    SameAddress,
    /// The producer writes to this cluster or to one of the listed ones, for which it is [`ProducerDoubt::SeveralClusters`].
    OrOneOf(Vec<ClusterRef>),
    /// The producer may never write to the cluster, so a higher limit is not a finding.
    Unsure(ProducerDoubt),
}

/// Why a producer may never write to a cluster.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ProducerDoubt {
    /// The producer is as likely to write to another cluster.
    SeveralClusters,
    /// The producer names an address that no broker has.
    OtherAddress,
    /// The producer's limit is for another stage or profile.
    OtherStage,
    /// The producer or the cluster is in another module, a test or an example.
    OtherModule,
    /// Kustomize deploys the producer, but Compose deploys the cluster.
    OtherPlatform,
    /// The limit is in a sample, or something overrides it.
    NotInUse,
    /// The path of the producer's code suggests a test or an example.
    TestCode,
}

/// A producer in code that sets no limit.
#[derive(Debug, Clone)]
pub struct DefaultProducer {
    /// The name of the producer's file.
    pub name: String,
    /// The call that creates the producer.
    pub place: Span,
    /// The library's name for the limit.
    pub key: &'static str,
    /// Whether the code names the brokers and takes no settings from elsewhere.
    pub has_all_settings: bool,
}

/// A topic that gets its own limit if the code or tool that sets the limit runs.
#[derive(Debug, Clone)]
pub struct LikelyTopic {
    /// The topic's name; `None` if it may be any topic.
    pub name: Option<String>,
    pub limit: UnattributedSizeLimit,
}

/// The highest and lowest of the limits that may or may not apply to a cluster. A limit with an unknown value wins both.
#[derive(Debug, Default, Clone, Copy)]
pub struct NearbyLimits {
    /// The highest limit that may be a producer's.
    pub highest_producer_limit: Option<UnattributedSizeLimit>,
    /// Whether at least one of the limits is a producer's.
    pub has_producer: bool,
    /// The lowest limit that may be a topic's or a broker's.
    pub lowest_accepting_limit: Option<UnattributedSizeLimit>,
    /// The first limit under a key that the producer's library does not have.
    pub foreign_key: Option<ForeignKey>,
}

impl NearbyLimits {
    /// Merges `other` into these limits, keeping the highest sent and the lowest accepted limit.
    pub fn merge(&mut self, other: NearbyLimits) {
        let producer_limits = [other.highest_producer_limit, self.highest_producer_limit];
        self.highest_producer_limit =
            producer_limits.into_iter().flatten().max_by_key(|limit| limit.bytes.unwrap_or(i64::MAX));
        self.has_producer |= other.has_producer;
        self.foreign_key = self.foreign_key.or(other.foreign_key);

        // An unknown size is `None`, which sorts first.
        let accepting_limits = [self.lowest_accepting_limit, other.lowest_accepting_limit];
        self.lowest_accepting_limit = accepting_limits.into_iter().flatten().min_by_key(|limit| limit.bytes);
    }
}

/// A limit under a name that the producer's library does not have.
#[derive(Debug, Clone, Copy)]
pub struct ForeignKey {
    /// The location of the key.
    pub place: Span,
    /// The library, for messages.
    pub library: &'static str,
    /// The consequence of using the key, as a clause for a message.
    pub effect: &'static str,
    /// The limit in bytes, if the library is known to ignore the key.
    pub ignored_bytes: Option<i64>,
    /// What to write instead, as a sentence.
    pub advice: &'static str,
}
