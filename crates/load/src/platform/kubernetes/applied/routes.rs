//! Follows each deployer, command and outermost kustomization to the files that it applies.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::super::kustomization_slips::misspelt;
use super::super::kustomize::entries;
use super::super::objects::{KubernetesObject, KubernetesObjects, is_kustomization};
use super::super::substitution::is_plain;
use super::applied_paths::{self, AppliedPath};
use super::paths::YamlPaths;
use crate::shared::prelude::*;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ManifestApplier};

/// One way in which a file is applied.
#[derive(Clone)]
pub(crate) struct ApplyRoute {
    pub(crate) by: Arc<ManifestApplier>,
    /// The namespace of all objects.
    pub(crate) forced: Option<Text>,
    /// The namespace of those that name none.
    pub(crate) default: Option<Text>,
}

/// Those of all files, by name.
#[derive(Default)]
pub(crate) struct ApplyRoutes(HashMap<String, Vec<ApplyRoute>>);

impl ApplyRoutes {
    pub(crate) fn of(&self, file: &str) -> &[ApplyRoute] {
        self.0.get(file).map_or(&[], Vec::as_slice)
    }

    /// Takes out those that start in one of these files.
    pub(crate) fn leave_out(&mut self, sources: &Sources, files: &HashSet<FileId>) {
        for ways in self.0.values_mut() {
            ways.retain(|way| sources.find(&way.by.file).is_none_or(|file| !files.contains(&file)));
        }
    }
}

/// Also leaves in `applied` what another revision is compared with.
pub(crate) fn find(
    reader: &Reader<'_>,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
    applied: &mut AppliedManifests,
) -> ApplyRoutes {
    let is_compared = reader.options.is_compared;
    if !is_compared && objects.all.iter().all(|object| object.deployer().is_none()) {
        return ApplyRoutes::default();
    }

    let mut search = Search::new(reader, candidates, objects, applied);
    for object in &objects.all {
        search.follow_deployer(object);
    }
    if is_compared {
        search.follow_kustomizations();
        for (candidate, file) in candidates {
            for start in applied_paths::of_commands(reader, candidate, *file) {
                search.follow(search.paths.nearest(&candidate.path, &start.by.path), &start);
            }
        }
    }

    for file in search.paths.all() {
        let appliers = search.ways.of(file).iter().map(|way| Arc::clone(&way.by));
        search.applied.files.insert(file.clone(), appliers.collect());
    }
    search.ways
}

struct Search<'s> {
    sources: &'s Sources,
    paths: YamlPaths<'s>,
    /// By their folders.
    kustomizations: BTreeMap<&'s str, &'s KubernetesObject>,
    broken: HashSet<FileId>,
    applied: &'s mut AppliedManifests,
    ways: ApplyRoutes,
}

impl<'s> Search<'s> {
    fn new(
        reader: &'s Reader<'_>,
        candidates: &[(Candidate, FileId)],
        objects: &'s KubernetesObjects,
        applied: &'s mut AppliedManifests,
    ) -> Search<'s> {
        let sources = &reader.sources;
        let mut kustomizations = BTreeMap::new();
        for object in objects.all.iter().filter(|object| is_kustomization(sources.name(object.file()))) {
            kustomizations.entry(path::parent(sources.name(object.file()))).or_insert(object);
        }

        let broken: HashSet<FileId> = objects.errors.iter().map(|error| error.span.file).collect();
        for file in broken.iter().filter(|file| reader.says(**file, &["argoproj.io/v", "fluxcd.io/v"])) {
            applied.open_deployers.insert(sources.name(*file).to_owned());
        }

        let paths = YamlPaths::new(reader.names.root, candidates);
        Search { sources, paths, kustomizations, broken, applied, ways: ApplyRoutes::default() }
    }

    fn follow_deployer(&mut self, object: &KubernetesObject) {
        let file = self.sources.name(object.file());
        // With a wrong `apiVersion`, Flux applies nothing, and so prunes nothing either.
        if object.is("Kustomization") && object.root.has("spec.path") && object.deployer().is_none() {
            self.applied.open_deployers.insert(file.to_owned());
        }

        for mut start in applied_paths::of_object(&self.paths, file, object) {
            start.by.object = Some(object.kind.span());
            if !is_plain(&start.by.path) {
                self.applied.open_deployers.insert(file.to_owned());
            }
            self.follow(self.paths.in_repository(file, &start.by.path), &start);
        }
    }

    /// Somebody applies those by hand that neither a deployer nor another one includes.
    fn follow_kustomizations(&mut self) {
        let all = self.kustomizations.clone();
        let included: HashSet<String> =
            all.iter().flat_map(|(folder, object)| entries(folder, &object.root)).collect();

        for (folder, object) in all {
            let file = self.sources.name(object.file());
            self.applied.unfollowed.entry(file.to_owned()).or_default();
            let is_part = included.contains(folder) || object.root.str("kind") == "Component";
            if !is_part && self.ways.of(file).is_empty() {
                self.follow(Some(folder.to_owned()), &applied_paths::by_hand(file));
            }
        }
    }

    /// `top` is what the path of `start` leads to.
    fn follow(&mut self, top: Option<String>, start: &AppliedPath) {
        let unfollowed = match top {
            Some(top) => self.walk(top, start),
            None => vec![start.by.path.clone()],
        };
        self.applied.unfollowed.entry(start.by.title.clone()).or_default().extend(unfollowed);
    }

    /// Returns the entries that lead nowhere.
    fn walk(&mut self, top: String, start: &AppliedPath) -> Vec<String> {
        let by = Arc::new(ManifestApplier { path: top.clone(), ..start.by.clone() });
        let first = ApplyRoute { by, forced: start.forced.clone(), default: start.default.clone() };
        let components = start.components.iter().map(|one| (path::join(&top, one.as_str()), first.clone()));
        let mut open = Vec::from_iter(components);
        open.push((top, first));

        let (mut seen, mut unfollowed) = (HashSet::default(), Vec::new());
        while let Some((entry, mut way)) = open.pop() {
            if !seen.insert((entry.clone(), way.forced.as_ref().map(Text::to_string))) {
                continue;
            }
            if self.paths.has(&entry) {
                self.ways.0.entry(entry).or_default().push(way);
                continue;
            }

            let inside = match self.kustomizations.get(entry.as_str()) {
                Some(object) if self.broken.contains(&object.file()) || !misspelt(object).is_empty() => {
                    Vec::new()
                }
                Some(object) => {
                    way.forced = way.forced.or_else(|| object.root.text("namespace"));
                    let mut inside = entries(&entry, &object.root);
                    inside.push(self.sources.name(object.file()).to_owned());
                    inside
                }
                None => self.in_folder(&entry, start),
            };
            if inside.is_empty() && !entry.ends_with(".json") {
                unfollowed.push(entry);
            }
            open.extend(inside.into_iter().map(|entry| (entry, way.clone())));
        }
        unfollowed
    }

    /// The files of a folder without a kustomization. A folder below it that has one counts as a whole.
    fn in_folder(&self, folder: &str, start: &AppliedPath) -> Vec<String> {
        let is_chart = self.paths.has(&path::child(folder, "Chart.yaml"));
        let mut found = Vec::new();
        for file in self.paths.below(folder) {
            if is_chart || start.takes(file.get(folder.len()..).unwrap_or_default().trim_start_matches('/')) {
                let between = path::folders_above(file).take_while(|above| *above != folder);
                let outermost = between.filter(|above| self.kustomizations.contains_key(above)).last();
                found.push(outermost.unwrap_or(file).to_owned());
            }
        }
        found
    }
}
