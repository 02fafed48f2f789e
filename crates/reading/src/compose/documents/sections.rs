//! Reads the top-level sections of one document, such as `services`, `networks` and `include`.

use super::document::{ComposeDocument, DocumentRole};
use super::{jobs, resets, services};
use crate::compose::merged_files::{MergedFiles, RawResource, TagReset, TopLevelSection};
use crate::compose::project_loader::{MergeStage, ProjectLoader};
use crate::compose::{file_checks, schema};
use crate::yaml::{MappingEntry, NodeId, ScalarType};

/// Reads a document, merged on top of the files that it includes. Also returns what its tags remove from earlier documents.
pub(super) fn read_document(
    loader: &mut ProjectLoader<'_, '_>,
    document: ComposeDocument<'_>,
) -> (MergedFiles, Vec<TagReset>) {
    let ComposeDocument { values, root, role, .. } = document;
    if !values.tree().is_mapping(root) {
        loader.problems.refuse(values.span(root), None, "the top level is not a mapping");
        return (MergedFiles::default(), Vec::new());
    }

    file_checks::report_interpolation_problems(values, root, &mut loader.problems);
    if role == DocumentRole::Project && values.file.has_infinity_or_nan {
        file_checks::report_non_finite_numbers(values, root, &mut loader.problems);
    }

    let mut reader = SectionReader { loader, document, content: MergedFiles::default(), resets: Vec::new() };
    reader.read_top_level();
    (reader.content, reader.resets)
}

/// Collects the content of one document.
struct SectionReader<'l, 'r, 'a> {
    loader: &'l mut ProjectLoader<'r, 'a>,
    document: ComposeDocument<'l>,
    content: MergedFiles,
    /// What the document's `!reset` and `!override` tags remove.
    resets: Vec<TagReset>,
}

impl SectionReader<'_, '_, '_> {
    fn read_top_level(&mut self) {
        let ComposeDocument { values, root, role, .. } = self.document;
        let tree = values.tree();
        for (key, _) in values.file.reset_entries_of(root) {
            self.resets.extend(tree.str(key).and_then(TopLevelSection::from_key).map(TagReset::Section));
        }

        let mut include = None;
        for entry in tree.entries(root) {
            let Some(key) = tree.str(entry.key) else { continue };
            if let Some(section) = TopLevelSection::from_key(key) {
                self.read_section(section, key, entry);
            } else if key == "include" {
                include = Some(entry.value);
            } else if self.document.is_validated() {
                self.validate_other_entry(key, entry);
            }
        }

        if role == DocumentRole::Project
            && let Some(include) = include
        {
            self.merge_onto_includes(include);
        }
    }

    /// Validates a top-level entry that is neither a [`TopLevelSection`] nor `include`.
    fn validate_other_entry(&mut self, key: &str, entry: MappingEntry) {
        let values = self.document.values;
        match key {
            "version" | "name" => {
                let is_string = matches!(
                    values.scalar_type(entry.value),
                    Some(ScalarType::String | ScalarType::Timestamp)
                );
                if !is_string && !self.keeps_earlier_value(key, entry.value) {
                    self.reject(entry.value, format!("`{key}` is not a string"));
                }
            }
            _ if key.starts_with("x-") || values.tree().is_merge_key(entry.key) => {}
            "jobs" => jobs::read_jobs(self.loader, values, entry),
            _ if values.tree().get(entry.value, "image").is_some() => {
                let message = format!(
                    "`services:` is missing above the service `{key}`, or the service is not indented"
                );
                self.reject(entry.key, message);
            }
            _ => self.reject(entry.key, format!("compose files have no section `{key}`")),
        }
    }

    /// Returns `true` if `value` is null and an earlier document has the top-level `key`, whose value then stays.
    fn keeps_earlier_value(&self, key: &str, value: NodeId) -> bool {
        self.document.values.is_null(value) && self.loader.top_level_keys.contains(key)
    }

    fn read_section(&mut self, section: TopLevelSection, key: &str, entry: MappingEntry) {
        let values = self.document.values;
        let tree = values.tree();
        if values.is_override(entry.value) {
            self.resets.push(TagReset::Section(section));
        }

        if !tree.is_mapping(entry.value) || values.is_template(entry.value) {
            // An empty `volumes:` may follow an earlier one. This does not hold for `services:`, or next to an `include`.
            let is_allowed_null = self.keeps_earlier_value(key, entry.value)
                && section != TopLevelSection::Services
                && tree.get(self.document.root, "include").is_none();
            if self.document.is_validated() && !is_allowed_null {
                self.reject(entry.key, format!("`{key}` is not a mapping"));
            }
            return;
        }

        for (name, _) in values.file.reset_entries_of(entry.value) {
            self.resets.extend(tree.str(name).map(|name| TagReset::Item(section, name.into())));
        }
        for item in tree.entries(entry.value) {
            let Some(name) = tree.str(item.key) else { continue };
            self.read_item(section, key, name, item);
        }
    }

    /// Adds a service, or a resource such as a network, to the content.
    fn read_item(&mut self, section: TopLevelSection, section_key: &str, name: &str, item: MappingEntry) {
        let document = self.document;
        if document.values.is_override(item.value) {
            self.resets.push(TagReset::Item(section, name.into()));
        }

        if section == TopLevelSection::Services {
            let service =
                services::read_service(document, name, item, &mut self.resets, &mut self.loader.problems);
            self.content.services.get_or_insert_with(name, || service);
        } else {
            self.validate_resource(section, section_key, name, item);
            let new_resource =
                || RawResource { key: document.scoped(item.key), layers: vec![document.scoped(item.value)] };
            self.content.resources_mut(section).get_or_insert_with(name, new_resource);
        }
    }

    /// Makes the checks on a resource that precede merging. In an extended file, Compose makes no others (`transform/external.go`).
    fn validate_resource(
        &mut self,
        section: TopLevelSection,
        section_key: &str,
        name: &str,
        resource: MappingEntry,
    ) {
        let values = self.document.values;
        if values.file.is_template {
            return;
        }

        let is_extended = self.document.role == DocumentRole::Extended;
        let is_mapping_or_null = values.tree().is_mapping(resource.value) || values.is_null(resource.value);
        let may_have_any_type = is_extended && section == TopLevelSection::Models;
        if !is_mapping_or_null && !may_have_any_type {
            self.reject(resource.key, format!("`{section_key}.{name}` is not a mapping"));
        }

        if is_extended && let Some((node, message)) = schema::check_resource_casts(values, resource.value) {
            self.reject(node, format!("{section_key} `{name}`: {message}"));
        }
    }

    /// Reads the files that `include` names, and merges the document's content on top of theirs.
    fn merge_onto_includes(&mut self, include: NodeId) {
        let ComposeDocument { values, scope, .. } = self.document;
        let mut included = self.loader.read_includes(values, include, scope, &self.content);

        // Only the tags inside the document's services apply to included files (`loader/include.go`, `importResource`).
        let resets_inside_services = self.resets.iter().filter(|reset| match reset {
            TagReset::Field(name, _) | TagReset::Entry(name, _) => self.content.services.contains(name),
            TagReset::Section(_) | TagReset::Item(..) => false,
        });
        let resets_inside_services: Vec<TagReset> = resets_inside_services.cloned().collect();
        resets::validate_and_apply(self.loader, &mut included, &resets_inside_services, MergeStage::Included);

        included.merge_later(std::mem::take(&mut self.content));
        self.content = included;
    }

    /// Reports that Compose rejects the document because of `node`.
    fn reject(&mut self, node: NodeId, message: String) {
        self.loader.problems.refuse(self.document.values.span(node), None, message);
    }
}
