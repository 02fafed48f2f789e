//! Decides how severe a finding is if an env file is missing, and an example such as `.env.example` stands in for it.
//!
//! The rules run twice, with the example's values and without them. What both runs find keeps its severity. What only
//! one of them finds depends on a guess about the real file:
//!
//! | found | severity |
//! |---|---|
//! | [only with the example](with_examples) | usually a warning if it breaks one of the six checks, or else a hint |
//! | [only without it](without_examples) | a hint, unless the cluster may well run without the example's values |
//!
//! The errors and warnings are the same whichever run the report is about, so a comparison agrees with a plain run.

pub(crate) mod changes;
mod counterparts;
mod examples;
mod with_examples;
mod without_examples;

use super::transfer;
use crate::base::diagnostic::Diagnostic;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::base::wording::gap_kinds;
use crate::run::report::passed_secrets;
use counterparts::FindingIndex;
use examples::Examples;
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::Sources;

/// A run that the report is not about. It has either no example, or all of them.
pub(crate) struct OtherRun {
    pub(crate) loaded: LoadedModel,
    pub(crate) findings: Sink,
}

/// Limits the findings that depend on an example, and adds those that the `other` run has alone, or at a higher severity.
/// The limits take effect in [`apply_ceilings`].
///
/// If findings are added, also adds their files to `loaded`, and masks the secrets in its files.
pub(crate) fn merge(findings: &mut Sink, loaded: &mut LoadedModel, mut other: OtherRun, settings: &Settings) {
    let own_index = FindingIndex::new(findings, loaded, settings);
    let other_index = FindingIndex::new(&other.findings, &other.loaded, settings);

    let uses_examples = other.loaded.model.compose.env_examples.is_empty();
    let candidates = if uses_examples {
        let examples = Examples::used_by(loaded);
        with_examples::limit(findings, loaded, settings, &own_index, &other_index, &examples);
        let cx = Context::new(&other.loaded, settings);
        without_examples::lower(&mut other.findings, &cx, &own_index, &examples)
    } else {
        let examples = Examples::used_by(&other.loaded);
        without_examples::lower(findings, &Context::new(loaded, settings), &other_index, &examples);
        with_examples::limit(
            &mut other.findings,
            &other.loaded,
            settings,
            &other_index,
            &own_index,
            &examples,
        )
    };
    apply_ceilings(&mut other.findings);

    let own_index = FindingIndex::new(findings, loaded, settings);
    let severities = FindingIndex::new(&other.findings, &other.loaded, settings).severities;
    let mut added = Sink::new();
    for (index, (finding, severity)) in other.findings.into_iter().zip(severities).enumerate() {
        let counterpart = own_index.counterpart(&finding, &other.loaded.sources);
        let is_covered = counterpart.is_some_and(|counterpart| counterpart.covers(severity));
        if candidates.contains(&index) && !finding.is_consequence() && !is_covered {
            added.push(finding);
        }
    }
    if added.is_empty() {
        return;
    }

    passed_secrets::hide_passed_secrets(&other.loaded.model, &mut other.loaded.sources);
    let mut added = transfer::move_findings(added, &other.loaded, loaded, settings);
    for finding in &mut added {
        finding.assessment.needs_example = !uses_examples;
    }
    let replacing = FindingIndex::new(&added, loaded, settings);
    let mut own_severities = own_index.severities.into_iter();
    findings.retain(|finding| {
        let severity = own_severities.next();
        replacing.counterpart(finding, &loaded.sources).is_none_or(|added| Some(added.severity) <= severity)
    });
    findings.extend(added);
    passed_secrets::hide_passed_secrets(&loaded.model, &mut loaded.sources);
}

/// Lowers the findings that [`merge`] has limited. This comes after the verdict, which is about the example's values.
pub(crate) fn apply_ceilings(findings: &mut [Finding]) {
    for finding in findings {
        if let Some(ceiling) = finding.assessment.example_ceiling {
            // The help text already names the assumption.
            finding.lower(ceiling, "");
        }
    }
}

/// Rewords each finding about skipped checks (KL903) that a missing env file causes, so that it asks for that file.
pub(crate) fn ask_for_real_files(findings: &mut [Finding], model: &Model, sources: &Sources) {
    let values = model.nodes.iter().flat_map(|node| &node.values_in_missing_env_files);
    let missing_files: HashMap<_, _> = values.map(|(span, file)| (sources.line(*span), file)).collect();
    for gap in findings.iter_mut().filter(|finding| finding.code == Code::KL903) {
        if let Some(file) = missing_files.get(&sources.line(gap.primary.span)) {
            let (name, kind) = (path::file_name(&file.path), gap_kinds::for_missing_env_file(file));
            gap.advice = vec![
                format!("Some checks were skipped, because {name} is missing. {}", kind.action()).into(),
            ];
            gap.gap = Some(kind);
        }
    }
}

/// Drops the fixes that edit an example, because such an edit changes nothing that runs.
pub(crate) fn drop_fixes(diagnostics: &mut [Diagnostic], model: &Model) {
    let examples = &model.compose.env_examples;
    for diagnostic in diagnostics {
        diagnostic.fixes.retain(|fix| fix.edits.iter().all(|edit| !examples.contains_key(&edit.span.file)));
    }
}
