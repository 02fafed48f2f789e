//! Comments for kraftlint in a Jinja template. They must leave the rendered bytes as they are, or a handler restarts Kafka.
//!
//! Source: `oracle/ansible/handlers`.

use crate::by_name;
use crate::comment_signs::{CommentSigns, JINJA, split};
use crate::source::without_mark;
use crate::source::{File, FileId, Span, TemplateOptions};

/// Takes its line end with it, and the indent of the next line.
const TRIMMING: CommentSigns = CommentSigns { close: "-#}", ..JINJA };

const TAGS: [(&str, &str); 3] = [("{{", "}}"), ("{%", "%}"), ("{#", "#}")];

/// Does Jinja fill it in?
pub fn is_jinja(file: &File) -> bool {
    file.template.is_some() || matches!(by_name::extension(file.name()), "j2" | "jinja" | "jinja2")
}

/// The `{# … #}` comments for kraftlint. They only count on a line of their own.
pub fn find(id: FileId, file: &File) -> Vec<Span> {
    let (mut found, mut at) = (Vec::new(), 0);
    if !is_jinja(file) {
        return found;
    }
    for line in file.as_str().split_inclusive('\n') {
        let text = without_mark(line).trim_ascii();
        if split(text).is_some_and(|(signs, _)| signs == JINJA) {
            let end = at + line.trim_ascii_end().len();
            found.push(Span::new(id, end - text.len()..end));
        }
        at += line.len();
    }
    found
}

/// A comment that says `text`, to go above the line that starts at the byte `at`. `None` if any would change the result.
pub fn line_above(file: &File, at: usize, text: &str) -> Option<String> {
    let (before, after) = (file.text(0..at), file.text(at..file.bytes().len()));
    let line = after.lines().next().unwrap_or_default();
    let indent = line.strip_suffix(line.trim_start())?;
    let options = options(file, &before);

    let trims_backwards = ["{{-", "{%-", "{#-"].iter().any(|tag| after.trim_start().starts_with(tag));
    if options.has_other_signs || trims_backwards || ends_in_tag(&before) || keeps_carriage_returns(file) {
        return None;
    }

    if ["-}}", "-%}", "-#}"].iter().any(|tag| before.trim_end().ends_with(tag)) {
        return Some(format!("{indent}{}", TRIMMING.around(text)?));
    }
    if !options.keeps_line_ends {
        // Jinja would print an indent.
        return JINJA.around(text);
    }

    // The indent of the comment takes the place of the one that it trims.
    let loses_space = line == indent || (options.strips_indents && !indent.is_empty());
    if loses_space { None } else { Some(format!("{indent}{}", TRIMMING.around(text)?)) }
}

/// Those of its task, and of a first line such as `#jinja2: trim_blocks: False`.
fn options(file: &File, start: &str) -> TemplateOptions {
    let header = start.strip_prefix("#jinja2:").and_then(|rest| rest.lines().next());
    let header = header.unwrap_or_default().replace(' ', "");
    let mut options = file.template.unwrap_or_default();
    options.keeps_line_ends |= header.contains("trim_blocks") && !header.contains("trim_blocks:True");
    options.strips_indents |= header.contains("lstrip_blocks") && !header.contains("lstrip_blocks:False");
    options.has_other_signs |= header.contains("comment_");
    options
}

/// Also between `{% raw %}` and its end.
fn ends_in_tag(text: &str) -> bool {
    let statements = text.rsplit("{%").filter_map(|tag| Some(tag.split_once("%}")?.0));
    let mut words = statements.map(|statement| statement.trim_matches(['-', '+', ' ']));
    words.find(|word| matches!(*word, "raw" | "endraw")) == Some("raw")
        || TAGS.iter().any(|(open, close)| text.rfind(open) > text.rfind(close))
}

/// Ansible only changes the line ends of a file that has a tag.
fn keeps_carriage_returns(file: &File) -> bool {
    let text = file.text(0..file.bytes().len());
    text.contains('\r') && !TAGS.iter().any(|(open, _)| text.contains(open))
}
