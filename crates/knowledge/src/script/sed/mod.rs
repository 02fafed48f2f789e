//! Simulates GNU `sed`, for the commands with which people change settings: `s`, `d`, `a` and `c`. A command may apply to all lines,
//! to the last line, or to the lines that match a pattern.

mod instruction;
mod pattern;
mod run;
mod substitute;

pub(super) use instruction::replaced_patterns;
pub(super) use pattern::{regex_without_alternatives, undelimited_regex};
pub(super) use run::{LinePosition, SedCommands};

use instruction::{SedInstruction, skip_separator};
use kraftlint_reading::text::{Slice, Text};

/// The cost of compiling a pattern, as a number of bytes of text to process.
pub(super) const COST_PER_PATTERN: usize = 2000;

/// The maximum length of a simulated text, in bytes.
pub(super) const MAX_TEXT_LENGTH: usize = 512 << 10;

/// The parsed arguments of a call of `sed`.
#[derive(Default)]
pub(super) struct SedCall<'w> {
    /// The call has, or may have, the option `-i`.
    pub(super) in_place: bool,
    pub(super) files: Vec<&'w Text>,
    pub(super) scripts: Vec<&'w Text>,
    /// Patterns use the extended syntax (`-E`).
    is_extended: bool,
    /// The call has an option that is not simulated, such as `-n`.
    has_unknown_option: bool,
}

impl<'w> SedCall<'w> {
    /// Parses the words after `sed`.
    pub(super) fn new(words: &[&'w Text]) -> SedCall<'w> {
        let mut sed = SedCall::default();
        let mut words = words.iter().copied();
        while let Some(word) = words.next() {
            match word.as_str() {
                // On macOS, `sed` needs `-i ''`.
                "" => {}
                "-e" | "--expression" => sed.scripts.extend(words.next()),
                "-E" | "-r" | "--regexp-extended" => sed.is_extended = true,
                "-Ei" | "-ri" => (sed.is_extended, sed.in_place) = (true, true),
                // The option may end with the suffix for a backup: `-i.bak`.
                option if option.starts_with("-i") || option.starts_with("--in-place") => sed.in_place = true,
                option if option.starts_with('-') => {
                    sed.has_unknown_option = true;
                    sed.in_place |= option.contains('i');
                }
                _ => {
                    // An unknown first word may be `-i`: `sed $IN_PLACE …`.
                    sed.in_place |= sed.files.is_empty() && word.slice().is_all_hole();
                    sed.files.push(word);
                }
            }
        }
        if sed.is_first_operand_script() {
            sed.scripts.push(sed.files.remove(0));
        }
        sed
    }

    /// Returns `true` if the call reads its standard input and prints the result.
    pub(super) fn is_stream_filter(&self) -> bool {
        self.files.is_empty() && !self.in_place
    }

    /// Returns `true` if the first entry of `files` is really the script, as in `sed s/a/b/ FILE`.
    fn is_first_operand_script(&self) -> bool {
        let Some(first) = self.files.first() else { return false };
        // An unknown option may contain the script: `sed --expression=s/a/b/ server.properties`.
        let is_file = self.has_unknown_option
            && first.as_str().ends_with(".properties")
            && !first.as_str().contains(' ');
        self.scripts.is_empty() && !is_file
    }

    /// Compiles the scripts. Returns `None` if an option or a command is not supported, or if the budget in `work` runs out.
    pub(super) fn compile(&self, work: &mut usize) -> Option<SedCommands<'w>> {
        if self.has_unknown_option {
            return None;
        }

        let compile = |pattern, delimiter| pattern::delimited_regex(pattern, delimiter, self.is_extended);
        let mut instructions = Vec::new();
        for script in &self.scripts {
            let mut rest = script.slice();
            while !rest.trim().is_empty() {
                *work = work.checked_sub(COST_PER_PATTERN)?;
                instructions.push(SedInstruction::parse(&mut rest, compile)?);
                if !skip_separator(&mut rest) {
                    return None;
                }
            }
        }
        Some(SedCommands::new(instructions))
    }

    /// Returns the output of `sed` for the input `text`, or `None` if the output is unknown.
    pub(super) fn apply(&self, text: &Text, work: &mut usize) -> Option<Text> {
        self.compile(work)?.apply(text, work)
    }
}

/// Returns `true` if `line` is not written in any of the user's files, such as a line of Kafka's sample file.
///
/// Each character of such a line has the span of the whole line, so the result only means something for two or more characters.
pub(super) fn is_in_no_file(line: Slice<'_>) -> bool {
    line.range(0..1).span() == line.span()
}
