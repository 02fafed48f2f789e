//! Opens and parses files, each of them once.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use super::ansible_delivery::AnsibleDelivery;
use super::assumed::AssumedFiles;
use super::full_of_nuls::FullOfNuls;
use super::load_log::LoadLog;
use super::node_names::NodeNamer;
use super::rendered::RenderedFiles;
use crate::options::{FolderOptions, LoadOptions};
use crate::shared::compose::compose_calls::RoutineCalls;
use crate::shared::search::without_comments;
use crate::shared::shell::routines::{self, Routine};
use kraftlint_knowledge::image::dockerfile;
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_knowledge::script::{self, DropIns, Script};
use kraftlint_model::files::config_scope;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_model::{Node, Process};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::properties::{self, Properties};
use kraftlint_reading::source::{FileContent, FileId, Files, ReadError, Role, Sources, Span, path, role_of};
use kraftlint_reading::text::{Text, ValueEncoding};
use kraftlint_reading::words::TrigramFilter;
use kraftlint_reading::yaml::{self, YamlTree};
use kraftlint_reading::{by_name, comments};
use memchr::memmem;

/// The files of a run, and what the user has said about them.
pub(crate) struct Reader<'a> {
    pub(crate) files: &'a dyn Files,
    pub(crate) options: LoadOptions<'a>,
    pub(crate) names: NodeNamer<'a>,
    /// The files that were opened so far.
    pub(crate) sources: Sources,
    pub(crate) log: LoadLog,
    parsed: HashMap<FileId, Arc<Properties>>,
    /// Several modules look for different things in one file.
    trees: RefCell<HashMap<FileId, Rc<YamlTree>>>,
    triples: RefCell<HashMap<FileId, TrigramFilter>>,
    /// The same for the files without their comments.
    codes: RefCell<HashMap<FileId, Text>>,
    scripts: RefCell<HashMap<FileId, Arc<Script>>>,
    whole_scripts: RefCell<HashMap<FileId, Arc<Script>>>,
    pub(crate) assumed: AssumedFiles,
    routines: RefCell<HashMap<FileId, Rc<[Routine]>>>,
    /// The routines that may lead to Compose, with their calls of it.
    pub(crate) calls: Rc<[RoutineCalls]>,
    /// Scripts that a container runs.
    pub(crate) in_containers: HashSet<FileId>,
    /// Shell files that were read as the env file of a host.
    pub(crate) sourced: HashSet<FileId>,
    /// Each rendered unit has an entry, because its name may not show what it is.
    pub(crate) drop_ins: DropIns,
    /// The units that were filled in for a host, and start a node there.
    pub(crate) rendered_units: Vec<FileId>,
    /// The same for clients and tools, until they are read.
    pub(crate) rendered: RenderedFiles,
    /// What Ansible gives the host with each folder. Empty unless it is for a plan.
    pub(crate) deliveries: HashMap<String, Vec<AnsibleDelivery>>,
    /// The source files that were searched; `None` for those without any sign.
    pub(crate) searched: RefCell<HashMap<String, Option<SearchedSource>>>,
    pub(crate) full_of_nuls: FullOfNuls,
}

/// A source file that may matter.
#[derive(Clone)]
pub(crate) struct SearchedSource {
    pub(crate) content: FileContent,
    pub(crate) is_about_kafka: bool,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(files: &'a dyn Files, options: LoadOptions<'a>, names: NodeNamer<'a>) -> Reader<'a> {
        Reader {
            files,
            options,
            names,
            sources: Sources::default(),
            log: LoadLog::default(),
            parsed: HashMap::default(),
            trees: RefCell::default(),
            triples: RefCell::default(),
            codes: RefCell::default(),
            scripts: RefCell::default(),
            whole_scripts: RefCell::default(),
            assumed: AssumedFiles::default(),
            routines: RefCell::default(),
            calls: Rc::new([]),
            in_containers: HashSet::default(),
            sourced: HashSet::default(),
            drop_ins: DropIns::default(),
            rendered_units: Vec::new(),
            rendered: RenderedFiles::default(),
            deliveries: HashMap::default(),
            searched: RefCell::default(),
            full_of_nuls: FullOfNuls::default(),
        }
    }

    /// The options that count in a file.
    pub(crate) fn options_in(&self, file: FileId) -> FolderOptions<'a> {
        self.options.at(config_scope::of_file(&self.sources, file))
    }

    pub(crate) fn options_of(&self, node: &Node) -> FolderOptions<'a> {
        self.options.at(config_scope::of_node(&self.sources, node))
    }

    pub(crate) fn options_of_process(&self, process: &Process) -> FolderOptions<'a> {
        self.options.at(config_scope::of_process(&self.sources, process))
    }

    /// Does the text of a file contain any of these words? Comments count, so this only tells whether a file is worth parsing.
    pub(crate) fn mentions(&self, file: FileId, words: &[&str]) -> bool {
        // The stages ask each file for dozens of words.
        let text = self.sources.file(file).bytes();
        let mut known = self.triples.borrow_mut();
        let triples = known.entry(file).or_insert_with(|| TrigramFilter::of(text));
        words.iter().any(|word| triples.allow(word) && has_any(text, &[word]))
    }

    /// Most YAML is one of these, and has neither the settings of a program nor the values of a chart at its top.
    pub(crate) fn is_manifest_or_workflow(&self, file: FileId) -> bool {
        let has_all = |keys: [&str; 2]| keys.iter().all(|key| self.mentions(file, &[key]));
        has_all(["\njobs:", "\non:"]) || has_all(["\nkind:", "\nmetadata:"])
    }

    pub(crate) fn open(&mut self, name: &str) -> Result<FileId, ReadError> {
        match self.sources.find(name) {
            Some(file) => Ok(file),
            None => Ok(self.sources.share(name, self.content(name)?)),
        }
    }

    /// What is in a file, without making it one of the sources.
    pub(crate) fn content(&self, name: &str) -> Result<FileContent, ReadError> {
        match (self.sources.find(name), self.searched.borrow().get(name)) {
            (Some(file), _) => Ok(self.sources.file(file).content().clone()),
            (None, Some(Some(found))) => Ok(found.content.clone()),
            _ => self.files.content(name).inspect(|content| self.full_of_nuls.note(name, content)),
        }
    }

    /// Was the file at `name` opened, and is it a script?
    pub(crate) fn is_script(&self, name: &str) -> bool {
        self.sources.find(name).is_some_and(|file| by_name::is_script(self.sources.file(file)))
    }

    /// The file as YAML.
    pub(crate) fn yaml(&self, file: FileId) -> Rc<YamlTree> {
        let source = self.sources.file(file);
        let parse = || Rc::new(yaml::parse(file, source.content(), source.may_have_directive()));
        Rc::clone(self.trees.borrow_mut().entry(file).or_insert_with(parse))
    }

    /// The text of a file, with blanks in place of a byte order mark, of its comments and of the messages that its scripts print.
    pub(crate) fn code(&self, file: FileId) -> Text {
        let source = self.sources.file(file);
        let blank = || {
            let place = Span::new(file, 0..source.bytes().len());
            let text = source.content().with_blank_mark();
            let text = comments::blank(source.name(), &text);
            let scripts = if has_any(text.as_bytes(), &without_comments::PROSE) {
                self.scripts_in(file)
            } else {
                Vec::new()
            };
            Text::literal(
                without_comments::without_prose(&text, file, &scripts),
                place,
                ValueEncoding::default(),
            )
        };
        self.codes.borrow_mut().entry(file).or_insert_with(blank).clone()
    }

    /// The same for the file at `name`, if it is there.
    pub(crate) fn code_at(&mut self, name: &str) -> Option<Text> {
        self.open(name).ok().map(|file| self.code(file))
    }

    /// The file itself if it is a script, or those inside it.
    fn scripts_in(&self, file: FileId) -> Vec<Arc<Script>> {
        let source = self.sources.file(file);
        let inside = match role_of(source.name()) {
            Some(Role::Script) => return vec![self.script(file)],
            Some(Role::Yaml) => return self.scripts_with(Role::Yaml, file, &without_comments::PROSE),
            _ if by_name::has_shebang(source.bytes()) => return vec![self.script(file)],
            _ if by_name::dockerfile_variant(path::file_name(source.name())).is_some() => {
                dockerfile::scripts(file, source.as_str())
            }
            _ => Vec::new(),
        };
        inside.into_iter().map(Arc::new).collect()
    }

    /// All commands of a file, in the groups in which they run.
    pub(crate) fn routines(&self, role: Role, file: FileId) -> Rc<[Routine]> {
        if let Some(known) = self.routines.borrow().get(&file) {
            return Rc::clone(known);
        }
        let sources = &self.sources;
        let found = match (role, CommandOrigin::of_file(sources.name(file))) {
            (Role::Yaml, _) => routines::in_yaml(sources, &self.yaml(file)),
            (Role::Script, CommandOrigin::Target) => {
                routines::targets(sources, file, &self.script(file), &self.code(file))
            }
            (Role::Script, CommandOrigin::Unit) => vec![routines::unit(sources, file, &self.script(file))],
            (Role::Script, _) => vec![routines::whole(sources, file, self.script(file))],
            _ => Vec::new(),
        };
        Rc::clone(self.routines.borrow_mut().entry(file).or_insert(found.into()))
    }

    /// The steps in a YAML file that have a `wanted` origin and one of these words. No others are parsed.
    pub(crate) fn steps_with(
        &self,
        file: FileId,
        words: &[&str],
        wanted: &dyn Fn(CommandOrigin) -> bool,
    ) -> Vec<(CommandOrigin, Arc<Script>)> {
        if !self.mentions(file, words) {
            return Vec::new();
        }
        let (mut found, mut seen) = (Vec::new(), HashSet::default());
        for shell in self.routines(Role::Yaml, file).iter().flat_map(|routine| &routine.shells) {
            for step in &shell.steps {
                if wanted(shell.origin) && seen.insert(Rc::as_ptr(step)) && step.mentions(words) {
                    found.push((shell.origin, Arc::clone(step.script())));
                }
            }
        }
        found
    }

    /// The same for any file and origin.
    pub(crate) fn scripts_with(&self, role: Role, file: FileId, words: &[&str]) -> Vec<Arc<Script>> {
        match role {
            Role::Script if self.mentions(file, words) => vec![self.script(file)],
            Role::Yaml => {
                self.steps_with(file, words, &|_| true).into_iter().map(|(_, script)| script).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Is one of these words in the [code](Reader::code) of a file? Only for a file whose purpose is known.
    pub(crate) fn says(&self, file: FileId, words: &[&str]) -> bool {
        words.iter().any(|word| self.mentions(file, &[word]) && self.code(file).as_str().contains(word))
    }

    /// Does a command of this script work with one of these words?
    pub(crate) fn script_mentions(&self, file: FileId, words: &[&str]) -> bool {
        self.mentions(file, words) && self.script(file).mentions_any(words)
    }

    /// The releases of Kafka that a file names outside of its comments.
    pub(crate) fn releases(&self, file: FileId) -> Vec<(Span, NamedReleases)> {
        let found = mention::releases(self.code(file).as_str());
        found.into_iter().map(|one| (Span::new(file, one.range), one.named)).collect()
    }

    /// The file as a shell script, a systemd unit or a makefile, without its messages.
    pub(crate) fn script(&self, file: FileId) -> Arc<Script> {
        let mut scripts = self.scripts.borrow_mut();
        let script = scripts.entry(file).or_insert_with(|| match self.whole_script(file) {
            whole if whole.has_messages() => Arc::new(Script::clone(&whole).without_messages()),
            whole => whole,
        });
        Arc::clone(script)
    }

    /// The same with its messages, for other programs.
    pub(crate) fn whole_script(&self, file: FileId) -> Arc<Script> {
        let parse = || Arc::new(script::parse_source(&self.sources, file, &self.drop_ins));
        Arc::clone(self.whole_scripts.borrow_mut().entry(file).or_insert_with(parse))
    }

    /// All of the file at `name`, if it is text.
    pub(crate) fn text(&mut self, name: &str) -> Option<Text> {
        let file = self.open(name).ok()?;
        let text = self.sources.file(file).as_str();
        (!text.contains('\0'))
            .then(|| Text::literal(text, Span::new(file, 0..text.len()), ValueEncoding::default()))
    }

    /// The property file at `name`, parsed.
    pub(crate) fn properties(&mut self, name: &str) -> Result<(FileId, Arc<Properties>), ReadError> {
        // The target of a link is not a second file.
        let target = self.files.target(name);
        let file = self.open(target.as_deref().unwrap_or(name))?;
        if self.sources.file(file).content().is_full_of_nuls() {
            return Err(ReadError::Other("it contains NUL bytes".to_owned()));
        }
        Ok((file, self.parse(file)))
    }

    pub(crate) fn parse(&mut self, file: FileId) -> Arc<Properties> {
        if let Some(known) = self.parsed.get(&file) {
            return Arc::clone(known);
        }
        let source = self.sources.file(file);
        let parsed = Arc::new(properties::parse_file(file, source.content()));
        if source.may_have_directive() {
            self.log.comments.extend(&parsed.comments);
        }
        self.parsed.insert(file, Arc::clone(&parsed));
        parsed
    }
}

/// Does the text contain any of these words? This quick look rules out most files.
pub(crate) fn has_any(text: &[u8], words: &[&str]) -> bool {
    words.iter().any(|word| memmem::find(text, word.as_bytes()).is_some())
}
