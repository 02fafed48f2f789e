//! Keys in the values that no template reads, although one reads a key very like them.

use std::collections::BTreeSet;

use super::package::ChartPackage;
use super::template;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::helm::is_typo;
use kraftlint_model::MisspeltValue;

/// A key is compared with at most this many others.
const MOST_COMPARED: usize = 256;

/// What the templates of a chart and of its dependencies read.
#[derive(Default)]
pub(super) struct ValuesInTemplates {
    /// The keys below each path, which ends with a dot.
    below: HashMap<String, BTreeSet<String>>,
    /// The paths that are read as a whole, so that any key below them may count.
    whole: HashSet<String>,
    /// Every word of the chart's actions and its `Chart.yaml`. A key may be read in many ways.
    words: HashSet<String>,
}

impl ValuesInTemplates {
    pub(super) fn of(sources: &Sources, package: &ChartPackage) -> ValuesInTemplates {
        let mut uses = ValuesInTemplates::default();
        for (keys, place) in &package.charts {
            for (_, file) in package.files_at(format!("{place}/templates/")) {
                for path in template::value_paths(sources, file) {
                    uses.add(keys.iter().map(String::as_str).chain(path.split('.')));
                }
            }
        }
        // The chart that reads these is not here.
        uses.whole.extend(package.missing.iter().map(|missing| missing.keys.join(".") + "."));
        uses.whole.insert("global.".to_owned());

        for (place, file) in &package.files {
            let text = template::whole(sources, *file);
            let parts = template::lines(*file, text.as_str()).into_iter().flatten();
            for part in parts.filter(|part| part.is_action || place.ends_with("/Chart.yaml")) {
                let words = part.text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
                uses.words.extend(words.map(str::to_owned));
                // `index .Values "log.level"`
                uses.words.extend(part.text.split(['"', '`']).skip(1).step_by(2).map(str::to_owned));
            }
        }
        uses
    }

    fn add<'k>(&mut self, keys: impl Iterator<Item = &'k str>) {
        let mut path = String::new();
        for key in keys {
            self.below.entry(path.clone()).or_default().insert(key.to_owned());
            path = format!("{path}{key}.");
        }
        self.whole.insert(path);
    }

    /// Adds the typos in the merged `values` at `path`.
    pub(super) fn find(&self, values: &YamlValue, path: &str, out: &mut Vec<MisspeltValue>) {
        let Some(known) = self.below.get(path) else { return };
        if self.whole.contains(path) {
            return;
        }

        for (key, value) in values.entries() {
            if self.words.contains(key.as_str()) {
                self.find(value, &format!("{path}{key}."), out);
                continue;
            }
            let own = format!("{path}{key}.");
            if key.as_str().contains('.') && (self.whole.contains(&own) || self.below.contains_key(&own)) {
                out.push(MisspeltValue {
                    path: format!("{path}{key}"),
                    key: key.clone(),
                    meant: key.to_string(),
                });
                continue;
            }

            let meant = known.iter().take(MOST_COMPARED).find(|known| is_typo(key.as_str(), known));
            let Some(meant) = meant else { continue };
            // Whoever writes both means two things.
            if values.get(meant).place().is_none_or(|place| place.file != key.file()) {
                out.push(MisspeltValue {
                    path: format!("{path}{key}"),
                    key: key.clone(),
                    meant: meant.clone(),
                });
            }
        }
    }
}
