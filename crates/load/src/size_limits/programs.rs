//! The program that a limit belongs to, with all that its files say about it.

use std::rc::Rc;

use super::clues::Clues;
use super::files;
use super::known::{Known, Member};
use super::mention::Mention;
use super::outline::Outline;
use crate::shared::prelude::*;
use knowledge::neighbour::variables::bare;
use model::ClusterRef;
use reading::comments;

/// Where programs keep the address of their brokers, if it is not beside the limit.
const SETTINGS: [&str; 12] = [
    ".env",
    "appsettings.json",
    "config.js",
    "config.json",
    "config.py",
    "config.toml",
    "config.yaml",
    "config.yml",
    "settings.py",
    "src/main/resources/application.properties",
    "src/main/resources/application.yaml",
    "src/main/resources/application.yml",
];

pub(super) struct Program {
    pub(super) name: String,
    pub(super) file: FileId,
    /// The cluster of its client, if that is known.
    pub(super) cluster: Option<ClusterRef>,
    pub(super) profile: Option<String>,
    /// Nothing suggests that the limit is a sample, for a test, or overridden.
    pub(super) is_in_use: bool,
    pub(super) topics: Vec<Text>,
    /// The nearest come first.
    pub(super) clues: Vec<Rc<Clues>>,
}

impl Program {
    pub(super) fn compresses(&self) -> bool {
        self.clues.iter().any(|clues| clues.compresses)
    }
}

pub(super) struct Programs<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    known: &'m Known<'m>,
    by_process: HashMap<ProcessRef, &'m Member<'m>>,
    by_file: HashMap<FileId, &'m Member<'m>>,
    /// The containers by the folder from which they are built.
    by_folder: HashMap<&'m str, &'m Member<'m>>,
    /// The addresses that tools use with a file of this name.
    of_tools: HashMap<&'m str, Rc<Clues>>,
    /// The clues in the [`SETTINGS`] of each folder, as far as someone has asked.
    of_folders: HashMap<&'m str, Vec<Rc<Clues>>>,
    /// The bare names of the variables of clients, by setup.
    variables: HashSet<(&'m str, String)>,
}

impl<'m> Programs<'m> {
    pub(super) fn new(reader: &'m Reader<'m>, model: &'m Model, known: &'m Known<'m>) -> Programs<'m> {
        let mut all = Programs {
            reader,
            model,
            known,
            by_process: HashMap::default(),
            by_file: HashMap::default(),
            by_folder: HashMap::default(),
            of_tools: of_tools(model),
            of_folders: HashMap::default(),
            variables: HashSet::default(),
        };
        known.members.iter().for_each(|member| all.add(member));
        all
    }

    fn add(&mut self, member: &'m Member<'m>) {
        let Some(at) = member.client.process else {
            if !self.model.is_script(member.client) {
                self.by_file.entry(member.client.anchor.file).or_insert(member);
            }
            return;
        };
        self.by_process.insert(at, member);

        let Some(process) = self.model.process(at) else { return };
        if let Some(folder) = process.build.as_ref().and_then(|build| build.folder.as_deref()) {
            self.by_folder.entry(folder).or_insert(member);
        }
        let setup = self.setup(process.file);
        self.variables.extend(process.environment.iter().map(|own| (setup, bare(own.name.as_str()))));
    }

    fn setup(&self, file: FileId) -> &'m str {
        by_name::home(self.model.setup(self.reader.sources.name(file)))
    }

    /// `member`: the client that has this limit among its settings.
    pub(super) fn of(&mut self, mention: &Mention, member: Option<&'m Member<'m>>) -> Program {
        let (reader, model) = (self.reader, self.model);
        let file = reader.sources.origin(mention.place).file;
        let path = reader.sources.name(file);

        let process = member.map_or_else(|| self.known.process(mention), |member| member.client.process);
        let own = member.or_else(|| match process {
            Some(at) => self.by_process.get(&at).copied(),
            None => self.by_file.get(&mention.place.file).copied(),
        });
        let mut cluster = own.and_then(|own| own.cluster);
        let mut clues = mention.clues.clone();
        clues.extend(own.map(|own| Rc::clone(&own.clues)));

        let profile = mention.profile.clone().or_else(|| match own {
            Some(own) if by_name::profile(path).is_some() => own.client.profile.clone(),
            _ => clues.first()?.profile.clone().or(by_name::profile(path).map(str::to_owned)),
        });

        if process.is_none() {
            let built = path::folders_above(path).find_map(|folder| self.by_folder.get(folder));
            cluster = cluster.or(built.and_then(|built| built.cluster));
            clues.extend(built.map(|built| Rc::clone(&built.clues)));
            clues.extend(self.of_tools.get(path::file_name(path)).cloned());
            clues.extend(self.in_settings_above(file));
        }

        let name = match (own, process.and_then(|at| model.process(at))) {
            (Some(own), _) => own.client.name.clone(),
            (None, Some(process)) => process.name.to_string(),
            (None, None) => reader.names.below_root(path).to_owned(),
        };
        let is_in_use = process.is_some() || self.is_in_use(mention, file);
        // Code may name its topics in any way.
        let topics = match clues.first() {
            Some(own) if !by_name::is_program(path) => own.topics.clone(),
            _ => Vec::new(),
        };
        Program { name, file, cluster, profile, is_in_use, topics, clues }
    }

    fn is_in_use(&self, mention: &Mention, file: FileId) -> bool {
        let path = self.reader.sources.name(file);
        let is_variable =
            |key: String| key != mention.name.stem && self.variables.contains(&(self.setup(file), key));
        let is_overridden = !by_name::is_program(path)
            && mention.default_of.is_none()
            && (is_variable(mention.whole_key.clone()) || is_variable(bare(&mention.name.written)));

        !is_overridden && !by_name::is_spare(path) && files::is_of_program(self.reader, self.model, path)
    }

    /// The clues in the nearest folder that has settings for Kafka.
    fn in_settings_above(&mut self, file: FileId) -> Vec<Rc<Clues>> {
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

/// No finding points into these files, so they do not become sources: their text has a place in `file`.
fn in_settings(reader: &Reader<'_>, folder: &str, file: FileId) -> Vec<Rc<Clues>> {
    let mut found = Vec::new();
    for name in SETTINGS {
        let Ok(bytes) = reader.files.read(&path::child(folder, name)) else { continue };
        let code =
            Text::decoded(comments::blank(name, &String::from_utf8_lossy(&bytes)), Span::new(file, 0..0));
        let clues = Outline::of(&code).common_clues();
        if clues.says_kafka && !clues.configures_server {
            found.push(clues);
        }
    }
    found
}

fn of_tools(model: &Model) -> HashMap<&str, Rc<Clues>> {
    let mut all: HashMap<&str, Clues> = HashMap::default();
    for tool in &model.tools {
        let Some(file) = &tool.call.file else { continue };
        all.entry(path::file_name(file.as_str())).or_default().add_brokers(tool.call.servers.slice(), true);
    }
    all.into_iter().map(|(name, clues)| (name, Rc::new(clues))).collect()
}
