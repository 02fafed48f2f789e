//! Finds the ConfigMaps and Secrets that a pod, an operator's resource or a chart's values refer to, and adds them as inputs.

use std::collections::{BTreeMap, BTreeSet};

use super::fields;
use super::files::InputOpener;
use super::index::{AppliedObject, ObjectIndex};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes::decode_secret_value;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};

/// The key that stands for all keys of an object. It is empty, like the `subPath` of a mount of the whole volume.
const ALL_KEYS: &str = "";

/// Where the referenced objects and files are looked up.
pub(super) struct ReferenceContext<'c, 'o> {
    pub(super) opener: &'c InputOpener<'c>,
    pub(super) index: ObjectIndex<'o>,
}

/// The references to ConfigMaps and Secrets that have been found so far.
#[derive(Default)]
pub(super) struct ObjectReferences<'o>(BTreeMap<Target<'o>, Usage<'o>>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Target<'o> {
    kind: &'static str,
    name: &'o str,
}

#[derive(Default)]
struct Usage<'o> {
    /// The keys of the object that are used, which may include [`ALL_KEYS`].
    keys: BTreeSet<&'o str>,
    /// The paths of the fields that name the object.
    referrers: Vec<String>,
}

impl<'o> ObjectReferences<'o> {
    /// Records the references in the `value` of `field`, at any depth. They are recognised by keys such as `existingSecret`.
    pub(super) fn scan(&mut self, field: &str, value: &'o YamlValue) {
        self.scan_with_default_keys(field, value, &[ALL_KEYS]);
    }

    /// Like [`Self::scan`], but a reference that selects no keys itself only uses `default_keys`, such as the `subPath`s of a volume.
    pub(super) fn scan_with_default_keys(
        &mut self,
        field: &str,
        value: &'o YamlValue,
        default_keys: &[&'o str],
    ) {
        let Some(target) = referenced_object(field, value) else {
            for item in value.list() {
                self.scan_with_default_keys(field, item, default_keys);
            }
            for (key, child) in value.entries() {
                self.scan_with_default_keys(&format!("{field}.{key}"), child, default_keys);
            }
            return;
        };

        let Usage { keys, referrers } = self.0.entry(target).or_default();
        referrers.push(field.to_owned());
        // `secretKeyRef` selects one `key`, and a volume may select several with `items`.
        match value.items("items") {
            [] if value.has("key") => keys.extend([value.str("key")]),
            [] => keys.extend(default_keys),
            items => keys.extend(items.iter().map(|item| item.str("key"))),
        }
    }

    /// Adds each referenced object that is among the checked files to `parts`, looking it up from the folder of `referrer`.
    pub(super) fn add_to_parts(
        self,
        cx: &ReferenceContext<'_, 'o>,
        referrer: &AppliedObject<'o>,
        effect: TakesEffect,
        parts: &mut InputParts,
    ) {
        for (Target { kind, name }, Usage { keys, referrers }) in self.0 {
            for (index, target) in cx.index.find_nearest(referrer, kind, name).iter().enumerate() {
                let content = match target.object.kind.as_str() {
                    "ConfigMap" | "Secret" => data_parts(target, &keys, effect),
                    "Kustomization" => generator_parts(cx.opener, target, effect),
                    // An object that results in a Secret, such as a SealedSecret.
                    _ => hide_values(fields::to_parts(target.root.lookup("spec"), |_| Some(effect))),
                };

                // If several objects match, the later ones are numbered: `Secret tls #2`.
                let suffix = if index == 0 { String::new() } else { format!(" #{}", index + 1) };
                let name = if target.is_generated { strip_kustomize_hash(name) } else { name };
                let subject = InputSubject::object(kind, &format!("{name}{suffix}"));

                let earlier_referrers =
                    parts.get(&subject.to_string()).map_or(&[][..], |part| &part.referrers);
                let referrers = [earlier_referrers, &referrers].concat();
                let object = InputPart::object(content, target.object.name_text().span());
                subject.add_to(parts, InputPart { referrers, ..object });
            }
        }
    }
}

/// Returns the object that a field names, as in `existingSecret: tls` or `configMap: {name: kafka}`.
fn referenced_object<'o>(field: &str, value: &'o YamlValue) -> Option<Target<'o>> {
    let kind = referenced_kind(field.rsplit('.').next().unwrap_or_default())?;
    let name = [value.as_str(), value.str("name"), value.str("secretName")]
        .into_iter()
        .find(|name| !name.is_empty())?;
    Some(Target { kind, name })
}

fn referenced_kind(key: &str) -> Option<&'static str> {
    let lowercase = key.to_ascii_lowercase();
    // Bitnami's chart has keys such as `extraEnvVarsCM`.
    if lowercase.contains("configmap") || key.ends_with("CM") {
        return Some("ConfigMap");
    }
    // Only the kubelet reads `imagePullSecrets`.
    if lowercase.contains("secret") && !lowercase.contains("pullsecret") {
        return Some("Secret");
    }
    None
}

/// Returns a part for each of the `used_keys` of a ConfigMap or a Secret.
fn data_parts(source: &AppliedObject<'_>, used_keys: &BTreeSet<&str>, effect: TakesEffect) -> InputParts {
    let mut parts = InputParts::new();
    for field in ["binaryData", "data", "stringData"] {
        let is_base64 = field == "data" && source.object.is_kind("Secret");
        for (key, value) in source.root.lookup(field).entries() {
            if !used_keys.contains(ALL_KEYS) && !used_keys.contains(key.as_str()) {
                continue;
            }
            let Some(mut text) = value.scalar().cloned().or(value.place().map(Text::hole)) else { continue };
            if is_base64 && let Some(plaintext) = decode_secret_value(text.as_str()) {
                text = Text::decoded(plaintext, text.span());
            }
            InputSubject::File(FileRoute::Inside, key.as_str().to_owned())
                .add_to(&mut parts, InputPart::new(InputContent::Text(text), effect));
        }
    }
    parts
}

/// Returns the fields of a `generator` in a kustomization that was not built, and the files that the generator reads.
fn generator_parts(
    opener: &InputOpener<'_>,
    generator: &AppliedObject<'_>,
    effect: TakesEffect,
) -> InputParts {
    // By default, the generated name ends in a hash of the content, so new content changes the pod template.
    let has_fixed_name = generator.root.is_true("options.disableNameSuffixHash")
        || generator.object.root.is_true("generatorOptions.disableNameSuffixHash");
    let effect = if has_fixed_name { effect } else { TakesEffect::Restart };

    let mut parts = hide_values(fields::to_parts(generator.root, |_| Some(effect)));
    for entry in [generator.root.texts("files"), generator.root.texts("envs")].concat() {
        // An entry is either `PATH` or `KEY=PATH`.
        let name = entry.as_str().rsplit('=').next().unwrap_or_default();
        let file = opener.open_part(&path::join(generator.folder, name), entry.span(), effect);
        InputSubject::File(FileRoute::Inside, name.to_owned()).add_to(&mut parts, file);
    }
    parts
}

/// Turns the values of each part into [`InputContent::Text`], which a plan never shows, because they may be secrets.
fn hide_values(mut parts: InputParts) -> InputParts {
    for part in parts.values_mut() {
        let InputContent::Values(values) = &part.content else { continue };
        let Some(first) = values.first() else { continue };

        let mut lines = Text::empty_at(first.span());
        for value in values {
            lines.push(value.slice());
            lines.push_decoded("\n", value.span());
        }
        part.content = InputContent::Text(lines);
    }
    parts
}

/// Removes the content hash that Kustomize appends to a generated name, so that both revisions use the same name.
fn strip_kustomize_hash(name: &str) -> &str {
    const HASH_LENGTH: usize = 10;
    const HASH_ALPHABET: &str = "2456789bcdfghkmt";

    match name.rsplit_once('-') {
        Some((stem, hash))
            if hash.len() == HASH_LENGTH && hash.chars().all(|c| HASH_ALPHABET.contains(c)) =>
        {
            stem
        }
        _ => name,
    }
}

#[cfg(test)]
mod tests {
    use super::strip_kustomize_hash;

    #[test]
    fn strips_only_a_hash() {
        assert_eq!(strip_kustomize_hash("kafka-5t8c9bh2gk"), "kafka");
        assert_eq!(strip_kustomize_hash("kafka-properties"), "kafka-properties");
    }
}
