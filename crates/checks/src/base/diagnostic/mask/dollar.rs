//! Passwords with a dollar sign.

use kraftlint_reading::source::{Sources, Span};

/// Is it a password such as `ab$Cd1`, of which a part is taken for a variable? `$NAME` and `/run/$NAME` are meant as one.
pub(crate) fn has_stray_dollar(span: Span, sources: &Sources) -> bool {
    let written = sources.text(span);
    if written.contains("$(") || written.contains("{{") {
        return false;
    }
    let is_env_file = kraftlint_reading::by_name::is_env_file(sources.name(span.file));

    written.match_indices('$').any(|(at, _)| {
        let (before, rest) = written.split_at(at);
        let mut words = rest.trim_start_matches(['$', '{']).split(|c: char| !c.is_alphanumeric() && c != '_');
        let name = words.next().unwrap_or_default();

        // Scripts often have variables in lower case.
        let is_odd_name =
            name.contains(char::is_lowercase) && (is_env_file || name.contains(char::is_uppercase));
        let is_inside = !before.is_empty() && !before.ends_with(['/', '}']);
        if rest.starts_with("${") { is_odd_name && is_inside } else { is_odd_name || is_inside }
    })
}
