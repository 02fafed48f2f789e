//! KL602: variables that this image never reads.

pub(crate) mod overwritten;
mod own_start;
pub(crate) mod without_variables;

use super::node_settings::is_blank;
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use crate::base::wording::bitnami::instead_of_variables;
use kraftlint_knowledge::image::{of_family, style, variable};
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue, NodeClusterId};
use kraftlint_model::ImageEntrypoint;
use own_start::OwnStart;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    out.extend(beside_start(cx, node));
    let Some(entry) = node.entrypoint.as_deref() else { return };
    out.extend(trust_store(node));
    out.extend(node.settings.iter().filter_map(cut_twice));
    out.extend(
        beside_file(cx, node, entry).or_else(|| wrong_id(cx, entry)).or_else(|| heap_of_native(cx, node)),
    );
}

/// Old releases of Apache's image remove each `KAFKA_` from a name, not only the first (KAFKA-17911).
fn cut_twice(setting: &Setting) -> Option<Finding> {
    let name = Some(setting.name.as_str()).filter(|name| name.starts_with("KAFKA_KAFKA_"))?;
    let meant = format!("kafka.{}", setting.key());
    (!catalog::defs(ConfigScope::Server, &meant).is_empty()).then(|| {
        Finding::at(Code::KL602, setting.name.slice(), format!("{name} has no effect: this release of the image turns it into {}", setting.key()))
            .severity(ignored_setting_cost::severity(ignored_setting_cost::matters(&meant)))
            .label("both KAFKA_ prefixes are removed")
            .help(format!("Set {meant} in a file that you mount at /mnt/shared/config/server.properties, or use a newer image."))
            .key(meant)
    })
}

/// The scripts only set the trust store if clients show certificates. A broker also needs it to trust the other brokers, and itself.
fn trust_store(node: &Node) -> Option<Finding> {
    node.settings.get("ssl.keystore.location").filter(|setting| setting.origin == SettingOrigin::Image)?;
    let (name, file) = node.variable("KAFKA_SSL_TRUSTSTORE_FILENAME")?;
    let has_own =
        node.settings.iter().any(|s| {
            s.key().ends_with("ssl.truststore.location") || s.key().ends_with("ssl.truststore.certificates")
        }) || node.variable("KAFKA_OPTS").is_some_and(|(_, options)| options.as_str().contains("trustStore"));
    let is_known = node.is_complete() && node.lookup("ssl.client.auth").known().is_some();
    let is_needed = node.protocol_of(node.inter_broker()?.name())?.ends_with("SSL");
    (is_known && is_needed && !has_own).then(|| {
        let message = format!(
            "{node} has no trust store, because its image only reads {name} when client certificate \
             authentication is enabled"
        );
        let help = format!(
            "Set KAFKA_SSL_TRUSTSTORE_LOCATION to /etc/kafka/secrets/{file}, and set \
             KAFKA_SSL_TRUSTSTORE_PASSWORD. Without a trust store, the brokers only trust each other if a \
             public CA signed their certificates."
        );
        Finding::at(Code::KL602, name.slice(), message).label("ignored").help(help).key(name.as_str())
    })
}

/// Variables for the image's entrypoint, where the command starts Kafka itself. That reads only its file.
fn beside_start(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let process = cx.process_of(node)?;
    let OwnStart { word: start, script } = own_start::find(cx, process)?;
    let image = node.image.facts;
    let style = if image.is_file_only() { style::default_convention() } else { image };
    let is_server = |v: &&Variable| {
        variable::is_server_variable(v.name.as_str())
            && style.key_for_variable(v.name.as_str(), node.versions).is_some()
    };
    let unused = || process.environment.iter().filter(|v| !script.expands(v.name.as_str()));
    let lost: Vec<&Variable> = unused().filter(is_server).collect();
    let (first, more) = lost.split_first()?;
    let name = first.name.as_str();
    if more.is_empty() && !name.ends_with("_LISTENERS") {
        return None;
    }

    let what = match more.len() {
        0 => format!("{name} has no effect"),
        n => format!("{name} and {} have no effect", count(n, "more variable")),
    };
    let message = format!("{what}: the command of {node} starts Kafka directly");

    let all = unused().filter_map(|v| Some((v, style.key_for_variable(v.name.as_str(), node.versions)?)));
    let finding = Finding::at(Code::KL602, first.name.slice(), message)
        .severity(severity(node, &all.collect::<Vec<_>>()))
        .label("ignored")
        .related_text(start, "only reads the properties file")
        .help(if image.is_file_only() {
            "Pass each setting to kafka-server-start with --override, and remove its variable. This \
                 image does not turn variables into settings."
        } else {
            "Remove your custom command or entrypoint, so that the image's own start script runs. \
                 That script turns the variables into settings and formats the storage."
        })
        .precaution(
            "If the node has data, first check that the variables specify the same ids and log.dirs \
                 as its properties file.",
        )
        .key(name);
    Some(finding)
}

/// The native image starts a program that is not run by Java (`docker/native/launch` in Kafka).
fn heap_of_native(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    let image = node.image.facts;
    if !image.is_native {
        return None;
    }

    let (name, value) = node.variable("KAFKA_HEAP_OPTS").filter(|(_, value)| !is_blank(value))?;
    let message = format!("{name} has no effect: {} runs without a JVM", image.title);
    let finding = Finding::at(Code::KL602, name.slice(), message)
        .label("ignored")
        .related_text(value, "a JVM option")
        .severity(Severity::Info)
        .help(format!(
            "Limit the container's memory instead, with {}. The native binary allocates memory as it \
             needs it.",
            cx.wording(node.process).memory_limit
        ))
        .key(name.as_str());
    Some(finding)
}

/// Variables next to a mounted file, where the node reads only the file.
fn beside_file(cx: &Context<'_>, node: &Node, entry: &ImageEntrypoint) -> Option<Finding> {
    let image = node.image.facts;
    let file = entry.mounted_config?;
    if !image.file_replaces_variables {
        return None;
    }

    let has_variables = !image.is_file_only();
    let styles: &[&ImageFacts] =
        if has_variables { &[image] } else { &[of_family(Family::Bitnami), style::default_convention()] };
    let key = |v: &Variable| {
        let keys = styles.iter().filter_map(|style| style.key_for_variable(v.name.as_str(), node.versions));
        keys.into_iter().find(|k| !catalog::defs(ConfigScope::Server, k).is_empty())
    };
    // A variable that agrees with the file does no harm.
    let differs = |key: &str, v: &Variable| {
        let value = v.value.as_ref();
        value.is_some_and(|v| {
            !v.slice().is_all_hole()
                && node.settings.get(key).is_none_or(|s| !means_same(key, s.value.as_str(), v.as_str()))
        })
    };
    let lost: Vec<(&Variable, String)> = entry
        .unused_variables
        .iter()
        .filter_map(|v| key(v).map(|k| (v, k)))
        .filter(|(v, k)| differs(k, v))
        .collect();
    let ((first, key), more) = lost.split_first()?;

    let name = first.name.as_str();
    let what = match more.len() {
        0 => format!("{name} has no effect"),
        n => format!("{name} and {} have no effect", count(n, "more variable")),
    };
    let message = if has_variables {
        format!("{what}: {} ignores variables when a server.properties is mounted", image.title)
    } else {
        format!("{what}: this image does not turn variables into settings")
    };
    let help = if has_variables {
        "Move the settings into the mounted file. If you added the mount yourself, you can instead remove \
         it and set everything with variables."
    } else {
        "Move the settings into the properties file, and remove the variables."
    };

    let mut finding = Finding::at(Code::KL602, first.name.slice(), message)
        .label("ignored")
        .severity(severity(node, &lost))
        .related(file, "the node gets its server.properties from here")
        .help(instead_of_variables(cx, node).unwrap_or(help))
        .key(key.as_str());
    for (variable, _) in more.iter().take(4) {
        finding = finding.related(variable.name.span(), "also ignored");
    }
    for (variable, key) in std::iter::once((first, key)).chain(more.iter().map(|(v, k)| (v, k))).take(5) {
        if variable.value.is_some()
            && let Some(set) = node.settings.get(key)
        {
            finding = finding.related_text(&set.value, format!("the node takes {key} from here"));
        }
    }
    Some(finding)
}

/// A warning if it is costly to lose one of these variables.
fn severity(node: &Node, ignored: &[(&Variable, String)]) -> Severity {
    let is_lost = |(variable, key): &(&Variable, String)| {
        if catalog::defs(ConfigScope::Server, key).is_empty() {
            return false;
        }
        let Some(wanted) = variable.value.as_ref().map(Text::as_str) else {
            return ignored_setting_cost::matters(key);
        };
        let is_used = node.lookup(key).known().is_some_and(|used| means_same(key, used, wanted));
        !is_used && ignored_setting_cost::is_costly_on(node, key, wanted)
    };
    ignored_setting_cost::severity(ignored.iter().any(is_lost))
}

/// Do the file and a variable mean the same for `key`? The order of a list does not matter, nor do further entries of a map.
fn means_same(key: &str, file: &str, variable: &str) -> bool {
    let entries = |text: &str| {
        let mut entries: Vec<String> = text.split(',').map(|e| e.trim().to_owned()).collect();
        entries.order();
        entries
    };
    let (all, said) = (entries(file), entries(variable));
    all == said || key.ends_with(".map") && said.iter().all(|entry| all.contains(entry))
}

/// The cluster id in another image's variable, so that this image uses its built-in id.
fn wrong_id(cx: &OneNode<'_>, entry: &ImageEntrypoint) -> Option<Finding> {
    let node = cx.node;
    let default = node.cluster_ids.iter().any(|id| id.source == IdSource::Image);
    if !node.image.facts.has_built_in_cluster_id || !default || !entry.has_all_variables {
        return None;
    }
    let (name, value) = cluster_id::MISTAKEN_VARIABLES.iter().find_map(|n| node.variable(n))?;
    if is_blank(value) {
        return None;
    }
    let image = node.image.facts.title;
    let right = node.image.facts.cluster_id_variable(node.versions);
    let is_same = |id: &NodeClusterId| matches!(&id.value, IdValue::Known(own) if own.as_str() == value.as_str().trim());
    // Any id will do as long as all nodes have the same one, and KL130 compares those that are here.
    let is_here =
        |host: &str| matches!(cx.model.resolve(node, host), ResolvedHost::OwnStack | ResolvedHost::Node(_));
    let is_whole = node.voters().is_some_and(|(_, all)| {
        all.iter().all(|voter| voter.id == node.id() || voter.host().is_some_and(is_here))
    });
    let is_harmless = node.cluster_ids.iter().any(is_same) || is_whole && !cx.settings_of(node).production;
    let severity = if is_harmless { Severity::Info } else { Severity::Warning };
    let message = format!("{name} has no effect: {image} reads the cluster id from {right}");
    let finding = Finding::at(Code::KL602, name.slice(), message)
        .severity(severity)
        .label("not read as the cluster id")
        .help(format!(
            "Rename the variable to {right}. Otherwise, {image} uses a built-in cluster id that other \
             clusters share. If the storage is already formatted, use the cluster.id from its \
             meta.properties: with a different id, the node may not start."
        ))
        .keeps_data()
        .key("cluster.id");
    Some(finding)
}
