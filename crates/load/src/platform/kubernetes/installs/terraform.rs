//! The charts that Terraform's `helm_release` installs.

use super::install::{ChartInstall, InstalledChart};
use super::{hcl, tree};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

pub(super) fn find(reader: &mut Reader<'_>) -> Vec<ChartInstall> {
    let files = reader.files;
    let mut found = Vec::new();
    for name in files.listed(&|name| name.ends_with(".tf")) {
        if !reader.content(&name).is_ok_and(|content| has_any(content.bytes(), &["helm_release"]))
            || files.is_ignored(&name)
        {
            continue;
        }
        let Some(text) = reader.text(&name) else { continue };
        for release in blocks(&hcl::parse(&text), "resource helm_release") {
            found.extend(install(reader, path::parent(&name), &release));
        }
    }
    found
}

/// The blocks of one kind. Since version 3 of the provider, they are the items of a list.
fn blocks(body: &YamlValue, kind: &str) -> Vec<YamlValue> {
    let mut found = Vec::new();
    for (_, value) in body.entries().iter().filter(|(key, _)| key.as_str() == kind) {
        match value {
            YamlValue::List(items, _) => found.extend_from_slice(items),
            block => found.push(block.clone()),
        }
    }
    found
}

fn install(reader: &mut Reader<'_>, folder: &str, release: &YamlValue) -> Option<ChartInstall> {
    if release.str("count") == "0" {
        return None;
    }
    let [repository, name] = ["repository", "chart"].map(|key| tree::as_received(release.get(key)));
    let chart = InstalledChart::named(repository.as_str(), name.as_str())?;
    let mut install = ChartInstall::new(chart, name.scalar()?.span(), folder)
        .named(release.str("name"), release.str("namespace"));
    install.version = release.text("version");

    for values in blocks(release, "values") {
        add(reader, &mut install, &values);
    }
    for kind in ["set", "set_list"] {
        install.set_all(&Vec::from_iter(blocks(release, kind).iter().map(without_calls)));
    }
    for secret in ["set_sensitive", "set_wo"].into_iter().flat_map(|kind| blocks(release, kind)) {
        install.set_all(&[tree::map(secret.place()?, [("name", secret.get("name").clone())])]);
    }

    let repeated = release.entries().iter().find(|(key, _)| key.as_str().starts_with("dynamic set"));
    install.hidden = install.hidden.or(repeated.map(|(key, _)| key.span()));
    Some(install)
}

fn add(reader: &mut Reader<'_>, install: &mut ChartInstall, values: &YamlValue) {
    let [(function, argument)] = values.entries() else { return install.add(values) };
    let Some(name) = argument.scalar() else { return install.add(&without_calls(argument)) };

    install.add_named(reader, &install.folder.clone(), name);
    if function.as_str() == "templatefile()" {
        // Helm must not get the `${…}` as they are.
        install.written = tree::as_received(&install.written);
        install.has_inline_values = true;
        if install.value_files.last().is_some_and(|file| reader.mentions(*file, &["%{"])) {
            install.hidden = Some(name.span());
        }
    }
}

/// What a function gives for a single value is unknown.
fn without_calls(value: &YamlValue) -> YamlValue {
    match value {
        YamlValue::Map(entries, place) if entries.iter().any(|(key, _)| key.as_str().ends_with("()")) => {
            YamlValue::Unknown(*place)
        }
        YamlValue::Map(entries, place) => YamlValue::Map(
            entries.iter().map(|(key, value)| (key.clone(), without_calls(value))).collect(),
            *place,
        ),
        YamlValue::List(items, place) => YamlValue::List(items.iter().map(without_calls).collect(), *place),
        _ => value.clone(),
    }
}
