//! Names the example that a finding depends on.

use crate::base::prelude::*;
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::Sources;

/// The file names of a missing env file and of its example.
#[derive(Clone, Copy)]
pub(super) struct ExampleNames<'m> {
    pub(super) real: &'m str,
    pub(super) example: &'m str,
}

impl ExampleNames<'_> {
    pub(super) fn assumption(self) -> String {
        let ExampleNames { real, example } = self;
        format!("kraftlint assumes that {real}, which is missing, has the same values as {example}.")
    }
}

/// The examples that one of the two runs has used.
pub(super) struct Examples {
    /// The name of each missing file and of its example, by the path of the example and by that of its folder.
    by_path: HashMap<String, (String, String)>,
    /// Whether a value in an example is treated as unknown, because each host is meant to fill in its own.
    pub(super) has_unknown_values: bool,
}

impl Examples {
    pub(super) fn used_by(loaded: &LoadedModel) -> Examples {
        let compose = &loaded.model.compose;
        let paths = compose.env_examples.iter().map(|(file, real)| (real, loaded.sources.name(*file)));
        let mut by_path = HashMap::default();
        for (real, example) in distinct(paths) {
            let names = (path::file_name(real).to_owned(), path::file_name(example).to_owned());
            by_path.entry(path::parent(example).to_owned()).or_insert_with(|| names.clone());
            by_path.insert(example.to_owned(), names);
        }
        Examples { by_path, has_unknown_values: compose.has_unknown_example_values }
    }

    /// Returns the example that the finding points into, or else the one next to or above one of its files.
    pub(super) fn nearest(&self, finding: &Finding, sources: &Sources) -> ExampleNames<'_> {
        let files = || finding.labels().map(|(label, _)| sources.name(sources.origin(label.span).file));
        let folders = files().flat_map(|file| path::upwards(path::parent(file)));
        match files().chain(folders).find_map(|path| self.by_path.get(path)) {
            Some((real, example)) => ExampleNames { real, example },
            None => ExampleNames { real: "the env file", example: "its example" },
        }
    }
}

/// Returns the lines that a finding points to and that have a variable.
pub(super) fn lines_with_variables(
    finding: &Finding,
    model: &Model,
    sources: &Sources,
) -> Vec<(FileId, usize)> {
    let lines = finding.labels().map(|(label, _)| sources.line(label.span));
    lines.filter(|line| model.compose.lines_with_variables.contains(line)).collect()
}
