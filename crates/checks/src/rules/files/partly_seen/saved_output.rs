//! KL903: a saved output that is empty, cut short or refused.

use crate::rules::prelude::*;
use crate::rules::state::view::OneState;

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    for flaw in &cx.state.flaws {
        let message = format!("{} {}", path::file_name(cx.sources.name(flaw.span.file)), flaw.what);
        out.push(
            Finding::new(Code::KL903, flaw.span, message).help("Some checks were skipped.").advise(flaw.help),
        );
    }
}
