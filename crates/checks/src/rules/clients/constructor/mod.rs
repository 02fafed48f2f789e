//! KL804, and the part of KL505 that `ConfigDef` does not check: configurations that the constructors of producer, consumer and admin
//! client refuse although each value alone has the right form (for single values see `startup/values/`).
//!
//! Each row of the tables names the keys that trigger a check, and a function that decides for one release. Sources: `KafkaProducer`,
//! `KafkaConsumer`, `KafkaAdminClient` and their configuration classes, run in all releases (`oracle/kafka/clients.py`).
//! What happens when a client connects is not checked here.

pub(crate) mod address_without_port;
mod addresses;
mod plugins;
mod relations;
mod sasl;
mod ssl;
mod unsecured;

use std::borrow::Cow;
use std::cell::Cell;

use crate::base::finding::refusal::refusal_of_client;
use crate::base::lookups::config_providers::has_providers;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values::{ValueVerdict, accepts};
use kraftlint_knowledge::kafka::class;
use kraftlint_knowledge::kafka::java::trim;
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionNumbers};

/// A value that decides the answer is unknown.
struct Unknown;

type Known<T> = Result<T, Unknown>;

/// The reason why a release refuses.
struct Fault<'c> {
    /// The part to underline. Without it, the value of the check's first key that is written.
    place: Option<Slice<'c>>,
    message: Cow<'static, str>,
    /// Lower than an error if the missing part may come from elsewhere.
    severity: Severity,
    /// The missing part nearly always comes from elsewhere, so the fault only affects the file's verdict and is not reported.
    quiet: bool,
}

impl<'c> Fault<'c> {
    fn new(message: impl Into<Cow<'static, str>>) -> Fault<'c> {
        Fault { place: None, message: message.into(), severity: Severity::Error, quiet: false }
    }

    fn at(place: Slice<'c>, message: impl Into<Cow<'static, str>>) -> Fault<'c> {
        Fault { place: Some(place), ..Fault::new(message) }
    }
}

type Answer<'c> = Known<Option<Fault<'c>>>;

/// A fault if `refused` is true.
fn fault_if<'c>(refused: bool, message: &'static str) -> Answer<'c> {
    Ok(refused.then(|| Fault::new(message)))
}

/// One check of a constructor.
struct Check {
    code: Code,
    /// The check runs if one of them is written. The first written one is where the finding points.
    keys: &'static [&'static str],
    /// The clients that check it.
    clients: &'static [ConfigScope],
    ask: for<'c> fn(&At<'c>) -> Answer<'c>,
    help: &'static str,
}

const ALL: &[ConfigScope] = &[ConfigScope::Producer, ConfigScope::Consumer, ConfigScope::Admin];

/// The settings of one client: those of a file, or of a client inside a program.
#[derive(Clone, Copy)]
struct Side<'c> {
    settings: &'c KafkaSettings,
    scope: ConfigScope,
    /// The program around it may add to them.
    inside: bool,
}

/// Settings that a program usually adds in its code or through its environment: identity and secrets.
fn is_added(key: &str) -> bool {
    matches!(key, "group.id" | "transactional.id" | "security.protocol")
        || key.starts_with("sasl.")
        || key.starts_with("ssl.")
}

/// A client's configuration as one release reads it.
struct At<'c> {
    client: &'c Client,
    settings: &'c KafkaSettings,
    inside: bool,
    scope: ConfigScope,
    /// Checks only ask about it through [`At::is_in`].
    release: KafkaRelease,
    /// The releases that would have given the same answers so far.
    alike: Cell<VersionSet>,
    /// There are configuration providers, so a `${…}` may stand for anything.
    providers: bool,
}

impl<'c> At<'c> {
    /// Is the release one of these?
    fn is_in(&self, releases: VersionSet) -> bool {
        let (is_in, alike) = (VersionSet::from(self.release).is_subset_of(releases), self.alike.get());
        self.alike.set(if is_in { alike.and(releases) } else { alike.without(releases) });
        is_in
    }

    fn def(&self, key: &str) -> Option<&'static catalog::ConfigDef> {
        catalog::defs(self.scope, key).iter().find(|def| self.is_in(VersionSet::from_bits(def.releases)))
    }

    fn class(&self, name: &str, kind: &str) -> class::ClassLookup {
        // It only matters whether the release has the class.
        self.is_in(VersionSet::from_bits(catalog::class(name).map_or(0, |class| class.releases)));
        class::look_up(name, kind, self.release)
    }

    /// The setting, if this release knows its key.
    fn setting(&self, key: &str) -> Option<&'c Setting> {
        let setting = self.settings.get(key)?;
        self.def(key).map(|_| setting)
    }

    /// Whether the key is written, even if this release does not know it: `AbstractConfig.originals().containsKey`.
    fn is_written(&self, key: &str) -> bool {
        self.settings.get(key).is_some()
    }

    /// The value of a key, written or default; `None` is null.
    fn text(&self, key: &str) -> Known<Option<&'c str>> {
        let Some(def) = self.def(key) else { return Ok(None) };
        match self.settings.get(key) {
            Some(setting) => self.read(setting.value.as_str()).map(Some),
            None if self.inside && is_added(key) => Err(Unknown),
            None => Ok(def.default.value()),
        }
    }

    fn read(&self, text: &'c str) -> Known<&'c str> {
        let is_open = text.has_hole() || self.providers && text.contains("${");
        if is_open { Err(Unknown) } else { Ok(trim(text)) }
    }

    /// Like [`At::text`]. Malformed numbers are reported elsewhere.
    fn number(&self, key: &str) -> Known<i64> {
        self.text(key)?.and_then(|text| text.parse().ok()).ok_or(Unknown)
    }

    fn flag(&self, key: &str) -> Known<bool> {
        Ok(self.text(key)?.is_some_and(|text| text.eq_ignore_ascii_case("true")))
    }

    fn is(&self, key: &str, word: &str) -> Known<bool> {
        Ok(self.text(key)?.is_some_and(|text| text.eq_ignore_ascii_case(word)))
    }

    /// Whether the constructor itself opens the connection. Up to 4.1 the new consumer did that in a separate thread, whose errors were
    /// lost (KAFKA-18608).
    fn connects(&self) -> Known<bool> {
        let new = self.scope == ConfigScope::Consumer && self.is("group.protocol", "consumer")?;
        Ok(!new || self.since((4, 2, 0)))
    }

    fn since(&self, release: VersionNumbers) -> bool {
        self.is_in(VersionSet::since(release))
    }

    /// The elements of a list that is written.
    fn elements(&self, key: &str) -> Known<Vec<Slice<'c>>> {
        let Some(setting) = self.setting(key) else { return Ok(Vec::new()) };
        self.read(setting.value.as_str())?;
        Ok(kraftlint_knowledge::kafka::list::elements(setting.value.slice()).collect())
    }
}

/// The result of the constructor checks for a client.
pub(crate) struct ConstructorResult {
    /// The faults, each with the releases that refuse.
    found: Vec<(VersionSet, Finding)>,
    /// Releases for which the answer depends on an unknown value.
    pub(crate) unknown: VersionSet,
}

/// Runs the constructor checks of each candidate release on `client`.
pub(crate) fn judge(client: &Client) -> ConstructorResult {
    let mut judged = ConstructorResult { found: Vec::new(), unknown: VersionSet::NONE };
    match client.kind.scope() {
        Some(scope) if client.settings_gap.is_none() => {
            judge_side(client, Side { settings: &client.settings, scope, inside: false }, &mut judged);
        }
        _ => judged.unknown = client.versions,
    }
    for (kind, settings) in &client.embedded_clients {
        if let Some(scope) = kind.scope() {
            judge_side(client, Side { settings, scope, inside: true }, &mut judged);
        }
    }
    judged
}

fn judge_side(client: &Client, side: Side<'_>, judged: &mut ConstructorResult) {
    let Side { settings, scope, inside } = side;
    let providers = has_providers(settings);
    let tables = [relations::CHECKS, addresses::CHECKS, plugins::CHECKS, sasl::CHECKS, ssl::CHECKS];
    for check in tables.into_iter().flatten() {
        let first = check.keys.iter().find_map(|key| settings.get(key));
        // No client starts without bootstrap servers, so this check always runs.
        let always = check.keys.first() == Some(&"bootstrap.servers");
        if !check.clients.contains(&scope) || first.is_none() && !always {
            continue;
        }
        let mut refusing = VersionSet::NONE;
        let mut fault = None;
        let mut left = client.releases();
        while let Some(release) = left.newest() {
            let at = At { client, settings, inside, scope, release, alike: Cell::new(left), providers };
            let answer = (check.ask)(&at);
            let alike = at.alike.get();
            left = left.without(alike);
            match answer {
                Ok(None) => {}
                Ok(Some(found)) => {
                    refusing = refusing.or(alike);
                    fault.get_or_insert(found);
                }
                Err(Unknown) => judged.unknown = judged.unknown.or(alike),
            }
        }
        if let Some(fault) = fault {
            judged.found.push((refusing, diagnostic(client, settings, check, first, fault)));
        }
    }
    judged.unknown = judged.unknown.or(open_values(client, side, providers));
}

fn diagnostic(
    client: &Client,
    settings: &KafkaSettings,
    check: &Check,
    first: Option<&Setting>,
    fault: Fault<'_>,
) -> Finding {
    let written = check.keys.iter().filter_map(|key| settings.get(key));
    let (severity, quiet) = (fault.severity, fault.quiet);
    let mut finding = match (fault.place, first) {
        (Some(place), _) if !place.is_empty() => {
            Finding::at(check.code, place, fault.message).label("rejected by the client")
        }
        (_, Some(first)) => {
            Finding::at(check.code, first.place(), fault.message).label("rejected by the client")
        }
        (_, None) => Finding::new(check.code, client.anchor, fault.message).label("the client"),
    };
    for setting in written {
        finding = finding.key(setting.key());
        if first.is_some_and(|f| f.key() != setting.key()) {
            finding = finding.related_value(setting.place(), "must be compatible with this setting");
        }
    }
    finding.assessment.quiet = quiet;
    finding.help(check.help).severity(severity)
}

/// Releases in which the form of a value cannot be judged.
fn open_values(client: &Client, side: Side<'_>, providers: bool) -> VersionSet {
    let mut unknown = VersionSet::NONE;
    for setting in side.settings.iter() {
        let value = setting.value.as_str();
        let is_open = value.has_hole() || providers && value.contains("${");
        for def in catalog::defs(side.scope, setting.key()) {
            // Classes have their own checks.
            let is_class = def.ty == catalog::ConfigType::Class;
            if is_open || !is_class && accepts(def, value) == ValueVerdict::Unknown {
                unknown = unknown.or(VersionSet::from_bits(def.releases));
            }
        }
    }
    unknown.and(client.versions)
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    for i in &cluster.clients {
        let Some(client) = cx.model.clients.get(*i) else { continue };
        for (refusing, finding) in judge(client).found {
            out.extend(refusal_of_client(*i, client, refusing, finding));
        }
    }
}
