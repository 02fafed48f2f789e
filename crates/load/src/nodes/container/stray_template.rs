//! Recognises a YAML template for Kafka nodes that is listed among the services, so that it looks like a node itself.

use crate::shared::prelude::*;

/// Returns `true` if a service is only a template for other services, such as `x-kafka: &kafka`: it has no node id, a name that
/// suggests a template, and a YAML anchor.
pub(super) fn is_stray_template(reader: &Reader<'_>, process: &Process, node: &Node) -> bool {
    let mut name_parts = process.name.as_str().split(['-', '_']);
    node.id_setting().is_none()
        && name_parts.any(|part| matches!(part, "x" | "base" | "common" | "defaults" | "template"))
        && is_followed_by_anchor(reader, &process.name)
}

/// Returns `true` if the value of `key` begins with a YAML anchor, as in `base: &base`.
fn is_followed_by_anchor(reader: &Reader<'_>, key: &Text) -> bool {
    let after_key =
        reader.sources.file(key.file()).bytes().get(key.span().end as usize..).unwrap_or_default();
    after_key.iter().find(|byte| !b": \r\n".contains(byte)) == Some(&b'&')
}
