//! Lines that are laid out for a terminal.

use super::wrap::{width, wrap};
use super::{Options, RESET};

/// Narrower screens are treated as this one.
pub(super) const NARROWEST: usize = 40;

/// The lines so far.
pub(super) struct Screen {
    text: String,
    pub(super) width: usize,
    pub(super) is_unicode: bool,
    has_color: bool,
}

impl Screen {
    pub(super) fn new(options: &Options) -> Screen {
        let width = options.width.max(NARROWEST);
        Screen { text: String::new(), width, is_unicode: options.unicode, has_color: options.color }
    }

    /// One empty line between two blocks.
    pub(super) fn gap(&mut self) {
        if !self.text.is_empty() && !self.text.ends_with("\n\n") {
            self.text.push('\n');
        }
    }

    /// As it is, however long.
    pub(super) fn verbatim(&mut self, lines: &str) {
        self.text.extend([lines.trim_end(), "\n"]);
    }

    pub(super) fn paragraph(&mut self, text: &str) {
        self.beside("", text);
    }

    /// `text` in a column to the right of `lead`.
    pub(super) fn beside(&mut self, lead: &str, text: &str) {
        let margin = " ".repeat(width(lead));
        let room = self.width.saturating_sub(margin.len());
        if text.len() <= room {
            return self.text.extend([lead, text, "\n"]);
        }
        for (i, line) in wrap(text, room).enumerate() {
            self.text.extend([if i == 0 { lead } else { &margin }, &line, "\n"]);
        }
    }

    /// A paragraph whose lines after the first begin with `margin`.
    pub(super) fn hanging(&mut self, margin: &str, text: &str) {
        for (i, line) in wrap(text, self.width - margin.len()).enumerate() {
            self.text.extend([if i == 0 { "" } else { margin }, &line, "\n"]);
        }
    }

    /// `text` in `style`, if the reader sees colours.
    pub(super) fn painted(&self, style: &str, text: &str) -> String {
        if self.has_color && !text.is_empty() { format!("{style}{text}{RESET}") } else { text.to_owned() }
    }

    /// All lines, without the end of the last.
    pub(super) fn finish(mut self) -> String {
        self.text.truncate(self.text.trim_end().len());
        self.text
    }
}

/// `text` with blanks behind it, so that it fills `columns`.
pub(super) fn padded(text: &str, columns: usize) -> String {
    [text, &" ".repeat(columns.saturating_sub(width(text)))].concat()
}
