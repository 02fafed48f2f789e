//! Merges the YAML documents of compose files into [`MergedFiles`].
//!
//! The order is that of compose-go (`loader/loader.go`, `loadYamlFile`). Each document is interpolated and its includes are resolved.
//! Its `!reset` and `!override` tags then remove values of earlier documents, its `extends` are resolved, and it is merged on top.

mod document;
mod jobs;
mod resets;
mod sections;
mod services;

use document::{ComposeDocument, DocumentRole};

use super::canonical::{self, MergeOperand};
use super::file_checks;
use super::merged_files::{MergedFiles, ScopedNode, TagReset, TopLevelSection};
use super::problem::ComposeProblem;
use super::project_loader::{MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use crate::source::{FileId, Span};
use crate::yaml::NodeId;

impl ProjectLoader<'_, '_> {
    /// Merges `files` in order, so that later files override earlier ones.
    pub(super) fn merge_files(&mut self, files: &[FileId], scope: u32) -> MergedFiles {
        let mut merged = MergedFiles::default();
        for file in files {
            self.merge_file(*file, scope, &mut merged);
        }

        if let Some(first) = files.first()
            && self.should_report_empty_project()
        {
            self.problems.refuse(Span::new(*first, 0..0), None, "the file is empty");
        }
        merged
    }

    /// Reads a document of a file that `extends` names. Also returns what its tags remove from earlier documents.
    pub(super) fn read_extended_document(
        &mut self,
        values: &InterpolatedFile,
        root: NodeId,
        scope: u32,
    ) -> (MergedFiles, Vec<TagReset>) {
        sections::read_document(self, ComposeDocument { values, root, scope, role: DocumentRole::Extended })
    }

    /// Returns `true` if the current file is one of the project's own, rather than one that `include` brought in.
    fn is_reading_main_file(&self) -> bool {
        self.include_stack.is_empty()
    }

    /// Returns `true` if the project has no top-level keys, and no problem explains why.
    fn should_report_empty_project(&self) -> bool {
        if !self.top_level_keys.is_empty() || !self.is_reading_main_file() {
            return false;
        }

        let problems = &self.problems.list;
        let is_rejected = problems.iter().any(|problem| problem.refusal(self.file_cache.sources).is_some());
        // An included file that was not read may have the services.
        let has_unread_input =
            problems.iter().any(|problem| matches!(problem, ComposeProblem::UnreadInput(_)));
        !is_rejected && !has_unread_input
    }

    fn merge_file(&mut self, file: FileId, scope: u32, merged: &mut MergedFiles) {
        self.file_cache.record_use(file, "compose file");
        let values = self.interpolated_file(file, scope);
        file_checks::report_syntax_errors(self.file_cache.sources, &values.file, &mut self.problems);

        let roots = values.tree().documents();
        for &root in roots {
            if !values.is_null(root) {
                self.merge_document(
                    ComposeDocument { values: &values, root, scope, role: DocumentRole::Project },
                    merged,
                );
            } else if roots.len() > 1 {
                // Compose accepts an empty file, but not an empty document next to others.
                self.problems.refuse(values.span(root), None, "the document is empty");
            }
        }
    }

    fn merge_document(&mut self, document: ComposeDocument<'_>, merged: &mut MergedFiles) {
        if self.is_reading_main_file() {
            self.forget_removed_top_level_keys(document);
            self.merge_top_level_extensions(document);
        }

        let (mut content, tag_resets) = sections::read_document(self, document);
        self.record_top_level_keys(document);
        resets::validate_and_apply(self, merged, &tag_resets, MergeStage::Document);
        self.resolve_extends(&mut content, &tag_resets);
        self.assign_document_number(&mut content);
        merged.merge_later(content);
    }

    /// Forgets the top-level keys of earlier documents that `document` removes with `!reset`.
    fn forget_removed_top_level_keys(&mut self, document: ComposeDocument<'_>) {
        let values = document.values;
        for key in values.file.reset_entries_of(document.root).filter_map(|(key, _)| values.tree().str(key)) {
            self.top_level_keys.remove(key);
            self.extensions.remove(key);
        }
    }

    /// Records the top-level `x-` values, and reports those that cannot be merged with the values of earlier documents.
    fn merge_top_level_extensions(&mut self, document: ComposeDocument<'_>) {
        let values = document.values;
        if values.file.is_template {
            return;
        }

        for entry in values.tree().entries(document.root) {
            let Some(key) = values.tree().str(entry.key).filter(|key| key.starts_with("x-")) else {
                continue;
            };
            if values.is_override(entry.value) {
                self.extensions.remove(key);
            }
            if values.is_null(entry.value) {
                continue;
            }

            if let Some(earlier) = self.extensions.get(key).copied() {
                self.check_extension_merge(key, earlier, MergeOperand::unexpanded(values, entry.value));
            }
            self.extensions.insert(key.to_owned(), document.scoped(entry.value));
        }
    }

    fn check_extension_merge(&mut self, key: &str, earlier: ScopedNode, later: MergeOperand<'_>) {
        let earlier_values = self.interpolated_file(earlier.file, earlier.scope);
        let earlier = MergeOperand::unexpanded(&earlier_values, earlier.node);
        if let Some((node, message)) = canonical::find_extension_conflict(key, earlier, later) {
            self.problems.refuse(later.values.span(node), None, message);
        }
    }

    /// Records the top-level keys that remain in the merged project.
    fn record_top_level_keys(&mut self, document: ComposeDocument<'_>) {
        let tree = document.values.tree();
        for entry in tree.entries(document.root) {
            let Some(key) = tree.str(entry.key) else { continue };
            let is_kept = match key {
                // `version` is dropped, and `include` is replaced by the sections that it brings in.
                "version" | "include" => false,
                // An included file only contributes its sections.
                _ => self.is_reading_main_file() || key == "jobs" || TopLevelSection::from_key(key).is_some(),
            };
            if is_kept {
                self.top_level_keys.insert(key.to_owned());
            }
        }
    }

    /// Marks the layers in `content` with the number of the current document.
    fn assign_document_number(&mut self, content: &mut MergedFiles) {
        self.document_count += 1;
        for layer in content.services.values_mut().flat_map(|service| &mut service.layers) {
            // A layer from an included file already has the number of its own document.
            if layer.document == 0 {
                layer.document = self.document_count;
            }
            if self.is_reading_main_file() {
                layer.main_document = self.document_count;
            }
        }
    }
}
