//! Follows each Flux or Argo CD resource, `kubectl` command and outermost kustomization to the files that it applies.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::kustomization_slips::misspelt_fields;
use super::super::kustomize::referenced_paths;
use super::super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use super::super::substitution::is_literal;
use super::applied_paths::{self, AppliedPath};
use super::paths::YamlPaths;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ManifestApplier};

/// Returns the routes by which each YAML file is applied, and records the appliers in `applied` for comparison with another revision.
///
/// Commands and kustomizations that are applied by hand are only followed when revisions are compared.
pub(crate) fn find_routes(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
    applied: &mut AppliedManifests,
) -> ApplyRoutes {
    let is_compared = reader.options.is_compared;
    if !is_compared && objects.written.iter().all(|object| object.deployer().is_none()) {
        return ApplyRoutes::default();
    }

    let mut search = RouteSearch::new(reader, candidates, objects, applied);
    for object in &objects.written {
        search.follow_deployer(object);
    }
    if is_compared {
        search.follow_outermost_kustomizations();
        for (candidate, file) in candidates {
            for start in applied_paths::from_commands(reader, candidate, *file) {
                search.follow(search.paths.resolve_upwards(&candidate.path, &start.applier.path), &start);
            }
        }
    }

    for file in search.paths.all_files() {
        let appliers = search.routes.for_file(file).iter().map(|route| Arc::clone(&route.applier));
        search.applied.files.insert(file.clone(), appliers.collect());
    }
    search.routes
}

/// One way in which a file is applied.
#[derive(Clone)]
pub(crate) struct ApplyRoute {
    pub(crate) applier: Arc<ManifestApplier>,
    /// The namespace that overrides the namespace of every object.
    pub(crate) forced_namespace: Option<Text>,
    /// The namespace for the objects that have none.
    pub(crate) default_namespace: Option<Text>,
}

/// The routes of all applied files, by path.
#[derive(Default)]
pub(crate) struct ApplyRoutes(HashMap<String, Vec<ApplyRoute>>);

impl ApplyRoutes {
    pub(crate) fn for_file(&self, file: &str) -> &[ApplyRoute] {
        self.0.get(file).map_or(&[], Vec::as_slice)
    }

    /// Removes the routes whose applier is defined in one of the `files`.
    pub(crate) fn remove_appliers_in(&mut self, sources: &Sources, files: &HashSet<FileId>) {
        for routes in self.0.values_mut() {
            routes
                .retain(|route| sources.find(&route.applier.file).is_none_or(|file| !files.contains(&file)));
        }
    }
}

/// Follows applied paths through folders and kustomizations, and collects the routes of the files that they reach.
struct RouteSearch<'s> {
    sources: &'s Sources,
    paths: YamlPaths<'s>,
    kustomizations_by_folder: BTreeMap<&'s str, &'s KubernetesObject>,
    files_with_errors: HashSet<FileId>,
    applied: &'s mut AppliedManifests,
    routes: ApplyRoutes,
}

impl<'s> RouteSearch<'s> {
    /// Indexes the kustomizations, and records in `applied` that a GitOps resource with a syntax error has an unknown path.
    fn new(
        reader: &'s Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &'s KubernetesObjects,
        applied: &'s mut AppliedManifests,
    ) -> RouteSearch<'s> {
        let sources = &reader.sources;
        let mut kustomizations_by_folder = BTreeMap::new();
        for object in objects.written.iter().filter(|object| is_kustomization(sources.name(object.file()))) {
            kustomizations_by_folder.entry(path::parent(sources.name(object.file()))).or_insert(object);
        }

        // An Argo CD or Flux resource in a file with errors may apply any path.
        let files_with_errors: HashSet<FileId> =
            objects.syntax_errors.iter().map(|error| error.span.file).collect();
        for file in files_with_errors
            .iter()
            .filter(|file| reader.code_contains(**file, &["argoproj.io/v", "fluxcd.io/v"]))
        {
            applied.deployers_with_unknown_paths.insert(sources.name(*file).to_owned());
        }

        let paths = YamlPaths::new(reader.names.root, candidates);
        RouteSearch {
            sources,
            paths,
            kustomizations_by_folder,
            files_with_errors,
            applied,
            routes: ApplyRoutes::default(),
        }
    }

    /// Follows the paths that `object` applies, if it is a Flux or Argo CD resource.
    ///
    /// Records its file in `deployers_with_unknown_paths` if a path has a variable, or if Flux would not recognise the resource.
    fn follow_deployer(&mut self, object: &KubernetesObject) {
        let file = self.sources.name(object.file());
        // With a wrong `apiVersion`, Flux neither applies nor prunes anything, so no file may be treated as dropped.
        let looks_like_flux_kustomization = object.is_kind("Kustomization") && object.root.has("spec.path");
        if looks_like_flux_kustomization && object.deployer().is_none() {
            self.applied.deployers_with_unknown_paths.insert(file.to_owned());
        }

        for mut start in applied_paths::from_object(&self.paths, file, object) {
            start.applier.object = Some(object.kind.span());
            if !is_literal(&start.applier.path) {
                self.applied.deployers_with_unknown_paths.insert(file.to_owned());
            }
            self.follow(self.paths.resolve_from_root(file, &start.applier.path), &start);
        }
    }

    /// Follows the kustomizations that no deployer and no other kustomization includes. They are assumed to be applied by hand.
    fn follow_outermost_kustomizations(&mut self) {
        let kustomizations = self.kustomizations_by_folder.clone();
        let included: HashSet<String> = kustomizations
            .iter()
            .flat_map(|(folder, object)| referenced_paths(folder, &object.root))
            .collect();

        for (folder, object) in kustomizations {
            let file = self.sources.name(object.file());
            // Even an empty entry records that the kustomization exists in this revision.
            self.applied.unfollowed_references.entry(file.to_owned()).or_default();
            let is_building_block = included.contains(folder) || object.root.str("kind") == "Component";
            if !is_building_block && self.routes.for_file(file).is_empty() {
                self.follow(Some(folder.to_owned()), &applied_paths::from_kustomization(file));
            }
        }
    }

    /// Adds the routes of `start`, and records what could not be followed. `resolved_path` is `None` if its path was not found.
    fn follow(&mut self, resolved_path: Option<String>, start: &AppliedPath) {
        let unfollowed = match resolved_path {
            Some(resolved_path) => self.add_routes(resolved_path, start),
            None => vec![start.applier.path.clone()],
        };
        self.applied.unfollowed_references.entry(start.applier.title.clone()).or_default().extend(unfollowed);
    }

    /// Adds a route to each file that `start` reaches from `resolved_path`. Returns the paths that could not be followed.
    fn add_routes(&mut self, resolved_path: String, start: &AppliedPath) -> Vec<String> {
        let initial_route = ApplyRoute {
            applier: Arc::new(ManifestApplier { path: resolved_path.clone(), ..start.applier.clone() }),
            forced_namespace: start.forced_namespace.clone(),
            default_namespace: start.default_namespace.clone(),
        };
        let mut pending = Vec::new();
        for component in &start.components {
            pending.push((path::join(&resolved_path, component.as_str()), initial_route.clone()));
        }
        pending.push((resolved_path, initial_route));

        let mut visited = HashSet::default();
        let mut unfollowed = Vec::new();
        while let Some((entry, mut route)) = pending.pop() {
            // The same base may be applied once to each namespace.
            if !visited.insert((entry.clone(), route.forced_namespace.as_ref().map(Text::to_string))) {
                continue;
            }
            if self.paths.contains(&entry) {
                self.routes.0.entry(entry).or_default().push(route);
                continue;
            }

            let children = match self.kustomizations_by_folder.get(entry.as_str()) {
                Some(kustomization) => {
                    // The outermost `namespace` wins, because Kustomize applies it last.
                    route.forced_namespace =
                        route.forced_namespace.or_else(|| kustomization.root.text("namespace"));
                    self.kustomization_entries(&entry, kustomization)
                }
                None => self.folder_entries(&entry, start),
            };
            // `paths` has only YAML files, so a JSON patch is not expected among them.
            if children.is_empty() && !entry.ends_with(".json") {
                unfollowed.push(entry);
            }
            pending.extend(children.into_iter().map(|child| (child, route.clone())));
        }
        unfollowed
    }

    /// Returns the paths that the `kustomization` in `folder` names, and its own path. Returns none if it has errors or misspelt keys.
    fn kustomization_entries(&self, folder: &str, kustomization: &KubernetesObject) -> Vec<String> {
        if self.files_with_errors.contains(&kustomization.file())
            || !misspelt_fields(kustomization).is_empty()
        {
            return Vec::new();
        }
        let mut paths = referenced_paths(folder, &kustomization.root);
        paths.push(self.sources.name(kustomization.file()).to_owned());
        paths
    }

    /// Returns the files that `start` applies in a `folder` without a kustomization. A chart applies all its files.
    ///
    /// A subfolder with a kustomization is returned in place of the files in it.
    fn folder_entries(&self, folder: &str, start: &AppliedPath) -> Vec<String> {
        let is_chart = self.paths.contains(&path::child(folder, "Chart.yaml"));
        let mut paths = Vec::new();
        for file in self.paths.files_below(folder) {
            let relative_path = file.get(folder.len()..).unwrap_or_default().trim_start_matches('/');
            if is_chart || start.selects(relative_path) {
                let subfolders = path::folders_above(file).take_while(|parent| *parent != folder);
                let outermost_kustomization = subfolders
                    .filter(|subfolder| self.kustomizations_by_folder.contains_key(subfolder))
                    .last();
                paths.push(outermost_kustomization.unwrap_or(file).to_owned());
            }
        }
        paths
    }
}
