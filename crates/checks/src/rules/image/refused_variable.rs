//! KL612: a variable that makes the image's entrypoint stop.

use super::node_settings::{is_blank, is_partly_known};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(entry) = node.entrypoint.as_deref() else { return };
    if !entry.is_unmodified {
        return;
    }
    for (variable, called) in node.image.facts.refused_variables {
        let Some((name, value)) = node.variable(variable).filter(|(_, v)| !is_blank(v)) else { continue };
        let image = node.image.facts.title;
        let message = format!("{image} does not start when {variable} is set");
        let mut finding = Finding::new(Code::KL612, name.span(), message)
            .label("rejected by the image's start script")
            .help(format!(
                "Remove {variable}, or rename it if your own script reads it. Otherwise the image's start \
                 script exits with \"{called} is deprecated. Please use KAFKA_ADVERTISED_LISTENERS \
                 instead.\""
            ))
            .key(*called);
        // The value may be empty.
        if value.known_str().is_none() && value.slice().is_all_hole() || is_partly_known(name) {
            finding = finding.severity(Severity::Warning);
        }
        out.push(finding);
    }
}
