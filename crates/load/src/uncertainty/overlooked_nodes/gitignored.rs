//! Reports possible nodes in files that were skipped because of a `.gitignore`, when git cannot say whether it tracks them.
//!
//! This happens, for example, when kraftlint runs in a container without git.

use crate::select::discover::unusual_names::needs_content_check;
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::ROLE_AND_VOTER_KEYWORDS;
use crate::shared::search::kafka_signs::{self, OPERATOR_KINDS, StrippedLine};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::{role_of, tracking_unknown_error};

/// Reports each of the `skipped` files that may define a node, unless it has since been opened for another reason.
pub(crate) fn report(reader: &mut Reader<'_>, skipped: &[String]) {
    for name in distinct(skipped) {
        if reader.sources.find(name).is_some() || !may_define_node(reader, name) {
            continue;
        }
        let Ok(file) = reader.open(name) else { continue };

        let gap =
            InputGap::new(Span::new(file, 0..0), GapCause::Elsewhere, tracking_unknown_error().to_string());
        reader.log.problems.push(ComposeProblem::UnreadInput(gap));
    }
}

/// Returns `true` if discovery would search a file with this name, and its content suggests a node.
fn may_define_node(reader: &Reader<'_>, name: &str) -> bool {
    let is_searched = match role_of(name) {
        Some(role) => role != Role::Dotenv,
        None => needs_content_check(name),
    };
    is_searched && reader.content(name).is_ok_and(|content| has_sign_of_node(content.bytes()))
}

/// Returns `true` if `text` has server settings, looks like a compose file with a node, or deploys Kafka.
fn has_sign_of_node(text: &[u8]) -> bool {
    ROLE_AND_VOTER_KEYWORDS.iter().any(|keyword| kafka_signs::contains_outside_comments(text, keyword))
        || kafka_signs::first_server_setting(text).is_some()
        || kafka_signs::may_be_compose_with_node(text)
        || (kafka_signs::may_name_server(text) && kafka_signs::lines(text).any(deploys_kafka))
}

/// Returns `true` if `line` names an image or a chart of Kafka, or the resource kind of a Kafka operator.
fn deploys_kafka(line: StrippedLine<'_>) -> bool {
    match line.key_and_value() {
        Some(("image" | "chart", reference)) => kafka_signs::is_server_chart_or_image(reference),
        Some(("kind", kind)) => OPERATOR_KINDS.contains(&kind),
        _ => false,
    }
}
