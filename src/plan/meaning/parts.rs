//! What it means if something around Kafka differs: a field, an object, a file, a task or a variable.

use super::{Meaning, is_added, is_in, knows_disks};
use crate::plan::difference::{Difference, Shown, Values};
use crate::plan::document::Document;
use crate::plan::pair::Pair;
use crate::plan::side::Side;
use engine::handling::Handling;
use reading::hash::HashSet;

/// With one of these words in its name, a part runs code or decides about rights, whatever else it says.
const DANGEROUS: &str = "\
    args authorization command entrypoint execstart execstartpost execstartpre execstop execstoppost \
    extradeploy initcontainers lifecycle lifecyclehooks py script sh sidecars";

/// Resources, scheduling, logs, metrics, and the programs beside Kafka.
const HARMLESS: &str = "\
    affinity annotations attach commonannotations commonlabels cpu cpus cruise cruisecontrol debug depends \
    develop entityoperator expose exporter finalizers gc grace imagepullpolicy imagepullsecrets jmx \
    jmxexporter jmxoptions jolokia jvm jvmoptions kafkaexporter labels lang limitnofile limitnproc limits \
    log4j log4j2 logging logrotate maintenancetimewindows mem memorymax metrics metricsconfig minreadyseconds \
    nodeselector pdb podannotations podantiaffinitypreset poddisruptionbudget podlabels priorityclassname \
    prometheus pull pullpolicy pullsecrets rack reservations resources resourcespreset restart restartsec \
    revisionhistorylimit strategy terminationgraceperiodseconds tolerations topologyspreadconstraints tz ulimits";

/// What the model has, so that the rules see it.
const JUDGED: &str = "\
    containerports datavolumecapacity dynamicquorumconfig enableservicelinks extraconfig healthcheck heap \
    heapopts hostname image jaas keystore listeners livenessprobe memory metadataversion networks opts \
    overrideconfiguration persistence persistentvolumeclaimretentionpolicy podmanagementpolicy ports \
    probe provisioning readinessprobe release startupprobe storage updatestrategy version volumeclaimtemplates";

/// A renewed key. `trust` has the case in which that fails.
const KEYS: &str = "crt jks key p12 pem";

/// These modules of Ansible install something, or set up the machine.
const INSTALLING: &str = "\
    apt dnf file firewalld for get_url group package pam_limits pip service set_fact sysctl systemd \
    systemd_service ufw unarchive user yum";

pub(super) fn meaning(pair: &Pair<'_, '_>, difference: &Difference) -> Meaning {
    let key = difference.key.as_str();
    let (kind, rest) = key.split_once(' ').unwrap_or((key, ""));
    let field = rest.split_once(' ').map_or("", |(_, field)| field);

    match kind {
        // Kafka gets the same as before.
        _ if matches!(key, "pod template" | "service definition") => Meaning::Harmless,
        "command" => by_commands(pair),
        "container_name" | "health" | "name" | "project" => Meaning::Judged,
        "mount" if difference.place.is_none() => of_mount(pair, difference),
        "volume" => Meaning::judged_if(field != "external" || is_added(difference)),
        "task" => of_task(rest),
        "unit" if !difference.needs_restart && !rest.starts_with("Exec") => Meaning::Harmless,
        "PodDisruptionBudget" | "ServiceAccount" => Meaning::Harmless,
        "PersistentVolumeClaim" => Meaning::Judged,
        "KafkaTopic" => of_topic(difference, field),
        // Clients that are not in the files may need what goes away.
        "ConfluentRolebinding" | "KafkaUser" | "Service" => {
            let is_beside = field.starts_with("metadata.") || field.starts_with("spec.quotas");
            Meaning::harmless_if(is_beside || (is_added(difference) && !field.starts_with("spec.selector")))
        }
        // A job is only compared if it can write to the node's claim.
        "CronJob" | "Job" | "NetworkPolicy" | "Pod" => Meaning::harmless_if(field.starts_with("metadata.")),
        _ if is_in_start_script(pair, difference) => by_commands(pair),
        "ConfigMap" | "Secret" if field.is_empty() => Meaning::harmless_if(is_added(difference)),
        "file" if only_known_variables(pair, key) == Some(true) => Meaning::Judged,
        _ => by_words(pair, key),
    }
}

fn is_in_start_script(pair: &Pair<'_, '_>, difference: &Difference) -> bool {
    let key = difference.key.as_str();
    let is_code = key == "start script" || key.starts_with("unit ExecStart") || key.ends_with(".sh");
    let scripts = &Handling::of(pair.new.model(), pair.new.node.at).scripts;
    is_code && difference.place.as_ref().is_some_and(|place| scripts.contains(&place.file))
}

/// The edit is understood if it only touches commands that are.
fn by_commands(pair: &Pair<'_, '_>) -> Meaning {
    let [old, new] = [pair.old, pair.new].map(|side| Handling::of(side.model(), side.node.at));
    Meaning::judged_if(old.unknown_commands == new.unknown_commands)
}

/// Does each line that differs in this file set a variable that is understood?
fn only_known_variables(pair: &Pair<'_, '_>, name: &str) -> Option<bool> {
    let lines = |side: Side<'_, '_>| {
        let document = Document::of(side.sources(), name, &side.inputs()?.get(name)?.content)?;
        Some(HashSet::from_iter(document.lines().into_iter().map(|line| line.code)))
    };
    let (old, new) = (lines(pair.old)?, lines(pair.new)?);

    for line in old.symmetric_difference(&new) {
        let (variable, value) =
            std::str::from_utf8(line).ok()?.trim_start_matches("export ").split_once('=')?;
        let is_plain = !variable.contains([' ', '.']) && !value.contains([';', '&', '`', '(']);
        if !is_plain || by_words(pair, variable) == Meaning::NotUnderstood {
            return Some(false);
        }
    }
    Some(old != new)
}

fn of_mount(pair: &Pair<'_, '_>, difference: &Difference) -> Meaning {
    if knows_disks(pair) { Meaning::Judged } else { by_words(pair, &difference.key) }
}

/// `title` is `file`, or `file that removes`.
fn of_task(title: &str) -> Meaning {
    if title.contains(" that reads") || title.contains(" for settings") {
        return Meaning::Judged;
    }
    let module = title.split(' ').next().unwrap_or_default();
    Meaning::harmless_if(is_in(INSTALLING, module) && !title.contains(" that removes"))
}

/// An operator may refuse other replicas, and Kafka refuses fewer partitions.
fn of_topic(difference: &Difference, field: &str) -> Meaning {
    match (field, &difference.values) {
        ("spec.replicas", _) => Meaning::NotUnderstood,
        (
            "spec.partitionCount" | "spec.partitions",
            Some(Values { old: Shown::Set(old), new: Shown::Set(new) }),
        ) => Meaning::harmless_if(new.parse::<u32>().ok() > old.parse().ok()),
        _ => Meaning::Judged,
    }
}

fn by_words(pair: &Pair<'_, '_>, key: &str) -> Meaning {
    let words = words_of(key);
    let has = |list: &str| words.iter().any(|word| is_in(list, word));
    let is_probe = has("healthcheck livenessprobe readinessprobe startupprobe");

    if has(DANGEROUS) && !is_probe {
        return Meaning::NotUnderstood;
    }
    if has(JUDGED) || (has("volumemounts volumes") && knows_disks(pair)) {
        return Meaning::Judged;
    }

    let is_own_key = words.last().is_some_and(|end| is_in(KEYS, end)) && !has("ca trust truststore");
    Meaning::harmless_if(has(HARMLESS) || is_own_key || key == "LOG_DIR")
}

/// In lower case. The names in brackets are the user's own, and only those of variables say something.
fn words_of(key: &str) -> Vec<String> {
    let mut words = Vec::new();
    for piece in key.to_lowercase().split(']') {
        let (path, name) = piece.split_once('[').unwrap_or((piece, ""));
        let name = if path.ends_with("env") || path.ends_with("envvars") { name } else { "" };
        for text in [path, name] {
            let own = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
            words.extend(own.map(str::to_owned));
        }
    }
    words
}
