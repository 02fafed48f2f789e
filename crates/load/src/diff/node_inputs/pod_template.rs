//! The template of a pod as the API server stores it. Any difference in that replaces the pods.
//!
//! `oracle/platforms` compares this with a real server.

use crate::platform::kubernetes::objects::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::size::SizeNotation;

/// The values that are the same as none: the end of the key above, the key, and the value.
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

/// Any other mapping is stored even if it is empty.
const SAME_IF_EMPTY: [&str; 7] =
    ["annotations", "labels", "limits", "metadata", "nodeSelector", "requests", "resources"];

/// Its keys and values. The order counts in a list, but not in a mapping.
pub(super) fn stored(workload: &KubernetesObject, pod: &YamlValue) -> Vec<Text> {
    let mut stored =
        Stored { words: vec![workload.kind.clone()], is_compared_as_text: !workload.is("Deployment") };
    // The labels of a single pod change while it runs.
    if workload.is("Pod") {
        stored.add("spec", pod.at("spec"));
    } else {
        stored.add("template", pod);
    }
    stored.words
}

struct Stored {
    words: Vec<Text>,
    is_compared_as_text: bool,
}

impl Stored {
    fn add(&mut self, key: &str, value: &YamlValue) {
        let key = if key == "initContainers" { "containers" } else { key };
        match value {
            YamlValue::Missing => {}
            YamlValue::Unknown(place) => self.words.push(Text::hole(*place)),
            YamlValue::Scalar(..) => self.words.extend(value.parsed()),
            YamlValue::List(items, place) => {
                items.iter().for_each(|item| self.add(key, item));
                self.words.push(Text::decoded("]", *place));
            }
            YamlValue::Map(_, place) => {
                self.add_entries(key, value);
                self.words.push(Text::decoded("}", *place));
            }
        }
    }

    fn add_entries(&mut self, above: &str, mapping: &YamlValue) {
        let mut entries = Vec::from_iter(mapping.entries());
        entries.order_by_key(|(key, _)| key.as_str().to_owned());

        for (key, value) in entries {
            let is_usual_pull =
                key.as_str() == "imagePullPolicy" && value.as_str() == pull_policy(mapping.str("image"));
            if is_usual_pull || is_default(above, key.as_str(), value) {
                continue;
            }

            self.words.push(key.clone());
            let is_quantity = ["limits", "requests"].contains(&above) || key.as_str() == "sizeLimit";
            if is_quantity && let Some(quantity) = self.quantity(value.as_str()) {
                self.words.push(Text::decoded(quantity, key.span()));
            } else {
                self.add(key.as_str(), value);
            }
        }
    }

    /// The server writes `1000m` as `1` and `1024Mi` as `1Gi`, but keeps binary and decimal units apart.
    fn quantity(&self, text: &str) -> Option<String> {
        if let Some(thousandths) = text.strip_suffix('m') {
            return Some((thousandths.parse::<f64>().ok()? / 1000.0).to_string());
        }
        if let Ok(number) = text.parse::<f64>() {
            return Some(number.to_string());
        }

        let unit = if self.is_compared_as_text && text.ends_with('i') { "i" } else { "" };
        Some(format!("{}{unit}", SizeNotation::Kubernetes.bytes(text)?))
    }
}

fn is_default(above: &str, key: &str, value: &YamlValue) -> bool {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => true,
        YamlValue::Unknown(_) => false,
        YamlValue::List(items, _) => items.is_empty(),
        YamlValue::Map(entries, _) => {
            let may_go = SAME_IF_EMPTY.contains(&key) || (above, key) == ("spec", "securityContext");
            may_go && entries.iter().all(|(own, value)| is_default(key, own.as_str(), value))
        }
        YamlValue::Scalar(..) => {
            let row = DEFAULTS.iter().find(|(end, own, _)| *own == key && above.ends_with(end));
            row.is_some_and(|(.., default)| value.parsed().is_some_and(|text| text.as_str() == *default))
        }
    }
}

fn pull_policy(image: &str) -> &'static str {
    let is_latest = image.ends_with(":latest") || !path::file_name(image).contains(':');
    if is_latest { "Always" } else { "IfNotPresent" }
}
