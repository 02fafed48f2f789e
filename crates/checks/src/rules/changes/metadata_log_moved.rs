//! KL953: Kafka looks for the metadata log in another directory, and still reads the one that has it.

use super::undo::accept_if_log_is_in;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

const METADATA_DIR: &str = "metadata.log.dir";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs_with_data().filter_map(|pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old, new } = pair;
    let old_dir = cx.before.model.data_dirs(old).into_iter().find(|dir| dir.has_metadata)?;
    let dirs = cx.model.data_dirs(new);
    let from = dirs.iter().find(|dir| old_dir.holds_same_files(dir) == Some(true))?.path;
    let to = dirs.iter().find(|dir| dir.has_metadata && old_dir.holds_same_files(dir) == Some(false))?;

    let has_own_dir = new.settings.get(METADATA_DIR).is_some();
    let reason = if has_own_dir { "" } else { ", which is now the first of log.dirs" };

    let message = format!("the metadata log of {new} changes from {from} to {}{reason}", to.path);
    let finding = Finding::new(Code::KL953, to.value_span.unwrap_or(new.anchor), message)
        .label(format!("the log was in {from}"))
        .help("Kafka finds the log in the old directory, and does not start.")
        .advise(accept_if_log_is_in(cx, old, &old_dir, to))
        .advise(
            SettingAssignments::one(new, METADATA_DIR, from)
                .advice_after("Otherwise, to keep the log where it is,"),
        )
        .advise("If you want a dedicated disk for the log, see `kraftlint explain KL953`.")
        .node(new)
        .key(if has_own_dir { METADATA_DIR } else { "log.dirs" });
    Some(finding)
}
