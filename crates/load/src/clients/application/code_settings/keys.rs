//! Translates the setting names and values of client libraries to Kafka's own, such as `SaslMechanism.ScramSha256` to `SCRAM-SHA-256`.

use super::tokens::CodeTokenKind;

pub(super) const PROTOCOL: &str = "security.protocol";
pub(super) const MECHANISM: &str = "sasl.mechanism";
pub(super) const USER: &str = "sasl.username";
pub(super) const PASSWORD: &str = "sasl.password";

/// A made-up key for sarama's `Net.SASL.Enable`, without which sarama does not authenticate.
pub(super) const SARAMA_SASL_SWITCH: &str = "sasl.enable";

/// The [normalised](equals_normalised) names of settings in client libraries, each with Kafka's key.
const KEYS: [(&str, &str); 16] = [
    ("securityprotocol", PROTOCOL),
    ("saslmechanism", MECHANISM),
    ("saslmechanisms", MECHANISM),
    ("saslusername", USER),
    ("saslplainusername", USER),
    ("saslpassword", PASSWORD),
    ("saslplainpassword", PASSWORD),
    ("sasljaasconfig", "sasl.jaas.config"),
    ("sessiontimeoutms", "session.timeout.ms"),
    ("groupprotocol", "group.protocol"),
    ("maxrequestsize", "max.request.size"),
    ("compressiontype", "compression.type"),
    // sarama
    ("netsasluser", USER),
    ("netsaslpassword", PASSWORD),
    ("netsaslmechanism", MECHANISM),
    ("netsaslenable", SARAMA_SASL_SWITCH),
];

/// The normalised names of security protocols, each with Kafka's spelling.
const PROTOCOLS: [(&str, &str); 4] = [
    ("plaintext", "PLAINTEXT"),
    ("ssl", "SSL"),
    ("saslplaintext", "SASL_PLAINTEXT"),
    ("saslssl", "SASL_SSL"),
];

/// The normalised names of SASL mechanisms, each with Kafka's spelling.
const MECHANISMS: [(&str, &str); 5] = [
    ("plain", "PLAIN"),
    ("scramsha256", "SCRAM-SHA-256"),
    ("scramsha512", "SCRAM-SHA-512"),
    ("gssapi", "GSSAPI"),
    ("oauthbearer", "OAUTHBEARER"),
];

/// Returns Kafka's key for the token `name`, if it is one of the [`KEYS`].
pub(super) fn kafka_key(name: &str, kind: CodeTokenKind) -> Option<&'static str> {
    let name = match kind {
        CodeTokenKind::Symbol(_) => return None,
        // Spark writes `kafka.sasl.mechanism`, and Flink `properties.sasl.mechanism`.
        CodeTokenKind::Quoted => {
            ["kafka.", "properties."].iter().find_map(|prefix| name.strip_prefix(prefix)).unwrap_or(name)
        }
        CodeTokenKind::Word => match name.find("Net.SASL.") {
            Some(sarama_field) => name.get(sarama_field..)?,
            // `CommonClientConfigs.SECURITY_PROTOCOL_CONFIG`, `settings.KAFKA_SECURITY_PROTOCOL`
            None => {
                let identifier = last_segment(name);
                let identifier = identifier.strip_suffix("_CONFIG").unwrap_or(identifier);
                identifier.strip_prefix("KAFKA_").unwrap_or(identifier)
            }
        },
    };
    look_up(&KEYS, name)
}

/// Returns Kafka's spelling of the token `value` for `key`, or `None` if the token is not a literal value of that key.
pub(super) fn kafka_value(key: &str, value: &str, kind: CodeTokenKind) -> Option<String> {
    match key {
        PROTOCOL => look_up(&PROTOCOLS, constant_name(value)).map(str::to_owned),
        MECHANISM => look_up(&MECHANISMS, constant_name(value)).map(str::to_owned),
        SARAMA_SASL_SWITCH => matches!(value, "true" | "false").then(|| value.to_owned()),
        // A number may be written as `45_000L`.
        "session.timeout.ms" | "max.request.size" => {
            let number: u64 = value.replace('_', "").trim_end_matches(['L', 'l']).parse().ok()?;
            Some(number.to_string())
        }
        _ => {
            // A string with a placeholder or an escape has another value at run time.
            let is_literal = kind == CodeTokenKind::Quoted && !value.contains(['$', '{', '\\', '%', '<']);
            is_literal.then(|| value.to_owned())
        }
    }
}

/// Returns `true` if `name`, in lower case and without punctuation, is `normalised`. `SASL_MECHANISM`, `saslMechanism` and
/// `sasl.mechanism` all equal `saslmechanism`.
pub(super) fn equals_normalised(name: &str, normalised: &str) -> bool {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).eq(normalised.chars())
}

/// Returns Kafka's spelling of `name` from a table of normalised names.
fn look_up(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    let matches_name =
        |normalised: &str| name.len() >= normalised.len() && equals_normalised(name, normalised);
    table.iter().find(|(normalised, _)| matches_name(normalised)).map(|(_, spelling)| *spelling)
}

/// Returns the name of a constant without its qualifiers: `SaslSsl` for `SecurityProtocol.SaslSsl`.
fn constant_name(constant: &str) -> &str {
    let name = last_segment(constant);
    // sarama's mechanisms start with `SASLType`, and its name for PLAIN is `SASLTypePlaintext`.
    match name.strip_prefix("SASLType") {
        Some("Plaintext") => "plain",
        Some(mechanism) => mechanism,
        None => name,
    }
}

fn last_segment(dotted_path: &str) -> &str {
    dotted_path.rsplit('.').next().unwrap_or(dotted_path)
}
