//! Looks up the ConfigMaps and Secrets that a container takes its variables from, and finds the required keys that they lack.
//!
//! `kraftlint show` prints the values of variables, so most values in a Secret are treated as unknown. Server addresses are the exception.

use crate::platform::kubernetes::groups::ObjectGroup;
use crate::platform::kubernetes::substitution::is_literal;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::kubernetes;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_model::MissingKey;

/// A reference to a ConfigMap or a Secret, or to one of its keys.
struct SourceReference<'m> {
    /// `ConfigMap` or `Secret`.
    kind: &'static str,
    /// The mapping with `name`, and possibly `key` and `optional`.
    fields: &'m YamlValue,
}

impl<'m> SourceReference<'m> {
    fn in_env_from(entry: &'m YamlValue) -> Option<SourceReference<'m>> {
        SourceReference::find(entry, "configMapRef", "secretRef")
    }

    fn in_env(entry: &'m YamlValue) -> Option<SourceReference<'m>> {
        SourceReference::find(entry.lookup("valueFrom"), "configMapKeyRef", "secretKeyRef")
    }

    fn find(parent: &'m YamlValue, config_map_key: &str, secret_key: &str) -> Option<SourceReference<'m>> {
        let (kind, key) = [("ConfigMap", config_map_key), ("Secret", secret_key)]
            .into_iter()
            .find(|(_, key)| parent.has(key))?;
        Some(SourceReference { kind, fields: parent.lookup(key) })
    }

    fn is_secret(&self) -> bool {
        self.kind == "Secret"
    }

    fn name(&self) -> &'m str {
        self.fields.str("name")
    }

    fn key(&self) -> &'m str {
        self.fields.str("key")
    }

    /// Returns the value of the referenced key. In a Secret, `stringData` overrides `data`.
    fn value(&self, group: &ObjectGroup<'m>) -> Option<Text> {
        let plain_text = group.plain_text_data(self.kind, self.name()).into_iter().flatten();
        let mut entries = plain_text.chain(self.decoded_secret_data(group));
        entries.find(|(key, _)| key.as_str() == self.key()).map(|(_, value)| value)
    }

    /// Returns the entries in `data` of the referenced Secret, decoded from Base64. A value that cannot be decoded is a hole.
    ///
    /// The result is empty for a ConfigMap, and for a Secret that is missing, has a syntax error or may be patched.
    fn decoded_secret_data(&self, group: &ObjectGroup<'m>) -> Vec<(Text, Text)> {
        let Some(object) = group.get(self.kind, self.name()) else { return Vec::new() };
        if !self.is_secret() || object.has_syntax_error || group.context.may_be_patched(object) {
            return Vec::new();
        }

        let decode =
            |(key, value): (Text, Text)| match value.known_str().and_then(kubernetes::decode_secret_value) {
                Some(decoded) => (key, Text::decoded(decoded, value.span())),
                None => (key, Text::hole(value.span())),
            };
        object.root.pairs("data").into_iter().map(decode).collect()
    }
}

/// Returns the keys and values that an entry of `envFrom` imports, or `None` if they are unknown.
///
/// The values in a Secret's `data` are holes unless their keys name server addresses. Those in `stringData` are kept.
pub(super) fn env_from_data<'m>(group: &ObjectGroup<'m>, entry: &'m YamlValue) -> Option<Vec<(Text, Text)>> {
    let source = SourceReference::in_env_from(entry)?;
    let mut data = source.decoded_secret_data(group);
    let plain_text = group.plain_text_data(source.kind, source.name());
    if data.is_empty() {
        return plain_text;
    }

    for (key, value) in &mut data {
        if !may_hold_servers(key.as_str()) {
            *value = Text::hole(value.span());
        }
    }
    data.extend(plain_text.into_iter().flatten());
    Some(data)
}

/// Returns the value that an entry of `env` takes from a ConfigMap or a Secret.
///
/// A value from a Secret is only returned if both the variable and the key name server addresses.
pub(super) fn printable_value<'m>(group: &ObjectGroup<'m>, entry: &'m YamlValue) -> Option<Text> {
    let source = SourceReference::in_env(entry)?;
    if source.is_secret() && !(may_hold_servers(entry.str("name")) && may_hold_servers(source.key())) {
        return None;
    }
    source.value(group)
}

/// Returns the keys of all ConfigMaps and Secrets that `container` imports variables from, even if it only imports some of them.
pub(super) fn keys_of_all_sources<'m>(group: &ObjectGroup<'m>, container: &'m YamlValue) -> HashSet<String> {
    let fully_imported = container.items("envFrom").iter().filter_map(|entry| env_from_data(group, entry));
    let key_references = container.items("env").iter().filter_map(SourceReference::in_env);
    let sources = distinct(key_references.map(|source| (source.kind, source.name())));
    let partly_imported = sources.into_iter().filter_map(|(kind, name)| group.plain_text_data(kind, name));
    fully_imported.chain(partly_imported).flatten().map(|(key, _)| key.as_str().to_owned()).collect()
}

/// Returns the cluster id that `container` takes from a Secret, with the location at which it names that Secret.
pub(crate) fn secret_cluster_id<'m>(
    group: &ObjectGroup<'m>,
    container: &'m YamlValue,
) -> Option<(Span, String)> {
    let entry = container.items("env").iter().rfind(|entry| entry.str("name").ends_with("CLUSTER_ID"))?;
    let source = SourceReference::in_env(entry).filter(SourceReference::is_secret)?;

    // The value is only trusted if this is the only Secret with its name, or the same chart or overlay generates it.
    // Otherwise the manifest may be a stand-in for a Secret that a script or an operator creates.
    let is_unique = group.context.unique_object(source.kind, source.name()).is_some();
    let is_generated = group.generated.is_some() && group.get(source.kind, source.name()).is_some();
    if !is_unique && !is_generated {
        return None;
    }

    let value = source.value(group)?;
    let cluster_id = value.known_str().filter(|id| is_literal(id))?;
    Some((source.fields.span("name")?, cluster_id.trim().to_owned()))
}

/// Returns the keys that `container` requires from a ConfigMap or Secret of `group` that does not have them.
pub(crate) fn missing_keys<'m>(group: &ObjectGroup<'m>, container: &'m YamlValue) -> Vec<MissingKey> {
    container.items("env").iter().filter_map(|entry| check_key_exists(group, entry)).collect()
}

/// Returns the key that an entry of `env` requires but its ConfigMap or Secret lacks.
///
/// Returns `None` if the reference has `optional`, or unless the object is in `group` and is the only one with its name.
fn check_key_exists<'m>(group: &ObjectGroup<'m>, entry: &'m YamlValue) -> Option<MissingKey> {
    let source = SourceReference::in_env(entry)?;
    if source.fields.has("optional") || group.get(source.kind, source.name()).is_none() {
        return None;
    }

    let object = group.context.unique_object(source.kind, source.name())?;
    // A controller adds keys to a Secret with an annotation such as `secret-generator.v1.mittwald.de/autogenerate`.
    let annotations = object.root.lookup("metadata.annotations").entries();
    let has_generated_keys = annotations.iter().any(|(key, _)| key.as_str().ends_with("/autogenerate"));
    if !object.is_complete() || has_generated_keys || !is_literal(source.key()) {
        return None;
    }

    let entries = ["data", "stringData", "binaryData"]
        .into_iter()
        .flat_map(|field| object.root.lookup(field).entries());
    let keys: Vec<String> = entries.map(|(key, _)| key.as_str().to_owned()).collect();
    // An object without any keys is assumed to be filled in later.
    if keys.is_empty() || keys.iter().any(|key| key == source.key()) {
        return None;
    }
    Some(MissingKey {
        variable: entry.text("name")?,
        key: source.fields.text("key")?,
        kind: source.kind,
        name: object.name_text(),
        keys,
    })
}
