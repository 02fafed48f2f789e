//! Derives the rough structure of a file in any format from its indentation.
//!
//! A *statement* is a line with its continuation lines. A *heading* is the statement that opens a block or a `[section]`. A *part* is a
//! piece of the file that configures one program: a Compose service, a CI job, a YAML document or a command. Keys are normalized by
//! [`relaxed_name`], and offsets are in bytes.

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use super::clues::OwnerClues;
use super::constants::Constants;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::is_name_character;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// The most bytes of a statement that are used as context. Words that are further away say nothing about a name.
const MAX_CONTEXT_LENGTH: usize = 200;

/// The part for everything outside the other parts.
const COMMON_PART: usize = 0;

/// A block, as the index of its heading among the statements, or `None` for the top level.
type Block = Option<usize>;

struct Statement {
    range: Range<usize>,
    block: Block,
    /// The index of the statement's part in [`FileOutline::clues_by_part`].
    part: usize,
}

/// The headings of the blocks that are open at the current statement, from the outside in.
#[derive(Default)]
struct OpenBlocks(Vec<OpenBlock>);

struct OpenBlock {
    heading: usize,
    depth: usize,
}

impl OpenBlocks {
    /// Returns the block that contains the next statement, and opens a block below that statement.
    fn enter(&mut self, statement: usize, depth: usize) -> Block {
        self.0.truncate(self.0.partition_point(|block| block.depth < depth));
        let enclosing = self.0.last().map(|block| block.heading);
        self.0.push(OpenBlock { heading: statement, depth });
        enclosing
    }
}

/// The statements, blocks and parts of one file.
#[derive(Default)]
pub(super) struct FileOutline<'t> {
    code: &'t str,
    statements: Vec<Statement>,
    clues_by_part: Vec<Rc<OwnerClues>>,
    /// The key of each statement, with the block that it is in.
    keys: HashSet<(Block, String)>,
    /// The blocks that have a setting for a web server.
    web_server_blocks: HashSet<Block>,
    constants: OnceCell<Constants<'t>>,
}

impl<'t> FileOutline<'t> {
    pub(super) fn new(code: &'t Text) -> FileOutline<'t> {
        let mut outline = FileOutline { code: code.as_str(), ..FileOutline::default() };
        let mut clues_by_part = vec![OwnerClues::default()];
        let mut document_part = COMMON_PART;
        let mut open_blocks = OpenBlocks::default();

        for range in split_statements(code.as_str()) {
            let text = code.slice().range(range.clone());
            let block = open_blocks.enter(outline.statements.len(), depth(text.as_str()));
            let parent = block.and_then(|index| outline.statements.get(index));
            let heading = parent.map_or("", |parent| outline.context_text(parent.range.clone()));

            let mut part = parent.map_or(document_part, |parent| parent.part);
            if starts_part(text.as_str(), heading) {
                part = clues_by_part.len();
                clues_by_part.push(OwnerClues::default());
            }
            if text.as_str().starts_with("---") {
                document_part = part;
            }

            if let Some(clues) = clues_by_part.get_mut(part) {
                clues.add_statement(text, heading);
            }
            outline.push(Statement { range, block, part }, leading_key(text.as_str()));
        }
        outline.clues_by_part = clues_by_part.into_iter().map(Rc::new).collect();
        outline
    }

    fn push(&mut self, statement: Statement, key: String) {
        if is_web_server_key(&key) {
            self.web_server_blocks.insert(statement.block);
        }
        self.keys.insert((statement.block, key));
        self.statements.push(statement);
    }

    pub(super) fn constants(&self) -> &Constants<'t> {
        self.constants.get_or_init(|| Constants::parse(self.code))
    }

    fn statement_at(&self, offset: usize) -> Option<&Statement> {
        self.statements.get(self.statements.partition_point(|statement| statement.range.end <= offset))
    }

    fn block_at(&self, offset: usize) -> Block {
        self.statement_at(offset)?.block
    }

    /// Returns the text in `range`, cut to its last [`MAX_CONTEXT_LENGTH`] bytes.
    fn context_text(&self, range: Range<usize>) -> &'t str {
        let earliest = range.start.max(range.end.saturating_sub(MAX_CONTEXT_LENGTH));
        (earliest..range.end).find_map(|start| self.code.get(start..range.end)).unwrap_or_default()
    }

    /// Returns the text that precedes `offset` in its statement.
    pub(super) fn text_before(&self, offset: usize) -> &'t str {
        self.statement_at(offset).map_or("", |statement| self.context_text(statement.range.start..offset))
    }

    /// Returns the headings of the blocks around `offset`, from the inside out.
    pub(super) fn headings(&self, offset: usize) -> impl Iterator<Item = &'t str> {
        let ancestors =
            std::iter::successors(self.statement_at(offset), |inner| self.statements.get(inner.block?));
        ancestors.skip(1).map(|statement| self.context_text(statement.range.clone()))
    }

    /// Returns the joined keys of the blocks around `offset`, such as `outputkafka` below `output:` and `kafka:`.
    pub(super) fn key_prefix(&self, offset: usize) -> String {
        self.headings(offset).fold(String::new(), |inner, heading| leading_key(heading) + &inner)
    }

    /// Returns `true` if one of the `keys` is in the same block as `offset`, or earlier in the same statement.
    pub(super) fn has_sibling(&self, offset: usize, keys: &[&str]) -> bool {
        let block = self.block_at(offset);
        if keys.iter().any(|key| self.keys.contains(&(block, (*key).to_owned()))) {
            return true;
        }
        self.text_before(offset)
            .split([',', '{', '('])
            .any(|entry| keys.contains(&leading_key(entry).as_str()))
    }

    /// Returns `true` if the block around `offset` has a setting for a web server.
    pub(super) fn is_in_web_server_block(&self, offset: usize) -> bool {
        self.web_server_blocks.contains(&self.block_at(offset))
    }

    /// Returns the key of each statement, with its [`Self::key_prefix`].
    pub(super) fn full_keys(&self) -> HashSet<String> {
        let full_key = |statement: &Statement| {
            self.key_prefix(statement.range.start) + &leading_key(self.context_text(statement.range.clone()))
        };
        self.statements.iter().map(full_key).collect()
    }

    /// Returns the clues in the part that contains `offset`.
    pub(super) fn clues_at(&self, offset: usize) -> Rc<OwnerClues> {
        let clues = self.statement_at(offset).and_then(|statement| self.clues_by_part.get(statement.part));
        clues.cloned().unwrap_or_default()
    }

    /// Returns the clues that all parts share, such as the variables of a script.
    pub(super) fn common_clues(&self) -> Rc<OwnerClues> {
        self.clues_by_part.get(COMMON_PART).cloned().unwrap_or_default()
    }
}

/// Returns the range of each statement. A line continues the previous one after a `\`, or if it is the `value:` of a `name:`.
fn split_statements(code: &str) -> Vec<Range<usize>> {
    let mut statements: Vec<Range<usize>> = Vec::new();
    let (mut end, mut is_continued) = (0, false);
    for line in code.split_inclusive('\n') {
        end += line.len();
        // A brace on a line of its own leaves the heading above it open.
        if matches!(line.trim(), "" | "{") {
            continue;
        }
        match statements.last_mut() {
            Some(last) if is_continued || line.trim_start().starts_with("value:") => last.end = end,
            _ => statements.push(end - line.len()..end),
        }
        is_continued = line.trim_end().ends_with('\\');
    }
    statements
}

/// Returns how deeply a statement is nested. A `[section]` is outside all other lines, and a list item is inside its key.
fn depth(statement: &str) -> usize {
    let text = statement.trim_start();
    if statement.starts_with('[') && text.trim_end().ends_with(']') {
        return 0;
    }
    let indentation = statement.len() - text.len();
    1 + indentation + usize::from(text.starts_with("- "))
}

/// Returns `true` if the statement starts a YAML document, a service, a job or a command of a console client.
fn starts_part(statement: &str, heading: &str) -> bool {
    const CONSOLE_CLIENTS: [&str; 4] =
        ["console-producer", "producer-perf-test", "console-consumer", "kcat "];
    let is_command = contains_any(statement, &CONSOLE_CLIENTS) && statement.contains(" -");
    // The lines below `command: >` or `command:` belong to the enclosing service.
    let is_yaml_value = heading.contains(": >") || heading.trim_end().ends_with(':');

    statement.starts_with("---")
        || starts_with_any(heading, &["services:", "jobs:"])
        || (is_command && !is_yaml_value)
}

/// Returns `true` for a key such as `serverport` or `corsorigins`, but not for `httpproxy`.
fn is_web_server_key(key: &str) -> bool {
    const PREFIXES: [&str; 8] =
        ["http", "cors", "allowedorigins", "allowedhosts", "ratelimit", "listenaddr", "grpc", "jwt"];
    // The key is `port` itself, or a key such as `serverport`.
    let is_port = matches!(key.strip_suffix("port"), Some("" | "api" | "app" | "listen" | "server" | "web"));
    is_port || (starts_with_any(key, &PREFIXES) && !key.ends_with("proxy"))
}

/// Returns the first name in a statement, such as `lingerms` for `- "linger.ms": 5`.
fn leading_key(statement: &str) -> String {
    let start = statement.trim_start_matches(|c: char| !c.is_alphanumeric());
    relaxed_name(start.split(|c| !is_name_character(c)).next().unwrap_or_default())
}
