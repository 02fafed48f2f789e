//! The text of a closing, laid out for a screen.

use super::super::full::NARROWEST;
use super::super::wrap::{width, wrap};
use super::super::{Options, RESET};

/// The lines so far.
pub(super) struct Lines {
    text: String,
    width: usize,
    color: bool,
}

impl Lines {
    pub(super) fn new(options: &Options) -> Lines {
        Lines { text: String::new(), width: options.width.max(NARROWEST), color: options.color }
    }

    pub(super) fn gap(&mut self) {
        self.text.push('\n');
    }

    pub(super) fn line(&mut self, text: &str) {
        self.indented(0, text);
    }

    /// A line that belongs to the one above.
    pub(super) fn detail(&mut self, text: &str) {
        self.indented(2, text);
    }

    /// What does not fit goes on further to the right.
    fn indented(&mut self, indent: usize, text: &str) {
        let mut left = indent;
        for line in wrap(text, self.width - indent - 2) {
            self.text.extend([&" ".repeat(left), line.as_ref(), "\n"]);
            left = indent + 2;
        }
    }

    /// What to type, and beside it what for; below it where there is little room.
    pub(super) fn rows(&mut self, rows: &[(String, String)]) {
        let column = rows.iter().map(|(command, _)| width(command)).max().unwrap_or(0);
        for (command, text) in rows {
            if self.width < column + 24 {
                self.detail(command);
                self.indented(4, text);
                continue;
            }
            let mut left = command.as_str();
            for line in wrap(text, self.width - column - 4) {
                self.text.push_str(&format!("  {:column$}  {line}\n", std::mem::take(&mut left)));
            }
        }
    }

    /// `text` in `style`, if the reader sees colours.
    pub(super) fn painted(&self, style: &str, text: &str) -> String {
        if self.color { format!("{style}{text}{RESET}") } else { text.to_owned() }
    }

    /// All lines, without the end of the last.
    pub(super) fn finish(mut self) -> String {
        self.text.truncate(self.text.trim_end().len());
        self.text
    }
}
