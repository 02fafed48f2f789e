//! Moves findings from rendered manifests and templates to the files that the user can edit.

use super::{Diagnostic, Fix, Label, Secrets, mask, secrets};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::{HOLE, Slice};

/// A label quotes this many characters of a rendered value.
const LONGEST: usize = 100;

/// Of more variables in a value, as of those in a list, no single one is to blame.
const MOST_VARIABLES: usize = 3;

/// Is it in a manifest that a tool has printed, or in the result of a template?
pub(crate) fn is_rendered(span: Span, sources: &Sources) -> bool {
    sources.file(span.file).rendering().is_some()
}

/// Marks the values that become secrets. Their own keys may not show that.
pub(crate) fn hide_sources_of_secrets(sources: &mut Sources) {
    let mut hidden = Vec::new();
    for file in sources.ids().map(|id| sources.file(id)) {
        let Some(rendering) = file.rendering() else { continue };
        let secrets = mask::of_file(file);
        for origin in &rendering.origins {
            let own = origin.rendered.range();
            let is_secret = mask::touching(&secrets, own.clone())
                .iter()
                .any(|secret| secret.start <= own.start && own.end <= secret.end);
            hidden.extend(
                (is_secret && sources.text(origin.source) == sources.text(origin.rendered))
                    .then_some(origin.source),
            );
        }
    }
    hidden.into_iter().for_each(|span| sources.hide(span));
}

/// Points to the variables in the value of a finding, as in `{{ host }}:{{ port }}`: the fault may be in one of them.
pub(crate) fn add_variables(finding: &mut Diagnostic, sources: &Sources) {
    let whole = finding.primary.span;
    let (Some(rendering), place) = (sources.file(whole.file).rendering(), sources.origin(whole)) else {
        return;
    };
    let first = rendering.origins.partition_point(|one| one.rendered.start < whole.start);
    let inside = rendering.origins.iter().skip(first).take_while(|one| one.rendered.start < whole.end);
    let (mut parts, mut end) = (Vec::new(), 0);
    for one in inside
        .filter(|one| one.rendered != whole && whole.contains(one.rendered) && !place.contains(one.source))
    {
        if one.use_in_template.is_some() && one.rendered.start >= end && parts.len() <= MOST_VARIABLES {
            parts.push(one.rendered);
            end = one.rendered.end;
        }
    }
    if parts.len() <= MOST_VARIABLES && !sources.text(whole).contains(',') {
        parts.into_iter().for_each(|part| finding.push_trail(part, "used in that value"));
    }
}

/// Gives each label its origin and its rendered value.
pub(crate) fn to_origins(d: &mut Diagnostic, sources: &Sources, secrets: &Secrets<'_>) {
    let rendering = |span: Span| sources.file(span.file).rendering();
    if d.labels().all(|(label, _)| rendering(label.span).is_none()) {
        return;
    }
    d.identity.former_key = secrets::clean(d, secrets);

    let primary = rendering(d.primary.span);
    let through = primary.and_then(|own| own.origin_at(d.primary.span)?.use_in_template);
    let through = through.filter(|through| !sources.origin(d.primary.span).contains(*through));
    let variant = d.labels().find_map(|(label, _)| rendering(label.span)?.variant);
    d.primary = traced(&d.primary, sources, secrets);
    let trail = std::mem::take(&mut d.trail);
    for label in std::mem::take(&mut d.related) {
        let Label { span, message } = traced(&label, sources, secrets);
        // Different places may be somewhere in the same file.
        if sources.is_whole_file(span) {
            d.related.push(Label { span, message });
        } else if trail.contains(&label.span) {
            d.push_trail(span, message);
        } else {
            d.push_related(span, message);
        }
    }
    through.into_iter().for_each(|span| d.push_trail(span, "used here"));
    if let Some(file) = variant.filter(|file| d.labels().all(|(label, _)| label.span.file != *file)) {
        d.push_trail(Span::new(file, 0..0), "rendered with this file");
    }
}

fn traced(label: &Label, sources: &Sources, secrets: &Secrets<'_>) -> Label {
    let span = sources.origin(label.span);
    let text = sources.text(label.span);
    let value = text.lines().next().unwrap_or("").trim_matches([' ', '"', '\'']);
    let is_shown = value.is_empty() || sources.text(span).trim_matches(['"', '\'']).starts_with(value);
    let is_said = label.message.rsplit(' ').next() == Some(value);
    if is_shown
        || is_said
        || value.contains(HOLE)
        || !secrets.touching(label.span.file, label.span.range()).is_empty()
    {
        return Label { span, message: label.message.clone() };
    }
    let mut value: String =
        value.chars().take(LONGEST).chain((value.chars().count() > LONGEST).then_some('…')).collect();
    value = format!("rendered as `{value}`");
    Label {
        span,
        message: if label.message.is_empty() { value } else { format!("{}; {value}", label.message) }.into(),
    }
}

/// The text of a label where a value gets the `variable`.
pub(crate) fn used_through(variable: &str) -> String {
    format!("used here through {variable}")
}

/// The place to mark for a text that may be part of a password. If a variable supplies the text, that is the variable's name, because a
/// marked value would be printed.
pub(crate) fn name_or_value(sources: &Sources, text: Slice<'_>) -> Span {
    let value = text.span();
    if text.variable_references().all(|usage| value.contains(usage.span) || usage.span.contains(value)) {
        return value;
    }
    let file = sources.file(value.file);
    let line_start = file.lines().get(file.line_of(value.start)).map_or(0, |start| *start as usize);
    let lead = file.bytes().get(line_start..value.range().start).unwrap_or_default();

    let is_in_name = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
    let end = value.range().start - lead.iter().rev().take_while(|byte| !is_in_name(byte)).count();
    let length = lead.iter().rev().skip_while(|byte| !is_in_name(byte)).take_while(is_in_name).count();
    Span::new(value.file, end - length..end)
}

/// A rendered file is not on the disk, so no fix can edit it.
pub(crate) fn drop_rendered_fixes(fixes: &mut Vec<Fix>, sources: &Sources) {
    fixes.retain(|fix| fix.edits.iter().all(|edit| !is_rendered(edit.span, sources)));
}

/// For each value of a variable, the rendered files that have it.
pub(crate) fn users_of_values(sources: &Sources) -> HashMap<Span, Vec<FileId>> {
    let mut users: HashMap<_, Vec<_>> = HashMap::default();
    for rendering in sources.ids().filter_map(|file| sources.file(file).rendering()) {
        for origin in &rendering.origins {
            users.entry(origin.source).or_default().push(origin.rendered.file);
        }
    }
    users
}
