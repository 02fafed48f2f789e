//! Reports possible nodes in files that were skipped because of a `.gitignore`, when git cannot say whether it tracks them.
//!
//! This happens, for example, when kraftlint runs in a container without git.

use super::written::ROLE_AND_VOTER_KEYWORDS;
use crate::select::discover::unusual_names::is_worth_a_look;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, BareLine, OPERATOR_KINDS};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::{may_be_tracked, role_of};

/// Reports each of the `skipped` files that may define a node, unless it has since been opened for another reason.
pub(crate) fn report(reader: &mut Reader<'_>, skipped: &[String]) {
    for name in distinct(skipped) {
        if reader.sources.find(name).is_some() || !may_define_node(reader, name) {
            continue;
        }
        let Ok(file) = reader.open(name) else { continue };

        let gap = InputGap::new(Span::new(file, 0..0), GapCause::Elsewhere, may_be_tracked().to_string());
        reader.log.problems.push(ComposeProblem::NotSeen(gap));
    }
}

/// Returns `true` if discovery would search a file with this name, and its content suggests a node.
fn may_define_node(reader: &Reader<'_>, name: &str) -> bool {
    let is_searched = match role_of(name) {
        Some(role) => role != Role::Dotenv,
        None => is_worth_a_look(name),
    };
    is_searched && reader.content(name).is_ok_and(|content| has_sign_of_node(content.bytes()))
}

/// Returns `true` if `text` has server settings, looks like a compose file with a node, or deploys Kafka.
fn has_sign_of_node(text: &[u8]) -> bool {
    ROLE_AND_VOTER_KEYWORDS.iter().any(|keyword| kafka_signs::has_in_line(text, keyword))
        || kafka_signs::server_settings(text).is_some()
        || kafka_signs::may_be_compose_with_node(text)
        || (kafka_signs::may_name_server(text) && kafka_signs::lines(text).any(deploys_kafka))
}

/// Returns `true` if `line` names an image or a chart of Kafka, or the resource kind of a Kafka operator.
fn deploys_kafka(line: BareLine<'_>) -> bool {
    match line.pair() {
        Some(("image" | "chart", reference)) => kafka_signs::names_server(reference),
        Some(("kind", kind)) => OPERATOR_KINDS.contains(&kind),
        _ => false,
    }
}
