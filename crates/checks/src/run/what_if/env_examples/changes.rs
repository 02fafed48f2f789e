//! Drops and lowers the findings about a change, if the compared nodes have settings from the example of an `env_file`.

use super::examples::Examples;
use crate::base::prelude::*;
use kraftlint_model::LoadedModel;

/// Drops the findings about an edit of an example, which changes nothing that runs. Lowers the others to warnings if they
/// depend on a value from an example.
pub(crate) fn lower_example_changes(findings: &mut Sink, before: &Model, loaded: &LoadedModel) {
    let LoadedModel { model, sources, .. } = loaded;
    let is_in_example = |model: &Model, span: Span| model.compose.env_examples.contains_key(&span.file);
    // A finding about a deletion points into the earlier files.
    findings.retain(|finding| {
        !is_in_example(if finding.deletion.is_some() { before } else { model }, finding.primary.span)
    });

    let examples = Examples::used_by(loaded);
    for finding in
        findings.iter_mut().filter(|finding| finding.is_error_or_warning() && finding.deletion.is_none())
    {
        let Some(node) = finding.nodes.first().and_then(|node| model.node(*node)) else { continue };
        let mut settings = finding.keys.iter().filter_map(|key| node.settings.get(key));
        if settings.any(|setting| is_in_example(model, setting.value.span())) {
            finding.lower(Severity::Warning, examples.nearest(finding, sources).assumption());
        }
    }
}
