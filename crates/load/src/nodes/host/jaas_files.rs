//! Finds the JAAS files of nodes outside containers: those that a script passes to the JVM, and those that are merely nearby.

use crate::shared::files::reader::contains_any_word;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use crate::shared::shell::server_starts::sources_another_file;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::JaasFile;

/// Records for each node with a `sasl.jaas.config` whether its setup also has a JAAS file for servers.
///
/// Someone who starts the node by hand may pass that file to the JVM, although no script shows it.
pub(super) fn mark_nodes_near_jaas_file(reader: &Reader<'_>, model: &mut Model) {
    let may_use_jaas_file = |node: &Node| {
        node.process.is_none()
            && node.host.is_none()
            && node.settings.iter().any(|setting| setting.key().ends_with("sasl.jaas.config"))
    };
    if !model.nodes.iter().any(may_use_jaas_file) {
        return;
    }

    let mut files = reader.files.listed(&|name| name.contains("jaas") || name.ends_with(".conf"));
    files.retain(|file| mentions_server_section(reader, file));
    let setups = SetupFolders::from_item_folders(model.nodes.iter().map(|node| node.folder.as_str()));
    let reach = setups.affected_by(files.iter().map(String::as_str));

    let nodes = model.nodes.iter().filter(|node| may_use_jaas_file(node));
    let updates = nodes.map(|node| (node.node_ref, reach.covers(&node.folder))).collect();
    model.update_nodes(updates, |node, is_beside| node.is_beside_jaas_file = is_beside);
}

/// Gives each node without a JAAS file the only JAAS file for servers in its folder.
///
/// An env file, or a unit that is not among the checked files, may name that file. A node is therefore skipped if one of the
/// scripts that start it reads no variables from another file.
pub(super) fn assign_from_node_folders(reader: &mut Reader<'_>, model: &mut Model) {
    let mut by_folder: HashMap<String, Vec<String>> = HashMap::default();
    for name in reader.files.listed(&|name| name.contains("jaas") && !by_name::is_sample(name)) {
        if mentions_server_section(reader, &name) {
            by_folder.entry(path::parent(&name).to_owned()).or_default().push(name);
        }
    }

    for node in model.nodes.iter_mut().filter(|node| node.process.is_none() && node.jaas.is_none()) {
        let mut scripts = node.starts.iter().filter_map(|start| model.scripts.get(start.span.file));
        if scripts.all(|script| sources_another_file(&script.actions))
            && let Some([only_file]) = by_folder.get(&node.folder).map(Vec::as_slice)
        {
            node.jaas = reader.read_text(only_file).and_then(parse_unless_template).map(Box::new);
        }
    }
}

/// Returns the JAAS file with which `script` starts `node`.
///
/// Unless the script writes the file itself, `/etc/kafka/jaas.conf` is searched for as that path, then as `etc/kafka/jaas.conf`,
/// `kafka/jaas.conf` and `jaas.conf`, each relative to the script and then to the node's folder.
pub(super) fn read_for_start(
    reader: &mut Reader<'_>,
    script: &LocatedScript,
    start: &ServerStart,
    node: &Node,
) -> Option<JaasFile> {
    let jaas_path = script.script.jaas.as_deref()?;
    let suffixes = std::iter::successors(Some(jaas_path), |rest| Some(rest.split_once('/')?.1));
    let mut paths =
        suffixes.flat_map(|suffix| [&script.folder, &node.folder].map(|folder| path::join(folder, suffix)));

    let text = text_written_by_script(reader, start.span.file, jaas_path)
        .or_else(|| paths.find_map(|path| reader.read_text(&path)))?;
    parse_unless_template(text)
}

/// Returns the here-document that the script `file` writes to `path`, if no other command can change that file.
fn text_written_by_script(reader: &Reader<'_>, file: FileId, path: &str) -> Option<Text> {
    /// The path appears once in the command that writes the file, and once in the JVM option.
    const EXPECTED_MENTIONS: usize = 2;

    let mut documents = script::here_documents(file, reader.sources.file(file).as_str()).into_iter();
    let document = documents.find(|document| document.command.contains(path) && !document.is_appended)?;
    (reader.code(file).as_str().matches(path).count() == EXPECTED_MENTIONS).then_some(document.text)
}

/// Parses a JAAS file. Returns `None` for a template, because the deployed file will have other users.
fn parse_unless_template(text: Text) -> Option<JaasFile> {
    let is_template = placeholder::has_placeholder(text.as_str()) || text.as_str().contains("${");
    if is_template { None } else { JaasFile::parse(text) }
}

fn mentions_server_section(reader: &Reader<'_>, file: &str) -> bool {
    reader.content(file).is_ok_and(|text| contains_any_word(text.bytes(), &["KafkaServer"]))
}
