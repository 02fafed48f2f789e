//! `kraftlint explain`: a rule's page, what is known about a key and where the files set it, or what went wrong in a log.

use std::path::Path;

use super::args::{ExplainArgs, RuleArgs};
use super::check::{nothing_found, options};
use super::logs::{self, LogFile};
use super::{CommandError, Outcome, print, quick_check, read, stdin};
use crate::key_names::one_key;
use crate::output::{cluster_id, key, plain, rules};
use kraftlint_checks::diagnostic::code::META;
use kraftlint_checks::diagnostic::{Code, mask};
use kraftlint_checks::settings::Detail;
use kraftlint_knowledge::image::{style, variable};
use kraftlint_knowledge::kafka::catalog;
use kraftlint_knowledge::kafka::version::VersionSet;

/// How many keys are suggested for an unknown one.
const SUGGESTIONS: usize = 3;

pub(super) fn run(args: &ExplainArgs) -> Result<Outcome, CommandError> {
    if let Some(code) = one_rule(&args.what) {
        return print(|out| rules::explain(code, &options(args.color.wanted(), false), out));
    }
    if args.what == stdin::PATH {
        return logs::explain(LogFile::of_stdin(args)?, args);
    }
    if cluster_id::is_variable(&args.what) {
        return print(|out| cluster_id::write(&args.what, &options(args.color.wanted(), false), out));
    }
    let Some(key) = one_key(&args.what) else {
        if is_policy(args) {
            return print(|out| rules::explain(Code::KL904, &options(args.color.wanted(), false), out));
        }
        if is_file(&args.what) {
            return logs::explain(LogFile::of_file(&args.what, args)?, args);
        }
        if is_log(&args.what) {
            return logs::explain(LogFile::of_line(&args.what), args);
        }
        return Err(unknown(&args.what));
    };
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.settings.detail = Detail::Settings;
    let (report, model) = quick_check::run(&input, &args.reading.paths);
    print(|out| key::write(&key, &args.what, &report, &model, &options(args.color.wanted(), false), out))?;
    // The question what a key is needs no cluster.
    if !args.reading.paths.is_empty() && report.node_count() + report.client_count() == 0 {
        return Ok(nothing_found(&input, &report));
    }
    Ok(Outcome::Clean)
}

/// Is it the name of a rule of the user's own? For a log, the folders are not searched for more settings files.
fn is_policy(args: &ExplainArgs) -> bool {
    let rules = RuleArgs::default();
    let input = if is_file(&args.what) || is_log(&args.what) {
        read::top(&args.reading, &rules, read::GitRequest::default())
    } else {
        read::input(&args.reading, &rules)
    };
    input.is_ok_and(|input| input.settings.with_nested().any(|settings| settings.has_policy(&args.what)))
}

/// Is there a file called `name`, or does it look like that of a log?
fn is_file(name: &str) -> bool {
    let is_path = name.ends_with(".log") || name.starts_with(['/', '.']);
    Path::new(name).metadata().is_ok_and(|there| !there.is_dir())
        || is_path && !name.contains(char::is_whitespace)
}

/// Is `text` from a log? Sentences are, and names such as `UnknownHostException` and `INCONSISTENT_CLUSTER_ID`.
fn is_log(text: &str) -> bool {
    let is_name = text.starts_with("KL") || variable::has_prefix(text);
    text.trim().contains(char::is_whitespace) || text.contains(char::is_uppercase) && !is_name
}

/// Is `name` a rule or a key?
pub(super) fn knows(name: &str) -> bool {
    one_rule(name).is_some() || one_key(name).is_some()
}

/// The rule that `name` means.
fn one_rule(name: &str) -> Option<Code> {
    let same = |known: &str| known.eq_ignore_ascii_case(name);
    META.iter().find(|m| same(m.id) || same(m.name) || m.id.strip_prefix("KL") == Some(name)).map(|m| m.code)
}

/// One line, with what was probably meant.
fn unknown(name: &str) -> CommandError {
    // It may be a piece of a log, such as `password=…`.
    let masked = mask::mask_message(name);
    let shown = plain(&masked);
    // Rules are called like-this, keys like.this.
    if name.to_ascii_uppercase().starts_with("KL") || name.contains('-') && !name.contains('.') {
        return CommandError(format!("there is no rule `{shown}`{}", super::nearest_rule(name)));
    }
    if variable::is_for_scripts(name) {
        return CommandError(format!(
            "`{shown}` is not a Kafka key: it is a variable that the start scripts read"
        ));
    }
    let typed = one_variable(name).unwrap_or_else(|| name.to_owned());
    let near = catalog::similar_keys(&typed, SUGGESTIONS);
    let near: Vec<String> = near.iter().map(|key| format!("`{key}`")).collect();
    match near.split_last() {
        Some((last, [])) => CommandError(format!("there is no key `{shown}`, did you mean {last}?")),
        Some((last, rest)) => {
            CommandError(format!("there is no key `{shown}`, did you mean {} or {last}?", rest.join(", ")))
        }
        None => match Code::nearest(name) {
            Some(rule) => CommandError(format!("there is no rule or key `{shown}`, did you mean `{rule}`?")),
            None => {
                CommandError(format!("there is no rule and no Kafka key (3.0 or later) called `{shown}`"))
            }
        },
    }
}

/// What a variable becomes, whoever reads it.
fn one_variable(name: &str) -> Option<String> {
    style::of_variable(name).key_for_variable(name, VersionSet::all())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_go_by_code_and_name() {
        assert_eq!(one_rule("kl101"), Some(Code::KL101));
        assert_eq!(one_rule("101"), Some(Code::KL101));
        assert_eq!(one_rule("Duplicate-Node-Id"), Some(Code::KL101));
        let error = |name| unknown(name).to_string();
        assert_eq!(
            error("duplicate-nod-id"),
            "there is no rule `duplicate-nod-id`, did you mean `duplicate-node-id`?"
        );
    }

    #[test]
    fn an_unknown_name_is_told_in_one_line() {
        let error = |name| unknown(name).to_string();
        assert_eq!(error("log.dis"), "there is no key `log.dis`, did you mean `log.dir` or `log.dirs`?");
        assert!(
            error("KAFKA_NUM_PARTITION").contains("`num.partitions`"),
            "{}",
            error("KAFKA_NUM_PARTITION")
        );
        assert_eq!(
            error("qqqqqqqqqqqq"),
            "there is no rule and no Kafka key (3.0 or later) called `qqqqqqqqqqqq`"
        );
        assert!(!plain(&error("a\nb")).contains('\n'));
    }
}
