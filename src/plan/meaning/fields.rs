//! What it means if a field of the platform differs, or a variable of the node itself.

use super::{Meaning, is_in, knows_disks};
use crate::plan::node_differences::NodeDifferences;
use kraftlint_reading::words::ends_with_any;

/// With one of these words in its name, a field runs code or decides about rights, whatever else it says.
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

/// The same for whole paths.
const JUDGED_PATHS: [&str; 4] = ["container_name", "health check", "name", "project"];

/// The ends of the keys below which the user chooses the keys.
const ABOVE_NAMES: [&str; 17] = [
    "_contexts",
    "_hosts",
    "_listeners",
    "_opt",
    "_options",
    "_opts",
    "_users",
    "annotations",
    "args",
    "attributes",
    "depends_on",
    "labels",
    "loggers",
    "models",
    "networks",
    "selector",
    "sysctls",
];

/// The words of a path that the platform defines, in lower case.
pub(super) struct PlatformKeys(Vec<String>);

impl PlatformKeys {
    pub(super) fn in_path(path: &str) -> PlatformKeys {
        // `--add-host NAME`
        let path = path.split_once(' ').filter(|_| path.starts_with("--")).map_or(path, |(option, _)| option);
        let without_items: String = path.split(']').filter_map(|piece| piece.split('[').next()).collect();

        let mut words = Vec::new();
        for key in without_items.to_lowercase().split('.') {
            words.extend(key.split(|c: char| !c.is_alphanumeric()).map(str::to_owned));
            if ends_with_any(key, &ABOVE_NAMES) {
                break;
            }
        }
        PlatformKeys(words)
    }

    pub(super) fn has(&self, list: &str) -> bool {
        self.0.iter().any(|word| is_in(list, word))
    }

    pub(super) fn meaning(&self) -> Meaning {
        if self.are_dangerous() {
            return Meaning::NotUnderstood;
        }
        if self.has(JUDGED) {
            return Meaning::Judged;
        }
        Meaning::harmless_if(self.has(HARMLESS) || self.is_own_key())
    }

    fn are_dangerous(&self) -> bool {
        self.has(DANGEROUS) && !self.has("healthcheck livenessprobe readinessprobe startupprobe")
    }

    /// A renewed key, as in `tls.pem`. `trust` has the case in which that fails.
    fn is_own_key(&self) -> bool {
        self.0.last().is_some_and(|end| is_in("crt jks key p12 pem", end)) && !self.has("ca trust truststore")
    }
}

pub(super) fn meaning(pair: &NodeDifferences<'_, '_>, path: &str) -> Meaning {
    let keys = PlatformKeys::in_path(path);
    // Helm deletes an object, or runs it as a hook, as these annotations say.
    if keys.are_dangerous() || path.to_lowercase().contains("annotations.helm.sh/") {
        return Meaning::NotUnderstood;
    }
    if JUDGED_PATHS.contains(&path) || (keys.has("volumemounts volumes") && knows_disks(pair)) {
        return Meaning::Judged;
    }

    let is_own = |name: &&str| {
        !keys.has("containers")
            || pair.new.process().is_none()
            || pair.old.has_variable(name)
            || pair.new.has_variable(name)
    };
    match variable_in(path).filter(is_own) {
        Some(name) => of_variable(pair, name).min(keys.meaning()),
        None => keys.meaning(),
    }
}

/// `TZ` in `containers[kafka].env[TZ].value`.
fn variable_in(path: &str) -> Option<&str> {
    let mut items = path.split(']').filter_map(|piece| piece.split_once('['));
    let (_, name) = items.find(|(list, _)| ends_with_any(&list.to_lowercase(), &["env", "envvars"]))?;
    Some(name)
}

pub(super) fn of_variable(pair: &NodeDifferences<'_, '_>, name: &str) -> Meaning {
    if name == "LOG_DIR" || is_only_logged(pair, name) {
        return Meaning::Harmless;
    }
    PlatformKeys::in_path(name).meaning()
}

/// In each revision that sets the variable, the start does nothing with it but print it.
pub(super) fn is_only_logged(pair: &NodeDifferences<'_, '_>, name: &str) -> bool {
    let sides =
        [pair.old, pair.new].map(|side| (side.node.deploy_effects.logged_variables.contains(name), side));
    sides.iter().any(|(is_logged, _)| *is_logged)
        && sides.iter().all(|(is_logged, side)| *is_logged || !side.has_variable(name))
}
