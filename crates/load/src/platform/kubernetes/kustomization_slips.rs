//! Finds syntax errors, repeated keys and misspelt fields in the kustomizations that include a Kafka node.
//!
//! The behaviour was checked against Kustomize 5.8.

use std::collections::BTreeSet;

use super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakes};

/// The top-level fields of a kustomization, separated by spaces.
const TOP_LEVEL_FIELDS: &str = "\
    apiVersion bases buildMetadata commonAnnotations commonLabels components configMapGenerator \
    configurations crds generatorOptions generators helmCharts helmGlobals images imageTags kind labels \
    metadata namePrefix namespace nameSuffix openapi patches patchesJson6902 patchesStrategicMerge \
    replacements replicas resources secretGenerator sortOptions transformers validators vars";

/// The lists of a kustomization whose items are checked, each with the fields that an item may have.
const LIST_ITEM_FIELDS: [(&str, &str); 4] = [
    ("configMapGenerator", "behavior env envs files literals name namespace options"),
    ("images", "digest name newName newTag tagSuffix"),
    ("patches", "options patch path target"),
    ("replicas", "count name"),
];

/// Returns the mistakes in all kustomizations that include a node of `model`.
pub(crate) fn find(reader: &Reader<'_>, model: &Model, objects: &KubernetesObjects) -> TemplateMistakes {
    let mut mistakes = Vec::new();
    for file in kustomizations_including_nodes(&reader.sources, model, objects) {
        let tree = reader.yaml(file);
        let parse_error =
            yaml_mistakes::invalid_byte(&reader.sources, file).or_else(|| yaml_mistakes::syntax_error(&tree));
        let Some(parse_error) = parse_error else {
            mistakes.extend(yaml_mistakes::repeated_keys(&tree));
            mistakes.extend(objects.written_in(file).iter().flat_map(misspelt_fields));
            continue;
        };

        // A template need not be valid YAML before another program has rendered it.
        // An error that is already reported as an unread deployment is not repeated.
        if !is_template(tree.source())
            && !model.unread_deployments.iter().any(|reported| reported.span == parse_error.span)
        {
            mistakes.push(parse_error);
        }
    }
    TemplateMistakes { program: "Kustomize", inventory: None, mistakes }
}

/// Returns `true` if `source` has a tag such as `{{ name }}`, or a line that starts with `$` or `%`.
fn is_template(source: &str) -> bool {
    kafka_signs::lines(source.as_bytes())
        .any(|line| kraftlint_reading::jinja::has_tags(line.text) || line.text.starts_with(['$', '%']))
}

/// Returns the kustomizations that include the file of a node, directly or through other kustomizations.
fn kustomizations_including_nodes(
    sources: &Sources,
    model: &Model,
    objects: &KubernetesObjects,
) -> BTreeSet<FileId> {
    // Every word is taken as a path, because the key before it, such as `resources`, may be the one that is broken.
    let mut includers_by_path: HashMap<String, Vec<FileId>> = HashMap::default();
    let files = objects.written.iter().map(KubernetesObject::file);
    for file in files.filter(|file| is_kustomization(sources.name(*file))) {
        let folder = path::parent(sources.name(file));
        let lines = kafka_signs::lines(sources.file(file).bytes());
        for word in lines.flat_map(|line| line.text.split([' ', '\t', ',', '[', ']', '"', '\''])) {
            includers_by_path.entry(path::join(folder, word)).or_default().push(file);
        }
    }

    let mut kustomizations = BTreeSet::new();
    let mut pending = Vec::from_iter(model.nodes.iter().map(|node| sources.name(node.anchor.file)));
    while let Some(included_path) = pending.pop() {
        for file in includers_by_path.remove(included_path).unwrap_or_default() {
            kustomizations.insert(file);
            pending.push(path::parent(sources.name(file)));
        }
    }
    kustomizations
}

/// Returns the keys of a kustomization that look like misspellings of valid fields, such as `resorces`.
pub(super) fn misspelt_fields(kustomization: &KubernetesObject) -> Vec<TemplateMistake> {
    let mut mappings = vec![(&kustomization.root, TOP_LEVEL_FIELDS)];
    for (list, valid_fields) in LIST_ITEM_FIELDS {
        mappings.extend(kustomization.root.items(list).iter().map(|item| (item, valid_fields)));
    }

    let mut mistakes = Vec::new();
    for (mapping, valid_fields) in mappings {
        for (key, _) in mapping.entries() {
            // Unlike Kubernetes, Kustomize ignores the case of a field.
            if let Some(intended) = spelling::intended_word(key.as_str(), valid_fields)
                && !intended.eq_ignore_ascii_case(key.as_str())
            {
                mistakes.push(TemplateMistake::misspelt(
                    NameKind::Field,
                    key.place(),
                    key.as_str(),
                    intended,
                ));
            }
        }
    }
    mistakes
}
