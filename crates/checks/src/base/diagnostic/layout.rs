//! What outputs know about a finding beside its plain texts. These are no methods, because the library would export them.

use std::borrow::Cow;

pub use super::traits::About;
use super::{Code, Diagnostic, HelpPart, Label, ProgramOption, Remedy};
use model::mention::unmarked;
use reading::source::Span;

/// The message, the help or a label of `d` with its mentions. A text that a program has replaced has none.
pub fn marked<'d>(d: &'d Diagnostic, text: &'d str) -> &'d str {
    d.help_layout.marked(text)
}

/// Each piece of advice in the help of `d`, with its mentions.
pub fn advice(d: &Diagnostic) -> Vec<HelpPart> {
    d.help_layout.advice(&d.help)
}

/// Adds `text` at the end of the help of `d`. It must have been masked.
pub fn add_advice(d: &mut Diagnostic, text: String) {
    let mut parts = advice(d);
    parts.push(HelpPart::Text(text));
    set_advice(d, parts);
}

/// Replaces the help of `d`. The `parts` must have been masked.
pub fn set_advice(d: &mut Diagnostic, parts: Vec<HelpPart>) {
    d.help = HelpPart::join(&parts).into();
    d.help_layout.parts = parts;
    set_marks_aside(d);
}

/// The other findings that follow from the same slip as `d`.
pub fn notes(d: &Diagnostic) -> &[Diagnostic] {
    &d.help_layout.notes
}

/// `d`, and then its [`notes`].
pub fn with_notes(d: &Diagnostic) -> impl Iterator<Item = &Diagnostic> {
    std::iter::once(d).chain(notes(d))
}

/// Whether the change has made the problem of `d` worse. The finding is then new, whatever knows it from before.
pub fn is_worsened(d: &Diagnostic) -> bool {
    with_notes(d).any(|one| one.help_layout.is_worsened)
}

/// What would close the gap `d`. Without one, all of its help says that.
pub fn remedy(d: &Diagnostic) -> Option<Remedy> {
    d.help_layout.remedy
}

/// What the advice of `d` needs of the command line.
pub fn options(d: &Diagnostic) -> impl Iterator<Item = ProgramOption> {
    let needs_variables = matches!(
        remedy(d),
        Some(Remedy::Variable | Remedy::ImageTag | Remedy::OtherVariable | Remedy::ImageVariables)
    );
    d.help_layout.options.iter().copied().chain(needs_variables.then_some(ProgramOption::Env))
}

/// Records that `d` had a fix, which cannot be written where its file came from.
pub fn withhold_fix(d: &mut Diagnostic) {
    d.help_layout.is_fix_withheld = true;
}

/// See [`withhold_fix`].
pub fn is_fix_withheld(d: &Diagnostic) -> bool {
    d.help_layout.is_fix_withheld
}

/// Gives all that `d` and its notes show a `new` place. Fixes stay as they are.
pub fn move_places(d: &mut Diagnostic, new: &dyn Fn(Span) -> Span) {
    let layout = &mut d.help_layout;
    let labels = [&mut d.primary].into_iter().chain(&mut d.related).map(|label| &mut label.span);
    let causes = layout.blamed.iter_mut().flat_map(|blamed| &mut blamed.causes);
    for span in labels.chain(causes).chain(d.compared.iter_mut().map(|(_, span)| span)) {
        *span = new(*span);
    }

    layout.parties.move_places(new);
    layout.found_at = layout.found_at.map(new);
    layout.trail = layout.trail.iter().copied().map(new).collect();
    layout.notes.iter_mut().for_each(|note| move_places(note, new));
}

/// `d` with a label that [`leads_to_value`].
pub fn with_trail(mut d: Diagnostic, span: Span, message: &'static str) -> Diagnostic {
    d.push_trail(span, message);
    d
}

/// Does this label of `d` only show how a value comes about, and nothing to compare the value with?
pub fn leads_to_value(d: &Diagnostic, label: &Label) -> bool {
    d.help_layout.trail.contains(&label.span)
}

/// Makes the public texts plain. They must have been masked.
pub fn set_marks_aside(d: &mut Diagnostic) {
    let labels = [&mut d.primary].into_iter().chain(&mut d.related).map(|label| &mut label.message);
    let owned = labels.chain([&mut d.help]).filter(|text| matches!(text, Cow::Owned(_))).map(Cow::to_mut);
    let of_fixes = d.fixes.iter_mut().map(|fix| &mut fix.message);

    for text in owned.chain(of_fixes).chain([&mut d.message]) {
        if let Cow::Owned(plain) = unmarked(text) {
            d.help_layout.marked.insert(plain.clone(), std::mem::replace(text, plain));
        }
    }
}

/// Does the page of the rule say so?
pub fn is_about(rule: Code, about: About) -> bool {
    rule.meta().about.contains(&about)
}

/// Is the rule an obstacle that stops no node which has come far enough to write a log?
pub fn lets_nodes_run(rule: Code) -> bool {
    rule.meta().harm.lets_nodes_run()
}

/// Its nodes, without those that only repeat them in further stages.
pub fn own_nodes(d: &Diagnostic) -> &[String] {
    d.nodes.get(..d.nodes.len().saturating_sub(d.help_layout.in_other_stages.len())).unwrap_or_default()
}

/// Does the value at `place` show the fault, while the line to change is in a client or picks its file?
pub fn is_marked_elsewhere(d: &Diagnostic, place: Span) -> bool {
    let is_picked = d.help_layout.blamed.is_some() && d.primary.span.file != place.file;
    is_picked || d.help_layout.found_at.is_some_and(|found| place.contains(found))
}
