//! A private image that is assumed to work like a vendor's. It may bring settings of its own, so no rule reports one as missing.
//!
//! But the verdict must not say "should form if it works like Bitnami's" where Bitnami's would refuse the same files.

use crate::base::founding_rule::{SERVERS, VOTERS};
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::base::wording::gap_kinds;
use crate::run::dispatch;
use crate::run::table::CHECKS;
use kraftlint_model::LoadedModel;

/// The condition for a node that only lacks a known image, but lists its quorum in the variables of one, or in a mounted file.
pub(crate) fn assumed_image(node: &Node) -> Option<&'static str> {
    let is_only_gap = !node.is_image_known && node.settings_gap.is_none() && node.built_image.is_none();
    let lists_quorum = || [VOTERS, SERVERS].iter().any(|key| node.settings.get(key).is_some());
    if !is_only_gap || !lists_quorum() || node.is_completed_by_snapshot {
        return None;
    }
    match node.image.facts.name().filter(|_| node.unknown_image_span.is_some()) {
        Some("bitnami") => Some("the image works like Bitnami's"),
        Some("confluent") => Some("the image works like Confluent's"),
        Some("apache") => Some("the image works like apache/kafka"),
        _ => gap_kinds::has_mounted_settings(node)
            .then_some("the image uses the mounted property file as it is"),
    }
}

/// Adds a hint for each further reason why such a node would not start with the vendor's image.
pub(crate) fn add_refusals(found: &mut Sink, loaded: &mut LoadedModel, settings: &Settings) {
    let model = &loaded.model;
    let unknown = model.nodes.iter().filter(|node| {
        !node.is_image_known && node.entrypoint.as_ref().is_some_and(|entry| !entry.is_unmodified)
    });
    let assumed = Vec::from_iter(unknown.filter_map(|node| Some((node.node_ref, assumed_image(node)?))));
    if assumed.is_empty() {
        return;
    }

    let known = HashSet::from_iter(found.iter().map(|finding| (finding.code, finding.primary.span)));
    let is_new_refusal = |finding: &Finding| {
        finding.is_error()
            && finding.impact.effect == Effect::RefusesStart
            && !known.contains(&(finding.code, finding.primary.span))
    };

    set_vendors(&mut loaded.model, &assumed, true);
    let cx = Context::new(loaded, settings);
    for (node, condition) in
        assumed.iter().filter_map(|(at, condition)| Some((cx.model.node(*at)?, condition)))
    {
        let refusals = dispatch::search_node(&CHECKS, &cx, node).into_iter().filter(is_new_refusal);
        found.extend(refusals.map(|finding| as_guess(finding, condition)));
    }
    drop(cx);
    set_vendors(&mut loaded.model, &assumed, false);
}

fn set_vendors(model: &mut Model, nodes: &[(NodeRef, &str)], is_vendors: bool) {
    for (at, _) in nodes {
        let Some(node) = model.nodes.get_mut(*at) else { continue };
        node.is_image_known = is_vendors;
        node.entrypoint.iter_mut().for_each(|entry| entry.is_unmodified = is_vendors);
    }
}

fn as_guess(mut finding: Finding, condition: &str) -> Finding {
    (finding.assessment.is_guessed, finding.impact.refused_in) = (true, VersionSet::NONE);
    finding.fixes.clear();
    finding.lower(
        Severity::Info,
        format!("kraftlint assumes that {condition}, and adds no settings of its own."),
    );
    finding
}
