//! Health checks that are not run as they are meant.
//!
//! Source: moby `daemon/health.go`. `CMD` runs the words without a shell, as a probe does; `CMD-SHELL` gives
//! only the first one to `/bin/sh -c`.

use std::fmt::Display;

use super::checked::CheckedNode;
use crate::base::prelude::*;
use crate::base::wording::probe::terms;
use kraftlint_knowledge::image::contents::ImageContents;
use kraftlint_model::deployments::health_check::{HealthCheck, HealthTest};

/// `title` names the check.
pub(super) fn fault(title: &dyn Display, check: &HealthCheck<'_>) -> Option<Finding> {
    let HealthTest::Run(test, _) = check.test else { return None };
    let finding = match (check.exec_form(), test.words.as_slice()) {
        (Some([line]), [form, _]) => whole_line(title, line)?.replacing(form.slice(), "CMD-SHELL"),
        (Some([line]), _) => whole_line(title, line)?,
        (Some([program, arguments @ ..]), _) => shell_words(title, program, arguments)?,
        (_, [form, command, next, ..]) if form.as_str() == "CMD-SHELL" => {
            return first_word(title, command, next);
        }
        _ => return None,
    };
    Some(
        finding
            .help("No shell runs this command, so each list item is passed as one literal argument.")
            .advise(terms(check.kind).use_shell),
    )
}

/// True for `["CMD-SHELL", "JMX_PORT=", "kafka-topics", …]`: the shell only sets a variable. Another shell
/// without a script ends at once.
pub(super) fn always_succeeds(test: HealthTest<'_>) -> bool {
    let HealthTest::Run(test, _) = test else { return false };
    let [form, first, _, ..] = test.words.as_slice() else { return false };

    let first = first.as_str();
    let is_shell = kraftlint_knowledge::script::is_shell(path::file_name(first));
    form.as_str() == "CMD-SHELL" && (is_shell || (first.contains('=') && !first.trim().contains(' ')))
}

/// `["CMD", "nc -z localhost 9092"]`
fn whole_line(title: &dyn Display, line: &Text) -> Option<Finding> {
    if !line.known_str()?.trim().contains(' ') {
        return None;
    }
    let message = format!(
        "{title} passes its whole command line as the executable's name, so the command is not found"
    );
    Some(Finding::at(Code::KL609, line.slice(), message).label("treated as the name of an executable"))
}

/// `["CMD", "nc", "-z", "localhost", "9092", "||", "exit", "1"]`. Kafka's tools ignore such words, these
/// programs do not.
fn shell_words(title: &dyn Display, program: &Text, arguments: &[Text]) -> Option<Finding> {
    let name = path::file_name(program.known_str()?);
    let sign = arguments.iter().find(|word| matches!(word.as_str(), "||" | "&&" | "|" | ";"))?;
    if !matches!(name, "nc" | "curl" | "wget" | "echo") {
        return None;
    }
    let message = format!("{title} passes {sign} to {name} as an argument");
    Some(Finding::at(Code::KL609, sign.slice(), message).label("only a shell understands this"))
}

/// `["CMD-SHELL", "nc", "-z", "localhost", "9092"]`
fn first_word(title: &dyn Display, command: &Text, next: &Text) -> Option<Finding> {
    let word = command.known_str().filter(|word| !word.trim().contains(' '))?;
    let then = if word.contains('=') {
        "the check always succeeds, even if Kafka is down."
    } else {
        "this does not check Kafka."
    };

    let message = format!("{title} only runs `{word}`, and ignores the arguments after it");
    let finding = Finding::at(Code::KL609, command.slice(), message)
        .label("only this is run")
        .related_text(next, "not part of the command")
        .help(format!("CMD-SHELL only runs its first string, so {then}"))
        .advise("Write the whole command as one string.");
    Some(finding)
}

/// `/dev/tcp/…` in a shell that has no such thing.
pub(super) fn dev_tcp(
    checked: &CheckedNode<'_>,
    test: &CommandWords,
    contents: &ImageContents,
) -> Option<Finding> {
    let word = test.words.iter().find(|word| word.as_str().contains("/dev/tcp/"))?;
    let has_own_shell = checked.node.built_image.as_ref().is_some_and(|built| !built.has_default_shell());
    let is_bash = test.words.iter().any(|word| word.as_str().contains("bash"))
        || (has_own_shell && checked.check.exec_form().is_none());
    let is_fallback = word.as_str().split("/dev/tcp/").next().is_some_and(|before| before.contains("||"));
    if is_bash || is_fallback || contents.sh_is_bash {
        return None;
    }

    let message = format!("{checked} uses /dev/tcp, which /bin/sh in its image does not support");
    let finding = Finding::at(Code::KL609, word.slice(), message)
        .label("/dev/tcp needs bash")
        .help("The shell treats it as an ordinary file, so the result says nothing about Kafka.")
        .advise(checked.open_port(None));
    Some(finding)
}
