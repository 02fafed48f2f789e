//! Adds one node for each Jinja template such as `server.properties.j2`, with the settings that are the same on every host.

use std::sync::Arc;

use super::{group_templates, numbering};
use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use crate::shared::search::kafka_signs;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::PropertyFile;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::source::role_of;

/// The Ansible modules with which a task can add settings to a file.
const EDITING_MODULES: [&str; 4] = ["lineinfile", "blockinfile", "ini_file", "assemble:"];

/// Adds a node for each template of server properties that no node has read yet.
///
/// A template that may have generated the file of an existing node is skipped, unless the user names it explicitly.
/// The existing nodes that were rendered without an inventory get their host numbering here too.
pub(super) fn add_nodes(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    numbering::add_for_unlisted_hosts(reader, model);
    let templates: Vec<_> =
        candidates.iter().filter(|(candidate, _)| is_property_template(candidate)).collect();
    if templates.is_empty() {
        return;
    }

    let context = TemplateContext::new(reader, model, &templates);
    let files_in_use = files_with_node_settings(model);
    let existing_node_count = model.nodes.len();
    for (candidate, file) in templates.into_iter().filter(|(_, file)| !files_in_use.contains(file)) {
        let Some(text) = reader.read_text(&candidate.path) else { continue };
        let (parsed, has_all_keys) = template::unconditional_properties(&text, TemplateSyntax::Jinja);
        if !owner::is_server(&parsed) {
            continue;
        }

        let mut existing_nodes = model.nodes.iter().take(existing_node_count);
        if !candidate.named
            && existing_nodes.any(|node| may_be_generated_from(node, &parsed) || shares_voter(node, &parsed))
        {
            continue;
        }

        let template = ServerTemplate { file: *file, path: &candidate.path, text, parsed, has_all_keys };
        let node = model.add_node(context.build_node(reader, &template));
        model.property_files.push(PropertyFile::of_node(*file, Arc::new(template.parsed), node));
        // Parsing the file through the reader records its comments.
        reader.parse_properties(*file);
        reader.log.note(&candidate.path, true, "a template of server properties");
    }
}

/// A template of server properties.
struct ServerTemplate<'c> {
    file: FileId,
    path: &'c str,
    text: Text,
    /// The properties that every host gets.
    parsed: Properties,
    /// `false` if some hosts may get further keys.
    has_all_keys: bool,
}

/// What the files around the templates reveal about how the templates are used.
struct TemplateContext<'c> {
    /// The folders in which a YAML file may add settings after a template is rendered.
    edited: SetupReach,
    /// The folders in which a YAML file mentions `node.id`, and so may replace the id of a template.
    renumbered: SetupReach,
    /// The file names of the templates that are in an Ansible role.
    names_in_roles: HashSet<&'c str>,
}

impl<'c> TemplateContext<'c> {
    fn new(reader: &Reader<'_>, model: &Model, templates: &[&'c (Candidate, FileId)]) -> TemplateContext<'c> {
        let paths = || templates.iter().copied().map(|(candidate, _)| candidate.path.as_str());
        let setups = SetupFolders::from_item_folders(paths().map(path::parent));
        let is_yaml = |file: &&str| role_of(file) == Some(Role::Yaml);

        let editors = files_that_add_settings(&NameSearch::new(reader, model));
        let files_with_id = NameSearch::new(reader, model).files_using(&["node.id", "node\\.id"]);
        TemplateContext {
            edited: setups.affected_by(editors.into_iter().filter(is_yaml)),
            renumbered: setups.affected_by(files_with_id.into_iter().filter(is_yaml)),
            names_in_roles: paths().filter(|file| is_in_role(file)).map(path::file_name).collect(),
        }
    }

    /// Builds the node of `template`, with what the template shows about its group of hosts: the quorum, its port and the numbering.
    ///
    /// The node is incomplete if the template has conditional keys, a task may edit the result, or the template may be unused.
    fn build_node(&self, reader: &mut Reader<'_>, template: &ServerTemplate<'_>) -> Node {
        let name = reader.names.below_root(template.path);
        let folder = path::parent(template.path);
        let versions = reader.options_of_file(template.file).default_versions();
        let mut node = standalone::build_node(template.file, name, folder, &template.parsed, versions, false);

        // Ansible searches the role first, so a template with the same name outside the role may never be used.
        let is_shadowed =
            !is_in_role(template.path) && self.names_in_roles.contains(path::file_name(template.path));
        if !template.has_all_keys || self.edited.covers(template.path) || is_shadowed {
            node.settings_gap = Some(InputGap::unfilled_template(node.anchor));
        }

        let is_renumbered = self.renumbered.covers(template.path);
        // A template such as `kafka1.properties.j2` is meant for one host, and not for a whole inventory group.
        let is_for_one_host =
            by_name::is_host_name(path::file_name(name).split('.').next().unwrap_or_default());
        let keeps_written_id = node.id().is_none() || !is_renumbered;
        if keeps_written_id && !is_for_one_host && !is_shadowed {
            node.group_quorum_span =
                group_templates::quorum_from_group(reader, &node, template.text.as_str());
        }
        group_templates::restore_voter_port(&mut node, &template.text);
        node.numbering = numbering::find(&node, &template.text).filter(|_| !is_shadowed && !is_renumbered);
        node
    }
}

fn is_property_template(candidate: &Candidate) -> bool {
    matches!(candidate.role, Role::Lookalike | Role::Properties)
        && jinja::has_jinja_extension(&candidate.path)
}

/// Returns the files from which nodes have read settings as property files.
fn files_with_node_settings(model: &Model) -> HashSet<FileId> {
    let settings = model.nodes.iter().flat_map(|node| node.settings.iter());
    settings
        .filter(|setting| setting.origin == SettingOrigin::File)
        .map(|setting| setting.name.file())
        .collect()
}

/// Returns the files that use one of the [`EDITING_MODULES`], or that pass `--override` to Kafka.
fn files_that_add_settings<'a>(search: &NameSearch<'a>) -> HashSet<&'a str> {
    let mut files = search.files_using(&EDITING_MODULES);
    for place in search.find_uses("--override") {
        let name = search.reader.sources.name(place.file);
        if files.contains(name) || search.name_at(place.file, place.start) != "--override" {
            continue;
        }
        // Many other programs also have this option.
        if kafka_signs::mentions_kafka_or_kraft(name)
            || search.reader.code_contains(place.file, &["kafka", ".properties"])
        {
            files.insert(name);
        }
    }
    files
}

/// Returns `true` if the file of `node` has every key of `template`, with the same value wherever the template's value is fixed.
fn may_be_generated_from(node: &Node, template: &Properties) -> bool {
    template.properties.iter().all(|property| {
        let Some(value) = value_in_file(node, property.key.as_str()) else { return false };
        property.value.known_str().is_none_or(|fixed| value.trim() == fixed.trim())
    })
}

/// Returns `true` if `template` and the file of `node` list the same controller address, other than `localhost`.
///
/// The template then describes the cluster of that node, and not an additional node.
fn shares_voter(node: &Node, template: &Properties) -> bool {
    let mut lists =
        template.properties.iter().filter(|line| line.key.as_str().starts_with("controller.quorum."));
    lists.any(|list| {
        let Some(node_list) = value_in_file(node, list.key.as_str()) else { return false };
        let mut addresses =
            list.value.slice().split(b',').filter_map(|entry| entry.as_str().trim().rsplit('@').next());
        addresses.any(|address| {
            address.contains(':') && !address.starts_with("localhost") && node_list.contains(address)
        })
    })
}

/// Returns the value of `key`, if `node` has it from a property file.
fn value_in_file<'n>(node: &'n Node, key: &str) -> Option<&'n str> {
    let setting = node.settings.get(key)?;
    (setting.origin == SettingOrigin::File).then(|| setting.value.as_str())
}

fn is_in_role(file: &str) -> bool {
    file.split('/').any(|folder| folder == "roles")
}
