//! KL002 in the configuration file of a program beside Kafka.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let Some((span, why)) = &neighbour.syntax_error else { continue };
        let message = format!("{} cannot parse this YAML: {why}", neighbour.title());
        let finding = Finding::new(Code::KL002, *span, message);
        // Its own parser may accept more.
        let finding = finding.label("here").severity(Severity::Warning).effect(Effect::Misbehaves, None);
        out.push(finding.help(
            "Check the indentation and the quotes on this line and the one before it. Until the file is \
             fixed, none of these settings take effect.",
        ));
    }
}
