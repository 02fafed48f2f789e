//! Finds file paths in text, and recognises the files that are not meant for a Kafka server.

use crate::shared::prelude::*;

/// The words in a file name that mark it as documentation, or as configuration for a client or another program.
const NON_SERVER_WORDS: [&str; 8] =
    ["admin", "client", "connect", "consumer", "md", "producer", "tools", "zookeeper"];

/// Returns the words in `text` that may be paths, because they contain a dot or a slash.
pub(super) fn paths_in_text(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"./-_@".contains(c))
        .filter(|word| word.contains(['.', '/']))
}

/// Returns the possible paths in the settings of `node`, including those in references to a config provider.
pub(super) fn paths_in_settings(node: &Node) -> impl Iterator<Item = &str> {
    node.settings
        .iter()
        .chain(&node.provider_settings)
        .flat_map(|setting| paths_in_text(setting.value.as_str()))
}

/// Returns `true` if the name of `file` shows that the server does not read it, as with `tools-log4j.properties`.
pub(super) fn is_non_server_file(file: &str) -> bool {
    path::file_name(file).split(['.', '-', '_']).any(|word| NON_SERVER_WORDS.contains(&word))
}
