//! KL016: a shell script saved the Windows way.
//!
//! Source: bash 5.2, which treats a carriage return as an ordinary character; execve(2), which requires `#!` as the first two bytes.

use crate::base::prelude::*;
use kraftlint_model::ScriptEncodingProblem;
use kraftlint_reading::source::File;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.iter() {
        let Some(saved) = script.encoding_problem else { continue };
        let source = cx.sources.file(script.file);
        let format = script.actions.format_calls().first().map(|f| (f.span, "formats the storage"));
        let start = script.actions.server_starts().first().map(|s| (s.span, "starts Kafka"));
        let topics = script.actions.created_topics().first().map(|t| (t.span, "creates topics"));
        let nodes = cx.model.nodes.iter();
        let run_by: Vec<(&Node, Run)> =
            nodes.filter_map(|node| Some((node, runs(cx, node, source.name())?))).collect();
        let task = format.or(start).or(topics);
        let fails = match saved {
            ScriptEncodingProblem::ByteOrderMark => run_by.iter().any(|(_, run)| run.is_direct),
            _ => task.is_some() || !run_by.is_empty(),
        };
        if !fails {
            continue;
        }
        let mut finding = finding(script.file, source, saved);
        if let Some((span, what)) = task {
            finding = finding.related(span, format!("this {what}"));
        }
        for (node, run) in run_by {
            finding = finding.related(run.span, format!("{node} runs it"));
            cx.blame(node, &mut finding);
        }
        out.push(finding);
    }
}

fn finding(file: FileId, source: &File, saved: ScriptEncodingProblem) -> Finding {
    let (message, label, help) = match saved {
        ScriptEncodingProblem::Crlf => (
            "this script fails because it has Windows line endings (CRLF)",
            "ends with CRLF instead of LF",
            "The shell reads the carriage return as part of a word, and looks for `bash\\r` or \
             `server.properties\\r`. Save the script with LF line endings, and add `*.sh text eol=lf` to \
             .gitattributes.",
        ),
        ScriptEncodingProblem::ByteOrderMark => (
            "this script fails because it starts with a byte order mark",
            "invisible mark before the #!",
            "The container stops with \"exec format error\", because `#!` must be at the very start of the file. Save the script \
             as UTF-8 without a byte order mark.",
        ),
        ScriptEncodingProblem::Utf16 => (
            "this script fails because it is saved as UTF-16",
            "the shell sees a zero in every other byte",
            "The shell stops with \"cannot execute binary file\". Save the script as UTF-8 without a byte order mark.",
        ),
    };
    let first =
        source.bytes().iter().position(|b| matches!(b, b'\r' | b'\n')).unwrap_or(source.bytes().len());
    let finding = Finding::new(Code::KL016, Span::new(file, 0..first), message).label(label).help(help);
    if saved == ScriptEncodingProblem::Utf16 {
        return finding;
    }
    finding.fix(Fix {
        safety: Safety::Safe,
        message: "use Unix line endings".to_owned(),
        edits: as_on_unix(file, source),
    })
}

/// The place that makes a container run a script.
struct Run {
    span: Span,
    /// The system starts it, rather than a shell that is named before it.
    is_direct: bool,
}

/// The place that makes the container of `node` run the script, which is `file` on the host and mounted or copied into the container.
fn runs(cx: &Context<'_>, node: &Node, file: &str) -> Option<Run> {
    let at = node.process?;
    let process: &Process = cx.model.deployment_of(at)?.processes.get(at.process)?;
    let built = node.built_image.as_deref();
    // A build may convert the scripts that it copies.
    let converts = |script: &Script| script.mentions_any(&["dos2unix", "\\r"]);
    let copied =
        built.filter(|b| !b.runs.iter().any(|run| converts(run.actions()))).map_or(&[][..], |b| &b.files);
    let inside = |mount: &Mount| {
        let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
        let below = file.strip_prefix(source.as_str())?;
        if !path::is_below(file, source) {
            return None;
        }

        Some(path::join(mount.target.as_str(), below.trim_start_matches('/')))
    };
    let path = process.mounts.iter().chain(copied).find_map(inside)?;

    let entrypoint = process.entrypoint.as_ref().or(built.and_then(|b| b.entrypoint.as_ref()));
    let command = process.command.as_ref().or(built.and_then(|b| b.command.as_ref()));
    let mut words = [entrypoint, command].into_iter().flatten().flat_map(|w| &w.words).enumerate();
    let Some((at, word)) = words.find(|(_, word)| word.as_str().contains(&path)) else {
        let script =
            process.started().script_calls.iter().find(|call| call.is_in_build && call.path == path)?;
        // A shell runs a script without `#!` itself.
        return Some(Run { span: script.word.span(), is_direct: false });
    };
    Some(Run { span: word.span(), is_direct: at == 0 && word.as_str() == path })
}

/// Removes each CR before an LF, and a byte order mark.
fn as_on_unix(file: FileId, source: &File) -> Vec<Edit> {
    let delete =
        |start: usize, end: usize| Edit { span: Span::new(file, start..end), replacement: String::new() };
    let mark = Some(delete(0, source.content().byte_order_mark_len())).filter(|edit| !edit.span.is_empty());
    let ends = source.bytes().windows(2).enumerate().filter(|(_, pair)| *pair == b"\r\n");
    mark.into_iter().chain(ends.map(|(at, _)| delete(at, at + 1))).collect()
}
