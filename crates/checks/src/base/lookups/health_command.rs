//! The command of a health check: which Kafka tools it may use, and what decides its result.

use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::{HOLE, Text};

/// The Kafka tools that health checks use, without `.sh`.
pub(crate) const TOOLS: [&str; 11] = [
    "kafka-topics",
    "kafka-broker-api-versions",
    "kafka-metadata-quorum",
    "kafka-configs",
    "kafka-consumer-groups",
    "kafka-cluster",
    "kafka-get-offsets",
    "kafka-log-dirs",
    "kafka-features",
    "kafka-console-producer",
    "kafka-console-consumer",
];

/// Does one command alone decide the result of a health check? There may also be an alternative, another command, a pipe or a background
/// job.
pub(crate) fn is_one_command(test: &CommandWords) -> bool {
    let is_plain = |text: &str| {
        let substitutes = text.contains('$') && text.contains("$(");
        !substitutes && !text.contains(['|', ';', '&', '`', '\n', '!', HOLE])
    };
    if test.words.iter().all(|word| is_plain(word.as_str())) {
        return true;
    }
    is_plain(&without_exit(test).replace("&>", ""))
}

/// The text of a health check without what does not change its result: `|| exit 1` with any code but 0, and `2>&1`.
pub(crate) fn without_exit(test: &CommandWords) -> String {
    let text = test.words.iter().map(Text::as_str).collect::<Vec<_>>().join(" ").replace("2>&1", "");
    let fails = |end: &str| {
        let code = end.trim().trim_end_matches(';').strip_prefix("exit ");
        end.trim() == "false"
            || code.is_some_and(|code| code.trim().parse::<i32>().is_ok_and(|code| code != 0))
    };
    match text.rsplit_once("||") {
        Some((command, end)) if fails(end.trim_end_matches(['"', '\''])) => command.to_owned(),
        _ => text,
    }
}
