//! KL609 for programs beside Kafka: a health check that Docker does not run as it is meant, or whose program the image lacks. And for
//! ogunalp/kafka-native, which has no tools.

use super::form;
use crate::base::lookups::health_target::{deciding, tool};
use crate::base::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::contents::{self, ProbeTool};

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (at, process) in
        cx.processes().filter(|(_, s)| !cx.deployment.is_fragment && !s.workload().is_template)
    {
        let (Some(test), Some(image)) = (process.health_words(), &process.image) else { continue };
        let is_tool =
            || image::recognise(image, &cx.settings_of_process(process).images).family() == Family::Tool;
        let is_program = cx.model.neighbour_of(at).is_some() || cx.model.node_of(at).is_none() && is_tool();
        let found = match is_program {
            true => cx
                .model
                .health_checks(at)
                .iter()
                .find_map(|check| form::fault(&format_args!("the health check of {process}"), check))
                .or_else(|| missing(cx.model.neighbour_of(at)?, process, test)),
            false => without_tools(process, image),
        };
        out.extend(found.map(|finding| finding.key("healthcheck")));
    }
}

/// The image only has the server (ozangunalp/kafka-native `Dockerfile.native-micro`).
fn without_tools(process: &Process, image: &Text) -> Option<Finding> {
    let reference = ImageReference::parse(image.as_str());
    if (reference.namespace, reference.name) != ("ogunalp", "kafka-native") {
        return None;
    }
    let script = process.health_script()?;
    let command = script.commands.first()?;
    let name = tool(command)?;
    let message = format!("the health check of {process} runs {name}, which is not found in its image");
    let finding = Finding::at(Code::KL609, command.words.first()?.text.slice(), message)
        .label("this image only contains the server")
        .help(
            "The container never becomes healthy. Remove the check, and let clients retry until Kafka \
                 is up.",
        );
    Some(finding)
}

fn missing(neighbour: &Neighbour, process: &Process, test: &CommandWords) -> Option<Finding> {
    // A command, a Dockerfile or a mount may add the missing tool.
    let adds = process.mounts.iter().any(|mount| mount.target.as_str().contains("/bin"));
    if !neighbour.is_started_by_image || process.build.is_some() || adds {
        return None;
    }

    let image = process.image.as_ref()?;
    let script = process.health_script()?;
    let command = deciding(test, script)?;
    let word = &command.words.first()?.text;
    let probe = contents::replacement_for(word.as_str(), &ImageReference::parse(image.as_str()))?;
    let words = || command.texts();
    // The advice asks the program itself, so the port of another host is of no use.
    let in_address = |word: &str| {
        let (url, rest) = word.rsplit_once(':')?;
        let host = url.rsplit('/').next()?;
        if !address::is_loopback(host) && !address::is_wildcard(host) && !process.has_host_name(host) {
            return None;
        }

        rest.split('/').next()?.parse().ok()
    };
    // `nc -z localhost 8081`
    let alone = || if word.as_str() == "nc" { words().next_back()?.parse().ok() } else { None };
    let port: u16 = words().find_map(in_address).or_else(alone).or(neighbour.program.web_port)?;
    let page = words().find_map(|word| word.split_once(&format!(":{port}/"))).map_or("", |(_, page)| page);
    let check = match probe {
        ProbeTool::Wget => format!("wget -q -O /dev/null http://127.0.0.1:{port}/{page}"),
        ProbeTool::Bash => format!("bash -c '</dev/tcp/localhost/{port}'"),
    };
    let message =
        format!("the health check of {} runs {word}, which is not found in its image", neighbour.title());
    let finding = Finding::at(Code::KL609, word.slice(), message)
        .label("not in this image")
        .related_text(image, "runs in this image")
        .help(format!("The container never becomes healthy. Use a tool that the image includes: {check}"));
    Some(finding)
}
