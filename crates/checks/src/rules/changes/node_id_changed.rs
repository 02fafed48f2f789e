//! KL950: a node that keeps its disk gets another id.

use super::advice::NEW_CLUSTER;
use super::own_disk::{self, pairs_with_disk, stored_ids};
use super::repairs::RepairedNodes;
use super::undo::accept_if_disk_has;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::english::capitalized;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, input_of};
use kraftlint_model::storage::disks::DataDir;

const WHY: &str = "Kafka only starts with the id that is in its meta.properties.";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::of(cx);
    let pairs = pairs_with_disk(cx).filter(|pair| !repairs.node_ids.contains(&pair.new.node_ref));
    out.extend(pairs.filter_map(|pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old, new } = pair;
    let (was, is) = (old.id()?, new.id()?);
    let stored = stored_ids(cx, pair).map(|ids| ids.node);
    // With a negative id, Kafka has chosen one itself.
    if was == is || was < 0 || stored == Some(is) {
        return None;
    }

    let setting = new.id_setting()?;
    let dir = own_disk::kept(cx, pair)?;
    // Nodes are paired by their disks, so the id also differs if two of them trade disks.
    if old.name != new.name && cx.earlier().any(|other| other.name == new.name) {
        return Some(disk_of_another_node(cx, pair, &dir, setting, is));
    }

    let keep = keep_or_replace(cx, pair, stored.unwrap_or(was));
    let (disk, advice) = match stored {
        Some(id) => (format!("{dir} was formatted for node {id}"), capitalized(&keep)),
        None => {
            let undo = accept_if_disk_has(cx, old, &format!("node.id={is}"));
            (format!("it keeps {dir}"), format!("{undo} If it has {was}, {keep}"))
        }
    };

    let message = format!("the id of {new} changes from {was} to {is}, but {disk}");
    let finding = Finding::at(Code::KL950, setting.place(), message)
        .label(format!("was {was}"))
        .related_if(dir.mount.map(|mount| &mount.target), "the same disk")
        .help(WHY)
        .advise(advice)
        .node(new)
        .key(setting.key());
    Some(finding)
}

fn disk_of_another_node(
    cx: &OneChange<'_>,
    NodePair { old, new }: NodePair<'_>,
    dir: &DataDir<'_>,
    id: &Setting,
    own_id: i32,
) -> Finding {
    let place = match dir.mount {
        Some(mount) => mount.target.span(),
        None => dir.value_span.unwrap_or(new.anchor),
    };

    let message = format!("{} now gets {dir}, which another node had", new.title());
    Finding::new(Code::KL950, place, message)
        .label(format!("was the disk of {old}"))
        .related_value(id.place(), "its id")
        .help(WHY)
        .advise(accept_if_disk_has(cx, old, &format!("node.id={own_id}")))
        .advise("Otherwise give each node the disk that it had.")
        .node(new)
        .key(id.key())
}

/// What to do if the disk has the id `was`. It starts in the middle of a sentence.
fn keep_or_replace(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>, was: i32) -> String {
    if let Some(input) = input_of(cx, new, GeneratedPart::NodeId) {
        if cx.earlier().any(|other| cx.before.health.has_any(other.node_ref, &[Code::KL101, Code::KL115])) {
            return format!(
                "{NEW_CLUSTER} With the old ids, other nodes cannot join. If this one has never run, accept the \
                 change with {ACCEPT}."
            );
        }
        return format!("leave {input} unchanged.");
    }

    if cx.before.health.has_any(old.node_ref, &[Code::KL101, Code::KL608]) {
        return format!(
            "leave the id {was} to the node that had it first, and give each of the others its own id."
        );
    }

    let other_way = match old.is_controller() {
        true => {
            "A controller with a different id is a new voter; `kraftlint explain KL956` shows how to add one."
        }
        false => "To use a different id, replace the broker as `kraftlint explain KL950` shows.",
    };
    format!("keep the id {was}. {other_way}")
}
