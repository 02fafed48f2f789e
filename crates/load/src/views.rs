//! Loads the files once, and again for each other view of them that the checks need.

use crate::options::LoadOptions;
use crate::phases::load_view;
use crate::platform::compose::examples::{self, EnvExamples};
use crate::select::discover;
use kraftlint_model::LoadedModel;
use kraftlint_model::snapshots::nodes::SnapshotView;
use kraftlint_reading::compose::EnvExample;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Files;

/// Reads everything below `roots` and builds the model.
///
/// If examples such as `.env.example` can replace missing env files, the files are also loaded with their values. The
/// model to report on then has the others as its alternatives.
pub fn load(files: &dyn Files, roots: &[String], options: &LoadOptions<'_>) -> LoadedModel {
    let files = &discover::reports::WithoutReports(files);
    let mut without_examples = load_snapshot_views(files, roots, options);
    let examples = EnvExamples::find(files, &without_examples);
    examples.mark_missing_values(&mut without_examples);
    let load_with = |env_examples: HashMap<String, EnvExample>| {
        if env_examples.is_empty() {
            return None;
        }
        let compose = &mut options.compose.clone();
        compose.run.env_examples = env_examples;
        let mut loaded = load_snapshot_views(files, roots, &LoadOptions { compose, ..*options });
        examples.mark_missing_values(&mut loaded);
        (!loaded.model.compose.env_examples.is_empty()).then_some(loaded)
    };

    // Anything that was saved from a running cluster is better evidence than `.env.example`.
    let has_saved_files = !options.states.is_empty() || !without_examples.model.snapshots.files.is_empty();
    let with_examples = if has_saved_files { None } else { load_with(examples.used.clone()) };
    let (mut reported, mut alternatives) = match with_examples {
        Some(with_examples) if !options.is_strict && !options.is_compared => {
            (with_examples, vec![without_examples])
        }
        // `--strict` asks for the real files, and a comparison must see edits of the defaults that `.env.example` overrides.
        // But without the example of its `env_file`, a node may have no settings at all.
        _ if !options.is_for_plan
            && let Some(with_nodes) = load_with(examples.for_services()) =>
        {
            (with_nodes, Vec::from_iter([without_examples].into_iter().chain(with_examples)))
        }
        // A plan uses no example for its nodes, because an example does not show where the data is.
        Some(with_examples) => (without_examples, vec![with_examples]),
        None => return without_examples,
    };
    for loaded in alternatives.iter_mut().chain([&mut reported]) {
        examples::mark_lines_with_variables(loaded);
    }
    reported.example_alternatives = alternatives;
    reported
}

/// Loads the files. A model has one value for each setting. So if files saved from running nodes may disagree with the other
/// files, each side also gets a model of its own, and neither hides a problem in the other.
fn load_snapshot_views(files: &dyn Files, roots: &[String], options: &LoadOptions<'_>) -> LoadedModel {
    let mut loaded = load_view(SnapshotView::Both, files, roots, options);
    let snapshots = &loaded.model.snapshots;
    let views = [
        (SnapshotView::Source, !snapshots.files.is_empty()),
        (SnapshotView::Saved, !snapshots.differences.is_empty()),
    ];
    for (view, is_needed) in views {
        if is_needed {
            loaded.other_views.push((view, load_view(view, files, roots, options)));
        }
    }
    loaded
}
