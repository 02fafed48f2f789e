//! Where a value is in a file of YAML, and the lines that set it in another one.

use crate::base::prelude::*;
use kraftlint_reading::source::Sources;
use kraftlint_reading::yaml::{self, NodeId, YamlKind, YamlStyle, YamlTree};

/// A value, and the keys that lead to it.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct YamlEntry {
    pub(crate) keys: Vec<String>,
    /// As it is to be written.
    pub(crate) value: String,
}

impl YamlEntry {
    pub(crate) fn new<'k>(keys: impl IntoIterator<Item = &'k str>, value: impl Into<String>) -> YamlEntry {
        YamlEntry { keys: keys.into_iter().map(str::to_owned).collect(), value: value.into() }
    }
}

/// The lines of a mapping with these entries.
pub(crate) fn nested(entries: &[YamlEntry]) -> Vec<String> {
    let mut entries =
        Vec::from_iter(entries.iter().filter_map(|one| Some((one.keys.split_last()?, &one.value))));
    entries.order_by_key(|((_, parents), _)| *parents);

    let mut lines = Vec::new();
    let mut open: &[String] = &[];
    for ((key, parents), value) in entries {
        let shared = open.iter().zip(parents).take_while(|(a, b)| a == b).count();
        for (depth, parent) in parents.iter().enumerate().skip(shared) {
            lines.push(format!("{}{parent}:", "  ".repeat(depth)));
        }
        lines.push(format!("{}{key}: {value}", "  ".repeat(parents.len())));
        open = parents;
    }
    lines
}

/// `value` as a string.
pub(crate) fn quoted(value: &str) -> String {
    format!("\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\""))
}

/// `value` without quotes if it is a small number or a boolean. Helm prints a million as `1e+06`.
pub(crate) fn scalar(value: &str) -> String {
    let is_small = value.parse::<i32>().is_ok_and(|number| number < 1_000_000);
    if is_small || matches!(value, "true" | "false") { value.to_owned() } else { quoted(value) }
}

/// A scalar in a file.
pub(crate) struct YamlScalar {
    /// The keys and the positions in lists that lead to it.
    pub(crate) path: Vec<String>,
    pub(crate) is_in_list: bool,
    /// It is the last key of the path, and not its value.
    pub(crate) is_key: bool,
    pub(crate) is_quoted: bool,
    /// With its quotes.
    pub(crate) span: Span,
    text: String,
}

impl YamlScalar {
    /// Its text with `new` in place of `part`. `None` if it has escapes or several lines.
    pub(crate) fn with(&self, part: Span, new: &str) -> Option<String> {
        let quote = usize::from(self.is_quoted);
        if self.is_key || self.text.len() + 2 * quote != self.span.range().len() {
            return None;
        }
        let start = self.span.range().start + quote;
        let before = self.text.get(..part.range().start.checked_sub(start)?)?;
        let after = self.text.get(part.range().end - start..)?;
        Some([before, new, after].concat())
    }

    pub(crate) fn is_one_line(&self) -> bool {
        !self.text.contains('\n')
    }
}

/// The first key of a mapping, or the first item of a list.
pub(crate) struct FirstEntry {
    pub(crate) place: Span,
    pub(crate) is_in_list: bool,
}

/// A file with one valid document.
pub(crate) struct YamlFile {
    tree: YamlTree,
    root: NodeId,
}

impl YamlFile {
    pub(crate) fn read(sources: &Sources, file: FileId) -> Option<YamlFile> {
        let tree = yaml::parse(file, sources.file(file).content(), false);
        let &[root] = tree.documents() else { return None };
        tree.problems().is_empty().then_some(YamlFile { tree, root })
    }

    /// The scalar in which `place` starts.
    pub(crate) fn scalar_at(&self, place: Span) -> Option<YamlScalar> {
        let has_it = |node: NodeId| self.tree.span(node).range().contains(&place.range().start);
        let (mut node, mut path) = (self.root, Vec::new());
        let (mut is_in_list, mut is_key) = (false, false);
        loop {
            match self.tree.kind(node) {
                YamlKind::Mapping(entries) => {
                    let &(key, value) = entries.iter().find(|(key, value)| has_it(*key) || has_it(*value))?;
                    path.push(self.tree.str(key)?.to_owned());
                    is_key = has_it(key);
                    node = if is_key { key } else { value };
                }
                YamlKind::Sequence(items) => {
                    let (position, item) = items.iter().enumerate().find(|(_, item)| has_it(**item))?;
                    path.push(position.to_string());
                    is_in_list = true;
                    node = *item;
                }
                YamlKind::Scalar(text) => {
                    let is_quoted = self.tree.style(node) != Some(YamlStyle::Plain);
                    let span = self.tree.span(node);
                    return Some(YamlScalar {
                        path,
                        is_in_list,
                        is_key,
                        is_quoted,
                        span,
                        text: text.to_owned(),
                    });
                }
                YamlKind::Alias(_) => return None,
            }
        }
    }

    fn node(&self, keys: &[impl AsRef<str>]) -> Option<NodeId> {
        let mut node = self.root;
        for wanted in keys {
            let YamlKind::Mapping(entries) = self.tree.kind(node) else { return None };
            node = entries.iter().find(|(key, _)| self.tree.str(*key) == Some(wanted.as_ref()))?.1;
        }
        Some(node)
    }

    pub(crate) fn has(&self, keys: &[impl AsRef<str>]) -> bool {
        self.node(keys).is_some()
    }

    /// Does the mapping at `keys` have `key`, be it from an alias?
    pub(crate) fn gets(&self, keys: &[&str], key: &str) -> bool {
        self.node(keys).is_some_and(|mapping| self.tree.get(mapping, key).is_some())
    }

    /// `None` unless a mapping or a list is written out at `keys`.
    pub(crate) fn first_entry(&self, keys: &[&str]) -> Option<FirstEntry> {
        let (node, is_in_list) = match self.tree.kind(self.node(keys)?) {
            YamlKind::Mapping(entries) => (entries.first()?.0, false),
            YamlKind::Sequence(items) => (*items.first()?, true),
            YamlKind::Scalar(_) | YamlKind::Alias(_) => return None,
        };
        Some(FirstEntry { place: self.tree.span(node), is_in_list })
    }

    pub(crate) fn text(&self, keys: &[&str]) -> Option<Text> {
        self.tree.text(self.node(keys)?)
    }

    /// Adds `entries` to the deepest mapping that they share. `None` if that has one of their keys.
    pub(crate) fn add(&self, entries: &[YamlEntry]) -> Option<Edit> {
        let first = &entries.first()?.keys;
        let mut parents = (0..first.len()).rev().filter_map(|depth| first.get(..depth));
        let parent =
            parents.find(|keys| self.has(keys) && entries.iter().all(|one| one.keys.starts_with(keys)))?;

        let mut below = Vec::new();
        for entry in entries {
            if self.has(entry.keys.get(..=parent.len())?) {
                return None;
            }
            below.push(YamlEntry {
                keys: entry.keys.get(parent.len()..)?.to_vec(),
                value: entry.value.clone(),
            });
        }
        self.append(parent, &nested(&below))
    }

    /// Adds `lines` to the end of the mapping or the list at `keys`, unless that is in brackets.
    pub(crate) fn append(&self, keys: &[impl AsRef<str>], lines: &[String]) -> Option<Edit> {
        let node = self.node(keys)?;
        if self.tree.is_flow(node)
            || !matches!(self.tree.kind(node), YamlKind::Mapping(_) | YamlKind::Sequence(_))
        {
            return None;
        }
        let (source, block) = (self.tree.source(), self.tree.span(node).range());

        let first_line = source.get(source.get(..block.start)?.rfind('\n').map_or(0, |end| end + 1)..)?;
        let indent = first_line.strip_suffix(first_line.trim_start_matches(' '))?;

        let last = source.get(..block.end)?.trim_end().len();
        let end = source.get(last..)?.find(['\r', '\n']).map_or(source.len(), |rest| last + rest);
        let replacement = lines.iter().flat_map(|line| ["\n", indent, line]).collect();
        Some(Edit { span: Span::new(self.tree.file(), end..end), replacement })
    }
}
