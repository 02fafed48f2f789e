//! How an image runs Java.

/// The JVM of an image, and the options that its entrypoint gives it.
#[derive(Debug, Clone, Copy)]
pub struct ImageJvm {
    /// The oldest Java release under any tag; 0 if it is unknown.
    // RENAME oldest_release
    pub oldest: u32,
    /// The oldest Java release under the tags with Kafka 3.0 or later, if that is higher than `oldest`.
    pub oldest_since_kafka_3: u32,
    /// KAFKA_HEAP_OPTS alone decides the heap, and the default is Kafka's.
    pub has_usual_heap: bool,
    /// The entrypoint lets the JVM choose the garbage collector.
    // RENAME jvm_chooses_collector
    pub chooses_collector: bool,
    /// The entrypoint reads KAFKA_JMX_PORT and KAFKA_JMX_HOSTNAME.
    pub reads_jmx_variables: bool,
    /// The folder for log files that the JVM must be able to write to.
    pub log_folder: Option<&'static str>,
}

impl ImageJvm {
    pub(super) const UNKNOWN: ImageJvm = ImageJvm {
        oldest: 0,
        oldest_since_kafka_3: 0,
        has_usual_heap: false,
        chooses_collector: false,
        reads_jmx_variables: false,
        log_folder: None,
    };
}
