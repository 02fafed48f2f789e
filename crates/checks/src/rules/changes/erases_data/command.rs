//! KL974: a new command or task deletes a data directory.

use crate::rules::changes::together::once;
use crate::rules::changes::view::Pair;
use crate::rules::prelude::*;
use model::handling::Handling;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once(cx.pairs_with_data(), |pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> Option<Finding> {
    let erasure = Handling::of(cx.model, new.at).erasure.as_ref()?;
    if Handling::of(&cx.before.model, old.at).erasure.is_some() {
        return None;
    }

    let message = format!("this change deletes the data directory {}", erasure.dir);
    let finding =
        Finding::new(Code::KL974, erasure.place, message).label("deletes it each time that it runs").help(
            "Kafka keeps its messages and metadata there, not log files, and what no other node has is lost. \
             Remove this step. To free space, lower the retention instead.",
        );
    Some(finding)
}
