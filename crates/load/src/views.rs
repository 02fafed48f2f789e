//! Loads the files once, and again for each other view of them that the checks need.

use crate::options::LoadOptions;
use crate::phases::load_view;
use crate::platform::compose::examples::{self, EnvExamples};
use crate::select::discover;
use kraftlint_model::LoadedModel;
use kraftlint_model::snapshots::nodes::SnapshotView;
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
/// Returns the model to report on, with the other model as its alternative.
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
    if examples.used.is_empty() || has_saved_files {
        return without_examples;
    }

    let compose = &mut options.compose.clone();
    compose.run.env_examples.clone_from(&examples.used);
    let mut with_examples = load_view(SnapshotView::Both, files, roots, &LoadOptions { compose, ..*options });
    if with_examples.model.compose.env_examples.is_empty() {
        return without_examples;
    }
    examples.mark_missing_values(&mut with_examples);

    // A plan must not take the location of the data from an example. A comparison must see edits of the defaults that
    // `.env.example` overrides, but has nothing to compare if a node's settings are all in an `env_file`.
    let needs_real_files =
        options.is_strict || options.is_for_plan || (options.is_compared && !examples.replaces_service_file);
    let (mut reported, mut alternative) =
        if needs_real_files { (without_examples, with_examples) } else { (with_examples, without_examples) };
    for loaded in [&mut reported, &mut alternative] {
        examples::mark_lines_with_variables(loaded);
    }
    reported.example_alternative = Some(Box::new(alternative));
    reported
}
