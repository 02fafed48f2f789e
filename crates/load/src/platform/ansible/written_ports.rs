//! Decides whether the unknown lines in a rendered Compose file can add to the ports of a service.

use crate::shared::prelude::*;
use kraftlint_reading::compose::ComposeService;
use kraftlint_reading::jinja::RenderedTemplate;
use kraftlint_reading::text::HOLE;

/// Returns `true` if the service has a list of ports to which no unknown line of `contents` can add.
///
/// An unknown line outside the list cannot do so, because a second `ports` key would be invalid.
pub(super) fn are_complete(
    reader: &Reader<'_>,
    service: &ComposeService,
    contents: &RenderedTemplate,
) -> bool {
    let Some(key) = service.ports_key else { return false };
    // A list above the service comes from a YAML anchor, which an unknown line may override.
    let name = service.name.span();
    if key.file != name.file || key.start <= name.start {
        return false;
    }
    // With `network_mode: host`, no port needs to be published.
    if contents.conditional_texts.iter().any(|text| text.contains("network_mode")) {
        return false;
    }

    // The file that was parsed has an empty line for each unknown one, so it has the same line numbers as `contents`.
    let bytes_before_key = reader.sources.file(key.file).bytes().iter().take(key.start as usize);
    let lines_before_key = bytes_before_key.filter(|byte| **byte == b'\n').count();
    let mut lines = contents.text.as_str().lines().skip(lines_before_key);
    let Some(key_line) = lines.next() else { return false };
    // The list in `ports: *shared` or `ports: {{ ports }}` is somewhere else.
    if key_line.contains(['*', HOLE]) {
        return false;
    }
    lines
        .take_while(|line| may_belong_to_list(key_line, line))
        .all(|line| !line.trim_start().starts_with(HOLE))
}

/// Returns `true` if `line` may be a part of the list that `key_line` opens.
fn may_belong_to_list(key_line: &str, line: &str) -> bool {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let text = line.trim_start();
    text.is_empty() || text.starts_with(['-', '#', HOLE]) || indent(line) > indent(key_line)
}
