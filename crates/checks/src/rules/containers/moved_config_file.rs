//! KL621: a command that names `config/kraft/server.properties`, which Kafka 4 does not have.
//!
//! Source: apache/kafka#18389 (KAFKA-18229), which moved these files to `config` in 4.0.

use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Sink, WholeRun};
use knowledge::kafka::mention;
use knowledge::kafka::version::VersionSet;
use reading::source::path;
use reading::text::Text;

const FOLDER: &str = "config/kraft/";

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let four = VersionSet::since((4, 0, 0));
    for node in cx.model.nodes.iter().filter(|n| !n.versions.is_empty() && n.versions.within(four)) {
        let Some(process) = cx.process_of(node).filter(|s| s.build.is_none()) else { continue };
        let is_mounted = |file: &str| {
            process.mounts.iter().any(|m| {
                path::is_below(file, m.target.as_str()) || m.target.as_str().ends_with("config/kraft")
            })
        };
        let mut named = node.formats.iter().filter_map(|f| f.config.as_ref());
        if let Some(file) = named.find(|f| f.as_str().contains(FOLDER) && !is_mounted(f.as_str())) {
            let mut finding = finding(file);
            cx.about(node, &mut finding);
            out.push(finding);
        }
    }
    for script in cx.model.scripts.for_kafka() {
        let source = cx.sources.file(script.file);
        let text = String::from_utf8_lossy(source.bytes());
        // A script that makes the folder may fill it, too.
        let makes = text.lines().any(|l| {
            l.contains(FOLDER) && ["mkdir", "cp ", "cat ", "tee ", ">"].iter().any(|w| l.contains(w))
        });
        let tests = ["[ -", "[ ! -", "test -"].iter().flat_map(|test| text.split(test).skip(1));
        let looks =
            tests.filter_map(|rest| rest.split_whitespace().nth(1)).any(|path| path.contains("config/kraft"));
        if !text.contains(FOLDER) || makes || looks {
            continue;
        }
        let releases = mention::releases(&text);
        if releases.is_empty() || !releases.iter().all(|m| !m.named.early && m.named.versions.within(four)) {
            continue;
        }
        let formats = script.formats().into_iter().filter_map(|f| f.config);
        let starts = script.server_starts().into_iter().filter_map(|s| s.config);
        out.extend(formats.chain(starts).find(|f| f.as_str().contains(FOLDER)).map(|f| finding(&f)));
    }
}

fn finding(file: &Text) -> Diagnostic {
    let named = file.as_str().rsplit('/').next().unwrap_or("").replace("reconfig-", "");
    let more = if named == "broker.properties" {
        ""
    } else {
        " That file has no voters, so also format with --standalone."
    };
    Diagnostic::at(Code::KL621, file.slice(), format!("Kafka 4 has no file {}", file.as_str()))
        .label("the folder config/kraft ended with Kafka 3.9")
        .help(format!(
            "The command stops, because it cannot read the file. Kafka 4 has it as config/{named}.{more}"
        ))
}
