//! What a file is for: the setting or option that points to it says so, or else a name that a program defines.

use std::cell::OnceCell;

use super::Meaning;
use super::fields::PlatformKeys;
use crate::plan::document::ComparedDocument;
use crate::plan::node_differences::NodeDifferences;
use crate::plan::side::NodeInRevision;
use kraftlint_model::diff::node_inputs::{InputContent, InputParts};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::path;
use kraftlint_reading::words::{contains_any, starts_with_any};

/// The starts of the JVM's options that name a file.
const OPTIONS: [(&str, Meaning); 6] = [
    ("-Djava.security.auth.login.config=", Meaning::Judged),
    ("-Djava.util.logging.config.file=", Meaning::Harmless),
    ("-Djavax.net.ssl.keyStore=", Meaning::Judged),
    ("-Djavax.net.ssl.trustStore=", Meaning::NotUnderstood),
    ("-Dlog4j", Meaning::Harmless),
    ("-Dlogback.configurationFile=", Meaning::Harmless),
];

/// The Java agents that only export metrics, as they are published.
const AGENTS: [&str; 3] = ["jmx_prometheus_javaagent", "jolokia-agent", "jolokia-jvm"];

/// The folders of the system for limits and log files.
const SYSTEM_FOLDERS: [&str; 2] = ["/etc/logrotate.d/", "/etc/security/limits."];

/// The files that a node names in either revision. Few changes need them, so they are found on first use.
pub(super) struct FilePointers<'s, 'r> {
    sides: [NodeInRevision<'s, 'r>; 2],
    named: OnceCell<NamedFiles>,
}

/// By their names, because a script or a mount may put them into any folder.
#[derive(Default)]
struct NamedFiles(HashMap<String, Meaning>);

impl<'s, 'r> FilePointers<'s, 'r> {
    pub(super) fn new(pair: &NodeDifferences<'s, 'r>) -> FilePointers<'s, 'r> {
        FilePointers { sides: [pair.old, pair.new], named: OnceCell::new() }
    }

    /// What it means if this file differs. `None` if nothing says what it is for.
    pub(super) fn meaning(&self, file: &str) -> Option<Meaning> {
        let named = self.named.get_or_init(|| {
            let mut named = NamedFiles::default();
            self.sides.into_iter().for_each(|side| named.add_node(side));
            named
        });
        named.0.get(path::file_name(file)).copied().or_else(|| by_defined_name(file))
    }
}

impl NamedFiles {
    fn add_node(&mut self, side: NodeInRevision<'_, '_>) {
        for setting in side.node.settings.iter().chain(&side.node.provider_settings) {
            // No rule knows who is let in or locked out with another trust store, or what a plugin does with its file.
            let is_own_key = contains_any(setting.key(), &["ssl.key.", "ssl.keystore."]);
            for word in setting.value.as_str().split([' ', '"', ':', ',']) {
                if is_own_key || word.contains('/') {
                    self.add(word, Meaning::judged_if(is_own_key));
                }
            }
        }

        if let Some(process) = side.process() {
            let of_image =
                side.node.built_image.iter().flat_map(|built| &built.variables).map(|(_, value)| value);
            for text in process.variable_values().chain(of_image).chain(process.started().script.operands()) {
                self.add_options(text.as_str());
            }
            // The images of Apache and Confluent take the passwords of the key store from these files.
            for name in ["KAFKA_SSL_KEYSTORE_CREDENTIALS", "KAFKA_SSL_KEY_CREDENTIALS"] {
                if let Some(file) = process.variable(name).and_then(|variable| variable.value.as_ref()) {
                    self.add(file.as_str(), Meaning::Judged);
                }
            }
        }
        self.add_parts(side, &side.node.inputs);
    }

    /// Options are also in units, in the env files of a host, and in the fields of an operator.
    fn add_parts(&mut self, side: NodeInRevision<'_, '_>, parts: &InputParts) {
        for (name, part) in parts {
            match (&part.content, &part.subject) {
                (InputContent::Values(values), _) => {
                    values.iter().for_each(|value| self.add_options(value.as_str()))
                }
                (InputContent::Shared(inner), _)
                | (InputContent::Object(inner, _), InputSubject::Object { .. }) => {
                    self.add_parts(side, inner)
                }
                (content, InputSubject::File(FileRoute::Host, file)) => {
                    for variable in &part.referrers {
                        self.add(file, by_variable(&PlatformKeys::in_path(variable)));
                    }
                    for line in ComparedDocument::of(side.sources(), name, content)
                        .into_iter()
                        .flat_map(ComparedDocument::lines)
                    {
                        self.add_options(std::str::from_utf8(&line.code).unwrap_or_default());
                    }
                }
                _ => {}
            }
        }
    }

    fn add_options(&mut self, text: &str) {
        for word in text.split(|c: char| c.is_whitespace() || matches!(c, '"' | '\'')) {
            let option = OPTIONS.iter().find(|(start, _)| word.contains(start));
            if let Some(((_, meaning), file)) = option.zip(word.rsplit(['=', ':']).next()) {
                self.add(file, *meaning);
            }
            // `-javaagent:jmx_prometheus_javaagent.jar=7071:rules.yml`
            if let Some((jar, arguments)) =
                word.split_once("-javaagent:").and_then(|(_, rest)| rest.split_once('='))
                && starts_with_any(path::file_name(jar), &AGENTS)
            {
                self.add(arguments.rsplit(['=', ':']).next().unwrap_or_default(), Meaning::Harmless);
            }
        }
    }

    fn add(&mut self, file: &str, meaning: Meaning) {
        let known = self.0.entry(path::file_name(file).to_owned()).or_insert(meaning);
        *known = meaning.max(*known);
    }
}

/// For a file that a variable of cp-ansible names, such as `ssl_key_filepath`.
fn by_variable(name: &PlatformKeys) -> Meaning {
    if name.has("ssl") {
        return Meaning::judged_if(name.has("key keystore signed") && !name.has("ca"));
    }
    Meaning::harmless_if(name.meaning() == Meaning::Harmless)
}

/// Kafka, its images or the system read these without being told to.
fn by_defined_name(file: &str) -> Option<Meaning> {
    let name = path::file_name(file).trim_end_matches(".j2").trim_end_matches(".template");
    match name.trim_start_matches("tools-") {
        "log4j.properties" | "log4j2.properties" | "log4j2.xml" | "log4j2.yaml" => Some(Meaning::Harmless),
        "kafka.keystore.jks"
        | "kafka.keystore.key"
        | "kafka.keystore.pem"
        | "kafka_jaas.conf"
        | "kafka_server_jaas.conf" => Some(Meaning::Judged),
        _ if starts_with_any(name, &AGENTS) && name.ends_with(".jar") => Some(Meaning::Harmless),
        _ => starts_with_any(file, &SYSTEM_FOLDERS).then_some(Meaning::Harmless),
    }
}
