//! Opens and parses each file once, and holds the state that all phases of loading share.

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

/// Gives cached access to the files of a run, and holds the user's options and what loading has learned about the files.
pub(crate) struct Reader<'a> {
    pub(crate) files: &'a dyn Files,
    pub(crate) options: LoadOptions<'a>,
    pub(crate) names: NodeNamer<'a>,
    /// The files that were opened so far.
    pub(crate) sources: Sources,
    pub(crate) log: LoadLog,
    property_files: HashMap<FileId, Arc<Properties>>,
    yaml_trees: RefCell<HashMap<FileId, Rc<YamlTree>>>,
    /// The filters that let [`Reader::mentions`] rule out most words without a search.
    trigrams: RefCell<HashMap<FileId, TrigramFilter>>,
    /// The results of [`Reader::code`].
    code_texts: RefCell<HashMap<FileId, Text>>,
    scripts: RefCell<HashMap<FileId, Arc<Script>>>,
    scripts_with_messages: RefCell<HashMap<FileId, Arc<Script>>>,
    pub(crate) assumed: AssumedFiles,
    routines: RefCell<HashMap<FileId, Rc<[Routine]>>>,
    /// The routines that may lead to Compose, with their calls of it.
    pub(crate) calls: Rc<[RoutineCalls]>,
    /// The scripts that run inside a container.
    pub(crate) scripts_in_containers: HashSet<FileId>,
    /// The shell files that were read as the env file of a host.
    pub(crate) sourced_env_files: HashSet<FileId>,
    /// The drop-in files of each systemd unit. Every rendered unit has an entry, because its name may not show that it is a unit.
    pub(crate) drop_ins: DropIns,
    /// The systemd units that were rendered for a host and start a node there.
    pub(crate) rendered_units: Vec<FileId>,
    /// The client configurations and scripts that were rendered for a host, until they are read.
    pub(crate) rendered: RenderedFiles,
    /// What Ansible delivers to each host, by the host's folder. Only filled when loading for a plan.
    pub(crate) deliveries: HashMap<String, Vec<AnsibleDelivery>>,
    /// The source code files that were searched, by path. The value is `None` if a file has nothing of interest.
    pub(crate) searched_sources: RefCell<HashMap<String, Option<SearchedSource>>>,
    pub(crate) full_of_nuls: FullOfNuls,
}

/// A source code file that may be relevant.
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
            property_files: HashMap::default(),
            yaml_trees: RefCell::default(),
            trigrams: RefCell::default(),
            code_texts: RefCell::default(),
            scripts: RefCell::default(),
            scripts_with_messages: RefCell::default(),
            assumed: AssumedFiles::default(),
            routines: RefCell::default(),
            calls: Rc::new([]),
            scripts_in_containers: HashSet::default(),
            sourced_env_files: HashSet::default(),
            drop_ins: DropIns::default(),
            rendered_units: Vec::new(),
            rendered: RenderedFiles::default(),
            deliveries: HashMap::default(),
            searched_sources: RefCell::default(),
            full_of_nuls: FullOfNuls::default(),
        }
    }

    /// Returns the options that apply to a file.
    pub(crate) fn options_of_file(&self, file: FileId) -> FolderOptions<'a> {
        self.options.for_homes(config_scope::of_file(&self.sources, file))
    }

    pub(crate) fn options_of_node(&self, node: &Node) -> FolderOptions<'a> {
        self.options.for_homes(config_scope::of_node(&self.sources, node))
    }

    pub(crate) fn options_of_process(&self, process: &Process) -> FolderOptions<'a> {
        self.options.for_homes(config_scope::of_process(&self.sources, process))
    }

    /// Returns `true` if a file contains any of the `words`, even in a comment. This only tells whether the file is worth parsing.
    pub(crate) fn mentions(&self, file: FileId, words: &[&str]) -> bool {
        // Each file is searched for dozens of words, so building a filter pays off.
        let text = self.sources.file(file).bytes();
        let mut filters = self.trigrams.borrow_mut();
        let trigrams = filters.entry(file).or_insert_with(|| TrigramFilter::new(text));
        words.iter().any(|word| trigrams.may_contain(word) && contains_any_word(text, &[word]))
    }

    /// Returns `true` if a file looks like a Kubernetes manifest or a GitHub workflow.
    ///
    /// Most YAML files are one of these, and so have neither application settings nor chart values at their top level.
    pub(crate) fn is_manifest_or_workflow(&self, file: FileId) -> bool {
        let has_all = |keys: [&str; 2]| keys.iter().all(|key| self.mentions(file, &[key]));
        has_all(["\njobs:", "\non:"]) || has_all(["\nkind:", "\nmetadata:"])
    }

    /// Adds the file `name` to the sources, unless it is there already.
    pub(crate) fn open(&mut self, name: &str) -> Result<FileId, ReadError> {
        match self.sources.find(name) {
            Some(file) => Ok(file),
            None => Ok(self.sources.share(name, self.content(name)?)),
        }
    }

    /// Returns the content of a file without adding it to the sources. A newly read file is recorded if it is full of NUL bytes.
    pub(crate) fn content(&self, name: &str) -> Result<FileContent, ReadError> {
        match (self.sources.find(name), self.searched_sources.borrow().get(name)) {
            (Some(file), _) => Ok(self.sources.file(file).content().clone()),
            (None, Some(Some(source))) => Ok(source.content.clone()),
            _ => self
                .files
                .content(name)
                .inspect(|content| self.full_of_nuls.record_if_affected(name, content)),
        }
    }

    /// Returns `true` if the file `name` has been opened and is a script.
    pub(crate) fn is_script(&self, name: &str) -> bool {
        self.sources.find(name).is_some_and(|file| by_name::is_read_as_script(self.sources.file(file)))
    }

    /// Returns the file parsed as YAML.
    pub(crate) fn yaml(&self, file: FileId) -> Rc<YamlTree> {
        let source = self.sources.file(file);
        let parse = || Rc::new(yaml::parse(file, source.content(), source.may_have_directive()));
        Rc::clone(self.yaml_trees.borrow_mut().entry(file).or_insert_with(parse))
    }

    /// Returns the text of a file, with spaces in place of its byte order mark, its comments and the messages that its scripts print.
    pub(crate) fn code(&self, file: FileId) -> Text {
        self.code_texts
            .borrow_mut()
            .entry(file)
            .or_insert_with(|| self.blank_comments_and_messages(file))
            .clone()
    }

    fn blank_comments_and_messages(&self, file: FileId) -> Text {
        let source = self.sources.file(file);
        let text = source.content().with_blanked_byte_order_mark();
        let text = comments::blank_comments(source.name(), &text);

        let may_have_prose = contains_any_word(text.as_bytes(), &without_comments::PROSE_MARKERS);
        let scripts = if may_have_prose { self.scripts_in(file) } else { Vec::new() };
        let code = without_comments::blank_comments_and_messages(&text, file, &scripts);
        Text::literal(code, Span::new(file, 0..source.bytes().len()), ValueEncoding::default())
    }

    /// Opens the file `name` and returns its [code](Reader::code), or `None` if it cannot be read.
    pub(crate) fn code_at(&mut self, name: &str) -> Option<Text> {
        self.open(name).ok().map(|file| self.code(file))
    }

    /// Returns the file itself if it is a script, or else the embedded scripts that may have comments or messages.
    fn scripts_in(&self, file: FileId) -> Vec<Arc<Script>> {
        let source = self.sources.file(file);
        match role_of(source.name()) {
            Some(Role::Script) => vec![self.script(file)],
            Some(Role::Yaml) => self.scripts_mentioning(Role::Yaml, file, &without_comments::PROSE_MARKERS),
            _ if by_name::has_shell_shebang(source.bytes()) => vec![self.script(file)],
            _ if by_name::dockerfile_variant(path::file_name(source.name())).is_some() => {
                dockerfile::scripts(file, source.as_str()).into_iter().map(Arc::new).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the commands of a file, grouped into the scripts, units, make targets or jobs that run them.
    pub(crate) fn routines(&self, role: Role, file: FileId) -> Rc<[Routine]> {
        if let Some(cached) = self.routines.borrow().get(&file) {
            return Rc::clone(cached);
        }
        let sources = &self.sources;
        let parsed = match (role, CommandOrigin::of_file(sources.name(file))) {
            (Role::Yaml, _) => routines::from_yaml_documents(sources, &self.yaml(file)),
            (Role::Script, CommandOrigin::Target) => {
                routines::from_make_targets(sources, file, &self.script(file), &self.code(file))
            }
            (Role::Script, CommandOrigin::Unit) => {
                vec![routines::from_systemd_unit(sources, file, &self.script(file))]
            }
            (Role::Script, _) => vec![routines::from_shell_script(sources, file, self.script(file))],
            _ => Vec::new(),
        };
        Rc::clone(self.routines.borrow_mut().entry(file).or_insert(parsed.into()))
    }

    /// Returns the steps in a YAML file that mention any of the `words` and have a wanted origin. Other steps are not parsed.
    pub(crate) fn steps_mentioning(
        &self,
        file: FileId,
        words: &[&str],
        is_wanted: &dyn Fn(CommandOrigin) -> bool,
    ) -> Vec<(CommandOrigin, Arc<Script>)> {
        if !self.mentions(file, words) {
            return Vec::new();
        }

        let mut steps = Vec::new();
        // Several routines may share a step.
        let mut visited = HashSet::default();
        for shell in self.routines(Role::Yaml, file).iter().flat_map(|routine| &routine.shells) {
            for step in &shell.steps {
                if is_wanted(shell.origin) && visited.insert(Rc::as_ptr(step)) && step.mentions(words) {
                    steps.push((shell.origin, Arc::clone(step.script())));
                }
            }
        }
        steps
    }

    /// Returns the scripts that mention any of the `words`: the file itself if it is a script, or the steps of a YAML file.
    pub(crate) fn scripts_mentioning(&self, role: Role, file: FileId, words: &[&str]) -> Vec<Arc<Script>> {
        match role {
            Role::Script if self.mentions(file, words) => vec![self.script(file)],
            Role::Yaml => {
                self.steps_mentioning(file, words, &|_| true).into_iter().map(|(_, script)| script).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns `true` if any of the `words` is in the [code](Reader::code) of a file. Use this only for files whose purpose is known.
    pub(crate) fn code_contains(&self, file: FileId, words: &[&str]) -> bool {
        words.iter().any(|word| self.mentions(file, &[word]) && self.code(file).as_str().contains(word))
    }

    /// Returns `true` if a command in the script `file` mentions any of the `words`.
    pub(crate) fn script_mentions(&self, file: FileId, words: &[&str]) -> bool {
        self.mentions(file, words) && self.script(file).mentions_any(words)
    }

    /// Returns the Kafka releases that a file mentions outside comments, with their locations.
    pub(crate) fn mentioned_releases(&self, file: FileId) -> Vec<(Span, NamedReleases)> {
        let mentions = mention::find_releases(self.code(file).as_str());
        mentions.into_iter().map(|mention| (Span::new(file, mention.range), mention.named)).collect()
    }

    /// Returns the file parsed as a shell script, systemd unit or makefile, without the messages that it prints.
    pub(crate) fn script(&self, file: FileId) -> Arc<Script> {
        let mut scripts = self.scripts.borrow_mut();
        let script = scripts.entry(file).or_insert_with(|| match self.script_with_messages(file) {
            script if script.has_messages() => Arc::new(Script::clone(&script).without_messages()),
            script => script,
        });
        Arc::clone(script)
    }

    /// Like [`Reader::script`], but keeps the printed messages.
    pub(crate) fn script_with_messages(&self, file: FileId) -> Arc<Script> {
        let parse = || Arc::new(script::parse_source(&self.sources, file, &self.drop_ins));
        Arc::clone(self.scripts_with_messages.borrow_mut().entry(file).or_insert_with(parse))
    }

    /// Opens the file `name` and returns its whole text, or `None` if it cannot be read or contains a NUL byte.
    pub(crate) fn read_text(&mut self, name: &str) -> Option<Text> {
        let file = self.open(name).ok()?;
        let text = self.sources.file(file).as_str();
        if text.contains('\0') {
            return None;
        }
        Some(Text::literal(text, Span::new(file, 0..text.len()), ValueEncoding::default()))
    }

    /// Opens and parses the property file `name`. Fails if it cannot be read or is full of NUL bytes.
    pub(crate) fn open_properties(&mut self, name: &str) -> Result<(FileId, Arc<Properties>), ReadError> {
        // A symbolic link is opened under the name of its target, so that both count as one file.
        let target = self.files.target(name);
        let file = self.open(target.as_deref().unwrap_or(name))?;
        if self.sources.file(file).content().looks_like_unmarked_utf16() {
            return Err(ReadError::Other("it contains NUL bytes".to_owned()));
        }
        Ok((file, self.parse_properties(file)))
    }

    /// Returns the file parsed as a property file. The first call logs its comments if they may contain directives.
    pub(crate) fn parse_properties(&mut self, file: FileId) -> Arc<Properties> {
        if let Some(cached) = self.property_files.get(&file) {
            return Arc::clone(cached);
        }
        let source = self.sources.file(file);
        let parsed = Arc::new(properties::parse_file(file, source.content()));
        if source.may_have_directive() {
            self.log.comments.extend(&parsed.comments);
        }
        self.property_files.insert(file, Arc::clone(&parsed));
        parsed
    }
}

/// Returns `true` if `text` contains any of the `words`.
pub(crate) fn contains_any_word(text: &[u8], words: &[&str]) -> bool {
    words.iter().any(|word| memmem::find(text, word.as_bytes()).is_some())
}
