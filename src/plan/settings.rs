//! Compares what Kafka runs with: its settings, its variables and its release.
//!
//! Another spelling, order or unit of the same value is not a difference.

use std::collections::BTreeMap;

use super::difference::{BeforeAndAfter, DifferenceKind, PlanDifference, PrintableValue};
use super::node_differences::NodeDifferences;
use crate::upgrade::{NewDefault, new_defaults};
use kraftlint_knowledge::kafka::spelling::normalise;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::{Node, SettingLookup};

/// The old and the new value of each key.
type Table<'k> = BTreeMap<&'k str, (EffectiveValue, EffectiveValue)>;

pub(super) fn compare(pair: &mut NodeDifferences<'_, '_>) {
    let (Some(old), Some(new)) = (pair.old.program(), pair.new.program()) else { return };

    let mut table = old.zip_values(new);
    // Ports are compared with the container, which also has their addresses.
    table.remove("ports");
    for group in synonyms::GROUPS {
        merge_synonyms(&mut table, group, pair);
    }

    for (key, (old, new)) in &table {
        let (kind, subject) = classify(key, pair);
        pair.compare(kind, subject, old, new, |text| normalise(key, text));
    }
    compare_releases(pair);
}

fn classify(key: &str, pair: &NodeDifferences<'_, '_>) -> (DifferenceKind, InputSubject) {
    let is_setting = pair.old.node.settings.get(key).is_some() || pair.new.node.settings.get(key).is_some();
    let looks_like_variable = key.starts_with(|c: char| !c.is_ascii_lowercase());
    if looks_like_variable && !is_setting {
        return (DifferenceKind::Variable, InputSubject::Variable(key.to_owned()));
    }
    (DifferenceKind::Setting, InputSubject::Setting(key.to_owned()))
}

/// Records a new release, and the defaults that change with it.
fn compare_releases(pair: &mut NodeDifferences<'_, '_>) {
    let (old, new) = (pair.old.node, pair.new.node);
    let may_be_same = old.versions.intersects(new.versions) && old.newer_release() == new.newer_release();
    if !names_release(old) || !names_release(new) || may_be_same {
        return;
    }

    let releases = BeforeAndAfter {
        old: PrintableValue::Set(old.describe_release()),
        new: PrintableValue::Set(new.describe_release()),
    };
    pair.add(DifferenceKind::Runtime, InputSubject::field("Kafka release"), Some(releases));
    pair.listed_new.extend(new.release_evidence.first().and_then(|evidence| evidence.span));

    for NewDefault { key, was, is, why, .. } in new_defaults(old, new) {
        if was.map(|text| normalise(key, text)) == is.map(|text| normalise(key, text)) {
            continue;
        }
        let old = was.map_or(PrintableValue::Unset, PrintableValue::Default);
        let new = is.map_or(PrintableValue::Unset, PrintableValue::Default);
        let values = Some(BeforeAndAfter { old, new });
        pair.differences.push(PlanDifference {
            why,
            ..PlanDifference::new(DifferenceKind::Default, InputSubject::Setting(key.to_owned()), values)
        });
    }
}

/// False if the release is only a guess from the node's keys.
fn names_release(node: &Node) -> bool {
    node.is_release_stated() && node.versions != VersionSet::all()
}

/// One of several keys that set the same thing, such as `log.retention.hours`, with its value.
struct Synonym {
    key: &'static str,
    /// In milliseconds; 0 for text.
    unit: i64,
    value: EffectiveValue,
}

/// Replaces the keys of `group` with the one that counts.
fn merge_synonyms(table: &mut Table<'_>, group: &[(&'static str, i64)], pair: &NodeDifferences<'_, '_>) {
    let &[(strongest, _), .., (weakest, weakest_unit)] = group else { return };

    let (mut old, mut new) = (Vec::new(), Vec::new());
    for &(key, unit) in group {
        if let Some((was, is)) = table.remove(key) {
            old.push(Synonym { key, unit, value: was });
            new.push(Synonym { key, unit, value: is });
        }
    }
    if old.is_empty() {
        return;
    }

    // The first key that is set counts. Only the weakest has a default.
    let default = |node| Synonym { key: weakest, unit: weakest_unit, value: default_of(node, weakest) };
    let old = old.into_iter().find(Synonym::is_set).unwrap_or_else(|| default(pair.old.node));
    let new = new.into_iter().find(Synonym::is_set).unwrap_or_else(|| default(pair.new.node));

    if old.key == new.key {
        table.insert(old.key, (old.value, new.value));
    } else {
        table.insert(strongest, (old.in_milliseconds(pair.old.node), new.in_milliseconds(pair.new.node)));
    }
}

fn default_of(node: &Node, key: &str) -> EffectiveValue {
    match node.lookup(key) {
        SettingLookup::Default(value) => EffectiveValue::Default(value),
        _ => EffectiveValue::Unknown,
    }
}

impl Synonym {
    fn is_set(&self) -> bool {
        matches!(self.value, EffectiveValue::Set(..))
    }

    /// Text stays as it is.
    fn in_milliseconds(self, node: &Node) -> EffectiveValue {
        let number = match self.value.text().map(str::parse::<i64>) {
            Some(Ok(number)) if self.unit > 0 => number,
            _ => return self.value,
        };

        // In every unit, -1 means that there is no limit.
        let milliseconds = number.saturating_mul(self.unit).max(-1);
        let place = if let EffectiveValue::Set(_, span) = self.value { span } else { node.anchor };
        EffectiveValue::Set(milliseconds.to_string(), place)
    }
}
