//! One folder of the workspace, or a single file outside of it: its settings, and the result of the last check.

use super::editor::Editor;
use crate::input::Input;
use engine::cluster::Model;
use engine::diagnostic::Diagnostic;
use engine::fixes;
use engine::report::Report;
use engine::rules::Health;
use reading::hash::HashMap;
use reading::source::{Files as _, Overlay, path};

/// See the module's documentation.
#[derive(Debug)]
pub(super) struct Folder {
    /// As the PATH of the command line.
    pub(super) root: String,
    pub(super) input: Input,
    pub(super) report: Report,
    pub(super) model: Model,
    health: Health,
}

impl Folder {
    pub(super) fn new(root: &str, input: Input) -> Folder {
        Folder {
            root: root.to_owned(),
            input,
            report: Report::default(),
            model: Model::default(),
            health: Health::default(),
        }
    }

    /// Is the file called `name` in it?
    pub(super) fn holds(&self, name: &str) -> bool {
        // The working directory holds the files with relative names.
        let is_absolute = name.starts_with('/') || name.as_bytes().get(1) == Some(&b':');
        if self.root == "." { !is_absolute } else { path::is_below(name, &self.root) }
    }

    /// Checks the files, with those that are open in the editor as they are there.
    pub(super) fn check(&mut self, editor: &Editor) {
        (self.report, self.model, self.health) =
            self.input.lint_for_fixes(&Overlay::new(&self.input.disk(), editor.texts()));
    }

    /// Would the fix of `finding` make things worse?
    pub(super) fn is_harmed_by(&self, editor: &Editor, finding: &Diagnostic) -> bool {
        let mut texts = editor.texts();
        texts.extend(
            fixes::plan_for(&self.report, true, |d| std::ptr::eq(d, finding)).texts(&self.report.sources),
        );
        let (_, model, health) = self.input.lint_for_fixes(&Overlay::new(&self.input.disk(), texts));
        fixes::harm((&self.model, &self.health), (&model, &health), finding.severity).is_some()
    }

    /// The same with other `texts` for some files.
    pub(super) fn lint(&self, texts: HashMap<String, Vec<u8>>) -> (Report, Model) {
        self.input.lint_files(&Overlay::new(&self.input.disk(), texts))
    }

    /// The file called `name` as it was saved; empty if it was not.
    pub(super) fn saved(&self, name: &str) -> Vec<u8> {
        self.input.disk().read(name).unwrap_or_default()
    }
}
