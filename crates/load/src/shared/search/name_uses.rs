//! Where the commands, keys and code of all files use a name. Only such a use may excuse a finding.

use std::cell::{OnceCell, RefCell};

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_parts;
use kraftlint_reading::source::role_of;
use memchr::memmem;

/// The model and its files.
pub(crate) struct NameSearch<'a> {
    pub(crate) reader: &'a Reader<'a>,
    pub(crate) model: &'a Model,
    /// See [`NameSearch::paths_in_use`].
    in_use: OnceCell<HashSet<&'a str>>,
    /// See [`yaml_parts::effective`].
    effective: RefCell<HashMap<FileId, Vec<Span>>>,
}

impl<'a> NameSearch<'a> {
    pub(crate) fn new(reader: &'a Reader<'a>, model: &'a Model) -> NameSearch<'a> {
        NameSearch { reader, model, in_use: OnceCell::new(), effective: RefCell::default() }
    }

    /// The places of a name in all files, without comments, messages and YAML for other purposes.
    pub(crate) fn places(&self, name: &str) -> Vec<Span> {
        self.places_where(name, |_| true)
    }

    /// The same for those that are `wanted`. A file without any is not parsed.
    pub(crate) fn places_where(&self, name: &str, wanted: impl Fn(Span) -> bool) -> Vec<Span> {
        let (sources, finder) = (&self.reader.sources, memmem::Finder::new(name));
        let mut places = Vec::new();
        for file in sources.ids().filter(|file| self.reader.mentions(*file, &[name])) {
            for start in finder.find_iter(sources.file(file).bytes()) {
                let place = Span::new(file, start..start + name.len());
                if wanted(place) && self.is_in_effect(place) {
                    places.push(place);
                }
            }
        }
        places
    }

    /// The paths of the files that use any of these names.
    pub(crate) fn files(&self, names: &[&str]) -> HashSet<&'a str> {
        let places = names.iter().flat_map(|name| self.places(name));
        places.map(|place| self.reader.sources.name(place.file)).collect()
    }

    /// Is this place outside comments, messages and YAML for other purposes?
    pub(crate) fn is_in_effect(&self, place: Span) -> bool {
        let written = self.reader.sources.file(place.file).bytes().get(place.range());
        self.reader.code(place.file).as_str().as_bytes().get(place.range()) == written
            && self.has_effect(place)
    }

    fn has_effect(&self, place: Span) -> bool {
        let name = self.reader.sources.name(place.file);
        if role_of(name) != Some(Role::Yaml) {
            return true;
        }
        let mut known = self.effective.borrow_mut();
        let parts = known.entry(place.file).or_insert_with(|| {
            let in_use = self.in_use.get_or_init(|| self.paths_in_use());
            let is_read = in_use.contains(name) || in_use.contains(path::parent(name));
            yaml_parts::effective(&self.reader.yaml(place.file), name, is_read)
        });
        parts
            .get(parts.partition_point(|part| part.end <= place.start))
            .is_some_and(|part| part.start <= place.start)
    }

    /// The files that define something in the model, and what containers mount.
    fn paths_in_use(&self) -> HashSet<&'a str> {
        let NameSearch { reader, model, .. } = *self;
        let mut files = model.files_of_deployments();
        files.extend(model.nodes.iter().map(|node| node.anchor.file));
        files.extend(model.neighbours.iter().map(|neighbour| neighbour.anchor.file));
        files
            .extend(model.clients.iter().flat_map(|client| &client.bootstrap).map(|(_, value)| value.file()));
        files.extend(model.bitnami_releases.iter().flat_map(|release| &release.files));

        let mounted = model.processes().flat_map(|(_, process)| &process.mounts).filter_map(Mount::beside);
        files.into_iter().map(|file| reader.sources.name(file)).chain(mounted).collect()
    }

    /// The key or name that begins at a place.
    pub(crate) fn name_at(&self, file: FileId, start: u32) -> String {
        let rest = self.reader.sources.file(file).bytes().iter().skip(start as usize);
        rest.take_while(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte))
            .map(|byte| char::from(*byte))
            .collect()
    }
}
