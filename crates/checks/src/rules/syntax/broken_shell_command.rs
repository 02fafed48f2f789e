//! KL017: a container's command that its shell cannot parse, or in which YAML's `>` has joined two lines.
//!
//! Source: YAML 1.2.2, "Line Folding"; POSIX, "Shell Grammar".

use super::folded_lines::FoldedScript;
use crate::base::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;
use kraftlint_knowledge::script::{self, ScriptLaunch, ShellSyntaxError, SyntaxErrorKind};

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (at, process) in cx.processes().filter(|(_, process)| !process.workload().is_template) {
        let node = cx.model.node_of(at);
        let built = node.map_or(&process.built, |node| &node.built_image);
        let words = Vec::from_iter(process.start_words(built.as_deref()).flat_map(|part| part.words.clone()));
        if words.is_empty() || node.is_none() && !has_kafka_image(cx, process) {
            continue;
        }

        // With further words, the shell only gets a part of the command, which KL627 reports.
        let is_whole = |script: &Text| words.last().is_some_and(|last| last.span() == script.span());
        if let Some(script) = script::inline_script(&words).filter(is_whole)
            && let Some(finding) = in_inline_script(cx, process, node, &script)
        {
            out.push(finding);
        } else if node.is_some() {
            for (path, script) in called_scripts(cx, process) {
                let Some(finding) = unparsable(cx, process, &script) else { continue };
                if is_meant_to_start(cx, &script) && !may_change_before_start(process, path, &script) {
                    out.push(stops_nodes(cx, finding, process, node));
                }
            }
        }
    }
}

fn has_kafka_image(cx: &Context<'_>, process: &Process) -> bool {
    let images = &cx.settings_of_process(process).images;
    process.image.as_ref().is_some_and(|name| image::identify(name, images).is_kafka())
}

/// The user's shell scripts that the container runs at its start, each with its path in the container.
fn called_scripts<'p>(cx: &Context<'_>, process: &'p Process) -> Vec<(&'p str, Text)> {
    let started = process.started();
    let mut scripts = Vec::new();
    for call in started.script_calls.iter().filter(|call| !call.is_in_build) {
        let file = cx.sources.file(call.file);
        if call.launch != ScriptLaunch::Direct || by_name::is_shell_script(file) {
            scripts.push((call.path.as_str(), script::text_of(call.file, file.as_str())));
        }
    }
    // A script from a ConfigMap has no file of its own.
    let calls = started.script.commands.iter().filter(|command| command.only_starts_commands);
    for path in distinct(calls.flat_map(Command::texts)) {
        if let Some(mount) = process.mount_at(path)
            && let MountSource::Content(text) = &mount.source
            && (by_name::has_sh_extension(path) || by_name::has_shell_shebang(text.as_str().as_bytes()))
        {
            scripts.push((path, text.clone()));
        }
    }
    scripts
}

/// Whether the container edits the script at `path`, or a tool fills in a part of it.
fn may_change_before_start(process: &Process, path: &str, script: &Text) -> bool {
    let mut written = process.started().script.commands.iter().filter_map(script::files_written_by).flatten();
    written.any(|file| path::file_name(file.as_str()) == path::file_name(path))
        || script::without_prose(script).known_str().is_none()
        || has_placeholder(script)
}

/// Whether a script has a part that is not meant for the shell, such as `{{ host }}`, `#{Host}#` or `<EXTERNAL_IP>`.
fn has_placeholder(script: &Text) -> bool {
    let code = script::without_prose(script);
    // `sort <in >out` has a space before its `>`.
    let is_name = |inside: &str| {
        inside.starts_with(char::is_alphabetic) && !inside.ends_with(' ') && !inside.contains('\n')
    };
    let mut bracketed = code.as_str().split('<').skip(1).filter_map(|rest| Some(rest.split_once('>')?.0));
    script.as_str().contains("}#")
        || contains_any(code.as_str(), &["{{", "{%", "%{", "<%"])
        || bracketed.any(is_name)
}

fn in_inline_script(
    cx: &Context<'_>,
    process: &Process,
    node: Option<&Node>,
    script: &Text,
) -> Option<Finding> {
    let folded = FoldedScript::of(cx, script);
    let in_comment = folded.as_ref().and_then(|folded| folded_into_comment(process, script, folded));
    // A comment below the start of Kafka only hides later commands, such as one that creates a topic.
    let still_starts = in_comment.is_some() && starts_kafka(script);
    let mut finding = in_comment
        .or_else(|| unparsable(cx, process, script))
        .or_else(|| start_as_argument(process, script, folded.as_ref()?))
        .filter(|_| !has_placeholder(script))?;

    if let Some(header) = folded.filter(FoldedScript::is_valid_unfolded).and_then(|folded| folded.header) {
        finding = finding.related(header, "joins the lines below with spaces");
    }
    if still_starts || node.is_none() && !is_meant_to_start(cx, script) {
        return Some(cx.about(node, finding));
    }
    Some(stops_nodes(cx, finding, process, node))
}

/// Makes an error of a finding that keeps Kafka from starting in this container.
fn stops_nodes(cx: &Context<'_>, finding: Finding, process: &Process, node: Option<&Node>) -> Finding {
    let finding = finding
        .severity(Severity::Error)
        .effect(Effect::RefusesStart, None)
        .summary(format!("the command of {process} does not start Kafka"));
    let nodes = node.map_or_else(|| nodes_in_mounted_files(cx, process), |node| vec![node]);
    nodes.into_iter().fold(finding, |finding, node| cx.about(node, finding))
}

/// A container whose command starts no server is not a node, so the property file that it mounts is a node of its own.
fn nodes_in_mounted_files<'m>(cx: &Context<'m>, process: &Process) -> Vec<&'m Node> {
    let files = process.mounts.iter().filter_map(|mount| cx.sources.find(mount.source_in_project()?));
    let files = Vec::from_iter(files);
    cx.model.nodes.iter().filter(|node| node.process.is_none() && files.contains(&node.anchor.file)).collect()
}

fn unparsable(cx: &Context<'_>, process: &Process, script: &Text) -> Option<Finding> {
    let error = script::syntax_error(script.as_str())?;
    // envsubst makes `$(hostname)` of `${DOLLAR}(hostname)`, and BOSH and Concourse fill in `((name))`.
    let (before, rest) = script.as_str().split_at_checked(error.token.start)?;
    if rest.starts_with("((") || rest.starts_with('(') && before.ends_with(['(', '}', HOLE]) {
        return None;
    }
    let earlier = script::parse_words(script.slice().range(0..error.valid_length));
    if !earlier.commands.iter().all(lets_script_continue) {
        return None;
    }

    let token = script.slice().range(error.token.clone());
    let message = format!("the shell of {process} cannot parse its command");
    let (label, advice) = describe(&error);
    let advice = match FoldedScript::of(cx, script) {
        Some(folded) if folded.is_valid_unfolded() => folded.advice().to_owned(),
        Some(_) if error.kind == SyntaxErrorKind::Unexpected => {
            format!("{advice} YAML joins these lines, so separate the commands with `;`.")
        }
        _ => advice,
    };
    let finding = Finding::at(Code::KL017, token, message).label(label).help(format!(
        "{advice} The shell exits with a syntax error, and does not run the rest of the command."
    ));
    Some(finding)
}

/// A shell runs each line before it parses the next one, so it never sees an error below `exec kafka-server-start.sh`.
fn lets_script_continue(command: &Command) -> bool {
    if script::is_in_background(command) || command.only_starts_commands {
        return true;
    }
    let program = command.program();
    let is_short = program.is_empty() || script::is_utility(program) || script::is_kafka_tool(program);
    let may_block = matches!(program, "exit" | "return" | "tail" | "wait") || command.has_word("infinity");
    is_short && !may_block && !script::starts_server(command)
}

/// The label and the advice for a syntax error.
fn describe(error: &ShellSyntaxError) -> (String, String) {
    match error.kind {
        SyntaxErrorKind::Unexpected => (
            "the shell does not expect this here".to_owned(),
            "Look for a missing `;`, quote or keyword before this place.".to_owned(),
        ),
        SyntaxErrorKind::Unclosed(closer) if closer.starts_with(char::is_alphabetic) => (
            format!("has no matching `{closer}`"),
            format!("Add the missing `{closer}`. It must start a line, or follow a `;`."),
        ),
        SyntaxErrorKind::Unclosed(closer) => {
            ("is never closed".to_owned(), format!("Add the closing {closer}."))
        }
        SyntaxErrorKind::MissingOperand => {
            ("nothing follows this".to_owned(), "Remove this operator, or complete the command.".to_owned())
        }
    }
}

/// A comment runs to the end of its line, so it includes all lines that YAML has joined to it.
fn folded_into_comment(process: &Process, script: &Text, folded: &FoldedScript) -> Option<Finding> {
    let comments = script::parse_words(script.slice()).comments;
    for join in &folded.joins {
        let place = script.slice().range(*join..join + 1).span();
        let Some(comment) = comments.iter().find(|comment| comment.contains(place)) else { continue };
        let next_line = line_after(script, folded, *join).as_str().trim_start();
        let runs_kafka = |word: &str| names_start(word) || script::is_kafka_tool(path::file_name(word));
        if next_line.starts_with('#') || !next_line.split_whitespace().any(runs_kafka) {
            continue;
        }

        let end = folded.joins.iter().map(|join| script.slice().range(*join..join + 1).span().start);
        let end = end.filter(|end| *end > comment.start).min()?;
        let advice = folded.literal_block_advice().unwrap_or("Move the comments out of the command.");
        let message =
            format!("{process} does not run the commands after this comment, because YAML joins them to it");
        let finding = Finding::new(Code::KL017, Span { end, ..*comment }, message)
            .label("the following lines become part of this comment")
            .help(advice);
        if hides_removal(script, folded, *comment) {
            return Some(
                finding
                    .advise("The comment also hides an `rm`. If that deletes Kafka's data, remove it first."),
            );
        }
        return Some(finding);
    }
    None
}

/// Whether one of the lines that YAML has joined to `comment` runs `rm`.
fn hides_removal(script: &Text, folded: &FoldedScript, comment: Span) -> bool {
    let lines = folded.joins.iter().map(|join| line_after(script, folded, *join).trim());
    let mut hidden = lines.filter(|line| comment.contains(line.span()));
    hidden.any(|line| line.as_str().split_whitespace().any(|word| word == "rm"))
}

/// `sleep 5` and `kafka-server-start.sh` on two joined lines are one call of `sleep`.
fn start_as_argument(process: &Process, script: &Text, folded: &FoldedScript) -> Option<Finding> {
    let commands = script::parse_words(script.slice()).commands;
    // An earlier mention, as in `chmod +x`, may well be an argument.
    let command = commands.iter().rfind(|command| command.texts().any(names_start))?;
    let program = command.program();
    let takes_no_command =
        matches!(program, "cd" | "chmod" | "chown" | "cp" | "echo" | "export" | "mkdir" | "rm" | "sleep");
    let is_last = commands.last().is_some_and(|last| last.span == command.span);
    if !takes_no_command || !is_last || !command.writes.is_empty() {
        return None;
    }

    let mut lines = folded.joins.iter().map(|join| line_after(script, folded, *join).trim());
    let line = lines.rfind(|line| {
        let first_word = line.as_str().trim_start_matches("exec ").split(' ').next().unwrap_or_default();
        names_start(first_word) && command.span.start < line.span().start
    })?;
    let message =
        format!("{process} does not start Kafka, because YAML joins this line to the `{program}` before it");
    let finding = Finding::at(Code::KL017, line, message)
        .label(format!("treated as arguments of `{program}`"))
        .help(folded.advice());
    Some(finding)
}

/// The line of the file that follows the space at the offset `join`.
fn line_after<'t>(script: &'t Text, folded: &FoldedScript, join: usize) -> Slice<'t> {
    let next_join = folded.joins.get(folded.joins.partition_point(|other| *other <= join));
    let line = script.slice().range(join + 1..next_join.copied().unwrap_or(script.as_str().len()));
    line.split(b'\n').next().unwrap_or(line)
}

/// Whether a script would start Kafka if YAML had not joined its lines.
fn is_meant_to_start(cx: &Context<'_>, script: &Text) -> bool {
    let unfolded = FoldedScript::of(cx, script).map(|folded| Text::decoded(folded.unfolded, script.span()));
    starts_kafka(unfolded.as_ref().unwrap_or(script))
}

fn starts_kafka(script: &Text) -> bool {
    script::parse_words(script.slice()).own_words().any(|word| names_start(word.as_str()))
}

/// Whether `text` names Kafka's start script, or the entrypoint of an image.
fn names_start(text: &str) -> bool {
    text.contains("kafka-server-start") || mentions_entrypoint(text)
}
