//! Reads the top-level `include`, which adds other compose files to a project.
//!
//! This follows compose-go (`loader/include.go`). The including file overrides the included ones.

mod entry;
mod identical_services;
mod referenced_files;
mod validation;

use super::merged_files::MergedFiles;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use crate::gap::{GapCause, InputGap};
use crate::yaml::NodeId;

/// The maximum number of includes in one project. Thirty nested files with two includes each would otherwise make a billion.
const MAX_INCLUDES: u32 = 2_000;
const TOO_MANY_INCLUDES: &str = "there are more than 2000 includes";

impl ProjectLoader<'_, '_> {
    /// Merges the files that `include` lists, so that earlier entries override later ones.
    ///
    /// `including_document` is not merged here. It only shows which included services will be overridden.
    pub(super) fn read_includes(
        &mut self,
        values: &InterpolatedFile,
        include: NodeId,
        scope: u32,
        including_document: &MergedFiles,
    ) -> MergedFiles {
        let mut merged = MergedFiles::default();
        if !values.tree().is_sequence(include) {
            if !values.is_null(include) {
                self.problems.refuse(values.span(include), None, "`include` is not a list");
            }
            return merged;
        }

        for &item in values.tree().items(include) {
            if self.include_count >= MAX_INCLUDES {
                self.problems.add_gap(Some(InputGap::new(
                    values.span(item),
                    GapCause::TooManyFiles,
                    TOO_MANY_INCLUDES,
                )));
                break;
            }
            self.include_count += 1;

            let Some(mut included) = entry::load_include_entry(self, values, item, scope) else { continue };
            validation::validate_overlapping_services(self, &included, &merged, including_document);
            identical_services::remove_identical_services(self, &mut included, &merged, including_document);
            merged.merge_earlier(&included);
        }
        merged
    }
}
