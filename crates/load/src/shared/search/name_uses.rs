//! Finds where the project's commands, settings and code use a name.
//!
//! Only such a use may suppress a finding. A mention in a comment, a printed message or a description does not.

use std::cell::{OnceCell, RefCell};

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_parts;
use kraftlint_reading::source::role_of;
use memchr::memmem;

/// A search for names in all loaded files.
pub(crate) struct NameSearch<'a> {
    pub(crate) reader: &'a Reader<'a>,
    pub(crate) model: &'a Model,
    /// The cached result of [`NameSearch::collect_paths_in_use`].
    paths_in_use: OnceCell<HashSet<&'a str>>,
    /// The cached result of [`yaml_parts::effective_spans`] for each YAML file.
    effective_spans: RefCell<HashMap<FileId, Vec<Span>>>,
}

impl<'a> NameSearch<'a> {
    pub(crate) fn new(reader: &'a Reader<'a>, model: &'a Model) -> NameSearch<'a> {
        NameSearch { reader, model, paths_in_use: OnceCell::new(), effective_spans: RefCell::default() }
    }

    /// Returns the occurrences of `name` in all files that are [in effect](NameSearch::is_in_effect).
    pub(crate) fn find_uses(&self, name: &str) -> Vec<Span> {
        self.find_uses_where(name, |_| true)
    }

    /// Like [`NameSearch::find_uses`], with a filter. The filter runs first, so a file without a wanted occurrence is not parsed.
    pub(crate) fn find_uses_where(&self, name: &str, is_wanted: impl Fn(Span) -> bool) -> Vec<Span> {
        let sources = &self.reader.sources;
        let finder = memmem::Finder::new(name);

        let mut places = Vec::new();
        for file in sources.ids().filter(|file| self.reader.mentions(*file, &[name])) {
            for start in finder.find_iter(sources.file(file).bytes()) {
                let place = Span::new(file, start..start + name.len());
                if is_wanted(place) && self.is_in_effect(place) {
                    places.push(place);
                }
            }
        }
        places
    }

    /// Returns the paths of the files that use any of `names`.
    pub(crate) fn files_using(&self, names: &[&str]) -> HashSet<&'a str> {
        let places = names.iter().flat_map(|name| self.find_uses(name));
        places.map(|place| self.reader.sources.name(place.file)).collect()
    }

    /// Returns `true` if `place` is outside comments, printed messages, and YAML that cannot affect a deployment.
    pub(crate) fn is_in_effect(&self, place: Span) -> bool {
        // `code` has spaces in place of comments and messages, so the bytes only match outside of them.
        let written = self.reader.sources.file(place.file).bytes().get(place.range());
        if self.reader.code(place.file).as_str().as_bytes().get(place.range()) != written {
            return false;
        }

        let is_yaml = role_of(self.reader.sources.name(place.file)) == Some(Role::Yaml);
        !is_yaml || self.is_in_effective_yaml(place)
    }

    fn is_in_effective_yaml(&self, place: Span) -> bool {
        let mut cache = self.effective_spans.borrow_mut();
        let spans = cache.entry(place.file).or_insert_with(|| self.find_effective_spans(place.file));

        let index = spans.partition_point(|span| span.end <= place.start);
        spans.get(index).is_some_and(|span| span.start <= place.start)
    }

    fn find_effective_spans(&self, file: FileId) -> Vec<Span> {
        let name = self.reader.sources.name(file);
        let paths_in_use = self.paths_in_use.get_or_init(|| self.collect_paths_in_use());
        let is_in_use = paths_in_use.contains(name) || paths_in_use.contains(path::parent(name));
        yaml_parts::effective_spans(&self.reader.yaml(file), name, is_in_use)
    }

    /// Returns the paths of the files that define something in the model, and of the files and folders that containers mount.
    fn collect_paths_in_use(&self) -> HashSet<&'a str> {
        let NameSearch { reader, model, .. } = *self;
        let bootstrap_settings = model.clients.iter().flat_map(|client| &client.bootstrap);

        let mut files = model.non_kubernetes_files();
        files.extend(model.nodes.iter().map(|node| node.anchor.file));
        files.extend(model.neighbours.iter().map(|neighbour| neighbour.anchor.file));
        files.extend(bootstrap_settings.map(|(_, value)| value.file()));
        files.extend(model.bitnami_releases.iter().flat_map(|release| &release.files));

        let mounted =
            model.processes().flat_map(|(_, process)| &process.mounts).filter_map(Mount::source_in_project);
        files.into_iter().map(|file| reader.sources.name(file)).chain(mounted).collect()
    }

    /// Returns the key or name that begins at the byte offset `start` of `file`.
    pub(crate) fn name_at(&self, file: FileId, start: u32) -> String {
        let rest = self.reader.sources.file(file).bytes().iter().skip(start as usize);
        rest.take_while(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte))
            .map(|byte| char::from(*byte))
            .collect()
    }
}
