//! KL950: a node that keeps its disk gets another id.

use super::advice::NEW_CLUSTER;
use super::repairs::Repairs;
use crate::base::changes::view::Pair;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::prelude::*;
use crate::base::wording::generated::{Part, input_of};
use model::storage::disks::DataDir;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = Repairs::of(cx);
    let pairs = cx.pairs_with_data().filter(|pair| !repairs.node_ids.contains(&pair.new.at));
    out.extend(pairs.filter_map(|pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: Pair<'_>) -> Option<Finding> {
    let Pair { old, new } = pair;
    let (was, is) = (old.id()?, new.id()?);
    // With a negative id, Kafka has chosen one itself.
    if was == is || was < 0 {
        return None;
    }

    let setting = new.id_setting()?;
    let dir = cx.kept_dir(pair)?;
    // Nodes are paired by their disks, so the id also differs if two of them trade disks.
    if old.name != new.name && cx.earlier().any(|other| other.name == new.name) {
        return Some(disk_of_another_node(pair, &dir, setting, was));
    }

    let message =
        format!("the id of {new} changes from {was} to {is}, but {dir} was formatted for node {was}");
    let finding = Finding::at(Code::KL950, setting.place(), message)
        .label(format!("was {was}"))
        .related_if(dir.mount.map(|mount| &mount.target), "has the old id")
        .help("Kafka does not start, because meta.properties has the old id.")
        .advise(keep_or_replace(cx, pair, was))
        .node(new)
        .key(setting.key());
    Some(finding)
}

fn disk_of_another_node(
    Pair { old, new }: Pair<'_>,
    dir: &DataDir<'_>,
    id: &Setting,
    stored_id: i32,
) -> Finding {
    let place = match dir.mount {
        Some(mount) => mount.target.span(),
        None => dir.set.unwrap_or(new.anchor),
    };

    let message = format!("{} now gets {dir}, which was formatted for node {stored_id}", new.title());
    Finding::new(Code::KL950, place, message)
        .label(format!("was the disk of {old}"))
        .related_value(id.place(), "its id")
        .help(
            "Kafka does not start, because meta.properties has the other id. Give each node the disk that \
             it had.",
        )
        .node(new)
        .key(id.key())
}

fn keep_or_replace(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>, was: i32) -> Advice {
    if let Some(input) = input_of(cx, new, Part::NodeId) {
        if cx.earlier().any(|other| cx.before.health.has_any(other.at, &[Code::KL101, Code::KL115])) {
            let advice = format!(
                "With the old ids, other nodes cannot join. If this one has never run, accept the change with {ACCEPT}. \
                 Otherwise, {NEW_CLUSTER}"
            );
            return advice.into();
        }
        return format!("Leave {input} unchanged.").into();
    }

    if cx.before.health.has_any(old.at, &[Code::KL101, Code::KL608]) {
        let advice = format!(
            "Several nodes had the id {was}. Leave it to the one that the cluster knows by it, and give each of \
             the others an id of its own."
        );
        return advice.into();
    }

    let other_way = match old.is_controller() {
        true => {
            "A controller with another id is another voter; `kraftlint explain KL956` shows how to add one."
        }
        false => "To get another one, replace the broker as `kraftlint explain KL950` shows.",
    };
    format!("Keep the id {was}. {other_way}").into()
}
