//! Reads cloud-init user data, which sets up a machine on its first boot.

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::{node_at_path, sequence_items};
use kraftlint_reading::yaml::YamlKind;

/// Returns the script that cloud-init builds from `runcmd`. A file that does not contain `keyword` is not parsed, and gives `None`.
pub(crate) fn runcmd_script(reader: &Reader<'_>, file: FileId, keyword: &str) -> Option<Text> {
    if !reader.mentions(file, &["runcmd"]) || !reader.mentions(file, &[keyword]) {
        return None;
    }
    let tree = reader.yaml(file);
    let root = *tree.documents().first()?;
    let runcmd = node_at_path(&tree, root, &["runcmd"])?;

    let mut script = Text::empty_at(tree.span(runcmd));
    for item in sequence_items(&tree, Some(runcmd)) {
        // An item is either a list of words, or a whole command line.
        let words: Vec<Text> = match tree.resolve(item).map(|node| tree.kind(node)) {
            Some(YamlKind::Sequence(words)) => words.iter().filter_map(|word| tree.text(*word)).collect(),
            _ => tree.text(item).into_iter().collect(),
        };
        for word in words {
            script.push(word.slice());
            script.push_decoded(" ", word.place());
        }
        script.push_decoded("\n", tree.span(item));
    }
    Some(script)
}

/// Returns `true` if the user data has `write_files`, which creates files before the commands run.
pub(crate) fn writes_files(tree: &YamlTree) -> bool {
    tree.documents().iter().any(|root| tree.get(*root, "write_files").is_some())
}
