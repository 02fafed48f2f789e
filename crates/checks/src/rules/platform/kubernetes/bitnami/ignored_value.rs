//! KL670: a key in the values that has no effect.

use super::lost_value::{IneffectiveKey, is_below};
use super::words::chart;
use crate::base::lookups::ignored_setting_cost;
use crate::base::platform::bitnami_release::key;
use crate::base::prelude::*;
use crate::rules::platform::kubernetes::charts::{dotted, typo};
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion, KeyReplacement};
use kraftlint_model::{ChartValue, MissingReleaseInput};

/// The keys below a role that give its pods settings of Kafka.
const FOR_SETTINGS: [&str; 6] = [
    "config",
    "existingConfigmap",
    "extraConfig",
    "extraConfigYaml",
    "overrideConfiguration",
    "secretConfig",
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    if cx.model.bitnami_releases.is_empty() {
        return;
    }
    let brokers = cx.model.nodes.iter().filter(|node| node.serves_clients());
    let brokers: HashMap<&str, &Node> =
        brokers.filter_map(|node| Some((&*cx.model.deployment_of(node.process)?.folder, node))).collect();

    // Releases may share a file.
    let mut seen = HashSet::default();
    for release in &cx.model.bitnami_releases {
        let broker = release.folder.as_deref().and_then(|folder| brokers.get(folder)).copied();
        let mut rest = release.values.as_slice();
        while let Some((value, later)) = rest.split_first() {
            let (tree, beside) =
                rest.split_at(1 + later.iter().take_while(|one| is_below(one, value)).count());
            let lost = IneffectiveKey { release, value, tree, broker };
            let causes = [with_dots, of_other_version, without_effect, misspelt, split_password];
            let Some(finding) = causes.iter().find_map(|cause| cause(&lost)) else {
                rest = later;
                continue;
            };
            rest = beside;
            out.extend(seen.insert(value.key).then(|| finding.key(&value.path)));
        }
    }
}

fn with_dots(lost: &IneffectiveKey<'_>) -> Option<Finding> {
    let IneffectiveKey { release, value, .. } = *lost;
    let (start, _) = value.path.split_once("\\.")?;
    let plain = value.path.replace("\\.", ".");
    let right = plain.trim_start_matches('.');
    let whole = key(release, right);

    let written = match start.rfind('.') {
        Some(end_of_section) => right.get(end_of_section + 1..)?,
        // It starts with the key of the umbrella chart.
        None if start.is_empty() => &whole,
        None => right,
    };
    Some(
        dotted(value.key, &whole, written).severity(ignored_setting_cost::severity(lost.is_costly_as(right))),
    )
}

fn of_other_version(lost: &IneffectiveKey<'_>) -> Option<Finding> {
    let IneffectiveKey { release, value, .. } = *lost;
    let each = release.versions.iter().map(|version| bitnami_chart::why_unread(&value.path, *version));
    let (unknown, version) = (each.collect::<Option<Vec<_>>>()?.pop()?, *release.versions.last()?);
    let settings = key(release, bitnami_chart::settings_key(version));
    let written = value.value.as_ref().map(Text::as_str);
    let advice = match unknown.replacement {
        KeyReplacement::Key(other) if other.ends_with("overrideConfiguration") && written.is_some() => {
            format!("Move the settings to {}, each as `key: value`.", key(release, other))
        }
        KeyReplacement::Key(other) => format!("Use {} instead.", key(release, other)),
        KeyReplacement::Setting(setting) => format!("Set {setting} under {settings} instead."),
        KeyReplacement::Nothing if version < unknown.changed_in => "Remove it, or upgrade the chart.".to_owned(),
        // It asks for what this version does anyway.
        KeyReplacement::Nothing if matches!((value.path.as_str(), written), ("kraft.enabled", Some("true"))) => {
            return None;
        }
        KeyReplacement::Nothing if written == Some("false") && value.path != "kraft.enabled" => return None,
        KeyReplacement::Nothing => {
            "Newer charts only support KRaft. If the cluster still uses ZooKeeper, migrate it with chart version 31 \
             first; otherwise remove this value.".to_owned()
        }
    };
    let is_costly = match unknown.replacement {
        KeyReplacement::Key(other) => lost.is_costly_as(other),
        KeyReplacement::Setting(setting) => lost.is_costly_setting(setting, written),
        KeyReplacement::Nothing => true,
    };

    let change = if version < unknown.changed_in { "added" } else { "removed" };
    let finding = Finding::new(
        Code::KL670,
        value.key,
        format!("{} ignores `{}`", chart(release), key(release, &value.path)),
    )
    .label(format!("{change} in chart version {}", unknown.changed_in))
    .help(format!(
        "{advice} Helm silently ignores values that the chart does not use. If the cluster already has \
         data, check the effect of your edit before you deploy it."
    ));
    let finding = if release.missing_input == Some(MissingReleaseInput::UnpinnedVersion) {
        finding
    } else {
        finding.related(release.place, "the Helm release")
    };
    let is_idle = matches!(unknown.replacement, KeyReplacement::Key(other) if lost.is_for_unused_tls(other));
    Some(finding.severity(ignored_setting_cost::severity(is_costly)).idle_if(is_idle, "no listener uses TLS"))
}

/// Reports a key that the chart version reads, but that has no effect because of other values.
fn without_effect(lost: &IneffectiveKey<'_>) -> Option<Finding> {
    let IneffectiveKey { release, value, .. } = *lost;
    let version = *release.versions.first()?;
    if version < ChartVersion::WITH_ROLES || !release.has_all_values() {
        return None;
    }

    let (role, name) = value.path.split_once('.').unwrap_or(("", &value.path));
    let has_pods = |role: &str| {
        release.value(&format!("{role}.replicaCount"), version) != "0"
            || release.value(&format!("{role}.autoscaling.hpa.enabled"), version) == "true"
    };

    let own = key(release, &value.path);
    let (reason, help) = if role == "broker" && FOR_SETTINGS.contains(&name) && !has_pods("broker") {
        let other = format!("controller.{name}");
        let is_copy = |copy: &ChartValue| {
            copy.value.as_ref().map(Text::as_str) == value.value.as_ref().map(Text::as_str)
        };
        if release.get(&other).is_some_and(is_copy) {
            return None;
        }

        (
            format!("{} is 0", key(release, "broker.replicaCount")),
            format!(
                "Move the settings to {}. The controller pods also act as brokers, but the values under \
                 `broker` do not apply to them.",
                key(release, &other)
            ),
        )
    } else if ["", "controller", "broker"].contains(&role)
        && ["extraConfig", "extraConfigYaml"].contains(&name)
    {
        let whole = ["config", "existingConfigmap"].into_iter().find(|whole| {
            release.get(whole).is_some() || release.get(&format!("{role}.{whole}")).is_some()
        })?;
        (format!("{whole} replaces the whole server.properties"), format!("Move the settings into {whole}."))
    } else {
        return None;
    };

    Some(
        Finding::new(Code::KL670, value.key, format!("{own} has no effect, because {reason}"))
            .severity(ignored_setting_cost::severity(lost.is_costly_as(&value.path)))
            .label("not applied to any pod")
            .help(help),
    )
}

fn misspelt(lost: &IneffectiveKey<'_>) -> Option<Finding> {
    let IneffectiveKey { release, value, .. } = *lost;
    let (meant, version) = (bitnami_chart::intended_key(&value.path)?, release.versions.last()?);
    let right = match value.path.rsplit_once('.') {
        Some((section, _)) => format!("{section}.{meant}"),
        None => meant.to_owned(),
    };
    let is_read = bitnami_chart::why_unread(&right, *version).is_none();
    let severity = ignored_setting_cost::severity(lost.is_costly_as(&right));
    is_read.then(|| typo(value.key, &key(release, &value.path), meant).severity(severity))
}

/// The init container reads the list with `tr ',;' ' '`.
fn split_password(lost: &IneffectiveKey<'_>) -> Option<Finding> {
    let IneffectiveKey { release, value, .. } = *lost;
    if value.path != "sasl.client.passwords" || release.get("sasl.existingSecret").is_some() {
        return None;
    }
    let version = *release.versions.first()?;
    let has_sasl = |name| release.value(&format!("listeners.{name}.protocol"), version).contains("SASL");
    let is_exposed = release.value("externalAccess.enabled", version) == "true";
    if !(has_sasl("client") || (is_exposed && has_sasl("external"))) {
        return None;
    }

    // One text may have the passwords of several users.
    let users = release.get("sasl.client.users").map_or(1, |users| users.items.len());
    let written: Vec<&str> =
        value.items.iter().chain(&value.value).map(Text::known_str).collect::<Option<_>>()?;
    let parts = written.iter().flat_map(|text| text.split([',', ';', ' '])).filter(|part| !part.is_empty());
    let meant = if value.items.is_empty() { written.first()?.split(',').count() } else { written.len() };
    if meant != users || parts.count() <= users {
        return None;
    }

    let path = key(release, &value.path);
    let message = format!("Bitnami's chart splits a password in {path} at a semicolon, comma or space");
    let help = "Choose a password without these characters. The chart gives the first part to this user and the \
         second part to the next user, so their authentication fails.";
    Some(Finding::new(Code::KL670, value.key, message).label("only part of the password is used").help(help))
}
