//! Runs the phases of loading, and explains their order.

use crate::clients::{application, size_limits, source_files};
use crate::clusters;
use crate::compose_starts::{
    fresh_checkouts, project_names, start_environments, unknown_variables, working_directories,
};
use crate::diff::{deploy_effects, deploy_routines, hole_sources, node_inputs, saved_state};
use crate::nodes::container::{self, ContainerResults};
use crate::nodes::saved_nodes::SavedNodeFolders;
use crate::nodes::{host, release, setup_scripts};
use crate::options::LoadOptions;
use crate::platform::{self, PlatformResults, kubernetes};
use crate::select::discover::{self, FoundFiles};
use crate::select::server_files::{self, ServerFileSelection};
use crate::shared::files::node_names::NodeNamer;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use crate::uncertainty::{
    commands, doubts, overlooked_nodes, partial_input, referenced_paths, test_data, unread,
};
use kraftlint_model::files::note::FileNote;
use kraftlint_model::snapshots::nodes::SnapshotView;
use kraftlint_model::{Clusters, HostNameIndex, LoadedModel};
use kraftlint_reading::source::FilteredFiles;

/// Runs all phases once, and returns the model.
///
/// `view` decides whether files that were saved from running nodes fill gaps in the other files, override them, or are left out.
pub(crate) fn load_view(
    view: SnapshotView,
    files: &dyn Files,
    roots: &[String],
    options: &LoadOptions<'_>,
) -> LoadedModel {
    let roots = &Vec::from_iter(roots.iter().map(|root| path::normalise(root)));
    let deployed_files = FilteredFiles::new(files, |file| discover::why_foreign(file, roots).is_none());
    let mut reader = Reader::new(&deployed_files, *options, NodeNamer::new(roots));

    let mut selected = select_files(&mut reader, files, roots, view);
    let (mut model, mut platforms) = read_deployments(&mut reader, &mut selected.found);
    let (containers, scripts) = read_nodes(&mut reader, &mut model, &mut selected, &mut platforms, view);
    complete_nodes(&mut reader, &mut model, &platforms, &containers);
    // An application is recognised by an address that leads to a node.
    application::read(&mut reader, &mut model, &containers.unidentified);

    let notes = find_unread_input(&mut reader, &mut model, &platforms);
    let clusters = group_nodes(&mut reader, &mut model, &scripts, &selected.server_files);
    let mut notes = reader.log.take_notes_after(notes);
    platform::launch::mark_scripts_as_used(&reader, &mut notes);
    model.selection.test_data = test_data::find(&reader, &model, roots, &selected.found.named_by_user);

    find_how_nodes_start(&mut reader, &mut model, &clusters, &selected.found, &platforms);
    account_for_files(&mut reader, &mut model, &mut selected, &platforms, &containers, &mut notes);
    // Doubts come last, so that they cannot change how a file is read.
    find_doubts(&mut reader, &mut model, &clusters, &platforms);
    size_limits::add(&mut reader, &mut model, &clusters);
    unread::comments::collect_from_all_files(&mut reader, &mut model);
    source_files::add_notes(&reader.sources, &model, &mut notes);
    model.deletions = discover::deletions::read(files, roots);

    let (sources, comments) = (reader.sources, reader.log.comments);
    let mut loaded = LoadedModel {
        sources,
        notes,
        comments,
        model,
        clusters,
        other_views: Vec::new(),
        example_alternatives: Vec::new(),
    };
    // A saved state may be out of date, so it must not affect how the files are read.
    saved_state::add(&mut loaded, options.states, reader.names.root_cluster_name(), options.earlier);
    loaded
}

/// The files below the roots, and what has been decided about them.
struct SelectedFiles {
    /// The files that are still to be read.
    found: FoundFiles,
    saved_nodes: SavedNodeFolders,
    server_files: ServerFileSelection,
}

/// Finds the files. Samples and backups are removed first, so that no later phase treats them as evidence.
fn select_files(
    reader: &mut Reader<'_>,
    files: &dyn Files,
    roots: &[String],
    view: SnapshotView,
) -> SelectedFiles {
    let mut found = discover::find_files(reader, files, roots);
    let saved_nodes = SavedNodeFolders::take_from(reader, &mut found, view);
    let server_files = server_files::select_server_files(reader, &mut found);
    SelectedFiles { found, saved_nodes, server_files }
}

/// Creates the model from the deployments, such as Compose projects and Kubernetes manifests.
fn read_deployments(reader: &mut Reader<'_>, found: &mut FoundFiles) -> (Model, PlatformResults) {
    let (mut model, mut platforms) = platform::read(reader, &found.files);

    // A property file or a script that was rendered as a template is not also read in its raw form.
    let PlatformResults { manifests, other_files, templates, .. } = &mut platforms;
    for files in [&mut found.files, other_files] {
        files.retain(|(_, file)| !manifests.rendered.inputs.contains(file) && !templates.contains(file));
    }

    partial_input::mark_deployments(reader, &mut model);
    (model, platforms)
}

/// Adds all nodes. Returns the results for the containers, which later phases need, and the scripts that run on hosts.
fn read_nodes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    selected: &mut SelectedFiles,
    platforms: &mut PlatformResults,
    view: SnapshotView,
) -> (ContainerResults, Vec<LocatedScript>) {
    let SelectedFiles { found, saved_nodes, server_files } = selected;
    let PlatformResults { manifests, other_files, .. } = platforms;

    // Containers come before hosts: a file that a container mounts or runs is not also run on a host.
    let first_deployment = 0;
    let mut containers = container::read(reader, model, first_deployment);
    kubernetes::log_used_files(reader, model, &manifests.objects);

    server_files.compare_with_containers(reader, model);
    let set_aside: HashSet<FileId> = server_files.files_set_aside().collect();
    found.files.retain(|(_, file)| !set_aside.contains(file));
    other_files.retain(|(_, file)| !set_aside.contains(file));

    let formats = std::mem::take(&mut containers.formats);
    let scripts = host::read(reader, model, &found.files, other_files, &manifests.objects, formats);

    // A Dockerfile that nothing builds is only checked on its own if no node is near it.
    let first_image = platform::add_lone_images(reader, model, &found.dockerfiles);
    container::read(reader, model, first_image);

    partial_input::mark_programs(reader, model);
    server_files.add_doubts(&reader.sources, model);
    saved_nodes.apply(reader, model, view);
    (containers, scripts)
}

/// Adds what follows from the final settings of all nodes, such as their Kafka releases and host names.
fn complete_nodes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    platforms: &PlatformResults,
    containers: &ContainerResults,
) {
    model.nodes.iter_mut().for_each(Node::mark_provided_unknown);
    release::determine_releases(reader, model);
    model.neighbours.extend(application::find_inline_programs(model, &containers.unidentified));
    model.host_names = HostNameIndex::new(&model.deployments, &model.nodes, &model.neighbours);
    setup_scripts::firewalls::read(reader, model, &platforms.other_files);
    setup_scripts::other_files::record_path_mismatches(reader, model);
}

/// Records what is missing or unread, which is only known once all deployments are read. Returns the notes on the files so far.
fn find_unread_input(
    reader: &mut Reader<'_>,
    model: &mut Model,
    platforms: &PlatformResults,
) -> Vec<FileNote> {
    let PlatformResults { manifests, other_files, unused_inventories, .. } = platforms;
    model.paths = referenced_paths::find(reader, model);
    partial_input::forget_missing_files(reader, model);
    model.scripts.downloads = release::find_downloads(reader, model);

    let notes = reader.log.take_notes();
    model.unread_deployments =
        unread::find(reader, model, other_files, manifests, unused_inventories, &notes);
    model.excerpts = unread::excerpts::find(reader, model);
    model.template_mistakes = std::mem::take(&mut reader.log.template_mistakes);
    model.template_mistakes.push(kubernetes::kustomization_slips::find(reader, model, &manifests.objects));
    notes
}

/// Groups the nodes into clusters, and fills in what a node inherits from its cluster, such as a missing Kafka release.
fn group_nodes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    scripts: &[LocatedScript],
    server_files: &ServerFileSelection,
) -> Clusters {
    let clusters = clusters::clusters(reader, model, scripts, server_files);
    release::share_from_installers(&reader.sources, model, &clusters);
    release::narrow_by_cluster(&mut model.nodes, &clusters);
    setup_scripts::formats::assign_to_nodes(reader, model, &clusters);
    setup_scripts::sourced_ids::fill_in(reader, model, &clusters);
    setup_scripts::directory_ids::record_generated_ids(&reader.sources, model);
    clusters
}

/// Records how the nodes are deployed and started. Much of that is only needed to compare two revisions.
fn find_how_nodes_start(
    reader: &mut Reader<'_>,
    model: &mut Model,
    clusters: &Clusters,
    found: &FoundFiles,
    platforms: &PlatformResults,
) {
    let objects = &platforms.manifests.objects;
    deploy_effects::find_erasures_at_start(model);
    if reader.options.is_compared {
        hole_sources::add(&reader.sources, model);
        let projects_on_hosts = project_names::add_project_names(reader, model, clusters, &found.files);
        deploy_effects::collect(reader, model, objects);
        deploy_routines::add(reader, model, &found.files, &projects_on_hosts);
        working_directories::add_working_directories(reader, model);
    }

    // The commands that start a project on a host are only known once it has its name.
    start_environments::add_start_environments(reader, model);
    unknown_variables::add_unknown_variables(&reader.sources, model);
    fresh_checkouts::add_fresh_checkouts(reader, model, &found.files);

    if reader.options.records_node_inputs {
        platform::base_images::collect(reader, model, &found.files);
        // No rule reads the inputs, so files that only this phase opens are not added to the sources.
        node_inputs::collect(reader, model, objects, &found.files);
    }
}

/// Records the problems found while reading, and the reason why each file with server settings that defines no node was left out.
fn account_for_files(
    reader: &mut Reader<'_>,
    model: &mut Model,
    selected: &mut SelectedFiles,
    platforms: &PlatformResults,
    containers: &ContainerResults,
    notes: &mut Vec<FileNote>,
) {
    let SelectedFiles { found, saved_nodes, server_files } = selected;
    // Files that git ignores are reported late, because another file may have referred to them by now.
    overlooked_nodes::gitignored::report(reader, &found.gitignored);
    model.problems = std::mem::take(&mut reader.log.problems);

    let mut reported_spans = HashSet::default();
    model.skipped_input = std::mem::take(&mut reader.log.left_out);
    model.skipped_input.retain(|gap| reported_spans.insert(gap.span));
    model.selection.set_aside = server_files.take_unused(&reader.sources, notes);
    model.selection.contradictions = std::mem::take(&mut server_files.contradictions);

    // Whatever has roles or voters, and is neither a node nor reported by now, was overlooked.
    model.selection.overlooked = overlooked_nodes::find_overlooked(
        reader,
        model,
        &platforms.manifests,
        containers,
        &found.unrecognised,
    );
    if model.nodes.iter().any(|node| node.unknown_image_span.is_some())
        || !model.selection.overlooked.is_empty()
    {
        model.selection.unbuilt_dockerfile = dockerfiles::sole_unbuilt_kafka_dockerfile(reader, model);
    }
    overlooked_nodes::note_windows_scripts(&reader.sources, model, notes);

    unread::comments::collect_from_files_with_gaps(reader, model);
    saved_nodes.find_outdated_files(reader, model);
    saved_nodes.close_gaps(reader, model);
    drop_comments_of_unchecked_files(reader, model);
}

/// Drops the ignore comments in rendered files and in files that were set aside as unused.
///
/// A file that contradicts a container keeps its comments, because it still gets a warning.
fn drop_comments_of_unchecked_files(reader: &mut Reader<'_>, model: &Model) {
    let unused: HashSet<FileId> = model.selection.set_aside.iter().map(|file| file.place.file).collect();
    let is_checked = |file| !unused.contains(&file) && reader.sources.file(file).rendering().is_none();
    let with_warning: HashSet<FileId> = model
        .selection
        .contradictions
        .iter()
        .map(|contradiction| contradiction.copy_value.span().file)
        .collect();
    reader.log.comments.retain(|comment| is_checked(comment.file) || with_warning.contains(&comment.file));
}

/// Records the reasons why what runs may differ from the files.
fn find_doubts(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters, platforms: &PlatformResults) {
    commands::add_to_model(reader, model);
    partial_input::add_doubts(reader, model);
    doubts::add(reader, model, clusters, &platforms.manifests.objects);
}
