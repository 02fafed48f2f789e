//! Groups the projects whose files are loaded together, and orders the members of each group.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::providers::{ProviderIndex, amends_services};
use crate::compose::consistency::UndeclaredItem;
use crate::compose::load::LoadedProject;
use crate::hash::HashSet;
use crate::sort::{self, StableSort as _};

/// The index of the project that is preferred as a base.
pub(super) const FIRST_PROJECT: usize = 0;

/// A union-find structure over projects, which are identified by their index. Projects that claim the same thing are never joined.
pub(super) struct ProjectGroups<'p> {
    projects: &'p [LoadedProject],
    /// For each project, an earlier member of its group. The first member is the root, and is its own parent.
    parents: Vec<usize>,
    /// For each root, the exclusive claims of all members of its group.
    claims_by_root: Vec<HashSet<String>>,
    /// For each project, whether it completes another one.
    is_provider: Vec<bool>,
}

impl<'p> ProjectGroups<'p> {
    /// Puts each project in a group of its own.
    pub(super) fn new(projects: &'p [LoadedProject]) -> ProjectGroups<'p> {
        ProjectGroups {
            projects,
            parents: (0..projects.len()).collect(),
            claims_by_root: projects.iter().map(exclusive_claims).collect(),
            is_provider: vec![false; projects.len()],
        }
    }

    /// Joins the `fragment` at `fragment_index` with eligible projects that provide what it lacks.
    ///
    /// The first project is tried first, and then those that provide the most. A project that adds nothing new is skipped.
    pub(super) fn join_with_providers(
        &mut self,
        fragment_index: usize,
        fragment: &LoadedProject,
        providers: &ProviderIndex,
        is_eligible: impl Fn(usize) -> bool,
    ) {
        let mut items_by_provider: BTreeMap<usize, HashSet<&UndeclaredItem>> = BTreeMap::new();
        for undeclared in &fragment.undeclared_uses {
            for provider in providers.providers_of(&undeclared.item) {
                if provider != fragment_index && is_eligible(provider) {
                    items_by_provider.entry(provider).or_default().insert(&undeclared.item);
                }
            }
        }

        let mut candidates = Vec::from_iter(items_by_provider);
        candidates
            .order_by_key(|(provider, items)| (*provider != FIRST_PROJECT, Reverse(items.len()), *provider));

        let mut provided: HashSet<&UndeclaredItem> = HashSet::default();
        for (provider, items) in candidates {
            if !items.is_subset(&provided) && self.try_join(fragment_index, provider) {
                provided.extend(items);
            }
        }
    }

    /// Joins a `fragment` with a `provider` that completes it. Returns `false` if their groups claim the same thing.
    pub(super) fn try_join(&mut self, fragment: usize, provider: usize) -> bool {
        if !self.try_union(fragment, provider) {
            return false;
        }
        if let Some(is_provider) = self.is_provider.get_mut(provider) {
            *is_provider = true;
        }
        true
    }

    /// Returns the members of each group in merge order. Providers come first, and within both parts, projects that amend services
    /// come last.
    pub(super) fn into_ordered_groups(self) -> Vec<Vec<usize>> {
        let mut members_by_root = sort::Groups::default();
        for index in 0..self.projects.len() {
            members_by_root.add(self.root_of(index), index);
        }

        let mut groups: Vec<Vec<usize>> = members_by_root.into_values().collect();
        for group in &mut groups {
            group.order_by_key(|index| {
                let is_provider = self.is_provider.get(*index).copied().unwrap_or(false);
                (!is_provider, self.projects.get(*index).is_some_and(amends_services))
            });
        }
        groups
    }

    fn root_of(&self, mut index: usize) -> usize {
        while let Some(&parent) = self.parents.get(index)
            && parent != index
        {
            index = parent;
        }
        index
    }

    /// Merges the groups of two projects, unless they share a claim. Returns `true` if both projects are in one group afterwards.
    fn try_union(&mut self, left: usize, right: usize) -> bool {
        let (left_root, right_root) = (self.root_of(left), self.root_of(right));
        if left_root == right_root {
            return true;
        }

        let (root, absorbed) = (left_root.min(right_root), left_root.max(right_root));
        let Ok([root_claims, absorbed_claims]) = self.claims_by_root.get_disjoint_mut([root, absorbed])
        else {
            return false;
        };
        if !root_claims.is_disjoint(absorbed_claims) {
            return false;
        }

        // The smaller set is moved into the larger one.
        if root_claims.len() < absorbed_claims.len() {
            std::mem::swap(root_claims, absorbed_claims);
        }
        root_claims.extend(std::mem::take(absorbed_claims));
        if let Some(parent) = self.parents.get_mut(absorbed) {
            *parent = root;
        }
        true
    }
}

/// Returns the names of a project's complete services, and the container names and host ports of those services.
///
/// Two files that share such a claim are treated as alternatives, rather than as parts of one project.
pub(in crate::compose) fn exclusive_claims(loaded: &LoadedProject) -> HashSet<String> {
    let mut claimed: HashSet<String> = loaded.services_with_image.iter().cloned().collect();
    for service in &loaded.project.services {
        if !loaded.services_with_image.iter().any(|name| name == service.name.as_str()) {
            continue;
        }

        if let Some(container_name) = service.container_name.as_ref().and_then(|name| name.known_str()) {
            claimed.insert(format!("container {container_name}"));
        }
        for port in &service.ports {
            // For the host port 0, Docker picks a free port.
            if let Some(published) = port.published
                && published.start > 0
            {
                claimed.insert(format!("port {}/{}", published.start, port.protocol));
            }
        }
    }
    claimed
}
