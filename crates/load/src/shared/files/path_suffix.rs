//! Measures how well a path in a script matches a file of the project.

use kraftlint_knowledge::script;

/// Counts the trailing components of the path `written` that match those of `file`. Unknown parts of `written` act as wildcards.
///
/// For example, `/opt/kafka/config/server.properties` and `node1/config/server.properties` have two matching components.
pub(crate) fn count_matching_path_suffix(written: &str, file: &str) -> usize {
    written
        .rsplit('/')
        .zip(file.rsplit('/'))
        .take_while(|(pattern, name)| script::may_expand_to(pattern, name))
        .count()
}
