//! Why an output, or a part of it, cannot be used.

use crate::source::Span;

/// What is wrong with an output.
#[derive(Debug, Clone, Copy)]
pub struct StateFlaw {
    /// Where it shows.
    pub span: Span,
    /// The end of a sentence that starts with the name of the file.
    pub what: &'static str,
    /// What to do.
    pub help: &'static str,
}

#[derive(Clone, Copy)]
pub(super) struct StateFlawCause {
    what: &'static str,
    help: &'static str,
}

impl StateFlawCause {
    pub(super) fn at(self, span: Span) -> StateFlaw {
        StateFlaw { span, what: self.what, help: self.help }
    }
}

const WITH_RIGHTS: &str =
    "Save it again as a user with Describe and DescribeConfigs permissions on the cluster and all topics.";

pub(super) const EMPTY: StateFlawCause = StateFlawCause {
    what: "is empty: the tool failed, its user lacks permission, or there are no topics",
    help: "Run its command again, and read what it prints. If the cluster has no topics, delete the file.",
};
pub(super) const FOREIGN: StateFlawCause = StateFlawCause {
    what: "is not a description from kafka-topics, kafka-configs, kafka-metadata-quorum or kafka-features",
    help: "Move it out of this folder. `kraftlint state` prints the commands whose output can be read.",
};
pub(super) const NUL_BYTES: StateFlawCause = StateFlawCause {
    what: "contains NUL bytes; probably UTF-16 without a byte order mark",
    help: "Save it as UTF-8.",
};
pub(super) const CUT: StateFlawCause =
    StateFlawCause { what: "is truncated", help: "Save the whole output again." };
pub(super) const ONLY_HEADING: StateFlawCause = StateFlawCause {
    what: "has a heading but no settings: the request was denied, or the output is truncated",
    help: WITH_RIGHTS,
};
pub(super) const MIXED: StateFlawCause = StateFlawCause {
    what: "contradicts another output in its folder",
    help: "Use one folder for each cluster, and delete the older outputs.",
};
pub(super) const LACKS_TOPIC: StateFlawCause = StateFlawCause {
    what: "has a topic that is missing from the output of kafka-topics, so that output is outdated or \
         truncated",
    help: "Save both outputs again.",
};

const NO_RIGHTS: StateFlawCause =
    StateFlawCause { what: "shows that authorization failed", help: WITH_RIGHTS };
const NO_LOGIN: StateFlawCause = StateFlawCause {
    what: "shows that authentication failed",
    help: "Check the credentials and the trust store in the file for --command-config, and save it again.",
};
const NO_ANSWER: StateFlawCause = StateFlawCause {
    what: "shows that the tool timed out, or could not connect",
    help: "Check --bootstrap-server, and save it again. A listener with TLS or authentication needs \
         --command-config.",
};
const NOT_FOUND: StateFlawCause = StateFlawCause {
    what: "shows that the tool or its container was not found",
    help: "Correct the name in the command, and save it again.",
};
const FAILED: StateFlawCause =
    StateFlawCause { what: "shows that the tool failed", help: "Fix the error in it, and save it again." };

/// What a tool prints when it gives up, the most telling first.
const FATAL: [(&str, StateFlawCause); 7] = [
    ("AuthorizationException", NO_RIGHTS),
    ("uthorization failed", NO_RIGHTS),
    ("AuthenticationException", NO_LOGIN),
    ("uthentication failed", NO_LOGIN),
    ("TimeoutException", NO_ANSWER),
    ("Timed out", NO_ANSWER),
    ("Error while executing", FAILED),
];

/// These also appear beside a good answer, for example if the tool cannot write its log.
const SUSPECT: [(&str, StateFlawCause); 6] = [
    ("could not be established", NO_ANSWER),
    ("not found", NOT_FOUND),
    ("is not running", NOT_FOUND),
    ("Exception", FAILED),
    ("o such ", NOT_FOUND),
    ("Error", FAILED),
];

/// The error among the `others`: the lines of a file that are not a part of an answer.
pub(super) fn failure(others: &[(&str, Span)], has_answer: bool) -> Option<StateFlaw> {
    let is_passing =
        |line: &str| has_answer && [" WARN ", " INFO ", " DEBUG "].iter().any(|level| line.contains(level));
    let suspect = if has_answer { &[][..] } else { &SUSPECT };

    for (sign, cause) in FATAL.iter().chain(suspect) {
        for (line, span) in others {
            if let Some(at) = line.find(sign)
                && !is_passing(line)
            {
                let start = span.range().start + at;
                return Some(cause.at(Span::new(span.file, start..start + sign.len())));
            }
        }
    }
    None
}
