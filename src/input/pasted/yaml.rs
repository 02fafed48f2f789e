//! Where YAML starts and ends, and which part of a compose file it is.

use super::caption::{FILE, is_file_label};
use super::lines::{PastedLine, dedent, filled};
use super::shape::LineShape;

const FIRST_KEYS: [&str; 3] = ["services", "version", "apiVersion"];

/// The level of a compose file that is only made to read an env file.
pub(super) const ONLY_VARIABLES: usize = 4;

/// What a part of a compose file lacks above it.
pub(super) fn header(level: usize, service: &str) -> String {
    match level {
        0 => String::new(),
        1 => "services:\n".to_owned(),
        2 => format!("services:\n  {service}:\n"),
        ONLY_VARIABLES => format!("services:\n  {service}:\n    env_file: .env\n"),
        _ => format!("services:\n  {service}:\n    environment:\n"),
    }
}

/// `Before:` and `compose.yml:` look like keys too, but announce a file.
pub(super) fn starts(lines: &[PastedLine<'_>]) -> bool {
    let Some((first, rest)) = lines.split_first() else { return false };
    let key = first.key();
    if FIRST_KEYS.contains(&key) || key.starts_with("x-") || is_variable(first) {
        return true;
    }
    if key.is_empty() || FILE.is_match(key) || first.is_sentence() {
        return false;
    }

    let Some(next) = filled(rest).next() else { return false };
    let is_item = next.text.trim_start().starts_with("- ");
    match first.value() {
        "" if FIRST_KEYS.contains(&next.key()) => false,
        "" => is_item || next.shape == LineShape::Yaml && next.indent() > first.indent(),
        _ => next.shape == LineShape::Yaml,
    }
}

fn is_variable(line: &PastedLine<'_>) -> bool {
    let key = line.key();
    line.shape == LineShape::Yaml
        && key.contains('_')
        && !key.contains(char::is_lowercase)
        && !line.value().contains([' ', '，'])
}

/// It takes lines that are not valid too, so that the mistake is reported.
pub(super) fn length(lines: &[PastedLine<'_>], is_fenced: bool) -> usize {
    let Some(first) = lines.first() else { return 0 };
    let (mut length, mut indent) = (1, first.indent());
    for (at, line) in lines.iter().enumerate().skip(1) {
        let is_outer = line.indent() <= indent;
        let is_other_file = line.source != first.source && line.shape != LineShape::Blank;
        if is_other_file
            || line.shape.is_border() && (is_outer || is_fenced)
            || is_outer && is_file_label(line)
        {
            break;
        }
        if matches!(line.shape, LineShape::Blank | LineShape::Comment) || line.text.trim() == "---" {
            continue;
        }

        if is_outer && line.shape != LineShape::Ellipsis {
            if !goes_on(lines.get(at..).unwrap_or_default(), at == length, is_fenced) {
                break;
            }
            indent = line.indent();
        }
        length = at + 1;
    }
    length
}

/// Is the first of these lines, which is not indented, still in the file?
fn goes_on(lines: &[PastedLine<'_>], is_adjacent: bool, is_fenced: bool) -> bool {
    let Some((line, rest)) = lines.split_first() else { return false };
    let is_entry =
        line.shape == LineShape::Yaml && !line.value().is_empty() || line.text.trim_start().starts_with("- ");
    let is_inside = rest.first().is_some_and(|next| {
        next.indent() > line.indent()
            && !FIRST_KEYS.contains(&next.key())
            && !matches!(
                next.shape,
                LineShape::Variable | LineShape::Setting | LineShape::Log | LineShape::Command
            )
    });

    starts(lines) || is_entry && !line.is_sentence() && (is_adjacent || is_fenced) || is_adjacent && is_inside
}

/// How many lines of the [`header`] it lacks; `None` if it is not from a compose file.
pub(super) fn level(lines: &[PastedLine<'_>]) -> Option<usize> {
    let first = filled(lines).next()?;
    let has = |keys: &[&str], indent: usize| {
        lines.iter().any(|line| line.indent() <= indent && keys.contains(&line.key()))
    };
    let of_service = ["environment", "env_file", "container_name"];
    let inner = filled(lines).map(PastedLine::indent).find(|indent| *indent > first.indent());

    if has(&["apiVersion", "hosts", "tasks", "jobs", "spring"], inner.unwrap_or(first.indent())) {
        return None;
    }
    if has(&["services"], first.indent()) || first.key() == "version" {
        return Some(0);
    }
    if is_variable(first) {
        return Some(3);
    }

    let is_container = lines.iter().any(|line| line.key() == "image" || line.key().starts_with("KAFKA_"));
    if !is_container || first.text.starts_with('-') || first.key().starts_with("x-") {
        return None;
    }
    if has(&of_service, first.indent()) { Some(2) } else { has(&of_service, inner?).then_some(1) }
}

/// Makes the lines fit below `services`.
pub(super) fn keep_services(lines: &mut Vec<PastedLine<'_>>) {
    let indent = filled(lines).next().map_or(0, PastedLine::indent);
    let is_section =
        |line: &PastedLine<'_>| line.indent() <= indent && ["volumes", "networks"].contains(&line.key());
    lines.truncate(lines.iter().position(is_section).unwrap_or(lines.len()));

    // A selection often starts at the first name, so only the other services are indented.
    let rest = lines
        .split_off(lines.iter().position(|line| line.indent() > indent && line.shape.has_key()).unwrap_or(0));
    let is_ragged =
        indent == 0 && filled(&rest).map(PastedLine::indent).min() < rest.first().map(PastedLine::indent);
    lines.extend(if is_ragged { dedent(&rest) } else { rest });
}

/// Removes each key below which all is left out.
pub(super) fn remove_empty_keys(lines: &mut Vec<PastedLine<'_>>) {
    let mut below: Option<PastedLine<'_>> = None;
    lines.reverse();
    lines.retain(|line| {
        let has_content = below
            .is_some_and(|next| next.indent() > line.indent() || next.text.trim_start().starts_with('-'));
        let stays = has_content || line.key().is_empty() || !line.value().is_empty() || is_variable(line);
        if stays && !line.shape.is_filler() {
            below = Some(*line);
        }
        stays
    });
    lines.reverse();
}
