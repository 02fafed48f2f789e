//! A template that takes the node id and the ids of the voters from the positions of hosts in one group.

use crate::shared::prelude::*;
use crate::shared::properties::{standalone, template};
use kraftlint_model::HostNumbering;
use kraftlint_reading::jinja::TemplateSyntax;

/// For the templates that were filled in without an inventory, where the node id stays unknown.
pub(super) fn add_for_unlisted_hosts(reader: &mut Reader<'_>, model: &mut Model) {
    let mut found = Vec::new();
    for node in model.nodes.iter().filter(|node| node.process.is_none() && model.is_on_unlisted_hosts(node)) {
        let file = reader.sources.template_of(node.anchor.file);
        let name = reader.sources.name(file).to_owned();
        let Some(text) = reader.text(&name) else { continue };
        let (parsed, _) = template::certain(&text, TemplateSyntax::Jinja);
        let unfilled = standalone::node(file, "", "", &parsed, node.versions, false);
        found.extend(find(&unfilled, &text).map(|numbering| (node.at, numbering)));
    }
    model.update_nodes(found, |node, numbering| node.numbering = Some(numbering));
}

/// Where both start to count. That needs no inventory.
pub(super) fn find(node: &Node, template: &Text) -> Option<HostNumbering> {
    let written = |setting: &Setting| {
        let line = template.slice().range(setting.name.span().range().end..template.as_str().len());
        Some(line.split(b'\n').next()?.split_once(b'=')?.1)
    };

    let id = compact(written(node.id_setting()?)?.as_str());
    let (group, added) =
        id.strip_prefix("{{")?.strip_suffix("}}")?.split_once(".index(inventory_hostname)")?;

    let (entry, _) = written(node.settings.get("controller.quorum.voters")?)?.split_once(b'@')?;
    let (head, counter) = entry.split_once(b'}')?;
    let (_, list) = head.as_str().trim_start().strip_prefix("{%")?.split_once(" in ")?;
    if compact(list.trim_end_matches(['%', '-'])) != group {
        return None;
    }

    let expression = compact(counter.as_str());
    let rest = expression.strip_prefix("{{loop.index")?.strip_suffix("}}")?;
    let first_voter = match rest.strip_prefix('0') {
        Some(added) => summand(added)?,
        None => summand(rest)?.checked_add(1)?,
    };
    Some(HostNumbering { first_node: summand(added)?, first_voter, place: counter.span() })
}

/// Without spaces, and with `groups.a` for `groups['a']`.
fn compact(expression: &str) -> String {
    expression.replace([' ', '\r'], "").replace('"', "'").replace("['", ".").replace("']", "")
}

/// `+1`, `-1` or nothing.
fn summand(text: &str) -> Option<i32> {
    if text.is_empty() { Some(0) } else { text.parse().ok() }
}
