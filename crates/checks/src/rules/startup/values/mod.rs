//! KL202, KL505: values that `ConfigDef` refuses because of their type, their range or the allowed words.
//!
//! Sources: `ConfigDef.parseType` and the validators, which `crates/knowledge/catalog` has for every release. Keys with their own rule are left
//! to that rule.

pub(super) mod new_words;
pub(crate) mod plugins;
pub(crate) mod tls;

use crate::base::finding::refusal::refusal_of_client;
use crate::base::lookups::config_providers::has_providers;
use crate::base::lookups::helm_numbers::has_exponent_from_helm;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values::{self, ValueAcceptance};
use kraftlint_knowledge::kafka::address::is_host_char;
use kraftlint_knowledge::kafka::catalog::ConfigType;
use kraftlint_knowledge::kafka::listener::{PROTOCOLS, ParsedProtocolMap};
use kraftlint_knowledge::kafka::version::VersionNumbers;
use kraftlint_knowledge::kafka::{class, placeholder};
use new_words::allow_for_new_word;

/// Keys whose values other rules judge.
const JUDGED_ELSEWHERE: [&str; 5] = [
    "broker.id",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "node.id",
    "process.roles",
];

/// Lists that other rules judge if they are empty.
const EMPTY_ELSEWHERE: [&str; 2] = ["controller.listener.names", "log.dirs"];

/// Messages cut longer values.
const LONGEST_SHOWN: usize = 60;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    for node in cx.nodes(cluster) {
        let providers = node.settings.get("config.providers").is_some();
        // Kafka 2.x had classes that 3.0 removed.
        let judged = node.settings.iter().filter(|s| !node.is_before_3_0() || !names_a_class(s.key()));
        for setting in judged {
            let found = judge(cx, ConfigScope::Server, node.versions, setting, providers);
            let judged = found.as_ref().map_or(VersionSet::NONE, |(refusing, _)| *refusing);
            let (special, provider) = (special(setting), provider(node, setting));
            if found.is_none() && special.is_empty() && provider.is_none() {
                continue;
            }
            let special = special.into_iter().map(|s| {
                let text = setting.value.as_str().trim();
                let message = format!("the value `{text}` of {} {}", setting.key(), s.why);
                let finding = Finding::at(Code::KL505, setting.place(), message);
                let finding = finding.label("invalid value").help(s.help).key(setting.key());
                // The releases whose validator refuses the value are reported already.
                (s.refusing.without(judged), finding)
            });
            for (refusing, finding) in found.into_iter().chain(special).chain(provider) {
                let Some(finding) = refusal(node, refusing, RefusedBy::Config, finding) else { continue };
                out.push(allow_for_new_word(finding, node, setting.key(), &setting.value));
            }
        }
    }
    for i in &cluster.clients {
        let Some(client) = cx.model.clients.get(*i) else { continue };
        let parts = client.embedded_clients.iter().map(|(kind, settings)| (*kind, settings));
        for (kind, settings) in parts.chain([(client.kind, &client.settings)]) {
            if let Some(scope) = kind.scope() {
                of_client(cx, *i, client, scope, settings, out);
            }
        }
    }
}

pub(crate) fn of_topics(cx: &WholeRun<'_>, out: &mut Sink) {
    for topic in &cx.model.topics {
        let found = topic.configs.iter().filter_map(|(key, value)| of_topic(key, value));
        out.extend(found.map(|finding| finding.topic(&topic.name)));
    }
}

fn of_topic(key: &Text, value: &Text) -> Option<Finding> {
    let (key, text) = (key.known_str()?.trim(), value.known_str()?.trim());
    // kafka-configs takes a list in brackets.
    if text.is_empty() || text.contains(['$', '{', '[', '%']) || placeholder::has_placeholder(text) {
        return None;
    }
    let judgement = accepted_values::check_acceptance(ConfigScope::Topic, key, text, VersionSet::all());
    if !judgement.is_malformed() {
        return None;
    }

    let (def, reason) = judgement.rejection?;
    let message = format!("the value `{text}` of {key} {reason}");
    let finding = Finding::at(Code::KL505, value.slice(), message)
        .label("the topic is neither created nor changed")
        .effect(Effect::Misbehaves, None)
        .help(form(def.ty, def.validator.get(), None));
    Some(finding.key(key))
}

fn names_a_class(key: &str) -> bool {
    Instances::of(key).is_some()
        || catalog::defs(ConfigScope::Server, key).iter().any(|def| def.ty == ConfigType::Class)
}

/// `settings` belong to the client itself, or to one that it contains.
fn of_client(
    cx: &Context<'_>,
    index: usize,
    client: &Client,
    scope: ConfigScope,
    settings: &KafkaSettings,
    out: &mut Sink,
) {
    let providers = has_providers(settings);
    for setting in settings.iter() {
        if let Some((refusing, mut finding)) = judge(cx, scope, client.releases(), setting, providers) {
            // Whoever names a class that only newer releases have runs one of them.
            let has_it = client.releases().without(refusing);
            finding.assessment.quiet |=
                setting.key().ends_with(".class") && has_it.intersects(VersionSet::since((4, 0, 0)));
            out.extend(refusal_of_client(index, client, refusing, finding));
        }
    }
}

/// The releases for which we cannot know whether `KafkaConfig` accepts the node's settings: a setting is unseen, a variable has no
/// value, or a class belongs to a plugin.
pub(crate) fn undecided(node: &Node) -> VersionSet {
    if !shows_all_settings(node) {
        return VersionSet::all();
    }
    let providers = node.settings.get("config.providers").is_some();
    let mut open = VersionSet::NONE;
    for setting in node.settings.iter() {
        let (key, value) = (setting.key(), setting.value.as_str());
        if key.has_hole() || providers && value.contains("${") {
            return VersionSet::all();
        }
        if value.has_hole() {
            let releases = VersionSet::from_bits(catalog::known_in(ConfigScope::Server, key));
            open = open.or(if key.starts_with("listener.name.") { VersionSet::all() } else { releases });
        } else if !JUDGED_ELSEWHERE.contains(&key) {
            open = open
                .or(accepted_values::check_acceptance(ConfigScope::Server, key, value, node.versions)
                    .undecided);
            if let Some(instances) = Instances::of(key) {
                let unknown = |name: Slice<'_>| instances.judge(name.as_str()).1.and(instances.asked());
                open = instances.names_in(setting.value.slice()).map(unknown).fold(open, VersionSet::or);
            }
        }
    }
    open
}

/// If a command starts Kafka with a file, the image does not matter.
pub(crate) fn shows_all_settings(node: &Node) -> bool {
    let has_own_file =
        || node.entrypoint.is_none() && node.settings.iter().any(|s| s.origin == SettingOrigin::File);
    node.is_complete() || node.settings_gap.is_none() && has_own_file()
}

/// The releases that refuse a value, and why. Their reasons may differ; the finding has one.
fn judge(
    cx: &Context<'_>,
    scope: ConfigScope,
    versions: VersionSet,
    setting: &Setting,
    providers: bool,
) -> Option<(VersionSet, Finding)> {
    let (key, value) = (setting.key(), setting.value.as_str());
    // A configuration provider may replace it with anything.
    let is_open = value.has_hole() || providers && value.contains("${");
    if is_open || JUDGED_ELSEWHERE.contains(&key) {
        return None;
    }
    let ValueAcceptance { rejecting: refusing, rejection: why, .. } =
        accepted_values::check_acceptance(scope, key, value, versions);
    let (def, reason) = why?;
    if value.trim().is_empty() && EMPTY_ELSEWHERE.contains(&key) {
        return None;
    }
    let slice = setting.value.slice().trim();
    let place = setting.place();
    if def.ty == ConfigType::List && list::elements(slice).any(|e| e.is_empty()) {
        // Point at the comma next to the empty element.
        let text = slice.as_str();
        let comma =
            if text.ends_with(',') { text.rfind(',') } else { text.find(",,").or_else(|| text.find(',')) };
        let place = comma.map_or(place, |at| slice.range(at..at + 1));
        let without_gaps = Vec::from_iter(list::non_empty_elements(slice).map(Slice::as_str));
        let finding = Finding::at(Code::KL202, place, format!("the list {key} has an empty element"))
            .label("remove this comma")
            .help(if refusing.is_subset_of(VersionSet::since((4, 2, 0))) {
                "Kafka 4.2 and later refuse to start if a list has an empty element; earlier releases ignore it. Remove the extra comma."
            } else {
                "Kafka refuses to start if this list has an empty element. Remove the extra comma."
            })
            .key(key)
            .fix_if(comma.and_then(|_| Fix::replace(slice, without_gaps.join(","))).map(Fix::safe));
        return Some((refusing, finding));
    }
    let mut shown: String = value.trim().chars().take(LONGEST_SHOWN).collect();
    if shown.len() < value.trim().len() {
        shown.push('…');
    }
    let message = if shown.is_empty() {
        format!("{key} {reason}")
    } else {
        format!("the value `{shown}` of {key} {reason}")
    };
    let default = def.default.value().filter(|d| !d.is_empty());
    let help = if has_exponent_from_helm(cx, slice) {
        "Helm prints a number from 1000000 up with an exponent, which Kafka refuses. Put it in quotes in the \
         values file."
            .to_owned()
    } else {
        form(def.ty, def.validator.get(), default)
    };
    let finding = Finding::at(Code::KL505, place, message).label("invalid value").help(help).key(key);
    Some((refusing, finding))
}

/// A provider of `config.providers` whose class this release does not have (`AbstractConfig.instantiateConfigProviders`).
fn provider(node: &Node, setting: &Setting) -> Option<(VersionSet, Finding)> {
    let name = setting.key().strip_prefix("config.providers.")?.strip_suffix(".class")?;
    let providers = node.settings.get("config.providers")?;
    list::non_empty_elements(providers.value.slice()).find(|p| p.as_str() == name)?;
    let text = setting.value.known_str()?.trim();
    let class = catalog::class(text)?;
    let having = if class.is_of_kind("config-provider") {
        VersionSet::from_bits(class.releases)
    } else {
        VersionSet::NONE
    };
    let message =
        format!("the value `{text}` of {} is not a configuration provider of this release", setting.key());
    let finding = Finding::at(Code::KL505, setting.place(), message)
        .label("no such provider")
        .related_value(providers.place(), "enabled here")
        .help(
            "Kafka loads every provider in config.providers at startup, and fails if one does not exist. \
             Correct the class name (EnvVarConfigProvider needs Kafka 3.5 or later), or remove the \
             provider.",
        )
        .key(setting.key());
    Some((VersionSet::all().without(having), finding))
}

/// A value that passes `ConfigDef`, but that Kafka's own classes then refuse.
struct Special {
    refusing: VersionSet,
    /// The reason, as a phrase that follows "the value … of …".
    why: String,
    help: &'static str,
}

fn special(setting: &Setting) -> Vec<Special> {
    let value = setting.value.slice();
    let Some(text) = setting.value.known_str().map(str::trim) else { return Vec::new() };
    let elements = || list::non_empty_elements(value).map(|e| e.as_str().to_owned()).collect::<Vec<_>>();
    let mut out = Vec::new();
    let mut say = |refusing, why: String, help| out.push(Special { refusing, why, help });
    match setting.key() {
        // KafkaConfig.groupCoordinatorRebalanceProtocols.
        "group.coordinator.rebalance.protocols" if !elements().iter().any(|e| e == "classic") => say(
            VersionSet::since((3, 7, 0)),
            "does not contain classic".to_owned(),
            "The classic protocol cannot be turned off. Add classic to the list.",
        ),
        "group.share.assignors" => {
            let all = elements();
            let distinct =
                all.iter().enumerate().filter(|(i, e)| !all.iter().take(*i).any(|other| other == *e)).count();
            let first = VersionSet::between((4, 1, 0), (4, 2, 0));
            // From 4.2 on, Kafka removes duplicates from lists.
            let refusing = match (all.len(), distinct) {
                (1, _) => VersionSet::NONE,
                (_, 1) => first,
                _ => VersionSet::since((4, 1, 0)),
            };
            say(
                refusing,
                format!("has {} assignors", all.len()),
                "Kafka allows exactly one. Remove the others.",
            );
        }
        // OffsetConfig: an id of CompressionType.
        "offsets.topic.compression.codec" if text.parse::<i32>().is_ok_and(|n| !(0..=4).contains(&n)) => {
            let why = "is not a compression type".to_owned();
            say(VersionSet::all(), why, "Use 0 for none, 1 for gzip, 2 for snappy, 3 for lz4 or 4 for zstd.");
        }
        // ShareCoordinatorConfig.
        "share.coordinator.state.topic.compression.codec"
            if text.parse::<i32>().is_ok_and(|n| !(0..=4).contains(&n)) =>
        {
            let why = "is not a compression type".to_owned();
            say(
                VersionSet::since((4, 0, 0)),
                why,
                "Use 0 for none, 1 for gzip, 2 for snappy, 3 for lz4 or 4 for zstd.",
            );
        }
        // BrokerCompressionType.isValid, a validator only from 3.3 on.
        "compression.type" if !COMPRESSIONS.contains(&text.to_ascii_lowercase().as_str()) => say(
            VersionSet::before((3, 3, 0)),
            format!("must be one of {}", COMPRESSIONS.join(", ")),
            "Use one of these. For no compression, a broker has `uncompressed`; only producers have `none`.",
        ),
        // SecurityProtocol.forName, a validator only from 3.3 on.
        "security.inter.broker.protocol" if !PROTOCOLS.iter().any(|p| p.eq_ignore_ascii_case(text)) => say(
            VersionSet::before((3, 3, 0)),
            format!("must be one of {}", PROTOCOLS.join(", ")),
            "Kafka refuses to start. Set the protocol that the brokers use between each other.",
        ),
        // ShareCoordinatorConfig; a validator from 4.3 on.
        "share.coordinator.snapshot.update.records.per.snapshot"
            if text.parse::<i32>().is_ok_and(|n| n > 500) =>
        {
            let refusing = VersionSet::between((4, 0, 0), (4, 3, 0));
            say(refusing, "must not be more than 500".to_owned(), "Use a number from 0 to 500.");
        }
        "max.connections.per.ip.overrides" => {
            if let Some(why) = connection_overrides(&setting.value) {
                say(
                    VersionSet::all(),
                    why,
                    "Write it as a list of host:number, as in 10.20.0.7:50,client.example.com:20.",
                );
            }
        }
        "group.streams.rack.aware.assignment.tags" => {
            let tags = elements();
            if let Some((_, tag)) =
                tags.iter().enumerate().find(|(i, t)| tags.iter().take(*i).any(|u| u == *t))
            {
                let refusing = VersionSet::since((4, 4, 0));
                say(refusing, format!("has `{tag}` twice"), "List each tag once.");
            }
        }
        "principal.builder.class" => {
            // A class of Java itself exists, but does not implement it.
            let own = text.starts_with("java.");
            let serde = !own && catalog::class(text).is_none_or(|class| class.is_of_kind("principal-serde"));
            if !serde {
                let why = "is a class that does not implement KafkaPrincipalSerde".to_owned();
                say(
                    VersionSet::all(),
                    why,
                    "In KRaft mode, brokers send principals to the controllers, so the class must implement KafkaPrincipalSerde. Use one \
                     that does, or remove the setting.",
                );
            }
        }
        _ => {}
    }
    if let Some(instances) = Instances::of(setting.key()) {
        for name in instances.names_in(value).filter_map(Slice::known_str) {
            let (taking, open) = instances.judge(name);
            out.push(Special {
                refusing: instances.asked().without(taking).without(open),
                why: format!("has `{name}`, which this release does not know"),
                help: "Use a name that this release of Kafka has, or the full name of a class on its class path.",
            });
        }
    }
    out
}

/// Why Kafka refuses a value of `max.connections.per.ip.overrides`: `CoreUtils.parseCsvMap`, `Integer.parseInt`,
/// `Utils.validHostPattern`.
fn connection_overrides(value: &Text) -> Option<String> {
    let map = ParsedProtocolMap::parse(value);
    let map = map.view(value);
    if map.may_have_more {
        return None;
    }
    if let Some(fault) = map.invalid_entries.iter().next() {
        return Some(format!("has an entry without a colon: `{fault}`"));
    }
    let host_of = |entry: Slice<'_>| {
        entry.rsplit_once(b':').map_or(String::new(), |(host, _)| host.trim().as_str().to_owned())
    };
    for (i, entry) in map.iter().enumerate() {
        let (host, number) = entry.entry.rsplit_once(b':')?;
        let (host, number) = (host.trim(), number.trim());
        // If a host is repeated, the last entry counts.
        if map.iter().skip(i + 1).any(|later| host_of(later.entry) == host.as_str()) {
            continue;
        }
        if number.known_str().is_some_and(|n| n.parse::<i32>().is_err()) {
            return Some(format!("has `{number}` where a number is needed"));
        }
        if host.known_str().is_some_and(|h| !h.chars().all(is_host_char)) {
            return Some(format!("has `{host}` where a host is needed"));
        }
    }
    None
}

/// A key whose classes `KafkaConfig` instantiates. The built-in ones depend on the release.
struct Instances {
    key: &'static str,
    /// The built-in names, with the release that introduced each.
    names: &'static [(&'static str, VersionNumbers)],
    /// The kind of class, by its name in the catalog.
    kind: &'static str,
    /// The first release that instantiates them, and the first that no longer does.
    between: [VersionNumbers; 2],
}

const END: VersionNumbers = (u32::MAX, 0, 0);

/// `GroupCoordinatorConfig`, `AuthorizerUtils.createAuthorizer`.
const INSTANCES: [Instances; 4] = [
    Instances {
        key: "authorizer.class.name",
        names: &[],
        kind: "authorizer",
        between: [(3, 0, 0), (3, 3, 0)],
    },
    Instances {
        key: "group.consumer.assignors",
        names: &[("uniform", (4, 0, 0)), ("range", (4, 0, 0))],
        kind: "group-assignor",
        between: [(3, 6, 0), END],
    },
    Instances {
        key: "group.share.assignors",
        names: &[("simple", (4, 1, 0))],
        kind: "share-group-assignor",
        between: [(4, 1, 0), END],
    },
    Instances {
        key: "group.streams.assignors",
        names: &[("sticky", (4, 4, 0))],
        kind: "task-assignor",
        between: [(4, 4, 0), END],
    },
];

impl Instances {
    fn of(key: &str) -> Option<&'static Instances> {
        INSTANCES.iter().find(|i| i.key == key)
    }

    /// The names in a value, including empty ones between commas.
    fn names_in<'t>(&self, value: Slice<'t>) -> impl Iterator<Item = Slice<'t>> + use<'t> {
        let is_list = self.key.ends_with('s');
        let whole = Some(value.trim()).filter(|v| !is_list && !v.is_empty());
        whole.into_iter().chain(list::elements(value).take(if is_list { usize::MAX } else { 0 }))
    }

    fn asked(&self) -> VersionSet {
        let [since, before] = self.between;
        VersionSet::between(since, before)
    }

    /// The releases that accept `name`, and those for which the answer is unknown.
    fn judge(&self, name: &str) -> (VersionSet, VersionSet) {
        if let Some((_, since)) = self.names.iter().find(|(n, _)| *n == name) {
            return (VersionSet::since(*since), VersionSet::NONE);
        }
        match catalog::class(name) {
            Some(class) if class.is_of_kind(self.kind) => {
                (VersionSet::from_bits(class.releases), VersionSet::NONE)
            }
            None if class::is_qualified_name(name) => (VersionSet::NONE, VersionSet::all()),
            _ => (VersionSet::NONE, VersionSet::NONE),
        }
    }
}

const COMPRESSIONS: [&str; 6] = ["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"];

/// A sentence that says which values Kafka accepts.
fn form(ty: ConfigType, validator: &str, default: Option<&str>) -> String {
    let default = default.map_or_else(String::new, |d| format!(" (default: {d})"));
    let validator = validator.strip_prefix("(case insensitive) ").unwrap_or(validator);
    if validator.starts_with("[0.8.0, ") {
        return format!("Use the name of a release that this Kafka knows, such as 3.9{default}.");
    }
    let (range, also) = match validator.strip_prefix('[').and_then(|v| v.split_once(']')) {
        Some((range, rest)) => (range, if rest.starts_with(" or ") { rest } else { "" }),
        None => ("", ""),
    };
    let limits = match range.split_once("...") {
        Some((least, most)) => match (least.trim_end_matches(','), most.trim_start_matches(',')) {
            ("", most) => format!(" of at most {most}{also}"),
            (least, "") => format!(" of at least {least}{also}"),
            (least, most) => format!(" from {least} to {most}{also}"),
        },
        None => String::new(),
    };
    let wanted = match ty {
        ConfigType::Boolean => "true or false".to_owned(),
        ConfigType::Int | ConfigType::Short | ConfigType::Long => {
            format!("a whole number{limits}, without a unit or separators")
        }
        ConfigType::Double => format!("a number{limits}"),
        ConfigType::List if range.is_empty() => "a list, separated by commas".to_owned(),
        ConfigType::List => format!("a list of these words, separated by commas: {range}"),
        ConfigType::Class => "the full name of a class that this release has".to_owned(),
        ConfigType::String | ConfigType::Password if range.is_empty() => {
            "a value that is not empty".to_owned()
        }
        ConfigType::String | ConfigType::Password => format!("one of these: {range}"),
    };
    format!("Kafka rejects this value. Use {wanted}{default}.")
}

/// The releases whose `ConfigDef` refuses `value` for `key`, and why.
pub(super) fn refusing(key: &str, value: &str, versions: VersionSet) -> Option<(VersionSet, String)> {
    let judgement = accepted_values::check_acceptance(ConfigScope::Server, key, value, versions);
    judgement.rejection.map(|(_, why)| (judgement.rejecting, why))
}

/// The releases whose `ConfigDef` refuses the value of `key`. They never get to compare it with other values.
pub(super) fn unsound(node: &Node, key: &str) -> VersionSet {
    let Some(setting) = node.settings.get(key) else { return VersionSet::NONE };
    accepted_values::check_acceptance(ConfigScope::Server, key, setting.value.as_str(), node.versions)
        .rejecting
}
