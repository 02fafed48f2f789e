//! KL639: options of `docker run` that stand behind the image, where they are the container's command.

use crate::base::prelude::*;
use kraftlint_knowledge::script::misplaced_run_option;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for process in
        cx.model.deployments.iter().filter(|p| p.platform.starts_one_by_one()).flat_map(|p| &p.processes)
    {
        let option = process.command.as_ref().and_then(|command| misplaced_run_option(&command.words));
        let Some((option, image)) = option.zip(process.image.as_ref()) else { continue };
        let message = format!(
            "Docker ignores {option} and the options after it, because they come after the image name"
        );
        let finding = Finding::at(Code::KL639, option.slice(), message)
            .label("treated as the container's command")
            .related_text(image, "the image");
        out.push(finding.help("The container gets none of these variables and ports. Move the image after the last option.").key(process.name.as_str()));
    }
}
