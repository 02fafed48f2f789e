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
pub fn load(files: &dyn Files, roots: &[String], options: &LoadOptions<'_>) -> LoadedModel {
    let files = &discover::reports::WithoutReports(files);
    let mut loaded = load_view(SnapshotView::Both, files, roots, options);

    // A model has one value for each setting. If files saved from running nodes may disagree with the other files, each side gets a
    // model of its own, so that neither hides a problem in the other.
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
    add_env_examples(loaded, files, roots, options)
}

/// Loads the files again with the values of examples such as `.env.example`, if those can replace missing env files.
///
/// Returns the model to report on, with the others as its alternatives.
fn add_env_examples(
    mut without_examples: LoadedModel,
    files: &dyn Files,
    roots: &[String],
    options: &LoadOptions<'_>,
) -> LoadedModel {
    let examples = EnvExamples::find(files, &without_examples);
    examples.mark_missing_values(&mut without_examples);
    // Anything that was saved from a running cluster is better evidence than an example.
    let has_saved_files = !options.states.is_empty() || !without_examples.model.snapshots.files.is_empty();
    let load_with = |env_examples: HashMap<String, EnvExample>| {
        if env_examples.is_empty() || has_saved_files {
            return None;
        }
        let compose = &mut options.compose.clone();
        compose.run.env_examples = env_examples;
        let mut loaded = load_view(SnapshotView::Both, files, roots, &LoadOptions { compose, ..*options });
        examples.mark_missing_values(&mut loaded);
        (!loaded.model.compose.env_examples.is_empty()).then_some(loaded)
    };
    let Some(with_examples) = load_with(examples.used.clone()) else { return without_examples };

    let (mut reported, mut alternatives) = if !options.is_strict && !options.is_compared {
        (with_examples, vec![without_examples])
    } else if !options.is_for_plan
        && let Some(with_nodes) = load_with(examples.for_services())
    {
        // `--strict` asks for the real files, and a comparison must see edits of the defaults that `.env.example` overrides.
        // But without the example of its `env_file`, a node may have no settings at all.
        (with_nodes, vec![without_examples, with_examples])
    } else {
        // A plan uses no example for its nodes, because an example does not show where the data is.
        (without_examples, vec![with_examples])
    };
    for loaded in alternatives.iter_mut().chain([&mut reported]) {
        examples::mark_lines_with_variables(loaded);
    }
    reported.example_alternatives = alternatives;
    reported
}
