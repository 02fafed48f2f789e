//! The features of Kafka that the code of an application asks for.

use crate::shared::prelude::*;
use kraftlint_model::ClientFeature;

/// How code asks for each: a word on the line, and the one to point at.
const SIGNS: [(ClientFeature, &str, &str); 11] = [
    (ClientFeature::FlinkSink, "'sink.delivery-guarantee'", "'exactly-once'"),
    (ClientFeature::FlinkSink, "'sink.semantic'", "'exactly-once'"),
    (ClientFeature::FlinkSink, "Guarantee(", "DeliveryGuarantee.EXACTLY_ONCE"),
    (ClientFeature::Transactions, "", "transactional.id"),
    (ClientFeature::Transactions, "", "transactional_id"),
    (ClientFeature::Transactions, "", "transactionalId"),
    (ClientFeature::Transactions, "", "TransactionalId"),
    (ClientFeature::Transactions, "", "TRANSACTIONAL_ID_CONFIG"),
    (ClientFeature::Transactions, "", "setTransactionIdPrefix"),
    (ClientFeature::Transactions, "PROCESSING_GUARANTEE_CONFIG", "EXACTLY_ONCE"),
    (ClientFeature::ShareGroups, "", "ShareConsumer"),
];

/// Those in the code that names the brokers.
pub(super) fn of(reader: &Reader<'_>, client: &Client) -> Vec<(ClientFeature, Span)> {
    let has_code = |file: &FileId| by_name::is_program(reader.sources.name(*file));
    let mut found = Vec::new();
    for file in client.bootstrap.iter().map(|(_, servers)| servers.file()).filter(has_code) {
        let code = reader.code(file);
        for (feature, key, word) in SIGNS.into_iter().filter(|(_, _, word)| code.as_str().contains(word)) {
            found.extend(code.slice().split(b'\n').find_map(|line| {
                let start = line
                    .as_str()
                    .find(word)
                    .filter(|start| line.as_str().get(..*start).is_some_and(|before| before.contains(key)))?;
                Some((feature, line.range(start..start + word.len()).span()))
            }));
        }
    }
    found
}
