//! Decides how severe a finding is if `.env` is missing and an example stands in for it.
//!
//! The rules run twice, with the example's values and without them. What both runs find keeps its severity. What only one of them
//! finds depends on a guess about the real file:
//!
//! | found | severity |
//! |---|---|
//! | only with the example | a warning if it breaks one of the six checks, or else a hint |
//! | only without it | a hint, except with `--strict`, which accepts no example in place of the real file |

use super::saved_files::transfer;
use crate::base::diagnostic::Diagnostic;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::run::passes::harmless;
use crate::run::passes::severity_by_doubt::provisional::may_be_left_to_fill_in;
use crate::run::report::passed_secrets;
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::Sources;

/// The model that the report is not about, with its assessed findings.
pub(crate) struct OtherRun {
    pub(crate) loaded: LoadedModel,
    pub(crate) found: Sink,
}

/// Lowers the findings that depend on an example, and adds those that only the `other` run has.
pub(crate) fn merge(found: &mut Sink, loaded: &mut LoadedModel, mut other: OtherRun, settings: &Settings) {
    let own = Lines::new(found, loaded, settings);
    let others = Lines::new(&other.found, &other.loaded, settings);

    let uses_examples = !loaded.model.compose.dotenv_examples.is_empty();
    let only_in_other = if uses_examples {
        let examples = Examples::of(loaded);
        weigh_with_examples(found, loaded, &own, &others, &examples);
        weigh_without_examples(&mut other.found, &Context::new(&other.loaded, settings), &own, &examples)
    } else {
        let examples = Examples::of(&other.loaded);
        weigh_without_examples(found, &Context::new(loaded, settings), &others, &examples);
        weigh_with_examples(&mut other.found, &other.loaded, &others, &own, &examples)
    };

    let mut added = Sink::new();
    for (index, finding) in other.found.into_iter().enumerate() {
        if only_in_other.contains(&index) && !finding.is_consequence() {
            added.push(finding);
        }
    }
    if !added.is_empty() {
        passed_secrets::hide_passed_secrets(&other.loaded.model, &mut other.loaded.sources);
        let added = transfer::findings(added, &other.loaded, loaded, settings);
        let replacing = Lines::new(&added, loaded, settings);
        found.retain(|own| {
            own.is_serious()
                || replacing.twin_of(own, &loaded.sources).is_none_or(|twin| twin.severity == Severity::Info)
        });
        found.extend(added);
        passed_secrets::hide_passed_secrets(&loaded.model, &mut loaded.sources);
    }
}

/// Makes each gap that the missing `.env` causes ask for that file.
pub(crate) fn ask_for_real_files(found: &mut [Finding], model: &Model, sources: &Sources) {
    let places = model.nodes.iter().flat_map(|node| &node.variables_set_in_examples);
    let examples: HashMap<_, _> = places.map(|(place, example)| (sources.line(*place), example)).collect();
    for gap in found.iter_mut().filter(|finding| finding.code == Code::KL903) {
        if let Some(example) = examples.get(&sources.line(gap.primary.span)) {
            let kind = GapKind::MissingDotenv((*example).clone());
            gap.advice =
                vec![format!("Some checks were skipped, because .env is missing. {}", kind.action()).into()];
            gap.gap = Some(kind);
        }
    }
}

/// Drops the fixes that edit an example, which changes nothing that runs.
pub(crate) fn drop_fixes(diagnostics: &mut [Diagnostic], model: &Model) {
    let examples = &model.compose.dotenv_examples;
    for diagnostic in diagnostics {
        diagnostic.fixes.retain(|fix| fix.edits.iter().all(|edit| !examples.contains(&edit.span.file)));
    }
}

/// Lowers what is only found with the examples, or is worse with them. Returns the indexes of the errors and warnings that have no twin.
fn weigh_with_examples(
    found: &mut [Finding],
    loaded: &LoadedModel,
    own: &Lines,
    without: &Lines,
    examples: &Examples,
) -> HashSet<usize> {
    let mut new = HashSet::default();
    for (index, (finding, severity)) in found.iter_mut().zip(&own.severities).enumerate() {
        let twin = without.twin_of(finding, &loaded.sources);
        if let Some(twin) = twin {
            twin.pass_on(finding, loaded);
        }
        if twin.is_some_and(|twin| twin.severity >= *severity) || finding.code == Code::KL903 {
            continue;
        }
        if twin.is_none() && *severity > Severity::Info {
            new.insert(index);
        }

        let at_most =
            if is_credible_founding_fault(finding, loaded) { Severity::Warning } else { Severity::Info };
        let ceiling = twin.map_or(at_most, |twin| twin.severity.max(at_most));
        let assumption = Advice::from(examples.assumption(finding, &loaded.sources));
        if finding.advice.contains(&assumption) {
            finding.lower(ceiling, "");
        } else {
            finding.lower(ceiling, assumption);
        }
        finding.fixes.clear();
    }
    new
}

/// Whether a finding breaks one of the six checks, and is more than a sign that the example is yet to be filled in.
fn is_credible_founding_fault(finding: &Finding, loaded: &LoadedModel) -> bool {
    let cluster = finding.cluster.and_then(|at| loaded.clusters.get(at));
    let nodes =
        Vec::from_iter(cluster.iter().flat_map(|own| &own.nodes).filter_map(|at| loaded.model.node(*at)));
    let is_unfilled = match finding.code {
        // One example for all hosts only shows where the id goes.
        Code::KL102 | Code::KL114 => nodes.len() == 1 && cluster.is_some_and(|own| !own.is_complete),
        // All hosts get the same default, because their examples leave the id empty.
        Code::KL101 if !are_in_one_project(&nodes) => {
            finding.nodes.len() == nodes.len() && only_has_defaults(finding, loaded)
        }
        // Nobody has to fill in the addresses of other hosts.
        Code::KL118 if are_in_one_project(&nodes) && nodes.len() > 2 => false,
        _ => may_be_left_to_fill_in(finding),
    };
    finding.is_founding() && !is_unfilled && !may_be_several_clusters(&nodes)
}

fn are_in_one_project(nodes: &[&Node]) -> bool {
    distinct(nodes.iter().map(|node| node.process.map(|at| at.deployment))).len() == 1
}

/// Whether a finding is about variables, but points to no value in an example.
fn only_has_defaults(finding: &Finding, loaded: &LoadedModel) -> bool {
    let examples = &loaded.model.compose.dotenv_examples;
    has_variable(finding, &loaded.model, &loaded.sources)
        && finding.labels().all(|(label, _)| !examples.contains(&label.span.file))
}

/// Whether nodes without known ids have voter lists with nothing in common. Then only their folders suggest one cluster.
fn may_be_several_clusters(nodes: &[&Node]) -> bool {
    let mut lists =
        nodes.iter().filter(|node| node.id().is_none()).filter_map(|node| node.quorum_addresses());
    let Some(first) = lists.next() else { return false };
    lists.any(|other| other.iter().all(|voter| !first.contains(voter)))
}

/// Lowers the errors and warnings that the examples' values remove. Returns the indexes of all that the other run lacks.
fn weigh_without_examples(
    found: &mut [Finding],
    cx: &Context<'_>,
    with: &Lines,
    examples: &Examples,
) -> HashSet<usize> {
    let mut lacking = HashSet::default();
    for (index, finding) in
        found.iter_mut().enumerate().filter(|(_, one)| one.is_serious() || one.is_founding())
    {
        let twin = with.twin_of(finding, cx.sources);
        // An unknown value makes the rules less sure, but removes no problem in a line that has no variable.
        if examples.has_unknown_values && finding.is_serious() && !has_variable(finding, cx.model, cx.sources)
        {
            lacking.extend(twin.is_none_or(|twin| twin.severity == Severity::Info).then_some(index));
            continue;
        }
        if twin.is_some() {
            continue;
        }

        lacking.insert(index);
        let example = examples.nearest(finding, cx.sources);
        if cx.settings_for(finding).strict {
            let advice = format!(
                "A value in .env may correct this, but that file is missing. Create it from {example}. If the \
                 cluster has data, keep its cluster id and node ids."
            );
            finding.advice.push(advice.into());
        } else {
            let reason = format!(
                "This is only a hint, because kraftlint assumes that .env, which is missing, corrects it as {example} suggests."
            );
            finding.lower(Severity::Info, reason);
            finding.fixes.clear();
        }
    }
    lacking
}

/// Whether one of the lines that a finding points to has a variable.
fn has_variable(finding: &Finding, model: &Model, sources: &Sources) -> bool {
    let lines = &model.compose.lines_with_variables;
    finding.labels().any(|(label, _)| lines.contains(&sources.line(label.span)))
}

/// The findings of one run, by their rule and each line that they point to. Each run numbers the files in its own way.
struct Lines {
    /// For each finding: its severity once it is known whether it does any harm here.
    severities: Vec<Severity>,
    twins: HashMap<(Code, String, usize), Twin>,
}

/// What a run has found for one rule and line.
struct Twin {
    severity: Severity,
    is_shown: bool,
    /// The file by which baselines know it.
    file: String,
}

impl Lines {
    fn new(found: &[Finding], loaded: &LoadedModel, settings: &Settings) -> Lines {
        let mut found = found.to_vec();
        harmless::lower(&mut found, &Context::new(loaded, settings), &loaded.clusters);

        let mut twins: HashMap<_, Twin> = HashMap::default();
        for finding in &found {
            let file =
                finding.identity.fingerprint_file.unwrap_or(loaded.sources.origin(finding.primary.span).file);
            for line in lines(finding, &loaded.sources) {
                let twin = Twin {
                    severity: finding.current_severity(),
                    is_shown: !finding.is_consequence(),
                    file: loaded.sources.name(file).to_owned(),
                };
                if twins.get(&line).is_none_or(|known| known.rank() < twin.rank()) {
                    twins.insert(line, twin);
                }
            }
        }
        Lines { severities: found.iter().map(Finding::current_severity).collect(), twins }
    }

    /// The finding of the same rule on one of the same lines, preferably the one that `finding` marks.
    fn twin_of(&self, finding: &Finding, sources: &Sources) -> Option<&Twin> {
        lines(finding, sources).find_map(|line| self.twins.get(&line))
    }
}

impl Twin {
    fn rank(&self) -> (Severity, bool) {
        (self.severity, self.is_shown)
    }

    /// Keeps an example from hiding an error or a warning that needs no example, and from changing its fingerprint.
    fn pass_on(&self, finding: &mut Finding, loaded: &LoadedModel) {
        if !self.is_shown || self.severity == Severity::Info {
            return;
        }
        finding.assessment.hidden_by.clear();
        if loaded.model.compose.dotenv_examples.contains(&finding.primary.span.file) {
            finding.identity.fingerprint_file =
                loaded.sources.find(&self.file).or(finding.identity.fingerprint_file);
        }
    }
}

fn lines(finding: &Finding, sources: &Sources) -> impl Iterator<Item = (Code, String, usize)> {
    finding.labels().map(|(label, _)| {
        let (file, line) = sources.line(sources.origin(label.span));
        (finding.code, sources.name(file).to_owned(), line)
    })
}

/// The examples that one of the runs has used.
struct Examples {
    /// The file name of each, by its folder.
    names: HashMap<String, String>,
    has_unknown_values: bool,
}

impl Examples {
    fn of(loaded: &LoadedModel) -> Examples {
        let compose = &loaded.model.compose;
        let paths = compose.dotenv_examples.iter().map(|file| loaded.sources.name(*file));
        Examples {
            names: paths
                .map(|file| (path::parent(file).to_owned(), path::file_name(file).to_owned()))
                .collect(),
            has_unknown_values: compose.has_unknown_example_values,
        }
    }

    /// The file name of the example that is next to a file of the finding, or above it.
    fn nearest(&self, finding: &Finding, sources: &Sources) -> &str {
        let files = finding.labels().map(|(label, _)| sources.name(sources.origin(label.span).file));
        let mut folders = files.flat_map(|file| path::upwards(path::parent(file)));
        folders.find_map(|folder| self.names.get(folder)).map_or("its example", String::as_str)
    }

    fn assumption(&self, finding: &Finding, sources: &Sources) -> String {
        let example = self.nearest(finding, sources);
        format!("kraftlint assumes that .env, which is missing, has the same values as {example}.")
    }
}
