//! The settings of Kafka clients in the code of programs: `"sasl.mechanism": "PLAIN"`, `sasl_mechanism="PLAIN"`, `sasl: { mechanism: 'plain' }`.
//!
//! Only plain values count. Whatever is computed, depends on a condition, or is set twice to different values is a hole.

use std::ops::Range;

use crate::shared::prelude::*;
use kraftlint_reading::comments;

const PROTOCOL: &str = "security.protocol";
const MECHANISM: &str = "sasl.mechanism";
const USER: &str = "sasl.username";
const PASSWORD: &str = "sasl.password";

/// How libraries spell the names, without signs and in lower case, and Kafka's keys for them.
const NAMES: [(&str, &str); 16] = [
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
    ("netsaslenable", SWITCH),
];

/// Stands for sarama's `Net.SASL.Enable`, without which it does not log in.
const SWITCH: &str = "sasl.enable";

/// The settings of one client in a file with code.
#[derive(Debug, Default)]
pub(super) struct CodeSettings {
    /// With Kafka's keys.
    pub(super) settings: KafkaSettings,
    /// The library connects with PLAINTEXT if the code does not name a protocol.
    pub(super) is_plain_by_default: bool,
}

/// False for most code, which then need not be split into words.
pub(super) fn may_be_in(code: &str) -> bool {
    const PARTS: [&str; 8] = ["tls", "protocol", "sasl", "ssl", "session", "size", "compression", "kafkajs"];
    let lower = code.to_ascii_lowercase();
    crate::shared::search::source_code::speaks_of_kafka(&lower) && contains_any(&lower, &PARTS)
}

/// The settings in `text`, which has no comments.
pub(super) fn find(text: &Text) -> CodeSettings {
    let code = text.as_str();
    let has = |words: &[&str]| words.iter().any(|word| code.contains(word));
    let is_js = has(&["kafkajs", "KafkaJS", "Transport.KAFKA"]);
    let tokens = Tokens { code, all: split(code) };
    let mut found = tokens.assigned();
    if is_js {
        found.extend(tokens.of_kafkajs());
    }

    let mut settings = KafkaSettings::default();
    let is_shared = tokens.has_several_clients(&found);
    for first in found.iter().filter(|f| f.key != SWITCH) {
        let is_one = found.iter().all(|f| f.key != first.key || f.value == first.value);
        let value = if is_one && !is_shared { first.value.as_deref() } else { None };
        if settings.get(first.key).is_none() {
            settings.set(setting(text, first, value));
        }
    }
    if settings.get(PROTOCOL).is_none() {
        implied(text, &tokens, is_js, &found, &mut settings);
    }

    // The login of sarama is set up here, but nothing turns it on.
    let lacks_switch = has(&["Net.SASL.User"]) && !has(&["SASL.Enable", "TLS.Enable"]);
    let is_plain_by_default = !is_shared
        && !merges(&code.to_lowercase())
        && (lacks_switch
            || has(&[
                "confluent_kafka",
                "confluent-kafka",
                "Confluent.Kafka",
                "RdKafka",
                "rdkafka",
                "import KafkaProducer",
                "import KafkaConsumer",
                "aiokafka",
                "org.apache.kafka.clients",
            ]))
        && !is_js;
    CodeSettings { settings, is_plain_by_default }
}

/// Does the code add settings from elsewhere? `text` is in lower case.
pub(super) fn merges(text: &str) -> bool {
    const SIGNS: [&str; 9] =
        [".update(", ".load(", "putall(", ", **", "(**", "{**", ", ...", "{ ...", "{..."];
    contains_any(text, &SIGNS)
}

/// Libraries without a key for the protocol: kafkajs, and sarama with its switch.
fn implied(text: &Text, tokens: &Tokens<'_>, is_js: bool, found: &[Found], settings: &mut KafkaSettings) {
    let switch = found.iter().rfind(|f| f.key == SWITCH);
    let is_on = |f: &Found| f.value.as_deref() == Some("true");
    let login = match is_js {
        true => found.iter().find(|f| f.key == MECHANISM),
        false => switch.filter(|f| is_on(f)),
    };
    let is_open = |f: &Found| f.value.is_none() && (f.key == MECHANISM || f.key == SWITCH);
    if !is_js && switch.is_none() || found.iter().any(is_open) {
        return;
    }
    let (tls, is_known) = tokens.tls(is_js);
    let place = login.map(|f| f.at.clone()).or_else(|| tls.clone());
    let (Some(place), true) = (place, is_known) else { return };
    let protocol = match (login.is_some(), tls.is_some()) {
        (true, true) => "SASL_SSL",
        (true, false) => "SASL_PLAINTEXT",
        _ => "SSL",
    };
    let place = text.slice().range(place).span();
    settings.set(Setting {
        name: Text::decoded(PROTOCOL, place),
        mapped: None,
        value: Text::decoded(protocol, place),
        origin: SettingOrigin::File,
        overrides: Vec::new(),
    });
}

/// The setting that was found, with a hole for an unknown value.
fn setting(text: &Text, found: &Found, value: Option<&str>) -> Setting {
    let place = text.slice().range(found.at.clone());
    let value = match value {
        Some(value) if value == place.as_str() => place.to_text(),
        Some(value) => Text::decoded(value, place.span()),
        None => Text::hole(place.span()),
    };
    let name = text.slice().range(found.name.clone()).to_text();
    Setting {
        name,
        mapped: Some(found.key.into()),
        value,
        origin: SettingOrigin::File,
        overrides: Vec::new(),
    }
}

/// One place that sets something.
#[derive(Debug)]
struct Found {
    key: &'static str,
    name: Range<usize>,
    /// Where the value is.
    at: Range<usize>,
    /// As Kafka writes it; `None` if it is unknown.
    value: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A name, a number, or a path of names: `config.Net.SASL.User`.
    Word,
    /// The inside of quotes.
    Quoted,
    Sign(char),
}

#[derive(Debug, Clone)]
struct Token {
    kind: Kind,
    at: Range<usize>,
}

/// Splits code into words, quoted texts and signs.
fn split(code: &str) -> Vec<Token> {
    let mut out = Vec::new();
    let mut at = 0;
    while let Some((rest, first)) = code.get(at..).and_then(|rest| Some((rest, rest.chars().next()?))) {
        if let Some(quotes) = ["\"\"\"", "'''"].into_iter().find(|quotes| rest.starts_with(quotes)) {
            at += rest.get(3..).and_then(|rest| rest.find(quotes)).map_or(rest.len(), |end| end + 6);
            continue;
        }
        let is_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.');
        let (kind, length) = match first {
            '"' | '\'' => (Kind::Quoted, comments::string_length(rest)),
            '`' => (Kind::Quoted, rest.match_indices('`').nth(1).map(|(end, _)| end + 1)),
            _ if first != '.' && is_part(first) => {
                (Kind::Word, rest.find(|c| !is_part(c)).or(Some(rest.len())))
            }
            _ => (Kind::Sign(first), None),
        };
        let (kind, length) = length.map_or((Kind::Sign(first), first.len_utf8()), |length| (kind, length));
        let quote = usize::from(kind == Kind::Quoted);
        out.extend((!first.is_whitespace()).then_some(Token { kind, at: at + quote..at + length - quote }));
        at += length;
    }
    out
}

struct Tokens<'c> {
    code: &'c str,
    all: Vec<Token>,
}

impl Tokens<'_> {
    fn str(&self, at: usize) -> &str {
        self.all.get(at).and_then(|t| self.code.get(t.at.clone())).unwrap_or_default()
    }

    fn is_sign(&self, at: usize, sign: char) -> bool {
        self.all.get(at).is_some_and(|t| t.kind == Kind::Sign(sign))
    }

    /// Every known name that is set to something.
    fn assigned(&self) -> Vec<Found> {
        let mut out = Vec::new();
        for (i, token) in self.all.iter().enumerate() {
            let name = self.str(i);
            let Some(key) = key_of(name, token.kind) else { continue };
            let is_constant = !name.contains(char::is_lowercase) || name.contains("Config");
            let is_argument = token.kind == Kind::Quoted || is_constant && name.contains('_');
            let Some(value) = self.value_after(i, is_argument) else { continue };
            // A constant that is set elsewhere in this file.
            let own = self.str(value);
            let is_constant = self.all.get(value).is_some_and(|t| t.kind == Kind::Word)
                && !own.contains(char::is_lowercase)
                && key_of(own, Kind::Word) == Some(key);
            if !is_constant {
                out.extend(self.found(key, i, value));
            }
        }
        out
    }

    /// The token behind the sign that assigns a value to the name at `at`.
    fn value_after(&self, at: usize, is_argument: bool) -> Option<usize> {
        let mut next = at + 1;
        if self.is_sign(next, ']') {
            next += 1;
        }
        let is_pair = |a: char, b: char| self.is_sign(next, a) && self.is_sign(next + 1, b);
        if is_pair('=', '>') || is_pair(':', '=') {
            return Some(next + 2);
        }
        let assigns = !is_pair('=', '=') && (self.is_sign(next, '=') || self.is_sign(next, ':'))
            || is_argument && (self.is_sign(next, ',') || self.str(next) == "to");
        assigns.then_some(next + 1)
    }

    fn found(&self, key: &'static str, name: usize, value: usize) -> Option<Found> {
        let token = self.all.get(value)?;
        let is_plain = matches!(token.kind, Kind::Quoted | Kind::Word) && self.ends_after(value);
        let is_certain = is_plain && !self.is_conditional(token.at.start);
        let value = if is_certain { known(key, self.str(value), token.kind) } else { None };
        Some(Found { key, name: self.all.get(name)?.at.clone(), at: token.at.clone(), value })
    }

    /// Is this token the whole value?
    fn ends_after(&self, at: usize) -> bool {
        let (Some(token), next) = (self.all.get(at), self.all.get(at + 1)) else { return false };
        let Some(next) = next else { return true };
        let between = self.code.get(token.at.end..next.at.start).unwrap_or_default();
        matches!(next.kind, Kind::Sign(',' | ')' | '}' | ';' | ']'))
            || between.contains('\n') && !matches!(next.kind, Kind::Sign('+' | '?' | '.' | '|'))
    }

    /// Does a line around this place, or the start of its own line, have a condition?
    fn is_conditional(&self, at: usize) -> bool {
        const STARTS: [&str; 9] =
            ["if", "else", "elif", "elsif", "case", "default", "switch", "when", "unless"];
        let before = self.code.get(..at).unwrap_or_default();
        let depth = |line: &str| line.len() - line.trim_start().len();
        let mut lines = before.rsplit('\n').filter(|line| !line.trim().is_empty()).peekable();
        let mut inner = lines.peek().map_or(0, |line| depth(line)) + 1;
        for line in lines {
            if depth(line) >= inner {
                continue;
            }
            inner = depth(line);
            let text = line.trim_start_matches(|c: char| c.is_whitespace() || c == '}');
            let word = text.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
            let is_main = text.contains("__name__") || text.contains("err :=") || text.contains("err =");
            if STARTS.contains(&word) && !is_main || contains_any(text, &[" ? ", "&& ", "|| "]) {
                return true;
            }
            if inner == 0 {
                break;
            }
        }
        false
    }

    /// The tokens between the braces that open at `open`.
    fn inside(&self, open: usize) -> Range<usize> {
        let mut depth = 0;
        for at in open..self.all.len() {
            depth += i32::from(self.is_sign(at, '{')) - i32::from(self.is_sign(at, '}'));
            if depth == 0 {
                return open + 1..at;
            }
        }
        open..open
    }

    /// The value of `sasl` in the options of kafkajs.
    fn of_kafkajs(&self) -> Vec<Found> {
        const KEYS: [(&str, &str); 3] =
            [("mechanism", MECHANISM), ("username", USER), ("password", PASSWORD)];
        let mut out = Vec::new();
        for i in (0..self.all.len()).filter(|i| self.str(*i) == "sasl") {
            let Some(value) = self.value_after(i, false) else { continue };
            if !self.is_sign(value, '{') {
                // Something that is made elsewhere.
                out.extend(KEYS.iter().filter_map(|(_, key)| {
                    let token = self.all.get(value)?;
                    Some(Found { key, name: self.all.get(i)?.at.clone(), at: token.at.clone(), value: None })
                }));
                continue;
            }
            for at in self.inside(value) {
                let key = KEYS.iter().find(|(name, _)| *name == self.str(at)).map(|(_, key)| *key);
                let Some((key, value)) = key.zip(self.value_after(at, false)) else { continue };
                out.extend(self.found(key, at, value));
            }
        }
        out
    }

    /// Is this token in the options that a client of kafkajs certainly gets? Those of a database have `ssl`, too.
    fn is_of_kafkajs(&self, at: usize) -> bool {
        let mut depth = 0;
        let open = (0..at).rfind(|i| {
            depth += i32::from(self.is_sign(*i, '}')) - i32::from(self.is_sign(*i, '{'));
            depth < 0
        });
        let is_chosen = self.code.lines().any(|line| line.contains("Kafka(") && line.contains(" ? "));
        !is_chosen
            && open.is_some_and(|open| {
                self.str(open.wrapping_sub(2)) == "Kafka"
                    || self.inside(open).any(|i| self.str(i) == "brokers")
            })
    }

    /// What turns on encryption, and whether that is certain.
    fn tls(&self, is_js: bool) -> (Option<Range<usize>>, bool) {
        let is_it = |name: &str| match is_js {
            true => name == "ssl",
            false => name.ends_with("Net.TLS.Enable"),
        };
        let all: Vec<usize> = (0..self.all.len()).filter(|i| is_it(self.str(*i))).collect();
        let Some(last) = all.last() else { return (None, true) };
        let is_only = all.len() == 1 && (!is_js || self.is_of_kafkajs(*last));
        if !is_only {
            return (None, false);
        }

        let Some(value) = self.value_after(*last, false) else { return (None, false) };
        let place = self.all.get(value).map(|token| token.at.clone());
        match self.str(value) {
            _ if place.as_ref().is_none_or(|place| self.is_conditional(place.start)) => (None, false),
            "true" if self.ends_after(value) => (place, true),
            "false" if self.ends_after(value) => (None, true),
            "{" if is_js => (place, true),
            _ => (None, false),
        }
    }

    /// Does it have more clients than logins, so that it is unclear which of them logs in?
    fn has_several_clients(&self, found: &[Found]) -> bool {
        let is_address = |i: &usize| {
            let name = self.str(*i).rsplit("Config.").next().unwrap_or_default();
            let name = name.strip_suffix("_CONFIG").unwrap_or(name);
            ["bootstrapservers", "brokers", "metadatabrokerlist"].iter().any(|own| is_called(name, own))
                && self.value_after(*i, true).is_some()
        };
        let clients = (0..self.all.len()).filter(is_address).count();
        let logins = |key: &str| found.iter().filter(|f| f.key == key).count();
        let most = logins(PROTOCOL).max(logins(MECHANISM)).max(logins(USER));
        clients > 1 && most > 0 && most < clients
    }
}

/// `SASL_MECHANISM`, `saslMechanism` and `sasl.mechanism` are `saslmechanism`.
fn is_called(name: &str, plain: &str) -> bool {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).eq(plain.chars())
}

/// Kafka's key for a name in code.
fn key_of(name: &str, kind: Kind) -> Option<&'static str> {
    let name = match (kind, name.find("Net.SASL.")) {
        (Kind::Sign(_), _) => return None,
        (Kind::Quoted, _) => {
            ["kafka.", "properties."].iter().find_map(|start| name.strip_prefix(start)).unwrap_or(name)
        }
        (Kind::Word, Some(net)) => name.get(net..)?,
        (Kind::Word, None) => {
            let last = name.rsplit('.').next().unwrap_or(name);
            let last = last.strip_suffix("_CONFIG").unwrap_or(last);
            last.strip_prefix("KAFKA_").unwrap_or(last)
        }
    };
    NAMES.iter().find(|(own, _)| name.len() >= own.len() && is_called(name, own)).map(|(_, key)| *key)
}

/// The value as Kafka writes it; `None` if it is computed.
fn known(key: &str, text: &str, kind: Kind) -> Option<String> {
    const PROTOCOLS: [(&str, &str); 4] = [
        ("plaintext", "PLAINTEXT"),
        ("ssl", "SSL"),
        ("saslplaintext", "SASL_PLAINTEXT"),
        ("saslssl", "SASL_SSL"),
    ];
    const MECHANISMS: [(&str, &str); 5] = [
        ("plain", "PLAIN"),
        ("scramsha256", "SCRAM-SHA-256"),
        ("scramsha512", "SCRAM-SHA-512"),
        ("gssapi", "GSSAPI"),
        ("oauthbearer", "OAUTHBEARER"),
    ];
    let among = |rows: &[(&str, &str)]| {
        let last = text.rsplit('.').next().unwrap_or(text);
        // sarama's constants begin like this, and its name for PLAIN is `SASLTypePlaintext`.
        let last = match last.strip_prefix("SASLType") {
            Some("Plaintext") => "plain",
            Some(rest) => rest,
            None => last,
        };
        rows.iter().find(|(own, _)| is_called(last, own)).map(|(_, value)| (*value).to_owned())
    };
    match key {
        PROTOCOL => among(&PROTOCOLS),
        MECHANISM => among(&MECHANISMS),
        SWITCH => (text == "true" || text == "false").then(|| text.to_owned()),
        "session.timeout.ms" | "max.request.size" => {
            let number = text.replace('_', "");
            let number = number.trim_end_matches(['L', 'l']);
            number.parse::<u64>().ok().map(|n| n.to_string())
        }
        // In templates and escapes, a part may change.
        _ => (kind == Kind::Quoted && !text.contains(['$', '{', '\\', '%', '<'])).then(|| text.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::ValueEncoding;

    /// The protocol, mechanism, user and password, with `?` for what is unknown.
    fn login(name: &str, code: &str) -> String {
        let text = Text::literal(
            comments::blank(name, code),
            Span::new(FileId(0), 0..code.len()),
            ValueEncoding::default(),
        );
        let found = find(&text).settings;
        let show = |key: &&str| match found.get(key) {
            Some(setting) => setting.value.known().unwrap_or("?").to_owned(),
            None => "-".to_owned(),
        };
        [PROTOCOL, MECHANISM, USER, PASSWORD].iter().map(show).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn reads_the_settings_of_each_library() {
        for (name, code, found) in [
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
            assert_eq!(login(name, code), found, "{code}");
        }
    }

    #[test]
    fn knows_what_is_open() {
        for code in [
            "if secure:\n    c['security.protocol'] = 'SASL_SSL'\n",
            "c = {\"security.protocol\": \"SASL_SSL\" if secure else \"PLAINTEXT\"}",
            "a = {\"security.protocol\": \"SASL_SSL\"}\nb = {\"security.protocol\": \"SSL\"}",
            "a = {\"bootstrap.servers\": x, \"security.protocol\": \"SASL_SSL\"}\nb = {\"bootstrap.servers\": y}",
        ] {
            assert_eq!(login("a.py", code), "? - - -", "{code}");
        }
        let main = "if __name__ == '__main__':\n    c['security.protocol'] = 'SASL_SSL'\n";
        assert_eq!(login("a.py", main), "SASL_SSL - - -");
    }
}
