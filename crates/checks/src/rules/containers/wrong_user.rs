//! KL636: a container that runs as a user who may not write Kafka's configuration, or whom the image does not have.
//!
//! Sources: the Dockerfiles of the images (`kraftlint_knowledge::image::contents`); moby `daemon/oci_linux.go`.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(process) = cx.process_of(node).filter(|s| !s.has_pre_start) else { return };
    let (Some(user), Some(image)) = (&process.user, cx.model.stock_image(node)) else { return };
    if node.entrypoint.as_ref().is_none_or(|entry| !entry.is_unmodified || entry.mounted_config.is_some())
        || node.image.is_before_3_0
    {
        return;
    }
    let Some(contents) = node.image.facts.contents(image.as_str(), node.versions) else { return };
    let Some(config) = contents.config_folder else { return };
    let Some((name, group)) = user.known_str().map(|u| u.trim().split_once(':').unwrap_or((u.trim(), "")))
    else {
        return;
    };
    let Some(own) = node.image.facts.user_name else { return };
    // These are the users of Kafka images.
    if ["kafka", "appuser", "confluent", "bitnami"].contains(&name) && name != own {
        let message = format!("{} runs as {name}, a user that its image does not have", node.title());
        let finding = Finding::at(Code::KL636, user.slice(), message)
                .label("the user of another image")
                .help(format!(
                    "Docker does not start the container: \"unable to find user {name}\". Remove this line: the image runs Kafka as {own}."
                ))
                .key("user");
        out.push(finding);
        return;
    }
    let Ok(number) = name.parse() else { return };
    let group = match group {
        "" => None,
        "root" => Some(0),
        group => match group.parse() {
            Ok(group) => Some(group),
            Err(_) => return,
        },
    };
    let is_mounted = process.mount_at(config.folder).is_some();
    if is_mounted || !config.is_read_only_for(number, group) || process.switches.has_extra_groups {
        return;
    }
    let lines = cx.wording(node.process).user_lines;
    let message = format!(
        "{} runs as user {}, who may not write to {}",
        node.title(),
        user.as_str().trim(),
        config.folder
    );
    let finding = Finding::at(Code::KL636, user.slice(), message)
        .label("not the user of the image")
        .help(format!(
            "The image's start script writes Kafka's configuration there, so the container exits \
                 before Kafka starts. Remove {lines}: the image runs Kafka as user {}.",
            contents.user
        ))
        .key("user");
    out.push(finding);
}
