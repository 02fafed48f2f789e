//! Recognises, in text of any language, the calls of Kafka's admin tools that do more than create or read.

use kraftlint_reading::words::{contains_any, is_listed};

const ADMIN_TOOLS: &str = "kafka-acls kafka-client-metrics kafka-cluster kafka-configs kafka-consumer-groups \
    kafka-delegation-tokens kafka-delete-records kafka-features kafka-leader-election kafka-metadata-quorum \
    kafka-reassign-partitions kafka-share-groups kafka-streams-application-reset kafka-streams-groups kafka-topics \
    kafka-transactions";

/// The options and subcommands with which those tools change a cluster. `--delete` also stands for `--delete-offsets`.
const CHANGING_WORDS: [&str; 17] = [
    "--add",
    "--alter",
    "--application-id",
    "--cancel",
    "--delete",
    "--election-type",
    "--execute",
    "--expire",
    "--offset-json-file",
    "--remove",
    "abort",
    "add-controller",
    "disable",
    "downgrade",
    "remove-controller",
    "unregister",
    "upgrade",
];

/// The options that reveal one of the tools behind a function, as in `topics --delete --topic orders`.
const TYPICAL_OPTIONS: &str = "--allow-principal --entity-type --reset-offsets --topic";

/// Returns `false` if no statement of `text` [changes a cluster](changes_cluster). This is fast enough for whole files.
pub fn may_change_cluster(text: &str) -> bool {
    let has_tool =
        || text.contains("kafka-") && ADMIN_TOOLS.split_ascii_whitespace().any(|tool| text.contains(tool));
    (has_tool() || TYPICAL_OPTIONS.split(' ').any(|option| text.contains(option)))
        && contains_any(text, &CHANGING_WORDS)
}

/// Returns `true` if `statement` calls an admin tool that alters or deletes something.
pub fn changes_cluster(statement: &str) -> bool {
    let words = statement.split(|c: char| !c.is_ascii_alphanumeric() && !"-._".contains(c));
    let words = Vec::from_iter(words.map(|word| word.trim_end_matches(".sh").trim_end_matches(".bat")));
    let is_changing = |word: &&str| CHANGING_WORDS.contains(&word.trim_end_matches("-offsets"));
    if words.contains(&"--dry-run") && !words.contains(&"--execute") {
        return false;
    }
    if words.iter().any(|word| is_listed(word, ADMIN_TOOLS)) {
        // In `helm upgrade kafka-cluster`, the name is no tool.
        return words.iter().skip_while(|word| !is_listed(word, ADMIN_TOOLS)).any(is_changing);
    }
    words.iter().any(|word| is_listed(word, TYPICAL_OPTIONS))
        && words.iter().filter(|word| word.starts_with("--")).any(is_changing)
}
