//! A fix in a rendered file goes to the variable that has the value, if no other host uses that variable.

use std::cell::OnceCell;

use super::variables::is_template;
use crate::base::diagnostic::trace;
use crate::base::prelude::*;

/// The rendered files into which each value goes. Empty until a fix needs it.
#[derive(Default)]
pub(crate) struct RenderedValueUses(OnceCell<HashMap<Span, Vec<FileId>>>);

impl RenderedValueUses {
    /// Moves the fixes of `finding` to the inventory, where that is possible.
    pub(crate) fn take_fixes(&self, cx: &Context<'_>, finding: &mut Finding) {
        let hosts = finding
            .culprits()
            .into_iter()
            .filter_map(|at| cx.model.node(at))
            .filter(|node| node.host.is_some());
        let files = HashSet::from_iter(hosts.flat_map(|node| node.files.iter().copied()));
        if files.is_empty() {
            return;
        }

        for fix in &mut finding.fixes {
            let edited = HashSet::from_iter(fix.edits.iter().map(|edit| edit.span.file));
            let is_own = |file: &FileId| edited.contains(file) || files.contains(file);
            let moved: Option<Vec<Edit>> =
                fix.edits.iter().map(|edit| self.at_variable(cx, edit, is_own)).collect();
            if let Some(new) = moved.and_then(|edits| Fix::of(fix.message.clone(), edits)) {
                *fix = new;
            }
        }
    }

    fn at_variable(&self, cx: &Context<'_>, edit: &Edit, is_own: impl Fn(&FileId) -> bool) -> Option<Edit> {
        let span = cx.sources.origin(edit.span);
        let needs_no_quotes =
            edit.replacement.chars().all(|sign| sign.is_ascii_alphanumeric() || "._-".contains(sign));
        let is_copied = cx.sources.text(span) == cx.sources.text(edit.span);
        if edit.replacement.is_empty()
            || !needs_no_quotes
            || !is_copied
            || is_template(cx.sources.name(span.file))
        {
            return None;
        }

        let users = self.0.get_or_init(|| trace::users_of_values(cx.sources)).get(&span)?;
        users.iter().all(is_own).then(|| Edit { span, replacement: edit.replacement.clone() })
    }
}
