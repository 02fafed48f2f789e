//! KL627: a command in which something is left to a shell that does not run, or that only gets its first word.
//!
//! Source: compose-go `types/command.go`: a string is split into words, and no shell runs them. `sh -c` takes one word as the command; the
//! others are its arguments (POSIX `sh`).

use crate::base::prelude::*;
use crate::base::wording::container::wording;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::scripts::mentions_entrypoint;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let processes = cx
        .deployment
        .processes
        .iter()
        .filter(|s| !cx.deployment.platform.starts_one_by_one() && !s.workload().is_template);
    out.extend(processes.filter_map(|process| judge(cx, process)));
}

fn judge(cx: &OneDeployment<'_>, process: &Process) -> Option<Finding> {
    if process.build.is_some() || !process.has_command() {
        return None;
    }

    let image = process.image.as_ref()?;
    if !image::identify(image, &cx.settings_of_process(process).images).is_kafka() {
        return None;
    }

    let own = [&process.entrypoint, &process.command].into_iter().flatten();
    let words: Vec<&Text> = own.flat_map(|w| &w.words).collect();
    let name = process.name.as_str();
    let first = path::file_name(words.first()?.as_str());
    if kraftlint_knowledge::script::is_shell(first) {
        // -c, -ec, -xc
        let at = words.iter().position(|w| w.as_str().starts_with('-') && w.as_str().ends_with('c'))?;
        // `bash run.sh -c FILE`: the option is for the script.
        if words.iter().take(at).skip(1).any(|w| w.as_str().contains(['/', '.'])) {
            return None;
        }
        // `bash -c -a 'command'`: more options may follow.
        let mut rest = words.iter().skip(at + 1).skip_while(|w| w.as_str().starts_with(['-', '+']));
        let (command, next) = (rest.next()?, rest.next()?);
        if command.known_str()?.trim().contains([' ', '\n', '$', ';']) {
            return cut_by_quote(
                name,
                command,
                std::iter::once(next).chain(rest).copied().collect::<Vec<_>>().as_slice(),
            );
        }
        let message = format!("the shell of {name} only runs `{command}`, without what follows");
        let finding = Finding::at(Code::KL627, next.slice(), message).label("not part of the command").help(
            "After -c, a shell takes one word as its command, but this text arrives as several. Write \
                 the command as a list in which the whole text is one item, after `- |`.",
        );
        return Some(finding);
    }

    let help = format!(
        "{} runs the first word as the executable. To run several commands, write a list: [\"sh\", \"-c\", \
         \"the whole text\"].",
        wording(&cx.deployment.platform).starter
    );
    let parts = [&process.entrypoint, &process.command].into_iter().flatten();
    if let Some(lost) = parts.filter_map(|part| lost(cx, part)).next() {
        let message = format!("{name} only runs the first part of its command, because no shell runs it");
        let finding = Finding::new(Code::KL627, lost, message)
            .label("Compose leaves out everything from here on")
            .help(help);
        return Some(finding);
    }

    let sign = words.iter().find(|w| matches!(w.as_str(), "&&" | "||" | "|" | ";"));
    let starts_with_tool = words.first().is_some_and(|w| is_tool(w.as_str()));
    let again = if starts_with_tool { words.iter().skip(1).find(|w| is_tool(w.as_str())) } else { None };
    let (sign, what) = match (sign, again) {
        (Some(sign), _) => (sign, "only a shell understands this"),
        (None, Some(again)) => (again, "treated as an argument of the first command"),
        _ => return None,
    };
    let message =
        format!("{name} passes {sign} to {first} as an argument, because no shell runs its command");
    Some(Finding::at(Code::KL627, sign.slice(), message).label(what).help(help))
}

/// `sh -c "echo "two words"; kafka-topics …"`: the second quote ends the `command`, and the `rest` are its arguments.
fn cut_by_quote(name: &str, command: &Text, rest: &[&Text]) -> Option<Finding> {
    let takes_them = contains_any(command.as_str(), &["$@", "$*", "$0", "$1", "${@", "${0", "${1"])
        || rest.first().is_some_and(|word| matches!(word.as_str(), "_" | "--"));
    let is_for_kafka = |word: &str| is_tool(word) || mentions_entrypoint(word);
    let has_more = rest.iter().flat_map(|word| word.as_str().split_whitespace()).any(is_for_kafka);
    if !has_more || takes_them {
        return None;
    }

    let next = rest.first()?;
    Some(
        Finding::at(
            Code::KL627,
            next.slice(),
            format!("the shell of {name} only runs the first part of its command"),
        )
        .label("from here on, no longer part of the command")
        .help("A quote inside the text ends it early. Use the other kind of quotes inside."),
    )
}

/// What Compose leaves out of a text: it stops at the first sign of the shell outside of quotes (go-shellwords).
fn lost(cx: &Context<'_>, part: &CommandWords) -> Option<Span> {
    let end = part.words.last()?.span().end;
    let rest = Span { start: end, ..part.span };
    let text = cx.sources.text(rest);
    let trimmed = text.trim_start_matches(['"', '\'', ' ', '\n', '\t', '\r']);
    let start = end + u32::try_from(text.len() - trimmed.len()).ok()?;
    let line = trimmed.lines().next()?.trim_end();
    let is_sign = line.starts_with(['&', '|', ';']) && line.len() > 1;
    is_sign.then(|| Span { start, end: start + u32::try_from(line.len()).unwrap_or(0), ..rest })
}

/// The name of a tool, and not that of a topic such as `kafka-events`.
fn is_tool(word: &str) -> bool {
    const TOOLS: [&str; 6] = [
        "kafka-topics",
        "kafka-configs",
        "kafka-acls",
        "kafka-storage",
        "kafka-server-start",
        "kafka-console-producer",
    ];
    let name = path::file_name(word);
    TOOLS.contains(&by_name::without_sh_extension(name))
}
