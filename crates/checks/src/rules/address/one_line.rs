//! Gives one line to paste to the findings about a node's advertised listeners. Otherwise each would keep the other's fault.

use crate::base::finding::advice::NewValues;
use crate::base::prelude::*;

const KEY: &str = "advertised.listeners";

pub(crate) fn join_advice(cx: &Context<'_>, found: &mut [Finding]) {
    let is_unadvertised = |finding: &&Finding| finding.code == Code::KL247;
    let nodes: HashSet<NodeRef> =
        found.iter().filter(is_unadvertised).flat_map(|finding| &finding.nodes).copied().collect();
    if nodes.is_empty() {
        return;
    }

    let mut by_node = Groups::default();
    for finding in found.iter_mut().filter(|finding| finding.is_serious()) {
        if let Code::KL221 | Code::KL226 | Code::KL227 | Code::KL247 = finding.code
            && let Some(values) = finding.advice.iter_mut().find_map(new_line)
            && nodes.contains(&values.node)
        {
            by_node.add(values.node, values);
        }
    }
    for (node, mut all) in by_node {
        if let Some(joined) = cx.model.node(node).and_then(|node| joined(node, &all)) {
            all.iter_mut().for_each(|values| **values = joined.clone());
        }
    }
}

fn new_line(advice: &mut Advice) -> Option<&mut NewValues> {
    let Advice::Set(values) = advice else { return None };
    advertised(values).is_some().then_some(values)
}

fn advertised(values: &NewValues) -> Option<&str> {
    values.values.iter().find(|(key, _)| key == KEY).map(|(_, value)| value.as_str())
}

/// The advice with the most settings, and the entries that the others add. `None` if they change more than that.
fn joined(node: &Node, all: &[&mut NewValues]) -> Option<NewValues> {
    let old = node.settings.get(KEY)?.value.known_str()?.trim().trim_end_matches(',');
    let added_by = |values: &NewValues| {
        let added = advertised(values)?.strip_prefix(old)?.strip_prefix(',')?;
        (values.values.len() == 1).then(|| added.to_owned())
    };

    let mut changing = all.iter().filter(|values| added_by(values).is_none());
    let base = changing.next().or(all.first())?;
    if changing.any(|other| other != base) {
        return None;
    }

    let mut joined = NewValues::clone(base);
    let (_, line) = joined.values.iter_mut().find(|(key, _)| key == KEY)?;
    for entry in all.iter().filter_map(|values| added_by(values)) {
        let name = entry.split_inclusive("://").next()?;
        if !line.split(',').any(|known| known.trim().starts_with(name)) {
            line.extend([",", &entry]);
        }
    }
    Some(joined)
}
