//! Compares the objects that concern Kafka with what Kubernetes demands of them.

use super::groups::ObjectGroup;
use super::namesakes;
use super::objects::KubernetesObject;
use super::substitution::is_plain;
use super::uses::ObjectTexts;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::{self, FieldRequirement, KubernetesType, SchemaField};
use kraftlint_knowledge::{field_names, spelling};
use kraftlint_model::{FieldFlaw, InvalidField, InvalidObject};

pub(super) fn invalid_objects(group: &ObjectGroup<'_>) -> Vec<InvalidObject> {
    if !group.is_for_kafka {
        return Vec::new();
    }
    let uses = ObjectTexts::default();
    let whole = group.own.iter().filter(|object| object.is_whole());
    whole.filter_map(|object| validate(group, &uses, object)).chain(namesakes::find(group, &uses)).collect()
}

fn validate<'m>(
    group: &ObjectGroup<'m>,
    uses: &ObjectTexts<'m>,
    object: &KubernetesObject,
) -> Option<InvalidObject> {
    let root = &object.root;
    let own = schema::fields(root.str("apiVersion"), object.kind.as_str())?;
    let mut found = Vec::new();
    let mut check = |value: &YamlValue, path: &str, fields: &[SchemaField]| {
        for (pattern, demand) in fields {
            visit(value, pattern, &mut vec![Step::Key(path)], &mut |steps, value| {
                found.extend(judge(*demand, value).and_then(|flaw| field(steps, value, flaw)));
            });
        }
    };
    [schema::METADATA].into_iter().chain(own).for_each(|fields| check(root, "", fields));
    if let Some(pod) = object.pod() {
        check(pod, "", schema::POD);
        check(pod, "template", if object.is("Pod") { &[] } else { schema::METADATA });
        let containers = pod.items("spec.initContainers").iter().chain(pod.items("spec.containers"));
        containers.for_each(|container| check(container, "", schema::CONTAINER));
    }
    found.extend(stray_selector(root));
    let overlays = group.all.overlays.of([object.file()]);
    let is_patched = is_patched(group, object);
    let gets_labels = overlays.iter().any(|overlay| overlay.adds_labels);
    found.retain(|field| match field.flaw {
        FieldFlaw::Type { .. } => true,
        FieldFlaw::SelectsOthers(_) => !is_patched && !gets_labels,
        _ => !is_patched,
    });
    found.extend(object.repeated.iter().map(|(first, key)| InvalidField {
        path: key.as_str().to_owned(),
        place: key.place(),
        flaw: FieldFlaw::Repeated(*first),
    }));

    let misspelt = misspelt(object);
    let is_invalid = !found.is_empty() || !misspelt.is_empty();
    (is_invalid && root.says_kafka()).then(|| InvalidObject {
        misspelt,
        namesake: None,
        is_for_nodes: uses.have(group, object),
        kind: object.kind.clone(),
        name: object.title(),
        span: root.place().unwrap_or(object.kind.span()),
        is_kustomized: !overlays.is_empty(),
        fields: found,
    })
}

/// A patch only has what it changes, and may correct anything else.
pub(super) fn is_patched(group: &ObjectGroup<'_>, object: &KubernetesObject) -> bool {
    let file = path::file_name(group.all.reader.sources.name(object.file()));
    group.all.is_patched(object) || file.split(['-', '_', '.']).any(|word| word == "patch")
}

/// A field that is only unknown may be newer than our lists.
fn misspelt(object: &KubernetesObject) -> Vec<(Text, &'static str)> {
    let root = &object.root;
    let own = field_names::of(root.str("apiVersion"), object.kind.as_str());
    let mut parts = vec![(root, field_names::OBJECT), (root, own)];
    if let Some(pod) = object.pod() {
        let containers = pod.items("spec.initContainers").iter().chain(pod.items("spec.containers"));
        parts.push((pod, field_names::POD));
        parts.extend(containers.map(|container| (container, field_names::CONTAINER)));
    }

    let mut found = Vec::new();
    for (part, names) in parts {
        for (pattern, known) in names {
            visit(part, pattern, &mut Vec::new(), &mut |_, mapping| {
                for (key, _) in mapping.entries() {
                    found.extend(spelling::meant(key.as_str(), known).map(|meant| (key.clone(), meant)));
                }
            });
        }
    }
    found
}

/// One step on the way to a field.
enum Step<'v> {
    Key(&'v str),
    Entry(&'v Text),
    Item(usize, &'v YamlValue),
}

/// Calls `see` with each value that matches `pattern`, and the path to it.
fn visit<'v>(
    value: &'v YamlValue,
    pattern: &str,
    steps: &mut Vec<Step<'v>>,
    see: &mut impl FnMut(&[Step<'v>], &'v YamlValue),
) {
    if pattern.is_empty() {
        return see(steps, value);
    }

    let (first, rest) = pattern.split_once('.').unwrap_or((pattern, ""));
    let items = if first == "*" { value.list() } else { &[] };
    let entries = value.entries().iter().filter(|(key, _)| first == "*" || key.as_str() == first);
    let below = items.iter().enumerate().map(|(at, item)| (Step::Item(at, item), item));
    for (step, value) in below.chain(entries.map(|(key, value)| (Step::Entry(key), value))) {
        steps.push(step);
        visit(value, rest, steps, see);
        steps.pop();
    }
}

fn field(steps: &[Step<'_>], value: &YamlValue, flaw: FieldFlaw) -> Option<InvalidField> {
    let spell = |step: &Step<'_>| match step {
        Step::Key(key) => (*key).to_owned(),
        Step::Entry(key) => format!(".{key}"),
        Step::Item(at, item) if item.str("name").is_empty() => format!("[{at}]"),
        Step::Item(_, item) => format!("[{}]", item.str("name")),
    };

    // A list or a mapping has many lines, so a key stands for it.
    let key = match steps.last() {
        Some(Step::Entry(key)) => Some(*key),
        _ => value.entries().first().map(|(key, _)| key),
    };
    let is_about_value = value.scalar().is_some() && !matches!(flaw, FieldFlaw::Removed(_));
    let place = match key {
        Some(key) if !is_about_value => key.place(),
        _ => value.place()?,
    };

    let path = String::from_iter(steps.iter().map(spell));
    Some(InvalidField { path: path.trim_start_matches('.').to_owned(), place, flaw })
}

fn judge(demand: FieldRequirement, value: &YamlValue) -> Option<FieldFlaw> {
    let (found, text) = (value.kind()?, value.as_str());
    match demand {
        // Any other text may be a placeholder that a script fills in.
        FieldRequirement::Is(KubernetesType::Number)
            if found == KubernetesType::Text && text.parse::<i64>().is_err() =>
        {
            None
        }
        FieldRequirement::Is(KubernetesType::Boolean)
            if found == KubernetesType::Text && schema::boolean(text).is_none() =>
        {
            None
        }
        FieldRequirement::Is(wanted) => {
            (found != wanted && is_plain(text)).then_some(FieldFlaw::Type { found, wanted })
        }
        FieldRequirement::Has(keys) => {
            let missing = Vec::from_iter(keys.iter().copied().filter(|key| !value.has(key)));
            (found == KubernetesType::Mapping && !missing.is_empty()).then_some(FieldFlaw::Lacks(missing))
        }
        FieldRequirement::OneOf(words) => {
            let is_word = text.contains(char::is_lowercase)
                && text.chars().all(|c| c.is_alphanumeric() || "-, ".contains(c));
            (is_word && !words.contains(&text)).then(|| FieldFlaw::NotOneOf(text.to_owned(), words))
        }
        FieldRequirement::Removed(advice) => Some(FieldFlaw::Removed(advice)),
    }
}

/// A workload must select its own pods.
fn stray_selector(root: &YamlValue) -> Option<InvalidField> {
    let labels = Some(root.at("spec.template.metadata.labels")).filter(|all| !all.entries().is_empty())?;
    let mut wanted = root.at("spec.selector.matchLabels").entries().iter();
    let (key, value) = wanted.find(|(key, value)| {
        let (wanted, own) = (value.as_str(), labels.get(key.as_str()).as_str());
        wanted != own && [key.as_str(), wanted, own].into_iter().all(is_plain)
    })?;
    let flaw = FieldFlaw::SelectsOthers(format!("{key}: {}", value.as_str()));
    Some(InvalidField { path: "spec.selector".to_owned(), place: value.place()?, flaw })
}
