//! Where commands read from and write to: `>`, `<`, pipes and here-documents.

use super::Parser;
use super::messages::{CompoundCommand, is_for_people};
use super::state::{ShellState, SimpleCommand};
use super::word::{Quoting, WordBuilder};
use crate::script::{CommandInput, Output, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};
use std::ops::Range;

/// Those of the command that is being read.
#[derive(Default)]
pub(super) struct Redirections {
    pub(super) writes: Vec<Text>,
    pub(super) appends: bool,
    pub(super) output: Output,
    /// `2>` or `&>`
    pub(super) hides_errors: bool,
    pub(super) input: Option<CommandInput>,
    /// They follow a compound command, whose first command has this number.
    pub(super) group: Option<usize>,
}

/// A here-document.
pub(super) struct PendingHereDocument {
    /// The line that ends it.
    delimiter: String,
    /// `<<-`: tabs at the start of a line are ignored.
    strip: bool,
    /// The delimiter is quoted, so the shell replaces nothing.
    is_quoted: bool,
    /// The numbers of the command that reads it, and of those that this one starts.
    readers: Option<Range<usize>>,
}

impl Parser<'_, '_, '_> {
    /// `stream`: the number before the sign.
    pub(super) fn redirection(&mut self, stream: Option<u32>) {
        let rest = self.rest();
        if rest.starts_with("<(") || rest.starts_with(">(") {
            let start = self.at;
            self.at += 1;
            let mut draft =
                WordBuilder { text: Text::at(self.span(start, start)), start, random: false, quoted: true };
            self.substitution(start, &mut draft);
            self.end_word(draft);
            return;
        }
        let before = self.source.as_str().get(..self.at).unwrap_or("");
        if self.state.repeats() && self.at_command() && before.trim_end_matches([' ', '\t']).ends_with('\n') {
            // `> FILE` on its own empties the file.
            self.stand_in(":");
        }
        // `>&-` and `2>&1`: the target follows as an ordinary word.
        let behind = rest.strip_prefix("<<-").unwrap_or(rest.trim_start_matches(['<', '>', '&', '|']));
        let sign = rest.strip_suffix(behind).unwrap_or("");
        self.at += rest.len() - behind.trim_start_matches([' ', '\t']).len();
        if self.next().is_none_or(|c| matches!(c, '\n' | ';' | '&' | '|' | '(' | ')' | '<' | '>' | '\r')) {
            return;
        }
        let draft = self.draft(false);
        let place = self.span(draft.start, self.at);
        if matches!(sign, "<" | "<<<") {
            // `done < FILE` belongs to no command.
            let read = if self.at_command() { &mut self.state.script.items } else { &mut self.reads };
            read.push(draft.text.clone().placed(place));
        }
        match sign {
            "<<<" => {
                let mut line = draft.text.clone();
                line.push_decoded("\n", place);
                self.redirections.input = self.state.repeats().then_some(CommandInput::Text(line));
                self.repeats.here_string = Some(draft.text);
            }
            "<<" | "<<-" => {
                self.redirections.input = None;
                let delimiter = draft.text.as_str().to_owned();
                self.here.push(PendingHereDocument {
                    delimiter,
                    strip: sign == "<<-",
                    is_quoted: draft.quoted,
                    readers: None,
                });
            }
            "<" if stream.is_none_or(|stream| stream == 0) => {
                self.redirections.input = Some(CommandInput::File(draft.text.placed(place)))
            }
            _ if sign.contains('>') => {
                if stream.is_none_or(|stream| stream == 1) && sign != "<>" {
                    self.redirections.output = Output::File(self.redirections.writes.len());
                    self.redirections.appends = sign == ">>";
                }
                self.redirections.hides_errors |= stream == Some(2);
                self.redirections.writes.push(draft.text.placed(place));
            }
            _ => {}
        }
    }

    /// Does `|` follow?
    pub(super) fn is_piped(&self) -> bool {
        self.rest().starts_with('|') && !self.rest().starts_with("||")
    }

    /// Does `|` or `&` follow, so that what ends here has a shell of its own?
    pub(super) fn is_apart(&self) -> bool {
        let rest = self.rest().trim_start_matches([' ', '\t']);
        rest.starts_with(['|', '&']) && !["||", "&&", "&>"].iter().any(|sign| rest.starts_with(sign))
    }

    /// The same for a loop or an `if` that ends with the next word, and may have redirections.
    pub(super) fn ends_apart(&self) -> bool {
        let line = self.rest().split(['\n', ';', '#']).next().unwrap_or("");
        let own = line.split("&&").next().and_then(|own| own.split("||").next()).unwrap_or("");
        own.replace(">&", "").replace("&>", "").contains(['|', '&'])
    }

    /// `|`
    pub(super) fn pipe(&mut self) {
        if self.state.repeats() && self.at_command() {
            self.stand_in("{");
        }
        if self.redirections.output == Output::Inherited {
            self.redirections.output = Output::Pipe;
        }
        self.end_command();
        _ = self.eat("|&") || self.eat("|");
        (self.redirections.input, self.is_continued) = (Some(CommandInput::Pipe), true);
    }

    /// A word for a command that has none. Nobody knows what `{` prints.
    fn stand_in(&mut self, name: &str) {
        let span = self.span(self.at, self.at);
        self.words.push(ShellWord { text: Text::decoded(name, span), span, random_uuid: false });
    }

    /// Ends redirections without a command: `{ … } > FILE`, `done > FILE`.
    pub(super) fn redirect_compound(&mut self) {
        let Redirections { writes, appends, output, group, .. } = std::mem::take(&mut self.redirections);
        if let Some(span) = self.last_block.take()
            && !is_for_people(output, &writes)
        {
            self.state.blocks.redirected.add(CompoundCommand { span, function: None });
        }
        if !writes.is_empty() {
            self.state.redirect(group, writes, appends, output, self.span(self.at, self.at));
        }
    }

    /// Gives `input` to the commands from number `first` on, which are one command and those that it starts.
    pub(super) fn feed(&mut self, first: usize, input: Option<CommandInput>) {
        let readers = first..self.state.script.commands.len();
        for here in self.here.iter_mut().rev().take_while(|here| here.readers.is_none()) {
            here.readers = Some(readers.clone());
        }
        if let Some(input) = input {
            self.give(readers, &input);
        }
    }

    fn give(&mut self, readers: Range<usize>, input: &CommandInput) {
        for command in self.state.script.commands.get_mut(readers).unwrap_or_default() {
            command.input.get_or_insert_with(|| input.clone());
        }
    }

    /// Reads the here-documents that the last line has announced.
    pub(super) fn here_documents(&mut self) {
        for PendingHereDocument { delimiter, strip, is_quoted, readers } in std::mem::take(&mut self.here) {
            let start = self.at;
            while !self.rest().is_empty() {
                let end = self.at;
                let line = self.rest().split('\n').next().unwrap_or("");
                self.at = (self.at + line.len() + 1).min(self.source.as_str().len());
                let line = line.strip_suffix('\r').unwrap_or(line);
                if (if strip { line.trim_start_matches('\t') } else { line }) != delimiter {
                    continue;
                }
                if self.state.is_dead() && readers.as_ref().is_none_or(Range::is_empty) {
                    break;
                }
                let written = self.source.range(start..end);
                let count = self.state.script.commands.len();
                self.state.here_script(written, is_quoted, self.depth);
                let is_script = self.state.script.commands.len() > count;
                self.note_document(readers.clone().unwrap_or_default(), written, is_script);
                if self.state.repeats() || self.state.documents.is_some() {
                    let text = self.document(written, strip, is_quoted);
                    if let Some(origin) = self.origin {
                        self.state.keep_document(origin + start, &text);
                    }
                    self.give(readers.unwrap_or_default(), &CommandInput::Text(text));
                }
                break;
            }
        }
    }

    /// Notes who works with a here-document. If it is a script, its commands print to where their shell does.
    fn note_document(&mut self, readers: Range<usize>, written: Slice<'_>, is_script: bool) {
        let state = &mut *self.state;
        match state.script.commands.get_mut(readers).and_then(<[_]>::last_mut) {
            None => state.script.items.push(written.to_text()),
            Some(reader) if !is_script => reader.reads.push(written.to_text()),
            Some(shell) if state.learning && !is_for_people(shell.output, &shell.writes) => {
                state.blocks.redirected.add(CompoundCommand { span: written.span(), function: None });
            }
            Some(_) => {}
        }
    }

    /// A here-document as its command gets it.
    pub(super) fn document(&mut self, written: Slice<'_>, strip: bool, is_quoted: bool) -> Text {
        let mut draft = WordBuilder { text: Text::at(written.span()), start: 0, random: false, quoted: true };
        let mut inside = Parser::new(written, self.state, self.depth + 1);
        let mut starts_line = true;
        while let Some(c) = inside.next() {
            let (at, rest) = (inside.at, inside.rest());
            match c {
                '\t' if strip && starts_line => {
                    inside.at += 1;
                    continue;
                }
                '$' if !is_quoted => {
                    inside.dollar(&mut draft, Quoting { is_argument: false, is_quoted: true })
                }
                '`' if !is_quoted => {
                    inside.backquote(&mut draft, Quoting { is_argument: false, is_quoted: true })
                }
                '\\' if !is_quoted
                    && rest.get(1..).is_some_and(|s| s.starts_with(['$', '`', '\\', '\n'])) =>
                {
                    inside.backslash(&mut draft);
                }
                _ => {
                    inside.at += rest.find(['$', '`', '\\', '\n']).unwrap_or(rest.len()).max(c.len_utf8());
                    inside.push(at, inside.at, &mut draft);
                }
            }
            starts_line = c == '\n';
        }
        draft.text
    }
}

impl ShellState<'_> {
    /// Redirects what the commands from number `first` on print: those of a block, a function or a script.
    pub(super) fn redirect(
        &mut self,
        first: Option<usize>,
        writes: Vec<Text>,
        appends: bool,
        output: Output,
        span: Span,
    ) {
        let matters = writes.iter().any(|file| self.repeats() || file.as_str().ends_with(".properties"));
        if !matters && output != Output::Pipe || self.is_dead() {
            return;
        }

        let (level, first) = (self.substitutions, first.filter(|_| self.repeats()));
        for command in self.script.commands.iter_mut().skip(first.unwrap_or(usize::MAX)) {
            let prints =
                command.output == Output::Inherited && command.substitutions == level && !command.delegates;
            if let Some(file) = output.file(&writes).filter(|_| prints) {
                (command.output, command.appends) = (Output::File(command.writes.len()), true);
                command.writes.push(file.clone());
            }
            command.substitutions += u32::from(output == Output::Pipe);
        }

        // The file is opened before they run. Nobody knows what `{` prints.
        let first = first.filter(|_| output != Output::Pipe);
        let text = Text::decoded(if first.is_some() { ":" } else { "{" }, span);
        let words = vec![ShellWord { text, span, random_uuid: false }];
        self.command(SimpleCommand { words, writes, appends, output, ..SimpleCommand::default() }, false, 0);
        if let Some(inside) = first.and_then(|first| self.script.commands.get_mut(first..)) {
            inside.rotate_right(1.min(inside.len()));
        }
    }
}
