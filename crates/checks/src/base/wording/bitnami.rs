//! The values that give Bitnami's chart a setting of Kafka, or another image.

use super::config_form::ConfigForm;
use crate::base::advice::yaml_lines::{YamlEntry, nested, quoted, scalar};
use crate::base::diagnostic::HelpPart;
use crate::base::english::sentence;
use crate::base::finding::advice::NewValues;
use crate::base::platform::bitnami_release::{key, release_of};
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_model::BitnamiRelease;

pub(crate) fn word(cx: &Context<'_>, node: &Node, new: &NewValues) -> Vec<HelpPart> {
    let Some(release) = release_of(cx.model, node) else { return Vec::new() };
    let Some(&version) = release.versions.last() else { return Vec::new() };

    let (mut parts, mut plain) = (Vec::new(), Vec::new());
    for (setting, value) in &new.values {
        match bitnami_chart::source_of(setting, version) {
            Some(source) => parts.push(HelpPart::Text(format!(
                "In {}, change {source} so that {setting} is {value}.",
                super::bitnami_keys::values(release)
            ))),
            None => plain.push((setting.as_str(), value.as_str())),
        }
    }
    if plain.is_empty() {
        return parts;
    }

    let what = format!("merge these lines into {}:", values_of(cx, node));
    parts.push(HelpPart::Text(sentence(&new.lead, &what)));
    parts.push(HelpPart::Lines(lines(release, version, &plain)));

    let parent = bitnami_chart::settings_key(version);
    let oldest = release.versions.first().map_or(parent, |oldest| bitnami_chart::settings_key(*oldest));
    if oldest != parent {
        let oldest = key(release, oldest);
        parts.push(HelpPart::Text(format!("Older versions of the chart take settings under {oldest}.")));
    }
    parts
}

fn lines(release: &BitnamiRelease, version: ChartVersion, settings: &[(&str, &str)]) -> Vec<String> {
    let parent = bitnami_chart::settings_key(version);
    let keys = || release.parent_key.as_deref().into_iter().chain([parent]);
    if version >= ChartVersion::WITH_KAFKA_4 {
        let entries = settings.iter().map(|(key, value)| YamlEntry::new(keys().chain([*key]), scalar(value)));
        return nested(&Vec::from_iter(entries));
    }

    let is_text = parent == "extraConfig";
    let mut lines = nested(&[YamlEntry::new(keys(), if is_text { "|" } else { "" })]);
    let indent = "  ".repeat(lines.len());
    for (key, value) in settings {
        lines.push(if is_text {
            format!("{indent}{key}={value}")
        } else {
            let name = key.to_ascii_uppercase().replace('.', "_");
            format!("{indent}- {{name: KAFKA_CFG_{name}, value: {}}}", quoted(value))
        });
    }
    lines
}

/// The tag is a value of its own, and stays. Newer charts refuse an image that they do not know, unless that is
/// allowed (bitnami/charts, issue 30850).
pub(crate) fn legacy_image(cx: &Context<'_>, node: &Node, other_tag: Option<&str>) -> Option<Advice> {
    let release = release_of(cx.model, node)?;
    let image = |name| release.parent_key.as_deref().into_iter().chain(["image", name]);

    let mut entries = vec![YamlEntry::new(image("repository"), "bitnamilegacy/kafka")];
    entries.extend(other_tag.map(|tag| YamlEntry::new(image("tag"), quoted(tag))));
    entries.push(YamlEntry::new(["global", "security", "allowInsecureImages"], "true"));

    let text = format!(
        "The old images are still available as bitnamilegacy/kafka, but get no more fixes. To use them, \
         merge these lines into {}:",
        values_of(cx, node)
    );
    Some(Advice::from(text).then(Advice::Lines(nested(&entries))))
}

/// Of several files, the last one counts.
fn values_of(cx: &Context<'_>, node: &Node) -> String {
    match cx.model.variant_of(node) {
        Some(variant) if variant.inputs.len() > 1 => {
            format!("the values in {}", cx.sources.name(variant.file))
        }
        _ => "the values".to_owned(),
    }
}

/// The chart's server.properties is no file that its user can edit.
pub(crate) fn instead_of_variables(cx: &Context<'_>, node: &Node) -> Option<&'static str> {
    (ConfigForm::of(cx, node) == ConfigForm::BitnamiValues).then_some(
        "Kafka never sees these variables, because the chart mounts a file that it generates from its \
         values. Write them as server.properties lines instead.",
    )
}
