//! `kafka-storage format`: would the tool of a release reject this command?
//!
//! Sources: `StorageTool` (3.0 … 4.4), `Formatter` (3.9 and later), `MetaPropertiesEnsemble` (3.7 and later),
//! all tested with `oracle/kafka/fuzz-format`. The tool also reads server.properties with `KafkaConfig`, which
//! the rules for startup check, and the form of the cluster id is checked in [`super::cluster_id`]. Unknown
//! values are never rejected.

mod directory;
mod levels;
mod newer;
mod scram;
mod voters;

use std::collections::BTreeMap;

use super::java::trim;
use super::role::Roles;
use super::version::{KafkaRelease, VersionNumbers, VersionSet};
use crate::script::{GivenOption, ParsedArguments, ShellWord, ToolGrammar, ToolOption, UsageError};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::{Slice, Text};

pub use directory::{LogDirectory, StoredMetaProperties};
pub use newer::may_be_new_value;
pub use voters::{InitialController, initial_controllers};

const CONFIG: ToolOption = ToolOption { long: "config", letter: 'c', takes_value: true, excludes: false };
const CLUSTER_ID: ToolOption =
    ToolOption { long: "cluster-id", letter: 't', takes_value: true, excludes: false };
const IGNORE_FORMATTED: ToolOption =
    ToolOption { long: "ignore-formatted", letter: 'g', takes_value: false, excludes: false };
const RELEASE_VERSION: ToolOption =
    ToolOption { long: "release-version", letter: 'r', takes_value: true, excludes: false };
const ADD_SCRAM: ToolOption =
    ToolOption { long: "add-scram", letter: 'S', takes_value: true, excludes: false };
const FEATURE: ToolOption = ToolOption { long: "feature", letter: 'f', takes_value: true, excludes: false };
const STANDALONE: ToolOption =
    ToolOption { long: "standalone", letter: 's', takes_value: false, excludes: true };
const NO_INITIAL: ToolOption =
    ToolOption { long: "no-initial-controllers", letter: 'N', takes_value: false, excludes: true };
const INITIAL: ToolOption =
    ToolOption { long: "initial-controllers", letter: 'I', takes_value: true, excludes: true };
const HELP: ToolOption = ToolOption { long: "help", letter: 'h', takes_value: false, excludes: false };

/// The options in the order in which they were added: four in 3.0, the others in 3.3, 3.5, 3.8 and 3.9.
const OPTIONS: &[&ToolOption] = &[
    &CONFIG,
    &CLUSTER_ID,
    &IGNORE_FORMATTED,
    &HELP,
    &RELEASE_VERSION,
    &ADD_SCRAM,
    &FEATURE,
    &STANDALONE,
    &NO_INITIAL,
    &INITIAL,
];

/// The arguments that the tool of `release` accepts after `format`.
fn grammar(release: KafkaRelease) -> ToolGrammar {
    let known = match release.parts() {
        v if v < (3, 3, 0) => 4,
        v if v < (3, 5, 0) => 5,
        v if v < (3, 8, 0) => 6,
        v if v < (3, 9, 0) => 7,
        _ => OPTIONS.len(),
    };
    ToolGrammar { options: OPTIONS.get(..known).unwrap_or(OPTIONS), files: release.parts() >= (3, 5, 0) }
}

/// The arguments that the newest tool accepts.
pub fn newest_grammar() -> ToolGrammar {
    ToolGrammar { options: OPTIONS, files: true }
}

/// A setting of the node, as far as it is known.
#[derive(Debug, Clone, Copy)]
pub enum StorageToolSetting<'n> {
    /// This value.
    Known(&'n str),
    /// It is not set.
    Unset,
    /// It is unknown.
    Unknown,
}

/// What the tool reads from server.properties and finds on disk.
pub struct StorageToolInput<'n> {
    /// `process.roles`; `None` if they are unknown.
    pub roles: Option<Roles>,
    /// `node.id`.
    pub id: Option<i32>,
    /// Does it have static voters?
    pub has_voters: Option<bool>,
    /// Any other setting.
    pub setting: &'n dyn Fn(&str) -> StorageToolSetting<'n>,
    /// Host and port of the first controller listener, as written.
    pub controller_listener: Option<(&'n str, &'n str)>,
    /// The number of elements in `log.dirs`.
    pub log_dirs: usize,
    /// The log directories to format, including the metadata directory, without duplicates.
    pub directories: Vec<LogDirectory<'n>>,
}

/// The kind of fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FormatErrorKind {
    /// The release does not have the option.
    NotYet,
    /// The command line is not valid.
    CommandLine,
    /// The cluster id is missing.
    NoClusterId,
    /// `--release-version`, `--feature` or `--add-scram` has a value that the release does not accept.
    Value,
    /// `inter.broker.protocol.version` in the configuration, which is used instead of `--release-version`.
    Protocol,
    /// The first controllers of the quorum are missing, or do not match the kind of quorum.
    Quorum,
    /// There are both static voters and the first voters of a dynamic quorum.
    StaticVoters,
    /// The configuration has no role.
    NoRole,
    /// A directory on disk, by its index in [`StorageToolInput::directories`].
    Directory(usize),
}

/// Why a release rejects the command.
#[derive(Debug, Clone)]
pub struct FormatError {
    /// What kind of fault it is.
    pub kind: FormatErrorKind,
    /// The argument; `None` if something is missing or the fault is elsewhere.
    pub at: Option<Text>,
    /// What is wrong, starting in lower case.
    pub message: String,
    /// What to do.
    pub help: &'static str,
}

impl FormatError {
    fn new(
        kind: FormatErrorKind,
        at: Option<Slice<'_>>,
        message: impl Into<String>,
        help: &'static str,
    ) -> FormatError {
        FormatError { kind, at: at.map(Slice::to_text), message: message.into(), help }
    }

    fn is_same(&self, other: &FormatError) -> bool {
        let span = |f: &FormatError| f.at.as_ref().map(Text::span);
        self.kind == other.kind && self.message == other.message && span(self) == span(other)
    }
}

/// Why any of `releases` rejects `kafka-storage format` followed by these words, with the releases for each
/// fault.
pub fn faults(
    words: &[ShellWord],
    server: &StorageToolInput<'_>,
    releases: VersionSet,
) -> Vec<(FormatError, VersionSet)> {
    let mut all: Vec<(FormatError, VersionSet)> = Vec::new();
    for release in releases.iter() {
        let this = VersionSet::from(release);
        for fault in of_release(words, server, release) {
            match all.iter_mut().find(|(known, _)| known.is_same(&fault)) {
                Some((_, on)) => *on = on.or(this),
                None => all.push((fault, this)),
            }
        }
    }
    all
}

fn of_release(words: &[ShellWord], server: &StorageToolInput<'_>, release: KafkaRelease) -> Vec<FormatError> {
    let given = match grammar(release).read(words) {
        Err((word, misuse)) => {
            return vec![dashed_id(words, &word, misuse).unwrap_or_else(|| misused(&word, misuse, release))];
        }
        Ok(ParsedArguments::Open) => return Vec::new(),
        Ok(ParsedArguments::Help) if release.parts() >= (3, 9, 0) => return Vec::new(),
        Ok(ParsedArguments::Help) => {
            return vec![FormatError::new(
                FormatErrorKind::CommandLine,
                None,
                "with --help, the command does not format anything",
                "Up to Kafka 3.8, the tool also exits with an error after printing its help. Remove --help.",
            )];
        }
        Ok(ParsedArguments::Given(given)) => given,
    };
    let command = Command::new(&given, release);
    let mut found = command.missing();
    let mut metadata = None;
    if release.parts() >= (3, 3, 0) {
        match command.metadata_version(server) {
            Ok(level) => metadata = level,
            Err(fault) => found.push(*fault),
        }
    }
    found.extend(command.roles(server));
    found.extend(command.quorum(server));
    found.extend(command.features(server, metadata));
    found.extend(command.scram(metadata));
    found.extend(command.directories(server, metadata));
    found
}

/// An id that begins with a dash looks like another option.
fn dashed_id(words: &[ShellWord], flag: &Text, misuse: UsageError) -> Option<FormatError> {
    if misuse != UsageError::NoValue {
        return None;
    }

    let mut behind = words.iter().skip_while(|word| word.span != flag.span()).skip(1);
    let id = &behind.next()?.text;
    let is_id = id.as_str().len() == 22
        && id.as_str().bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_'));
    if !is_id {
        return None;
    }

    let message = format!("the cluster id {id} begins with a dash, so the tool treats it as another option");
    let help = match flag.as_str() {
        "-t" => "Replace `-t ` with `--cluster-id=`, so that the id follows the equals sign directly.",
        _ => "Replace the space between the option and the id with an equals sign.",
    };
    Some(FormatError::new(FormatErrorKind::CommandLine, Some(id.slice()), message, help))
}

fn misused(word: &Text, misuse: UsageError, release: KafkaRelease) -> FormatError {
    const HELP: &str = "Use only --cluster-id, --config, --ignore-formatted, --release-version (3.3 and \
        later), --add-scram (3.5 and later), --feature (3.8 and later), and one of --standalone, \
        --initial-controllers, --no-initial-controllers (3.9 and later).";
    let text = word.as_str();
    let short = text.split_once('=').map_or(text, |(flag, _)| flag);
    let slice = Some(word.slice());
    let stands_later = misuse == UsageError::Unknown && {
        let word = [ShellWord { text: word.clone(), span: word.span(), random_uuid: false }];
        !matches!(newest_grammar().read(&word), Err((_, UsageError::Unknown)))
    };
    if stands_later {
        let message = format!("kafka-storage of this release has no option `{short}`");
        let help = if release.parts() < (3, 3, 0) {
            "Up to Kafka 3.2, the tool only takes --cluster-id, --config and --ignore-formatted."
        } else {
            HELP
        };
        return FormatError::new(FormatErrorKind::NotYet, slice, message, help);
    }
    let message = match misuse {
        UsageError::Unknown => format!("kafka-storage format has no option `{short}`"),
        UsageError::Ambiguous => {
            format!("`{short}` is ambiguous: several options of kafka-storage format start with it")
        }
        UsageError::NoValue => format!("the option `{short}` has no value"),
        UsageError::UnwantedValue => format!("the option `{short}` does not take a value"),
        UsageError::Excluded => {
            "only one of --standalone, --initial-controllers and --no-initial-controllers is allowed"
                .to_owned()
        }
        UsageError::NoFile => {
            format!("`{short}` starts with @, so the tool reads it as the name of a file with more options")
        }
        UsageError::Stray => "this argument is neither an option nor the value of one".to_owned(),
    };
    FormatError::new(FormatErrorKind::CommandLine, slice, message, HELP)
}

/// The command as parsed by one release.
struct Command<'a> {
    given: &'a [GivenOption],
    release: KafkaRelease,
}

impl<'a> Command<'a> {
    fn new(given: &'a [GivenOption], release: KafkaRelease) -> Command<'a> {
        Command { given, release }
    }

    fn has(&self, option: &ToolOption) -> Option<&'a GivenOption> {
        self.given.iter().find(|g| g.option == option.long)
    }

    /// The value of an option; if there are several, the last one counts.
    fn value(&self, option: &ToolOption) -> Option<Slice<'a>> {
        self.given.iter().rev().find(|g| g.option == option.long)?.value.as_ref().map(Text::slice)
    }

    fn values(&self, option: &'static ToolOption) -> impl Iterator<Item = Slice<'a>> {
        let of = self.given.iter().filter(|g| g.option == option.long);
        of.filter_map(|g| g.value.as_ref().map(Text::slice))
    }

    fn is(&self, from: VersionNumbers) -> bool {
        self.release.parts() >= from
    }

    /// Before 3.9.2, 4.0.2 and 4.1.1, only the first voters made a quorum dynamic (KAFKA-19719).
    fn by_configuration(&self) -> bool {
        let v = self.release.parts();
        v >= (3, 9, 2) && !matches!(v, (4, 0, 0 | 1) | (4, 1, 0))
    }

    fn missing(&self) -> Vec<FormatError> {
        let mut found = Vec::new();
        if self.has(&CONFIG).is_none() {
            found.push(FormatError::new(
                FormatErrorKind::CommandLine,
                None,
                "the kafka-storage format command has no --config",
                "Name the configuration file: --config server.properties.",
            ));
        }
        if self.has(&CLUSTER_ID).is_none() {
            found.push(FormatError::new(
                FormatErrorKind::NoClusterId,
                None,
                "the kafka-storage format command has no --cluster-id",
                "Create one id with kafka-storage random-uuid, and pass it on every node: --cluster-id ID.",
            ));
        }
        found
    }

    /// The tool only formats for KRaft, but the configuration class accepts ZooKeeper-mode brokers and, in 4.0
    /// and 4.1, nodes without roles.
    fn roles(&self, server: &StorageToolInput<'_>) -> Option<FormatError> {
        let roles = server.roles?;
        if roles.broker || roles.controller {
            return None;
        }
        Some(FormatError::new(
            FormatErrorKind::NoRole,
            None,
            "kafka-storage format only formats nodes in KRaft mode, and this one has no process.roles",
            "Set process.roles. A ZooKeeper-mode broker needs no formatting.",
        ))
    }

    fn unstable(&self, server: &StorageToolInput<'_>) -> Option<bool> {
        let key = match self.release.parts() {
            v if v < (3, 7, 0) => return Some(false),
            v if v < (3, 8, 0) => "unstable.metadata.versions.enable",
            _ => "unstable.feature.versions.enable",
        };
        match (server.setting)(key) {
            StorageToolSetting::Known(text) => Some(text.trim().eq_ignore_ascii_case("true")),
            StorageToolSetting::Unset => Some(false),
            StorageToolSetting::Unknown => None,
        }
    }

    /// The level of `metadata.version` that is written; `None` if it is unknown, or up to 3.2.
    fn metadata_version(&self, server: &StorageToolInput<'_>) -> Result<Option<i16>, Box<FormatError>> {
        const HELP: &str = "Write a release that this Kafka knows, such as 3.9 or 4.0, or omit the option: the newest level is \
                            the default.";
        let features: Vec<Slice<'a>> = self.values(&FEATURE).collect();
        let asked =
            features.iter().rev().find(|f| feature(**f).is_some_and(|(name, _)| name == levels::METADATA));
        let release_version = self.value(&RELEASE_VERSION);
        let protocol = self.protocol(server);

        let named = release_version.is_some() || matches!(protocol, Some(StorageToolSetting::Known(_)));
        if let Some(feature) = asked
            && named
            && self.is((3, 9, 0))
        {
            return Err(Box::new(FormatError::new(
                FormatErrorKind::Value,
                Some(*feature),
                "the level of metadata.version is set twice",
                "Use either --release-version or --feature metadata.version=LEVEL. With the latter, remove inter.broker.protocol.version.",
            )));
        }
        if let Some(release_version) = release_version
            && !features.is_empty()
            && !self.is((3, 9, 0))
        {
            return Err(Box::new(FormatError::new(
                FormatErrorKind::Value,
                Some(release_version),
                "up to Kafka 3.8, --release-version and --feature cannot be used together",
                "Remove one of them.",
            )));
        }
        // Up to 3.8, it is read even if --release-version overrides it.
        if let Some(StorageToolSetting::Known(text)) = protocol
            && !self.is((3, 9, 0))
            && levels::named(text, self.release).is_none()
        {
            let message = "inter.broker.protocol.version is not supported by kafka-storage of this release";
            return Err(Box::new(FormatError::new(FormatErrorKind::Protocol, None, message, HELP)));
        }

        let unstable = self.unstable(server);
        let (level, at, kind) = if let Some(feature) = asked {
            let Some((_, Some(level))) = self::feature(*feature) else { return Ok(None) };
            (Some(level), Some(*feature), FormatErrorKind::Value)
        } else if let Some(text) = release_version {
            let Some(known) = text.known() else { return Ok(None) };
            (levels::named(known, self.release), Some(text), FormatErrorKind::Value)
        } else {
            match protocol {
                Some(StorageToolSetting::Known(text)) => {
                    (levels::named(text, self.release), None, FormatErrorKind::Protocol)
                }
                Some(StorageToolSetting::Unknown) => return Ok(None),
                _ => return Ok(unstable.and_then(|u| levels::default(self.release, u))),
            }
        };

        let what = at.map_or("inter.broker.protocol.version", |_| "the release version");
        let fault = |why: &str| Err(Box::new(FormatError::new(kind, at, format!("{what} {why}"), HELP)));
        let Some(level) = level.filter(|l| levels::has(levels::METADATA, *l, self.release, true)) else {
            return fault("is not supported by kafka-storage of this release");
        };
        // 3.3 and 3.4 only notice when they write a directory.
        let lenient = !self.is((3, 5, 0)) && !self.writes(server);
        if level < FIRST_BOOTSTRAP && !lenient {
            return fault("is below 3.3, which kafka-storage of 3.3 and later cannot format");
        }
        match unstable {
            None => Ok(levels::has(levels::METADATA, level, self.release, false).then_some(level)),
            Some(unstable) if levels::has(levels::METADATA, level, self.release, unstable) => Ok(Some(level)),
            Some(_) => fault("is still in development in this release"),
        }
    }

    /// `inter.broker.protocol.version`, if it is used instead of the release version.
    fn protocol<'n>(&self, server: &StorageToolInput<'n>) -> Option<StorageToolSetting<'n>> {
        (!self.is((4, 0, 0))).then(|| match (server.setting)("inter.broker.protocol.version") {
            // The configuration class trims the value; since 3.7, the tool uses it unchanged.
            StorageToolSetting::Known(text) if !self.is((3, 7, 0)) => StorageToolSetting::Known(text.trim()),
            other => other,
        })
    }

    /// Does the command write to any directory?
    fn writes(&self, server: &StorageToolInput<'_>) -> bool {
        server.directories.is_empty() || server.directories.iter().any(LogDirectory::is_empty)
    }

    /// Does the quorum become dynamic? `None` if that is unknown.
    fn is_dynamic(&self, server: &StorageToolInput<'_>) -> Option<bool> {
        if self.by_configuration() {
            return server.has_voters.map(|has| !has);
        }
        let first = self.has(&STANDALONE).or(self.has(&INITIAL)).is_some();
        let none = self.has(&NO_INITIAL).is_some() && self.is((3, 9, 1));
        Some(first || none)
    }

    fn quorum(&self, server: &StorageToolInput<'_>) -> Vec<FormatError> {
        let mut found = Vec::new();
        let controller = server.roles.map(|r| r.controller);
        if let Some(list) = self.value(&INITIAL)
            && let Err((entry, why)) = initial_controllers(list)
        {
            let message = format!("`{entry}` is not a valid initial controller: {why}");
            found.push(FormatError::new(
                FormatErrorKind::Quorum,
                Some(entry),
                message,
                "Give all controllers the same list of id@host:port:directory-id, with directory ids from \
                 kafka-storage random-uuid.",
            ));
        }
        if let Some(standalone) = self.has(&STANDALONE) {
            if server.roles.is_some() && controller == Some(false) {
                found.push(FormatError::new(
                    FormatErrorKind::Quorum,
                    Some(standalone.word.slice()),
                    "--standalone is only for controllers, and this node is not one",
                    "Remove --standalone.",
                ));
            }
            let (host, port) = server.controller_listener.unwrap_or_default();
            let too_high = port.parse::<i64>().is_ok_and(|p| !(0..=65535).contains(&p));
            if controller == Some(true) && (host.contains(':') || too_high) {
                found.push(FormatError::new(
                    FormatErrorKind::Quorum,
                    Some(standalone.word.slice()),
                    "--standalone cannot use the address of this node's controller listener",
                    "Give the listener a host name, not an IPv6 address, and a port up to 65535.",
                ));
            }
        }
        let first = self.has(&STANDALONE).or(self.has(&INITIAL));
        match (first, server.has_voters) {
            (Some(first), Some(true)) if self.by_configuration() => found.push(FormatError::new(
                FormatErrorKind::StaticVoters,
                Some(first.word.slice()),
                "the command sets up a dynamic quorum, but controller.quorum.voters sets up a static one",
                "For a dynamic quorum, replace controller.quorum.voters with controller.quorum.bootstrap.servers; for a static one, format \
                 without --standalone and --initial-controllers.",
            )),
            (None, Some(false))
                if self.is((3, 9, 0)) && controller == Some(true) && self.has(&NO_INITIAL).is_none() =>
            {
                found.push(FormatError::new(
                    FormatErrorKind::Quorum,
                    None,
                    "the first voters of the quorum are missing: controller.quorum.voters is not set, and the format command has \
                     none of --standalone, --initial-controllers and --no-initial-controllers",
                    "Format the first controller with --standalone, or the first few with the same --initial-controllers, and later \
                     ones with --no-initial-controllers. If a directory is already formatted and holds no data, empty it first.",
                ));
            }
            _ => {}
        }
        found
    }

    fn features(&self, server: &StorageToolInput<'_>, metadata: Option<i16>) -> Vec<FormatError> {
        const HELP: &str = "Write --feature NAME=LEVEL with a feature and a level that this release knows, or omit it: each \
                            feature then gets the level that matches the release version.";
        let mut found = Vec::new();
        let mut asked: BTreeMap<&str, i16> = BTreeMap::new();
        let mut places: HashMap<&str, Slice<'_>> = HashMap::default();
        let mut whole = true;
        for value in self.values(&FEATURE) {
            let fault = |why: &str| {
                let message = format!("`{value}` is not a valid feature: {why}");
                FormatError::new(FormatErrorKind::Value, Some(value), message, HELP)
            };
            if value.has_hole() {
                whole = false;
                continue;
            }
            match feature(value) {
                None => found.push(fault("it must have the form name=level")),
                Some((_, None)) => found.push(fault("its level is not a number")),
                Some((name, Some(level))) => {
                    if self.is((3, 9, 0)) && name != levels::METADATA && !levels::knows(name, self.release) {
                        found.push(fault("this release has no feature of that name"));
                        continue;
                    }
                    asked.insert(name, level);
                    places.insert(name, value);
                }
            }
        }
        // 3.8 only has the feature metadata.version, but accepts any name.
        if !self.is((3, 9, 0)) || !found.is_empty() || !whole {
            return found;
        }

        let place = |name: &str| places.get(name).copied().or_else(|| self.value(&RELEASE_VERSION));
        let (Some(is_dynamic), Some(unstable)) = (self.is_dynamic(server), self.unstable(server)) else {
            return found;
        };
        if let Some(level) = asked.get(levels::KRAFT)
            && (*level == 0) == is_dynamic
        {
            let (message, help) = if is_dynamic {
                (
                    "kraft.version=0 means a static quorum, but this one is dynamic",
                    "Remove --feature kraft.version.",
                )
            } else {
                (
                    "kraft.version above 0 means a dynamic quorum, but this one is static",
                    "Remove --feature kraft.version. For a dynamic quorum, remove controller.quorum.voters instead, empty the directory, \
                     and format it with --standalone, --initial-controllers or --no-initial-controllers.",
                )
            };
            found.push(FormatError::new(FormatErrorKind::Quorum, place(levels::KRAFT), message, help));
            return found;
        }

        let Some(metadata) = metadata else { return found };
        let checked = levels::check(&asked, metadata, is_dynamic, unstable, self.release);
        if let Err(levels::UnavailableFeatureLevel { feature, level, needs }) = checked {
            let message = match needs {
                None => format!("{feature} has no level {level} in this release"),
                Some((other, needed)) => {
                    let name = match levels::name(needed) {
                        Some(name) if other == levels::METADATA => format!(" ({name})"),
                        _ => String::new(),
                    };
                    format!("{feature}={level} needs {other} at level {needed}{name} or above")
                }
            };
            found.push(FormatError::new(FormatErrorKind::Value, place(feature), message, HELP));
        }
        found
    }

    fn scram(&self, metadata: Option<i16>) -> Vec<FormatError> {
        const HELP: &str =
            "Write --add-scram 'SCRAM-SHA-256=[name=USER,password=…]', in quotes, without spaces.";
        let mut found = Vec::new();
        for value in self.values(&ADD_SCRAM) {
            if metadata.is_some_and(|m| m < FIRST_SCRAM) {
                found.push(FormatError::new(
                    FormatErrorKind::Value,
                    Some(value),
                    "--add-scram needs release version 3.5 or above",
                    "Raise --release-version to 3.5, or add the user later with kafka-configs.",
                ));
                break;
            }
            if let Some(why) = value.known().and_then(|text| scram::fault(text, self.release)) {
                let message = format!("the argument of --add-scram is not valid: {why}");
                found.push(FormatError::new(FormatErrorKind::Value, Some(value), message, HELP));
            }
        }
        found
    }

    fn directories(&self, server: &StorageToolInput<'_>, metadata: Option<i16>) -> Vec<FormatError> {
        let ignores = self.has(&IGNORE_FORMATTED).is_some();
        let id = self.value(&CLUSTER_ID).and_then(Slice::known);
        let mut found = directory::faults(&server.directories, id, server.id, ignores, self.release);
        // KAFKA-16606: only 3.7.1 to 3.8.1 check this here.
        let looks = (self.is((3, 7, 1)) && !self.is((3, 9, 0))).then_some(metadata).flatten();
        if looks.is_some_and(|m| m < FIRST_SEVERAL)
            && server.log_dirs > 1
            && server.roles.is_some_and(|r| r.broker)
        {
            found.push(FormatError::new(
                FormatErrorKind::Value,
                self.value(&RELEASE_VERSION).or_else(|| self.value(&FEATURE)),
                "multiple log directories need release version 3.7 or above",
                "Raise --release-version to 3.7, or give the broker one log directory.",
            ));
        }
        found
    }
}

/// 3.3-IV0, the first level that can be written to bootstrap records.
const FIRST_BOOTSTRAP: i16 = 4;
/// 3.5-IV2: SCRAM users.
const FIRST_SCRAM: i16 = 11;
/// 3.7-IV2: several log directories.
const FIRST_SEVERAL: i16 = 17;

/// `name=level`; the level is `None` if it is not a number. `None` without a `=`.
fn feature(value: Slice<'_>) -> Option<(&str, Option<i16>)> {
    let (name, level) = value.known()?.split_once('=')?;
    Some((trim(name), trim(level).parse().ok()))
}
