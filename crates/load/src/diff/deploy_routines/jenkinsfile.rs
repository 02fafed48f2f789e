//! Reads the `sh` steps of a Jenkinsfile as one routine, in the order of its text.
//!
//! This is no parser for Groovy. It only tells strings, comments and blocks apart, and treats each block that it does not know as a
//! condition.

use std::rc::Rc;

use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, RoutineStep, ShellSession};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::words::is_listed;

/// The blocks whose steps run in a normal build.
const UNCONDITIONAL: &str = "\
    always ansiColor catchError cleanup container dir environment finally lock node parallel pipeline post retry \
    script sshagent stage stages steps success timeout timestamps try withCredentials withDockerRegistry \
    withRegistry wrap";

/// Limits that keep the cost of a step constant.
const MOST_BLOCKS: usize = 32;
const MOST_VARIABLES: usize = 64;
const LONGEST_VALUE: usize = 256;

/// What applies to the steps in a block.
#[derive(Clone, Default)]
struct Block {
    /// Its first word, such as `stage`.
    keyword: String,
    /// The offset of its `{`.
    start: usize,
    folder: String,
    conditions: Vec<Rc<str>>,
    /// The variables with a literal value, each as a command `export NAME='value'`.
    exports: Vec<Rc<str>>,
    is_test: bool,
}

struct Scanner<'t> {
    text: Slice<'t>,
    /// The blocks around the current one, the innermost last.
    outer: Vec<Block>,
    block: Block,
    /// The code since the start of the current statement, without its strings.
    statement: String,
    /// The last string in the current statement.
    argument: &'t str,
    /// How many parentheses of the current statement are open.
    parentheses: usize,
    shells: Vec<ShellSession>,
    has_deploy_stage: bool,
}

pub(super) fn read(sources: &Sources, file: FileId) -> Routine {
    let text = script::text_of(file, sources.file(file).as_str());
    let mut scanner = Scanner {
        text: text.slice(),
        outer: Vec::new(),
        block: Block::default(),
        statement: String::new(),
        argument: "",
        parentheses: 0,
        shells: Vec::new(),
        has_deploy_stage: false,
    };
    let mut at = 0;
    while at < text.as_str().len() && scanner.outer.len() < MOST_BLOCKS {
        at += scanner.token(at);
    }
    let usual = if scanner.has_deploy_stage { RoutinePurpose::Deploy } else { RoutinePurpose::Unknown };
    Routine { shells: scanner.shells, ..Routine::new(sources, file, "", usual) }
}

impl<'t> Scanner<'t> {
    /// Reads the comment, string or character at the offset `at`, and returns its length.
    fn token(&mut self, at: usize) -> usize {
        let rest = self.text.as_str().get(at..).unwrap_or_default();
        if rest.starts_with("//") || rest.starts_with("#!") {
            return rest.find('\n').unwrap_or(rest.len());
        }
        if rest.starts_with("/*") {
            return rest.find("*/").map_or(rest.len(), |end| end + 2);
        }
        if let Some(quote) = ["'''", "\"\"\"", "'", "\""].into_iter().find(|quote| rest.starts_with(quote)) {
            let start = at + quote.len();
            let length = string_length(rest.get(quote.len()..).unwrap_or_default(), quote);
            self.string(self.text.range(start..start + length));
            return length + 2 * quote.len();
        }

        let sign = rest.chars().next().unwrap_or(' ');
        match sign {
            '{' => self.open_block(at),
            '}' => self.close_block(at),
            '\n' | ';' if self.parentheses == 0 && !self.is_continued(rest) => self.end_statement(),
            '(' => self.parentheses += 1,
            ')' => self.parentheses = self.parentheses.saturating_sub(1),
            _ => {}
        }
        if !matches!(sign, '{' | '}' | ';') && self.statement.len() < LONGEST_VALUE {
            self.statement.push(if sign.is_whitespace() || "()".contains(sign) { ' ' } else { sign });
        }
        sign.len_utf8()
    }

    /// Does the statement go on in the `rest` of the text, behind a comma or with a brace on a line of its own?
    fn is_continued(&self, rest: &str) -> bool {
        let next = rest.chars().take(LONGEST_VALUE).find(|sign| !sign.is_whitespace());
        next == Some('{') || self.statement.trim_end().ends_with(',')
    }

    fn end_statement(&mut self) {
        (self.statement, self.argument, self.parentheses) = (String::new(), "", 0);
    }

    fn string(&mut self, content: Slice<'t>) {
        self.argument = content.as_str();
        let statement = self.statement.clone();
        let words = Vec::from_iter(statement.split_whitespace());
        match words.as_slice() {
            ["sh"] | ["sh", .., "script:"] => self.add_step(content),
            [name, "="] | ["def", name, "="] => {
                self.set_variable(name.trim_start_matches("env."), content.as_str())
            }
            _ => {}
        }
        // The string counts as a word, so that `sh 'a' + 'b'` is not two steps.
        if self.statement.len() < LONGEST_VALUE {
            self.statement.push('\'');
        }
    }

    fn set_variable(&mut self, name: &str, value: &str) {
        let is_literal = !value.contains(['$', '\'', '\\']) && value.len() <= LONGEST_VALUE;
        let export =
            if is_literal { format!("export {name}='{value}'\n") } else { format!("export {name}=$_\n") };
        if self.block.exports.len() < MOST_VARIABLES {
            self.block.exports.push(export.into());
        }
    }

    fn add_step(&mut self, content: Slice<'_>) {
        let mut text = Text::at(content.span());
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
            steps: vec![RoutineStep::of_text(text)],
        });
    }

    fn open_block(&mut self, at: usize) {
        let keyword = self.statement.split_whitespace().next().unwrap_or_default();
        let keyword = keyword.rsplit('.').next().unwrap_or_default().to_owned();
        let mut block = Block { keyword, start: at, ..self.block.clone() };
        match block.keyword.as_str() {
            "dir" => {
                let written = self.argument.replace("${WORKSPACE}", ".").replace("${env.WORKSPACE}", ".");
                block.folder = path::join(
                    &block.folder,
                    &written.replace('$', &kraftlint_reading::text::HOLE.to_string()),
                );
            }
            "stage" => {
                block.is_test |= RoutinePurpose::of(self.argument) == Some(RoutinePurpose::Test);
                self.has_deploy_stage |= RoutinePurpose::of(self.argument) == Some(RoutinePurpose::Deploy);
            }
            "withEnv" if !contains_any(self.header(at), &["COMPOSE_", "DOCKER_"]) => {}
            known if is_listed(known, UNCONDITIONAL) => {}
            _ => block.conditions.push(at.to_string().into()),
        }
        self.outer.push(std::mem::replace(&mut self.block, block));
        self.end_statement();
    }

    /// The text before the `{` at this offset.
    fn header(&self, at: usize) -> &'t str {
        self.text.range(at.saturating_sub(LONGEST_VALUE)..at).as_str()
    }

    fn close_block(&mut self, at: usize) {
        let Some(outer) = self.outer.pop() else { return };
        let closed = std::mem::replace(&mut self.block, outer);
        // These two apply to the rest of the block around them. Stages with the same `when` run together.
        match closed.keyword.as_str() {
            "environment" => self.block.exports = closed.exports,
            "when" if self.block.conditions.len() < MOST_BLOCKS => {
                let condition: String =
                    self.text.range(closed.start..at).as_str().split_whitespace().collect();
                self.block.conditions.push(condition.into());
            }
            _ => {}
        }
        self.end_statement();
    }
}

/// The length of a string's content, which begins `text`. A string with a single quotation mark ends with its line at the latest.
fn string_length(text: &str, quote: &str) -> usize {
    let mut signs = text.char_indices();
    while let Some((at, sign)) = signs.next() {
        if text.get(at..).is_some_and(|rest| rest.starts_with(quote)) || sign == '\n' && quote.len() == 1 {
            return at;
        }
        if sign == '\\' {
            signs.next();
        }
    }
    text.len()
}

/// Adds a string as the shell gets it: Groovy removes the backslash before `$`, a quotation mark or another backslash.
fn push_unescaped(text: &mut Text, content: Slice<'_>) {
    let (mut signs, mut start) = (content.as_str().char_indices(), 0);
    while let Some((at, sign)) = signs.next() {
        if sign == '\\' && signs.next().is_some_and(|(_, next)| "$'\"\\".contains(next)) {
            text.push(content.range(start..at));
            start = at + 1;
        }
    }
    text.push(content.range(start..content.as_str().len()));
}
