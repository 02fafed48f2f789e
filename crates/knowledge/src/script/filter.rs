//! Evaluates text filters such as `cut` and `awk` on a single line.
//!
//! This covers the usual ways to extract a number from the name of a pod, or a key from the name of a variable.

use super::arithmetic;
use super::pattern::CharacterClass;
use super::sed::{self, SedCall};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use kraftlint_reading::text::Text;

/// The work budget of `sed`, which is enough for a few commands on a name.
const SED_BUDGET: usize = 10_000;

/// The number of input bytes after which `base64` wraps its output.
const BASE64_LINE: usize = 57;

/// Returns what `command` prints when it reads `input`, or `None` if that is unknown.
///
/// All arguments must be known, and `input` must be one non-empty line of ASCII text.
pub(super) fn apply(command: &[Text], input: &str) -> Option<String> {
    let (program, arguments) = command.split_first()?;
    let words: Vec<&str> = arguments.iter().map(Text::known_str).collect::<Option<_>>()?;
    let line = input.strip_suffix('\n').unwrap_or(input);
    if !line.is_ascii() || line.is_empty() || line.contains('\n') {
        return None;
    }

    match program.as_str() {
        // `rev` keeps the line break, if the input has one.
        "rev" if words.is_empty() => Some(String::from_iter(line.chars().rev()) + input.get(line.len()..)?),
        "base64" if words.is_empty() && input.len() <= BASE64_LINE => Some(STANDARD.encode(input) + "\n"),
        "cut" => Some(cut(words, line)? + "\n"),
        "awk" => Some(awk(words, line)? + "\n"),
        "grep" => Some(grep(arguments, line)? + "\n"),
        "tr" => tr_delete(&words, input).or_else(|| tr_translate(&words, input)),
        "head" => Some(input.chars().take(byte_count(&words)?).collect()),
        "tail" => Some(input.get(input.len().saturating_sub(byte_count(&words)?)..)?.to_owned()),
        "sed" => run_sed(program, arguments, input),
        _ => None,
    }
}

/// Evaluates a `sed` that reads standard input and prints its result.
fn run_sed(program: &Text, arguments: &[Text], input: &str) -> Option<String> {
    let sed = SedCall::new(&Vec::from_iter(arguments));
    let mut work = SED_BUDGET;
    let output = sed.apply(&Text::decoded(input, program.span()), &mut work)?;
    sed.is_stream_filter().then(|| output.as_str().to_owned())
}

/// Removes an option from the words, and returns its value: `-d-` or `-d -`.
fn take_option<'w>(words: &mut Vec<&'w str>, name: &str) -> Option<&'w str> {
    let at = words.iter().position(|word| word.starts_with(name))?;
    match words.remove(at).strip_prefix(name)? {
        "" => (at < words.len()).then(|| words.remove(at)),
        value => Some(value),
    }
}

/// Parses the arguments `-c N` of `head` or `tail`.
fn byte_count(words: &[&str]) -> Option<usize> {
    words.concat().strip_prefix("-c").filter(|count| !count.starts_with('+'))?.parse().ok()
}

/// Evaluates a `cut` that selects one range of fields or characters, as in `cut -d- -f2` or `cut -c7-`.
fn cut(mut words: Vec<&str>, line: &str) -> Option<String> {
    let delimiter = take_option(&mut words, "-d");
    let list = take_option(&mut words, if delimiter.is_some() { "-f" } else { "-c" })?;
    if !words.is_empty() {
        return None;
    }

    let (first, last) = list.split_once('-').unwrap_or((list, list));
    let skipped = first.parse::<usize>().ok()?.checked_sub(1)?;
    let last = if last.is_empty() { usize::MAX } else { last.parse().ok()? };
    match delimiter {
        None => Some(line.chars().take(last).skip(skipped).collect()),
        Some(delimiter) if delimiter.len() != 1 => None,
        // `cut` prints a line without the delimiter unchanged.
        Some(delimiter) if !line.contains(delimiter) => Some(line.to_owned()),
        Some(delimiter) => {
            Some(Vec::from_iter(line.split(delimiter).take(last).skip(skipped)).join(delimiter))
        }
    }
}

/// Evaluates an `awk` that prints one field, as in `awk -F- '{print $NF}'` or `awk -F- '{print $2 + 1}'`.
fn awk(mut words: Vec<&str>, line: &str) -> Option<String> {
    let delimiter = take_option(&mut words, "-F")
        .filter(|delimiter| matches!(*delimiter, "-" | "." | "_" | ":" | ","))?;
    let [program] = words.as_slice() else { return None };
    let statement = program.trim().strip_prefix('{')?.strip_suffix('}')?.trim();
    let printed = statement.strip_prefix("print")?.trim_end_matches(';');

    let Some((name, added)) = printed.split_once('+') else {
        return awk_field(printed, line, delimiter).map(str::to_owned);
    };
    let sum = arithmetic::number(awk_field(name, line, delimiter)?)?
        .checked_add(arithmetic::number(added.trim())?)?;
    // Some implementations of `awk` print larger numbers with an exponent.
    Some(i32::try_from(sum).ok()?.to_string())
}

/// Returns the field of `line` that a `name` such as `$2` or `$NF` selects. A field beyond the last one is empty.
fn awk_field<'l>(name: &str, line: &'l str, delimiter: &str) -> Option<&'l str> {
    let number = name.trim().strip_prefix('$')?;
    if number == "NF" {
        return line.rsplit(delimiter).next();
    }
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    Some(line.split(delimiter).nth(index).unwrap_or(""))
}

/// Evaluates `grep -o PATTERN`, if the pattern matches exactly once.
fn grep(arguments: &[Text], line: &str) -> Option<String> {
    let (pattern, options) = arguments.split_last()?;
    let letters: String =
        options.iter().map(|word| word.as_str().strip_prefix('-')).collect::<Option<_>>()?;
    // `grep` takes such a word for an option.
    if pattern.as_str().starts_with('-') {
        return None;
    }
    let regex = match letters.as_str() {
        "o" => sed::regex_without_alternatives(pattern.slice(), false)?,
        "oE" | "Eo" => sed::regex_without_alternatives(pattern.slice(), true)?,
        // A Perl pattern is read as an extended one, with `\d` translated.
        "oP" | "Po" => {
            let extended = Text::decoded(pattern.as_str().replace("\\d", "[0-9]"), pattern.span());
            sed::regex_without_alternatives(extended.slice(), true)?
        }
        _ => return None,
    };

    let mut matches = regex.find_iter(line).filter(|part| !part.is_empty());
    match (matches.next(), matches.next()) {
        (Some(only), None) => Some(only.as_str().to_owned()),
        _ => None,
    }
}

/// Evaluates `tr FROM TO`, as in `tr A-Z_ a-z.`
fn tr_translate(words: &[&str], input: &str) -> Option<String> {
    let [from, to] = *words else { return None };
    let is_option = from.len() > 1 && from.starts_with('-');
    if is_option {
        return None;
    }
    let (from, to) = (CharacterClass::parse(from)?.bytes(), CharacterClass::parse(to)?.bytes());
    // If `TO` is shorter than `FROM`, its last character is repeated.
    let translated = |byte: u8| match from.iter().rposition(|listed| *listed == byte) {
        Some(at) => to.get(at).or(to.last()).copied(),
        None => Some(byte),
    };
    input.bytes().map(|byte| translated(byte).map(char::from)).collect()
}

/// Evaluates `tr -d SET` or `tr -dc SET`.
fn tr_delete(words: &[&str], input: &str) -> Option<String> {
    let (set, options) = words.split_last()?;
    let keeps_set = match options {
        ["-d"] => false,
        ["-dc" | "-cd"] | ["-d", "-c"] | ["-c", "-d"] => true,
        _ => return None,
    };
    let class = CharacterClass::parse(&set.replace("\\n", "\n"))?;
    Some(input.bytes().filter(|byte| class.contains(*byte) == keeps_set).map(char::from).collect())
}
