//! How an image runs Java.

/// The JVM of an image, and the options that its entrypoint gives it.
#[derive(Debug, Clone, Copy)]
pub struct ImageJvm {
    /// The oldest Java release under any tag, such as 17, or [`ImageJvm::ANY_RELEASE`].
    pub oldest_release: u32,
    /// A further lower bound on the Java release, which only holds for the tags with Kafka 3.0 or later.
    pub oldest_since_kafka_3: u32,
    /// KAFKA_HEAP_OPTS alone decides the heap, and the default is Kafka's.
    pub uses_kafka_heap_defaults: bool,
    /// The entrypoint lets the JVM choose the garbage collector.
    pub jvm_chooses_collector: bool,
    /// The entrypoint reads KAFKA_JMX_PORT and KAFKA_JMX_HOSTNAME.
    pub reads_jmx_variables: bool,
    /// The folder for log files that the JVM must be able to write to.
    pub log_folder: Option<&'static str>,
}

impl ImageJvm {
    /// The lower bound that rules out no Java release.
    pub const ANY_RELEASE: u32 = 0;

    pub(super) const UNKNOWN: ImageJvm = ImageJvm {
        oldest_release: ImageJvm::ANY_RELEASE,
        oldest_since_kafka_3: ImageJvm::ANY_RELEASE,
        uses_kafka_heap_defaults: false,
        jvm_chooses_collector: false,
        reads_jmx_variables: false,
        log_folder: None,
    };
}
