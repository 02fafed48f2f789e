//! Weighs the findings about a change that only writes down what the cluster already runs with.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::identity::cluster_ids::{comparable, effective};
use crate::rules::state::values::{canonical, dynamic_setting, in_files, in_state, real_setting};
use kraftlint_model::snapshots::cluster_state::normalised_listeners;
use kraftlint_reading::state::ClusterState;

/// The state may be older than the earlier files, so each finding only goes down by one step.
pub(crate) fn weigh(cx: &OneChange<'_>, found: &mut Sink) {
    let Some(state) = cx.state() else { return };
    let pairs: HashMap<NodeRef, NodePair<'_>> = cx.pairs().map(|pair| (pair.new.node_ref, pair)).collect();

    for finding in found {
        let shown = |node| already_runs(state, finding.code, finding.keys.first()?, *pairs.get(node)?);
        let places: Option<Vec<Span>> = finding.nodes.iter().map(shown).collect();
        let Some([place, ..]) = places.as_deref() else { continue };

        let ceiling = if finding.is_error() { Severity::Warning } else { Severity::Info };
        // The reason leads the help text, so it is added below.
        finding.lower(ceiling, "");
        finding.push_related(*place, "the cluster already runs with the new value");
        finding.advice.insert(
            0,
            "If the saved state is up to date, this change only brings the files in line with the \
                 cluster, and you can accept it."
                .into(),
        );
    }
}

/// The place that shows the new value at work.
fn already_runs(
    state: &ClusterState,
    rule: Code,
    key: &str,
    NodePair { old, new }: NodePair<'_>,
) -> Option<Span> {
    use Code::*;
    if rule == KL951 {
        let real = state.cluster_id.as_ref()?;
        return (comparable(effective(new)?, new.versions)? == real.known()?).then_some(real.span);
    }

    let broker = state.brokers.get(&new.id()?)?;
    match rule {
        KL950 => (normalised_listeners(broker.advertised_listeners()?)? == old.normalised_listeners()?)
            .then_some(broker.span),
        // In a container, the same path may be on another volume.
        KL952 | KL953 | KL954 if new.process.is_some() => None,
        KL952 | KL953 | KL954 | KL956 | KL962 | KL963 | KL964 => {
            let (real, place) = match dynamic_setting(state, new.id(), key) {
                Some((key, stored)) => (canonical(key, stored.known()?), stored.span),
                None => (
                    in_state(broker, new, key)?,
                    real_setting(broker, key).map_or(broker.span, |(_, value)| value.span),
                ),
            };
            (in_files(new, key)? == real && in_files(old, key)? != real).then_some(place)
        }
        _ => None,
    }
}
