//! KL702: missing or invalid JAAS logins of a listener with SASL.
//!
//! Source: `JaasContext.loadServerContext`, `JaasConfig`, `ChannelBuilders`, and real nodes of 3.0.2, 3.3.2, 3.6.2, 3.9.2, 4.0.0
//! and 4.3.1. For each mechanism of a listener, Kafka looks for a login in the setting for that listener and mechanism, or else in a
//! JAAS file of the JVM. Only for a container whose whole environment is known can we rule out such a file.

mod faulty_option;
pub(crate) mod unusable;

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::channels::{Channel, known};
use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::kafka::class::{self, ClassLookup};
use kraftlint_knowledge::kafka::jaas;

const LOGIN: &str = "sasl.jaas.config";
const ENABLED: &str = "sasl.enabled.mechanisms";
const TO_CONTROLLERS: &str = "sasl.mechanism.controller.protocol";
const SYNTAX: &str = "Write exactly one login module, followed by `required`, its options with their values in \
                      double quotes, and a semicolon.";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !(node.is_broker() || node.is_controller()) {
        return;
    }
    let channels = Channel::written(node);
    for channel in channels.iter().filter(|c| c.protocol.starts_with("SASL_")) {
        if node.is_complete() {
            out.extend(look(cx, channel));
        } else {
            out.extend(without_semicolon(channel));
        }
    }
}

/// A mechanism that needs a login, and the setting that asks for it.
struct Wanted<'n> {
    mechanism: &'n str,
    by: Option<&'n Setting>,
    key: &'static str,
}

fn wanted<'n>(channel: &Channel<'n>) -> Option<Vec<Wanted<'n>>> {
    let mut out: Vec<Wanted<'n>> = Vec::new();
    if channel.opened {
        match channel.setting(ENABLED) {
            Some(by) => {
                known(channel.node, by)?;
                let listed = list::non_empty_elements(by.value.slice()).map(|m| m.as_str());
                out.extend(listed.map(|mechanism| Wanted { mechanism, by: Some(by), key: ENABLED }));
            }
            None => out.push(Wanted { mechanism: "GSSAPI", by: None, key: ENABLED }),
        }
    }
    if channel.to_controllers {
        let by = channel.node.settings.get(TO_CONTROLLERS);
        let mechanism = by.map_or(Some("GSSAPI"), |by| known(channel.node, by))?;
        out.push(Wanted { mechanism, by, key: TO_CONTROLLERS });
    }
    let mut seen: Vec<&str> = Vec::new();
    out.retain(|w| {
        let new = !seen.contains(&w.mechanism);
        seen.push(w.mechanism);
        new
    });
    Some(out)
}

/// The one mistake that remains whatever a script or a template does to quotes and variables.
fn without_semicolon(channel: &Channel<'_>) -> Option<Finding> {
    let keys = wanted(channel)?
        .into_iter()
        .map(|wanted| channel.own_key(&format!("{}.{LOGIN}", wanted.mechanism.to_lowercase())));
    let is_cut = |setting: &&Setting| {
        let text = setting.value.as_str();
        !text.contains(';') && text.trim_end().ends_with('"')
    };
    // Conditions of a template may hold the rest.
    let setting = keys
        .filter_map(|key| channel.node.settings.get(&key))
        .find(is_cut)
        .filter(|s| !s.value.as_str().ends_with(' '))?;
    let mut finding = malformed(channel, setting)?;
    finding.impact.refused_in = VersionSet::NONE;
    Some(finding.severity(Severity::Warning))
}

fn look(cx: &OneNode<'_>, channel: &Channel<'_>) -> Vec<Finding> {
    let mut missing: Vec<Wanted<'_>> = Vec::new();
    let mut out: Vec<Finding> = Vec::new();
    for wanted in wanted(channel).unwrap_or_default() {
        let key = channel.own_key(&format!("{}.{LOGIN}", wanted.mechanism.to_lowercase()));
        match channel.node.settings.get(&key) {
            Some(setting) if may_have_own_module(cx, setting) => {}
            Some(setting) => out.extend(malformed(channel, setting)),
            None => missing.push(wanted),
        }
    }
    if let Some(first) = missing.first() {
        let given = given(channel.node);
        let finding = absent(channel, &missing, first, given);
        match given {
            Given::No => out.extend(refusal(channel.node, VersionSet::all(), RefusedBy::Broker, finding)),
            // A unit may have overrides that are not here.
            Given::Perhaps if has_all_logins_in_settings(cx) || starts_without_file(cx) => {
                let found = refusal(channel.node, VersionSet::all(), RefusedBy::Broker, finding);
                out.extend(found.map(|f| f.severity(Severity::Warning)));
            }
            Given::Perhaps | Given::Likely => {
                out.extend(missing.iter().find_map(|wanted| kerberos_by_default(channel, wanted)))
            }
        }
    }
    out
}

/// Nobody chose a mechanism, and the JAAS file has nothing for the default one.
fn kerberos_by_default(channel: &Channel<'_>, wanted: &Wanted<'_>) -> Option<Finding> {
    if wanted.by.is_some() {
        return None;
    }

    let node = channel.node;
    let section = node.jaas.as_deref()?.section(channel.name)?;
    let has_service =
        |entry: &jaas::JaasEntry| entry.options.iter().any(|(key, _)| key.as_deref() == Some("serviceName"));
    if section.entries.iter().any(|entry| entry.module.contains("Krb5") || has_service(entry))
        || node.settings.iter().any(|s| s.key().ends_with("kerberos.service.name"))
    {
        return None;
    }

    let key = wanted.key;
    let message = format!(
        "{node} uses GSSAPI on the listener {}, but its JAAS file has no Kerberos login module",
        channel.name
    );
    let help = format!(
        "Kafka fails with \"No serviceName defined\". Set {} to the mechanism of the login module, such as \
         PLAIN.",
        spelled(node, key)
    );
    let finding = Finding::at(Code::KL702, channel.place, message)
        .label(format!("{key} is not set and defaults to GSSAPI"));
    refusal(node, VersionSet::all(), RefusedBy::Broker, finding.help(help).key(key))
}

/// Does a unit start the node, or a script that sets KAFKA_OPTS anew, and name no JAAS file?
fn starts_without_file(cx: &OneNode<'_>) -> bool {
    let in_script = || {
        let [start] = cx.node.starts.as_slice() else { return None };
        let script = cx.model.scripts.get(start.span.file)?;
        let (_, options) =
            script.actions.exports().filter(|(name, _)| name.as_str() == "KAFKA_OPTS").last()?;
        let between = options.span().end..start.span.start;
        let reads_more = |command: &Command| {
            matches!(command.program(), "." | "source") && between.contains(&command.span.start)
        };
        let is_last_word = !between.is_empty()
            && !script.actions.commands.iter().any(reads_more)
            && !cx.model.is_in_doubt(cx.node, DoubtAspect::Settings, "java.security.auth.login.config");
        is_last_word.then(|| vec![options.clone()])
    };
    jvm::all_options(cx).or_else(in_script).is_some_and(|options| !options.iter().any(may_name_file))
}

/// A node with logins in its settings is unlikely to have a JAAS file too, unless one is among the files.
fn has_all_logins_in_settings(cx: &OneNode<'_>) -> bool {
    cx.node.settings.iter().any(|s| s.key().ends_with(LOGIN)) && !cx.node.is_beside_jaas_file
}

fn absent(channel: &Channel<'_>, missing: &[Wanted<'_>], first: &Wanted<'_>, given: Given) -> Finding {
    let mechanisms: Vec<&str> = missing.iter().map(|w| w.mechanism).collect();
    let node = channel.node;
    let message =
        format!("{node} has no {LOGIN} for {} on the listener {}", join_names(&mechanisms), channel.name);
    let key = channel.own_key(&format!("{}.{LOGIN}", first.mechanism.to_lowercase()));
    let why = match given {
        Given::No => "Kafka cannot start unless each SASL mechanism of a listener has a JAAS configuration.",
        _ => {
            "Kafka cannot start unless each SASL mechanism has a JAAS configuration, in the settings or in \
             a JAAS file."
        }
    };
    let mut finding = Finding::at(Code::KL702, channel.place, message)
        .label(format!("{key} is not set"))
        .help(why)
        .advise(advice(channel, missing, first))
        .key(key);
    for wanted in missing {
        finding = match wanted.by {
            Some(by) => {
                finding.related_value(by.place(), format!("enables {}", wanted.mechanism)).key(by.key())
            }
            None => finding
                .related(channel.node.anchor, format!("{} is not set and defaults to GSSAPI", wanted.key))
                .key(wanted.key),
        };
    }
    let bare = [LOGIN.to_owned(), format!("{}.{LOGIN}", first.mechanism.to_lowercase())];
    for setting in bare.iter().filter_map(|key| channel.node.settings.get(key)) {
        finding = finding
            .related_value(setting.name.slice(), "ignored: the key must name a listener and a mechanism");
    }
    finding
}

/// The mechanism for which the listener has a JAAS configuration in the settings, if there is exactly one.
fn only_mechanism_with_login(channel: &Channel<'_>) -> Option<&'static str> {
    let has_login = |mechanism: &&str| {
        channel
            .node
            .settings
            .get(&channel.own_key(&format!("{}.{LOGIN}", mechanism.to_lowercase())))
            .is_some()
    };
    let mut found = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"].into_iter().filter(has_login);
    found.next().filter(|_| found.next().is_none())
}

/// The lines for the `missing` logins, as far as they only need a user and a password.
fn advice(channel: &Channel<'_>, missing: &[Wanted<'_>], first: &Wanted<'_>) -> Advice {
    let node = channel.node;
    // Controllers cannot use SCRAM among themselves, because its users are stored in the quorum.
    let is_usable = |mechanism: &&str| !channel.to_controllers || !mechanism.starts_with("SCRAM");
    if let Some(mechanism) = only_mechanism_with_login(channel).filter(is_usable)
        && first.by.is_none()
        && missing.len() == 1
    {
        let key = if first.key == ENABLED { channel.own_key(ENABLED) } else { first.key.to_owned() };
        return SettingAssignments::one(node, &key, mechanism)
            .advice_after(format!("The listener only has one for {mechanism}. To use that, on every node,"));
    }

    let key = |wanted: &Wanted<'_>| channel.own_key(&format!("{}.{LOGIN}", wanted.mechanism.to_lowercase()));
    let login = |wanted: &Wanted<'_>| {
        let module = match wanted.mechanism {
            "PLAIN" => "plain.Plain",
            "SCRAM-SHA-256" | "SCRAM-SHA-512" => "scram.Scram",
            _ => return None,
        };
        let users =
            if wanted.mechanism == "PLAIN" && channel.opened { " user_<user>=\"<password>\"" } else { "" };
        let options = format!("username=\"<user>\" password=\"<password>\"{users}");
        Some((
            key(wanted),
            format!("org.apache.kafka.common.security.{module}LoginModule required {options};"),
        ))
    };
    let Some(logins) = missing.iter().map(login).collect::<Option<Vec<_>>>() else {
        let names = Vec::from_iter(missing.iter().map(|wanted| spelled(node, &key(wanted))));
        let chosen_in = first.by.map_or_else(|| spelled(node, first.key), |by| by.name.as_str().to_owned());
        return format!("Set {}, or choose another mechanism in {chosen_in}.", join_names(&names)).into();
    };
    let mut all = SettingAssignments::of(node);
    logins.into_iter().for_each(|(key, value)| all.sketch(&key, value));
    all.advice_after("With a user and its password filled in,")
}

/// A login that Kafka cannot read, or whose module does not exist.
fn malformed(channel: &Channel<'_>, setting: &Setting) -> Option<Finding> {
    let node = channel.node;
    let text = known(node, setting)
        .or(Some(setting.value.as_str()).filter(|text| !jaas::has_unknown_structure(text)))?;
    let (refusing, fault) = match jaas::parse(text) {
        Err(fault) => (VersionSet::all(), fault),
        Ok(entry) => {
            let no_module = |release| {
                let found = class::look_up(&entry.module, "login-module", release);
                !matches!(found, ClassLookup::Usable | ClassLookup::Unknown)
            };
            let refusing = node.versions.iter().filter(|r| no_module(*r)).collect::<VersionSet>();
            (refusing, "names a login module that does not exist")
        }
    };
    let option = jaas::parse(text).err().and_then(|_| faulty_option::find(text));
    let (problem, advice) = match &option {
        Some(option) => (option.problem.as_str(), option.advice),
        None => (fault, SYNTAX),
    };
    let finding = Finding::at(Code::KL702, setting.place(), format!("{} {problem}", setting.key()))
        .label("Kafka rejects this value")
        .related_value(channel.place, "the listener that needs it")
        .help(format!("Kafka cannot open the listener, so it fails to start. {advice}"))
        .key(setting.key());
    refusal(node, refusing, RefusedBy::Broker, finding)
}

/// Whether the login names a module without a package that may be in the user's jars. Java loads it by name, so it needs no package.
fn may_have_own_module(cx: &OneNode<'_>, login: &Setting) -> bool {
    let Ok(entry) = jaas::parse(login.value.as_str()) else { return false };
    let (node, module) = (cx.node, entry.module.as_str());
    let is_kafkas = || catalog::classes().any(|class| class.rsplit('.').next() == Some(module));
    if !class::is_qualified_name(&format!("own.{module}")) || module.contains('.') || is_kafkas() {
        return false;
    }
    let may_have_jars = |mount: &Mount| {
        contains_any(mount.target.as_str(), &[".jar", "lib", "/java"])
            && !mount.target.as_str().starts_with("/var/")
    };
    let Some(process) = cx.process_of(node) else { return true };
    let may_add_jars =
        |built: &BuiltImage| built.has_run_instruction || built.files.iter().any(may_have_jars);
    process.build.is_some() && node.built_image.as_deref().is_none_or(may_add_jars)
        || !node.is_image_known
        || process.variable("CLASSPATH").is_some()
        || process.mounts.iter().any(may_have_jars)
}

/// Whether the node has a JAAS file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Given {
    /// Certainly not.
    No,
    /// Unknown: the files do not show how the JVM is started.
    Perhaps,
    /// Possible, because the container may write or name one.
    Likely,
}

fn given(node: &Node) -> Given {
    if node.jaas.is_some() {
        return Given::Likely;
    }
    let Some(entry) = node.entrypoint.as_deref() else {
        return if node.process.is_none() { Given::Perhaps } else { Given::Likely };
    };
    let plain = node.image.facts.writes_no_jaas_file;
    let unmapped = entry.unused_variables.iter().filter_map(|v| Some((v.name.as_str(), v.value.as_ref()?)));
    let mapped = node.settings.iter().filter(|s| s.mapped_key.is_some()).map(|s| (s.name.as_str(), &s.value));
    let by_option = unmapped.chain(mapped).any(|(name, value)| is_option(name) && may_name_file(value));
    if plain && !by_option { Given::No } else { Given::Likely }
}

/// Whether the variable is passed to the JVM as options.
fn is_option(name: &str) -> bool {
    name.ends_with("_OPTS") || name.ends_with("_OPTIONS") || name.ends_with("_ARGS")
}

/// Whether the options may set a JAAS file. An option that begins with `@` is a file with further options.
fn may_name_file(options: &Text) -> bool {
    let text = options.as_str();
    options.slice().has_hole() || contains_any(text, &["login.config", "java.security.properties", "@"])
}
