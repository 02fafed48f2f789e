//! Parses each kind of file that has commands: shell scripts, makefiles, systemd units and Quadlets.

use super::{Script, ShellOptions, makefile, parse, parse_script, quadlet, text_of, unit};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Sources, Span, is_makefile, path};
use kraftlint_reading::text::{Slice, Text};

/// The drop-in files of each unit that has any, in the order in which systemd reads them.
pub type DropIns = HashMap<FileId, Vec<FileId>>;

/// Parses a shell script, a systemd unit, a Quadlet or a makefile, depending on the file's `name`.
pub fn parse_file(file: FileId, name: &str, source: &str) -> Script {
    if name.ends_with(".service") || unit_of_drop_in(name).is_some() {
        parse_unit(file, source)
    } else if name.ends_with(".container") {
        let words = quadlet::command(name, text_of(file, source).slice());
        Script {
            comments: comment_lines(file, source),
            ..parse::run_argv(&words.unwrap_or_default(), ShellOptions::default())
        }
    } else if is_makefile(name) {
        Script { comments: comment_lines(file, source), ..parse_makefile(&text_of(file, source), &|_| None) }
    } else {
        parse_script(file, source)
    }
}

/// Like [`parse_file`], but parses a systemd unit together with its `drop_ins`.
pub fn parse_source(sources: &Sources, file: FileId, drop_ins: &DropIns) -> Script {
    let Some(unit_drop_ins) = drop_ins.get(&file) else {
        return parse_file(file, sources.name(file), sources.file(file).as_str());
    };
    let (mut texts, mut comments) = (Vec::new(), Vec::new());
    for &part in std::iter::once(&file).chain(unit_drop_ins) {
        let source = sources.file(part).as_str();
        texts.push(text_of(part, source));
        comments.extend(comment_lines(part, source));
    }
    Script { comments, ..unit::script(&texts) }
}

/// Returns `true` unless the name is that of a systemd service, a Quadlet or a makefile.
pub fn is_shell_script(name: &str) -> bool {
    !name.ends_with(".service") && !name.ends_with(".container") && !is_makefile(name)
}

/// Parses a shell script or a makefile, assuming that each unknown `${NAME:-default}` has its default.
///
/// A command is listed as it is written, and again for each iteration of a loop and each call of a function.
pub fn parse_with_defaults(file: FileId, name: &str, source: &str) -> Script {
    let text = text_of(file, source);
    let run = if is_makefile(name) { makefile::script_with_defaults } else { parse::run_with_defaults };
    let mut script = run(text.slice(), ShellOptions::default());
    let unrolled = run(text.slice(), ShellOptions { unrolls: true, ..ShellOptions::default() });
    script.commands.extend(unrolled.commands);
    script
}

/// Parses a makefile with the variables of the files that it includes. `read` returns the text of an included file.
pub fn parse_makefile(makefile: &Text, read: &dyn Fn(&str) -> Option<String>) -> Script {
    makefile::script(makefile.slice(), read)
}

/// Parses a systemd unit.
pub fn parse_unit(file: FileId, source: &str) -> Script {
    Script { comments: comment_lines(file, source), ..unit::script(&[text_of(file, source)]) }
}

/// Returns each `key=value` of a unit or a drop-in file.
pub fn unit_settings(file: FileId, source: &str) -> Vec<(String, Text)> {
    unit::settings(text_of(file, source).slice())
}

/// Returns the unit that a drop-in file belongs to: `kafka.service` for `kafka.service.d/override.conf`.
pub fn unit_of_drop_in(name: &str) -> Option<&str> {
    path::parent(name).strip_suffix(".d").filter(|unit| unit.ends_with(".service") && name.ends_with(".conf"))
}

/// Returns the lines of a unit, a makefile or a Dockerfile that only have a comment.
pub fn comment_lines(file: FileId, source: &str) -> Vec<Span> {
    let text = text_of(file, source);
    let lines = text.slice().split(b'\n').map(Slice::trim);
    lines.filter(|line| line.as_str().starts_with(['#', ';'])).map(Slice::span).collect()
}
