//! A setting that changes in the files, while the saved state has a dynamic value for it.

use crate::base::advice::existing_data::CHECK_RETENTION;
use crate::base::changes::view::NodePair;
use crate::base::platform::operators::operator_updates;
use crate::base::prelude::*;
use crate::rules::changes::advice::tools_after;
use crate::rules::changes::together::{NodeFinding, once_per_value};
use crate::rules::state::drift::dynamic_values::{describe, let_files_win};
use crate::rules::state::values::{canonical, in_files, setting};
use kraftlint_knowledge::kafka::data_keys::{DataAtStake, data_at_stake};
use kraftlint_reading::state::{ClusterState, StateValue};

pub(super) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(state) = cx.state() else { return };
    let of_brokers = state.brokers.values().flat_map(|broker| broker.dynamic_settings.keys());

    for key in distinct(of_brokers.chain(state.dynamic_defaults.keys())) {
        out.extend(once_per_value(cx.pairs(), |pair| hidden(cx, state, pair, key)));
    }
}

/// What the state makes of a `finding` that only supposes a dynamic value. `None` if [`check`] reports it,
/// or if an operator changes that value.
pub(super) fn weigh(finding: Finding, cx: &OneChange<'_>, pair: NodePair<'_>, key: &str) -> Option<Finding> {
    if is_left_to_operator(pair, key) {
        return None;
    }
    let Some(state) = cx.state() else { return Some(finding) };
    if overriding(state, pair, key).is_some() {
        return None;
    }
    if !state.would_show_dynamic_value(pair.old.id(), key) {
        return Some(finding);
    }
    Some(finding.severity(Severity::Info).advise("If the saved state is current, no other value is stored."))
}

fn is_left_to_operator(NodePair { old, new }: NodePair<'_>, key: &str) -> bool {
    operator_updates(old, key) || operator_updates(new, key)
}

/// The dynamic value that keeps the new one from taking effect.
fn overriding<'s>(
    state: &'s ClusterState,
    NodePair { old, new }: NodePair<'_>,
    key: &str,
) -> Option<&'s StateValue> {
    let (stored, wanted) = (state.dynamic_value(old.id(), key)?, in_files(new, key)?);
    let is_written = setting(old, key).or(setting(new, key)).is_some();
    let changes = match in_files(old, key) {
        Some(was) => was != wanted,
        None => setting(old, key).is_none(),
    };
    let is_wanted = stored.known().is_some_and(|stored| canonical(key, stored) == wanted);
    (is_written && changes && !is_wanted).then_some(stored)
}

fn hidden(
    cx: &OneChange<'_>,
    state: &ClusterState,
    pair: NodePair<'_>,
    key: &str,
) -> Option<NodeFinding<Span>> {
    if is_left_to_operator(pair, key) {
        return None;
    }
    let stored = overriding(state, pair, key)?;
    let written = setting(pair.new, key);
    let changed = written.map_or(key, Setting::key);

    let winner = describe(cx, key, stored);
    let message = format!("{changed} changes in the files, but {winner} overrides it");
    let finding = match written {
        Some(written) => Finding::at(Code::KL965, written.place(), message).label("has no effect"),
        None => Finding::new(Code::KL965, pair.new.anchor, message).label("no longer sets it"),
    };

    let finding = finding
        .related(stored.span, "stored in the cluster")
        .key(changed)
        .help("A restart does not change that.")
        .advise(
            tools_after(cx, pair.new)
                .run_after("After this change,", let_files_win(state, pair.old.id(), pair.new, key)?),
        );
    // The files may keep less than the stored value does.
    let finding = if data_at_stake(key) == Some(DataAtStake::Retention) {
        finding.advise(CHECK_RETENTION)
    } else {
        finding
    };
    Some(NodeFinding { was: stored.span, finding })
}
