//! Errors in the form of a `kafka-storage format` command line, such as unknown or missing options.

use super::command::FormatCommand;
use super::options::{CLUSTER_ID, CONFIG, newest_grammar};
use super::{FormatError, FormatErrorKind};
use crate::kafka::version::{KafkaRelease, VersionNumbers};
use crate::script::{ShellWord, UsageError};
use kraftlint_reading::text::Text;

/// The first release that has `--release-version`.
const FIRST_WITH_RELEASE_VERSION: VersionNumbers = (3, 3, 0);
/// The first release whose tool exits successfully after printing its help.
const FIRST_WITH_SUCCESSFUL_HELP: VersionNumbers = (3, 9, 0);

/// The length of a UUID in base64, without padding.
const UUID_LENGTH: usize = 22;

const OPTIONS_HELP: &str = "Use only --cluster-id, --config, --ignore-formatted, --release-version (3.3 and \
    later), --add-scram (3.5 and later), --feature (3.8 and later), and one of --standalone, \
    --initial-controllers, --no-initial-controllers (3.9 and later).";

/// Returns the error for `--help`, if the tool of `release` fails after printing its help.
pub(super) fn check_help(release: KafkaRelease) -> Option<FormatError> {
    if release.parts() >= FIRST_WITH_SUCCESSFUL_HELP {
        return None;
    }
    Some(FormatError::new(
        FormatErrorKind::CommandLine,
        None,
        "with --help, the command does not format anything",
        "Up to Kafka 3.8, the tool also exits with an error after printing its help. Remove --help.",
    ))
}

pub(super) fn check_required_options(command: &FormatCommand<'_>) -> Vec<FormatError> {
    let mut errors = Vec::new();
    if !command.has(&CONFIG) {
        errors.push(FormatError::new(
            FormatErrorKind::CommandLine,
            None,
            "the kafka-storage format command has no --config",
            "Name the configuration file: --config server.properties.",
        ));
    }
    if !command.has(&CLUSTER_ID) {
        errors.push(FormatError::new(
            FormatErrorKind::NoClusterId,
            None,
            "the kafka-storage format command has no --cluster-id",
            "Create one id with kafka-storage random-uuid, and pass it on every node: --cluster-id ID.",
        ));
    }
    errors
}

/// Explains why the argument parser of `release` stops at `word`, which is one of `words`.
pub(super) fn explain(
    words: &[ShellWord],
    word: &Text,
    error: UsageError,
    release: KafkaRelease,
) -> FormatError {
    if error == UsageError::NoValue
        && let Some(explanation) = cluster_id_with_leading_dash(words, word)
    {
        return explanation;
    }

    let text = word.as_str();
    let flag = text.split_once('=').map_or(text, |(flag, _)| flag);
    if error == UsageError::Unknown && is_known_to_newest_release(word) {
        let message = format!("kafka-storage of this release has no option `{flag}`");
        let help = if release.parts() < FIRST_WITH_RELEASE_VERSION {
            "Up to Kafka 3.2, the tool only takes --cluster-id, --config and --ignore-formatted."
        } else {
            OPTIONS_HELP
        };
        return FormatError::new(FormatErrorKind::NotYet, Some(word.slice()), message, help);
    }
    FormatError::new(FormatErrorKind::CommandLine, Some(word.slice()), describe(error, flag), OPTIONS_HELP)
}

/// Returns the error for an option that seems to have no value because a cluster id with a leading dash follows it,
/// as in `-t -EXY6aqzQY-32P5TStzaFg`.
fn cluster_id_with_leading_dash(words: &[ShellWord], flag: &Text) -> Option<FormatError> {
    let mut following = words.iter().skip_while(|word| word.span != flag.span()).skip(1);
    let id = &following.next()?.text;
    let is_cluster_id = id.as_str().len() == UUID_LENGTH
        && id.as_str().bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_'));
    if !is_cluster_id {
        return None;
    }

    let message = format!("the cluster id {id} begins with a dash, so the tool treats it as another option");
    let help = match flag.as_str() {
        "-t" => "Replace `-t ` with `--cluster-id=`, so that the id follows the equals sign directly.",
        _ => "Replace the space between the option and the id with an equals sign.",
    };
    Some(FormatError::new(FormatErrorKind::CommandLine, Some(id.slice()), message, help))
}

fn is_known_to_newest_release(option: &Text) -> bool {
    let words = [ShellWord { text: option.clone(), span: option.span(), has_random_uuid: false }];
    !matches!(newest_grammar().read(&words), Err((_, UsageError::Unknown)))
}

fn describe(error: UsageError, flag: &str) -> String {
    match error {
        UsageError::Unknown => format!("kafka-storage format has no option `{flag}`"),
        UsageError::Ambiguous => {
            format!("`{flag}` is ambiguous: several options of kafka-storage format start with it")
        }
        UsageError::NoValue => format!("the option `{flag}` has no value"),
        UsageError::UnwantedValue => format!("the option `{flag}` does not take a value"),
        UsageError::Excluded => {
            "only one of --standalone, --initial-controllers and --no-initial-controllers is allowed"
                .to_owned()
        }
        UsageError::NoFile => {
            format!("`{flag}` starts with @, so the tool reads it as the name of a file with more options")
        }
        UsageError::Stray => "this argument is neither an option nor the value of one".to_owned(),
    }
}
