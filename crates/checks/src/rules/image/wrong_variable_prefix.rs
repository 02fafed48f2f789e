//! KL601: a variable with the prefix of another image, or spelt differently.

use super::node_settings::{has, is_blank, lacking};
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::image::style;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_knowledge::spelling::is_host_typo;
use kraftlint_model::ImageEntrypoint;

/// A variable that does not become the setting that its name suggests.
struct Lost<'m> {
    name: &'m Text,
    value: &'m Text,
    key: String,
    /// Its name for this image.
    right: String,
}

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(entry) = node.entrypoint.as_deref() else { return };
    if node.image.family() == Family::Bitnami && entry.is_unmodified && !node.image.is_before_3_0 {
        out.extend(entry.unused_variables.iter().filter_map(|variable| near_own(cx, variable)));
    }

    let image = node.image.facts;
    let Some(prefix) = image.prefix else { return };
    if image.family == Family::Ubuntu || image.file_replaces_variables && entry.mounted_config.is_some() {
        return;
    }

    let lost = if prefix == "KAFKA_" { configured(node) } else { plain(node, entry, prefix) };
    let lost = if lost.is_empty() { misspelt(node, entry, prefix) } else { lost };
    if lost.is_empty() {
        return;
    }
    let fatal = fatal(node, entry);
    let rank = |l: &Lost<'_>| fatal.iter().position(|k| *k == l.key).unwrap_or(fatal.len());
    let mut lost = lost;
    // The keys that the node needs come first.
    lost.order_by_key(rank);
    let needed: Vec<&str> = lost.iter().map(|l| l.key.as_str()).filter(|k| fatal.contains(k)).collect();
    out.extend(finding(node, &lost, &needed));
}

/// A typo in one of the variables that only Bitnami's scripts read (`kafka-env.sh`).
fn near_own(cx: &OneNode<'_>, variable: &Variable) -> Option<Finding> {
    const OWN: [&str; 11] = [
        "KAFKA_CLIENT_USERS",
        "KAFKA_CLIENT_PASSWORDS",
        "KAFKA_CLIENT_LISTENER_NAME",
        "KAFKA_INTER_BROKER_USER",
        "KAFKA_INTER_BROKER_PASSWORD",
        "KAFKA_CONTROLLER_USER",
        "KAFKA_CONTROLLER_PASSWORD",
        "KAFKA_CERTIFICATE_PASSWORD",
        "KAFKA_TLS_CLIENT_AUTH",
        "KAFKA_INITIAL_CONTROLLERS",
        "KAFKA_KRAFT_CLUSTER_ID",
    ];
    let name = variable.name.as_str();
    // An env file may have variables for other programs.
    if variable.is_from_env_file || OWN.contains(&name.trim()) {
        return None;
    }

    let plain = name.replacen("_CFG_", "_", 1);
    let right = OWN.into_iter().find(|own| is_host_typo(&plain, own) && cx.node.variable(own).is_none())?;
    // A command or a health check may use it.
    let process = cx.process_of(cx.node)?;
    if process.actions().expands(name) || process.health_script().is_some_and(|test| test.expands(name)) {
        return None;
    }

    let finding = Finding::at(
        Code::KL601,
        variable.name.slice(),
        format!("the Bitnami image reads {right}, not {name}"),
    )
    .label(format!("should be {right}"))
    .help("Correct the name. The image silently ignores this variable and uses its default instead.")
    .key(name);
    let edits = Vec::from_iter(variable.name.edit(0..name.len(), right));
    Some(if edits.is_empty() {
        finding
    } else {
        finding.fix(Fix { safety: Safety::Unsafe, message: format!("rename it to {right}"), edits })
    })
}

/// `KAFKA_CFG_…` on another image, which turns it into `cfg.…`.
fn configured(node: &Node) -> Vec<Lost<'_>> {
    let cfg =
        node.settings.iter().filter(|s| s.mapped_key.is_some() && s.name.as_str().starts_with("KAFKA_CFG_"));
    cfg.filter_map(|setting| {
        let right = format!("KAFKA_{}", setting.name.as_str().strip_prefix("KAFKA_CFG_")?);
        lost(node, &setting.name, &setting.value, right)
    })
    .collect()
}

/// `KAFKA_…` on an image with another prefix. The variables of its scripts are not Kafka keys, so [`lost`] leaves them out.
fn plain<'m>(node: &'m Node, entry: &'m ImageEntrypoint, prefix: &str) -> Vec<Lost<'m>> {
    // Bitnami's scripts copy these to KAFKA_CFG_… too; the last one from 4.1 on.
    const COPIED: [&str; 2] = ["AUTO_CREATE_TOPICS_ENABLE", "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"];
    let is_copied = |name: &str| node.image.family() == Family::Bitnami && COPIED.contains(&name);

    let mut found = Vec::new();
    for variable in &entry.unused_variables {
        if !variable.name.as_str().starts_with(prefix)
            && let Some(name) = without_prefix(variable.name.as_str())
            && let Some(value) = &variable.value
            && !is_copied(name)
        {
            found.extend(lost(node, &variable.name, value, format!("{prefix}{name}")));
        }
    }
    found
}

/// `kafka_cfg_listeners`, `KAFKA_CFG_NODE.ID`, `node.id`: the images only know names with their prefix, in
/// capitals and with underscores.
fn misspelt<'m>(node: &'m Node, entry: &'m ImageEntrypoint, prefix: &str) -> Vec<Lost<'m>> {
    let reads_variables = !entry.is_unmodified || has(node, "config.providers");
    let lost = entry.unused_variables.iter().filter_map(|v| {
        if is_property(v.name.as_str()) && !reads_variables {
            let right = node.image.facts.variable_for_key(v.name.as_str(), node.versions)?;
            return lost(node, &v.name, v.value.as_ref()?, right);
        }

        let right = v.name.as_str().to_ascii_uppercase().replace(['.', '-'], "_");
        if right == v.name.as_str() || !right.starts_with(prefix) {
            return None;
        }

        lost(node, &v.name, v.value.as_ref()?, right)
    });
    lost.collect()
}

/// Is it the name of a setting in `server.properties`?
fn is_property(name: &str) -> bool {
    !catalog::defs(ConfigScope::Server, name).is_empty() || catalog::strip_listener_prefix(name).is_some()
}

/// A variable whose name stands for a Kafka key, unless the right variable has the same value.
fn lost<'m>(node: &Node, name: &'m Text, value: &'m Text, right: String) -> Option<Lost<'m>> {
    let key = style::of_variable(&right).key_for_variable(&right, node.versions)?;
    let twin = node.settings.get(&key).is_some_and(|s| s.value.as_str() == value.as_str());
    (is_property(&key) && !twin && !is_blank(value)).then_some(Lost { name, value, key, right })
}

/// The keys without which this node certainly does not start.
fn fatal(node: &Node, entry: &ImageEntrypoint) -> Vec<&'static str> {
    let sure = entry.is_unmodified && entry.has_all_variables && !has(node, "zookeeper.connect");
    if sure && node.image.facts.has_no_kraft_defaults && node.settings_gap.is_none() {
        return lacking(node);
    }

    match node.image.family() {
        // Its scripts copy the others that the node needs.
        Family::Bitnami
            if sure && node.versions.is_subset_of(VersionSet::since((3, 6, 0))) && node.is_controller() =>
        {
            lacking(node).into_iter().filter(|k| *k == "controller.listener.names").collect()
        }
        _ => Vec::new(),
    }
}

fn finding(node: &Node, lost: &[Lost<'_>], needed: &[&str]) -> Option<Finding> {
    let (first, more) = lost.split_first()?;
    let image = node.image.facts.title;
    let name = first.name.as_str();
    let is_misspelt = name.contains(|c: char| c.is_ascii_lowercase() || matches!(c, '.' | '-'));
    let what = match more.len() {
        0 => format!("{image} reads {}, not {name}", first.right),
        n => {
            let how = if is_misspelt { "misspelt in the same way" } else { "with the wrong prefix" };
            format!("{image} reads {}, not {name} (and {} {how})", first.right, count(n, "more variable"))
        }
    };
    let message = if needed.is_empty() {
        what
    } else {
        format!("{what}; without {}, the node cannot start", join_names(needed))
    };
    let mut finding = Finding::at(Code::KL601, first.name.slice(), message)
        .label(format!("should be {}", first.right))
        .help(if is_property(name) {
            "Rename the variable. The image silently ignores variables that are named like Kafka properties."
                .to_owned()
        } else if is_misspelt {
            "Correct the name. The image only reads variables in upper case with underscores, and \
             silently ignores all others."
                .to_owned()
        } else {
            help(node.image.facts)
        });
    if let Some(key) = needed.first() {
        let confluent = matches!(node.image.family(), Family::Confluent | Family::ConfluentServer);
        let image = node.image.family() == Family::Bitnami || confluent && *key == "process.roles";
        let by = if image { RefusedBy::Image } else { RefusedBy::Config };
        finding = finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(by));
    }
    if needed.is_empty()
        && !lost.iter().any(|l| ignored_setting_cost::is_costly_on(node, &l.key, l.value.as_str()))
    {
        finding = finding.severity(Severity::Info);
    }
    for lost in lost {
        finding = finding.key(lost.key.as_str());
    }
    for lost in more.iter().take(6) {
        finding = finding.related(lost.name.span(), "also ignored");
    }
    for lost in lost.iter().take(6) {
        finding = finding.related_if(
            node.settings
                .get(&lost.key)
                .filter(|s| s.value.span() != lost.value.span())
                .map(|set| &set.value),
            "the value that the node uses",
        );
    }
    Some(with_fix(finding, lost))
}

/// Adds a fix that renames the variables, if all of their names can be edited.
fn with_fix(finding: Finding, lost: &[Lost<'_>]) -> Finding {
    let edits: Option<Vec<_>> = lost
        .iter()
        .map(|l| l.name.known_str().and_then(|name| l.name.edit(0..name.len(), &l.right)))
        .collect();
    match edits {
        Some(edits) => {
            let message = match lost {
                [one] => format!("rename it to {}", one.right),
                all => format!("rename all {} variables", all.len()),
            };
            finding.fix(Fix { safety: Safety::Unsafe, message, edits })
        }
        None => finding,
    }
}

fn help(image: &ImageFacts) -> String {
    const OF_BITNAMI: &str = "Change the prefix to KAFKA_CFG_. The Bitnami image only accepts a fixed list of variables \
         without CFG_, and silently ignores the rest.";
    const USUAL: &str = "Remove CFG_ from the name. The KAFKA_CFG_ prefix only works in Bitnami's image; here, the \
         setting is silently ignored.";

    match image.prefix {
        Some("KAFKA_") | None => USUAL.to_owned(),
        Some("KAFKA_CFG_") if image.family == Family::Bitnami => OF_BITNAMI.to_owned(),
        Some(prefix) => {
            format!(
                "Change the prefix to {prefix}. This image only turns variables with that prefix into \
                 settings."
            )
        }
    }
}
