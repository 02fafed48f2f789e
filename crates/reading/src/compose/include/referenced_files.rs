//! Resolves and opens the paths in `include` and `extends`.

use crate::compose::file_reference::FileReference;
use crate::compose::problem::ComposeProblem;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::windows_paths;
use crate::gap::{GapCause, InputGap};
use crate::source::{FileId, ReadError, Span, path};
use crate::text::Text;

impl ProjectLoader<'_, '_> {
    /// Opens the file whose path is `written` relative to `folder`, and records the reference. Reports a file that cannot be read.
    pub(in crate::compose) fn open_referenced_file(
        &mut self,
        written: &Text,
        folder: &str,
        reference: FileReference,
    ) -> Option<FileId> {
        let span = written.span();
        let key = reference.key();

        let Some(location) = written.known_str() else {
            self.report_unread_file(
                span,
                GapCause::Placeholder,
                format!("the name of the file in `{key}` is unknown"),
            );
            return None;
        };
        if location.contains("://") || location.starts_with("git@") {
            self.report_unread_file(span, GapCause::Elsewhere, format!("the file in `{key}` is remote"));
            return None;
        }

        let path = self.resolve_referenced_path(folder, written)?;
        match self.file_cache.open(&path) {
            Ok(file) => {
                self.referenced_files.push((file, reference));
                return Some(file);
            }
            Err(ReadError::Missing) => {
                self.problems.add(span, ComposeProblem::MissingReference { span, path, referring_key: key })
            }
            Err(ReadError::Directory) => {
                self.problems.refuse(span, None, format!("`{key}` names a directory"))
            }
            Err(reason) => {
                let message = format!("the file {path} in `{key}` could not be read: {reason}");
                self.report_unread_file(span, GapCause::from_read_error(&reason), message);
            }
        }
        None
    }

    /// Resolves a path that is `written` relative to `folder`. Returns `None` if a part of the path is unknown.
    pub(super) fn resolve_referenced_path(&mut self, folder: &str, written: &Text) -> Option<String> {
        let joined = path::join(folder, written.known_str()?);
        Some(windows_paths::resolve_backslashes(self, written, joined, windows_paths::PathUse::Reference))
    }

    fn report_unread_file(&mut self, span: Span, cause: GapCause, message: String) {
        self.problems.add_gap(Some(InputGap::new(span, cause, message)));
    }
}
