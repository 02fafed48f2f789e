//! Assigns each env file to the compose file or property file whose variables it sets.

use std::collections::BTreeMap;

use super::targets::{EnvTemplate, TargetEnvFile};
use crate::shared::prelude::*;
use kraftlint_reading::budget::{BudgetLimit, over_limit_gap};

/// The number of folders that are searched for the template of an env file, from the file's own folder upwards.
const MAX_DEPTH: usize = 4;

/// The reason that the user is given if an env file is further from its template than [`MAX_DEPTH`] allows.
const TOO_DEEP: BudgetLimit = "they are beyond the limit of 3 folders below it";

/// The number of folders, from that of an env file upwards, whose subfolders are searched as well.
const MAX_SUBFOLDER_SEARCHES: usize = 2;

/// More templates than this in one place are taken for a collection of examples, and get no env files.
const MAX_NEARBY_TEMPLATES: usize = 8;

#[derive(Clone, Copy)]
struct IndexedTemplate<'t> {
    index: usize,
    template: &'t EnvTemplate,
}

/// Returns the env files of each template, by its index in `templates`.
///
/// An env file belongs to the nearest templates: those in its own folder or above it, or else those in a neighbouring folder.
pub(super) fn env_files_by_template<'f>(
    reader: &mut Reader<'_>,
    templates: &[Option<EnvTemplate>],
    env_files: &'f [TargetEnvFile],
) -> BTreeMap<usize, Vec<&'f TargetEnvFile>> {
    let folders = TemplateFolders::new(templates);
    let mut by_template = BTreeMap::<_, Vec<_>>::new();
    for file in env_files {
        let Some(nearest) = folders.nearest(file) else {
            report_distant_templates(reader, &folders, file);
            continue;
        };
        if nearest.len() > MAX_NEARBY_TEMPLATES {
            continue;
        }

        if file.is_shared_by_hosts() {
            for template in nearest {
                by_template.entry(template.index).or_default().push(file);
            }
        } else if let Some(index) = choose_template(file, nearest) {
            by_template.entry(index).or_default().push(file);
        }
    }
    by_template
}

/// The templates, indexed by where they are.
#[derive(Default)]
struct TemplateFolders<'t> {
    by_folder: HashMap<&'t str, Vec<IndexedTemplate<'t>>>,
    /// The templates by the parent of their folder.
    by_parent_folder: HashMap<&'t str, Vec<IndexedTemplate<'t>>>,
}

impl<'t> TemplateFolders<'t> {
    fn new(templates: &'t [Option<EnvTemplate>]) -> Self {
        let mut folders = TemplateFolders::default();
        for (index, template) in templates.iter().enumerate() {
            let Some(template) = template else { continue };
            let folder = path::parent(&template.path);
            let entry = IndexedTemplate { index, template };
            folders.by_folder.entry(folder).or_default().push(entry);
            folders.by_parent_folder.entry(path::parent(folder)).or_default().push(entry);
        }
        folders
    }

    /// Returns the templates that are nearest to `file`, or `None` if there are none within the limits.
    fn nearest(&self, file: &TargetEnvFile) -> Option<&[IndexedTemplate<'t>]> {
        let folders = |limit| path::folders_above(&file.path).take(limit);
        folders(MAX_DEPTH)
            .find_map(|folder| self.by_folder.get(folder))
            .or_else(|| folders(MAX_SUBFOLDER_SEARCHES).find_map(|folder| self.by_parent_folder.get(folder)))
            .map(Vec::as_slice)
    }
}

/// Tells the user about the templates that would get their node id from `file`, if they were not too far above it.
fn report_distant_templates(reader: &mut Reader<'_>, folders: &TemplateFolders<'_>, file: &TargetEnvFile) {
    let distant = path::folders_above(&file.path).find_map(|folder| folders.by_folder.get(folder));
    for IndexedTemplate { template, .. } in distant.into_iter().flatten() {
        if template.gets_node_id_from(file) {
            let message = "this file was not checked with some of its env files";
            reader.log.left_out.push(over_limit_gap(TOO_DEEP, Span::new(template.file, 0..0), message));
        }
    }
}

/// Returns the index of the template that uses the variables of `file`.
///
/// If several do, the one for the same role is chosen, such as `broker.yml` for `broker1.env`, or else the main compose file.
fn choose_template(file: &TargetEnvFile, nearest: &[IndexedTemplate<'_>]) -> Option<usize> {
    let users =
        Vec::from_iter(nearest.iter().copied().filter(|entry| entry.template.uses_variables_of(file)));
    // The role may be in the name of the env file, or in that of its folder.
    let role = path::upwards(&file.path).take(2).find_map(|part| role_in_name(path::file_name(part)));

    only_match(&users, |_| true)
        .or_else(|| only_match(&users, |name| role.is_some() && role_in_name(name) == role))
        .or_else(|| only_match(&users, is_main_compose_file))
}

/// Returns the index of the template whose file name `matches`, if there is exactly one.
fn only_match(templates: &[IndexedTemplate<'_>], matches: impl Fn(&str) -> bool) -> Option<usize> {
    let mut matching = templates.iter().filter(|entry| matches(path::file_name(&entry.template.path)));
    match (matching.next(), matching.next()) {
        (Some(only), None) => Some(only.index),
        _ => None,
    }
}

fn role_in_name(name: &str) -> Option<&'static str> {
    ["broker", "controller"].into_iter().find(|role| name.contains(role))
}

/// Returns `true` for `compose.yml`, but not for an overlay such as `compose.prod.yml`.
fn is_main_compose_file(name: &str) -> bool {
    name.split('.').count() == 2 && (name.starts_with("compose.") || name.starts_with("docker-compose."))
}
