//! The ConfigMaps and Secrets that a pod, a resource or the values of a chart refer to.

use std::collections::{BTreeMap, BTreeSet};

use super::fields;
use super::files::InputOpener;
use super::index::{AppliedObject, ObjectIndex};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::decoded;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};

/// Stands for all keys of an object.
const ALL: &str = "";

/// How each object is used, by its kind and name.
#[derive(Default)]
pub(super) struct ObjectReferences<'o>(BTreeMap<(&'static str, &'o str), Uses<'o>>);

#[derive(Default)]
struct Uses<'o> {
    keys: BTreeSet<&'o str>,
    /// The paths of the fields that name the object.
    referrers: Vec<String>,
}

impl<'o> ObjectReferences<'o> {
    /// Looks at the `value` of a `field` and all below it. A key such as `existingSecret` tells the kind.
    pub(super) fn find(&mut self, field: &str, value: &'o YamlValue) {
        self.find_files(field, value, &[ALL]);
    }

    /// The same for a volume of which only these files are mounted.
    pub(super) fn find_files(&mut self, field: &str, value: &'o YamlValue, files: &[&'o str]) {
        let key = field.rsplit('.').next().unwrap_or_default();
        let names = [value.as_str(), value.str("name"), value.str("secretName")];
        let Some(object) = kind_of(key).zip(names.into_iter().find(|name| !name.is_empty())) else {
            value.list().iter().for_each(|item| self.find_files(field, item, files));
            for (key, below) in value.entries() {
                self.find_files(&format!("{field}.{key}"), below, files);
            }
            return;
        };

        let Uses { keys, referrers } = self.0.entry(object).or_default();
        referrers.push(field.to_owned());
        match value.items("items") {
            [] if value.has("key") => keys.extend([value.str("key")]),
            [] => keys.extend(files),
            items => keys.extend(items.iter().map(|item| item.str("key"))),
        }
    }

    /// Adds those that are in the files.
    pub(super) fn add(
        self,
        cx: &ReferenceContext<'_, 'o>,
        from: &AppliedObject<'o>,
        takes: TakesEffect,
        parts: &mut InputParts,
    ) {
        for ((kind, name), Uses { keys, referrers }) in self.0 {
            for (at, one) in cx.index.nearest(from, kind, name).iter().enumerate() {
                let content = match one.object.kind.as_str() {
                    "ConfigMap" | "Secret" => data(one, &keys, takes),
                    "Kustomization" => generated(cx.opener, one, takes),
                    _ => hidden(fields::of(one.root.at("spec"), |_| Some(takes))),
                };
                let number = if at == 0 { String::new() } else { format!(" #{}", at + 1) };
                let name = if one.is_made { without_hash(name) } else { name };
                let subject = InputSubject::object(kind, &format!("{name}{number}"));

                let earlier = parts.get(&subject.to_string()).map_or(&[][..], |part| &part.referrers);
                let referrers = [earlier, &referrers].concat();
                let object = InputPart::object(content, one.object.title().span());
                subject.add_to(parts, InputPart { referrers, ..object });
            }
        }
    }
}

/// Where objects and files are looked up.
pub(super) struct ReferenceContext<'c, 'o> {
    pub(super) opener: &'c InputOpener<'c>,
    pub(super) index: ObjectIndex<'o>,
}

fn kind_of(key: &str) -> Option<&'static str> {
    let lower = key.to_ascii_lowercase();
    if lower.contains("configmap") || key.ends_with("CM") {
        return Some("ConfigMap");
    }
    // Only the kubelet reads those for a registry.
    (lower.contains("secret") && !lower.contains("pullsecret")).then_some("Secret")
}

fn data(one: &AppliedObject<'_>, keys: &BTreeSet<&str>, takes: TakesEffect) -> InputParts {
    let mut parts = InputParts::new();
    for field in ["binaryData", "data", "stringData"] {
        let is_encoded = field == "data" && one.object.is("Secret");
        for (key, value) in one.root.at(field).entries() {
            if !keys.contains(ALL) && !keys.contains(key.as_str()) {
                continue;
            }
            let Some(mut text) = value.scalar().cloned().or(value.place().map(Text::hole)) else { continue };
            if is_encoded && let Some(plain) = decoded(text.as_str()) {
                text = Text::decoded(plain, text.span());
            }
            InputSubject::File(FileRoute::Inside, key.as_str().to_owned())
                .add_to(&mut parts, InputPart::new(InputContent::Text(text), takes));
        }
    }
    parts
}

/// What a generator of a kustomization that was not built says, and the files that it names.
fn generated(opener: &InputOpener<'_>, one: &AppliedObject<'_>, takes: TakesEffect) -> InputParts {
    // A hash in the name changes the pods.
    let is_fixed = one.root.is_true("options.disableNameSuffixHash")
        || one.object.root.is_true("generatorOptions.disableNameSuffixHash");
    let takes = if is_fixed { takes } else { TakesEffect::Restart };

    let mut parts = hidden(fields::of(one.root, |_| Some(takes)));
    for entry in [one.root.texts("files"), one.root.texts("envs")].concat() {
        let name = entry.as_str().rsplit('=').next().unwrap_or_default();
        let file = opener.part(&path::join(one.folder, name), entry.span(), takes);
        InputSubject::File(FileRoute::Inside, name.to_owned()).add_to(&mut parts, file);
    }
    parts
}

/// The same parts, with values that are never shown.
fn hidden(mut parts: InputParts) -> InputParts {
    for part in parts.values_mut() {
        let InputContent::Values(values) = &part.content else { continue };
        let Some(mut all) = values.first().map(|first| Text::at(first.span())) else { continue };
        for value in values {
            all.push(value.slice());
            all.push_decoded("\n", value.span());
        }
        part.content = InputContent::Text(all);
    }
    parts
}

/// Kustomize ends a generated name with ten of these characters, which change with the content.
fn without_hash(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((start, hash)) if hash.len() == 10 && hash.chars().all(|c| "2456789bcdfghkmt".contains(c)) => {
            start
        }
        _ => name,
    }
}
