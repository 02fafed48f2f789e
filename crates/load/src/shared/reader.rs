//! Reads files for this module, each of them once, and records how they were used.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use super::commands::ScriptFile;
use crate::options::Options;
use knowledge::image::Family;
use knowledge::kafka::version::VersionSet;
use knowledge::script::DropIns;
use memchr::memmem;
use model::file_note::FileNote;
use model::{Model, Unread};
use reading::comments;
use reading::compose::Problem;
use reading::hash::{HashMap, HashSet};
use reading::properties::{self, Properties};
use reading::source::{Content, FileId, Files, ReadError, Sources, Span, path};
use reading::text::{Encoding, Text};
use reading::yaml::{self, Tree};

/// Reads files, each of them once.
pub(crate) struct Reader<'a> {
    pub(crate) files: &'a dyn Files,
    pub(crate) sources: Sources,
    parsed: HashMap<FileId, Arc<Properties>>,
    /// Several modules look for different things in one file.
    trees: RefCell<HashMap<FileId, Rc<Tree>>>,
    /// The same for the files without their comments.
    codes: RefCell<HashMap<FileId, Text>>,
    /// Property files that a container mounts, which are not separate nodes.
    pub(crate) mounted: HashSet<FileId>,
    /// Scripts that a container runs.
    pub(crate) in_containers: HashSet<FileId>,
    pub(crate) drop_ins: DropIns,
    pub(crate) kafka_version: Option<VersionSet>,
    /// `[images]`.
    pub(crate) images: &'a [(String, Family)],
    pub(crate) problems: Vec<Problem>,
    /// What a reader had to leave out.
    pub(crate) unread: Vec<Unread>,
    /// The source files that were searched, and whether each speaks of Kafka.
    pub(crate) searched: HashMap<String, bool>,
    /// Comments in property files with instructions for kraftlint.
    pub(crate) comments: Vec<Span>,
    /// Format commands of containers that do not run a server themselves.
    pub(crate) formats: Vec<ScriptFile>,
    /// The `server.properties` of the container that is being read, if it is a part of another file.
    pub(crate) inline: Option<Properties>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(files: &'a dyn Files, options: &'a Options<'_>) -> Reader<'a> {
        Reader {
            files,
            sources: Sources::default(),
            parsed: HashMap::default(),
            trees: RefCell::default(),
            codes: RefCell::default(),
            mounted: HashSet::default(),
            in_containers: HashSet::default(),
            drop_ins: DropIns::default(),
            kafka_version: options.kafka_version,
            images: options.images,
            problems: Vec::new(),
            unread: Vec::new(),
            searched: HashMap::default(),
            comments: Vec::new(),
            formats: Vec::new(),
            inline: None,
        }
    }

    /// Does the text of a file contain any of these words? Comments count, so this only tells whether a file is worth parsing.
    pub(crate) fn mentions(&self, file: FileId, words: &[&str]) -> bool {
        match self.sources.file(file).content() {
            Content::Text(text) | Content::Utf16(text, _) => words.iter().any(|word| text.contains(word)),
            Content::Bytes(bytes) => words.iter().any(|word| memmem::find(bytes, word.as_bytes()).is_some()),
        }
    }

    pub(crate) fn open(&mut self, name: &str) -> Result<FileId, ReadError> {
        match self.sources.find(name) {
            Some(file) => Ok(file),
            None => Ok(self.sources.add(name, self.files.read(name)?)),
        }
    }

    /// The file as YAML.
    pub(crate) fn yaml(&self, file: FileId) -> Rc<Tree> {
        let source = self.sources.file(file);
        let parse = || {
            let content = match source.content() {
                // kubectl replaces bytes that are not UTF-8. One character for each byte keeps the spans right.
                Content::Bytes(bytes) if self.mentions(file, &["apiVersion"]) => bytes
                    .iter()
                    .map(|byte| if byte.is_ascii() { *byte } else { b'_' })
                    .collect::<Vec<_>>()
                    .into(),
                content => content.clone(),
            };
            Rc::new(yaml::parse(file, &content, source.may_address_us()))
        };
        Rc::clone(self.trees.borrow_mut().entry(file).or_insert_with(parse))
    }

    /// The text of a file, with blanks in place of its comments. Empty if it is not text.
    pub(crate) fn code(&self, file: FileId) -> Text {
        let source = self.sources.file(file);
        let blank = || {
            let text = std::str::from_utf8(source.bytes()).unwrap_or_default();
            let place = Span::new(file, 0..text.len());
            Text::literal(comments::blank(source.name(), text), place, Encoding::default())
        };
        self.codes.borrow_mut().entry(file).or_insert_with(blank).clone()
    }

    /// Does a file contain any of these words outside of its comments?
    pub(crate) fn says(&self, file: FileId, words: &[&str]) -> bool {
        words.iter().any(|word| self.mentions(file, &[word]) && self.code(file).as_str().contains(word))
    }

    /// All of the file at `name`, if it is text.
    pub(crate) fn text(&mut self, name: &str) -> Option<Text> {
        let file = self.open(name).ok()?;
        let content = std::str::from_utf8(self.sources.file(file).bytes()).ok()?;
        Some(Text::literal(content, Span::new(file, 0..content.len()), Encoding::default()))
    }

    /// The property file at `name`, parsed; it counts as mounted afterwards.
    pub(crate) fn properties(&mut self, name: &str) -> Result<(FileId, Arc<Properties>), ReadError> {
        // The target of a link is not a second file.
        let target = self.files.target(name);
        let file = self.open(target.as_deref().unwrap_or(name))?;
        self.mounted.insert(file);
        Ok((file, self.parse(file)))
    }

    /// The same, but without counting it as mounted.
    pub(crate) fn peek(&mut self, name: &str) -> Option<Arc<Properties>> {
        let file = self.open(name).ok()?;
        Some(self.parse(file))
    }

    pub(crate) fn parse(&mut self, file: FileId) -> Arc<Properties> {
        if let Some(known) = self.parsed.get(&file) {
            return Arc::clone(known);
        }
        let source = self.sources.file(file);
        let parsed = Arc::new(properties::parse_file(file, source.content()));
        if source.may_address_us() {
            self.comments.extend(&parsed.comments);
        }
        self.parsed.insert(file, Arc::clone(&parsed));
        parsed
    }
}

/// How each file was used; a later note replaces an earlier one.
#[derive(Default)]
pub(crate) struct Notes(Vec<FileNote>);

impl Notes {
    pub(crate) fn add(&mut self, path: &str, used: bool, what: impl Into<String>) {
        self.0.push(FileNote { path: path.to_owned(), used, what: what.into() });
    }

    /// The notes, sorted by path.
    pub(crate) fn finish(mut self) -> Vec<FileNote> {
        self.0.reverse();
        self.0.sort_by(|a, b| a.path.cmp(&b.path));
        self.0.dedup_by(|later, first| later.path == first.path);
        self.0
    }
}

pub(crate) fn unreadable(reader: &mut Reader<'_>, notes: &mut Notes, name: String, reason: ReadError) {
    notes.add(&name, false, format!("not read: {reason}"));
    // A folder may have any name; if a file is expected there, whatever refers to it reports that.
    if reason == ReadError::Directory {
        return;
    }
    // A finding needs a file to point at, even if only the name is known.
    reader.sources.add(&name, Vec::new());
    reader.problems.push(Problem::Unreadable { asked: None, path: name, reason });
}

/// Names of nodes and clients: the path below the root that the user gave or, for several roots, below the
/// folder that contains them all.
pub(crate) struct Names {
    pub(crate) root: String,
}

impl Names {
    pub(crate) fn new(roots: &[String]) -> Names {
        let roots: Vec<String> = roots.iter().map(|r| path::normalise(r)).collect();
        Names { root: roots.iter().map(String::as_str).reduce(path::common).unwrap_or("").to_owned() }
    }

    /// The folder of the setup that a file is in, but none above the root.
    pub(crate) fn top<'n>(&'n self, model: &Model, file: &'n str) -> &'n str {
        std::cmp::max_by_key(model.setup(file), self.root.as_str(), |folder| folder.len())
    }

    /// The name of what a file configures: its path without the extension.
    pub(crate) fn of_file(&self, name: &str) -> String {
        let shown = self.below_root(name);
        let extensions = [".properties", ".yml", ".yaml"];
        extensions.iter().find_map(|e| shown.strip_suffix(e)).unwrap_or(shown).to_owned()
    }

    pub(crate) fn below_root<'n>(&self, name: &'n str) -> &'n str {
        if self.root == name {
            return path::file_name(name);
        }
        let rest = name.strip_prefix(self.root.as_str());
        rest.and_then(|rest| rest.strip_prefix('/')).filter(|_| !self.root.is_empty()).unwrap_or(name)
    }
}
