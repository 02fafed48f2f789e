//! Whether the unknown lines in the template of a compose file leave the ports of a service as they are written.

use crate::shared::prelude::*;
use kraftlint_reading::compose::ComposeService;
use kraftlint_reading::jinja::RenderedTemplate;
use kraftlint_reading::text::HOLE;

/// Does the service have a list of ports to which no unknown line can add? A second `ports` key would not be valid.
pub(super) fn are_all(reader: &Reader<'_>, service: &ComposeService, filled: &RenderedTemplate) -> bool {
    // A list above the service comes from an anchor, which an unknown line may override.
    let name = service.name.span();
    let Some(key) = service.ports_key.filter(|key| key.file == name.file && key.start > name.start) else {
        return false;
    };
    // On the host's network, no port needs to be published.
    if filled.uncertain.iter().any(|text| text.contains("network_mode")) {
        return false;
    }

    // The file that Compose has read has an empty line for each unknown one, so their numbers are the same.
    let above = reader.sources.file(key.file).bytes().iter().take(key.start as usize);
    let mut lines = filled.text.as_str().lines().skip(above.filter(|byte| **byte == b'\n').count());
    let Some(heading) = lines.next().filter(|line| !line.contains(['*', HOLE])) else { return false };
    lines.take_while(|line| may_be_below(heading, line)).all(|line| !line.trim_start().starts_with(HOLE))
}

/// May this line belong to the list that `heading` opens?
fn may_be_below(heading: &str, line: &str) -> bool {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let text = line.trim_start();
    text.is_empty() || text.starts_with(['-', '#', HOLE]) || indent(line) > indent(heading)
}
