//! The nodes that git's ignore files hide where git cannot say what it tracks, as in a container without git.

use super::written::SIGNS;
use crate::select::discover::unusual_names::is_worth_a_look;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, BareLine, OPERATOR_KINDS};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::{may_be_tracked, role_of};

/// Names each of the `skipped` files that may be a node, and was not read for another reason.
pub(crate) fn report(reader: &mut Reader<'_>, skipped: &[String]) {
    for name in distinct(skipped) {
        if reader.sources.find(name).is_some() || !may_be_node(reader, name) {
            continue;
        }
        let Ok(file) = reader.open(name) else { continue };
        reader.log.problems.push(ComposeProblem::NotSeen(InputGap::new(
            Span::new(file, 0..0),
            GapCause::Elsewhere,
            may_be_tracked().to_string(),
        )));
    }
}

fn may_be_node(reader: &Reader<'_>, name: &str) -> bool {
    let is_searched = role_of(name).map_or_else(|| is_worth_a_look(name), |role| role != Role::Dotenv);
    is_searched && reader.content(name).is_ok_and(|content| has_sign_of_node(content.bytes()))
}

fn has_sign_of_node(text: &[u8]) -> bool {
    SIGNS.iter().any(|sign| kafka_signs::has_in_line(text, sign))
        || kafka_signs::server_settings(text).is_some()
        || kafka_signs::may_be_compose_with_node(text)
        || kafka_signs::may_name_server(text) && kafka_signs::lines(text).any(deploys_kafka)
}

/// Does the line name an image or a chart of Kafka, or the resource of an operator?
fn deploys_kafka(line: BareLine<'_>) -> bool {
    match line.pair() {
        Some(("image" | "chart", reference)) => kafka_signs::names_server(reference),
        Some(("kind", kind)) => OPERATOR_KINDS.contains(&kind),
        _ => false,
    }
}
