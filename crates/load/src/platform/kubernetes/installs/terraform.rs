//! Finds the charts that Terraform's `helm_release` resources install.

use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use super::{hcl, tree};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the installations in all `.tf` files.
pub(super) fn find(reader: &mut Reader<'_>) -> Vec<ChartInstall> {
    let files = reader.files;
    let mut installs = Vec::new();
    for name in files.listed(&|name| name.ends_with(".tf")) {
        let has_release =
            reader.content(&name).is_ok_and(|content| contains_any_word(content.bytes(), &["helm_release"]));
        if !has_release || files.is_ignored(&name) {
            continue;
        }
        let Some(text) = reader.read_text(&name) else { continue };
        for release in blocks(&hcl::parse(&text), "resource helm_release") {
            installs.extend(read_release(reader, path::parent(&name), &release));
        }
    }
    installs
}

/// Returns the blocks of one `kind` in `body`. Since version 3 of the Helm provider, `set { … }` is written as `set = [{ … }]`.
fn blocks(body: &YamlValue, kind: &str) -> Vec<YamlValue> {
    let mut blocks = Vec::new();
    for (_, value) in body.entries().iter().filter(|(key, _)| key.as_str() == kind) {
        match value {
            YamlValue::List(items, _) => blocks.extend_from_slice(items),
            block => blocks.push(block.clone()),
        }
    }
    blocks
}

/// Reads one `helm_release`. Returns `None` if it has `count = 0`, or installs a remote chart other than Bitnami's for Kafka.
fn read_release(reader: &mut Reader<'_>, folder: &str, release: &YamlValue) -> Option<ChartInstall> {
    if release.str("count") == "0" {
        return None;
    }
    let [repository, name] =
        ["repository", "chart"].map(|key| tree::with_placeholder_holes(release.get(key)));
    let chart = InstalledChart::resolve(repository.as_str(), name.as_str())?;
    let mut install = ChartInstall::new(chart, name.scalar()?.span(), folder)
        .with_release_name(release.str("name"), release.str("namespace"));
    install.version = release.text("version");

    for values in blocks(release, "values") {
        add_values_entry(reader, &mut install, &values);
    }
    for kind in ["set", "set_list"] {
        install.set_entries(&Vec::from_iter(blocks(release, kind).iter().map(with_calls_unknown)));
    }
    // Only the name of a secret is kept, so that its value is unknown.
    for secret in ["set_sensitive", "set_wo"].into_iter().flat_map(|kind| blocks(release, kind)) {
        install.set_entries(&[tree::map(secret.place()?, [("name", secret.get("name").clone())])]);
    }

    // `dynamic "set" { for_each = … }` may set any value.
    let dynamic_block = release.entries().iter().find(|(key, _)| key.as_str().starts_with("dynamic set"));
    install.unreadable_values = install.unreadable_values.or(dynamic_block.map(|(key, _)| key.span()));
    Some(install)
}

/// Adds one entry of `values`: a string with YAML, or a call such as `file("values.yaml")` or `yamlencode({ … })`.
fn add_values_entry(reader: &mut Reader<'_>, install: &mut ChartInstall, values: &YamlValue) {
    // `hcl::parse` represents a call as a mapping with one entry, such as `file()`, whose value is the first argument.
    let [(function, argument)] = values.entries() else { return install.add_values(values) };
    let Some(name) = argument.scalar() else { return install.add_values(&with_calls_unknown(argument)) };

    install.add_file_by_path(reader, &install.folder.clone(), name);
    if function.as_str() == "templatefile()" {
        // Terraform fills in each `${…}`, so Helm must get holes in their place.
        install.raw_values = tree::with_placeholder_holes(&install.raw_values);
        install.has_inline_values = true;
        // A directive such as `%{ if … }` may add or remove any value.
        if install.value_files.last().is_some_and(|file| reader.mentions(*file, &["%{"])) {
            install.unreadable_values = Some(name.span());
        }
    }
}

/// Returns a copy of `value` in which each function call, which is a mapping with a key such as `file()`, is unknown.
fn with_calls_unknown(value: &YamlValue) -> YamlValue {
    match value {
        YamlValue::Map(entries, place) if entries.iter().any(|(key, _)| key.as_str().ends_with("()")) => {
            YamlValue::Unknown(*place)
        }
        YamlValue::Map(entries, place) => YamlValue::Map(
            entries.iter().map(|(key, value)| (key.clone(), with_calls_unknown(value))).collect(),
            *place,
        ),
        YamlValue::List(items, place) => {
            YamlValue::List(items.iter().map(with_calls_unknown).collect(), *place)
        }
        _ => value.clone(),
    }
}
