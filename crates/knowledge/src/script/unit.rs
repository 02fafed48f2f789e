//! The commands of a systemd unit. No shell reads them: systemd has its own rules for words and variables.
//!
//! From systemd.syntax(7), systemd.service(5) and systemd.exec(5): `Environment=` is set before anything
//! starts, an `EnvironmentFile=` may override any variable, and `%i` and other specifiers are only known when
//! the unit is loaded. Units that do not start a service are not supported.

use super::wrapper::{is_name, program};
use super::{Script, ShellOptions, parse};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::{Slice, Text, VariableReference};

/// How much text variables may add in total.
const MAX_EXPANSION: usize = 1 << 20;

/// The variables as `export`, then the commands of `ExecStartPre=`, `ExecStart=` and `ExecStartPost=`. `files`: the unit and its drop-ins.
pub fn script(files: &[Text]) -> Script {
    let settings: Vec<_> = files.iter().flat_map(|file| of_service(file.slice())).collect();
    // An empty value drops those before it.
    let of = |key: &str| {
        let all: Vec<&Text> = settings.iter().filter(|(own, _)| own == key).map(|(_, value)| value).collect();
        all.rsplit(|value| value.as_str().is_empty()).next().unwrap_or_default().to_vec()
    };
    let words_of =
        |key: &str| of(key).into_iter().flat_map(|value| words(value.slice())).map(|(word, _)| word);
    let assignments: Vec<Text> = words_of("Environment").collect();
    let pairs = || {
        assignments
            .iter()
            .filter_map(|word| word.slice().split_once(b'='))
            .map(|(name, value)| (name.as_str(), value))
    };
    let mut values: HashMap<_, _> = pairs().filter(|(name, _)| is_name(name)).collect();
    words_of("UnsetEnvironment").for_each(|name| _ = values.remove(name.as_str()));

    let command = |name: &str, word: &Text| vec![Text::decoded(name, word.place()), word.clone()];
    let last = pairs()
        .filter(|(name, value)| values.get(name).is_some_and(|last| std::ptr::eq(last.text(), value.text())));
    let mut commands: Vec<Vec<Text>> = last.map(|(_, value)| command("export", value.text())).collect();
    for file in of("EnvironmentFile") {
        commands.push(command(".", file));
        values.clear();
    }
    let (mut variables, mut signs) = (Variables { values, left: MAX_EXPANSION }, HashMap::default());
    for line in ["ExecStartPre", "ExecStart", "ExecStartPost"].into_iter().flat_map(of) {
        for written in words(line.slice()).split(|(word, is_bare)| *is_bare && word.as_str() == ";") {
            let (words, sign) = arguments(written, &mut variables);
            signs.extend(words.first().map(Text::place).zip(sign));
            commands.push(words);
        }
    }
    let mut script =
        parse::run_each(&Vec::from_iter(commands.iter().map(Vec::as_slice)), ShellOptions::default());
    for command in &mut script.commands {
        command.shell_sign = command.words.first().and_then(|first| signs.remove(&first.span));
        // Such a file runs nothing.
        command.delegates |=
            command.program() == "." && command.words.first().is_some_and(|dot| dot.span == command.span);
    }
    script
}

/// The settings in `[Service]`, and before the first section.
fn of_service(file: Slice<'_>) -> Vec<(String, Text)> {
    let (mut found, mut start) = (Vec::new(), Some(0));
    for line in file.split(b'\n') {
        let name = line.as_str().trim().strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        if let Some(name) = name.filter(|name| !name.contains(' ')) {
            found
                .extend(start.into_iter().flat_map(|start| settings(file.range(start..line.bounds().start))));
            start = (name == "Service").then_some(line.bounds().end);
        }
    }
    found.extend(start.into_iter().flat_map(|start| settings(file.range(start..file.as_str().len()))));
    found
}

/// The words of a value, and for each whether it is written without quotes and escapes.
fn words(value: Slice<'_>) -> Vec<(Text, bool)> {
    let all = value.as_str();
    let mut chars = all.char_indices().peekable();
    let mut found = Vec::new();
    while let Some(&(start, c)) = chars.peek() {
        if c.is_ascii_whitespace() {
            chars.next();
            continue;
        }
        let (mut word, mut quote, mut from) = (Text::at(value.range(start..start).span()), None, start);
        while let Some((at, c)) = chars.next_if(|(_, c)| quote.is_some() || !c.is_ascii_whitespace()) {
            let is_quote = quote.map_or(matches!(c, '"' | '\''), |quote| quote == c);
            if !is_quote && !matches!(c, '\\' | '%') {
                continue;
            }
            word.push(value.range(from..at));
            let next = chars.next_if(|_| !is_quote).map(|(_, next)| next);
            from = at + 1 + next.map_or(0, char::len_utf8);
            let place = value.range(at..from).span();
            match (c, next) {
                _ if is_quote => quote = quote.xor(Some(c)),
                ('%', Some(c @ '%')) | ('\\', Some(c @ ('\\' | '"' | '\'' | ';'))) => {
                    word.push_decoded(c.encode_utf8(&mut [0; 4]), place)
                }
                ('\\', Some('n')) => word.push_decoded("\n", place),
                _ => word.push_hole(place),
            }
        }
        let end = chars.peek().map_or(all.len(), |(end, _)| *end);
        word.push(value.range(from..end));
        let written = value.range(start..end);
        found.push((word.placed(written.span()), !written.as_str().contains(['"', '\'', '\\'])));
    }
    found
}

/// The program and its arguments, and the first piece of syntax that only a shell understands. Its intended result is unknown.
fn arguments(written: &[(Text, bool)], variables: &mut Variables<'_>) -> (Vec<Text>, Option<Text>) {
    let Some(((first, _), rest)) = written.split_first() else { return (Vec::new(), None) };
    let length = first.as_str().find(|c| !"@-:+!|".contains(c)).unwrap_or(first.as_str().len());
    let has = |prefix: char| first.slice().range(0..length).as_str().contains(prefix);
    let name = first.slice().range(length..first.as_str().len());
    let mut words = vec![variables.inside(&name.to_text().placed(name.span()))];
    let mut sign: Option<Text> = None;
    let mut has_shell = has('|');

    // With `@`, the second word is the name of the process.
    let mut rest = rest.iter().skip(usize::from(has('@')));
    while let Some((word, is_bare)) = rest.next() {
        let (text, before) = (word.as_str(), words.last().map_or("", program));
        has_shell |= super::is_shell(before) || matches!(before, "su" | "runuser" | "ssh");
        let is_script = has_shell || [before, text].iter().any(|word| word.starts_with("--health"));
        let mut note = |at: usize, length: usize| {
            if sign.is_none() && !is_script {
                sign = Some(word.slice().range(at..at + length).to_text());
            }
        };
        if *is_bare
            && (matches!(text, "|" | "||" | "&&" | "&" | "<")
                || text.trim_start_matches(['1', '2', '&']).starts_with('>'))
        {
            note(0, text.find(|c| !"12&|<>".contains(c)).unwrap_or(text.len()));
            break;
        }

        let substitution = [("$(", ')'), ("`", '`')]
            .into_iter()
            .find_map(|(open, close)| Some((text.find(open)?, open.len(), close)));
        match substitution {
            Some((at, length, close)) if !is_script => {
                note(at, length);
                if !text.get(at + length..).is_some_and(|inside| inside.contains(close)) {
                    rest.find(|(word, _)| word.as_str().contains(close));
                }
                let mut known = word.slice().range(0..at).to_text();
                known.push_hole(word.place());
                words.push(known.placed(word.place()));
            }
            _ if has(':') => words.push(word.clone()),
            _ => words.extend(variables.replace(word)),
        }
    }
    (words, sign)
}

/// The variables whose values are certain.
struct Variables<'v> {
    values: HashMap<&'v str, Slice<'v>>,
    /// The rest of [`MAX_EXPANSION`].
    left: usize,
}

impl<'v> Variables<'v> {
    fn get(&mut self, name: &str) -> Option<Slice<'v>> {
        let value = *self.values.get(name)?;
        self.left = self.left.checked_sub(value.as_str().len())?;
        Some(value)
    }

    /// `$NAME` only counts as a whole word, and may give several.
    fn replace(&mut self, word: &Text) -> Vec<Text> {
        let Some(name) = word.as_str().strip_prefix('$').filter(|name| !name.starts_with(['{', '$'])) else {
            return vec![self.inside(word)];
        };
        let Some(value) = self.get(name) else { return vec![Text::hole(word.place())] };
        let used = |(part, _): (Text, bool)| {
            let mut text = Text::at(word.place());
            text.push_use(part.slice(), VariableReference { span: word.span(), name: name.into() });
            text
        };
        words(value).into_iter().map(used).collect()
    }

    /// Replaces `${NAME}` and `$$`, whatever quotes were around them.
    fn inside(&mut self, word: &Text) -> Text {
        let (mut out, mut rest) = (Text::at(word.place()), word.slice());
        while let Some(at) = rest.as_str().find('$') {
            let behind = rest.as_str().get(at + 1..).unwrap_or("");
            let name = behind.strip_prefix('{').and_then(|inside| inside.split('}').next());
            let end =
                at + name.map_or(1 + usize::from(behind.starts_with('$')), |name| name.len() + "${}".len());
            out.push(rest.range(0..at + usize::from(name.is_none())));
            if let Some(name) = name {
                let span = rest.range(at..end).span();
                match self.get(name) {
                    Some(value) => out.push_use(value, VariableReference { span, name: name.into() }),
                    None => out.push_hole(span),
                }
            }
            rest = rest.range(end..rest.as_str().len());
        }
        out.push(rest);
        out
    }
}

/// Each `key=value`, with its lines joined.
pub fn settings(unit: Slice<'_>) -> Vec<(String, Text)> {
    let is_comment = |line: &Slice<'_>| line.trim().as_str().starts_with(['#', ';']);
    let mut lines = unit.split(b'\n');
    let mut found = Vec::new();
    while let Some(line) = lines.next() {
        if is_comment(&line) {
            continue;
        }
        let Some((key, value)) = line.split_once(b'=') else { continue };

        let mut whole = Text::at(value.span());
        let mut part = value.trim();
        while let Some(before) = part.as_str().strip_suffix('\\') {
            whole.push(part.range(0..before.len()));
            whole.push_decoded(" ", part.span());
            part = lines.by_ref().find(|l| !is_comment(l)).map_or(part.range(0..0), Slice::trim);
        }
        whole.push(part);
        found.push((key.trim().as_str().to_owned(), whole));
    }
    found
}

/// Appends `value` with a hole for each specifier, and one `$` for two.
pub(super) fn push(script: &mut Text, value: Slice<'_>) {
    let all = value.as_str();
    let mut at = 0;
    while let Some(sign) = all.get(at..).and_then(|rest| rest.find(['%', '$'])).map(|i| at + i) {
        script.push(value.range(at..sign));
        let length = all.get(sign + 1..).and_then(|r| r.chars().next()).map_or(0, char::len_utf8);
        let end = sign + 1 + length;
        match all.get(sign..end) {
            Some("%%" | "$$") => script.push(value.range(sign + 1..end)),
            Some(other) if other.starts_with('$') => script.push(value.range(sign..end)),
            _ => script.push_hole(value.range(sign..end).span()),
        }
        at = end;
    }
    script.push(value.range(at..all.len()));
}
