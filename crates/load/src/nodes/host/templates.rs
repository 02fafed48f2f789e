//! `server.properties.j2`: a Jinja template counts as one node, as far as its settings are the same on every host.

use std::sync::Arc;

use super::{group_templates, numbering};
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use crate::shared::search::kafka_signs;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::PropertyFile;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::source::role_of;

/// The modules of Ansible with which tasks add settings.
const EDITORS: [&str; 4] = ["lineinfile", "blockinfile", "ini_file", "assemble:"];

/// Adds a node for each template. If a finished file may have been made from it, it only counts if the user names it.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    numbering::add_for_unlisted_hosts(reader, model);
    let is_wanted =
        |c: &Candidate| matches!(c.role, Role::Lookalike | Role::Properties) && jinja::is_template(&c.path);
    let templates: Vec<_> = candidates.iter().filter(|(candidate, _)| is_wanted(candidate)).collect();
    if templates.is_empty() {
        return;
    }

    let setups = SetupFolders::around(templates.iter().map(|(candidate, _)| path::parent(&candidate.path)));
    let editing = editing_files(&NameSearch::new(reader, model));
    let edited = setups.reach(editing.into_iter().filter(|file| role_of(file) == Some(Role::Yaml)));
    let naming_id = NameSearch::new(reader, model).files(&["node.id", "node\\.id"]);
    let renumbered = setups.reach(naming_id.into_iter().filter(|file| role_of(file) == Some(Role::Yaml)));
    let paths = templates.iter().map(|(candidate, _)| candidate.path.as_str());
    let in_roles: HashSet<&str> = paths.filter(|file| is_in_role(file)).map(path::file_name).collect();
    let settings = model.nodes.iter().flat_map(|node| node.settings.iter());
    let read: HashSet<FileId> =
        settings.filter(|s| s.origin == SettingOrigin::File).map(|s| s.name.file()).collect();
    let finished = model.nodes.len();
    for (candidate, file) in templates.into_iter().filter(|(_, file)| !read.contains(file)) {
        let Some(text) = reader.text(&candidate.path) else { continue };
        let (parsed, has_all_keys) = template::certain(&text, TemplateSyntax::Jinja);
        if !owner::is_server(&parsed) {
            continue;
        }

        let mut with_files = model.nodes.iter().take(finished);
        if !candidate.named
            && with_files.any(|node| may_be_made_from(node, &parsed) || shares_voters(node, &parsed))
        {
            continue;
        }

        let name = reader.names.below_root(&candidate.path);
        let versions = reader.options_in(*file).versions();
        let mut node = standalone::node(*file, name, path::parent(&candidate.path), &parsed, versions, false);
        // Ansible looks in a role first, so one with the same name elsewhere may never be used.
        let is_shadowed = !is_in_role(&candidate.path) && in_roles.contains(path::file_name(&candidate.path));
        if !has_all_keys || edited.covers(&candidate.path) || is_shadowed {
            node.incomplete = Some(InputGap::unfilled_template(node.anchor));
        }
        let is_for_one_host =
            by_name::names_host(path::file_name(name).split('.').next().unwrap_or_default());
        let keeps_id = node.id().is_none() || !renumbered.covers(&candidate.path);
        if keeps_id && !is_for_one_host && !is_shadowed {
            node.quorum_of_group = group_templates::quorum_of_group(reader, &node, text.as_str());
        }
        group_templates::keep_port_of_loop(&mut node, &text);
        node.numbering =
            numbering::find(&node, &text).filter(|_| !is_shadowed && !renumbered.covers(&candidate.path));
        let node = model.add(node);
        model.documents.push(PropertyFile::of_node(*file, Arc::new(parsed), node));
        // For its comments.
        reader.parse(*file);
        reader.log.note(&candidate.path, true, "a template of server properties");
    }
}

/// The files that may add settings. Many programs have an option like `--override`, so that needs a sign of Kafka.
fn editing_files<'a>(search: &NameSearch<'a>) -> HashSet<&'a str> {
    let mut files = search.files(&EDITORS);
    for place in search.places("--override") {
        let name = search.reader.sources.name(place.file);
        let is_for_kafka =
            || kafka_signs::says_kafka(name) || search.reader.says(place.file, &["kafka", ".properties"]);
        if !files.contains(name) && search.name_at(place.file, place.start) == "--override" && is_for_kafka()
        {
            files.insert(name);
        }
    }
    files
}

/// A file that was made from a template has all of its keys, and the values that need no filling in.
fn may_be_made_from(node: &Node, template: &Properties) -> bool {
    template.properties.iter().all(|property| {
        let own = node.settings.get(property.key.as_str()).filter(|own| own.origin == SettingOrigin::File);
        let fixed = property.value.known().map(str::trim);
        own.is_some_and(|own| fixed.is_none_or(|fixed| own.value.as_str().trim() == fixed))
    })
}

/// The template of a cluster whose files are here is not one more node of it.
fn shares_voters(node: &Node, template: &Properties) -> bool {
    let mut lists = template.properties.iter().filter(|p| p.key.as_str().starts_with("controller.quorum."));
    lists.any(|list| {
        let own = node.settings.get(list.key.as_str()).filter(|own| own.origin == SettingOrigin::File);
        let mut addresses =
            list.value.slice().split(b',').filter_map(|entry| entry.as_str().trim().rsplit('@').next());
        own.is_some_and(|own| {
            addresses
                .any(|a| a.contains(':') && !a.starts_with("localhost") && own.value.as_str().contains(a))
        })
    })
}

fn is_in_role(file: &str) -> bool {
    file.split('/').any(|folder| folder == "roles")
}
