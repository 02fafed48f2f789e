//! Loads the files once, and again for each other view of them that the checks need.

use crate::options::LoadOptions;
use crate::phases::load_view;
use crate::platform;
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

    // `.env.example` is not used for a plan, since editing it changes nothing that runs. Nor is it used if there is anything saved from
    // a running cluster, which is better evidence.
    if options.is_for_plan || !options.states.is_empty() || !loaded.model.snapshots.files.is_empty() {
        return loaded;
    }
    add_dotenv_examples(loaded, files, roots, options)
}

/// Loads the files again with the values of an example such as `.env.example`, if that can replace a missing `.env`.
///
/// Returns the model to report on, with the other model as its counterpart.
fn add_dotenv_examples(
    without_examples: LoadedModel,
    files: &dyn Files,
    roots: &[String],
    options: &LoadOptions<'_>,
) -> LoadedModel {
    let dotenv_examples = platform::compose::dotenv_examples::find(files, &without_examples);
    if dotenv_examples.is_empty() {
        return without_examples;
    }

    let compose = &mut options.compose.clone();
    compose.run.dotenv_examples = dotenv_examples;
    let with_examples = load_view(SnapshotView::Both, files, roots, &LoadOptions { compose, ..*options });
    if with_examples.model.compose.dotenv_examples.is_empty() {
        return without_examples;
    }

    let needs_real_files = options.is_strict || options.is_compared;
    let (mut reported, mut counterpart) =
        if needs_real_files { (without_examples, with_examples) } else { (with_examples, without_examples) };
    for loaded in [&mut reported, &mut counterpart] {
        platform::compose::dotenv_examples::mark_lines_with_variables(loaded);
    }
    reported.dotenv_alternative = Some(Box::new(counterpart));
    reported
}
