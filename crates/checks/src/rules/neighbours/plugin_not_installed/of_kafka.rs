//! KL826: classes that come with Kafka or Confluent's platform, but that a program does not find.
//!
//! Sources: `should_include_file` in `bin/kafka-run-class.sh` (KAFKA-13748); confluentinc/kafka-images, which has the file connectors in a
//! folder of their own; confluentinc/cli#3086 and confluentinc/cp-demo#485 for the interceptors.

use super::is_untouched;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_knowledge::neighbour::{KSQLDB, connect};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        out.extend(interceptor(cx, neighbour));
        if connect::is_worker(neighbour.program) {
            out.extend(in_container(cx, neighbour).or_else(|| standalone(cx, neighbour)));
        }
    }
}

/// The name of the image, if the program runs in one of Confluent's to which nothing is added.
fn of_confluent<'m>(cx: &WholeRun<'m>, neighbour: &Neighbour) -> Option<&'m str> {
    let process = cx.model.process(neighbour.process?).filter(|process| is_untouched(neighbour, process))?;
    let image = ImageReference::parse(process.image.as_ref()?.as_str());
    (image.namespace == "confluentinc" && image.name.starts_with("cp-")).then_some(image.name)
}

/// Confluent's platform has no interceptors for monitoring from 8.0 on; the image of ksqlDB lost them in 7.9.
fn interceptor(cx: &WholeRun<'_>, neighbour: &Neighbour) -> Option<Finding> {
    let mut settings = neighbour.settings.iter().filter(|s| {
        s.key().ends_with("interceptor.classes")
            && s.value.as_str().contains("io.confluent.monitoring.clients.interceptor.")
    });
    let first = settings.next()?;
    let is_gone = ReleaseRange::since(&[8]).contains(&neighbour.release) == Some(true)
        || neighbour.program.name == KSQLDB && matches!(neighbour.release.as_slice(), [7, 9, 0..=2]);
    if of_confluent(cx, neighbour).is_none() || !is_gone {
        return None;
    }

    let message =
        format!("the image of {} does not have Confluent's interceptors for monitoring", neighbour.title());
    let finding = Finding::at(Code::KL826, first.place(), message)
        .label("not in this image")
        .help("Remove the interceptors. Otherwise the application fails with `Failed to construct kafka consumer` or `Failed to construct kafka producer`.")
        .key(first.name.as_str());
    Some(
        settings.fold(finding, |finding, other| {
            finding.related_value(other.place(), "also missing from the image")
        }),
    )
}

fn is_for_files(class: &Text) -> bool {
    class.as_str().trim().trim_start_matches("org.apache.kafka.connect.file.").starts_with("FileStreamS")
}

fn in_container(cx: &WholeRun<'_>, worker: &Neighbour) -> Option<Finding> {
    const FOLDER: &str = "/usr/share/filestream-connectors";
    let connector =
        cx.model.connectors.iter().find(|c| c.worker == worker.process && is_for_files(&c.class))?;
    of_confluent(cx, worker)?;
    if !worker.is_complete || ReleaseRange::since(&[7, 2]).contains(&worker.release) != Some(true) {
        return None;
    }

    let folders =
        worker.non_blank_setting("plugin.path").map_or(Some(""), |setting| setting.value.known_str())?;
    let has =
        |folder: &str| !folder.is_empty() && (path::is_below(FOLDER, folder) || folder.starts_with(FOLDER));
    let is_class_path = |v: &Variable| {
        v.name.as_str() == "CLASSPATH"
            && v.value.as_ref().is_none_or(|v| v.known_str().is_none_or(|v| v.contains(FOLDER)))
    };
    if folders.split(',').any(|folder| has(folder.trim().trim_end_matches('/')))
        || cx.model.process(worker.process?)?.environment.iter().any(is_class_path)
    {
        return None;
    }
    let advice = match worker.non_blank_setting("plugin.path") {
        Some(setting) => format!("Add {FOLDER} to {}.", setting.name),
        None => format!(
            "Set CONNECT_PLUGIN_PATH to /usr/share/java,/usr/share/confluent-hub-components,{FOLDER}."
        ),
    };
    Some(not_found(worker, &connector.class, &advice))
}

/// A script gives the files of the worker and of a connector to `connect-standalone.sh`. Without one, they are only Kafka's samples.
fn standalone(cx: &WholeRun<'_>, worker: &Neighbour) -> Option<Finding> {
    const TOOL: &str = "connect-standalone.sh";
    if worker.process.is_some() || worker.non_blank_setting("plugin.path").is_some() {
        return None;
    }
    let name = |file: FileId| path::file_name(cx.sources.name(file));
    let is_beside = |class: &&Text| path::parent(cx.sources.name(class.file())) == worker.folder;
    let mut classes =
        cx.model.connectors.iter().map(|c| &c.class).filter(|class| is_for_files(class)).filter(is_beside);
    let class = classes.find(|class| {
        let wanted = [TOOL, name(worker.anchor.file), name(class.file())];
        let runs = |c: &Command| {
            wanted.iter().all(|file| c.words.iter().any(|word| word.text.as_str().ends_with(file)))
        };
        let adds_plugins = |c: &Command| {
            c.assignments.iter().any(|(name, _)| name.as_str() == "CLASSPATH") || c.mentions("plugin.path")
        };
        cx.model.scripts.iter().any(|script| {
            script.actions.commands.iter().any(runs) && !script.actions.commands.iter().any(adds_plugins)
        })
    })?;
    let mut nodes = cx.nodes_near(worker.anchor.file).peekable();
    let is_recent = nodes.peek().is_some() && nodes.all(|node| node.is_kraft() && !node.is_before_3_0());
    is_recent.then(|| {
        not_found(
            worker,
            class,
            "Set plugin.path in the worker's file to the path of libs/connect-file-VERSION.jar.",
        )
    })
}

fn not_found(worker: &Neighbour, class: &Text, advice: &str) -> Finding {
    let message = format!("{} does not find the FileStream connectors", worker.title());
    Finding::at(Code::KL826, class.slice(), message)
        .label("not on the class path since Kafka 3.2")
        .related(worker.anchor, "the worker")
        .help(format!(
            "The worker rejects the connector: `Failed to find any class that implements Connector`. \
             {advice}"
        ))
        .key("connector.class")
}
