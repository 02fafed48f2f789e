//! KL001 for a file in UTF-16 without a byte order mark, which no reader understands.

use crate::base::prelude::*;
use knowledge::kafka::mention::has_telltale_word;
use reading::by_name;
use reading::source::{File, Role, role_of};

/// Names each such file that may matter, unless a finding in `out` already does.
pub(super) fn find(cx: &WholeRun<'_>, out: &mut Sink) {
    let has_kafka = std::cell::LazyCell::new(|| {
        cx.sources.ids().any(|id| has_telltale_word(cx.sources.file(id).as_str()))
    });
    for id in cx.sources.ids().filter(|id| cx.sources.file(*id).content().is_full_of_nuls()) {
        if !*has_kafka || out.iter().any(|finding| finding.primary.span.file == id) {
            continue;
        }

        let file = cx.sources.file(id);
        let message = "this file contains NUL bytes; probably UTF-16 without a byte order mark";
        let finding = Finding::new(Code::KL001, Span::new(id, 0..0), message).help(
            "kraftlint could not check it, and Kafka and the usual tools cannot read it. Save it as UTF-8.",
        );
        out.push(match is_kafka_configuration(file) {
            true => finding.effect(Effect::RefusesStart, None),
            false => finding.severity(Severity::Warning).effect(Effect::Misbehaves, None),
        });
    }
}

fn is_kafka_configuration(file: &File) -> bool {
    matches!(role_of(file.name()), Some(Role::Properties | Role::Yaml | Role::Script))
        && !by_name::is_sample(file.name())
        && has_telltale_word(file.as_str())
}
