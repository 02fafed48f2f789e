//! Links the mentions that stand for the same limit.
//!
//! One limit often appears in several places: a variable, its default, and the code that passes it to the producer. The mentions within
//! one application's folder are matched by name, so that the limit is checked once, where its number is written.

use super::mention::{LimitMention, MAX_REQUEST_SIZE, MentionedSize};
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::REQUEST_SIZE_STEM;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// An application's folder, and a name that is used in it.
type ScopedName<'m> = (&'m str, String);

/// An index of the names under which limits are defined and used.
pub(super) struct LimitReferences<'m> {
    model: &'m Model,
    sources: &'m Sources,
    /// The values of variables and settings, by their [`relaxed_name`] names.
    variables: HashMap<ScopedName<'m>, Text>,
    /// The names that are set to a number.
    defined_names: HashSet<ScopedName<'m>>,
    /// The names whose values are passed to producers, and whether all of those producers compress.
    passed_to_producers: HashMap<ScopedName<'m>, bool>,
}

impl<'m> LimitReferences<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        mentions: &[LimitMention],
    ) -> LimitReferences<'m> {
        let mut references = LimitReferences {
            model,
            sources,
            variables: HashMap::default(),
            defined_names: HashSet::default(),
            passed_to_producers: HashMap::default(),
        };
        for mention in mentions {
            let folder = references.application_folder(mention.place.file);
            references.add_use(folder, mention);
            references.add_definition(folder, mention);
        }
        references.add_client_settings();
        references.add_container_variables();
        references
    }

    /// Records the name from which a producer's limit takes its value, if there is one.
    fn add_use(&mut self, folder: &'m str, mention: &LimitMention) {
        if mention.owner == LimitOwner::Producer
            && let Some(referenced) = &mention.refers_to
            && referenced.range != mention.name.range
        {
            let compresses = mention.clues.iter().any(|clues| clues.compresses);
            let name = (folder, referenced.identifier().to_owned());
            *self.passed_to_producers.entry(name).or_insert(true) &= compresses;
        }
    }

    /// Records the names under which other places can read the mention's number, if it has one.
    fn add_definition(&mut self, folder: &'m str, mention: &LimitMention) {
        let Some(size) = &mention.size else { return };
        self.defined_names.insert((folder, mention.name.identifier().to_owned()));

        // Frameworks bind a key to a field whatever its spelling, such as `max-request-size` to `maxRequestSize`.
        let file = self.sources.name(mention.place.file);
        let is_setting = !by_name::is_source_code_or_sql(file);
        if mention.owner == LimitOwner::Producer && (is_setting || mention.default_of.is_some()) {
            self.defined_names.insert((folder, mention.name.stem.to_owned()));
        }

        let is_always_read = !by_name::is_sample_backup_or_note(file)
            && by_name::application_profile(file).is_none()
            && by_name::stage_in_path(path::file_name(file)).is_none();
        if is_setting && is_always_read && mention.default_of.is_none() {
            let key = if by_name::is_env_file(file) {
                relaxed_name(&mention.name.written)
            } else {
                mention.full_key.clone()
            };
            self.variables.entry((folder, key)).or_insert_with(|| size.written.clone());
        }
    }

    /// Records the limits in the configuration files of known clients, because code may read a key of its framework.
    fn add_client_settings(&mut self) {
        let embedded_clients = self.model.clients.iter().flat_map(|client| &client.embedded_clients);
        for setting in embedded_clients.filter_map(|(_, settings)| settings.get(MAX_REQUEST_SIZE)) {
            let file = setting.name.file();
            if setting.value.number::<i64>().is_some()
                && !by_name::is_source_code_or_sql(self.sources.name(file))
            {
                self.defined_names.insert((self.application_folder(file), REQUEST_SIZE_STEM.to_owned()));
            }
        }
    }

    /// Records the variables of the containers that are not Kafka nodes. They override the values from files.
    fn add_container_variables(&mut self) {
        let nodes: HashSet<ProcessRef> = self.model.nodes.iter().filter_map(|node| node.process).collect();
        for (_, process) in self.model.processes().filter(|(container, _)| !nodes.contains(container)) {
            let folder = self.application_folder(process.file);
            for variable in &process.environment {
                let Some(value) = &variable.value else { continue };
                self.variables.insert((folder, relaxed_name(variable.name.as_str())), value.clone());
            }
        }
    }

    /// Returns the folder within which the names in `file` are matched. A folder such as `deploy` also serves the programs next to it.
    fn application_folder(&self, file: FileId) -> &'m str {
        by_name::application_root(self.model.setup(self.sources.name(self.sources.template_of(file))))
    }

    /// Updates a mention from the other places: whether a producer uses it, and the value of the variable that overrides its default.
    pub(super) fn resolve(&self, mention: &mut LimitMention) {
        let folder = self.application_folder(mention.place.file);
        if let Some(compresses) =
            self.passed_to_producers.get(&(folder, mention.name.identifier().to_owned()))
        {
            mention.compresses = *compresses;
            if mention.owner == LimitOwner::Unclear {
                mention.owner = LimitOwner::Producer;
            }
        }

        if let Some(variable) = &mention.default_of
            && let Some(value) = self.variables.get(&(folder, relaxed_name(variable)))
        {
            // In `int(getenv('SIZE', '2')) * 1024`, the variable's value is not the limit.
            let has_arithmetic =
                mention.size.as_ref().is_some_and(|size| size.written.as_str().contains(')'));
            mention.size = if has_arithmetic { None } else { MentionedSize::parse(&mention.name, value) };
        }
    }

    /// Returns `true` if the mention only passes on a limit whose number is written elsewhere.
    pub(super) fn is_defined_elsewhere(&self, mention: &LimitMention) -> bool {
        let folder = self.application_folder(mention.place.file);
        let Some(referenced) = &mention.refers_to else { return false };
        if self.defined_names.contains(&(folder, referenced.identifier().to_owned())) {
            return true;
        }

        // A field such as `maxRequestSize` matches any spelling, but `MAX_REQUEST_SIZE` only matches itself.
        let may_be_field = referenced.identifier().contains(char::is_lowercase);
        may_be_field && self.defined_names.contains(&(folder, referenced.stem.to_owned()))
    }
}
