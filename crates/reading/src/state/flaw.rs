//! The reasons why a tool's saved output cannot be used, and the error messages that reveal them.

use crate::source::Span;

/// A problem that makes a file with saved output, or a part of it, unusable.
#[derive(Debug, Clone, Copy)]
pub struct StateFlaw {
    /// The location that shows the problem.
    pub span: Span,
    /// The rest of a sentence that starts with the file's name, such as "is truncated".
    pub description: &'static str,
    /// The help text, which says how to get usable output.
    pub help: &'static str,
}

/// The texts of a [`StateFlaw`], without a location.
#[derive(Clone, Copy)]
pub(super) struct StateFlawCause {
    description: &'static str,
    help: &'static str,
}

impl StateFlawCause {
    pub(super) fn flaw_at(self, span: Span) -> StateFlaw {
        StateFlaw { span, description: self.description, help: self.help }
    }
}

/// The error for a recognised line or entry that cannot be parsed. The output is then assumed to be truncated.
pub(super) struct TruncatedOutput;

const PERMISSIONS_HELP: &str =
    "Save it again as a user with Describe and DescribeConfigs permissions on the cluster and all topics.";

pub(super) const EMPTY: StateFlawCause = StateFlawCause {
    description: "is empty: the tool failed, its user lacks permission, or there are no topics",
    help: "Run its command again, and read what it prints. If the cluster has no topics, delete the file.",
};
pub(super) const UNRECOGNISED: StateFlawCause = StateFlawCause {
    description: "is not a description from kafka-topics, kafka-configs, kafka-metadata-quorum or kafka-features",
    help: "Move it out of this folder. `kraftlint state` prints the commands whose output can be read.",
};
pub(super) const NUL_BYTES: StateFlawCause = StateFlawCause {
    description: "contains NUL bytes; probably UTF-16 without a byte order mark",
    help: "Save it as UTF-8.",
};
pub(super) const TRUNCATED: StateFlawCause =
    StateFlawCause { description: "is truncated", help: "Save the whole output again." };
pub(super) const HEADING_WITHOUT_SETTINGS: StateFlawCause = StateFlawCause {
    description: "has a heading but no settings: the request was denied, or the output is truncated",
    help: PERMISSIONS_HELP,
};
pub(super) const CONTRADICTION: StateFlawCause = StateFlawCause {
    description: "contradicts another output in its folder",
    help: "Use one folder for each cluster, and delete the older outputs.",
};
pub(super) const TOPIC_NOT_DESCRIBED: StateFlawCause = StateFlawCause {
    description: "has a topic that is missing from the output of kafka-topics, so that output is outdated or \
         truncated",
    help: "Save both outputs again.",
};

const AUTHORIZATION_FAILED: StateFlawCause =
    StateFlawCause { description: "shows that authorization failed", help: PERMISSIONS_HELP };
const AUTHENTICATION_FAILED: StateFlawCause = StateFlawCause {
    description: "shows that authentication failed",
    help: "Check the credentials and the trust store in the file for --command-config, and save it again.",
};
const CONNECTION_FAILED: StateFlawCause = StateFlawCause {
    description: "shows that the tool timed out, or could not connect",
    help: "Check --bootstrap-server, and save it again. A listener with TLS or authentication needs \
         --command-config.",
};
const TOOL_NOT_FOUND: StateFlawCause = StateFlawCause {
    description: "shows that the tool or its container was not found",
    help: "Correct the name in the command, and save it again.",
};
const TOOL_FAILED: StateFlawCause = StateFlawCause {
    description: "shows that the tool failed",
    help: "Fix the error in it, and save it again.",
};

/// Parts of the messages that a tool prints when it gives up, the most specific first.
///
/// A first letter is omitted where it can be in either case, as in `Authorization failed` and `Topic authorization failed`.
const FATAL_MESSAGES: [(&str, StateFlawCause); 7] = [
    ("AuthorizationException", AUTHORIZATION_FAILED),
    ("uthorization failed", AUTHORIZATION_FAILED),
    ("AuthenticationException", AUTHENTICATION_FAILED),
    ("uthentication failed", AUTHENTICATION_FAILED),
    ("TimeoutException", CONNECTION_FAILED),
    ("Timed out", CONNECTION_FAILED),
    ("Error while executing", TOOL_FAILED),
];

/// Parts of messages that only indicate a failure if the file has no results, the first match taking precedence.
///
/// They can also appear next to valid results, for example if the tool cannot write its log. `o such ` matches `No such container` and
/// `no such file`.
const SUSPECT_MESSAGES: [(&str, StateFlawCause); 6] = [
    ("could not be established", CONNECTION_FAILED),
    ("not found", TOOL_NOT_FOUND),
    ("is not running", TOOL_NOT_FOUND),
    ("Exception", TOOL_FAILED),
    ("o such ", TOOL_NOT_FOUND),
    ("Error", TOOL_FAILED),
];

/// Searches the unrecognised `lines` of a file that has no results for a message that explains why.
pub(super) fn find_failure_without_results(lines: &[(&str, Span)]) -> Option<StateFlaw> {
    find_message(&FATAL_MESSAGES, lines, |_| false)
        .or_else(|| find_message(&SUSPECT_MESSAGES, lines, |_| false))
}

/// Searches the unrecognised `lines` of a file that has results for a message that shows that a tool gave up.
///
/// Log lines at the levels `WARN`, `INFO` and `DEBUG` are ignored, since the tool may have recovered from what they report.
pub(super) fn find_failure_beside_results(lines: &[(&str, Span)]) -> Option<StateFlaw> {
    let is_minor_log_line =
        |line: &str| [" WARN ", " INFO ", " DEBUG "].iter().any(|level| line.contains(level));
    find_message(&FATAL_MESSAGES, lines, is_minor_log_line)
}

/// Returns the flaw for the first of the `messages` that occurs in a line that is not ignored.
fn find_message(
    messages: &[(&str, StateFlawCause)],
    lines: &[(&str, Span)],
    is_ignored: fn(&str) -> bool,
) -> Option<StateFlaw> {
    for (message, cause) in messages {
        for (line, span) in lines {
            if let Some(offset) = line.find(message)
                && !is_ignored(line)
            {
                let start = span.range().start + offset;
                return Some(cause.flaw_at(Span::new(span.file, start..start + message.len())));
            }
        }
    }
    None
}
