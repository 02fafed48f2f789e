//! Works out which Kafka release a node runs, and records the evidence with its location, strongest first.
//!
//! `--kafka-version`, the image's tag, a Dockerfile and paths name the release directly. Without any of these, the release is inferred
//! from keys and values that only some releases know, and then from the other nodes of the cluster. A key that contradicts a directly
//! named release is a finding (KL502, KL504), not evidence.
//!
//! In paths, variables and tags of unknown images, an unknown patch release is only accepted from 3.9 on: `3.3.8` is probably the
//! version of another program.

mod before_kraft;
mod downloads;
mod installers;
mod scripts;
mod settings;
mod tools;
mod unpacked;

use crate::shared::prelude::*;
pub(crate) use downloads::downloads;
pub(crate) use installers::share_from_installers;
use kraftlint_knowledge::kafka::mention::{self, ReleaseMention};
use kraftlint_knowledge::kafka::version::{NamedReleases, with_kraft};
use kraftlint_model::{Clusters, ReleaseEvidence, ReleaseEvidenceKind, Table};
use scripts::ScriptReleases;
use unpacked::UnpackedReleases;

/// Determines the Kafka release of each node.
pub(crate) fn weigh(reader: &Reader<'_>, model: &mut Model) {
    tools::weigh(reader, model);
    let scripts = ScriptReleases::read(&reader.sources, model);
    let unpacked = UnpackedReleases::find(reader.files);
    let deployments = &model.deployments;
    for node in model.nodes.iter_mut().filter(|node| !node.is_release_told()) {
        let process = node.process.and_then(|at| deployments.get(at.deployment)?.processes.get(at.process));
        // These are custom version numbers: KRaft was added in 2.8, which no one runs.
        if node.image.early && node.image.facts.is_unknown() && is_kraft(node) {
            (node.versions, node.image.early, node.image.tagged) = (VersionSet::all(), false, false);
        }

        let mut evidence = outright(reader, node, process);
        if let Some(evidence) = &evidence {
            before_kraft::drop_ignored_keys(node, evidence);
        } else if process.is_none() {
            evidence = of_text(reader, node)
                .or_else(|| unpacked.around(&node.folder))
                .or_else(|| of_scripts(node, &scripts))
                .or_else(|| of_dockerfile(reader, node));
        }
        if let Some(evidence) = evidence {
            node.conclude(evidence);
            if node.is_early() && is_kraft(node) {
                // The settings are not for this image (KL605), so they are checked against the releases that
                // they are for.
                node.versions = with_kraft();
            } else if node.process.is_none()
                && node.evidence.iter().all(|e| e.witness == ReleaseEvidenceKind::Path)
            {
                settings::choose(node);
            }
            continue;
        }

        if node.versions != VersionSet::all()
            && let Some(image) = reference(node, process)
        {
            node.conclude(of_image(ReleaseEvidenceKind::Image, image, NamedReleases::of(node.versions)));
        }
        settings::narrow(node);
    }
}

/// The first piece of evidence that names a node's Kafka release directly.
fn outright(reader: &Reader<'_>, node: &Node, process: Option<&Process>) -> Option<ReleaseEvidence> {
    if let Some(versions) = reader.options_of(node).kafka_version {
        let (words, named) = ("--kafka-version".to_owned(), NamedReleases::of(versions));
        return Some(ReleaseEvidence { witness: ReleaseEvidenceKind::Option, words, span: None, named });
    }
    if node.image.tagged
        && let Some(image) = reference(node, process)
    {
        let witness =
            if node.built.is_some() { ReleaseEvidenceKind::Dockerfile } else { ReleaseEvidenceKind::Tag };
        let named = NamedReleases { versions: node.versions, early: node.image.early };
        return Some(of_image(witness, image, named));
    }
    let built = node.built.iter().flat_map(|b| &b.releases);
    let words = process
        .iter()
        .filter(|process| process.has_command())
        .flat_map(|process| process.actions().operands());
    let targets = process.iter().flat_map(|s| &s.mounts).map(|m| &m.target);
    let programs = node.starts.iter().map(|start| &start.program);
    built
        .map(|text| (ReleaseEvidenceKind::Dockerfile, text))
        .chain(words.chain(targets).chain(programs).map(|text| (ReleaseEvidenceKind::Path, text)))
        .find_map(|(witness, text)| scripts::in_text(witness, text.slice()).next())
        .or_else(|| node.files.iter().find_map(|file| of_path(reader.sources.name(*file), *file)))
}

/// The release that a pasted text names.
fn of_text(reader: &Reader<'_>, node: &Node) -> Option<ReleaseEvidence> {
    reader.options.caveats.files.get(reader.sources.name(node.anchor.file))?.release.clone()
}

/// The release that the scripts near a node name.
fn of_scripts(node: &Node, scripts: &ScriptReleases) -> Option<ReleaseEvidence> {
    scripts.near(&node.folder).filter(|found| !scripts::comes_after_migration(node, found))
}

/// The release in the Dockerfile that copies a node's start script. The settings are then mounted.
fn of_dockerfile(reader: &Reader<'_>, node: &Node) -> Option<ReleaseEvidence> {
    let script = reader.sources.name(node.starts.first()?.span.file);
    let mut folders = path::folders_above(script).take(2);
    let file = folders.find_map(|folder| {
        reader.sources.find(&by_name::find_in(reader.files, folder, &by_name::DOCKERFILES)?)
    })?;
    if !reader.says(file, &[path::file_name(script)]) {
        return None;
    }
    scripts::in_text(ReleaseEvidenceKind::Dockerfile, reader.code(file).slice()).next()
}

/// The image that a container runs or that its own image is based on.
fn reference<'t>(node: &'t Node, process: Option<&'t Process>) -> Option<&'t Text> {
    node.built.as_ref().map(|b| &b.base).or_else(|| process?.image.as_ref())
}

fn is_kraft(node: &Node) -> bool {
    node.roles().is_some_and(|roles| roles.broker || roles.controller)
}

/// `kafka_2.13-4.1.0/config/server.properties`.
fn of_path(name: &str, file: FileId) -> Option<ReleaseEvidence> {
    let ReleaseMention { range, named } = mention::releases(name).pop()?;
    let words = name.get(range).unwrap_or("").to_owned();
    Some(ReleaseEvidence {
        witness: ReleaseEvidenceKind::Path,
        words,
        span: Some(Span { file, start: 0, end: 0 }),
        named,
    })
}

/// Adds evidence from the commands that format a cluster's nodes, and from its other nodes: all nodes run the
/// same release, or two releases during an upgrade.
pub(crate) fn share(nodes: &mut Table<NodeRef, Node>, clusters: &Clusters) {
    for cluster in clusters {
        let mut of_cluster = HashMap::default();
        for n in &cluster.nodes {
            let Some(node) = nodes.get_mut(*n).filter(|n| !n.is_release_told()) else { continue };
            // Only KRaft mode needs formatting, so the old key is a leftover.
            if node.is_early() && !(node.formats.is_empty() && cluster.formats.is_empty()) {
                (node.versions, node.evidence) = (VersionSet::all(), Vec::new());
            }

            let versions = node.versions;
            let shared = of_cluster.entry(versions).or_insert_with(|| of_formats(&cluster.formats, versions));
            for evidence in of_formats(&node.formats, versions).into_iter().chain(shared.iter().cloned()) {
                let left = node.versions.and(evidence.named.versions);
                if !left.is_empty() && left != node.versions {
                    node.conclude(ReleaseEvidence { named: NamedReleases::of(left), ..evidence });
                }
            }
        }
        let told: Vec<&Node> =
            cluster.nodes.iter().filter_map(|n| nodes.get(*n)).filter(|n| n.is_release_told()).collect();
        let all = |nodes: &[&Node]| nodes.iter().fold(VersionSet::NONE, |all, n| all.or(n.versions));
        let common = if told.is_empty() {
            let members = cluster.nodes.iter().filter_map(|n| nodes.get(*n));
            let narrowest = members.min_by_key(|n| n.versions.iter().count());
            narrowest.map(|n| (n.versions, n))
        } else {
            told.first().map(|first| (all(&told), *first))
        };
        let Some((versions, from)) = common else { continue };
        let evidence = ReleaseEvidence {
            witness: ReleaseEvidenceKind::Cluster,
            words: from.name.clone(),
            span: from.evidence.last().and_then(|e| e.span),
            named: NamedReleases { versions, early: from.is_early() },
        };
        for n in &cluster.nodes {
            let Some(node) = nodes.get_mut(*n).filter(|n| !n.is_release_told()) else { continue };
            let left = node.versions.and(versions);
            if left.is_empty() || left == node.versions {
                continue;
            }
            node.conclude(ReleaseEvidence {
                named: NamedReleases { versions: left, ..evidence.named },
                ..evidence.clone()
            });
        }
    }
}

/// What the commands say about these releases. Of those that say the same, the first is enough.
fn of_formats(formats: &[script::FormatCall], versions: VersionSet) -> Vec<ReleaseEvidence> {
    let mut seen = HashSet::default();
    let all = formats.iter().filter_map(|format| settings::of_format(format, versions));
    all.filter(|evidence| seen.insert(evidence.named.versions)).collect()
}

fn of_image(witness: ReleaseEvidenceKind, image: &Text, named: NamedReleases) -> ReleaseEvidence {
    ReleaseEvidence { witness, words: image.as_str().to_owned(), span: Some(image.span()), named }
}
