//! KL126, KL127 and others: `kafka-storage format` commands that the tool refuses, each reported under the rule for its fault.
//!
//! `kafka::storage_tool` knows what the tool of each release accepts; this file applies it to the nodes and their files.

use crate::base::finding::newer_release::lower_for_release;
use crate::base::lookups::format_refusals::{faults, log_dirs};
use crate::base::lookups::formats;
use crate::base::lookups::formats::has_open_choice;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_knowledge::kafka::storage_tool::{
    self, FormatError, FormatErrorKind, StorageToolInput, StorageToolSetting,
};
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::MetaProperties;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    for node in cx.nodes(cluster) {
        let is_open = has_open_choice(node);
        for format in &node.format_calls {
            match is_open {
                true => of_unknown_node(node.versions, node.newer_series(), format, out),
                false => of_node(node, format, out),
            }
        }
    }

    let versions = cx.versions();
    let mut of_any_node = Vec::new();
    for format in &cluster.formats {
        of_unknown_node(versions, common_newer_series(cx), format, &mut of_any_node);
    }
    if of_any_node.is_empty() {
        out.extend(formats::name_assumption(cx.model, cx.members().flat_map(of_likely_format).collect()));
    }
    out.extend(of_any_node);
}

/// The lowest release in the cluster, if all of them may accept more than the catalog has.
fn common_newer_series(cx: &OneCluster<'_>) -> Option<NewerRelease> {
    let releases: Option<Vec<NewerRelease>> = cx.members().map(Node::newer_series).collect();
    releases?.into_iter().min_by_key(|release| (release.major, release.minor))
}

/// The options of an assumed command that do not fit the quorum of the node.
fn of_likely_format(node: &Node) -> Sink {
    let mut found = Vec::new();
    if let Some(format) = &node.machine_setup.format {
        of_node(node, format, &mut found);
    }
    found.retain(|finding| finding.has_key(key(FormatErrorKind::Quorum)));
    found
}

fn of_node(node: &Node, format: &FormatCall, out: &mut Sink) {
    let (faults, metas) = faults(node, format);
    let faults = meant(faults, node.versions);
    for (fault, on) in faults {
        let on = match fault.kind {
            FormatErrorKind::NoRole => on.and(takes_no_role(node)),
            FormatErrorKind::Directory(_)
                if format.mentions_meta_properties || may_be_removed(node, format) =>
            {
                continue;
            }
            // The directory is only formatted already, so a script that goes on starts the node.
            FormatErrorKind::Directory(_) if format.is_optional && fault.rejected_text.is_none() => continue,
            _ => on,
        };
        let finding = diagnostic(node, format, &fault, &metas);
        let Some(finding) = refusal(node, on, RefusedBy::Format, finding) else { continue };
        out.push(allow_for_new_value(finding, &fault, format, node.newer_series()));
    }
}

/// Makes a hint of a finding about a release version or a feature that may have come with the `newer` release.
fn allow_for_new_value(
    finding: Finding,
    fault: &FormatError,
    format: &FormatCall,
    newer: Option<NewerRelease>,
) -> Finding {
    match newer {
        // Every release brings a new version, so this is far more likely to be right than a new word in a setting.
        Some(release) if storage_tool::may_be_new_value(fault, &format.words, release) => {
            lower_for_release(finding, Severity::Info, release)
        }
        _ => finding,
    }
}

/// May the script remove a log directory before it formats? Where it runs is unknown, so only the last part of a path is compared.
fn may_be_removed(node: &Node, format: &FormatCall) -> bool {
    format.removed_folders.iter().any(|folder| {
        let name = path::file_name(folder.as_str().trim_end_matches("/*").trim_end_matches('/'));
        name.contains([HOLE, '*']) || log_dirs(node).iter().any(|dir| dir.split('/').any(|part| part == name))
    })
}

/// If the release is unknown, the command itself is a hint: an option or value that only some releases accept was written for
/// one of those.
fn meant(mut faults: Vec<(FormatError, VersionSet)>, versions: VersionSet) -> Vec<(FormatError, VersionSet)> {
    let lacking = faults.iter().filter(|(f, _)| f.kind == FormatErrorKind::NotYet);
    let lacking = lacking.fold(VersionSet::NONE, |all, (_, on)| all.or(*on));
    let refusing = faults.iter().fold(VersionSet::NONE, |all, (_, on)| all.or(*on));
    let any_release = versions == VersionSet::all();
    for (fault, on) in &mut faults {
        if fault.kind == FormatErrorKind::Value && versions.is_subset_of(on.or(lacking)) {
            *on = on.or(lacking);
        }
    }
    let others = faults.iter().any(|(f, on)| f.kind != FormatErrorKind::NotYet && versions.is_subset_of(*on));
    faults.retain(|(fault, on)| match fault.kind {
        FormatErrorKind::NotYet if others => false,
        FormatErrorKind::NotYet | FormatErrorKind::Value => {
            !any_release || versions.is_subset_of(refusing) || versions.is_subset_of(*on)
        }
        _ => true,
    });
    faults
}

/// For a command whose node is unknown: only faults that no configuration could fix.
fn of_unknown_node(versions: VersionSet, newer: Option<NewerRelease>, format: &FormatCall, out: &mut Sink) {
    let server = StorageToolInput {
        roles: None,
        id: None,
        has_voters: None,
        setting: &|_| StorageToolSetting::Unknown,
        controller_listener: None,
        log_dirs: 0,
        directories: Vec::new(),
    };
    for (mut fault, on) in meant(storage_tool::format_errors(&format.words, &server, versions), versions) {
        let all = versions.is_subset_of(on);
        if !all {
            fault.message = format!("{} (rejected by Kafka {})", fault.message, on.describe());
        }
        let finding = place(format, &fault).effect(Effect::RefusesStart, Some(RefusedBy::Format));
        let finding = finding.severity(if all { Severity::Error } else { Severity::Warning });
        out.push(allow_for_new_value(finding, &fault, format, newer));
    }
}

/// The releases whose configuration class accepts this node although it has no role.
fn takes_no_role(node: &Node) -> VersionSet {
    let zookeeper = node.settings.get("zookeeper.connect").is_some();
    match (node.settings.get("process.roles").is_some(), zookeeper) {
        (false, true) => VersionSet::before((4, 0, 0)),
        (false, false) => VersionSet::NONE,
        (true, true) => VersionSet::before((4, 2, 0)),
        (true, false) => VersionSet::between((4, 0, 0), (4, 2, 0)),
    }
}

fn code(kind: FormatErrorKind) -> Code {
    match kind {
        FormatErrorKind::NoClusterId => Code::KL131,
        FormatErrorKind::Value | FormatErrorKind::Protocol => Code::KL505,
        FormatErrorKind::StaticVoters => Code::KL127,
        FormatErrorKind::NoRole => Code::KL104,
        FormatErrorKind::Directory(_) => Code::KL134,
        FormatErrorKind::NotYet | FormatErrorKind::CommandLine | FormatErrorKind::Quorum => Code::KL126,
    }
}

fn key(kind: FormatErrorKind) -> &'static str {
    match kind {
        FormatErrorKind::NoClusterId => "cluster.id",
        FormatErrorKind::Protocol => "inter.broker.protocol.version",
        FormatErrorKind::StaticVoters | FormatErrorKind::Quorum => "controller.quorum.voters",
        FormatErrorKind::NoRole => "process.roles",
        FormatErrorKind::Directory(_) => "log.dirs",
        FormatErrorKind::Value | FormatErrorKind::NotYet | FormatErrorKind::CommandLine => "",
    }
}

/// The finding, at the faulty argument if there is one, else at the command.
fn place(format: &FormatCall, fault: &FormatError) -> Finding {
    let code = code(fault.kind);
    let finding = match &fault.rejected_text {
        Some(text) if text.slice().is_empty() => Finding::new(code, text.place(), fault.message.clone()),
        Some(text) => Finding::at(code, text.slice(), fault.message.clone()),
        None => Finding::new(code, format.tool, fault.message.clone()),
    };
    let help = match code {
        Code::KL126 | Code::KL127 => {
            format!("The directory is not formatted, so the node cannot start. {}", fault.help)
        }
        _ => fault.help.to_owned(),
    };
    let finding = finding.label("kafka-storage format rejects this").help(help);
    let key = key(fault.kind);
    if key.is_empty() { finding } else { finding.key(key) }
}

fn diagnostic(node: &Node, format: &FormatCall, fault: &FormatError, metas: &[&MetaProperties]) -> Finding {
    let mut finding = place(format, fault);
    let related = |finding: Finding, key: &str, message: &'static str| {
        finding.related_if(node.settings.get(key), message)
    };
    match fault.kind {
        FormatErrorKind::Directory(_) => {
            finding = finding.related(format.tool, "this command formats it");
            for meta in metas {
                let start = Span { file: meta.file, start: 0, end: 0 };
                let at = meta.cluster_id.as_ref().map_or(start, |id| id.span());
                if fault.rejected_text.is_none() {
                    finding = finding.related(at, "already formatted");
                }
            }
            finding
        }
        FormatErrorKind::Protocol => {
            let Some(setting) = node.settings.get("inter.broker.protocol.version") else { return finding };
            Finding::at(Code::KL505, setting.place(), fault.message.clone())
                .label("the format command uses this as its --release-version")
                .help(fault.help)
                .key("inter.broker.protocol.version")
                .related(format.tool, "the format command")
        }
        FormatErrorKind::StaticVoters => related(finding, "controller.quorum.voters", "the static voters"),
        FormatErrorKind::Quorum => {
            let finding = related(finding, "controller.quorum.bootstrap.servers", "a dynamic quorum");
            related(finding, "controller.quorum.voters", "the static voters")
        }
        FormatErrorKind::NoRole => related(finding, "zookeeper.connect", "a ZooKeeper-mode setting"),
        _ => finding,
    }
}
