//! Reads the `sh` steps of a Jenkinsfile as one routine, in the order of its text.
//!
//! This is not a parser for Groovy. It only tells strings, comments and blocks apart, and treats each block that it does not know as a
//! condition.

use std::rc::Rc;

use crate::shared::prelude::*;
use crate::shared::shell::routines::{
    Routine, RoutinePurpose, RoutineStep, ShellSession, is_deployment_name,
};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::HOLE;

/// The blocks whose steps run in a normal build.
const UNCONDITIONAL_BLOCKS: [&str; 27] = [
    "always",
    "ansiColor",
    "catchError",
    "cleanup",
    "container",
    "dir",
    "environment",
    "finally",
    "lock",
    "node",
    "parallel",
    "pipeline",
    "post",
    "retry",
    "script",
    "sshagent",
    "stage",
    "stages",
    "steps",
    "success",
    "timeout",
    "timestamps",
    "try",
    "withCredentials",
    "withDockerRegistry",
    "withRegistry",
    "wrap",
];

/// The delimiters of Groovy strings, the longest first.
const QUOTES: [&str; 4] = ["'''", "\"\"\"", "'", "\""];

// These limits keep the cost of a step constant.

/// The most blocks or conditions around a step. Reading stops at a block that is nested this deeply.
const MAX_NESTING: usize = 32;
/// The most variables that a step inherits.
const MAX_VARIABLES: usize = 64;
/// The longest statement, value or lookahead that is examined.
const MAX_TEXT_LENGTH: usize = 256;

/// A block in braces, with the settings that apply to the steps in it.
#[derive(Clone, Default)]
struct Block {
    /// The first word of the block, such as `stage`.
    keyword: String,
    /// The offset of the block's `{`.
    start: usize,
    /// The working directory, as set by the `dir` blocks around the steps.
    folder: String,
    conditions: Vec<Rc<str>>,
    /// The variables, each as a command `export NAME='value'`.
    exports: Vec<Rc<str>>,
    /// Whether the block is in a stage that is named like a test.
    is_test: bool,
}

/// The state of the scan through a Jenkinsfile.
struct Scanner<'t> {
    text: Slice<'t>,
    /// The blocks around the current one, the innermost last.
    outer_blocks: Vec<Block>,
    block: Block,
    /// The code since the start of the current statement, without its strings.
    statement: String,
    /// The last string in the current statement.
    last_string: &'t str,
    /// How many parentheses of the current statement are open.
    open_parentheses: usize,
    shells: Vec<ShellSession>,
    has_deploy_stage: bool,
}

/// Returns the routine of a Jenkinsfile, with a shell session for each `sh` step. A stage named like a deploy suggests a deploy.
pub(super) fn read(sources: &Sources, file: FileId) -> Routine {
    let text = script::text_of(file, sources.file(file).as_str());
    let mut scanner = Scanner {
        text: text.slice(),
        outer_blocks: Vec::new(),
        block: Block::default(),
        statement: String::new(),
        last_string: "",
        open_parentheses: 0,
        shells: Vec::new(),
        has_deploy_stage: false,
    };

    let mut offset = 0;
    while offset < text.as_str().len() && scanner.outer_blocks.len() < MAX_NESTING {
        offset += scanner.read_token(offset);
    }

    let default_purpose =
        if scanner.has_deploy_stage { RoutinePurpose::Deploy } else { RoutinePurpose::Unknown };
    Routine { shells: scanner.shells, ..Routine::new(sources, file, "", default_purpose) }
}

impl<'t> Scanner<'t> {
    /// Reads the comment, string or character at `offset`, and returns its length.
    fn read_token(&mut self, offset: usize) -> usize {
        let rest = self.text.as_str().get(offset..).unwrap_or_default();
        if rest.starts_with("//") || rest.starts_with("#!") {
            return rest.find('\n').unwrap_or(rest.len());
        }
        if rest.starts_with("/*") {
            return rest.find("*/").map_or(rest.len(), |end| end + "*/".len());
        }
        if let Some(quote) = QUOTES.into_iter().find(|quote| rest.starts_with(quote)) {
            let start = offset + quote.len();
            let length = string_length(rest.get(quote.len()..).unwrap_or_default(), quote);
            self.read_string(self.text.range(start..start + length));
            return length + 2 * quote.len();
        }

        let character = rest.chars().next().unwrap_or(' ');
        match character {
            '{' => self.open_block(offset),
            '}' => self.close_block(offset),
            '\n' | ';' if self.open_parentheses == 0 && !self.statement_continues(rest) => {
                self.end_statement()
            }
            '(' => self.open_parentheses += 1,
            ')' => self.open_parentheses = self.open_parentheses.saturating_sub(1),
            _ => {}
        }
        if !matches!(character, '{' | '}' | ';') {
            let separates_words = character.is_whitespace() || matches!(character, '(' | ')');
            self.push_to_statement(if separates_words { ' ' } else { character });
        }
        character.len_utf8()
    }

    /// Returns `true` if the statement continues in the `rest` of the text, after a comma or with a brace on a line of its own.
    fn statement_continues(&self, rest: &str) -> bool {
        let next_character = rest.chars().take(MAX_TEXT_LENGTH).find(|c| !c.is_whitespace());
        next_character == Some('{') || self.statement.trim_end().ends_with(',')
    }

    fn end_statement(&mut self) {
        self.statement = String::new();
        self.last_string = "";
        self.open_parentheses = 0;
    }

    /// Handles a string literal, which may be the script of an `sh` step or the value of a variable.
    fn read_string(&mut self, content: Slice<'t>) {
        self.last_string = content.as_str();
        let statement = self.statement.clone();
        match Vec::from_iter(statement.split_whitespace()).as_slice() {
            ["sh"] | ["sh", .., "script:"] => self.add_shell_step(content),
            [name, "="] | ["def", name, "="] => {
                self.set_variable(name.trim_start_matches("env."), content.as_str());
            }
            _ => {}
        }
        // The string counts as a word, so that `sh 'a' + 'b'` is not two steps.
        self.push_to_statement('\'');
    }

    fn push_to_statement(&mut self, character: char) {
        if self.statement.len() < MAX_TEXT_LENGTH {
            self.statement.push(character);
        }
    }

    /// Exports a variable to the later steps of the block. A value that is not a literal becomes `$_`, which is unknown.
    fn set_variable(&mut self, name: &str, value: &str) {
        if self.block.exports.len() >= MAX_VARIABLES {
            return;
        }
        let is_literal = !value.contains(['$', '\'', '\\']) && value.len() <= MAX_TEXT_LENGTH;
        let export =
            if is_literal { format!("export {name}='{value}'\n") } else { format!("export {name}=$_\n") };
        self.block.exports.push(export.into());
    }

    fn add_shell_step(&mut self, content: Slice<'_>) {
        let mut text = Text::empty_at(content.span());
        for export in &self.block.exports {
            text.push_decoded(export, content.range(0..0).span());
        }
        push_unescaped(&mut text, content);
        self.shells.push(ShellSession {
            origin: CommandOrigin::Job,
            folder: self.block.folder.clone(),
            conditions: self.block.conditions.clone(),
            is_remote: false,
            is_test: self.block.is_test,
            steps: vec![RoutineStep::from_text(text)],
        });
    }

    /// Enters the block whose `{` is at `offset`, and ends the statement.
    ///
    /// `dir` changes the folder, `stage` may mark a test or a deploy, and an unknown block adds a condition.
    fn open_block(&mut self, offset: usize) {
        // The keyword of `docker.withRegistry(…) {` is `withRegistry`.
        let first_word = self.statement.split_whitespace().next().unwrap_or_default();
        let keyword = first_word.rsplit('.').next().unwrap_or_default().to_owned();

        let mut block = Block { keyword, start: offset, ..self.block.clone() };
        match block.keyword.as_str() {
            "dir" => {
                let folder = self.last_string.replace("${WORKSPACE}", ".").replace("${env.WORKSPACE}", ".");
                block.folder = path::join(&block.folder, &folder.replace('$', &HOLE.to_string()));
            }
            "stage" => {
                let purpose = RoutinePurpose::from_name(self.last_string);
                block.is_test |=
                    purpose == Some(RoutinePurpose::Test) && !is_deployment_name(self.last_string);
                self.has_deploy_stage |= purpose == Some(RoutinePurpose::Deploy);
            }
            // `withEnv(['COMPOSE_PROJECT_NAME=ci'])` may select other containers, so such a block counts as a condition.
            "withEnv" if !contains_any(self.text_before(offset), &["COMPOSE_", "DOCKER_"]) => {}
            keyword if UNCONDITIONAL_BLOCKS.contains(&keyword) => {}
            // The offset makes the condition of each unknown block unique.
            _ => block.conditions.push(offset.to_string().into()),
        }

        self.outer_blocks.push(std::mem::replace(&mut self.block, block));
        self.end_statement();
    }

    /// Returns up to [`MAX_TEXT_LENGTH`] bytes before `offset`.
    fn text_before(&self, offset: usize) -> &'t str {
        self.text.range(offset.saturating_sub(MAX_TEXT_LENGTH)..offset).as_str()
    }

    /// Leaves the block whose `}` is at `offset`, and ends the statement.
    fn close_block(&mut self, offset: usize) {
        let Some(outer) = self.outer_blocks.pop() else { return };
        let closed = std::mem::replace(&mut self.block, outer);

        // `environment` and `when` apply to the rest of the block around them.
        match closed.keyword.as_str() {
            "environment" => self.block.exports = closed.exports,
            "when" if self.block.conditions.len() < MAX_NESTING => {
                // The text is the condition, so that stages with the same `when` run together.
                let condition: String =
                    self.text.range(closed.start..offset).as_str().split_whitespace().collect();
                self.block.conditions.push(condition.into());
            }
            _ => {}
        }
        self.end_statement();
    }
}

/// Returns the length of the string content at the start of `text`, up to the closing `quote`.
///
/// Only a string in triple quotes can continue past the end of its line.
fn string_length(text: &str, quote: &str) -> usize {
    let is_single_line = quote.len() == 1;
    let mut characters = text.char_indices();
    while let Some((offset, character)) = characters.next() {
        let is_closing_quote = text.get(offset..).is_some_and(|rest| rest.starts_with(quote));
        if is_closing_quote || (is_single_line && character == '\n') {
            return offset;
        }
        if character == '\\' {
            characters.next();
        }
    }
    text.len()
}

/// Appends a string as the shell gets it: Groovy removes the backslash before `$`, a quotation mark or another backslash.
fn push_unescaped(text: &mut Text, content: Slice<'_>) {
    let mut characters = content.as_str().char_indices();
    let mut start = 0;
    while let Some((offset, character)) = characters.next() {
        if character == '\\' && characters.next().is_some_and(|(_, escaped)| "$'\"\\".contains(escaped)) {
            text.push(content.range(start..offset));
            start = offset + 1;
        }
    }
    text.push(content.range(start..content.as_str().len()));
}
