//! Finds the compose files that were read as projects of their own, but look like overlays for a Kafka node in the same folder.

use super::{StartEvidence, StartKnowledge};
use crate::compose::load::LoadedProject;
use crate::compose::project::ComposeService;
use crate::compose::start;
use crate::hash::HashMap;
use crate::source::{FileId, Sources, path};

/// An overlay and the project that it belongs on, as indexes into the list of stacks.
pub(super) struct LooseOverlay {
    pub(super) overlay: usize,
    pub(super) base: usize,
}

/// A service, with the index and the folder of its stack.
struct StackService<'s> {
    stack: usize,
    folder: &'s str,
    service: &'s ComposeService,
}

/// Returns each single-file stack that changes a node of another stack in its folder, with the first such stack.
pub(super) fn find(
    stacks: &[LoadedProject],
    sources: &Sources,
    knowledge: &StartKnowledge,
) -> Vec<LooseOverlay> {
    let patches = partial_services(stacks, sources, knowledge);
    if patches.is_empty() {
        return Vec::new();
    }
    let nodes = nodes_by_folder_and_name(stacks, sources, knowledge);

    let mut overlays = Vec::new();
    for patch in patches {
        if let Some(node) = nodes.get(&(patch.folder, patch.service.name.as_str()))
            && may_patch(patch.service, node.service, knowledge)
        {
            overlays.push(LooseOverlay { overlay: patch.stack, base: node.stack });
        }
    }
    overlays.dedup_by_key(|link| link.overlay);
    overlays
}

/// Returns the services that look incomplete, from the single-file stacks that neither the user nor a `.env` names.
fn partial_services<'s>(
    stacks: &'s [LoadedProject],
    sources: &Sources,
    knowledge: &StartKnowledge,
) -> Vec<StackService<'s>> {
    let mut partial = Vec::new();
    for (index, stack) in stacks.iter().enumerate().filter(|(_, stack)| stack.starts.all.is_empty()) {
        let [file] = *stack.project.files else { continue };
        let is_stage_file = is_named_after_stage(file, sources);
        for service in &stack.project.services {
            // A file such as `compose.prod.yml` may repeat the image, but leaves the roles and the command to its base.
            if !has_image(service)
                || (is_stage_file && !knowledge.has_role_variable(service) && !service.has_command())
            {
                partial.push(StackService { stack: index, folder: &stack.project.folder, service });
            }
        }
    }
    partial
}

/// Returns the nodes that an overlay could change. Stacks that the user names and files of one stage are left out.
fn nodes_by_folder_and_name<'s>(
    stacks: &'s [LoadedProject],
    sources: &Sources,
    knowledge: &StartKnowledge,
) -> HashMap<(&'s str, &'s str), StackService<'s>> {
    let mut nodes = HashMap::default();
    for (index, stack) in
        stacks.iter().enumerate().filter(|(_, stack)| !stack.has_start_with_evidence(StartEvidence::User))
    {
        let folder = stack.project.folder.as_str();
        for service in &stack.project.services {
            if has_image(service)
                && (knowledge.is_node)(service)
                && !is_named_after_stage(service.file, sources)
            {
                nodes.entry((folder, service.name.as_str())).or_insert(StackService {
                    stack: index,
                    folder,
                    service,
                });
            }
        }
    }
    nodes
}

/// Returns `true` if `patch` has no image, or if `node` has the roles and the same image apart from its tag.
fn may_patch(patch: &ComposeService, node: &ComposeService, knowledge: &StartKnowledge) -> bool {
    !has_image(patch)
        || (knowledge.has_role_variable(node) && image_repository(patch) == image_repository(node))
}

fn has_image(service: &ComposeService) -> bool {
    service.image.is_some() || service.build.is_some()
}

/// Returns the image up to its first colon, such as `apache/kafka` for `apache/kafka:4.0.0`.
fn image_repository(service: &ComposeService) -> Option<&str> {
    service.image.as_ref()?.as_str().split(':').next()
}

fn is_named_after_stage(file: FileId, sources: &Sources) -> bool {
    start::stage_in_name(path::file_name(sources.name(file))).is_some()
}
