//! Normalises a pod template as the Kubernetes API server does. The pods are only replaced if the normalised template changes.
//!
//! `oracle/platforms` compares this with a real server.

use crate::platform::kubernetes::objects::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::size::SizeNotation;

/// The defaults of the API server, as (suffix of the parent key, key, value). Writing a default is the same as omitting the key.
const DEFAULTS: &[(&str, &str, &str)] = &[
    ("spec", "dnsPolicy", "ClusterFirst"),
    ("spec", "hostIPC", "false"),
    ("spec", "hostNetwork", "false"),
    ("spec", "hostPID", "false"),
    ("spec", "restartPolicy", "Always"),
    ("spec", "schedulerName", "default-scheduler"),
    ("spec", "terminationGracePeriodSeconds", "30"),
    ("containers", "stdin", "false"),
    ("containers", "terminationMessagePath", "/dev/termination-log"),
    ("containers", "terminationMessagePolicy", "File"),
    ("containers", "tty", "false"),
    ("env", "value", ""),
    ("fieldRef", "apiVersion", "v1"),
    ("ports", "protocol", "TCP"),
    ("Probe", "failureThreshold", "3"),
    ("Probe", "initialDelaySeconds", "0"),
    ("Probe", "periodSeconds", "10"),
    ("Probe", "successThreshold", "1"),
    ("Probe", "timeoutSeconds", "1"),
    ("httpGet", "path", "/"),
    ("httpGet", "scheme", "HTTP"),
    ("volumeMounts", "readOnly", "false"),
    ("volumeMounts", "subPath", ""),
    ("persistentVolumeClaim", "readOnly", "false"),
    ("configMap", "defaultMode", "420"),
    ("projected", "defaultMode", "420"),
    ("secret", "defaultMode", "420"),
];

/// The keys for which an empty mapping is the same as none. The server stores any other mapping even if it is empty.
const IGNORED_IF_EMPTY: [&str; 7] =
    ["annotations", "labels", "limits", "metadata", "nodeSelector", "requests", "resources"];

/// Returns the keys and values of the `pod` template of `workload` as a flat list, with sorted keys and without defaults.
pub(super) fn normalised_words(workload: &KubernetesObject, pod: &YamlValue) -> Vec<Text> {
    let mut normaliser = Normaliser {
        words: vec![workload.kind.clone()],
        compares_quantities_as_text: !workload.is_kind("Deployment"),
    };
    // The labels of a bare Pod can change while it runs, so only its spec is compared.
    if workload.is_kind("Pod") {
        normaliser.add_value("spec", pod.lookup("spec"));
    } else {
        normaliser.add_value("template", pod);
    }
    normaliser.words
}

/// Flattens a pod template into words.
struct Normaliser {
    words: Vec<Text>,
    /// Whether `1Ki` differs from `1024`. Only a Deployment compares quantities by their value.
    compares_quantities_as_text: bool,
}

impl Normaliser {
    /// Adds the `value` of `key`. A closing bracket marks the end of each list and mapping.
    fn add_value(&mut self, key: &str, value: &YamlValue) {
        // Init containers have the same defaults as other containers.
        let key = if key == "initContainers" { "containers" } else { key };
        match value {
            YamlValue::Missing => {}
            YamlValue::Unknown(span) => self.words.push(Text::hole(*span)),
            YamlValue::Scalar(..) => self.words.extend(value.canonical_scalar()),
            YamlValue::List(items, span) => {
                for item in items.iter() {
                    self.add_value(key, item);
                }
                self.words.push(Text::decoded("]", *span));
            }
            YamlValue::Map(_, span) => {
                self.add_entries(key, value);
                self.words.push(Text::decoded("}", *span));
            }
        }
    }

    /// Adds the entries of `mapping` sorted by key, skipping defaults and normalising quantities.
    fn add_entries(&mut self, parent_key: &str, mapping: &YamlValue) {
        let mut entries = Vec::from_iter(mapping.entries());
        entries.order_by_key(|(key, _)| key.as_str().to_owned());

        for (key, value) in entries {
            let is_default_pull_policy = key.as_str() == "imagePullPolicy"
                && value.as_str() == default_pull_policy(mapping.str("image"));
            if is_default_pull_policy || is_same_as_omitted(parent_key, key.as_str(), value) {
                continue;
            }

            self.words.push(key.clone());
            let is_quantity = ["limits", "requests"].contains(&parent_key) || key.as_str() == "sizeLimit";
            if is_quantity && let Some(quantity) = self.normalise_quantity(value.as_str()) {
                self.words.push(Text::decoded(quantity, key.span()));
            } else {
                self.add_value(key.as_str(), value);
            }
        }
    }

    /// Returns one spelling for all quantities that the server treats as equal, or `None` if `text` is not a quantity.
    ///
    /// The server stores `1000m` as `1` and `1024Mi` as `1Gi`, but does not convert between binary and decimal units.
    fn normalise_quantity(&self, text: &str) -> Option<String> {
        if let Some(thousandths) = text.strip_suffix('m') {
            return Some((thousandths.parse::<f64>().ok()? / 1000.0).to_string());
        }
        if let Ok(number) = text.parse::<f64>() {
            return Some(number.to_string());
        }

        let binary_marker = if self.compares_quantities_as_text && text.ends_with('i') { "i" } else { "" };
        Some(format!("{}{binary_marker}", SizeNotation::Kubernetes.parse_bytes(text)?))
    }
}

/// Returns `true` if the server stores the same template with and without this entry.
fn is_same_as_omitted(parent_key: &str, key: &str, value: &YamlValue) -> bool {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => true,
        YamlValue::Unknown(_) => false,
        YamlValue::List(items, _) => items.is_empty(),
        YamlValue::Map(entries, _) => {
            // The server gives every pod an empty `securityContext`, but not every container.
            let is_ignored_if_empty =
                IGNORED_IF_EMPTY.contains(&key) || (parent_key, key) == ("spec", "securityContext");
            is_ignored_if_empty
                && entries.iter().all(|(child_key, child)| is_same_as_omitted(key, child_key.as_str(), child))
        }
        YamlValue::Scalar(..) => {
            let Some(default) = default_value(parent_key, key) else { return false };
            value.canonical_scalar().is_some_and(|text| text.as_str() == default)
        }
    }
}

fn default_value(parent_key: &str, key: &str) -> Option<&'static str> {
    let (.., default) =
        DEFAULTS.iter().find(|(suffix, name, _)| *name == key && parent_key.ends_with(suffix))?;
    Some(*default)
}

fn default_pull_policy(image: &str) -> &'static str {
    let is_latest = image.ends_with(":latest") || !path::file_name(image).contains(':');
    if is_latest { "Always" } else { "IfNotPresent" }
}
