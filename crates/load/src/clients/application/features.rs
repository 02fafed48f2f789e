//! Finds the Kafka features, such as transactions, that the source code of an application uses.

use crate::shared::prelude::*;
use kraftlint_model::ClientFeature;

/// A piece of code that shows that a feature is used.
struct FeatureMarker {
    feature: ClientFeature,
    /// The text to search for, at which findings point.
    text: &'static str,
    /// Text that must come earlier on the same line, such as the key for which `text` is the value.
    preceded_by: Option<&'static str>,
}

const MARKERS: [FeatureMarker; 11] = [
    FeatureMarker::new(ClientFeature::FlinkSink, "'exactly-once'").after("'sink.delivery-guarantee'"),
    FeatureMarker::new(ClientFeature::FlinkSink, "'exactly-once'").after("'sink.semantic'"),
    FeatureMarker::new(ClientFeature::FlinkSink, "DeliveryGuarantee.EXACTLY_ONCE").after("Guarantee("),
    FeatureMarker::new(ClientFeature::Transactions, "transactional.id"),
    FeatureMarker::new(ClientFeature::Transactions, "transactional_id"),
    FeatureMarker::new(ClientFeature::Transactions, "transactionalId"),
    FeatureMarker::new(ClientFeature::Transactions, "TransactionalId"),
    FeatureMarker::new(ClientFeature::Transactions, "TRANSACTIONAL_ID_CONFIG"),
    FeatureMarker::new(ClientFeature::Transactions, "setTransactionIdPrefix"),
    FeatureMarker::new(ClientFeature::Transactions, "EXACTLY_ONCE").after("PROCESSING_GUARANTEE_CONFIG"),
    FeatureMarker::new(ClientFeature::ShareGroups, "ShareConsumer"),
];

impl FeatureMarker {
    const fn new(feature: ClientFeature, text: &'static str) -> Self {
        Self { feature, text, preceded_by: None }
    }

    const fn after(self, key: &'static str) -> Self {
        Self { preceded_by: Some(key), ..self }
    }

    fn find_in_line(&self, line: Slice<'_>) -> Option<Span> {
        let (before, _) = line.as_str().split_once(self.text)?;
        if self.preceded_by.is_some_and(|key| !before.contains(key)) {
            return None;
        }
        Some(line.range(before.len()..before.len() + self.text.len()).span())
    }
}

/// Returns the features that are used in the source files with the client's bootstrap addresses, each with its location.
pub(super) fn used_features(reader: &Reader<'_>, client: &Client) -> Vec<(ClientFeature, Span)> {
    let mut features = Vec::new();
    for file in client.bootstrap.iter().map(|(_, servers)| servers.file()) {
        if !by_name::is_source_code_or_sql(reader.sources.name(file)) {
            continue;
        }

        let code = reader.code(file);
        for marker in MARKERS.iter().filter(|marker| code.as_str().contains(marker.text)) {
            if let Some(span) = code.slice().split(b'\n').find_map(|line| marker.find_in_line(line)) {
                features.push((marker.feature, span));
            }
        }
    }
    features
}
