//! KL604: apache/kafka uses its own configuration only when no variable becomes a setting.

use super::node_settings::{from_variables, has, lacking};
use crate::rules::count as counted;
use crate::rules::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(entry) = node.entry.as_deref() else { return };
    let ours = matches!(node.image.family, Family::Apache | Family::ApacheNative);
    if !ours || !entry.pristine || !entry.complete || entry.file.is_some() || node.incomplete.is_some() {
        return;
    }
    // This would be a ZooKeeper-mode broker.
    if has(node, "zookeeper.connect") {
        return;
    }
    let variables: Vec<&Text> = from_variables(node).map(|s| &s.name).collect();
    let (first, lacking) = match variables.first() {
        Some(first) => (*first, lacking(node)),
        // In 3.7.0 only, a typo in the wrapper's list turns this variable into a setting (apache/kafka#15345).
        None if node.versions.within(VersionSet::parse("3.7.0")) => {
            let Some((name, _)) = node.variable("KAFKA_HEAP_OPTS") else { return };
            (name, NEEDED.to_vec())
        }
        None => return,
    };
    if !lacking.is_empty() {
        out.push(finding(node, first, variables.len(), &lacking));
    }
}

const NEEDED: [&str; 4] =
    ["process.roles", "node.id", "controller.listener.names", "controller.quorum.voters"];

fn finding(node: &Node, first: &Text, count: usize, lacking: &[&'static str]) -> Diagnostic {
    let image = node.image.family.title();
    let what = match count {
        0 | 1 => format!("{first} replaces"),
        n => format!("{first} and {} replace", counted(n - 1, "more KAFKA_ variable")),
    };
    let is = if lacking.len() == 1 { "is" } else { "are" };
    let listeners =
        Some("listeners").filter(|key| node.settings.get(key).is_none() && !lacking.contains(key));
    let needed: Vec<String> = lacking
        .iter()
        .copied()
        .chain(listeners)
        .map(|key| format!("KAFKA_{}", key.replace('.', "_").to_uppercase()))
        .collect();
    let help = if count == 0 {
        format!("This is a bug of {image} 3.7.0, which takes {first} for a setting. Use 3.7.1 or later.")
    } else {
        format!(
            "{image} uses its own server.properties only if no variable becomes a setting. Set {} too, or mount a \
             folder with a complete server.properties at /mnt/shared/config.",
            join_names(&needed)
        )
    };
    let message =
        format!("{what} the whole default configuration of {image}, so {} {is} missing", join_names(lacking));
    let mut finding = Diagnostic::new(Code::KL604, first.span(), message)
        .label(if count > 1 { "the first of them" } else { "this switches off the default configuration" })
        .related(node.anchor, format!("{node} needs a complete configuration"))
        .help(help)
        .effect(Effect::RefusesStart, Some(RefusedBy::Config));
    for key in lacking {
        finding = finding.key(*key);
    }
    finding
}
