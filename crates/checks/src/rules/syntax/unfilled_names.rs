//! KL010: names with a variable or a placeholder in them, such as `db-${STAGE}`. However many a project has, they are one fault.

use crate::base::prelude::*;
use kraftlint_reading::compose::ComposeProblem;

/// What starts a variable or a placeholder.
const SIGNS: [char; 4] = ['$', '<', '%', '@'];

const FOR_VARIABLES: &str = "Replace the variables with literal names, or exclude the file if it is a template. Compose only \
     substitutes variables in values, not in names, so no service in the project can start.";
const FOR_PLACEHOLDERS: &str = "Fill in the names, or exclude the file if it is a template. No service in the project can start until \
     this is fixed.";

/// One finding for these names and for the references to them. It has a label for each of the `problems` that it replaces.
pub(super) fn unfilled_names(cx: &WholeRun<'_>, problems: &[ComposeProblem]) -> Option<Finding> {
    let names = problems.iter().filter_map(|problem| rejected_name(cx, problem));
    // The name of a service says more than a reference to it.
    let RejectedName { place: first, mut message, sign, .. } =
        names.clone().min_by_key(|name| (!name.is_of_service, name.place))?;

    let mut places = Vec::from_iter(names.map(|name| name.place));
    for problem in problems {
        let ComposeProblem::Undeclared { span, message: missing, .. } = problem else { continue };
        if *span == first {
            message = missing;
        }
        if written_name(cx, *span).contains(sign) {
            places.push(*span);
        }
    }

    let (help, label) = match sign {
        '$' => (FOR_VARIABLES, "another name with a variable"),
        _ => (FOR_PLACEHOLDERS, "another name with a placeholder"),
    };
    let mut finding = Finding::new(Code::KL010, first, format!("Compose rejects the file: {message}"))
        .label("here")
        .help(help);
    for place in distinct(places).into_iter().filter(|place| *place != first) {
        finding = finding.related(place, label);
    }
    Some(finding)
}

struct RejectedName<'p> {
    place: Span,
    message: &'p str,
    /// The first of [`SIGNS`] in it.
    sign: char,
    is_of_service: bool,
}

/// Returns the name if the problem is about one. A message about a value has its variables replaced.
fn rejected_name<'p>(cx: &WholeRun<'_>, problem: &'p ComposeProblem) -> Option<RejectedName<'p>> {
    let ComposeProblem::Invalid { span, message, service } = problem else { return None };
    let written = cx.sources.text(*span);
    let name = written.trim_matches(['"', '\'']);
    let sign = name.chars().find(|c| SIGNS.contains(c))?;
    let rejected =
        RejectedName { place: *span, message, sign, is_of_service: service.as_deref() == Some(name) };
    (is_key(cx, *span) && message.contains(&format!("`{name}`"))).then_some(rejected)
}

fn is_key(cx: &WholeRun<'_>, place: Span) -> bool {
    let after = cx.sources.file(place.file).bytes().get(place.range().end..).unwrap_or_default();
    matches!(after, [b':', ..] | [b'"' | b'\'', b':', ..])
}

/// The name that starts at `place`, with its variables. The place itself ends early if a value comes from another file.
fn written_name(cx: &WholeRun<'_>, place: Span) -> String {
    let rest = cx.sources.file(place.file).bytes().get(place.range().start..).unwrap_or_default();
    let name = rest.split(|byte| byte.is_ascii_whitespace() || b":,".contains(byte)).next();
    String::from_utf8_lossy(name.unwrap_or_default()).into_owned()
}
