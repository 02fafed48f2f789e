//! KL640: Kafka is unpacked on Alpine, which has no bash for its scripts.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let Some(built) = &cx.node.built_image else { return };
    let base = ImageReference::parse(built.base.as_str());
    let is_java = matches!(base.name, "eclipse-temurin" | "amazoncorretto" | "openjdk");
    let is_alpine = base.name == "alpine" || is_java && base.tag.is_some_and(|tag| tag.contains("alpine"));

    if !is_alpine
        || !matches!(base.namespace, "" | "library")
        || built.runs.iter().any(|run| may_install(run.actions()))
    {
        return;
    }
    let mut words = [&built.entrypoint, &built.command].into_iter().flatten().flat_map(|part| &part.words);
    let Some(start) = words.find(|word| word.as_str().contains("kafka-server-start.sh")) else { return };
    let message = format!("Kafka's scripts need bash, which {} does not have", built.base);
    let finding = Finding::at(Code::KL640, built.base.slice(), message)
        .label("Alpine only has sh")
        .related_text(start, "a bash script");
    out.push(finding.help(
        "Add `RUN apk add --no-cache bash` below this line. Without bash, the script is reported as not \
         found, although it exists.",
    ));
}

/// A list of packages in a file or a variable, or a script, may bring bash.
fn may_install(script: &Script) -> bool {
    let is_script = |word: &str| by_name::has_sh_extension(word) && !word.ends_with("kafka-storage.sh");
    let has_unknown = |command: &Command| command.program() == "apk" && command.texts().any(str::has_hole);
    script.mentions("bash")
        || script.may_run(&["xargs"])
        || script.own_words().map(Text::as_str).any(is_script)
        || script.commands.iter().any(has_unknown)
}
