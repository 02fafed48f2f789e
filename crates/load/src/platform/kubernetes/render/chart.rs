//! Gives each release of a chart to Helm, and names what could not be rendered.

use super::super::applied::releases::ReleasesInFiles;
use super::super::charts::{ChartFolder, ChartFolders, deploy_kafka};
use super::super::dependencies::is_bitnami_kafka;
use super::super::installs::{ChartInstall, slips};
use super::super::objects::GeneratedObjects;
use super::jobs::{RenderOutcome, RenderTools};
use super::misspelt::ValuesInTemplates;
use super::package::ChartPackage;
use super::releases::{self, ReleaseWithFiles};
use super::{RenderResults, capabilities, values};
use crate::shared::prelude::*;

/// A chart with its releases.
struct Plan {
    /// The place that stands for the chart.
    sign: Span,
    package: ChartPackage,
    runs: Vec<ReleaseWithFiles>,
}

/// A set for each release that could be rendered.
pub(super) fn render(
    reader: &mut Reader<'_>,
    tools: &mut RenderTools<'_>,
    charts: &ChartFolders,
    installs: Vec<ChartInstall>,
    names: &mut ReleasesInFiles<'_>,
    rendered: &mut RenderResults,
) -> Vec<GeneratedObjects> {
    let mut installed = releases::by_chart(charts, installs);
    let (mut listed, mut plans) = (Vec::new(), Vec::new());
    for (chart, sign) in charts.to_install(reader.options.releases) {
        let installs = installed.remove(&chart.folder).unwrap_or_default();
        rendered.tried.extend(installs.iter().map(|install| install.place.file).chain([chart.file]));
        rendered.tried.extend(charts.inside(chart).map(|inner| inner.file));

        let mut package = ChartPackage::default();
        let collected = package.collect(reader, &mut listed, &chart.folder);
        if package.only_wraps_bitnami(reader) {
            continue;
        }
        match collected.and_then(|()| runs(reader, chart, &package, installs, rendered)) {
            Ok(mut runs) => {
                for run in &mut runs {
                    run.settle_name(reader, chart, names);
                }
                plans.push(Plan { sign, package, runs });
            }
            Err(reason) => rendered.fail(sign, "Helm chart", reason, &package.all_files()),
        }
    }

    let mut wanted = Vec::new();
    for Plan { package, runs, .. } in &plans {
        for run in runs {
            wanted.extend((0..package.draws_of(run)).map(|draw| (package, run, draw)));
        }
    }
    let outcomes = tools.run(&wanted, |(package, run, draw)| package.job(&reader.sources, run, *draw));

    let mut outcomes = outcomes.into_iter();
    plans.into_iter().flat_map(|plan| plan.finish(reader, tools, &mut outcomes, rendered)).collect()
}

/// The releases of a chart. An installation whose values are not known is named instead.
fn runs(
    reader: &mut Reader<'_>,
    chart: &ChartFolder,
    package: &ChartPackage,
    installs: Vec<ChartInstall>,
    rendered: &mut RenderResults,
) -> Result<Vec<ReleaseWithFiles>, String> {
    let declared = releases::declared(reader, chart)?;
    if !declared.is_empty() {
        return Ok(declared);
    }

    let (defaults, mut known) = (package.defaults(reader), Vec::new());
    for install in installs {
        slips::of_install(reader, &install);
        match install.hidden.or_else(|| releases::deciding_hole(&install.written, &defaults)) {
            Some(place) => rendered.fail(place, "installation", "its values are not known".to_owned(), &[]),
            None => known.push(install),
        }
    }
    Ok(releases::found(reader, chart, &known))
}

impl Plan {
    /// Takes its own `outcomes`.
    fn finish(
        mut self,
        reader: &mut Reader<'_>,
        tools: &mut RenderTools<'_>,
        outcomes: &mut impl Iterator<Item = RenderOutcome>,
        rendered: &mut RenderResults,
    ) -> Vec<GeneratedObjects> {
        let uses = ValuesInTemplates::of(&reader.sources, &self.package);
        let (mut sets, mut failures) = (Vec::new(), Vec::new());
        for run in std::mem::take(&mut self.runs) {
            slips::of_files(reader, &run.values);
            let first = outcomes.take(self.package.draws_of(&run)).collect();
            let outputs = self.outputs(reader, tools, &run, first);

            let (package, values) = (&self.package, self.package.values(reader, &run, &[]));
            uses.find(&values, "", &mut rendered.notes.misspelt);
            let values = values::merge(package.defaults(reader), values);
            let outputs = package.check_defaults(reader, &values).and(outputs);
            match outputs.and_then(|outputs| package.read(reader, &run, &outputs)) {
                Ok(made) => {
                    package.name_missing(reader, &values, rendered);
                    let other_name = package.other_name(reader, &run);
                    rendered.other_names.extend(other_name.map(|span| (made.folder.clone(), span)));
                    if package.uses_guessed_name(reader, &run) {
                        rendered.guessed_names.insert(made.folder.clone(), run.name.clone());
                    }
                    sets.push(made);
                }
                Err(reason) => failures.push((run, reason)),
            }
        }

        // A chart may require values that only the other files have.
        let has_own_values = |run: &ReleaseWithFiles| run.file(&reader.sources).is_some();
        failures.retain(|(run, _)| has_own_values(run) || sets.is_empty());
        failures.dedup_by(|later, first| !has_own_values(&first.0) && later.1 == first.1);
        for (run, reason) in failures {
            self.fail(reader, &run, reason, rendered);
        }
        if !sets.is_empty() {
            self.note_printed(reader, &sets, rendered);
        }
        sets
    }

    /// What Helm prints for a release, if need be without the templates that lack a dependency.
    fn outputs(
        &mut self,
        reader: &Reader<'_>,
        tools: &mut RenderTools<'_>,
        run: &ReleaseWithFiles,
        mut outcomes: Vec<RenderOutcome>,
    ) -> Result<Vec<String>, String> {
        let draws = Vec::from_iter(0..outcomes.len());
        // The first try still had those that other releases have left out since.
        let mut is_outdated = !self.package.skipped.is_empty();
        while let Some(Err(message)) = outcomes.first() {
            if !std::mem::take(&mut is_outdated) && !self.package.skip_failed(reader, message) {
                return Err(self.package.explained(message.clone()));
            }
            outcomes = tools.run(&draws, |draw| self.package.job(&reader.sources, run, *draw));
        }
        outcomes.into_iter().collect()
    }

    fn fail(
        &self,
        reader: &Reader<'_>,
        run: &ReleaseWithFiles,
        mut reason: String,
        rendered: &mut RenderResults,
    ) {
        for (file, number) in run.values.iter().zip(1..) {
            reason = reason.replace(&values::name_in_copy(number), reader.sources.name(*file));
        }

        let inputs = [&self.package.all_files(), &run.values, run.installers()].concat();
        match (run.values.last(), &run.inline) {
            (Some(file), _) => {
                let first_key = values::read(reader, *file).entries().first().map(|(key, _)| key.span());
                rendered.fail(first_key.unwrap_or(Span::new(*file, 0..0)), "values file", reason, &inputs);
            }
            (None, Some(install)) => rendered.fail(install.place, "release", reason, &inputs),
            (None, None) => rendered.fail(self.sign, "Helm chart", reason, &inputs),
        }
    }

    /// Notes which servers are in the `sets`, and names those that a question to the cluster hides.
    fn note_printed(&self, reader: &Reader<'_>, sets: &[GeneratedObjects], rendered: &mut RenderResults) {
        let package = &self.package;
        let missing = package.missing.iter().filter(|one| is_bitnami_kafka(&one.entry));
        let lacking: HashSet<FileId> = missing.filter_map(|one| Some(one.entry.place()?.file)).collect();
        let charts =
            package.charts.values().filter_map(|place| package.files.get(&path::child(place, "Chart.yaml")));
        rendered.with_bitnami.extend(charts.filter(|file| !lacking.contains(file)));

        let outputs = sets.iter().flat_map(|made| &made.objects).map(|object| object.file());
        let servers = outputs.filter(|file| deploy_kafka(reader, &[*file]));
        let printed = servers.map(|file| reader.sources.template_of(file)).collect();
        for place in capabilities::unanswered(reader, package, &printed) {
            rendered.fail(place, "condition", "it queries the Kubernetes cluster".to_owned(), &[]);
        }
    }
}
