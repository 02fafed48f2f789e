//! A host such as `3f2a9c41d07e` is the id of a container. Only a broker hands that out; nobody writes it into a file.

/// What such a line means.
pub(super) const MEANING: &str =
    "The broker advertises its container id as its host name, which the client cannot resolve.";

/// Does a line about an unknown host name the id of a container?
pub(super) fn names_container_id(line: &str) -> bool {
    let after_marks = ["to node ", "Exception: ", "resolve '"].map(|mark| line.split_once(mark));
    after_marks
        .into_iter()
        .flatten()
        .any(|(_, rest)| is_container_id(rest.split([':', ' ']).next().unwrap_or(rest)))
}

fn is_container_id(host: &str) -> bool {
    host.len() == 12 && host.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}
