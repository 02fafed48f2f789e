//! Lists what a cluster needs beyond its files, so that the verdict "should form" can state its assumptions.

use super::link_summary::LinkState;
use super::roster::ClusterRoster;
use super::unknown_steps::inconclusive_answer;
use crate::base::prelude::*;
use crate::base::report::{Answer, FoundingCheck};
use crate::base::wording::gap_kinds::is_left_to_operator;
use crate::run::report::outside_requirements::{self, OutsideRequirement};
use crate::run::what_if::assumed_images::image_assumption;
use kraftlint_knowledge::image::EntrypointFormatting;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::BuildSource;

/// The replication factors that decide whether a message can be written and read.
const REPLICATION_FACTOR_KEYS: [&str; 2] = ["offsets.topic.replication.factor", "default.replication.factor"];

/// Returns the conditions that the files do not prove, but that must hold for the cluster to work. Each is a clause.
pub(super) fn conditions_of_success(roster: &ClusterRoster<'_>, answers: &[Answer]) -> Vec<&'static str> {
    let model = roster.cx.model;
    let mut conditions = distinct(roster.nodes.iter().filter_map(|node| image_assumption(node)));
    let mut processes = roster.nodes.iter().filter_map(|node| model.process_of(node));
    if processes.any(|process| process.build_source == BuildSource::Guessed) {
        conditions.push("the image is built from the Dockerfile that copies the property files");
    }
    conditions.extend(example_condition(roster));
    if roster.nodes.iter().any(|node| node.has_guarded_start) {
        conditions.push("the condition that guards the start script is true");
    }
    if inconclusive_answer(answers, FoundingCheck::ClusterId).is_some() {
        conditions.push("all nodes are formatted with the same cluster id");
    }
    conditions.extend(initial_voters_condition(roster));
    if inconclusive_answer(answers, FoundingCheck::ControllerPort).is_some() {
        conditions.push("the controller port is open to all nodes");
    }
    if roster.possible_controllers().any(|node| has_voter_below_non_headless_service(model, node)) {
        conditions.push(
            "the DNS of Kubernetes has pod names below a Service that is not headless, as CoreDNS does",
        );
    }

    let mut brokers = roster.nodes.iter().filter(|node| node.is_broker());
    if brokers.clone().any(|broker| !is_reachable_at_advertised_address(roster, broker)) {
        conditions.push("the brokers can be reached at their advertised addresses");
    }
    if brokers.any(|broker| REPLICATION_FACTOR_KEYS.iter().any(|key| has_unknown_value(broker, key))) {
        conditions.push(
            "the replication factors (which are not in these files) do not exceed the number of brokers",
        );
    }
    conditions
}

/// Returns the assumption about a missing env file, if a node has a value from an example such as `.env.example`.
pub(super) fn example_condition(roster: &ClusterRoster<'_>) -> Option<&'static str> {
    let real_path = roster.nodes.iter().find_map(|node| file_replaced_by_example(roster.cx.model, node))?;
    let is_filled_in = roster.nodes.iter().any(|node| !node.values_in_missing_env_files.is_empty());
    Some(match path::file_name(real_path) {
        _ if is_filled_in => "each missing env file is filled in from its example",
        ".env" => "the missing .env has the same values as its example",
        _ => "the missing env file has the same values as its example",
    })
}

/// Returns the path of a missing env file whose example gives `node` a setting, a variable or its image.
fn file_replaced_by_example<'m>(model: &'m Model, node: &Node) -> Option<&'m String> {
    let examples = &model.compose.env_examples;
    let process = model.process_of(node).filter(|_| !examples.is_empty())?;
    let settings = node.settings.iter().map(|setting| &setting.value);
    let values = settings.chain(process.variable_values()).chain(&process.image);
    values.flat_map(|value| value.slice().spans()).find_map(|span| examples.get(&span.file))
}

/// Returns how a dynamic quorum must have been formatted. Returns `None` if a controller may have static voters, or if
/// the files show who chooses its initial voters.
fn initial_voters_condition(roster: &ClusterRoster<'_>) -> Option<&'static str> {
    if !roster.possible_controllers().all(lacks_source_of_initial_voters) {
        return None;
    }
    Some(match roster.possible_controllers().count() {
        1 => "the controller was formatted with --standalone",
        _ => {
            "one controller was formatted with --standalone, or the first voters all got the same --initial-controllers list"
        }
    })
}

/// Returns `true` if `controller` has a dynamic quorum, and no image, operator or command names its initial voters.
fn lacks_source_of_initial_voters(controller: &Node) -> bool {
    controller.has_static_voters() == Some(false)
        && (controller.entrypoint.is_none()
            || controller.image.facts.formatting == EntrypointFormatting::ClusterIdOnly)
        && !is_left_to_operator(controller, "cluster.id")
        && !controller.likely_formats().iter().any(FormatCall::names_initial_voters)
}

/// Returns `true` if `node` has several voters, and one has a host such as `kafka-0.kafka` whose Service is not
/// headless. Kubernetes only guarantees such names for headless Services.
fn has_voter_below_non_headless_service(model: &Model, node: &Node) -> bool {
    let Some((_, voters)) = node.voters().filter(|(_, voters)| voters.len() > 1) else { return false };
    voters
        .iter()
        .filter_map(|voter| voter.host())
        .any(|host| model.non_headless_service_in(node, host).is_some())
}

/// Returns `true` if an operator chooses the address of `broker`, or if the other brokers reach that address. Without
/// a link to the broker, it is enough that `advertised.listeners` has no unknown part.
fn is_reachable_at_advertised_address(roster: &ClusterRoster<'_>, broker: &Node) -> bool {
    if is_left_to_operator(broker, "advertised.listeners") {
        return true;
    }
    match roster.links.to_broker(broker) {
        Some(link) => link.state == LinkState::Open,
        None => !has_unknown_value(broker, "advertised.listeners"),
    }
}

/// Returns `true` if `node` sets `key`, but a part of the value is not in the files.
fn has_unknown_value(node: &Node, key: &str) -> bool {
    node.settings.get(key).is_some_and(|setting| setting.value.known_str().is_none())
}

/// Returns what the nodes need from outside the files, sorted by name, each with the first setting that requires it.
pub(super) fn unchecked_requirements(roster: &ClusterRoster<'_>) -> Vec<(&'static str, Span)> {
    let mut requirements = Vec::new();
    for node in &roster.nodes {
        for requirement in distinct(outside_requirements::requirements_to_start(node)) {
            let name = match requirement {
                // Strimzi issues these certificates itself.
                OutsideRequirement::StrimziCertificates => continue,
                OutsideRequirement::Certificates => "TLS certificates",
                OutsideRequirement::SaslCredentials => "SASL credentials",
                OutsideRequirement::Plugins => "plugins",
            };
            if requirements.iter().all(|(listed, _)| *listed != name) {
                let span = outside_requirements::requirement_span(node, requirement);
                requirements.push((name, roster.cx.sources.origin(span)));
            }
        }
    }
    requirements.order_by_key(|(name, _)| *name);
    requirements
}
