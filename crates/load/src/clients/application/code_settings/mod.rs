//! Reads the settings of Kafka clients from source code, such as `"sasl.mechanism": "PLAIN"`, `sasl_mechanism="PLAIN"` or
//! `sasl: { mechanism: 'plain' }`.
//!
//! Only literal values are read. A value that is computed, depends on a condition, or differs between two assignments becomes a hole.

mod assignments;
mod implied_protocol;
mod keys;
mod tokens;

use crate::shared::prelude::*;
use crate::shared::search::source_code::has_client_keyword;
use assignments::{
    CodeAssignment, find_assignments, find_kafkajs_sasl_options, has_more_clients_than_logins,
};
use implied_protocol::{kafkajs_protocol, sarama_protocol};
use keys::{PROTOCOL, SARAMA_SASL_SWITCH};
use tokens::CodeTokens;

/// Words that show that code uses KafkaJS, directly or through NestJS.
const KAFKAJS_MARKERS: [&str; 3] = ["kafkajs", "KafkaJS", "Transport.KAFKA"];

/// Words that show that code uses a library that connects with PLAINTEXT unless `security.protocol` is set.
const PLAINTEXT_LIBRARY_MARKERS: [&str; 9] = [
    "confluent_kafka",
    "confluent-kafka",
    "Confluent.Kafka",
    "RdKafka",
    "rdkafka",
    "import KafkaProducer",
    "import KafkaConsumer",
    "aiokafka",
    "org.apache.kafka.clients",
];

/// The settings of the Kafka client in one source file.
#[derive(Debug, Default)]
pub(super) struct CodeSettings {
    /// The settings under Kafka's keys, however the library spells them.
    pub(super) settings: KafkaSettings,
    /// Whether the client is known to connect with PLAINTEXT if `settings` has no protocol.
    pub(super) is_plaintext_by_default: bool,
}

/// Returns `true` if `code` may contain client settings. This quick test saves tokenizing most files.
pub(super) fn may_contain_settings(code: &str) -> bool {
    const NAME_PARTS: [&str; 8] =
        ["tls", "protocol", "sasl", "ssl", "session", "size", "compression", "kafkajs"];
    let lowercase = code.to_ascii_lowercase();
    has_client_keyword(&lowercase) && contains_any(&lowercase, &NAME_PARTS)
}

/// Returns the client settings in `code`, which must not contain comments.
pub(super) fn find(code: &Text) -> CodeSettings {
    let uses_kafkajs = contains_any(code.as_str(), &KAFKAJS_MARKERS);
    let tokens = CodeTokens::new(code.as_str());
    let mut assignments = find_assignments(&tokens);
    if uses_kafkajs {
        assignments.extend(find_kafkajs_sasl_options(&tokens));
    }

    // If only some clients in the file authenticate, it is unknown which of them the settings belong to.
    let is_ambiguous = has_more_clients_than_logins(&tokens, &assignments);

    let mut settings = KafkaSettings::default();
    for assignment in assignments.iter().filter(|assignment| assignment.key != SARAMA_SASL_SWITCH) {
        if settings.get(assignment.key).is_none() {
            let is_certain = !is_ambiguous && !is_contradicted(assignment, &assignments);
            let value = if is_certain { assignment.value.as_deref() } else { None };
            settings.set(assignment.to_setting(code, value));
        }
    }

    if settings.get(PROTOCOL).is_none() {
        let implied = if uses_kafkajs {
            kafkajs_protocol(&tokens, &assignments)
        } else {
            sarama_protocol(&tokens, &assignments)
        };
        if let Some(protocol) = implied {
            settings.set(protocol.to_setting(code));
        }
    }

    let is_plaintext_by_default = !is_ambiguous && !uses_kafkajs && defaults_to_plaintext(code.as_str());
    CodeSettings { settings, is_plaintext_by_default }
}

/// Returns `true` if the code may merge in settings from elsewhere, as `config.update(extra)` or `{ ...defaults }` do.
pub(super) fn merges_settings(lowercase_code: &str) -> bool {
    const MERGE_MARKERS: [&str; 9] =
        [".update(", ".load(", "putall(", ", **", "(**", "{**", ", ...", "{ ...", "{..."];
    contains_any(lowercase_code, &MERGE_MARKERS)
}

/// Returns `true` if one of `all_assignments` gives the same key a different value.
fn is_contradicted(assignment: &CodeAssignment, all_assignments: &[CodeAssignment]) -> bool {
    all_assignments.iter().any(|other| other.key == assignment.key && other.value != assignment.value)
}

/// Returns `true` if the client in `code` connects with PLAINTEXT unless the code itself sets a protocol.
fn defaults_to_plaintext(code: &str) -> bool {
    if merges_settings(&code.to_lowercase()) {
        return false;
    }

    // sarama ignores credentials unless SASL is enabled.
    let has_unused_sarama_credentials =
        code.contains("Net.SASL.User") && !contains_any(code, &["SASL.Enable", "TLS.Enable"]);
    has_unused_sarama_credentials || contains_any(code, &PLAINTEXT_LIBRARY_MARKERS)
}

#[cfg(test)]
mod tests {
    use super::keys::{MECHANISM, PASSWORD, USER};
    use super::*;
    use kraftlint_reading::comments;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::ValueEncoding;

    /// Returns the protocol, mechanism, user and password, with `?` for an unknown value and `-` for a missing one.
    fn describe_login(name: &str, code: &str) -> String {
        let text = Text::literal(
            comments::blank_comments(name, code),
            Span::new(FileId(0), 0..code.len()),
            ValueEncoding::default(),
        );
        let settings = find(&text).settings;
        let show = |key: &&str| match settings.get(key) {
            Some(setting) => setting.value.known_str().unwrap_or("?").to_owned(),
            None => "-".to_owned(),
        };
        [PROTOCOL, MECHANISM, USER, PASSWORD].iter().map(show).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn reads_the_settings_of_each_library() {
        for (name, code, expected) in [
            (
                "a.py",
                r#"c = {"security.protocol": "SASL_SSL", "sasl.username": "ann"} # "x""#,
                "SASL_SSL - ann -",
            ),
            (
                "a.py",
                "P(security_protocol='SASL_SSL', sasl_mechanism=M, sasl_plain_username=\"ann\")",
                "SASL_SSL ? ann -",
            ),
            ("a.py", "SASL_MECHANISM = 'PLAIN'\nP(sasl_mechanism=SASL_MECHANISM)", "- PLAIN - -"),
            (
                "A.java",
                r#"p.put(SaslConfigs.SASL_MECHANISM, "PLAIN"); p.put("security.protocol", x);"#,
                "? PLAIN - -",
            ),
            (
                "A.cs",
                "SecurityProtocol = SecurityProtocol.SaslSsl, SaslMechanism = SaslMechanism.ScramSha256,",
                "SASL_SSL SCRAM-SHA-256 - -",
            ),
            (
                "a.js",
                "require('kafkajs')\nnew Kafka({ sasl: { mechanism: 'plain', username: 'ann', password: env.X } })",
                "SASL_PLAINTEXT PLAIN ann ?",
            ),
            ("a.js", "require('kafkajs')\nnew Kafka({ ssl: true })", "SSL - - -"),
            ("a.js", "require('kafkajs')\nnew Kafka({ brokers })\nnew Pool({ ssl: true })", "- - - -"),
            ("a.js", "require('kafkajs')\na = { brokers, ssl: true }\nnew Kafka(key ? a : b)", "- - - -"),
            ("a.js", "require('kafkajs')\nnew Kafka({ ssl: isProd, sasl: sasl() })", "- ? ? ?"),
            (
                "a.go",
                "c.Net.SASL.Enable = true\nc.Net.SASL.User = \"ann\"\nc.Net.SASL.Mechanism = sarama.SASLTypeSCRAMSHA512\n",
                "SASL_PLAINTEXT SCRAM-SHA-512 ann -",
            ),
            ("a.go", "cm := &kafka.ConfigMap{\"sasl.mechanisms\": \"PLAIN\"}", "- PLAIN - -"),
        ] {
            assert_eq!(describe_login(name, code), expected, "{code}");
        }
    }

    #[test]
    fn uncertain_values_are_unknown() {
        for code in [
            "if secure:\n    c['security.protocol'] = 'SASL_SSL'\n",
            "c = {\"security.protocol\": \"SASL_SSL\" if secure else \"PLAINTEXT\"}",
            "a = {\"security.protocol\": \"SASL_SSL\"}\nb = {\"security.protocol\": \"SSL\"}",
            "a = {\"bootstrap.servers\": x, \"security.protocol\": \"SASL_SSL\"}\nb = {\"bootstrap.servers\": y}",
        ] {
            assert_eq!(describe_login("a.py", code), "? - - -", "{code}");
        }
    }

    #[test]
    fn the_main_guard_of_python_is_not_a_condition() {
        let main = "if __name__ == '__main__':\n    c['security.protocol'] = 'SASL_SSL'\n";
        assert_eq!(describe_login("a.py", main), "SASL_SSL - - -");
    }
}
