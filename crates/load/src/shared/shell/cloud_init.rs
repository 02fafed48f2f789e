//! The commands of a machine's first start: `runcmd` in cloud-init's user data.

use crate::shared::files::reader::Reader;
use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::{at, items};
use kraftlint_reading::yaml::YamlKind;

/// The script that cloud-init makes of `runcmd`, if the file contains `word`.
pub(crate) fn commands(reader: &Reader<'_>, file: FileId, word: &str) -> Option<Text> {
    let tree =
        (reader.mentions(file, &["runcmd"]) && reader.mentions(file, &[word])).then(|| reader.yaml(file))?;
    let root = *tree.documents().first()?;
    let list = at(&tree, root, &["runcmd"])?;
    let mut lines = Text::at(tree.span(list));
    for item in items(&tree, Some(list)) {
        let words = match tree.resolve(item).map(|node| tree.kind(node)) {
            Some(YamlKind::Sequence(words)) => words.iter().filter_map(|word| tree.text(*word)).collect(),
            _ => tree.text(item).into_iter().collect::<Vec<Text>>(),
        };
        for word in words {
            lines.push(word.slice());
            lines.push_decoded(" ", word.place());
        }
        lines.push_decoded("\n", tree.span(item));
    }
    Some(lines)
}

/// Does it put files on the machine before its commands run?
pub(crate) fn writes_files(tree: &YamlTree) -> bool {
    tree.documents().iter().any(|root| tree.get(*root, "write_files").is_some())
}
