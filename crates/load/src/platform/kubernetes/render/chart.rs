//! Renders each release of each Helm chart that deploys Kafka, and records what could not be rendered.

use super::super::applied::releases::ReleaseNameResolver;
use super::super::charts::{ChartFolder, ChartFolders, files_deploy_kafka};
use super::super::dependencies::is_bitnami_kafka;
use super::super::installs::{ChartInstall, slips};
use super::super::objects::GeneratedObjects;
use super::jobs::{RenderOutcome, RenderTools};
use super::misspelt::ValuesInTemplates;
use super::package::ChartPackage;
use super::release::ReleaseWithFiles;
use super::releases;
use super::{RenderResults, capabilities, helm, missing, values};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns the objects of each release that could be rendered, and adds the failures to `results`.
pub(super) fn render(
    reader: &mut Reader<'_>,
    tools: &mut RenderTools<'_>,
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
    release_names: &mut ReleaseNameResolver<'_>,
    results: &mut RenderResults,
) -> Vec<GeneratedObjects> {
    let plans = plan_charts(reader, charts, installs, release_names, results);

    let mut requests = Vec::new();
    for ChartPlan { package, releases, .. } in &plans {
        for release in releases {
            requests.extend(helm::passes(package, release).iter().map(|pass| (package, release, *pass)));
        }
    }
    let outcomes =
        tools.run(&requests, |(package, release, pass)| helm::job(&reader.sources, package, release, *pass));

    let mut outcomes = outcomes.into_iter();
    plans.into_iter().flat_map(|plan| plan.read_outcomes(reader, tools, &mut outcomes, results)).collect()
}

/// Collects the files and the releases of each chart that must be rendered.
///
/// Records the attempted files and the failures in `results`. A chart that only wraps Bitnami's is left out, as it needs no Helm.
fn plan_charts(
    reader: &mut Reader<'_>,
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
    release_names: &mut ReleaseNameResolver<'_>,
    results: &mut RenderResults,
) -> Vec<ChartPlan> {
    let mut installs_by_chart = releases::group_by_chart(charts, installs);
    let mut discovered_paths = Vec::new();
    let mut plans = Vec::new();
    for (chart, anchor) in charts.charts_to_render(reader.options.releases) {
        let installs = installs_by_chart.remove(&chart.folder).unwrap_or_default();
        results
            .attempted_files
            .extend(installs.iter().map(|install| install.place.file).chain([chart.chart_yaml]));
        results.attempted_files.extend(charts.subcharts(chart).map(|subchart| subchart.chart_yaml));

        let mut package = ChartPackage::default();
        let collected = package.collect(reader, &mut discovered_paths, &chart.folder);
        if missing::only_wraps_bitnami(reader, &package) {
            continue;
        }

        match collected.and_then(|()| find_releases(reader, chart, &package, installs, results)) {
            Ok(mut releases) => {
                for release in &mut releases {
                    release.resolve_name(reader, chart, release_names);
                }
                plans.push(ChartPlan { anchor, package, releases });
            }
            Err(reason) => results.add_failure(anchor, "Helm chart", reason, &package.all_files()),
        }
    }
    plans
}

/// Returns the releases of a chart: those in kraftlint's settings, or else those that `installs` and the values files imply.
///
/// In the latter case, logs the mistakes in the values of `installs`, and records one whose values are unknown as a failure instead.
fn find_releases(
    reader: &mut Reader<'_>,
    chart: &ChartFolder,
    package: &ChartPackage,
    installs: Vec<ChartInstall>,
    results: &mut RenderResults,
) -> Result<Vec<ReleaseWithFiles>, String> {
    let declared = releases::declared_in_settings(reader, chart)?;
    if !declared.is_empty() {
        return Ok(declared);
    }

    let defaults = package.default_values(reader);
    let mut renderable = Vec::new();
    for install in installs {
        slips::record_for_install(reader, &install);
        match install
            .unreadable_values
            .or_else(|| releases::find_non_string_hole(&install.raw_values, &defaults))
        {
            Some(place) => {
                results.add_failure(place, "installation", "its values are not known".to_owned(), &[])
            }
            None => renderable.push(install),
        }
    }
    Ok(releases::infer_from_files(reader, chart, &renderable))
}

/// A chart and the releases to render it for.
struct ChartPlan {
    /// The location that a failure of the whole chart points to.
    anchor: Span,
    package: ChartPackage,
    releases: Vec<ReleaseWithFiles>,
}

/// A release that could not be rendered.
struct FailedRelease {
    release: ReleaseWithFiles,
    reason: String,
}

/// Removes the failures that are not worth reporting, given the `object_sets` of the releases that succeeded.
///
/// A chart may require values that it has no defaults for, so a release with only the defaults is expected to fail. It is only reported
/// if no release succeeded, and then it also covers the releases directly after it that fail for the same reason.
fn drop_expected_failures(
    sources: &Sources,
    failures: &mut Vec<FailedRelease>,
    object_sets: &[GeneratedObjects],
) {
    let overrides_defaults =
        |failure: &FailedRelease| failure.release.last_file_with_values(sources).is_some();
    if !object_sets.is_empty() {
        failures.retain(overrides_defaults);
    }
    failures.dedup_by(|later, earlier| !overrides_defaults(earlier) && later.reason == earlier.reason);
}

impl ChartPlan {
    /// Takes the outcomes of this chart's jobs from the front of `outcomes`, and returns the objects of each release that succeeded.
    ///
    /// Logs the mistakes in the values files, and adds the failures, the misspelt values and the rendered charts to `results`.
    fn read_outcomes(
        mut self,
        reader: &mut Reader<'_>,
        tools: &mut RenderTools<'_>,
        outcomes: &mut impl Iterator<Item = RenderOutcome>,
        results: &mut RenderResults,
    ) -> Vec<GeneratedObjects> {
        let used_values = ValuesInTemplates::collect(&reader.sources, &self.package);
        let mut object_sets = Vec::new();
        let mut failures = Vec::new();
        for release in std::mem::take(&mut self.releases) {
            slips::record_for_files(reader, &release.values_files);
            let first_attempt = outcomes.take(helm::passes(&self.package, &release).len()).collect();
            let outputs = self.retry_without_failing_templates(reader, tools, &release, first_attempt);

            let values = release.merged_values(reader, &self.package, &[]);
            used_values.find_typos(&values, "", &mut results.notes.misspelt);
            match self.read_release(reader, &release, values, outputs, results) {
                Ok(generated) => object_sets.push(generated),
                Err(reason) => failures.push(FailedRelease { release, reason }),
            }
        }

        drop_expected_failures(&reader.sources, &mut failures, &object_sets);
        for failure in failures {
            self.report_failure(reader, failure, results);
        }

        if !object_sets.is_empty() {
            self.record_rendered_charts(results);
            self.report_cluster_queries(reader, &object_sets, results);
        }
        object_sets
    }

    /// Returns Helm's output for each pass. While a template fails because of a missing dependency, renders again without it.
    ///
    /// Such a template is added to `package.skipped_templates`, so that later releases are rendered without it too.
    fn retry_without_failing_templates(
        &mut self,
        reader: &Reader<'_>,
        tools: &mut RenderTools<'_>,
        release: &ReleaseWithFiles,
        mut outcomes: Vec<RenderOutcome>,
    ) -> Result<Vec<String>, String> {
        let passes = helm::passes(&self.package, release);
        // All first attempts ran together, so they still had the templates that were skipped for an earlier release since then.
        let mut is_attempt_outdated = !self.package.skipped_templates.is_empty();
        while let Some(Err(message)) = outcomes.first() {
            if !is_attempt_outdated {
                let Some(template) = missing::template_to_skip(reader, &self.package, message) else {
                    return Err(missing::with_likely_cause(&self.package, message.clone()));
                };
                self.package.skipped_templates.push(template);
            }
            is_attempt_outdated = false;
            outcomes = tools.run(passes, |pass| helm::job(&reader.sources, &self.package, release, *pass));
        }
        outcomes.into_iter().collect()
    }

    /// Returns the objects in the `outputs` of a release, and records what the release lacked and which name was guessed for it.
    fn read_release(
        &self,
        reader: &mut Reader<'_>,
        release: &ReleaseWithFiles,
        release_values: YamlValue,
        outputs: Result<Vec<String>, String>,
        results: &mut RenderResults,
    ) -> Result<GeneratedObjects, String> {
        let package = &self.package;
        let values = values::merge(package.default_values(reader), release_values);
        missing::check_required_defaults(reader, package, &values)?;
        let generated = helm::read_outputs(reader, package, release, &outputs?)?;

        missing::report_omissions(reader, package, &values, results);
        if release.uses_guessed_name(reader, package) {
            if let Some(span) = release.find_mismatched_pod_name(reader, package) {
                results.mismatched_pod_names.insert(generated.folder.clone(), span);
            }
            results.guessed_names.insert(generated.folder.clone(), release.name.clone());
        }
        Ok(generated)
    }

    /// Reports a failed release at its last values file, or else at its installation, or else at the chart.
    fn report_failure(&self, reader: &Reader<'_>, failure: FailedRelease, results: &mut RenderResults) {
        let FailedRelease { release, mut reason } = failure;
        // Helm names the copy, such as `values-1.yaml`, but the user needs the original path.
        for (file, number) in release.values_files.iter().zip(1..) {
            reason = reason.replace(&values::name_in_copy(number), reader.sources.name(*file));
        }

        let inputs =
            [&self.package.all_files(), &release.values_files, release.inline_install_files()].concat();
        match (release.values_files.last(), &release.inline_install) {
            (Some(file), _) => {
                let first_key = values::read(reader, *file).entries().first().map(|(key, _)| key.span());
                results.add_failure(
                    first_key.unwrap_or(Span::new(*file, 0..0)),
                    "values file",
                    reason,
                    &inputs,
                );
            }
            (None, Some(install)) => results.add_failure(install.place, "release", reason, &inputs),
            (None, None) => results.add_failure(self.anchor, "Helm chart", reason, &inputs),
        }
    }

    /// Records the chart and its subcharts as rendered, except for those whose dependency on Bitnami's Kafka chart is missing.
    fn record_rendered_charts(&self, results: &mut RenderResults) {
        let package = &self.package;
        let missing_bitnami = package.missing.iter().filter(|dependency| is_bitnami_kafka(&dependency.entry));
        let incomplete: HashSet<FileId> =
            missing_bitnami.filter_map(|dependency| Some(dependency.entry.place()?.file)).collect();

        let chart_files = package
            .chart_folders
            .values()
            .filter_map(|folder| package.files.get(&path::child(folder, "Chart.yaml")));
        results.charts_not_missing_bitnami.extend(chart_files.filter(|file| !incomplete.contains(file)));
    }

    /// Reports the conditions that query the cluster in templates whose Kafka nodes are in none of the `object_sets`.
    fn report_cluster_queries(
        &self,
        reader: &Reader<'_>,
        object_sets: &[GeneratedObjects],
        results: &mut RenderResults,
    ) {
        let outputs = object_sets.iter().flat_map(|set| &set.objects).map(|object| object.file());
        let outputs_with_nodes = outputs.filter(|file| files_deploy_kafka(reader, &[*file]));
        let rendered_templates = outputs_with_nodes.map(|file| reader.sources.template_of(file)).collect();

        for place in capabilities::queries_hiding_nodes(reader, &self.package, &rendered_templates) {
            results.add_failure(place, "condition", "it queries the Kubernetes cluster".to_owned(), &[]);
        }
    }
}
