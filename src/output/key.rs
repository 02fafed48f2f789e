//! Information about one key: its history, where the files set it, and which rules mention it. The text of
//! `kraftlint explain KEY`. All facts come from the catalog and the rules' pages.

use std::fmt::Write as _;
use std::io;

use super::text::{OutputAudience, tame};
use super::wrap::wrap;
use super::{BOLD, DIM, Options, RESET, Views, capital, plain};
use crate::pages;
use kraftlint_checks::diagnostic::Secrets;
use kraftlint_checks::diagnostic::code::META;
use kraftlint_checks::report::Report;
use kraftlint_knowledge::image::{Family, of_family};
use kraftlint_knowledge::kafka::catalog::{
    self, ChangeKind, ConfigDef, ConfigScope, ConfigType, DefaultValue,
};
use kraftlint_knowledge::kafka::history::{self, KeyHistoryStep};
use kraftlint_knowledge::kafka::setting::KafkaSettings;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::{Model, SettingLookup};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::HOLE;

/// Writes everything about `key`, which the user entered as `asked`.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn write(
    key: &str,
    asked: &str,
    report: &Report,
    model: &Model,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let page = Page { options };
    let (bold, off) = if options.color { (BOLD, RESET) } else { ("", "") };
    let mut text = format!("{bold}{}{off}\n", plain(key));
    let (prefix, own) = without_prefix(key);
    if asked.trim() != key {
        page.line(
            &mut text,
            2,
            &format!("The Kafka images turn the variable {} into this key.", plain(asked)),
        );
    }
    let is_listeners = catalog::strip_listener_prefix(key).is_some();
    let is_mechanisms = !prefix.is_empty() && catalog::has_mechanism_prefix(behind_listener(key));
    let of = match (is_listeners, is_mechanisms) {
        (true, true) => " for one SASL mechanism of one listener",
        (true, false) => " for one listener, which then ignores the key without the prefix",
        (false, true) => " for one SASL mechanism of every listener",
        (false, false) => "",
    };
    if !of.is_empty() {
        page.line(&mut text, 2, &format!("{own}{of}."));
    }
    variables(key, &page, &mut text);
    // Only servers read keys with such prefixes.
    let scopes: &[ConfigScope] = if prefix.is_empty() { &ConfigScope::ALL } else { &[ConfigScope::Server] };
    history(own, scopes, &page, &mut text);
    let is_listed = ConfigScope::ALL.iter().any(|scope| !catalog::defs(*scope, own).is_empty());
    match catalog::why_extra(own) {
        Some(why) if is_listed => page.line(&mut text, 2, &format!("In other releases: {why}.")),
        Some(why) => {
            page.heading(&mut text, "Server");
            page.line(&mut text, 2, &format!("Not in Kafka's own list of keys: {why}."));
        }
        None => {}
    }
    places(key, report, model, &page, &mut text);
    spoken_of(own, &page, &mut text);
    out.write_all(tame(&text, OutputAudience::People).as_bytes())
}

/// The page of a variable that stands for no key.
pub(super) fn write_variable(
    name: &str,
    paragraphs: &[&str],
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let (page, mut text) = (Page { options }, String::new());
    page.heading(&mut text, name);
    for paragraph in paragraphs {
        page.line(&mut text, 2, paragraph);
    }
    spoken_of(name, &page, &mut text);
    out.write_all(text.trim_start().as_bytes())
}

/// The prefix for a listener, a SASL mechanism or both, and the key after it.
pub(crate) fn without_prefix(key: &str) -> (&str, &str) {
    let rest = behind_listener(key);
    let own = match rest.split_once('.') {
        Some((_, own))
            if catalog::has_mechanism_prefix(rest) && catalog::defs(ConfigScope::Server, rest).is_empty() =>
        {
            own
        }
        _ => rest,
    };
    (key.strip_suffix(own).unwrap_or(""), own)
}

fn behind_listener(key: &str) -> &str {
    catalog::strip_listener_prefix(key).map_or(key, |(_, rest)| rest)
}

/// The layout of the text.
struct Page<'o> {
    options: &'o Options,
}

impl Page<'_> {
    fn heading(&self, out: &mut String, text: &str) {
        let (bold, off) = if self.options.color { (BOLD, RESET) } else { ("", "") };
        _ = write!(out, "\n{bold}{text}{off}\n");
    }

    /// One paragraph, indented by `indent` columns.
    fn line(&self, out: &mut String, indent: usize, text: &str) {
        self.row(out, indent, "", 0, text);
    }

    /// A word in a column of `width`, and a text next to it.
    fn row(&self, out: &mut String, indent: usize, word: &str, width: usize, text: &str) {
        let left = indent + if width > 0 { width + 2 } else { 0 };
        let room = self.options.width.saturating_sub(left).max(24);
        for (i, line) in wrap(text, room).enumerate() {
            if i == 0 && width > 0 {
                _ = writeln!(out, "{:indent$}{word:width$}  {line}", "");
            } else {
                _ = writeln!(out, "{:left$}{line}", "");
            }
        }
    }

    fn dim(&self, out: &mut String, indent: usize, text: &str) {
        let (dim, off) = if self.options.color { (DIM, RESET) } else { ("", "") };
        _ = writeln!(out, "{:indent$}{dim}{text}{off}", "");
    }
}

fn variables(key: &str, page: &Page<'_>, out: &mut String) {
    let is_servers = !catalog::defs(ConfigScope::Server, without_prefix(key).1).is_empty();
    let variable = |family| of_family(family).variable_for_key(key, VersionSet::all());
    let named = [(Family::Apache, "Apache, Confluent"), (Family::Bitnami, "Bitnami")];
    let names: Vec<String> = named
        .into_iter()
        .filter_map(|(family, who)| variable(family).map(|name| format!("{name} ({who})")))
        .collect();
    if is_servers && !names.is_empty() {
        page.line(out, 2, &format!("Environment variable: {}.", names.join(", ")));
    }
}

/// One section for each kind of program that has the key; identical sections are merged.
fn history(key: &str, scopes: &[ConfigScope], page: &Page<'_>, out: &mut String) {
    let mut sections: Vec<(Vec<ConfigScope>, String)> = Vec::new();
    for scope in scopes.iter().copied() {
        let mut body = String::new();
        of_scope(scope, key, page, &mut body);
        if body.is_empty() {
            continue;
        }
        match sections.iter_mut().find(|(_, known)| *known == body) {
            Some((scopes, _)) => scopes.push(scope),
            None => sections.push((vec![scope], body)),
        }
    }
    for (scopes, body) in &sections {
        let names: Vec<&str> = scopes.iter().map(|scope| scope.name()).collect();
        page.heading(out, &title(&names));
        out.push_str(body);
        for scope in scopes {
            if let Some(link) = history::documentation_url(*scope, key, VersionSet::all()) {
                page.dim(out, 2, &link);
            }
        }
    }
}

/// `Server`, `Producer, consumer, admin`.
fn title(names: &[&str]) -> String {
    capital(&names.join(", "))
}

fn of_scope(scope: ConfigScope, key: &str, page: &Page<'_>, out: &mut String) {
    let steps = history::steps(scope, key);
    let zookeeper = catalog::key_changes(scope, key).find(|change| change.kind == ChangeKind::ZooKeeper);
    let Some(last) = steps.iter().rev().find_map(|step| step.def) else {
        // It was removed before the first release in the catalog.
        if let Some(change) = catalog::key_changes(scope, key).find(|change| change.kind == ChangeKind::Gone)
        {
            page.line(out, 2, &format!("Unknown to Kafka: {}{}.", change.why, instead(change)));
        }
        return;
    };
    catalog::description(scope, key).into_iter().for_each(|text| page.line(out, 2, text));
    page.line(out, 2, &now(key, last));
    if let Some(change) = zookeeper {
        page.line(out, 2, &format!("Only used in ZooKeeper mode: {}.", change.why));
    }
    if let Some(change) = catalog::key_changes(scope, key).find(|change| change.kind == ChangeKind::Fallback)
    {
        page.line(out, 2, &format!("If it is not set, {}: {}.", counts(change), change.why));
    }
    match scope {
        ConfigScope::Topic => {
            if let Some(server) = catalog::server_key_for_topic_key(key) {
                page.line(out, 2, &format!("Topics that do not set it use the brokers' {server}."));
            }
        }
        ConfigScope::Server => {
            let topics = catalog::keys(ConfigScope::Topic)
                .find(|topic| catalog::server_key_for_topic_key(topic) == Some(key));
            if let Some(topic) = topics {
                page.line(out, 2, &format!("A topic can override it with {topic}."));
            }
        }
        _ => {}
    }
    let names: Vec<String> = steps.iter().map(|step| format!("Kafka {}", short(step))).collect();
    let width = names.iter().map(String::len).max().unwrap_or(0);
    let mut before: Option<&KeyHistoryStep> = None;
    for (step, name) in steps.iter().zip(&names) {
        page.row(out, 2, name, width, &change(scope, key, before, step));
        before = Some(step);
    }
}

/// `log.dir is used`, `log.retention.minutes is used, then log.retention.hours`.
fn counts(change: &catalog::KeyChange) -> String {
    let keys: Vec<&str> = change.replacements().collect();
    match keys.split_first() {
        Some((first, [])) => format!("{first} is used"),
        Some((first, rest)) => format!("{first} is used, then {}", rest.join(", then ")),
        None => String::new(),
    }
}

fn short(step: &KeyHistoryStep) -> &'static str {
    let name = step.from.name();
    name.strip_suffix(".0").unwrap_or(name)
}

/// The changes in one step, with explanations.
fn change(scope: ConfigScope, key: &str, before: Option<&KeyHistoryStep>, step: &KeyHistoryStep) -> String {
    let why = |text: String, kinds: &[ChangeKind]| {
        let change = catalog::key_changes(scope, key).find(|change| {
            let begins = VersionSet::from_bits(change.releases).oldest() == Some(step.from);
            kinds.contains(&change.kind) && (change.kind != ChangeKind::Default || begins)
        });
        change.map_or(text.clone(), |change| format!("{text}: {}{}", change.why, instead(change)))
    };
    let deprecated =
        || why("deprecated".to_owned(), &[ChangeKind::Deprecated, ChangeKind::DeprecatedInKraft]);
    let Some(def) = step.def else { return why("removed".to_owned(), &[ChangeKind::Gone]) };
    let was_deprecated = before.is_some_and(|step| step.deprecated);
    let mut parts = Vec::new();
    match before.map(|step| step.def) {
        Some(Some(old)) => {
            if old.ty != def.ty {
                parts.push(format!("{}, was {}", def.ty.name(), old.ty.name()));
            }
            if old.default != def.default {
                let text = format!(
                    "{}, was {}",
                    default(key, def),
                    default(key, old).trim_start_matches("default ")
                );
                parts.push(why(text, &[ChangeKind::Default]));
            }
            parts.extend(taken(old, def));
            match (old.internal, def.internal) {
                (true, false) => parts.push("documented".to_owned()),
                (false, true) => parts.push("no longer documented".to_owned()),
                _ => {}
            }
        }
        known => {
            let first = VersionSet::all().oldest() == Some(step.from);
            let again = known.is_some();
            parts.push(
                if again {
                    "added again"
                } else if first {
                    "already exists"
                } else {
                    "added"
                }
                .to_owned(),
            );
            if def.internal {
                parts.push("not documented".to_owned());
            }
        }
    }
    match (was_deprecated, step.deprecated) {
        (false, true) => parts.push(deprecated()),
        (true, false) => parts.push("no longer deprecated".to_owned()),
        _ => {}
    }
    parts.join("; ")
}

/// How the accepted values of two definitions differ.
fn taken(old: &ConfigDef, new: &ConfigDef) -> Option<String> {
    let (was, is) = (history::describe_validator(old), history::describe_validator(new));
    if was == is {
        return None;
    }
    let list = |text: &str| -> Option<Vec<String>> {
        let (list, _) =
            text.strip_prefix("of ")?.split_once(", not empty").unwrap_or((text.strip_prefix("of ")?, ""));
        Some(list.split(", ").map(str::to_owned).collect())
    };
    if let (Some(was), Some(is)) = (list(&was), list(&is)) {
        let only =
            |a: &[String], b: &[String]| a.iter().filter(|w| !b.contains(w)).cloned().collect::<Vec<_>>();
        let (more, fewer) = (only(&is, &was), only(&was, &is));
        let mut parts = Vec::new();
        if !more.is_empty() {
            parts.push(format!("also accepts {}", more.join(", ")));
        }
        if !fewer.is_empty() {
            parts.push(format!("no longer accepts {}", fewer.join(", ")));
        }
        if parts.is_empty() {
            parts.push("no longer accepts an empty list".to_owned());
        }
        return Some(parts.join(", "));
    }
    Some(match (is.as_str(), was.as_str()) {
        ("", was) => format!("no longer only {was}"),
        ("not empty", _) => "no longer accepts an empty list".to_owned(),
        (is, "") => format!("only {}", is.replacen("of ", "one of ", usize::from(is.starts_with("of ")))),
        (is, was) => format!("{is}, was {was}"),
    })
}

fn instead(change: &catalog::KeyChange) -> String {
    let keys: Vec<&str> = change.replacements().filter(|key| !change.why.contains(key)).collect();
    if keys.is_empty() { String::new() } else { format!("; use {}", keys.join(" and ")) }
}

/// What a key is in the newest of `releases`.
pub(crate) fn in_release(key: &str, releases: VersionSet) -> Option<String> {
    let (_, own) = without_prefix(key);
    let release = releases.newest()?;
    let Some(scope) = scope_of(own) else {
        return catalog::why_extra(own).map(|why| format!("{}.", capital(why)));
    };
    let change = |kinds: &[ChangeKind]| {
        let change = catalog::key_changes(scope, own).find(|change| kinds.contains(&change.kind));
        change.map_or_else(String::new, |change| format!(": {}{}", change.why, instead(change)))
    };
    let Some(def) = catalog::def_at(scope, own, release.index()) else {
        return Some(format!("Unknown to Kafka {}{}.", release.name(), change(&[ChangeKind::Gone])));
    };
    let is_deprecated = catalog::deprecated_in(scope, own, true) & (1 << release.index()) != 0;
    let deprecated = if is_deprecated {
        format!(" Deprecated{}.", change(&[ChangeKind::Deprecated, ChangeKind::DeprecatedInKraft]))
    } else {
        String::new()
    };
    let does = catalog::description(scope, own).map(|text| format!("{text} ")).unwrap_or_default();
    Some(format!("{does}{} (Kafka {}).{deprecated}", now(own, def), release.name()))
}

/// The link to its documentation for the newest of `releases`.
pub(crate) fn link(key: &str, releases: VersionSet) -> Option<String> {
    let (_, own) = without_prefix(key);
    history::documentation_url(scope_of(own)?, own, releases)
}

fn scope_of(key: &str) -> Option<ConfigScope> {
    ConfigScope::ALL.into_iter().find(|scope| !catalog::defs(*scope, key).is_empty())
}

/// What the newest definition accepts.
pub(crate) fn now(key: &str, def: &ConfigDef) -> String {
    let ty = match def.ty {
        ConfigType::Boolean => "true or false",
        ConfigType::Int | ConfigType::Short | ConfigType::Long => "a whole number",
        ConfigType::Double => "a number",
        ConfigType::String => "a string",
        ConfigType::List => "a comma-separated list",
        ConfigType::Class => "a class name",
        ConfigType::Password => "a secret string",
    };
    let words = history::describe_validator(def);
    let words = match words.strip_prefix("of ") {
        Some(list) if def.ty != ConfigType::List => format!(", one of {list}"),
        _ if words.is_empty() => String::new(),
        _ => format!(", {words}"),
    };
    let set = default(key, def);
    let internal = if def.internal { "; not documented" } else { "" };
    format!("{} ({}){words}; {set}{internal}", capital(ty), def.ty.name())
}

/// `default 5`, with a size or time if that is easier to read.
fn default(key: &str, def: &ConfigDef) -> String {
    match def.default {
        DefaultValue::Required => "must be set".to_owned(),
        DefaultValue::Null => "no default".to_owned(),
        DefaultValue::Value(text) => format!("default {}", shown(key, text.get())),
    }
}

/// A value, with a size or time if that is easier to read.
pub(super) fn shown(key: &str, value: &str) -> String {
    if value.is_empty() {
        return "empty".to_owned();
    }
    let value = plain(value);
    match in_words(key, &value) {
        Some(words) => format!("{value} ({words})"),
        None => value.into_owned(),
    }
}

/// `7 days` for `log.retention.ms=604800000`.
fn in_words(key: &str, value: &str) -> Option<String> {
    let number: i64 = value.parse().ok()?;
    if number == i64::MAX {
        return Some("no limit".to_owned());
    }
    let units: &[(i64, &str)] = if key.ends_with(".ms") {
        &[(86_400_000, "days"), (3_600_000, "h"), (60_000, "min"), (1000, "s")]
    } else if key.ends_with(".bytes") {
        &[(1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB")]
    } else {
        return None;
    };
    // A smaller number is just as easy to read as it is.
    let (size, unit) = units.iter().find(|(size, _)| number >= *size && number % size == 0)?;
    let unit = if *unit == "days" && number == *size { "day" } else { unit };
    (number >= 10_000).then(|| format!("{} {unit}", number / size))
}

/// What the files say about a key.
#[derive(Debug, Default)]
pub(crate) struct KeyInFiles {
    /// Who sets it, and the value with its place.
    pub(crate) set: Vec<(String, String)>,
    /// What applies to the nodes that do not set it.
    pub(crate) unset: Vec<String>,
}

/// Where the files set it, and which nodes do not.
fn places(key: &str, report: &Report, model: &Model, page: &Page<'_>, out: &mut String) {
    let KeyInFiles { set, unset } = here(key, report, model);
    if set.is_empty() && unset.is_empty() {
        return;
    }
    page.heading(out, "Here");
    let width = set.iter().map(|(name, _)| name.chars().count()).filter(|n| *n <= 32).max().unwrap_or(0);
    for (name, text) in &set {
        page.row(out, 2, &plain(name), width, text);
    }
    for line in &unset {
        page.line(out, 2, line);
    }
}

/// See [`KeyInFiles`].
pub(crate) fn here(key: &str, report: &Report, model: &Model) -> KeyInFiles {
    let views = Views::new(&report.sources);
    let mut rows: Vec<(String, String)> = Vec::new();
    let behind = format!(".{key}");
    let is_it = |name: &str| name == key || name.starts_with("listener.name.") && name.ends_with(&behind);

    let mut unset: Vec<(String, Vec<&str>)> = Vec::new();
    for node in report.nodes() {
        let mut is_set = false;
        for setting in node.settings.iter().filter(|s| is_it(&s.key)) {
            is_set |= setting.key == key;
            let place = place(setting.span, setting.origin, &views);
            let text = views.value(&setting.key, &setting.value, setting.span);
            rows.push((node.name.clone(), value(key, &setting.key, &text, &place)));
        }

        if !is_set
            && let Some(known) = model.nodes.iter().find(|n| n.name == node.name)
            && !catalog::defs(ConfigScope::Server, key).is_empty()
        {
            let what = match known.lookup(key) {
                SettingLookup::Default(value) => format!("Kafka's default is {}", shown(key, value)),
                SettingLookup::Unknown(Some(_)) => {
                    "it may be set somewhere that kraftlint cannot see".to_owned()
                }
                SettingLookup::Unknown(None) => "Kafka's default depends on its release".to_owned(),
                SettingLookup::Unset
                    if catalog::known_in(ConfigScope::Server, key) & node.versions.bits() == 0
                        && !catalog::is_extra(key) =>
                {
                    "unknown to its release".to_owned()
                }
                _ => {
                    let mut key_changes = catalog::key_changes(ConfigScope::Server, key);
                    let fallback = key_changes.find(|change| change.kind == ChangeKind::Fallback);
                    fallback.map_or_else(|| "it has no default".to_owned(), counts)
                }
            };
            match unset.iter_mut().find(|(known, _)| *known == what) {
                Some((_, names)) => names.push(&node.name),
                None => unset.push((what, vec![&node.name])),
            }
        }
    }

    for client in &model.clients {
        let parts = std::iter::once(&client.settings)
            .chain(client.embedded_clients.iter().map(|(_, settings)| settings));
        for setting in parts.flat_map(KafkaSettings::iter).filter(|s| is_it(s.key())) {
            let place = place(Some(setting.value.span()), setting.origin.name(), &views);
            let text = setting.value.as_str().replace(HOLE, "${…}");
            let text = views.value(setting.key(), &text, Some(setting.value.span()));
            rows.push((client.name.clone(), value(key, setting.key(), &text, &place)));
        }
    }

    let secrets = Secrets::new(&report.sources);
    for topic in &model.topics {
        for (_, text) in topic.configs.iter().filter(|(name, _)| name.as_str() == key) {
            let place = place(Some(text.span()), "command", &views);
            let name = format!("topic {}", secrets.topic_name(&topic.name).replace(HOLE, "${…}"));
            let shown = text.as_str().replace(HOLE, "${…}");
            rows.push((name, value(key, key, &views.value(key, &shown, Some(text.span())), &place)));
        }
    }

    let line = |(what, names): &(String, Vec<&str>)| {
        format!("Not set by {}: {what}.", plain(&kraftlint_checks::join_names(names)))
    };
    KeyInFiles { set: rows, unset: unset.iter().map(line).collect() }
}

fn place(span: Option<Span>, origin: &str, views: &Views<'_>) -> String {
    match span {
        Some(span) => views.line(span),
        None => format!("set by the {}", origin.replace('_', " ")),
    }
}

fn value(asked: &str, key: &str, text: &str, place: &str) -> String {
    let name = if key == asked { String::new() } else { format!("{} = ", plain(key)) };
    format!("{name}{}  {place}", plain(if text.is_empty() { "(empty)" } else { text }))
}

/// The rules whose pages mention the key in their prose.
fn spoken_of(key: &str, page: &Page<'_>, out: &mut String) {
    let found: Vec<_> = META.iter().filter(|meta| names(pages::prose(meta.code), key)).collect();
    if found.is_empty() {
        return;
    }
    page.heading(out, "Related rules");
    let width = found.iter().map(|m| m.name.len()).max().unwrap_or(0);
    for meta in found {
        page.row(out, 2, &format!("{}  {:width$}", meta.id, meta.name), width + 7, meta.summary);
    }
}

/// Does the prose of a page contain `key` as a word? Examples do not count, because they have unrelated keys.
fn names(page: &str, key: &str) -> bool {
    let mut fenced = false;
    page.lines().any(|line| {
        if line.starts_with("```") {
            fenced = !fenced;
        }
        !fenced && holds(line, key)
    })
}

fn holds(line: &str, key: &str) -> bool {
    let part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    line.match_indices(key).any(|(at, _)| {
        let before = line.get(..at).unwrap_or("").chars().next_back();
        let mut behind = line.get(at + key.len()..).unwrap_or("").chars();
        let next = behind.next();
        // A dot either ends a sentence or continues a longer key.
        let longer = next == Some('.') && behind.next().is_some_and(part);
        !before.is_some_and(|c| part(c) || c == '.') && !next.is_some_and(part) && !longer
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_found_as_words() {
        assert!(holds("Set `log.dirs`, or", "log.dirs"));
        assert!(holds("the key log.dirs.", "log.dirs"));
        assert!(!holds("`log.dirs.x` and metadata.log.dirs", "log.dirs"));
        assert!(!names("text\n```\nlog.dirs=/x\n```\n", "log.dirs"));
    }

    #[test]
    fn every_key_can_be_explained() {
        let (report, model) = (Report::default(), Model::default());
        for key in ConfigScope::ALL.into_iter().flat_map(catalog::keys) {
            let mut out = Vec::new();
            write(key, key, &report, &model, &Options::default(), &mut out).unwrap();
            let text = String::from_utf8(out).unwrap();
            let well_set = |line: &str| line.chars().count() <= 100 || !line.trim().contains(' ');
            assert!(text.contains("  Kafka 3.") || text.contains("  Kafka 4."), "{text}");
            assert!(text.lines().all(well_set) && !text.contains("..\n") && !text.contains(": \n"), "{text}");
        }
    }

    #[test]
    fn numbers_in_words() {
        assert_eq!(shown("log.retention.ms", "604800000"), "604800000 (7 days)");
        assert_eq!(shown("log.segment.bytes", "1073741824"), "1073741824 (1 GiB)");
        assert_eq!(shown("linger.ms", "5"), "5");
        assert_eq!(shown("x.ms", "9223372036854775807"), "9223372036854775807 (no limit)");
        assert_eq!(shown("num.partitions", "60000"), "60000");
    }
}
