//! KL940: a node was started with a setting that the files do not have.

use std::collections::BTreeSet;

use crate::base::advice::assignments::SettingAssignments;
use crate::base::context::state::{OneState, RunningNode};
use crate::base::prelude::*;
use crate::base::wording::generated::is_only_modelled;
use crate::rules::state::values::{
    dynamic_setting, family, in_files, in_state, quotable, real_setting, setting,
};
use kraftlint_knowledge::image::samples::is_general_line;
use kraftlint_knowledge::kafka::data_keys::{DataAtStake, data_at_stake};
use kraftlint_reading::state::{BrokerState, StateValue};

/// One key of one node.
struct Difference<'m> {
    node: &'m Node,
    key: &'m str,
    /// `None` if the files do not set it.
    written: Option<&'m Setting>,
    /// `None` if the file of the running broker does not.
    real: Option<&'m StateValue>,
    /// The place in the state.
    evidence: Span,
}

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    let mut alike = Groups::default();
    for member in &cx.members {
        let Some(broker) = cx.broker(*member) else { continue };
        for key in keys(*member, broker) {
            // The value from the file is not in effect.
            if dynamic_setting(cx.state, cx.real_id(*member), key).is_some() {
                continue;
            }
            if member.revisions().all(|node| differs(broker, node, key))
                && !is_only_modelled(cx, member.new, setting(member.new, key))
            {
                let one = Difference::new(member.new, broker, key);
                let values =
                    (one.real.map(StateValue::known), one.written.map(|written| written.value.as_str()));
                alike.add((one.key, values, severity(cx, one.node, one.key)), one);
            }
        }
    }
    out.extend(alike.into_values().filter_map(|differences| finding(cx, &differences)));
}

/// One key for each thing that either side sets. The ids have their own check.
fn keys<'m>(member: RunningNode<'m>, broker: &'m BrokerState) -> BTreeSet<&'m str> {
    let written = member.new.settings.iter().map(Setting::key);
    let all = written.chain(broker.static_settings.keys().map(String::as_str));
    all.filter(|key| !matches!(*key, "node.id" | "broker.id")).filter_map(|key| family(key).pop()).collect()
}

fn differs(broker: &BrokerState, node: &Node, key: &str) -> bool {
    if is_from_sample(broker, node, key) {
        return false;
    }
    if setting(node, key).is_none() {
        if !node.is_complete() {
            return false;
        }
        // Kafka hides this value, but it is there. An image makes such keys of any variable.
        if real_setting(broker, key).is_some_and(|(_, value)| value.known().is_none()) {
            return node.process.is_none();
        }
    }
    in_files(node, key).zip(in_state(broker, node, key)).is_some_and(|(written, real)| written != real)
}

/// An image may start from Kafka's sample file, whose lines differ between releases.
fn is_from_sample(broker: &BrokerState, node: &Node, key: &str) -> bool {
    let Some((real_key, real)) = real_setting(broker, key) else { return false };
    let is_sampled =
        |one: &Setting| one.origin == SettingOrigin::Image && is_general_line(one.key(), one.value.as_str());

    real.known().is_some_and(|real| is_general_line(real_key, real))
        && setting(node, key).map_or_else(|| node.settings.iter().any(is_sampled), is_sampled)
}

impl<'m> Difference<'m> {
    fn new(node: &'m Node, broker: &'m BrokerState, key: &'m str) -> Difference<'m> {
        let written = setting(node, key);
        match real_setting(broker, key) {
            Some((key, real)) => Difference { node, key, written, real: Some(real), evidence: real.span },
            None => {
                let key = written.map_or(key, Setting::key);
                let evidence = broker.listed_keys.get(key).copied().unwrap_or(broker.span);
                Difference { node, key, written, real: None, evidence }
            }
        }
    }
}

/// Something that was not read may set the value on purpose.
pub(super) fn severity(cx: &Context<'_>, node: &Node, key: &str) -> Severity {
    let is_certain = node.is_image_known
        && node.gap_unless_installer().is_none()
        && !cx.model.is_in_doubt(node, DoubtAspect::Settings, key);
    if is_certain { Severity::Warning } else { Severity::Info }
}

fn finding(cx: &Context<'_>, all: &[Difference<'_>]) -> Option<Finding> {
    let first = all.first()?;
    let message = message(cx, first, &Vec::from_iter(all.iter().map(|one| one.node)));
    let mut finding = match first.written {
        Some(written) => Finding::at(Code::KL940, written.place(), message).label("in the files"),
        None => {
            Finding::new(Code::KL940, first.node.anchor, message).label(format!("does not set {}", first.key))
        }
    };

    for one in all {
        finding = finding.node(one.node).related_if(one.written, "here too");
    }
    if matches!(data_at_stake(first.key), Some(DataAtStake::Directory | DataAtStake::Retention)) {
        finding = finding
            .precaution("If other nodes share this line or file, keep their values, or they may lose data.");
    }
    match first.key {
        "node.id" | "broker.id" => finding = finding.breaks(&[FoundingCheck::NodeIds]),
        "controller.quorum.voters" => finding = finding.breaks(&[FoundingCheck::Voters]),
        _ => {}
    }
    let finding = finding.related(first.evidence, format!("{} runs with this", first.node));
    Some(
        finding
            .severity(severity(cx, first.node, first.key))
            .key(first.key)
            .help(danger(first.key))
            .advise(advice(cx, first)),
    )
}

fn message(cx: &Context<'_>, one: &Difference<'_>, nodes: &[&Node]) -> String {
    let key = one.key;
    let real = match (one.real, real_text(cx, one)) {
        (_, Some(text)) => format!("with {key}={text}"),
        (Some(_), None) => format!("with a value for {key}"),
        (None, None) => format!("without {key}"),
    };
    let written = match one.written {
        None => "do not set it".to_owned(),
        Some(written) => match quotable(cx, written.key(), written.value.known_str(), written.value.span()) {
            Some(text) if written.key() == key && !text.is_empty() => format!("set it to {text}"),
            Some(text) => format!("have {}={text}", written.key()),
            None if one.real.is_some() => "have a different value".to_owned(),
            None => "set it".to_owned(),
        },
    };

    let run = if nodes.len() == 1 { "runs" } else { "run" };
    format!("{} {run} {real}, but the files {written}", join_nodes(nodes))
}

fn real_text<'m>(cx: &Context<'_>, one: &Difference<'m>) -> Option<&'m str> {
    quotable(cx, one.key, one.real?.known(), one.evidence)
}

fn danger(key: &str) -> String {
    let result = match data_at_stake(key) {
        Some(DataAtStake::Directory) => {
            "With these files, the node no longer finds the data in a directory that they lack."
        }
        Some(DataAtStake::Retention) => {
            "If the files set a lower retention, Kafka permanently deletes the excess data."
        }
        _ => "The next deployment overwrites the running value.",
    };
    format!("It was edited by hand, or these files are not rolled out yet. {result}")
}

fn advice(cx: &Context<'_>, one: &Difference<'_>) -> Advice {
    let Difference { node, key, written, real, .. } = *one;
    if real.is_none() {
        return format!("To keep the running value, remove {key} from the files.").into();
    }

    let other_key = written.map(Setting::key).filter(|written| *written != key);
    let lead = match other_key {
        Some(other) => format!("To keep the running value, remove {other}, and"),
        None => "To keep the running value,".to_owned(),
    };
    match real_text(cx, one) {
        Some(text) => SettingAssignments::one(node, key, text).advice_after(lead),
        None => format!("{lead} copy {key} from the configuration that {node} was started with.").into(),
    }
}
