//! KL958: a broker that has data leaves its cluster.

use super::advice::{numbered, reassign, server, tool};
use crate::rules::prelude::*;
use model::change::NodeChange;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(other) = cx.later().find(|node| is_broker(node)).or_else(|| cx.later().next()) else { return };
    out.extend(cx.nodes.iter().filter_map(|node| judge(cx, *node, other)));
}

fn is_broker(node: &Node) -> bool {
    node.is_broker() || node.serves_clients()
}

/// `other` is a node that stays.
fn judge(cx: &OneChange<'_>, node: NodeChange<'_>, other: &Node) -> Option<Diagnostic> {
    let old = node.before.filter(|old| is_broker(old) && cx.has_data(old))?;
    let (finding, whom) = match node.after {
        None => {
            let message = format!("the broker {} is removed, with the partitions that it has", old.title());
            (
                Diagnostic::new(Code::KL958, other.anchor, message)
                    .label(format!("{old} was in this cluster")),
                id(old),
            )
        }
        Some(new) if new.is_controller() && !new.is_broker() => {
            let setting = new.settings.get("process.roles")?;
            let message = format!("{} is no longer a broker, but it has partitions", new.title());
            (
                Diagnostic::at(Code::KL958, setting.place(), message)
                    .label("had the role broker")
                    .key(setting.key()),
                id(old),
            )
        }
        Some(new) => {
            // Zero only stops it.
            let (was, is) = cx
                .before
                .model
                .copies(old)
                .zip(cx.model.copies(new))
                .filter(|(was, is)| (1..*was).contains(is))?;
            let place = cx.process_of(new)?.workload().count.as_ref().map_or(new.anchor, Text::span);
            let message =
                format!("{new} goes from {was} brokers to {is}, and the removed ones have partitions");
            (
                Diagnostic::new(Code::KL958, place, message).label(format!("was {was}")).key("replicas"),
                "the last brokers".to_owned(),
            )
        }
    };
    let unregister = format!(
        "Run `{} unregister --bootstrap-server {} --id {}`.",
        tool(other, "cluster"),
        server(other),
        old.id().map_or("ID".to_owned(), |id| id.to_string())
    );
    let plan = reassign(other, &format!("without {whom}"));
    let steps =
        [plan, "Apply this change.".to_owned()].into_iter().chain(old.is_kraft().then_some(unregister));
    let help = format!(
        "A partition without another replica has no leader then, and the others have one replica less. Reassign them first: {}",
        numbered(steps)
    );
    Some(finding.help(help).node(&node.after.unwrap_or(old).name))
}

fn id(node: &Node) -> String {
    node.id().map_or_else(|| node.name.clone(), |id| format!("broker {id}"))
}
