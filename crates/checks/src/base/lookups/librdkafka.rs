//! The keys that librdkafka has under other names.

/// Names of librdkafka, and what Kafka's own clients have instead.
pub(crate) const OF_LIBRDKAFKA: [(&str, &str); 9] = [
    ("sasl.mechanisms", "sasl.mechanism"),
    ("sasl.username", "sasl.jaas.config"),
    ("sasl.password", "sasl.jaas.config"),
    ("metadata.broker.list", "bootstrap.servers"),
    ("ssl.ca.location", "ssl.truststore.location"),
    ("ssl.certificate.location", "ssl.keystore.location"),
    ("ssl.key.location", "ssl.keystore.location"),
    ("ssl.key.password", ""),
    ("enable.ssl.certificate.verification", "ssl.endpoint.identification.algorithm"),
];
