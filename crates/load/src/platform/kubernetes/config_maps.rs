//! The ConfigMaps and Secrets of all folders, for pods that have theirs in another one, and the keys that pods do not find in them.

use std::rc::Rc;

use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, objects};
use model::MissingKey;
use reading::hash::{HashMap, HashSet};
use reading::source::{Candidate, FileId, Role, path};
use reading::yaml::{NodeId, Tree};

/// By `kind/name`; `None` if there are several.
pub(crate) struct ConfigMaps(HashMap<String, Option<(Rc<Tree>, NodeId)>>);

impl ConfigMaps {
    pub(crate) fn new(
        reader: &Reader<'_>,
        candidates: &[(Candidate, FileId)],
        manifests: impl Iterator<Item = FileId>,
    ) -> ConfigMaps {
        let is_sample = |file: FileId| {
            let name = path::file_name(reader.sources.name(file));
            ["example", "sample", "template"].iter().any(|word| name.contains(&format!("{word}.")))
        };
        let mut all = HashMap::default();
        for file in manifests.filter(|f| {
            reader.mentions(*f, &["kind: ConfigMap", "kind: Secret", "stringData"]) && !is_sample(*f)
        }) {
            let tree = reader.yaml(file);
            for root in objects(&tree) {
                let text =
                    |keys: &[&str]| at(&tree, root, keys).and_then(|node| tree.str(node)).unwrap_or("");
                let key = format!("{}/{}", text(&["kind"]), text(&["metadata", "name"]));
                all.entry(key).and_modify(|known| *known = None).or_insert(Some((Rc::clone(&tree), root)));
            }
        }
        if !all.is_empty() {
            let made = made_by_scripts(reader, candidates);
            all.retain(|key, _| !made.contains(path::file_name(key)));
        }
        ConfigMaps(all)
    }

    /// The only one with this name.
    pub(crate) fn get(&self, kind: &str, name: &str) -> Option<(&Tree, NodeId)> {
        self.0.get(&format!("{kind}/{name}"))?.as_ref().map(|(tree, root)| (&**tree, *root))
    }
}

/// Those of a container. `find` gives the ConfigMap or Secret with a name, if nothing may change it.
pub(crate) fn missing_keys<'t>(
    tree: &Tree,
    container: NodeId,
    find: impl Fn(&str, &str) -> Option<(&'t Tree, NodeId)>,
) -> Vec<MissingKey> {
    let missing = |variable: NodeId| {
        let from = |(kind, key): (&'static str, &str)| Some((kind, at(tree, variable, &["valueFrom", key])?));
        let (kind, reference) =
            [("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")].into_iter().find_map(from)?;
        let text = |key: &str| tree.text(at(tree, reference, &[key])?);
        let (key, (other, root)) =
            (text("key").filter(|_| text("optional").is_none())?, find(kind, text("name")?.as_str())?);
        let parts =
            ["data", "stringData", "binaryData"].into_iter().filter_map(|part| at(other, root, &[part]));
        let keys: Vec<String> = parts
            .flat_map(|part| other.entries(part))
            .filter_map(|entry| other.str(entry.key))
            .map(str::to_owned)
            .collect();
        // An empty one is filled in later.
        (!keys.is_empty() && !keys.iter().any(|known| known == key.as_str())).then_some(())?;
        let (variable, name) = (
            tree.text(at(tree, variable, &["name"])?)?,
            other.text(at(other, root, &["metadata", "name"])?)?,
        );
        Some(MissingKey { variable, key, kind, name, keys })
    };
    items(tree, at(tree, container, &["env"])).into_iter().filter_map(missing).collect()
}

/// The words on lines with `kubectl create configmap`, among which are the names.
fn made_by_scripts(reader: &Reader<'_>, candidates: &[(Candidate, FileId)]) -> HashSet<String> {
    const COMMANDS: [&str; 3] = ["create configmap", "create cm", "create secret"];
    let mut found = HashSet::default();
    for (_, file) in
        candidates.iter().filter(|(c, f)| c.role == Role::Script && reader.mentions(*f, &COMMANDS))
    {
        let text = String::from_utf8_lossy(reader.sources.file(*file).bytes());
        let lines = text.lines().filter(|line| COMMANDS.iter().any(|command| line.contains(command)));
        found.extend(
            lines.flat_map(str::split_whitespace).map(|word| word.trim_matches(['"', '\'']).to_owned()),
        );
    }
    found
}
