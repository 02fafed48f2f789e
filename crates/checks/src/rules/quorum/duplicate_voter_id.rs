//! KL112: the same id twice in a voter list. Kafka silently keeps only the last entry.

use crate::base::diagnostic::trace;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for listed in cx.listed() {
        let mut last = HashMap::default();
        for voter in listed.voters.iter() {
            let Some(id) = voter.id else { continue };
            let Some(first) = last.insert(id, voter) else { continue };
            let same = first.entry.as_str().eq_ignore_ascii_case(voter.entry.as_str());
            let message = if same {
                format!("voter {id} is listed twice")
            } else {
                format!(
                    "voter {id} is listed twice with different addresses; Kafka silently uses the last one"
                )
            };
            let (why, advice) = match same {
                true => (
                    "Kafka ignores the duplicate.",
                    "If you meant another controller, correct the entry; otherwise remove it.",
                ),
                false => (
                    "The quorum has one voter fewer than the list suggests, because Kafka ignores the \
                     first entry.",
                    "Give each controller one entry, with its own node.id.",
                ),
            };
            let mut finding = Finding::at(Code::KL112, voter.entry, message)
                .label(if same { "listed again" } else { "Kafka uses this one" })
                .related_value(first.entry, if same { "the same entry" } else { "Kafka ignores this one" })
                .help(why)
                .advise(advice)
                .node(listed.node)
                .key("controller.quorum.voters");
            if same {
                finding = finding.severity(Severity::Warning).effect(Effect::Hygiene, None);
            }
            out.push(finding);
        }
    }
}

/// If a template makes the voter list of the ids of the nodes, an id that is used twice is also listed twice.
pub(super) fn leave_to_node_ids(cx: &Context<'_>, found: &mut [Finding]) {
    let start = |span: Span| cx.sources.origin(Span { end: span.start + 1, ..span });
    let twice = found.iter().filter(|one| one.code == Code::KL101 && one.is_error());
    let ids = HashSet::from_iter(twice.flat_map(Finding::labels).map(|(label, _)| start(label.span)));

    for own in found.iter_mut().filter(|one| one.code == Code::KL112) {
        if trace::is_rendered(own.primary.span, cx.sources) && ids.contains(&start(own.primary.span)) {
            own.assessment.hidden_by.push(Code::KL101);
        }
    }
}
