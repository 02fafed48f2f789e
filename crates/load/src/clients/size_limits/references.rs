//! One limit often has several places: a variable, its default, and the code that hands it to the producer.
//! They are matched by name within a setup, so that the limit counts once, where its number is.

use super::mention::{KEY, LimitMention, MentionedSize};
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST};
use kraftlint_knowledge::neighbour::variables::bare;

pub(super) struct LimitReferences<'m> {
    model: &'m Model,
    sources: &'m Sources,
    /// The variables of programs, by setup and bare name.
    variables: HashMap<(&'m str, String), Text>,
    /// The names that have a number, by setup.
    defined: HashSet<(&'m str, String)>,
    /// The names whose values producers take, and whether all of these compress.
    used: HashMap<(&'m str, String), bool>,
}

impl<'m> LimitReferences<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        mentions: &[LimitMention],
    ) -> LimitReferences<'m> {
        let mut all = LimitReferences {
            model,
            sources,
            variables: HashMap::default(),
            defined: HashSet::default(),
            used: HashMap::default(),
        };
        mentions.iter().for_each(|mention| all.add(mention));

        // Code may read a key of its framework.
        let parts = model.clients.iter().flat_map(|client| &client.parts);
        for setting in parts.filter_map(|(_, settings)| settings.get(KEY)) {
            let file = setting.name.file();
            if setting.value.number::<i64>().is_some() && !by_name::is_program(sources.name(file)) {
                let setup = all.setup(file);
                all.defined.insert((setup, REQUEST.to_owned()));
            }
        }

        let nodes: HashSet<ProcessRef> = model.nodes.iter().filter_map(|node| node.process).collect();
        for (_, process) in model.processes().filter(|(at, _)| !nodes.contains(at)) {
            let setup = all.setup(process.file);
            for variable in &process.environment {
                let Some(value) = &variable.value else { continue };
                all.variables.insert((setup, bare(variable.name.as_str())), value.clone());
            }
        }
        all
    }

    fn add(&mut self, mention: &LimitMention) {
        let (file, setup) = (self.sources.name(mention.place.file), self.setup(mention.place.file));
        if mention.owner == LimitOwner::Producer
            && let Some(other) = mention.refers_to.as_ref().filter(|other| other.range != mention.name.range)
        {
            let compresses = mention.clues.iter().any(|clues| clues.compresses);
            *self.used.entry((setup, other.identifier().to_owned())).or_insert(true) &= compresses;
        }

        let Some(size) = &mention.size else { return };
        self.defined.insert((setup, mention.name.identifier().to_owned()));

        // Frameworks bind a key to a field whatever its spelling.
        let is_setting = !by_name::is_program(file);
        if mention.owner == LimitOwner::Producer && (is_setting || mention.default_of.is_some()) {
            self.defined.insert((setup, mention.name.stem.to_owned()));
        }
        let is_always_read = !by_name::is_spare(file)
            && by_name::profile(file).is_none()
            && by_name::stage(path::file_name(file)).is_none();
        if is_setting && is_always_read && mention.default_of.is_none() {
            let key = if by_name::is_env_file(file) {
                bare(&mention.name.written)
            } else {
                mention.whole_key.clone()
            };
            self.variables.entry((setup, key)).or_insert_with(|| size.written.clone());
        }
    }

    /// A folder such as `deploy` also serves the programs beside it.
    fn setup(&self, file: FileId) -> &'m str {
        by_name::home(self.model.setup(self.sources.name(self.sources.template_of(file))))
    }

    /// Gives a mention what the others say about it.
    pub(super) fn complete(&self, mention: &mut LimitMention) {
        let setup = self.setup(mention.place.file);
        if let Some(compresses) = self.used.get(&(setup, mention.name.identifier().to_owned())) {
            mention.compresses = *compresses;
            if mention.owner == LimitOwner::Unclear {
                mention.owner = LimitOwner::Producer;
            }
        }
        if let Some(value) =
            mention.default_of.as_ref().and_then(|name| self.variables.get(&(setup, bare(name))))
        {
            // A default with arithmetic around it does not show what the variable's value becomes.
            let is_plain = mention.size.as_ref().is_none_or(|size| !size.written.as_str().contains(')'));
            mention.size = if is_plain { MentionedSize::of(&mention.name, value) } else { None };
        }
    }

    /// Does it only hand on a limit whose number is written elsewhere?
    pub(super) fn is_defined_elsewhere(&self, mention: &LimitMention) -> bool {
        let setup = self.setup(mention.place.file);
        let is_defined = |other: &LimitName| {
            let is_variable = !other.identifier().contains(char::is_lowercase);
            self.defined.contains(&(setup, other.identifier().to_owned()))
                || (!is_variable && self.defined.contains(&(setup, other.stem.to_owned())))
        };
        mention.refers_to.as_ref().is_some_and(is_defined)
    }
}
