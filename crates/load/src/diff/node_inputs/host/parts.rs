//! Adds values, digests and files to the inputs of a node on a machine, where several may have the same subject.

use crate::shared::files::ansible_delivery::SecretDigest;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::text::Text;

/// Appends `value` to the part for `subject`. The `effect` only applies if the part is new.
pub(super) fn add_value(parts: &mut InputParts, subject: InputSubject, value: &Text, effect: TakesEffect) {
    let empty = InputPart::new(InputContent::Values(Vec::new()), effect);
    let part = parts.entry(subject.to_string()).or_insert(subject.attach(empty));
    if let InputContent::Values(values) = &mut part.content {
        values.push(value.clone());
    }
}

/// Appends `digests` to the part for `subject`. Each becomes a line, so that a plan can point at the first one that differs.
pub(super) fn add_digests(
    parts: &mut InputParts,
    subject: InputSubject,
    digests: &[SecretDigest],
    effect: TakesEffect,
) {
    let Some(first) = digests.first() else { return };

    // Some tasks of an Ansible module may need a restart while others do not, so the latter get a part of their own.
    let is_from_task =
        matches!(subject, InputSubject::Task(..) | InputSubject::TaskForFile(_) | InputSubject::ValueIn(_));
    let title = if is_from_task && effect == TakesEffect::NoRestart {
        format!("{subject} on the host")
    } else {
        subject.to_string()
    };

    let empty = InputPart::new(InputContent::Text(Text::empty_at(first.place)), effect);
    let part = parts.entry(title).or_insert(subject.attach(empty));
    if let InputContent::Text(lines) = &mut part.content {
        for SecretDigest { digest, place } in digests {
            lines.push_decoded(&format!("{digest:x}\n"), *place);
        }
    }
}

/// Adds `part` as the file at `host_path`, unless the same file is already there.
///
/// If another file may end up at the same path, the new one gets a different title.
pub(super) fn add_file(parts: &mut InputParts, host_path: &str, part: InputPart) {
    let subject = InputSubject::File(FileRoute::Host, host_path.to_owned());
    let default_title = subject.to_string();
    let existing = parts.get(&default_title).map(|existing| &existing.content);
    let title = match (existing, &part.content) {
        (None, _) => default_title,
        (Some(InputContent::File(existing)), InputContent::File(file)) if existing.name == file.name => {
            return;
        }
        (Some(_), InputContent::File(file)) => format!("file {}", file.name),
        (Some(_), _) => format!("another {default_title}"),
    };
    parts.insert(title, subject.attach(part));
}
