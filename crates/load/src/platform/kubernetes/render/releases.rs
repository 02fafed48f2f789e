//! With which values a chart is installed: as the settings say, as scripts do, and with each values file that is left.

use super::super::charts::{Chart, Charts};
use super::super::commands::Call;
use crate::shared::prelude::*;
use crate::shared::value::Value;
use reading::source::render::Release;

/// The folders of a chart whose YAML files are not values.
const NOT_VALUES: [&str; 4] = ["templates", "charts", "crds", "tests"];

/// The releases that scripts install, by the folder of their chart, each with its script.
pub(super) type Installed = HashMap<String, Vec<(Release, FileId)>>;

/// `installed` are those of this chart.
pub(super) fn of(reader: &Reader<'_>, chart: &Chart, installed: &[(Release, FileId)]) -> Vec<Release> {
    let declared = reader.options.releases.iter().filter(|one| path::normalise(&one.chart) == chart.folder);
    let mut found: Vec<Release> =
        declared.map(|one| Release { chart: chart.folder.clone(), ..one.clone() }).collect();
    if !found.is_empty() {
        return found;
    }
    let own = path::child(&chart.folder, "values.yaml");
    for (release, _) in installed {
        let values: Vec<String> = release.values.iter().filter(|name| **name != own).cloned().collect();
        if found.iter().all(|known| known.values != values) {
            found.push(Release { values, ..release.clone() });
        }
    }
    let plain = Release {
        chart: chart.folder.clone(),
        name: found.first().and_then(|one| one.name.clone()),
        ..Release::default()
    };
    let used: HashSet<String> =
        found.iter().flat_map(|one| one.values.clone()).chain([own.clone()]).collect();
    if found.is_empty() {
        found.push(plain.clone());
    }
    let defaults = reader.sources.find(&own).map_or(Value::Missing, |file| super::values::read(reader, file));
    let files = chart.parts.iter().filter(|file| is_values(reader, chart, &defaults, **file));
    let names = files.map(|file| reader.sources.name(*file)).filter(|name| !used.contains(*name));
    found.extend(names.map(|name| Release { values: vec![name.to_owned()], ..plain.clone() }));
    found
}

/// Its path says so, or all of its keys are those of the chart's own values.
fn is_values(reader: &Reader<'_>, chart: &Chart, defaults: &Value, file: FileId) -> bool {
    let name = reader.sources.name(file).get(chart.folder.len()..).unwrap_or("").trim_start_matches('/');
    if file == chart.file || name.split('/').next().is_some_and(|top| NOT_VALUES.contains(&top)) {
        return false;
    }
    let values = super::values::read(reader, file);
    let is_known = |(key, _): &(Text, Value)| defaults.get(key.as_str()).place().is_some();
    // SOPS has encrypted the values of a file with this key.
    !values.entries().is_empty()
        && !["apiVersion", "sops"].iter().any(|key| values.has(key))
        && (name.contains("values") || values.entries().iter().all(is_known))
}

/// `helm install NAME ./chart -f values.yaml`, as far as no variable hides a part of it.
pub(super) fn in_scripts(
    reader: &Reader<'_>,
    charts: &Charts,
    candidates: &[(Candidate, FileId)],
) -> Installed {
    let mut found = Installed::default();
    for (script, file) in
        candidates.iter().filter(|(c, file)| c.role == Role::Script && reader.mentions(*file, &["helm"]))
    {
        for command in &reader.script(*file).commands {
            // A script is run in its own folder, or in one above.
            let mut starts = path::folders_above(&script.path);
            if let Some(release) = starts.find_map(|start| install(reader, charts, command, start)) {
                found.entry(release.chart.clone()).or_default().push((release, *file));
            }
        }
    }
    found
}

fn install(reader: &Reader<'_>, charts: &Charts, command: &Command, start: &str) -> Option<Release> {
    let call = Call::of(command, &["helm"]).filter(|call| matches!(call.verb, "install" | "upgrade"))?;
    let chart = path::join(start, call.arguments.get(1)?.known()?);
    (charts.is_for_kafka(&chart) && !command.texts().any(|word| word.starts_with("--set"))).then_some(())?;
    let mut values = Vec::new();
    for (option, next) in command.texts().zip(command.texts().skip(1).chain([""])) {
        let list =
            if matches!(option, "-f" | "--values") { Some(next) } else { option.strip_prefix("--values=") };
        values.extend(list.into_iter().flat_map(|list| list.split(',')).map(|name| path::join(start, name)));
    }
    let namespace = command.value("--namespace").or_else(|| command.value("-n"));
    values.iter().all(|name| reader.sources.find(name).is_some()).then(|| Release {
        chart,
        values,
        name: call.arguments.first().and_then(|name| name.known()).map(str::to_owned),
        namespace: namespace.and_then(Slice::known).map(str::to_owned),
    })
}
