//! Runs the phases of loading, and explains their order.

use crate::clients::{application, size_limits, source_files};
use crate::compose_starts::{
    example_variables, project_names, start_environments, unknown_variables, working_directories,
};
use crate::diff::{deploy_effects, deploy_routines, hole_sources, node_inputs, saved_state};
use crate::group;
use crate::nodes::saved_nodes::SavedNodeFolders;
use crate::nodes::{container, host, release, setup_scripts};
use crate::options::LoadOptions;
use crate::platform::{self, PlatformResults, kubernetes};
use crate::select::{discover, server_files};
use crate::shared::files::node_names::NodeNamer;
use crate::shared::prelude::*;
use crate::uncertainty::{
    commands, doubts, overlooked_nodes, partial_input, referenced_paths, test_data, unread,
};
use kraftlint_model::snapshots::nodes::SnapshotView;
use kraftlint_model::{HostNameIndex, LoadedModel};
use kraftlint_reading::source::FilteredFiles;

/// Reads everything below `roots` and builds the model.
pub fn load(files: &dyn Files, roots: &[String], options: &LoadOptions<'_>) -> LoadedModel {
    let files = &discover::reports::WithoutReports(files);
    let mut loaded = load_view(SnapshotView::Both, files, roots, options);

    // A model has one value for each setting. If files saved from running nodes may disagree with the other files, each side gets a
    // model of its own, so that neither hides a problem in the other.
    let finished = &loaded.model.finished;
    let views = [
        (SnapshotView::Source, !finished.files.is_empty()),
        (SnapshotView::Saved, !finished.differences.is_empty()),
    ];
    for (view, is_needed) in views {
        if is_needed {
            loaded.other_views.push((view, load_view(view, files, roots, options)));
        }
    }

    // Editing an example changes nothing that runs, and what was saved from a running cluster is better evidence.
    if options.is_for_plan || !options.states.is_empty() || !loaded.model.finished.files.is_empty() {
        return loaded;
    }
    add_dotenv_examples(loaded, files, roots, options)
}

/// If a missing `.env` has an example, loads the files again with its values. Returns the model to report on, with the other one as
/// its counterpart.
fn add_dotenv_examples(
    without: LoadedModel,
    files: &dyn Files,
    roots: &[String],
    options: &LoadOptions<'_>,
) -> LoadedModel {
    let dotenv_examples = platform::compose::dotenv_examples::find(files, &without);
    if dotenv_examples.is_empty() {
        return without;
    }
    let compose = &mut options.compose.clone();
    compose.run.dotenv_examples = dotenv_examples;
    let with = load_view(SnapshotView::Both, files, roots, &LoadOptions { compose, ..*options });
    if with.model.compose.dotenv_examples.is_empty() {
        return without;
    }

    let needs_real_files = options.is_strict || options.is_compared;
    let (mut reported, mut counterpart) = if needs_real_files { (without, with) } else { (with, without) };
    for loaded in [&mut reported, &mut counterpart] {
        platform::compose::dotenv_examples::mark_lines_with_variables(loaded);
    }
    reported.counterpart = Some(Box::new(counterpart));
    reported
}

/// Runs all phases once. `view` says whether the files saved from running nodes fill gaps, win, or are left out.
fn load_view(
    view: SnapshotView,
    files: &dyn Files,
    roots: &[String],
    options: &LoadOptions<'_>,
) -> LoadedModel {
    let normalised: Vec<String> = roots.iter().map(|root| path::normalise(root)).collect();
    let deployed = FilteredFiles::new(files, |file| discover::why_foreign(file, &normalised).is_none());
    let mut reader = Reader::new(&deployed, *options, NodeNamer::new(&normalised));
    let mut found = discover::files(&mut reader, files, &normalised);
    let mut saved_nodes = SavedNodeFolders::take(&mut reader, &mut found, view);
    // Samples and backups are removed first, so that no later phase treats them as evidence.
    let mut selected = server_files::files(&mut reader, &mut found);
    let PlatformResults { mut model, manifests, mut other_files, templates, unused_inventories } =
        platform::read(&mut reader, &found.files);
    // A property file or a script that was rendered is not also run as it is.
    for files in [&mut found.files, &mut other_files] {
        files.retain(|(_, file)| !manifests.rendered.inputs.contains(file) && !templates.contains(file));
    }

    partial_input::mark_deployments(&reader, &mut model);

    // Containers come before hosts: a file that a container mounts or runs is not also run on a host.
    let mut containers = container::read(&mut reader, &mut model, 0);
    kubernetes::note_used(&mut reader, &model, &manifests.objects);
    selected.compare_with_containers(&mut reader, &model);
    let set_aside: HashSet<FileId> = selected.files_set_aside().collect();
    for files in [&mut found.files, &mut other_files] {
        files.retain(|(_, file)| !set_aside.contains(file));
    }
    let scripts = host::read(
        &mut reader,
        &mut model,
        &found.files,
        &other_files,
        &manifests.objects,
        std::mem::take(&mut containers.formats),
    );
    // A Dockerfile that nothing builds is only checked on its own if no node is near it.
    let first_image = platform::add_lone_images(&mut reader, &mut model, &found.dockerfiles);
    container::read(&mut reader, &mut model, first_image);
    partial_input::mark_programs(&reader, &mut model);
    selected.add_doubts(&reader.sources, &mut model);
    saved_nodes.apply(&mut reader, &mut model, view);

    // All nodes exist now. Their final settings are evidence for their Kafka releases, and determine their host names.
    model.nodes.iter_mut().for_each(Node::mark_provided_unknown);
    release::weigh(&reader, &mut model);
    model.neighbours.extend(application::find_inline(&model, &containers.unknown));
    model.places = HostNameIndex::new(&model.deployments, &model.nodes, &model.neighbours);
    setup_scripts::firewalls::read(&mut reader, &mut model, &other_files);
    setup_scripts::other_files::find(&mut reader, &mut model);

    // An application is recognised by an address that leads to a node.
    application::read(&mut reader, &mut model, &containers.unknown);

    // What is missing or unread is only known once all phases that read deployments have run.
    model.paths = referenced_paths::find(&mut reader, &model);
    partial_input::forget_missing_files(&reader, &mut model);
    model.scripts.downloads = release::downloads(&reader, &model);
    let notes = reader.log.take_notes();
    model.unread = unread::find(&mut reader, &model, &other_files, &manifests, &unused_inventories, &notes);
    model.excerpts = unread::excerpts::find(&mut reader, &model);
    model.slips = std::mem::take(&mut reader.log.slips);
    model.slips.push(kubernetes::kustomization_slips::find(&reader, &model, &manifests.objects));

    // A node that names no release runs that of its cluster.
    let clusters = group::clusters(&reader, &mut model, &scripts, &selected);
    release::share_from_installers(&reader.sources, &mut model, &clusters);
    release::share(&mut model.nodes, &clusters);
    setup_scripts::formats::share(&mut reader, &mut model, &clusters);
    setup_scripts::unit_ids::fill_in(&mut reader, &mut model, &clusters);
    setup_scripts::directory_ids::find(&reader.sources, &mut model);
    let mut notes = reader.log.take_notes_after(notes);
    platform::launch::note_scripts(&reader, &mut notes);

    model.selection.test_data = test_data::find(&reader, &model, &normalised, &found.named);

    deploy_effects::find_erasures_at_start(&mut model);
    if options.is_compared {
        hole_sources::add(&reader.sources, &mut model);
        let on_hosts = project_names::add(&reader, &mut model, &clusters, &found.files);
        deploy_effects::collect(&reader, &mut model, &manifests.objects);
        deploy_routines::add(&mut reader, &mut model, &found.files, &on_hosts);
        working_directories::add(&reader, &mut model);
    }
    // The commands that start a project on a host are only known once it has its name.
    start_environments::add(&reader, &mut model);
    unknown_variables::add_unknown_variables(&reader.sources, &mut model);
    example_variables::add(&reader, &mut model);
    if options.is_for_plan {
        platform::base_images::collect(&mut reader, &mut model, &found.files);
        // No rule reads the inputs, so files that only this phase opens are not added to the sources.
        node_inputs::collect(&reader, &mut model, &manifests.objects, &found.files);
    }

    // Files that git ignores are reported late, because another file may have referred to them by now.
    overlooked_nodes::gitignored::report(&mut reader, &found.gitignored);
    model.problems = std::mem::take(&mut reader.log.problems);
    let mut places = HashSet::default();
    model.left_out = std::mem::take(&mut reader.log.left_out);
    model.left_out.retain(|gap| places.insert(gap.span));
    model.selection.set_aside = selected.take_unused(&reader.sources, &notes);
    model.selection.contradictions = std::mem::take(&mut selected.contradictions);
    // Whatever has roles or voters, and is neither a node nor reported by now, was overlooked.
    model.selection.overlooked =
        overlooked_nodes::find_overlooked(&mut reader, &model, &manifests, &containers);
    if model.nodes.iter().any(|node| node.unknown_image.is_some()) || !model.selection.overlooked.is_empty() {
        model.selection.unbuilt_dockerfile =
            crate::shared::image::dockerfiles::only_unbuilt_for_kafka(&reader, &model);
    }
    overlooked_nodes::note_windows_scripts(&reader.sources, &model, &mut notes);
    unread::comments::add(&mut reader, &model);
    saved_nodes.notice_edits(&reader, &mut model);
    saved_nodes.close_gaps(&reader, &mut model);

    let unused: HashSet<FileId> = model.selection.set_aside.iter().map(|file| file.place.file).collect();
    let is_checked = |file| !unused.contains(&file) && reader.sources.file(file).rendering().is_none();
    let with_warning: HashSet<FileId> =
        model.selection.contradictions.iter().map(|one| one.of_copy.span().file).collect();
    reader.log.comments.retain(|comment| is_checked(comment.file) || with_warning.contains(&comment.file));

    // Doubts come last, so that they cannot change how a file is read.
    commands::add(&reader, &mut model);
    partial_input::add_doubts(&reader, &mut model);
    doubts::add(&mut reader, &mut model, &clusters, &manifests.objects);
    size_limits::add(&mut reader, &mut model, &clusters);
    unread::comments::add_rest(&mut reader, &mut model);
    source_files::note(&reader.sources, &model, &mut notes);

    model.deletions = discover::deletions::read(files, &normalised);

    // A saved state may be out of date, so it must not affect how the files are read.
    let mut loaded = LoadedModel {
        sources: reader.sources,
        notes,
        comments: reader.log.comments,
        model,
        clusters,
        other_views: Vec::new(),
        counterpart: None,
    };
    saved_state::add(&mut loaded, options.states, reader.names.of_root(), options.earlier);
    loaded
}
