//! What GNU `sed` makes of a text, for the commands with which people change settings: `s`, `d`, `a` and `c`, on all lines or on those that
//! match a pattern.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::{FileGrammar, Holes as _, Slice, Text, ValueEncoding};
use regex::{Captures, Regex, RegexBuilder};

/// A call of `sed`.
#[derive(Default)]
pub(super) struct SedCall<'w> {
    /// `-i`
    pub(super) in_place: bool,
    pub(super) files: Vec<&'w Text>,
    pub(super) scripts: Vec<&'w Text>,
    is_extended: bool,
    /// It has an option that is not known here.
    is_special: bool,
}

impl<'w> SedCall<'w> {
    pub(super) fn new(words: &[&'w Text]) -> SedCall<'w> {
        let mut sed = SedCall::default();
        let mut words = words.iter().copied();
        while let Some(word) = words.next() {
            match word.as_str() {
                // The `sed` of macOS wants `-i ''`.
                "" => {}
                "-e" | "--expression" => sed.scripts.extend(words.next()),
                "-E" | "-r" | "--regexp-extended" => sed.is_extended = true,
                "-Ei" | "-ri" => (sed.is_extended, sed.in_place) = (true, true),
                // What follows is the ending for a backup.
                option if option.starts_with("-i") || option.starts_with("--in-place") => sed.in_place = true,
                option if option.starts_with('-') => {
                    sed.is_special = true;
                    sed.in_place |= option.contains('i');
                }
                _ => {
                    // `sed $IN_PLACE …`
                    sed.in_place |= sed.files.is_empty() && word.slice().is_all_hole();
                    sed.files.push(word);
                }
            }
        }
        // An unknown option may have brought the script.
        if sed.scripts.is_empty()
            && sed.files.first().is_some_and(|first| {
                !sed.is_special || !first.as_str().ends_with(".properties") || first.as_str().contains(' ')
            })
        {
            sed.scripts.push(sed.files.remove(0));
        }
        sed
    }

    /// Its commands; `None` if one is not understood, or if it takes more than the `work` that is left.
    pub(super) fn steps(&self, work: &mut usize) -> Option<SedCommands<'w>> {
        if self.is_special {
            return None;
        }

        let mut steps = Vec::new();
        for script in &self.scripts {
            let mut rest = script.slice();
            while !rest.trim().is_empty() {
                *work = work.checked_sub(PER_PATTERN)?;
                steps.push(Step::read(&mut rest, |pattern, sign| regex(pattern, sign, self.is_extended))?);
                if !ends_command(&mut rest) {
                    return None;
                }
            }
        }
        Some(SedCommands(steps))
    }

    /// Its output, if that is known.
    pub(super) fn apply(&self, text: &Text, work: &mut usize) -> Option<Text> {
        let mut steps = self.steps(work)?;
        if text.as_str().is_empty() {
            return Some(Text::at(text.place()));
        }

        let whole = text.as_str().strip_suffix('\n');
        let all = text.slice().range(0..whole.unwrap_or(text.as_str()).len());
        let mut lines = all.split(b'\n').peekable();
        let (mut out, mut has_sample) = (Text::at(text.place()), false);
        while let Some(line) = lines.next() {
            let is_last = lines.peek().is_none();
            has_sample |= line.as_str().len() > 1 && is_in_no_file(line);
            steps.cycle(line, is_last, !is_last || whole.is_some(), work, &mut out)?;
            if out.as_str().len() > LONGEST {
                return None;
            }
        }

        // A line that was not found may be a comment of Kafka's sample file, which is not known word for word.
        if has_sample && steps.0.iter().any(|step| !step.was_used && !matches!(step.action, Action::Delete)) {
            return None;
        }
        Some(out)
    }
}

/// The commands of one call.
pub(super) struct SedCommands<'s>(Vec<Step<'s, Regex>>);

impl SedCommands<'_> {
    /// Runs all commands on one line. They do not see the text of `a` and `c`.
    pub(super) fn cycle(
        &mut self,
        line: Slice<'_>,
        is_last: bool,
        has_end: bool,
        work: &mut usize,
        out: &mut Text,
    ) -> Option<()> {
        let (mut space, mut added) = (Some(line.to_text()), Vec::new());
        for step in &mut self.0 {
            let Some(text) = &space else { break };
            *work = work.checked_sub(1 + text.as_str().len())?;
            match &step.lines {
                Lines::Last if !is_last => continue,
                Lines::Matching(pattern) if !pattern.is_match(text.as_str()) => continue,
                _ => step.was_used = true,
            }
            match &step.action {
                Action::Delete => space = None,
                Action::Append(new) => added.push(*new),
                Action::Change(new) => {
                    added.insert(0, *new);
                    space = None;
                }
                Action::Substitute { pattern, replacement, is_global } => {
                    let found: Vec<_> = pattern
                        .captures_iter(text.as_str())
                        .take(if *is_global { usize::MAX } else { 1 })
                        .collect();
                    if !found.iter().all(|groups| is_certain(pattern, groups, text.as_str())) {
                        return None;
                    }

                    let mut new = Text::at(text.place());
                    substitute(text.slice(), found.into_iter(), *replacement, step.place, &mut new)?;
                    space = Some(new);
                }
            }
        }

        for part in space.iter().map(Text::slice).chain(added.iter().copied()) {
            *work = work.checked_sub(part.as_str().len())?;
            out.push(part);
            if has_end || !added.is_empty() {
                out.push_decoded("\n", line.span());
            }
        }
        Some(())
    }
}

/// Would `sed` find the same? Of several ways to match it takes the longest, and not the first. And only `.*` matches all of an unknown text.
fn is_certain(pattern: &Regex, groups: &Captures<'_>, line: &str) -> bool {
    let has = |signs: &[&str]| signs.iter().any(|sign| pattern.as_str().contains(sign));
    groups.get(0).is_some_and(|found| {
        (found.end() == line.len() || !has_alternatives(pattern))
            && (!found.as_str().has_hole() || has(&[".*", ".+"]))
    })
}

pub(super) fn is_in_no_file(line: Slice<'_>) -> bool {
    line.range(0..1).span() == line.span()
}

/// The work of compiling a pattern, in bytes of text.
pub(super) const PER_PATTERN: usize = 2000;

/// A text does not grow beyond this.
pub(super) const LONGEST: usize = 512 << 10;

/// One command, with patterns of the type `P`.
struct Step<'s, P> {
    lines: Lines<P>,
    action: Action<'s, P>,
    /// That of its script.
    place: Span,
    /// There was a line for it.
    was_used: bool,
}

enum Lines<P> {
    All,
    Last,
    Matching(P),
}

enum Action<'s, P> {
    Substitute { pattern: P, replacement: Slice<'s>, is_global: bool },
    Delete,
    Append(Slice<'s>),
    Change(Slice<'s>),
}

impl<'s, P> Step<'s, P> {
    /// Takes the first command from a script. `pattern` gets each pattern as it is written, and its delimiter.
    fn read(rest: &mut Slice<'s>, pattern: impl Fn(Slice<'s>, char) -> Option<P>) -> Option<Self> {
        let place = rest.text().span();
        skip(rest, &[' ', '\t', '\n']);
        let lines = if rest.as_str().starts_with('/') {
            next(rest);
            Lines::Matching(pattern(until(rest, '/')?, '/')?)
        } else if rest.as_str().starts_with('$') {
            next(rest);
            Lines::Last
        } else {
            Lines::All
        };

        skip(rest, &[' ']);
        let action = match next(rest)? {
            's' => {
                let sign = next(rest).filter(char::is_ascii_punctuation)?;
                let pattern = pattern(until(rest, sign)?, sign)?;
                Action::Substitute { pattern, replacement: until(rest, sign)?, is_global: skip(rest, &['g']) }
            }
            'd' => Action::Delete,
            letter @ ('a' | 'c') => {
                skip(rest, &[' ', '\t']);
                take(
                    rest,
                    ["\\\n", "\\"]
                        .iter()
                        .find(|sign| rest.as_str().starts_with(**sign))
                        .map_or(0, |sign| sign.len()),
                );
                let line = std::mem::replace(rest, rest.range(0..0));
                if line.is_empty() || line.as_str().contains(['\\', '\n']) {
                    return None;
                }
                if letter == 'a' { Action::Append(line) } else { Action::Change(line) }
            }
            _ => return None,
        };
        Some(Step { lines, action, place, was_used: false })
    }
}

/// Takes what separates a command from the next one. False if something else follows, such as an unknown flag.
fn ends_command(rest: &mut Slice<'_>) -> bool {
    skip(rest, &[' ']);
    skip(rest, &[';', '\n']) || rest.is_empty()
}

/// What a script replaces in all lines: `localhost:9092` in `s|localhost:9092|…|`.
pub(super) fn replaced(script: &Text) -> Vec<String> {
    let (mut rest, mut patterns) = (script.slice(), Vec::new());
    while let Some(step) = Step::read(&mut rest, |pattern, _| Some(pattern)) {
        if let (Lines::All, Action::Substitute { pattern, .. }) = (step.lines, step.action) {
            patterns.push(pattern.as_str().to_owned());
        }
        if !ends_command(&mut rest) {
            break;
        }
    }
    patterns
}

fn substitute<'l>(
    line: Slice<'l>,
    found: impl Iterator<Item = Captures<'l>>,
    replacement: Slice<'_>,
    place: Span,
    out: &mut Text,
) -> Option<()> {
    // A line that is in no file is shown at the script that changes it.
    let is_in_no_file = is_in_no_file(line);
    let keep = |part: Slice<'_>, out: &mut Text| match part.known() {
        Some(text) if is_in_no_file => out.push_decoded(text, place),
        _ => out.push(part),
    };

    let mut end = None;
    for groups in found {
        let whole = groups.get(0)?;
        keep(line.range(end.unwrap_or(0)..whole.start()), out);
        let mut rest = replacement;
        while !rest.is_empty() && out.as_str().len() <= LONGEST {
            let length = rest.as_str().find(['\\', '&']).unwrap_or(rest.as_str().len());
            out.push_slice(take(&mut rest, length), |encoding| ValueEncoding {
                base: FileGrammar::Sed,
                ..encoding
            });
            let sign = rest.range(0..2).span();
            match next(&mut rest) {
                Some('&') => keep(line.range(whole.range()), out),
                Some(_) => match next(&mut rest)? {
                    'n' => out.push_decoded("\n", sign),
                    'L' if rest.as_str() == "&" && whole.as_str().is_ascii() => {
                        out.push_decoded(&whole.as_str().to_ascii_lowercase(), take(&mut rest, 1).span())
                    }
                    digit @ '1'..='9' => {
                        let number = usize::from(digit as u8 - b'0');
                        if number >= groups.len() {
                            return None;
                        }
                        let group = groups.get(number);
                        keep(line.range(group.map_or(0..0, |group| group.range())), out);
                    }
                    c if c.is_ascii_punctuation() || c == '\n' => {
                        out.push_decoded(c.encode_utf8(&mut [0; 4]), sign)
                    }
                    _ => return None,
                },
                None => {}
            }
        }
        end = Some(whole.end());
        if out.as_str().len() > LONGEST {
            return None;
        }
    }

    match end {
        Some(end) => keep(line.range(end..line.as_str().len()), out),
        None => out.push(line),
    }
    Some(())
}

/// A pattern of `grep` or the shell. They take the longest of several alternatives, so it must have none.
pub(super) fn plain_regex(pattern: Slice<'_>, is_extended: bool) -> Option<Regex> {
    let regex = regex(pattern, '\n', is_extended)?;
    (!has_alternatives(&regex)).then_some(regex)
}

fn has_alternatives(pattern: &Regex) -> bool {
    ["|", ")?", ")*", ")+", "){"].iter().any(|sign| pattern.as_str().contains(sign))
}

/// A pattern between two `delimiter`s, in the syntax of the regex crate.
pub(super) fn regex(pattern: Slice<'_>, delimiter: char, is_extended: bool) -> Option<Regex> {
    const SWITCHED: &str = "(){}+?|";
    let text = pattern.as_str();
    if text.is_empty() || text.has_hole() {
        return None;
    }

    let mut out = String::new();
    let mut chars = text.chars().peekable();
    let literal = |c: char| regex::escape(c.encode_utf8(&mut [0; 4]));
    let (mut is_start, mut may_repeat) = (true, false);

    while let Some(c) = chars.next() {
        let from = out.len();
        let is_end = matches!(chars.clone().take(2).collect::<String>().as_str(), "" | "\\)" | "\\|");
        match c {
            '\\' => match chars.next()? {
                // Releases differ in whether it keeps its special meaning.
                c if c == delimiter && (SWITCHED.contains(c) || ".*^$[".contains(c)) => return None,
                c if c == delimiter => out += &literal(c),
                c if SWITCHED.contains(c) && !is_extended => out.push(c),
                c @ ('s' | 'S' | 'w' | 'b' | 't') => out.extend(['\\', c]),
                c if c.is_ascii_punctuation() && !"<>`'".contains(c) => out += &literal(c),
                _ => return None,
            },
            '[' => {
                out.push(c);
                let mut open = 1;
                while open > 0 {
                    let c = chars.next()?;
                    let is_class = c == '[' && chars.peek() == Some(&':');
                    open += i32::from(is_class) - i32::from(c == ']');
                    if matches!(c, '\\' | '&' | '~') || c == '[' && !is_class {
                        return None;
                    }
                    out.push(c);
                }
            }
            '$' if !is_end && !is_extended => out += &literal(c),
            '^' if !is_start && !is_extended => out += &literal(c),
            c if SWITCHED.contains(c) && !is_extended => out += &literal(c),
            c => out.push(c),
        }

        // `.*?`, `(?i)`, `^*`, `[]…]` and `[+--]` mean something else to the crate.
        let added = out.get(from..)?;
        let repeats = matches!(added, "*" | "+" | "?" | "{");
        if repeats && !may_repeat || matches!(added, "[]" | "[^]") || added.contains("--") {
            return None;
        }
        is_start = matches!(added, "(" | "|");
        may_repeat = !is_start && !repeats && !matches!(added, "^" | "}");
    }
    RegexBuilder::new(&out).dot_matches_new_line(true).size_limit(1 << 18).build().ok()
}

fn take<'s>(rest: &mut Slice<'s>, length: usize) -> Slice<'s> {
    let taken = rest.range(0..length);
    *rest = rest.range(length..rest.as_str().len());
    taken
}

fn next(rest: &mut Slice<'_>) -> Option<char> {
    rest.as_str().chars().next().inspect(|c| _ = take(rest, c.len_utf8()))
}

/// Were there any of them?
fn skip(rest: &mut Slice<'_>, signs: &[char]) -> bool {
    let length = rest.as_str().len() - rest.as_str().trim_start_matches(signs).len();
    !take(rest, length).is_empty()
}

/// The text up to the next `sign` without a backslash, which is taken, too.
fn until<'s>(rest: &mut Slice<'s>, sign: char) -> Option<Slice<'s>> {
    let mut is_escaped = false;
    let length = rest.as_str().find(|c: char| {
        let ends = c == sign && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        ends
    })?;
    let part = take(rest, length);
    next(rest).map(|_| part)
}
