//! The commands of a machine's first start: `runcmd` in cloud-init's user data.

use super::yaml_fields::{at, items};
use reading::source::{Content, FileId, Sources};
use reading::text::Text;
use reading::yaml::{self, Kind};

/// The script that cloud-init makes of `runcmd`, if the file contains `word`.
pub(crate) fn commands(sources: &Sources, file: FileId, word: &str) -> Option<Text> {
    let source = sources.file(file);
    let Content::Text(content) = source.content() else { return None };
    if !content.contains("runcmd:") || !content.contains(word) {
        return None;
    }
    let tree = yaml::parse(file, source.content(), false);
    let root = *tree.documents().first()?;
    let list = at(&tree, root, &["runcmd"])?;
    let mut lines = Text::at(tree.span(list));
    for item in items(&tree, Some(list)) {
        let words = match tree.resolve(item).map(|node| tree.kind(node)) {
            Some(Kind::Sequence(words)) => words.iter().filter_map(|word| tree.text(*word)).collect(),
            _ => tree.text(item).into_iter().collect::<Vec<Text>>(),
        };
        for word in words {
            lines.push_slice(word.slice(), |encoding| encoding);
            lines.push_decoded(" ", word.place());
        }
        lines.push_decoded("\n", tree.span(item));
    }
    Some(lines)
}
