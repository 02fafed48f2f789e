//! Which of the usual causes of a log line fit the program that wrote it, and which one is the likeliest.

use crate::base::diagnostic::Code;
use kraftlint_reading::words::contains_any;

/// The likeliest cause of a line with these words. The first entry that fits counts.
const LIKELIEST: [(&str, Code); 6] = [
    ("bootstrap", Code::KL801),
    ("Bootstrap broker", Code::KL801),
    // Until a client has reached a broker, its bootstrap servers have negative ids.
    ("node -", Code::KL801),
    ("(localhost/", Code::KL221),
    ("[RaftManager ", Code::KL117),
    ("must be a listener name defined in advertised.listeners", Code::KL230),
];

/// The connection that a line is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LoggedConnection {
    /// From a client to a broker.
    Client,
    /// From a node to a controller.
    Quorum,
}

impl LoggedConnection {
    pub(super) fn of(line: &str) -> Option<LoggedConnection> {
        if contains_any(line, &["[RaftManager ", "[NodeToControllerChannelManager "]) {
            return Some(LoggedConnection::Quorum);
        }
        let clients = [
            "[Producer clientId",
            "[Consumer clientId",
            "[AdminClient clientId",
            "rdkafka#",
            "from bootstrap.servers",
        ];
        contains_any(line, &clients).then_some(LoggedConnection::Client)
    }

    /// Whether a rule is only about the addresses of the other side.
    fn excludes(self, rule: Code) -> bool {
        use Code::{KL116, KL117, KL119, KL120, KL221, KL226, KL227, KL228, KL240, KL241, KL249, KL801};
        match self {
            LoggedConnection::Client => matches!(rule, KL116 | KL117 | KL119 | KL120 | KL240 | KL249),
            LoggedConnection::Quorum => matches!(rule, KL221 | KL226 | KL227 | KL228 | KL241 | KL801),
        }
    }
}

/// The `rules` that may explain `line`, the likeliest first.
pub(super) fn rank(mut rules: Vec<Code>, line: &str) -> Vec<Code> {
    if let Some(side) = LoggedConnection::of(line) {
        rules.retain(|rule| !side.excludes(*rule));
    }
    // The files may agree while a disk still has an earlier id.
    if line.contains("INCONSISTENT_CLUSTER_ID") && !rules.contains(&Code::KL134) {
        rules.push(Code::KL134);
    }

    let likeliest = LIKELIEST.iter().find(|(words, rule)| line.contains(words) && rules.contains(rule));
    if let Some((_, first)) = likeliest {
        rules.retain(|rule| rule != first);
        rules.insert(0, *first);
    }
    rules
}
