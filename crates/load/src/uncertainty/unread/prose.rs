//! Blanks out the parts of a file that may mention a setting without setting it.

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_parts;
use kraftlint_model::uncertainty::doubts;
use kraftlint_reading::source::role_of;

/// Returns the [code](Reader::code) of `file`, with each byte at its original offset.
///
/// In a script, commands that only search for a key are blanked out, too. In YAML, so are the words of schemas and descriptions.
pub(crate) fn without_prose(reader: &Reader<'_>, file: FileId) -> Vec<u8> {
    let source = reader.sources.file(file);
    let role = role_of(source.name());
    let mut code = reader.code(file).as_str().as_bytes().to_vec();

    if role == Some(Role::Script) || by_name::has_shell_shebang(source.bytes()) {
        blank_searches(&mut code, reader, file);
    }
    if role == Some(Role::Yaml) {
        blank_ineffective_yaml(&mut code, reader, file);
    }
    code
}

fn blank_searches(code: &mut [u8], reader: &Reader<'_>, file: FileId) {
    for command in reader.script(file).commands.iter() {
        if command.span.file == file && only_searches(command) {
            code.get_mut(command.span.range()).unwrap_or_default().fill(b' ');
        }
    }
}

/// Returns `true` for a command that names a key without giving it a value, such as `grep node.id`, `sed -n s/node.id=//p` or
/// `pattern="node.id="`.
fn only_searches(command: &Command) -> bool {
    let is_bare_key =
        |value: &Text| doubts::CLUSTER_CRITICAL_KEYS.contains(&value.as_str().trim_matches(['^', '=']));
    match command.program() {
        "egrep" | "grep" | "pgrep" | "rg" => true,
        "awk" => command.is_substituted(),
        "sed" => command.has_word("-n"),
        // A plain assignment has no program.
        "" | "local" | "readonly" => command.assignments.iter().any(|(_, value)| is_bare_key(value)),
        _ => false,
    }
}

/// Blanks out the letters outside the keys and values that may have an effect.
fn blank_ineffective_yaml(code: &mut [u8], reader: &Reader<'_>, file: FileId) {
    // The file is treated as configuration, in which everything but descriptions may have an effect.
    let is_read_by_known_program = true;
    let effective_parts =
        yaml_parts::effective_spans(&reader.yaml(file), reader.sources.name(file), is_read_by_known_program);

    let mut prose_start = 0;
    for part in effective_parts {
        blank_letters(code.get_mut(prose_start..part.range().start).unwrap_or_default());
        prose_start = part.range().end;
    }
    blank_letters(code.get_mut(prose_start..).unwrap_or_default());
}

fn blank_letters(prose: &mut [u8]) {
    for byte in prose.iter_mut().filter(|byte| byte.is_ascii_alphabetic()) {
        *byte = b' ';
    }
}
