//! KL903: a saved output that is empty, cut short or refused.

use crate::base::context::state::OneState;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    for flaw in &cx.state.flaws {
        let message = format!("{} {}", path::file_name(cx.sources.name(flaw.span.file)), flaw.description);
        let kind = GapKind::UnusableState { problem: message.clone(), advice: flaw.help };
        out.push(super::skipped(flaw.span, message, kind).label(""));
    }
}
