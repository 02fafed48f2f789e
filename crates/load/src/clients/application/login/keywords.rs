//! Keyword tests for text that may configure the authentication or encryption of a Kafka client.

use crate::clients::application::code_settings::merges_settings;
use crate::shared::prelude::contains_any;
use crate::shared::search::source_code;

/// Returns `true` if `text` contains a word that is only used for authentication, such as `sasl` or `jaas`.
pub(super) fn has_login_keyword(text: &str) -> bool {
    contains_any(&text.to_ascii_lowercase(), &source_code::AUTHENTICATION_KEYWORDS)
}

/// Returns `true` if a file with this `content` may configure the authentication or encryption of a Kafka client.
pub(super) fn may_configure_login(content: &str) -> bool {
    // Other clients use these words, too, so the file must also mention Kafka.
    const SECURITY_WORDS: [&str; 5] =
        ["ssl", "tls", "security.protocol", "security_protocol", "securityprotocol"];

    let content = content.to_ascii_lowercase();
    // `KafkaServer` is the JAAS section of a broker, and the two programs only create certificates.
    if contains_any(&content, &["kafkaserver", "keytool", "openssl"]) {
        return false;
    }
    if has_login_keyword(&content) {
        return true;
    }
    content.contains("kafka") && (contains_any(&content, &SECURITY_WORDS) || merges_settings(&content))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn general_security_words_need_a_mention_of_kafka() {
        assert!(may_configure_login("new Kafka({ ssl: true })"));
        assert!(!may_configure_login("new Pool({ ssl: true })"));
    }
}
