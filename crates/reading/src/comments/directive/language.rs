//! Infers the language of a file from its name and content, to choose the comment syntax in which directives are read and written.

use crate::by_name::{self, CommandRunner};
use crate::comment_signs::{CommentSigns, DASHES, HASH, JINJA, MARKUP, REM, SLASHES};
use crate::comments::scanner::without_comments;
use crate::comments::syntax::{C, CONFIG, CommentSyntax, PHP, PYTHON, XML};
use crate::comments::template::is_jinja;
use crate::source::{File, Role, path, role_of};

/// Returns the delimiters for a new comment in `file`, or `None` for JSON, which has no comments.
pub fn signs_for_new_comment(file: &File) -> Option<CommentSigns> {
    if is_jinja(file) { Some(JINJA) } else { signs_of_language(file) }
}

/// Returns the comment delimiters of the file's language, or `None` for JSON. For a template, this is the language of its output.
pub(super) fn signs_of_language(file: &File) -> Option<CommentSigns> {
    let name = rendered_name(file);
    let content = file.content().body().as_bytes().trim_ascii_start();
    match by_name::extension(name) {
        "json" => return None,
        "py" | "rb" | "ex" | "exs" => return Some(HASH),
        "sql" | "ksql" => return Some(DASHES),
        "bat" | "cmd" => return Some(REM),
        "xml" | "csproj" | "md" => return Some(MARKUP),
        // .NET's `App.config` is XML.
        "config" if content.starts_with(b"<") => return Some(MARKUP),
        "mod" | "jaas" | "alloy" | "bicep" | "cue" | "jsonnet" | "libsonnet" | "sbt" => return Some(SLASHES),
        _ => {}
    }

    if by_name::is_source_code(name)
        || by_name::command_runner(name) == Some(CommandRunner::Jenkins)
        || is_jaas(file)
    {
        return Some(SLASHES);
    }

    // A YAML file can have comments even if it is written like JSON.
    let looks_like_json = content.strip_prefix(b"{").is_some_and(|rest| rest.trim_ascii().starts_with(b"\""));
    if looks_like_json && role_of(name) != Some(Role::Yaml) {
        return None;
    }
    Some(HASH)
}

/// Returns the syntax with which to search `file` for directives.
pub(super) fn comment_syntax(file: &File) -> CommentSyntax {
    let name = rendered_name(file);
    match (by_name::extension(name), signs_of_language(file)) {
        // These languages have both `//` and `#` comments.
        ("php" | "jsonnet" | "libsonnet" | "tfvars" | "nomad", _) => PHP,
        // TOML has `#` comments and triple-quoted strings.
        ("toml", _) => PYTHON,
        (_, Some(MARKUP)) => XML,
        (_, Some(SLASHES)) => {
            CommentSyntax { at_line_start: &[], multiline_quotes: &["\"\"\"", "'''", "`"], ..C }
        }
        // In a file such as `kafka.conf`, Kafka and systemd treat a `#` after a value as part of the value.
        _ if by_name::has_generic_extension(name) => {
            CommentSyntax { at_word_start: &[], at_line_start: &["#", ";", "//"], ..CONFIG }
        }
        _ => *CommentSyntax::for_file_name(name),
    }
}

/// Returns the file's name without its folder and without a template extension, such as `app.conf` for `files/app.conf.j2`.
pub(super) fn rendered_name(file: &File) -> &str {
    let name = path::file_name(file.name());
    match name.rsplit_once('.') {
        Some((stem, _)) if by_name::is_template(name) => stem,
        _ => name,
    }
}

/// Returns `true` for the formats that kraftlint has a parser for: YAML, property files, scripts and env files.
pub(super) fn has_parser(file: &File) -> bool {
    role_of(rendered_name(file)).is_some_and(|role| role != Role::Lookalike) || by_name::is_shell_script(file)
}

/// Returns `true` if `file` looks like a JAAS configuration.
///
/// Such a file starts with a section such as `KafkaServer {` or with a login module, or has a name such as `kafka_jaas.conf`.
/// A file for which [`has_parser`] holds, such as `jaas.properties`, never counts.
fn is_jaas(file: &File) -> bool {
    if has_parser(file) {
        return false;
    }

    let code = without_comments(&C, file.content().body());
    let first_word =
        code.trim_start().split(|c: char| c.is_whitespace() || c == '{').next().unwrap_or_default();
    let starts_like_jaas = !first_word.contains('=')
        && ["Server", "Client", "LoginModule"].iter().any(|suffix| first_word.ends_with(suffix));
    starts_like_jaas || rendered_name(file).contains("jaas.")
}
