//! Mistakes in the kustomizations that lead to a node. Tried with Kustomize 5.8.

use std::collections::BTreeSet;

use super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakes};

const FIELDS: &str = "\
    apiVersion bases buildMetadata commonAnnotations commonLabels components configMapGenerator \
    configurations crds generatorOptions generators helmCharts helmGlobals images imageTags kind labels \
    metadata namePrefix namespace nameSuffix openapi patches patchesJson6902 patchesStrategicMerge \
    replacements replicas resources secretGenerator sortOptions transformers validators vars";

/// The fields of the items in some of its lists.
const FIELDS_OF_ITEMS: [(&str, &str); 4] = [
    ("configMapGenerator", "behavior env envs files literals name namespace options"),
    ("images", "digest name newName newTag tagSuffix"),
    ("patches", "options patch path target"),
    ("replicas", "count name"),
];

pub(crate) fn find(reader: &Reader<'_>, model: &Model, objects: &KubernetesObjects) -> TemplateMistakes {
    let mut all = Vec::new();
    for file in leading_to_nodes(reader, model, objects) {
        let tree = reader.yaml(file);
        match yaml_mistakes::invalid_byte(&reader.sources, file)
            .or_else(|| yaml_mistakes::syntax_error(&tree))
        {
            // Another program fills it in first.
            Some(_) if kafka_signs::lines(tree.source().as_bytes()).any(|line| has_tag(line.text)) => {}
            Some(slip) if model.unread.iter().any(|told| told.span == slip.span) => {}
            Some(slip) => all.push(slip),
            None => {
                all.extend(yaml_mistakes::repeated_keys(&tree));
                all.extend(objects.of(file).iter().flat_map(misspelt));
            }
        }
    }
    TemplateMistakes { program: "Kustomize", inventory: None, all }
}

fn has_tag(line: &str) -> bool {
    kraftlint_reading::jinja::has_tags(line) || line.starts_with(['$', '%'])
}

/// Any word may be a path, because the key before it may be the one that is broken.
fn leading_to_nodes(reader: &Reader<'_>, model: &Model, objects: &KubernetesObjects) -> BTreeSet<FileId> {
    let sources = &reader.sources;
    let mut named_by: HashMap<String, Vec<FileId>> = HashMap::default();
    for file in
        objects.all.iter().map(KubernetesObject::file).filter(|file| is_kustomization(sources.name(*file)))
    {
        let lines = kafka_signs::lines(sources.file(file).bytes());
        for word in lines.flat_map(|line| line.text.split([' ', '\t', ',', '[', ']', '"', '\''])) {
            named_by.entry(path::join(path::parent(sources.name(file)), word)).or_default().push(file);
        }
    }

    let mut found = BTreeSet::new();
    let mut open = Vec::from_iter(model.nodes.iter().map(|node| sources.name(node.anchor.file)));
    while let Some(name) = open.pop() {
        for file in named_by.remove(name).unwrap_or_default() {
            found.insert(file);
            open.push(path::parent(sources.name(file)));
        }
    }
    found
}

pub(super) fn misspelt(object: &KubernetesObject) -> Vec<TemplateMistake> {
    let mut mappings = vec![(&object.root, FIELDS)];
    for (list, known) in FIELDS_OF_ITEMS {
        mappings.extend(object.root.items(list).iter().map(|item| (item, known)));
    }

    let mut found = Vec::new();
    for (mapping, known) in mappings {
        for (key, _) in mapping.entries() {
            // Unlike Kubernetes, Kustomize ignores the case of a field.
            if let Some(meant) = spelling::meant(key.as_str(), known)
                && !meant.eq_ignore_ascii_case(key.as_str())
            {
                found.push(TemplateMistake::misspelt(NameKind::Field, key.place(), key.as_str(), meant));
            }
        }
    }
    found
}
