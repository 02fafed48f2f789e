//! Runs kraftlint on commands of `kafka-storage format`, each in its own folder.
//!
//! Used by the harness, which replays the results of the released tools, and by `oracle/kafka/format.rs`, which
//! checks new cases.

use std::fmt::Write as _;

use kraftlint_checks::diagnostic::{RefusedBy, Severity};
use kraftlint_checks::settings::Settings;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::MemoryFiles;
use serde_json::Value;

/// The folder of a case.
pub(crate) fn files(case: &Value) -> MemoryFiles {
    let here = |s: &str| s.replace("@DIR@/", "");
    let mut files = MemoryFiles::default();
    files.insert("server.properties", here(case["config"].as_str().unwrap_or_default()).into_bytes());
    let mut command = "kafka-storage.sh format".to_owned();
    for argument in case["args"].as_array().into_iter().flatten() {
        let _ = write!(command, " {}", quoted(&here(argument.as_str().unwrap_or_default())));
    }
    files.insert("format.sh", format!("#!/bin/sh\n{command}\n").into_bytes());
    for (path, content) in case["files"].as_object().into_iter().flatten() {
        files.insert(path, content.as_str().unwrap_or_default().as_bytes().to_vec());
    }
    files
}

fn quoted(argument: &str) -> String {
    let plain = |b: u8| b.is_ascii_alphanumeric() || b"-_./:=,@+%".contains(&b);
    if !argument.is_empty() && argument.bytes().all(plain) {
        return argument.to_owned();
    }
    format!("'{}'", argument.replace('\'', "'\\''"))
}

/// The rules that report that the release rejects the command.
pub(crate) fn refusals(files: &MemoryFiles, release: &str) -> Vec<&'static str> {
    let mut settings = Settings::new();
    settings.kafka_version = Some(VersionSet::parse(release));
    let (report, _) = kraftlint_engine::lint(files, &[".".to_owned()], &settings);
    let by_tool = |by| matches!(by, Some(RefusedBy::Format | RefusedBy::Config));
    let found = report.diagnostics.iter().filter(|d| d.severity == Severity::Error && by_tool(d.refused_by));
    found.map(|d| d.code.meta().name).collect()
}
