//! A node may have the values of another because it gets that node's file. The file is right then, and the line that picks it is wrong.

use std::ops::Range;

use crate::base::advice::new_lines::{variable_line, written};
use crate::base::diagnostic::Label;
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::outliers::outlier::Outlier;
use crate::base::prelude::*;
use kraftlint_reading::container::ENV_FILE_OPTION_NAME;

/// How to give a node its own file.
pub(super) struct WrongFile {
    pub(super) label: Label,
    pub(super) advice: String,
    pub(super) fix: Option<Fix>,
    /// The file has yet to be made, so the advice goes on with the values for it.
    pub(super) is_missing: bool,
}

/// Who gets what in one cluster.
pub(super) struct FileAssignment<'c, 'm> {
    cx: &'c Context<'m>,
    readers: HashMap<FileId, Vec<&'m Node>>,
    /// For a key and a value, a node that is right to have it.
    keepers: HashMap<(&'m str, &'m str), &'m Node>,
    nodes: usize,
}

impl<'c, 'm> FileAssignment<'c, 'm> {
    pub(super) fn new(
        cx: &'c Context<'m>,
        cluster: &'m Cluster,
        outliers: &[Outlier<'_>],
    ) -> FileAssignment<'c, 'm> {
        let wrong = HashSet::from_iter(outliers.iter().map(|outlier| (outlier.node.node_ref, outlier.key())));
        let keys = distinct(outliers.iter().map(Outlier::key));
        let mut files = FileAssignment {
            cx,
            readers: HashMap::default(),
            keepers: HashMap::default(),
            nodes: cluster.nodes.len(),
        };
        for node in cx.nodes(cluster) {
            for file in distinct(node.settings.iter().map(|setting| setting.value.span().file)) {
                files.readers.entry(file).or_default().push(node);
            }
            for key in keys.iter().filter(|key| !wrong.contains(&(node.node_ref, **key))) {
                files
                    .keepers
                    .extend(written(node, key).map(|setting| ((*key, setting.value.as_str()), node)));
            }
        }
        files
    }

    pub(super) fn wrong_one(&self, outlier: &Outlier<'_>) -> Option<WrongFile> {
        let (node, change) = (outlier.node, outlier.changes.first().filter(|_| !outlier.changes_voters)?);
        let value = change.written?;
        let file = value.span().file;
        let keeper = self.keepers.get(&(change.key, value.text().as_str())).copied();

        // A line that both nodes have does not tell them apart.
        let of_keeper = keeper.map(|keeper| self.paths_to(file, keeper)).unwrap_or_default();
        let common = Vec::from_iter(of_keeper.iter().flat_map(|path| path.slice().spans()));
        let is_own = |place: Span| !common.iter().any(|span| span.contains(place));

        let mut swaps = keeper.map(|keeper| differences(keeper, node)).unwrap_or_default();
        if change.mistake == OutlierMistake::Id {
            swaps.push((value.to_string(), change.meant.clone()));
        }
        let paths = self.paths_to(file, node);
        for path in &paths {
            for (old, new) in &swaps {
                let parts = last_first(path.as_str(), old).map(|range| path.slice().range(range));
                let parts = Vec::from_iter(parts.take_while(|part| is_own(part.span())));
                if let Some(found) = self.with_own_file(node, file, &parts, new) {
                    return Some(found);
                }
            }
        }

        // If more nodes share the file, it is probably meant for all of them.
        let is_for_one =
            self.readers.get(&file)?.len() == 2 && self.nodes > 2 && change.mistake == OutlierMistake::Id;
        let keeper = keeper.filter(|_| is_for_one)?;
        let names_keeper =
            |path: &&&Text| swaps.iter().any(|(old, _)| last_first(path.as_str(), old).next().is_some());
        let place = paths
            .iter()
            .filter(names_keeper)
            .flat_map(|path| path.slice().spans())
            .find(|place| is_own(*place))?;
        Some(WrongFile {
            label: Label { span: place, message: format!("gives {node} the file of {keeper}").into() },
            advice: format!(
                "Make a copy of {} for {node}, and use the copy here. In the copy,",
                self.cx.sources.name(file)
            ),
            fix: None,
            is_missing: true,
        })
    }

    /// The texts by which the container of `node` gets `file`.
    fn paths_to<'n>(&'n self, file: FileId, node: &'n Node) -> Vec<&'n Text> {
        let Some(process) = self.cx.process_of(node) else { return Vec::new() };
        let name = self.cx.sources.name(file);

        let env_files = process
            .other_options
            .iter()
            .filter(|option| option.name == ENV_FILE_OPTION_NAME && option.file.as_deref() == Some(name));
        let mut paths = Vec::from_iter(env_files.map(|option| &option.value));
        for mount in process.mounts.iter().chain(node.built_image.iter().flat_map(|built| &built.files)) {
            if let MountSource::Bind(written, Some(source)) = &mount.source
                && path::is_below(name, source)
            {
                paths.push(written);
            }
        }
        let words = process
            .started()
            .script
            .commands
            .iter()
            .flat_map(|command| &command.words)
            .map(|word| &word.text);
        paths.extend(words.filter(|word| path::file_name(word.as_str()) == path::file_name(name)));
        paths
    }

    /// If `new` in place of the first `parts` leads to a file that no node uses, that one was meant.
    fn with_own_file(&self, node: &Node, file: FileId, parts: &[Slice<'_>], new: &str) -> Option<WrongFile> {
        let (first, used) = (*parts.first()?, self.cx.sources.name(file));
        let mut meant = used.to_owned();
        let last = last_first(used, first.as_str()).take(parts.len()).position(|range| {
            meant.replace_range(range, new);
            self.cx.sources.find(&meant).is_some_and(|other| !self.readers.contains_key(&other))
        })?;

        let mut path = first.text().as_str().to_owned();
        parts.iter().take(last + 1).for_each(|part| path.replace_range(part.bounds(), new));
        let has_variables = first.text().slice().spans().len() > 1;
        let place = if has_variables { first.span() } else { first.text().span() };
        let action = match variable_line(self.cx, first, new) {
            Some(line) => format!("Write `{line}`"),
            None if has_variables => format!("Change {first} to {new}"),
            None => format!("Change the path to {path}"),
        };

        // A command may name the file twice, to format and to start.
        let same =
            self.paths_to(file, node).into_iter().filter(|other| other.as_str() == first.text().as_str());
        let edits: Option<Vec<Edit>> = same
            .flat_map(|path| parts.iter().take(last + 1).map(|part| path.edit_at_source(part.bounds(), new)))
            .collect();
        let fix = edits.and_then(|edits| Fix::of(format!("give {node} the file {meant}"), edits));
        let everywhere =
            if fix.as_ref().is_some_and(|fix| fix.edits.len() > last + 1) { " in each command" } else { "" };
        Some(WrongFile {
            label: Label { span: place, message: format!("gives {node} the file {used}").into() },
            advice: format!("{action}{everywhere}, so that {node} gets its own file."),
            fix,
            is_missing: false,
        })
    }
}

/// What may stand for each of two nodes in the name of a file: its name, the end of that, its number or its id.
fn differences(keeper: &Node, node: &Node) -> Vec<(String, String)> {
    let signs = |node: &Node| {
        [
            node.name.rsplit(['/', ':']).next().map(str::to_owned),
            node.name.rsplit(['/', ':', '-', '_']).next().map(str::to_owned),
            by_name::host_number(&node.name).map(|number| number.to_string()),
            node.id().map(|id| id.to_string()),
        ]
    };
    let pairs = signs(keeper).into_iter().zip(signs(node)).filter_map(|(old, new)| old.zip(new));
    pairs.filter(|(old, new)| old != new).collect()
}

/// Where `path` has `word`, but not as a part of a longer word or number. Leading zeros do not count.
fn last_first(path: &str, word: &str) -> impl Iterator<Item = Range<usize>> {
    let joins = |one: Option<char>, other: Option<char>| {
        one.zip(other)
            .is_some_and(|(a, b)| a.is_alphabetic() && b.is_alphabetic() || a.is_numeric() && b.is_numeric())
    };
    let all = path.rmatch_indices(word).map(|(start, found)| start..start + found.len());
    all.filter(move |range| {
        let before = path.get(..range.start).and_then(|text| text.trim_end_matches('0').chars().next_back());
        let after = path.get(range.end..).and_then(|text| text.chars().next());
        !range.is_empty() && !joins(before, word.chars().next()) && !joins(word.chars().next_back(), after)
    })
}
