//! Property files with which scripts and systemd units start servers: `--override` changes a node's settings,
//! one file may define several nodes, and a command may change the file first.

use std::collections::BTreeMap;

use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use crate::shared::shell::command_kinds::LocatedScript;
use crate::shared::shell::server_starts::{change, reads_variables};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::{PossibleEdits, ScriptEdit, ServerStart};
use kraftlint_model::{JaasFile, Table};
use kraftlint_reading::text::{HOLE, Holes as _};

/// Applies the commands in `scripts` to the nodes of property files.
pub(crate) fn apply(reader: &mut Reader<'_>, model: &mut Model, scripts: &[LocatedScript]) {
    let mut by_node: BTreeMap<NodeRef, Vec<&ServerStart>> = BTreeMap::new();
    let files = Files::new(&model.nodes, &reader.sources);
    for script in scripts {
        for call in &script.script.starts {
            if let Some(node) = call.config.as_ref().and_then(|c| files.spoken_of(&script.folder, c)) {
                by_node.entry(node).or_default().push(call);
                if let Some(node) = model.nodes.get_mut(node).filter(|node| node.jaas.is_none()) {
                    node.jaas = jaas_file(reader, script, call, node).map(Box::new);
                }
            }
        }
    }
    let names_of_scripts =
        model.scripts.files().map(|file| path::file_name(reader.sources.name(file))).collect();
    for script in scripts {
        edit(&mut model.nodes, &files, script, &names_of_scripts, &|node| by_node.contains_key(&node));
    }
    for (at, starts) in by_node {
        // An id that is only known when the script runs can have any value: as far as we know, this is then a
        // single node.
        let is_incomplete = starts.iter().any(|s| s.id().is_some_and(|id| id.known().is_none()));
        let mut nodes: Vec<Vec<&ServerStart>> = Vec::new();
        for start in starts {
            let id = |s: &&ServerStart| s.id().map(|id| id.as_str().trim().to_owned());
            match nodes
                .iter_mut()
                .find(|n| is_incomplete || n.first().is_some_and(|first| id(first) == id(&start)))
            {
                Some(same) => same.push(start),
                None => nodes.push(vec![start]),
            }
        }
        // The one with the file's own id comes first.
        nodes.order_by_key(|n| n.first().is_some_and(|s| s.id().is_some()));
        for (i, starts) in nodes.iter().enumerate() {
            if i == 0 {
                model.nodes.get_mut(at).into_iter().for_each(|node| change(node, starts));
                continue;
            }
            let Some((file, versions)) =
                model.nodes.get(at).and_then(|n| Some((*n.files.first()?, n.versions)))
            else {
                continue;
            };
            let parsed = reader.parse(file);
            let place = reader.sources.name(file);
            let shown = reader.names.below_root(place);
            let id = starts.first().and_then(|s| s.id()).map_or("", |id| id.as_str().trim());
            let name = format!("{} (node.id={id})", shown.strip_suffix(".properties").unwrap_or(shown));
            let mut node = standalone::node(file, &name, path::parent(place), &parsed, versions, true);
            change(&mut node, starts);
            model.add(node);
        }
    }
    if reader.options.is_compared {
        use_jaas_files_beside(reader, model);
    }
}

/// Marks the settings that a script may change in the files of nodes as unknown. The scripts in `read` are handled separately.
fn edit(
    nodes: &mut Table<NodeRef, Node>,
    files: &Files,
    script: &LocatedScript,
    read: &HashSet<&str>,
    is_started: &dyn Fn(NodeRef) -> bool,
) {
    let edits = &script.script.possible_edits;
    let configs = || script.script.starts.iter().filter_map(|start| start.config.as_ref());
    let paths = edits.iter().flat_map(|edit| edit.source.iter().chain([&edit.file])).chain(configs());
    let by_path: HashMap<&str, NodeRef> =
        paths.filter_map(|path| Some((path.as_str(), files.spoken_of(&script.folder, path)?))).collect();
    let node_at = |path: &Text| by_path.get(path.as_str()).copied();

    for edit in edits {
        let added = if edit.appends { edit.source.as_ref() } else { None };
        for at in added.into_iter().chain(edit.parts()).flat_map(|part| files.meant_by(&script.folder, part))
        {
            let Some(node) = nodes.get_mut(at) else { continue };
            node.incomplete.get_or_insert_with(|| {
                InputGap::new(edit.file.place(), GapCause::PartialFile, "its lines are added to another file")
            });
            node.forget_answers();
        }
    }

    for at in distinct(by_path.values().copied()) {
        let started_as = configs().find(|config| node_at(config) == Some(at));
        let is_it = |path: &Text| match (node_at(path), started_as) {
            (None, Some(config)) => {
                path.as_str().ends_with(".properties") && script::may_be_same(path.as_str(), config.as_str())
            }
            (node, _) => node == Some(at),
        };
        let counts = |edit: &&ScriptEdit| {
            let is_own = is_it(&edit.file);
            let is_read = edit.words.iter().take(2).any(|word| read.contains(path::file_name(word.as_str())));
            if !edit.is_evident {
                // Without a start behind it, another program more likely deploys the file than changes it.
                return match started_as {
                    Some(_) => is_own || !is_read,
                    None => {
                        is_own
                            && matches!(
                                edit.program(),
                                "awk" | "gawk" | "perl" | "crudini" | "ed" | "ex" | "patch" | "sponge"
                            )
                    }
                };
            }
            // The file that is here is the result of such a command, or one of several that are each checked.
            let is_made = is_own
                && started_as.is_none()
                && !edit.changes
                && edit.source.iter().all(|source| source.as_str().contains(".properties"));
            let is_other_node = !is_own
                && (node_at(&edit.file).is_some()
                    || is_started(at) && configs().any(|config| config.as_str() == edit.file.as_str()));
            !is_made && !is_other_node
        };
        if let Some(node) = nodes.get_mut(at) {
            node.mark_edited_unknown(&PossibleEdits::about(is_it, edits.iter().filter(counts)));
        }
    }
}

/// The JAAS file that a script names. Unless it writes it itself, the longest end of its path that exists beside the script or the node's file counts.
fn jaas_file(
    reader: &mut Reader<'_>,
    script: &LocatedScript,
    start: &ServerStart,
    node: &Node,
) -> Option<JaasFile> {
    let written = script.script.jaas.as_deref()?;
    let ends = std::iter::successors(Some(written), |rest| Some(rest.split_once('/')?.1));
    let mut places =
        ends.flat_map(|end| [&script.folder, &node.folder].map(|folder| path::join(folder, end)));
    let text = in_script(reader, start, written).or_else(|| places.find_map(|place| reader.text(&place)))?;
    finished_jaas_file(text)
}

/// An env file, or a unit that is not here, may name the only JAAS file for a server in the folder of a node.
fn use_jaas_files_beside(reader: &mut Reader<'_>, model: &mut Model) {
    let mut by_folder: HashMap<String, Vec<String>> = HashMap::default();
    for name in reader.files.listed(&|name| name.contains("jaas") && !by_name::is_sample(name)) {
        if reader.content(&name).is_ok_and(|text| has_any(text.bytes(), &["KafkaServer"])) {
            by_folder.entry(path::parent(&name).to_owned()).or_default().push(name);
        }
    }
    for node in model.nodes.iter_mut().filter(|node| node.process.is_none() && node.jaas.is_none()) {
        let mut starts = node.starts.iter().filter_map(|start| model.scripts.get(start.span.file));
        if starts.all(|start| reads_variables(&start.actions))
            && let Some([only]) = by_folder.get(&node.folder).map(Vec::as_slice)
        {
            node.jaas = reader.text(only).and_then(finished_jaas_file).map(Box::new);
        }
    }
}

/// A template has other users when it is deployed.
fn finished_jaas_file(text: Text) -> Option<JaasFile> {
    let is_template = placeholder::is_in(text.as_str()) || text.as_str().contains("${");
    if is_template { None } else { JaasFile::parse(text) }
}

/// What the script writes to the file `path`, if it does so exactly once.
fn in_script(reader: &Reader<'_>, start: &ServerStart, path: &str) -> Option<Text> {
    let text = reader.sources.file(start.span.file).as_str();
    let mut documents = script::here_documents(start.span.file, text).into_iter();
    let document = documents.find(|document| document.command.contains(path) && !document.is_appended)?;
    // Once there, and once in the option for Java.
    (reader.code(start.span.file).as_str().matches(path).count() == 2).then_some(document.text)
}

/// The nodes of property files.
#[derive(Default)]
struct Files {
    by_path: BTreeMap<String, NodeRef>,
    /// The same for each name of a file.
    by_name: HashMap<String, BTreeMap<String, NodeRef>>,
}

impl Files {
    fn new(nodes: &Table<NodeRef, Node>, sources: &Sources) -> Files {
        let mut files = Files::default();
        for node in nodes.iter().filter(|n| n.process.is_none() && n.host.is_none()) {
            let Some(file) = node.files.first().map(|file| sources.name(*file)) else { continue };
            files.by_path.insert(file.to_owned(), node.at);
            files
                .by_name
                .entry(path::file_name(file).to_owned())
                .or_default()
                .insert(file.to_owned(), node.at);
        }
        files
    }

    /// Like [`Files::spoken_of`], but an unknown part may stand for several: `node$1.properties`, `$1/base.properties`.
    fn meant_by(&self, folder: &str, path: &Text) -> Vec<NodeRef> {
        let only = self.spoken_of(folder, path);
        if only.is_some() || !path.as_str().has_hole() {
            return only.into_iter().collect();
        }
        let own = path::file_name(path.as_str());
        let below = self.by_path.range(folder.to_owned()..).take_while(|(file, _)| file.starts_with(folder));
        below
            .filter(|(file, _)| path::is_below(file, folder) && script::fits(own, path::file_name(file)))
            .map(|(_, node)| *node)
            .collect()
    }

    /// The node whose file a script in `folder` calls `path`: the file at that path, or the only one with that
    /// name nearby. It is unknown where the script runs and where the file is copied to.
    fn spoken_of(&self, folder: &str, path: &Text) -> Option<NodeRef> {
        // An unknown part before the first slash can be any folder.
        let wanted = path.as_str().trim_start_matches(HOLE);
        let is_anywhere = wanted.len() < path.as_str().len() || wanted.starts_with('/');
        if wanted.has_hole() {
            return None;
        }
        if let Some(node) = self.by_path.get(&path::join(folder, wanted)) {
            return Some(*node);
        }
        // A copy of a host's folders: `host1/etc/systemd/system` beside `host1/etc/kafka`.
        let in_copy = |root: &str| self.by_path.get(&path::join(root, wanted.strip_prefix('/')?));
        if let Some(node) = path::upwards(folder).find_map(in_copy) {
            return Some(*node);
        }
        let fits = |file: &str| match is_anywhere {
            true => path::file_name(file) == path::file_name(wanted),
            false => file
                .strip_suffix(wanted.trim_start_matches("./"))
                .is_some_and(|above| above.is_empty() || above.ends_with('/')),
        };
        let namesakes = self.by_name.get(path::file_name(wanted))?;
        [folder, path::parent(folder)].into_iter().find_map(|near| {
            let below = namesakes.range(near.to_owned()..).take_while(|(file, _)| file.starts_with(near));
            let mut found = below.filter(|(file, _)| path::is_below(file, near) && fits(file));
            let (_, node) = found.next()?;
            found.next().is_none().then_some(*node)
        })
    }
}
