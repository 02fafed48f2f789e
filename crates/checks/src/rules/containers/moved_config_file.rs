//! KL621: a command that names `config/kraft/server.properties`, which Kafka 4 does not have.
//!
//! Source: apache/kafka#18389 (KAFKA-18229), which moved these files to `config` in 4.0.

use crate::base::prelude::*;

const FOLDER: &str = "config/kraft/";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let four = VersionSet::since((4, 0, 0));
    for node in cx.model.nodes.iter().filter(|n| !n.versions.is_empty() && n.versions.is_subset_of(four)) {
        let Some(process) = cx.process_of(node).filter(|_| cx.model.stock_image(node).is_some()) else {
            continue;
        };
        let is_mounted = |file: &str| {
            process.mount_at(file).is_some()
                || node.copied_files().iter().any(|copy| copy.path().contains(FOLDER))
                || process.mounts.iter().any(|mount| mount.path().ends_with("config/kraft"))
        };
        let mut named = node.format_calls.iter().filter_map(|f| f.config.as_ref());
        if let Some(file) = named.find(|f| f.as_str().contains(FOLDER) && !is_mounted(f.as_str())) {
            let finding = finding(file);
            out.push(cx.about(node, finding));
        }
    }
    for script in cx.model.scripts.for_kafka().filter(|script| script.only_names_releases(four)) {
        if script.actions.commands.iter().any(knows_better) {
            continue;
        }
        let formats = script.actions.format_calls().into_iter().filter_map(|f| f.config);
        let starts = script.actions.server_starts().into_iter().filter_map(|s| s.config);
        out.extend(formats.chain(starts).find(|f| f.as_str().contains(FOLDER)).map(|f| finding(&f)));
    }
}

/// Does it make or fill the folder, or test whether it is there?
fn knows_better(command: &Command) -> bool {
    let is_about_files = matches!(command.program(), "mkdir" | "cp" | "cat" | "tee" | "test" | "[" | "[[");
    is_about_files && command.mentions("config/kraft")
        || command.writes.iter().any(|file| file.as_str().contains(FOLDER))
}

fn finding(file: &Text) -> Finding {
    let named = file.as_str().rsplit('/').next().unwrap_or("").replace("reconfig-", "");
    let more = if named == "broker.properties" {
        ""
    } else {
        ", and format with --standalone, because that file has no voters"
    };
    Finding::at(Code::KL621, file.slice(), format!("Kafka 4 has no file {file}"))
        .label("config/kraft was removed in Kafka 4.0")
        .help(format!("The command fails without the file. Use config/{named}{more}."))
}
