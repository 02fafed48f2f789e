//! `kraftlint init`: writes a commented `kraftlint.toml` that fits the folder. It changes nothing until a setting is uncommented.
//!
//! Prose starts with `# `, a setting with `#` alone.

use kraftlint_reading::by_name;
use std::collections::BTreeSet;
use std::path::Path;

use super::args::{InitArgs, ReadingArgs, RuleArgs};
use super::write::{self, FileUpdate};
use super::{CommandError, Outcome, note, read};
use crate::config::{NAME, NAMES, find};
use crate::names::ClusterNames;
use crate::output;
use crate::paths::folder_of;
use kraftlint_checks::diagnostic::Code;
use kraftlint_checks::report::{Cluster, Report};
use kraftlint_knowledge::kafka::version::KafkaRelease;
use kraftlint_reading::sort::{Groups, StableSort as _};
use kraftlint_reading::source::path;

pub(super) fn run(args: &InitArgs) -> Result<Outcome, CommandError> {
    let target = path::join(&args.folder, NAME);
    let mut own = NAMES.iter().map(|name| path::join(&args.folder, name));
    if let Some(existing) = own.find(|file| Path::new(file).exists()) {
        return Err(CommandError(format!("{existing} already exists")));
    }

    let above = find::nearest_to(&args.folder, None);
    let reading = ReadingArgs {
        paths: vec![args.folder.clone()],
        isolated: above.is_none(),
        render: args.render,
        ..ReadingArgs::default()
    };
    let (report, _) = read::input(&reading, &RuleArgs::default())?.lint();
    let extend = above.as_deref().and_then(|above| seen_from(&args.folder, above));
    let text = text(&report, &path::normalise(&args.folder), extend.as_deref());

    write::files(&[FileUpdate { path: &target, old: None, new: text.as_bytes() }])?;
    note(&format!("Wrote {target}: {}", output::summary_of_faults(&report)));
    if let Some(above) = above {
        note(&output::plain(&format!("It extends {above}, so those settings still apply here.")));
    }
    Ok(Outcome::Clean)
}

/// The way from `folder` up to a settings `file`.
fn seen_from(folder: &str, file: &str) -> Option<String> {
    let depth = folder_of(folder)?.strip_prefix(folder_of(path::parent(file))?).ok()?.components().count();
    Some("../".repeat(depth) + path::file_name(file))
}

/// The file. Keys come before tables, so that each line can be uncommented by itself.
fn text(report: &Report, folder: &str, extend: Option<&str>) -> String {
    let mut out =
        "# Settings for kraftlint. To enable a setting, remove the `#` in front of it.\n".to_owned();
    if let Some(file) = extend {
        out.push_str(
            "\n# Inherit the settings of the parent folder. Without this line, they do not apply here.\n",
        );
        out.push_str(&format!("extend = {}\n", quoted(file)));
    }

    let mut part = |comment: &str, lines: &[String]| {
        out.push('\n');
        for line in comment.lines() {
            out.push_str(&format!("# {}\n", output::plain(line)));
        }
        for line in lines {
            out.push_str(&format!("#{line}\n"));
        }
    };
    let releases = releases(report);
    let found =
        if releases.is_empty() { String::new() } else { format!("\nFound here: {}.", releases.join("; ")) };
    match release_to_offer(report) {
        Some(release) => part(
            &format!(
                "The Kafka release or range to check against, overriding image tags: 3.9, 4.0.1, 3.7..4.1.{found}"
            ),
            &[format!("kafka-version = {}", quoted(release))],
        ),
        None => part(
            &format!(
                "The nodes use different Kafka releases, so no single kafka-version fits all of them.{found}"
            ),
            &[],
        ),
    }
    part(
        "Whether the cluster is for development (dev) or production (prod).",
        &["deployment = \"prod\"".to_owned()],
    );
    part(
        "The lowest severity that fails the run: error, warning, info or never.\nData-loss findings can be \
         warnings, which \"error\" lets through.",
        &["fail-on = \"warning\"".to_owned()],
    );
    part(
        "Fail if a check is skipped for lack of a file or value that you can supply (KL903).\n`kraftlint \
         changes` then also fails on edits that need manual review.",
        &["strict = true".to_owned()],
    );
    part("Require a reason in every ignore comment.", &["require-reason = true".to_owned()]);
    part(
        "A file of known findings, so that only new ones are reported.\nCreate it with `kraftlint baseline create`.",
        &["baseline = \"kraftlint-baseline.json\"".to_owned()],
    );
    part(
        "Files and folders to skip, as .gitignore-style patterns.",
        &["exclude = [\"archive/\"]".to_owned()],
    );
    let rules = rules(report);
    let example = rules.first().map_or("KL402", |code| code.id());
    let names: Vec<String> = rules.iter().map(|c| format!("{} {}", c.id(), c.name())).collect();
    let found = if names.is_empty() { String::new() } else { format!("\nFound here: {}.", names.join(", ")) };
    part(
        &format!("Rules to disable, by code, name or code prefix.{found}"),
        &[format!("ignore = [{}]", quoted(example))],
    );
    part("Override the severity of a rule.", &["[severity]".to_owned(), format!("{example} = \"info\"")]);
    part(
        "Disable rules for the files that match a .gitignore-style pattern.",
        &["[per-path-ignores]".to_owned(), format!("\"legacy/\" = [{}]", quoted(example))],
    );
    let node = report.nodes().next().map_or("kafka-1", |n| last_two(&n.name));
    part(
        "Disable rules for the nodes that match a pattern. `kraftlint show` lists the node names.",
        &[
            "[per-node-ignores]".to_owned(),
            format!("{} = [{}]", quoted(&format!("**/{node}")), quoted(example)),
        ],
    );
    let images = unknown_images(report);
    let found = if images.is_empty() { "" } else { "\nkraftlint does not recognise the images below." };
    let mut lines = vec!["[images]".to_owned()];
    lines.extend(images.iter().map(|image| format!("{} = \"apache\"", quoted(image))));
    if images.is_empty() {
        lines.push("\"registry.example.com/kafka\" = \"apache\"".to_owned());
    }
    part(
        &format!(
            "Map each custom image to the path of its Dockerfile, or to its base: apache, confluent, bitnami, \
             ….\nWrite the image name without a tag. The registry host is optional.{found}"
        ),
        &lines,
    );
    part(
        "The files and profiles of one `docker compose` command.\nOnly needed if kraftlint cannot infer them \
         from the file names.",
        &[
            "[[project]]".to_owned(),
            "files = []".to_owned(),
            "env_files = []".to_owned(),
            "profiles = []".to_owned(),
        ],
    );
    let mut lines = Vec::new();
    let cluster_names = ClusterNames::inside(report, folder);
    for cluster in report.clusters.iter().filter(|c| can_be_declared(c, report, folder)).take(20) {
        let paths: Vec<String> = paths(cluster, folder).iter().map(|p| quoted(p)).collect();
        lines.push("[[cluster]]".to_owned());
        lines.push(format!("name = {}", quoted(&cluster_names.of(cluster))));
        lines.push(format!("paths = [{}]", paths.join(", ")));
    }
    if !lines.is_empty() {
        part("Which nodes form a cluster. Only needed if kraftlint groups them wrongly. Found here:", &lines);
    }
    out
}

/// Do its paths stand for this cluster, and for no other? Inventories and overlays share their files.
fn can_be_declared(cluster: &Cluster, report: &Report, folder: &str) -> bool {
    // A declared cluster counts as complete.
    if cluster.nodes.is_empty() || cluster.may_lack_nodes() {
        return false;
    }

    let own = Vec::from_iter(paths(cluster, folder).iter().map(|own| path::join(folder, own)));
    let is_inside = |file: &String| own.iter().any(|own| path::is_below(file, own));
    let others = report.clusters.iter().filter(|other| !std::ptr::eq(*other, cluster));
    let is_shared = others.flat_map(|other| &other.nodes).flat_map(|node| &node.files).any(is_inside);

    !is_shared && !cluster.nodes.iter().flat_map(|node| &node.files).any(|file| may_be_base(file))
}

/// With `--render`, each overlay makes a cluster of such a file.
fn may_be_base(file: &str) -> bool {
    path::folders_above(file)
        .any(|folder| by_name::KUSTOMIZATIONS.iter().any(|name| Path::new(folder).join(name).exists()))
}

/// `3.9.1 (host1/kafka, host2/kafka)`, the most frequent first.
fn releases(report: &Report) -> Vec<String> {
    let mut nodes = Groups::default();
    // For Kafka before 3.0 there is no version to set.
    let all = report.nodes();
    for node in all.filter(|node| !node.versions.is_empty()) {
        nodes.add(node.versions.describe(), node.name.as_str());
    }
    let mut all: Vec<_> = nodes.into_iter().collect();
    all.order_by_key(|(_, names)| usize::MAX - names.len());
    let shown = |(version, names): (String, Vec<&str>)| {
        let more = if names.len() > 3 { format!(" and {} more", names.len() - 3) } else { String::new() };
        let names: Vec<&str> = names.into_iter().take(3).collect();
        format!("{version} ({}{more})", names.join(", "))
    };
    all.into_iter().take(5).map(shown).collect()
}

/// The release that the files name; `None` if they name several. If they name none, the newest one that most nodes may run.
fn release_to_offer(report: &Report) -> Option<&'static str> {
    let series = |release: KafkaRelease| release.name().rsplit_once('.').map(|(series, _)| series);
    let (mut named, mut possible) = (BTreeSet::new(), Groups::default());
    for node in report.nodes() {
        let (Some(oldest), Some(newest)) = (node.versions.oldest(), node.versions.newest()) else { continue };
        let offer = if node.versions.is_single() { newest.name() } else { series(newest)? };
        if series(oldest) == series(newest) {
            named.insert(offer);
        } else {
            possible.add(offer, node.name.as_str());
        }
    }
    if named.len() > 1 {
        return None;
    }

    let most_frequent = possible.into_iter().max_by_key(|(_, nodes)| nodes.len()).map(|(offer, _)| offer);
    named.pop_first().or(most_frequent).or(Some("4.1"))
}

/// `host1/kafka` of `deploy/host1/kafka`.
fn last_two(name: &str) -> &str {
    let slash = name.rmatch_indices('/').nth(1);
    slash.and_then(|(at, _)| name.get(at + 1..)).unwrap_or(name)
}

/// The rules with findings here.
fn rules(report: &Report) -> BTreeSet<Code> {
    report.diagnostics.iter().map(|d| d.code).collect()
}

/// Repositories of images that kraftlint does not know.
fn unknown_images(report: &Report) -> BTreeSet<String> {
    let spans = report.nodes().filter_map(|n| n.unknown_image);
    let repository = |image: String| {
        let image = image.trim_matches(['"', '\'']).to_owned();
        let name = image.split('@').next().unwrap_or("").to_owned();
        match name.rsplit_once(':') {
            Some((name, tag)) if !tag.contains('/') => name.to_owned(),
            _ => name,
        }
    };
    let known = |name: &String| !name.is_empty() && !name.contains('$');
    spans.map(|span| repository(report.sources.text(span).into_owned())).filter(known).take(20).collect()
}

/// The folders of a cluster's nodes, relative to `folder`; the file itself if it is directly in that folder.
fn paths(cluster: &Cluster, folder: &str) -> BTreeSet<String> {
    let seen = |file: &String| {
        let inside = if folder.is_empty() { Some(file.as_str()) } else { file.strip_prefix(folder) };
        let file = inside.map_or(file.as_str(), |f| f.trim_start_matches('/'));
        if path::parent(file).is_empty() { file.to_owned() } else { path::parent(file).to_owned() }
    };
    cluster.nodes.iter().filter_map(|n| n.files.first()).map(seen).collect()
}

/// A TOML string. Every JSON string is one (TOML 1.0, "String": basic strings have the escapes of JSON).
fn quoted(text: &str) -> String {
    serde_json::to_string(&output::plain(text)).unwrap_or_default()
}
