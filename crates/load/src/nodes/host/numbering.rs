//! Recognises Jinja templates that derive both the node id and the voter ids from the position of a host in an Ansible group:
//!
//! ```text
//! node.id={{ groups['kafka'].index(inventory_hostname) + 1 }}
//! controller.quorum.voters={% for host in groups['kafka'] %}{{ loop.index }}@{{ host }}:9093,{% endfor %}
//! ```

use crate::shared::prelude::*;
use crate::shared::properties::{standalone, template};
use kraftlint_model::HostNumbering;
use kraftlint_reading::jinja::TemplateSyntax;

/// Records the numbering of each node whose template was rendered without an inventory, so that its node id is unknown.
pub(super) fn add_for_unlisted_hosts(reader: &mut Reader<'_>, model: &mut Model) {
    let mut updates = Vec::new();
    for node in model.nodes.iter().filter(|node| node.process.is_none() && model.is_on_unlisted_hosts(node)) {
        let file = reader.sources.template_of(node.anchor.file);
        let name = reader.sources.name(file).to_owned();
        let Some(text) = reader.read_text(&name) else { continue };

        // Only the settings of this temporary node are used, so it needs no name or folder.
        let (parsed, _) = template::unconditional_properties(&text, TemplateSyntax::Jinja);
        let unrendered = standalone::build_node(file, "", "", &parsed, node.versions, false);
        updates.extend(find(&unrendered, &text).map(|numbering| (node.node_ref, numbering)));
    }
    model.update_nodes(updates, |node, numbering| node.numbering = Some(numbering));
}

/// Returns the node id and the voter id of the first host, if `template` derives both from the same group.
pub(super) fn find(node: &Node, template: &Text) -> Option<HostNumbering> {
    let id = normalise(unrendered_value(template, node.id_setting()?)?.as_str());
    let (group, id_offset) =
        id.strip_prefix("{{")?.strip_suffix("}}")?.split_once(".index(inventory_hostname)")?;

    // In `{% for host in groups.kafka %}{{ loop.index }}@…`, the first `}` ends the loop's header, and the voter id follows.
    let voters = unrendered_value(template, node.settings.get("controller.quorum.voters")?)?;
    let (before_host, _) = voters.split_once(b'@')?;
    let (loop_header, voter_id) = before_host.split_once(b'}')?;
    let (_, list) = loop_header.as_str().trim_start().strip_prefix("{%")?.split_once(" in ")?;
    if normalise(list.trim_end_matches(['%', '-'])) != group {
        return None;
    }

    let first_voter = first_loop_value(&normalise(voter_id.as_str()))?;
    Some(HostNumbering { first_node: parse_offset(id_offset)?, first_voter, place: voter_id.span() })
}

/// Returns the text after the `=` on the line of `setting` in `template`.
fn unrendered_value<'t>(template: &'t Text, setting: &Setting) -> Option<Slice<'t>> {
    let after_key = template.slice().range(setting.name.span().range().end..template.as_str().len());
    let (_, value) = after_key.split(b'\n').next()?.split_once(b'=')?;
    Some(value)
}

/// Returns the value of an expression such as `{{loop.index+10}}` in the first iteration.
fn first_loop_value(expression: &str) -> Option<i32> {
    let rest = expression.strip_prefix("{{loop.index")?.strip_suffix("}}")?;
    // `loop.index0` counts from 0, and `loop.index` from 1.
    match rest.strip_prefix('0') {
        Some(offset) => parse_offset(offset),
        None => parse_offset(rest)?.checked_add(1),
    }
}

/// Removes the spaces from a Jinja expression, and rewrites `groups['a']` as `groups.a`.
fn normalise(expression: &str) -> String {
    expression.replace([' ', '\r'], "").replace('"', "'").replace("['", ".").replace("']", "")
}

/// Parses an offset such as `+1` or `-1`. An empty text is 0.
fn parse_offset(text: &str) -> Option<i32> {
    if text.is_empty() { Some(0) } else { text.parse().ok() }
}

#[cfg(test)]
mod tests {
    use super::first_loop_value;

    #[test]
    fn first_value_of_a_loop_counter() {
        assert_eq!(first_loop_value("{{loop.index}}"), Some(1));
        assert_eq!(first_loop_value("{{loop.index0+10}}"), Some(10));
        assert_eq!(first_loop_value("{{host.id}}"), None);
    }
}
