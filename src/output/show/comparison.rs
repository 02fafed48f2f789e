//! The settings of the nodes of one cluster, key by key.

use std::collections::BTreeMap;

use super::origins::ValueOrigin;
use crate::names::ShortNames;
use crate::output::marks::{FindingMark, FindingMarks};
use crate::output::{Views, plain};
use kraftlint_checks::report::Node;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::Groups;

/// It is no setting, but it must be the same on all nodes.
const CLUSTER_ID: &str = "cluster id";

const NOT_SET: &str = "(not set)";

/// More nodes get no columns, and those that lack a rare key are not named.
pub(super) const MANY_NODES: usize = 8;

/// One key, with a value for each node.
pub(super) struct KeyComparison<'r> {
    pub(super) key: String,
    pub(super) values: Vec<ComparedValue<'r>>,
}

pub(super) struct ComparedValue<'r> {
    pub(super) node: &'r str,
    /// Two secrets may differ, although both are shown as stars.
    written: Option<&'r str>,
    pub(super) shown: String,
    /// `None` if it is not set.
    pub(super) origin: Option<ValueOrigin<'r>>,
    pub(super) mark: Option<FindingMark>,
}

impl<'r> KeyComparison<'r> {
    pub(super) fn differs(&self) -> bool {
        self.values.iter().zip(self.values.iter().skip(1)).any(|(one, next)| one.written != next.written)
    }

    pub(super) fn mark(&self) -> Option<&FindingMark> {
        self.values.iter().find_map(|value| value.mark.as_ref())
    }

    /// The nodes that have the same value, unless only some of them are wrong to have it.
    pub(super) fn groups(&self) -> Vec<Vec<&ComparedValue<'r>>> {
        let mut groups = Groups::default();
        let mut first_node = HashMap::default();
        for (at, value) in self.values.iter().enumerate() {
            groups.add(*first_node.entry((value.written, value.mark.is_some())).or_insert(at), value);
        }
        groups.into_values().collect()
    }
}

/// In the order of the keys. A default is only there if `with_defaults` is true.
pub(super) fn all<'r>(
    nodes: &[&'r Node],
    names: &'r ShortNames<'_>,
    with_defaults: bool,
    views: &Views<'_>,
    marks: &FindingMarks<'_>,
) -> Vec<KeyComparison<'r>> {
    let mut by_key: BTreeMap<&str, BTreeMap<usize, ComparedValue<'r>>> = BTreeMap::new();
    for (at, node) in nodes.iter().enumerate() {
        for setting in node.settings.iter().filter(|setting| with_defaults || setting.origin != "default") {
            let value = ComparedValue {
                node: names.get(&node.name),
                written: Some(&setting.value),
                shown: plain(&views.value(&setting.key, &setting.value, setting.span)).into_owned(),
                origin: Some(ValueOrigin {
                    kind: setting.origin,
                    place: setting.span,
                    overrides: &setting.overrides,
                }),
                mark: marks.of_value(&node.name, &setting.key, setting.span),
            };
            by_key.entry(&setting.key).or_default().insert(at, value);
        }
    }

    let mut all = Vec::new();
    for (key, mut set) in by_key {
        if nodes.len() > MANY_NODES && set.len() < nodes.len() / 2 {
            let others = ComparedValue {
                node: "all others",
                written: None,
                shown: NOT_SET.to_owned(),
                origin: None,
                mark: None,
            };
            all.push(KeyComparison {
                key: plain(key).into_owned(),
                values: set.into_values().chain([others]).collect(),
            });
            continue;
        }
        let values = nodes
            .iter()
            .enumerate()
            .map(|(at, node)| set.remove(&at).unwrap_or_else(|| unset(node, key, names, marks)));
        all.push(KeyComparison { key: plain(key).into_owned(), values: values.collect() });
    }
    all
}

/// `None` if no file has one.
pub(super) fn cluster_ids<'r>(
    nodes: &[&'r Node],
    names: &'r ShortNames<'_>,
    marks: &FindingMarks<'_>,
) -> Option<KeyComparison<'r>> {
    let mut values = Vec::new();
    for node in nodes {
        let written = node.cluster_id.as_deref();
        let origin = node.cluster_id_origin.as_ref();
        values.push(ComparedValue {
            written,
            shown: plain(written.unwrap_or("(not known)")).into_owned(),
            origin: origin.map(|&(kind, place)| ValueOrigin { kind, place: Some(place), overrides: &[] }),
            ..unset(node, "cluster.id", names, marks)
        });
    }
    values
        .iter()
        .any(|value| value.written.is_some())
        .then(|| KeyComparison { key: CLUSTER_ID.to_owned(), values })
}

fn unset<'r>(
    node: &'r Node,
    key: &str,
    names: &'r ShortNames<'_>,
    marks: &FindingMarks<'_>,
) -> ComparedValue<'r> {
    let mark = marks.of_value(&node.name, key, None);
    ComparedValue {
        node: names.get(&node.name),
        written: None,
        shown: NOT_SET.to_owned(),
        origin: None,
        mark,
    }
}
