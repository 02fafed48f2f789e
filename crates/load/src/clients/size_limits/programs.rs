//! The program that a limit belongs to, with all that its files say about it.

use std::ops::Range;
use std::rc::Rc;

use super::builds::BuiltContainers;
use super::clues::{OwnerClues, names_codec};
use super::files;
use super::known::{ClusterClient, KnownLimitLines};
use super::mention::{KEY, LimitMention};
use super::outline::FileOutline;
use super::spring::profiles_of_container;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_model::clients::size_limits::ProducerDoubt;
use kraftlint_model::{ClusterRef, DeploymentRef};
use kraftlint_reading::comments;

pub(super) struct LimitedProgram {
    pub(super) name: String,
    pub(super) file: FileId,
    /// The clusters of the clients that have this limit.
    pub(super) homes: Vec<ClusterRef>,
    /// The deployments that start it with this limit.
    pub(super) deployments: Vec<DeploymentRef>,
    /// Only they give it this limit. Otherwise it is in the program's own files, and counts wherever that runs.
    pub(super) is_bound: bool,
    pub(super) profile: Option<String>,
    /// The profiles that have another limit.
    pub(super) replaced_in: Vec<String>,
    /// What suggests that the limit is never used.
    pub(super) unused: Option<ProducerDoubt>,
    pub(super) compresses: bool,
    pub(super) topics: Vec<Text>,
    /// The nearest come first.
    pub(super) clues: Vec<Rc<OwnerClues>>,
    /// Those of them that only count in the containers that are built from its folder.
    pub(super) in_containers: Range<usize>,
}

pub(super) struct LimitedPrograms<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    by_process: HashMap<ProcessRef, &'m ClusterClient<'m>>,
    by_file: HashMap<FileId, &'m ClusterClient<'m>>,
    builds: &'m BuiltContainers<'m>,
    /// The deployments that each file is a part of.
    deployments: HashMap<FileId, Vec<DeploymentRef>>,
    /// The clients in files, by folder. A profile adds to the settings beside it.
    beside: HashMap<&'m str, Vec<&'m ClusterClient<'m>>>,
    /// The addresses that tools use with a file of this name.
    of_tools: HashMap<&'m str, Rc<OwnerClues>>,
    /// The clues in the [`by_name::ADDRESS_FILES`] of each folder, as far as someone has asked.
    of_folders: HashMap<&'m str, Vec<Rc<OwnerClues>>>,
    /// The bare names of the variables of clients, by setup.
    variables: HashSet<(&'m str, String)>,
}

impl<'m> LimitedPrograms<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        known: &'m KnownLimitLines<'m>,
        builds: &'m BuiltContainers<'m>,
    ) -> LimitedPrograms<'m> {
        let mut all = LimitedPrograms {
            reader,
            model,
            by_process: HashMap::default(),
            by_file: HashMap::default(),
            builds,
            deployments: HashMap::default(),
            beside: HashMap::default(),
            of_tools: of_tools(model),
            of_folders: HashMap::default(),
            variables: HashSet::default(),
        };
        known.members.iter().for_each(|member| all.add(member));
        for (at, deployment) in model.deployments.entries() {
            deployment.files.iter().for_each(|file| all.deployments.entry(*file).or_default().push(at));
        }
        all
    }

    fn add(&mut self, member: &'m ClusterClient<'m>) {
        let Some(at) = member.client.process else {
            if !self.model.is_script(member.client) {
                self.by_file.entry(member.client.anchor.file).or_insert(member);
                self.beside.entry(&member.client.folder).or_default().push(member);
            }
            return;
        };
        self.by_process.insert(at, member);

        let Some(process) = self.model.process(at) else { return };
        let setup = self.setup(process.file);
        self.variables.extend(process.environment.iter().map(|own| (setup, bare(own.name.as_str()))));
    }

    fn setup(&self, file: FileId) -> &'m str {
        by_name::home(self.model.setup(self.reader.sources.name(file)))
    }

    /// `member`: the client that has this limit among its settings.
    pub(super) fn of(
        &mut self,
        mention: &LimitMention,
        member: Option<&'m ClusterClient<'m>>,
    ) -> LimitedProgram {
        let (reader, model) = (self.reader, self.model);
        let file = reader.sources.origin(mention.place).file;
        let path = reader.sources.name(file);

        let own = member.or_else(|| match mention.process {
            Some(at) => self.by_process.get(&at).copied(),
            None => self.by_file.get(&mention.place.file).copied(),
        });
        let mut clues = mention.clues.clone();
        clues.extend(own.map(|own| Rc::clone(&own.clues)));

        let profile = mention.profile.clone().or_else(|| match own {
            Some(own) if by_name::profile(path).is_some() => own.client.profile.clone(),
            _ => clues.first()?.profile.clone().or(by_name::profile(path).map(str::to_owned)),
        });
        let name = match (own, mention.process.and_then(|at| model.process(at))) {
            (Some(own), _) => own.client.name.clone(),
            (None, Some(process)) => process.name.to_string(),
            (None, None) => reader.names.below_root(path).to_owned(),
        };
        // Code may name its topics in any way.
        let topics = match clues.first() {
            Some(own) if !by_name::is_program(path) => own.topics.clone(),
            _ => Vec::new(),
        };

        let mut program = LimitedProgram {
            name,
            file,
            homes: Vec::from_iter(own.and_then(|own| own.cluster)),
            deployments: Vec::from_iter(mention.process.map(|at| at.deployment)),
            is_bound: mention.process.is_some(),
            profile,
            replaced_in: Vec::new(),
            unused: None,
            compresses: mention.compresses,
            topics,
            clues,
            in_containers: 0..0,
        };
        if mention.process.is_none() {
            self.add_surroundings(&mut program, mention);
        }
        program.compresses |= program.clues.iter().any(|clues| clues.compresses);
        program
    }

    /// What other files say about a limit that is not in a variable of a container.
    fn add_surroundings(&mut self, program: &mut LimitedProgram, mention: &LimitMention) {
        let path = self.reader.sources.name(program.file);
        let is_of_spring = path::file_name(path).starts_with("application") && !by_name::is_program(path);
        let beside =
            self.beside.get(path::parent(path)).filter(|_| is_of_spring).cloned().unwrap_or_default();
        if program.profile.is_none() {
            program.replaced_in =
                beside.iter().filter_map(|other| replacing_profile(other.client, mention)).collect();
        }

        match self.deployments.get(&program.file) {
            Some(all) => (program.deployments, program.is_bound) = (all.clone(), true),
            None => self.add_containers(program, path),
        }
        program.clues.extend(self.of_tools.get(path::file_name(path)).cloned());
        if program.profile.is_some() {
            let common = beside.iter().filter(|other| other.client.profile.is_none());
            program.clues.extend(common.map(|other| Rc::clone(&other.clues)));
        }
        program.clues.extend(self.in_settings_above(program.file));

        if files::is_test_code(self.reader, self.model, program.file) {
            program.unused = Some(ProducerDoubt::TestCode);
        } else if !self.is_in_use(mention, program.file) {
            program.unused = Some(ProducerDoubt::NotInUse);
        }
    }

    /// Those that are built from its folder, and run with a profile in which the limit counts.
    fn add_containers(&self, program: &mut LimitedProgram, path: &str) {
        let mut containers = self.builds.built_around(path);
        let compresses = |at: &ProcessRef| self.model.process(*at).is_some_and(has_codec);
        program.compresses |=
            by_name::is_source(path) && !containers.is_empty() && containers.iter().all(compresses);

        let active = |at: &ProcessRef| self.model.process(*at).map(profiles_of_container).unwrap_or_default();
        let has_profile = |at: &ProcessRef, profile: &String| active(at).contains(&profile.as_str());

        containers.retain(|at| !program.replaced_in.iter().any(|other| has_profile(at, other)));
        match &program.profile {
            Some(own) if containers.iter().any(|at| !active(at).is_empty()) => {
                containers.retain(|at| has_profile(at, own));
                program.is_bound = !containers.is_empty();
            }
            _ => containers.retain(|at| self.by_process.contains_key(at)),
        }
        // One container stands for all of its deployment.
        containers.dedup_by_key(|at| at.deployment);

        let members = Vec::from_iter(containers.iter().filter_map(|at| self.by_process.get(at)));
        if program.homes.is_empty() {
            program.homes = distinct(members.iter().filter_map(|member| member.cluster));
        }
        program.in_containers = program.clues.len()..program.clues.len() + members.len();
        program.clues.extend(members.iter().map(|member| Rc::clone(&member.clues)));
        program.deployments = containers.iter().map(|at| at.deployment).collect();
    }

    /// The client that a container is.
    pub(super) fn client_in(&self, container: ProcessRef) -> Option<&'m ClusterClient<'m>> {
        self.by_process.get(&container).copied()
    }

    /// The containers whose variables send a program to their brokers, whatever address its own files have.
    pub(super) fn redirected(&self, program: &LimitedProgram) -> Vec<ProcessRef> {
        let path = self.reader.sources.name(program.file);
        let is_for_stage = program.profile.is_some() || by_name::stage(path::file_name(path)).is_some();
        if program.is_bound || program.unused.is_some() || is_for_stage {
            return Vec::new();
        }

        let mut containers = self.builds.around(path).to_vec();
        containers.retain(|at| self.builds.has_module_of(*at, path) && self.takes_address(program, *at));
        containers
    }

    /// Does the container have a variable with an address that the program takes?
    fn takes_address(&self, program: &LimitedProgram, container: ProcessRef) -> bool {
        let Some((member, process)) = self.client_in(container).zip(self.model.process(container)) else {
            return false;
        };
        let path = self.reader.sources.name(program.file);
        let mut own = program.clues.iter().take(program.in_containers.start);
        let is_code_without_address = by_name::is_source(path) && own.all(|clues| clues.brokers.is_empty());
        // A framework binds variables to the keys in its files.
        let takes_any = is_code_without_address
            || starts_with_any(path::file_name(path), &["application", "appsettings"]);

        let mut names = member.client.bootstrap.iter().map(|(name, _)| name.as_str());
        names.any(|name| {
            process.variable(name).is_some()
                && (takes_any || self.reader.code(program.file).as_str().contains(name))
        })
    }

    fn is_in_use(&self, mention: &LimitMention, file: FileId) -> bool {
        let path = self.reader.sources.name(file);
        let is_variable =
            |key: String| key != mention.name.stem && self.variables.contains(&(self.setup(file), key));
        let is_overridden = !by_name::is_program(path)
            && mention.default_of.is_none()
            && (is_variable(mention.whole_key.clone()) || is_variable(bare(&mention.name.written)));

        !is_overridden && !by_name::is_spare(path) && files::is_of_program(self.reader, self.model, path)
    }

    /// The clues in the nearest folder that has settings for Kafka.
    fn in_settings_above(&mut self, file: FileId) -> Vec<Rc<OwnerClues>> {
        let reader = self.reader;
        let name = reader.sources.name(file);
        let top = reader.names.top(self.model, name);

        for folder in path::upwards(path::parent(name)).take_while(|folder| folder.len() >= top.len()) {
            let found = self.of_folders.entry(folder).or_insert_with(|| in_settings(reader, folder, file));
            if !found.is_empty() {
                return found.clone();
            }
        }
        Vec::new()
    }
}

/// Does a variable of the container, such as `APP_KAFKA_COMPRESSION`, name a codec for Kafka?
pub(super) fn has_codec(process: &Process) -> bool {
    process.environment.iter().any(|variable| {
        let name = bare(variable.name.as_str());
        name.contains("compress")
            && (name.contains("kafka") || name.contains("producer"))
            && variable.value.as_ref().is_some_and(|value| names_codec(&bare(value.as_str())))
    })
}

/// The profile of a client that has another limit than this one.
fn replacing_profile(client: &Client, mention: &LimitMention) -> Option<String> {
    let own = client.producer_settings().find_map(|settings| settings.get(KEY))?;
    let place = mention.size.as_ref().map_or(mention.place, |size| size.written.span());
    client.profile.clone().filter(|_| !own.value.span().contains(place))
}

/// No finding points into these files, so they do not become sources: their text has a place in `file`.
fn in_settings(reader: &Reader<'_>, folder: &str, file: FileId) -> Vec<Rc<OwnerClues>> {
    let mut found = Vec::new();
    for name in by_name::ADDRESS_FILES {
        let Ok(content) = reader.content(&path::child(folder, name)) else { continue };
        let code = Text::decoded(comments::blank(name, content.as_str()), Span::new(file, 0..0));
        let clues = FileOutline::of(&code).common_clues();
        if clues.says_kafka && !clues.configures_server {
            found.push(clues);
        }
    }
    found
}

fn of_tools(model: &Model) -> HashMap<&str, Rc<OwnerClues>> {
    let mut all: HashMap<&str, OwnerClues> = HashMap::default();
    for tool in &model.tools {
        let Some(file) = &tool.call.file else { continue };
        all.entry(path::file_name(file.as_str())).or_default().add_brokers(tool.call.servers.slice(), true);
    }
    all.into_iter().map(|(name, clues)| (name, Rc::new(clues))).collect()
}
