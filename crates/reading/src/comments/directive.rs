//! Comments for kraftlint in each language: how they are found, and how and where one can be written.

use super::template::is_jinja;
use super::{C, CONFIG, PHP, PYTHON, Syntax, XML, scan};
use crate::by_name;
use crate::comment_signs::{CommentSigns, DASHES, HASH, JINJA, MARKUP, REM, SLASHES, is_hcl, split};
use crate::source::without_mark;
use crate::source::{File, FileId, Role, Span, path, role_of};

/// The signs of a new comment in `file`. JSON has none.
pub fn signs_for(file: &File) -> Option<CommentSigns> {
    if is_jinja(file) { Some(JINJA) } else { signs_of_language(file) }
}

/// For a template, those of the file that it becomes.
fn signs_of_language(file: &File) -> Option<CommentSigns> {
    let name = plain_name(file);
    let start = file.content().body().as_bytes().trim_ascii_start();
    Some(match by_name::extension(name) {
        "json" => return None,
        "py" | "rb" | "ex" | "exs" => HASH,
        "sql" | "ksql" => DASHES,
        "bat" | "cmd" => REM,
        "xml" | "csproj" | "md" => MARKUP,
        "config" if start.starts_with(b"<") => MARKUP,
        "mod" | "jaas" | "alloy" | "bicep" | "cue" | "jsonnet" | "libsonnet" | "sbt" => SLASHES,
        _ if by_name::is_source(name)
            || by_name::runner_of(name) == Some(by_name::CommandRunner::Jenkins)
            || is_jaas(file) =>
        {
            SLASHES
        }
        _ if start.strip_prefix(b"{").is_some_and(|rest| rest.trim_ascii().starts_with(b"\"")) => {
            return (role_of(name) == Some(Role::Yaml)).then_some(HASH);
        }
        _ => HASH,
    })
}

/// The comments for kraftlint in a file that has no parser.
pub fn find(id: FileId, file: &File) -> Vec<Span> {
    let text = file.as_str();
    let mut found = Vec::new();
    scan(&syntax(file), text, &mut |comment| {
        let length = text.get(comment.clone()).unwrap_or_default().trim_end().len();
        found.push(comment.start..comment.start + length);
    });

    // These only count on a line of their own.
    let is_batch = signs_of_language(file) == Some(REM);
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if is_batch {
            found.push(at + line.len() - line.trim_start().len()..at + line.trim_end().len());
        }
        at += line.len();
    }

    found.retain(|range| {
        text.get(range.clone()).is_some_and(|one| !one.contains('\n') && split(one).is_some())
    });
    found.into_iter().map(|range| Span::new(id, range)).collect()
}

/// Is a comment on a line of its own in a literal block of YAML, such as a script or a whole file?
pub fn is_in_literal_block(file: &File, comment: Span) -> bool {
    let before = file.bytes().get(..comment.range().start).unwrap_or_default();
    let indent = before.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
    indent.trim_ascii().is_empty() && block_sign(before, indent.len()) == Some(b'|')
}

/// The `|` or `>` of the block scalar that a line with this indentation is in, after the text `before`.
fn block_sign(before: &[u8], mut indent: usize) -> Option<u8> {
    for line in before.rsplit(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_end) {
        let own = line.len() - line.trim_ascii_start().len();
        if indent == 0 {
            break;
        }
        if own >= indent || matches!(line.get(own), None | Some(b'#')) {
            continue;
        }
        if let [.., b' ', sign @ (b'|' | b'>')] | [.., b' ', sign @ (b'|' | b'>'), b'-' | b'+'] = line {
            return Some(*sign);
        }
        indent = own;
    }
    None
}

/// Would a new comment at the byte `at` leave the file's meaning alone? In doubt, it would not.
///
/// Strings in YAML, scripts and property files are left to their parsers, which find no comment there.
pub fn fits(file: &File, at: usize) -> bool {
    const FIRST_LINES: [&str; 7] =
        ["#!", "<?", "#cloud-config", "# syntax=", "# escape=", "#jinja2:", "# -*-"];

    let text = file.as_str();
    let Some((before, after)) = text.split_at_checked(at) else { return false };
    if without_mark(before).trim().is_empty() && FIRST_LINES.iter().any(|line| after.starts_with(line)) {
        return false;
    }

    let name = plain_name(file);
    let is_continued = before.lines().next_back().is_some_and(|line| match by_name::extension(name) {
        "properties" if line.trim_start().starts_with('#') => false,
        "ps1" => line.ends_with('`'),
        "bat" | "cmd" => line.ends_with('^'),
        // systemd and Docker skip a comment between two parts of a line.
        "service" | "container" => false,
        _ => line.ends_with('\\') && !name.contains("ockerfile") && !name.contains("ontainerfile"),
    });
    if is_continued {
        return false;
    }

    // In a block of YAML it is a part of the value, so it would change a command and replace its container. A pipeline has no such container.
    let line = after.trim_start_matches(' ');
    if role_of(name) == Some(Role::Yaml)
        && let Some(sign) = block_sign(before.as_bytes(), after.len() - line.len())
    {
        return sign == b'|' && (is_property(line) || by_name::has_commands(file.name()));
    }
    if role_of(name).is_some_and(|role| role != Role::Lookalike) || by_name::is_shell(file) {
        return true;
    }

    let code = scan(&syntax(file), before, &mut |_| {});
    if signs_of_language(file) == Some(MARKUP) {
        return code.rfind('<') <= code.rfind('>') && code.rfind("<![CDATA[") <= code.rfind("]]>");
    }

    // A Vagrantfile's here-documents have scripts and property files, which take comments. JSON and XML do not.
    let takes_comments = by_name::is_for_provisioning(name)
        && !is_hcl(file)
        && line.trim_start().starts_with(char::is_alphabetic);
    !ends_in_string(&code) && (takes_comments || !ends_in_here_document(&code))
}

fn is_property(line: &str) -> bool {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'));
    let key = line.strip_suffix(rest).unwrap_or_default();
    (key.contains('.') || key == "listeners") && rest.trim_start().starts_with('=')
}

fn ends_in_string(code: &str) -> bool {
    let code = code.replace("\\\\", "").replace("\\\"", "").replace("'\"'", "");
    let opens_single = |line: &&str| line.matches('\'').count() % 2 == 1 && !line.contains(['"', '&', '<']);
    code.matches('"').count() % 2 == 1 || code.lines().filter(opens_single).count() % 2 == 1
}

/// As in Terraform, Ruby and PHP.
fn ends_in_here_document(code: &str) -> bool {
    let mut end = None;
    for line in code.lines() {
        if let Some(word) = end {
            end = (!line.trim_start().starts_with(word)).then_some(word);
            continue;
        }
        let Some((_, rest)) = line.rsplit_once("<<") else { continue };
        let mut words = rest.trim_start_matches(['-', '~', '\'', '"']).split(|c: char| !c.is_alphabetic());
        end = words.next().filter(|word| !word.is_empty());
    }
    end.is_some()
}

fn syntax(file: &File) -> Syntax {
    let name = plain_name(file);
    match (by_name::extension(name), signs_of_language(file)) {
        ("php" | "jsonnet" | "libsonnet" | "tfvars" | "nomad", _) => PHP,
        ("toml", _) => PYTHON,
        (_, Some(MARKUP)) => XML,
        (_, Some(SLASHES)) => Syntax { before_line: &[], long_quotes: &["\"\"\"", "'''", "`"], ..C },
        // Kafka and systemd take the rest of a line for a part of the value.
        _ if by_name::has_plain_extension(name) => {
            Syntax { before_word: &[], before_line: &["#", ";", "//"], ..CONFIG }
        }
        _ => Syntax { ..*Syntax::of(name) },
    }
}

/// Without its folder, and without the extension of a template.
fn plain_name(file: &File) -> &str {
    let name = path::file_name(file.name());
    name.rsplit_once('.').filter(|_| by_name::is_template(name)).map_or(name, |(stem, _)| stem)
}

/// It begins with a section such as `KafkaServer {`, or has only the entry for one.
fn is_jaas(file: &File) -> bool {
    if role_of(plain_name(file)).is_some_and(|role| role != Role::Lookalike) || by_name::is_shell(file) {
        return false;
    }
    let code = scan(&C, file.content().body(), &mut |_| {});
    let first = code.trim_start().split(|c: char| c.is_whitespace() || c == '{').next().unwrap_or_default();
    !first.contains('=') && ["Server", "Client", "LoginModule"].iter().any(|end| first.ends_with(end))
        || plain_name(file).contains("jaas.")
}
