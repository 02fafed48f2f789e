//! Accounts for all else that reaches a node: each part that differs is listed, unless the model explains it.

use std::cell::LazyCell;

use super::difference::{DifferenceKind, PlanDifference};
use super::document::{ComparedDocument, ComparedLine, LineEdit, first_difference};
use super::node_differences::NodeDifferences;
use super::parts::{ChangedPart, PartComparison};
use super::side::NodeInRevision;
use kraftlint_knowledge::kafka::setting::{Setting, SettingOrigin};
use kraftlint_model::diff::node_inputs::{CONTAINER_DEFINITION_PART, ENCRYPTED_VARIABLES_PART, InputContent};
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// Source: `VolumeHash` in Compose's `pkg/compose/hash.go`.
const MAY_RECREATE_VOLUME: &str = "a volume's definition changes, so Compose will offer to recreate the volume, \
    which erases its data; answer no, and do not pass --yes";

/// Comes after all other comparisons, so that it does not repeat what they have found.
pub(super) fn compare<'r>(pair: &mut NodeDifferences<'_, 'r>, comparison: &PartComparison<'_, 'r>) {
    let (was, is) = (pair.old, pair.new);
    let (old, new) = (LazyCell::new(|| Understood::new(was)), LazyCell::new(|| Understood::new(is)));

    let mut is_recreated = false;
    for changed in comparison.changes(&was.node.inputs, &is.node.inputs) {
        if let (Some(InputContent::BeyondLimit(why)), _) | (_, Some(InputContent::BeyondLimit(why))) =
            (changed.old, changed.new)
        {
            pair.doubts.insert(format!("{} was not compared: {why}", changed.difference.key));
            continue;
        }
        if is_for_others(was, changed.name, changed.old) && is_for_others(is, changed.name, changed.new) {
            continue;
        }
        // A stack has no such part, so it comes and goes with the evidence for Swarm, although the service stays as it is.
        if changed.name == CONTAINER_DEFINITION_PART && (was.is_in_swarm() || is.is_in_swarm()) {
            continue;
        }

        if changed.name == ENCRYPTED_VARIABLES_PART {
            pair.doubts
                .insert(format!("it is not known which of the {ENCRYPTED_VARIABLES_PART} have changed"));
        }

        pair.doubts.extend(may_be_refused(&changed));
        if let InputSubject::Resource { kind, field, .. } = &changed.difference.subject
            && kind == "volume"
            && field != "external"
        {
            pair.doubts.insert(MAY_RECREATE_VOLUME.to_owned());
        }

        pair.takes = pair.takes.max(changed.takes);
        if changed.name == CONTAINER_DEFINITION_PART {
            is_recreated = true;
            continue;
        }

        let is_listed = touches(changed.old, &pair.listed_old) || touches(changed.new, &pair.listed_new);
        let is_explained = is_listed || (old.has_value(changed.old) && new.has_value(changed.new));
        if !is_explained && let Some(difference) = beyond_settings(&changed, &old, &new) {
            pair.differences.push(difference.clone());
            pair.parts.insert(difference, changed);
        }
    }

    if is_recreated && !pair.differences.iter().any(|difference| difference.needs_restart) {
        pair.differences.push(recreation(is));
    }
}

fn recreation(side: NodeInRevision<'_, '_>) -> PlanDifference {
    let (key, why) = match side.is_in_kubernetes() {
        true => ("pod template", "Kafka's settings do not change, but Kubernetes replaces the pods."),
        false => (
            "service definition",
            "Kafka's settings do not change, but the next `docker compose up -d` recreates the container.",
        ),
    };
    PlanDifference {
        why: vec![why],
        ..PlanDifference::new(DifferenceKind::Runtime, InputSubject::Definition(key), None)
    }
}

/// Kubernetes fills in these fields of a claim or a Service, and then keeps them.
fn may_be_refused(changed: &ChangedPart<'_>) -> Option<String> {
    const FILLED_IN: [&str; 3] = ["spec.clusterIP", "spec.storageClassName", "spec.volumeName"];
    let (None, Some(InputContent::Values(values))) = (changed.old, changed.new) else { return None };
    if !FILLED_IN.contains(&changed.name) || values.first()?.as_str() == "None" {
        return None;
    }
    Some(format!(
        "Kubernetes rejects {} unless it already chose the same value; check with `kubectl apply --dry-run=server`",
        changed.difference.key
    ))
}

/// Nodes often share a folder or a Secret, of which each only reads its own settings and key store.
fn is_for_others(side: NodeInRevision<'_, '_>, name: &str, content: Option<&InputContent>) -> bool {
    match content {
        None => true,
        Some(InputContent::File(file)) if file.id.is_some_and(|file| side.is_config_of_others(file)) => true,
        Some(InputContent::File(_) | InputContent::Text(_)) => side.is_key_store_of_others(name),
        Some(_) => false,
    }
}

/// Is a value at one of these places?
fn touches(content: Option<&InputContent>, places: &[Span]) -> bool {
    let values = match content {
        Some(InputContent::Values(values)) => values.as_slice(),
        Some(InputContent::Text(text)) if !text.as_str().contains('\n') => std::slice::from_ref(text),
        _ => &[],
    };
    values.iter().any(|value| places.iter().any(|place| value.place().contains(*place)))
}

/// The difference, unless it is in a file of which only settings differ. Those are compared by their meaning.
fn beyond_settings(
    changed: &ChangedPart<'_>,
    old: &Understood<'_, '_>,
    new: &Understood<'_, '_>,
) -> Option<PlanDifference> {
    let was = changed.old.and_then(|content| ComparedDocument::of(old.side.sources(), changed.name, content));
    let is = changed.new.and_then(|content| ComparedDocument::of(new.side.sources(), changed.name, content));
    if !old.has_settings_in(was) && !new.has_settings_in(is) {
        return Some(changed.difference.clone());
    }

    let place = match first_difference(&old.other_lines(was), &new.other_lines(is))? {
        LineEdit::Removed(line) => was?.place(line).earlier(),
        LineEdit::Written(line) => is?.place(line),
    };
    Some(PlanDifference { place: Some(place), ..changed.difference.clone() })
}

/// The places from which a node has its settings as they are written.
struct Understood<'s, 'r> {
    side: NodeInRevision<'s, 'r>,
    values: HashSet<(Span, &'r str)>,
    /// Each `key=value`, sorted.
    properties: HashMap<FileId, Vec<Span>>,
}

impl<'s, 'r> Understood<'s, 'r> {
    fn new(side: NodeInRevision<'s, 'r>) -> Understood<'s, 'r> {
        let mut found = Understood { side, values: HashSet::default(), properties: HashMap::default() };
        for setting in side.node.settings.iter().chain(&side.node.provider_settings) {
            if setting.origin == SettingOrigin::Image || setting.value.known_str().is_none() {
                continue;
            }
            found.values.insert((setting.value.span(), setting.value.as_str()));
            if let Some(property) = found.property(setting) {
                found.properties.entry(property.file).or_default().push(property);
            }
        }
        // Its unit does not count.
        let memory = side.process().and_then(|process| process.memory.as_ref());
        found.values.extend(memory.map(|memory| (memory.span(), memory.as_str())));

        found.properties.values_mut().for_each(|all| all.order());
        found
    }

    /// `None` if the value does not follow the key, as when a script replaces it.
    fn property(&self, setting: &Setting) -> Option<Span> {
        let (key, value) = (setting.name.span(), setting.value.span());
        if key.file != value.file || value.start < key.end {
            return None;
        }
        let between = self.side.sources().text(Span { start: key.end, end: value.start, ..key });
        between.chars().all(|c| c.is_whitespace() || "=:\\".contains(c)).then(|| key.cover(value))
    }

    /// Is it absent, or nothing but the value of a setting?
    fn has_value(&self, content: Option<&InputContent>) -> bool {
        let has = |text: &Text| {
            self.values.contains(&(text.span(), text.as_str())) || self.is_property(text.span())
        };
        match content {
            None => true,
            Some(InputContent::Values(values)) => values.iter().all(has),
            Some(InputContent::Text(text)) => has(text),
            Some(_) => false,
        }
    }

    fn is_property(&self, span: Span) -> bool {
        let Some(all) = self.properties.get(&span.file) else { return false };
        all.get(all.partition_point(|one| one.end < span.end)).is_some_and(|one| one.contains(span))
    }

    fn has_settings_in(&self, document: Option<ComparedDocument<'_>>) -> bool {
        let Some(whole) = document.and_then(ComparedDocument::whole) else { return false };
        self.properties.get(&whole.file).is_some_and(|all| all.iter().any(|one| whole.contains(*one)))
    }

    fn other_lines(&self, document: Option<ComparedDocument<'_>>) -> Vec<ComparedLine> {
        let Some(document) = document else { return Vec::new() };
        let mut lines = document.lines();
        lines.retain(|line| !document.span(line).is_some_and(|span| self.is_property(span)));
        lines
    }
}
