//! The answers of the six founding checks.

use std::borrow::Cow;

use serde::Serialize;

use crate::output::plain;
use kraftlint_checks::report::{Answer, Report};

/// It names no rules, so that the output never has the code of a finding that the user has hidden.
#[derive(Serialize)]
pub(super) struct JsonAnswer<'a> {
    check: &'static str,
    status: &'static str,
    reason: Cow<'a, str>,
    help: Option<&'a str>,
    file: Option<&'a str>,
    line: Option<usize>,
}

pub(super) fn json<'a>(answer: &'a Answer, report: &'a Report) -> JsonAnswer<'a> {
    JsonAnswer {
        check: answer.check.name(),
        status: answer.status.name(),
        reason: plain(&answer.reason),
        help: answer.help.as_deref(),
        file: answer.span.map(|span| report.sources.name(span.file)),
        line: answer.span.map(|span| report.sources.file(span.file).line_of(span.start) + 1),
    }
}
