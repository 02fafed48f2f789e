//! Health checks that run a program which the image of the node does not have.

use super::checked::CheckedNode;
use crate::base::lookups::health_target::tool;
use crate::base::prelude::*;
use crate::rules::containers::tool_not_in_image::misnamed;

pub(super) fn program(checked: &CheckedNode<'_>, command: &Command) -> Option<Finding> {
    let CheckedNode { node, process, .. } = checked;
    let word = &command.words.first()?.text;
    let program = word.known_str().filter(|program| is_from_image(checked, program))?;
    let finding = |label: &str| {
        let message = format!("{checked} runs {}, which is not found in its image", path::file_name(program));
        Finding::at(Code::KL609, word.slice(), message).label(label.to_owned())
    };

    if let Some(tool) = tool(command) {
        let named = misnamed(node.image.facts, tool, program)?;
        let finding = finding(&named.label);
        return Some(match named.right {
            Some(right) => finding.help(named.help).replacing(word.slice(), right),
            None => {
                finding.help("This image only contains the Kafka server.").advise(checked.open_port(None))
            }
        });
    }

    let contents = checked.contents()?;
    if contents.lacks_tool(program, node.versions) {
        return Some(
            finding("not in this image").help(checked.consequence()).advise(checked.open_port(None)),
        );
    }

    let image = node.built_image.as_ref().map(|built| &built.base).or(process.image.as_ref())?;
    let is_latest = ImageReference::parse(image.known_str()?).is_latest();
    if !is_latest || !contents.lacks_tool(program, VersionSet::since(node.versions.newest()?.parts())) {
        return None;
    }
    let finding = finding("not in the newest release of this image");
    Some(finding.help("The check will fail after the next pull.").advise(checked.open_port(None)))
}

/// Can only the image provide this program?
fn is_from_image(CheckedNode { node, process, .. }: &CheckedNode<'_>, program: &str) -> bool {
    if program.contains('/') {
        // A relative path depends on the working directory.
        return program.starts_with('/') && process.mount_at(program).is_none();
    }
    node.variable("PATH").is_none() && process.variable("PATH").is_none()
}
