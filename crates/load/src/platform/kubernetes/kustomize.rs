//! The manifests that Kustomize may change before they are applied.

use std::rc::Rc;

use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, words};
use reading::hash::{HashMap, HashSet};
use reading::source::{Candidate, FileId, Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// The keys of a kustomization that name other files and folders.
const LISTS: [&str; 2] = ["resources", "bases"];

/// Further namespaces of a folder are not looked at.
const MOST: usize = 16;

/// The keys that leave the containers as they are.
const HARMLESS: [&str; 7] =
    ["apiVersion", "kind", "metadata", "namespace", "labels", "commonLabels", "commonAnnotations"];

/// The keys that name what they change.
const AIMED: [&str; 7] = [
    "images",
    "replicas",
    "patches",
    "patchesStrategicMerge",
    "configMapGenerator",
    "secretGenerator",
    "generatorOptions",
];

/// What the kustomizations that reach a folder do to its manifests.
#[derive(Default)]
pub(crate) struct Overlays {
    /// Of those that do more than list files and set a namespace.
    pub(crate) patches: Vec<Patch>,
    /// Each namespace that one of them sets.
    pub(crate) namespaces: Vec<String>,
    /// The files that the kustomization of the folder itself puts into a namespace. An overlay is only one way to apply them.
    pub(crate) in_namespace: HashSet<String>,
}

/// The data of each ConfigMap.
type Generated = HashMap<String, Vec<(Text, Text)>>;

impl Overlays {
    /// The data of a generated ConfigMap that nothing changes.
    pub(crate) fn generated(&self, name: &str) -> Option<&Vec<(Text, Text)>> {
        let [patch] = self.patches.as_slice() else { return None };
        patch.generated.get(name)
    }
}

fn generated(tree: &Tree, root: NodeId) -> Generated {
    const KEYS: [&str; 3] = ["configMapGenerator", "generatorOptions", "images"];
    let mut keys = tree.entries(root).into_iter().filter_map(|entry| tree.str(entry.key));
    let is_final = keys.all(|key| LISTS.contains(&key) || HARMLESS.contains(&key) || KEYS.contains(&key));
    let pair = |literal: &Text| {
        let (key, value) = literal.slice().split_once(b'=')?;
        let text = value.as_str();
        let quotes = usize::from(
            text.len() > 1 && ['"', '\''].iter().any(|q| text.starts_with(*q) && text.ends_with(*q)),
        );
        Some((key.to_text(), value.range(quotes..text.len() - quotes).to_text()))
    };
    let one = |entry: NodeId| {
        let is_whole =
            ["envs", "env", "files", "behavior"].iter().all(|key| at(tree, entry, &[key]).is_none());
        let data: Option<_> = words(tree, entry, &["literals"])
            .filter(|_| is_whole && is_final)?
            .words
            .iter()
            .map(pair)
            .collect();
        Some((tree.str(at(tree, entry, &["name"])?)?.to_owned(), data?))
    };
    items(tree, at(tree, root, &["configMapGenerator"])).into_iter().filter_map(one).collect()
}

/// What one kustomization changes.
#[derive(Clone, Default)]
pub(crate) struct Patch {
    /// Its entries and patch files in lower case; `None` if it may change anything.
    text: Option<Rc<str>>,
    /// The ConfigMaps that it makes of `literals`, if it does not patch them.
    generated: Rc<Generated>,
    /// Its first key that changes something, if there is one.
    pub(crate) place: Option<Span>,
}

impl Patch {
    /// May it set the number of the pods with this name?
    pub(crate) fn may_scale(&self, name: &str) -> bool {
        self.text.as_ref().is_some_and(|text| {
            text.contains(name) && ["count:", "replicas"].iter().any(|key| text.contains(key))
        })
    }

    /// May it change or make something with this name?
    pub(crate) fn may_change(&self, name: &str) -> bool {
        self.text.as_ref().is_none_or(|text| text.contains(name))
    }

    /// May it change the pods with this name, which run Kafka?
    pub(crate) fn may_change_node(&self, name: &str) -> bool {
        self.text
            .as_ref()
            .is_none_or(|text| ["kafka", "behavior", "*", name].iter().any(|word| text.contains(word)))
    }
}

fn changes(reader: &Reader<'_>, folder: &str, tree: &Tree, root: NodeId) -> Option<Rc<str>> {
    let mut text = String::new();
    for entry in tree.entries(root) {
        let key = tree.str(entry.key)?;
        if LISTS.contains(&key) || HARMLESS.contains(&key) {
            continue;
        }
        AIMED.iter().find(|aimed| **aimed == key)?;
        text.push_str(&reader.sources.text(tree.span(entry.value)));
        for item in items(tree, Some(entry.value)) {
            if let Some(target) = at(tree, item, &["target"]) {
                at(tree, target, &["name"])?;
            }
            if let Some(file) = tree.str(at(tree, item, &["path"]).unwrap_or(item)) {
                let file = reader.sources.find(&path::join(folder, file))?;
                text.push_str(&String::from_utf8_lossy(reader.sources.file(file).bytes()));
            }
        }
    }
    Some(text.to_lowercase().into())
}

/// Those of each folder.
pub(crate) fn overlays(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> HashMap<String, Overlays> {
    let mut listed: HashMap<&str, Vec<String>> = HashMap::default();
    let mut found: HashMap<String, Overlays> = HashMap::default();
    let mut open = Vec::new();
    for (candidate, file) in
        candidates.iter().filter(|(c, _)| path::file_name(&c.path).starts_with("kustomization."))
    {
        let (tree, folder) = (reader.yaml(*file), path::parent(&candidate.path));
        let Some(root) = tree.documents().first().copied() else { continue };
        let entries = LISTS
            .iter()
            .flat_map(|key| items(&tree, at(&tree, root, &[key])))
            .filter_map(|entry| tree.str(entry));
        // Patches look like manifests, too.
        let words =
            tree.source().split_whitespace().map(|word| word.trim_matches(['"', '\'', '[', ']', ',']));
        let files = words.filter(|word| word.ends_with(".yaml") || word.ends_with(".yml")).map(path::parent);
        listed.entry(folder).or_default().extend(entries.chain(files).map(|entry| path::join(folder, entry)));
        let is_patch = |key: &str| !LISTS.contains(&key) && !HARMLESS.contains(&key);
        let first = tree.entries(root).into_iter().find(|entry| tree.str(entry.key).is_some_and(is_patch));
        let patch = first.map(|first| Patch {
            place: Some(tree.span(first.key)),
            text: changes(reader, folder, &tree, root),
            generated: Rc::new(generated(&tree, root)),
        });
        let namespace = at(&tree, root, &["namespace"]).and_then(|name| tree.str(name)).map(str::to_owned);
        if patch.is_some() || namespace.is_some() {
            let files = listed.get(folder).into_iter().flatten().filter(|_| namespace.is_some());
            found.entry(folder.to_owned()).or_default().in_namespace.extend(files.cloned());
            open.push((folder.to_owned(), patch, namespace));
        }
    }
    // Flux and Argo CD name folders from the top of the repository, which may be any folder above.
    for (candidate, file) in candidates.iter().filter(|_| !listed.is_empty()) {
        let keys: &[&str] = match () {
            () if reader.mentions(*file, &["kustomize.toolkit.fluxcd.io"]) => &["spec", "path"],
            () if reader.mentions(*file, &["kustomize:"]) => &["spec", "source", "path"],
            () => continue,
        };
        let tree = reader.yaml(*file);
        for named in tree.documents().iter().filter_map(|root| tree.str(at(&tree, *root, keys)?)) {
            open.extend(
                path::upwards(&candidate.path)
                    .map(|top| (path::join(top, named), Some(Patch::default()), None)),
            );
        }
    }
    for (start, patch, namespace) in &open {
        let (mut next, mut seen) = (vec![start], HashSet::default());
        while let Some(folder) = next.pop() {
            if seen.insert(folder) {
                next.extend(listed.get(folder.as_str()).into_iter().flatten());
                let overlays = found.entry(folder.clone()).or_default();
                overlays.patches.extend(patch.clone());
                overlays.namespaces.extend(namespace.clone().filter(|_| overlays.namespaces.len() < MOST));
            }
        }
    }
    found
}
