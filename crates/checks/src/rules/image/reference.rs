//! KL606, KL607, KL613: the image that a node or a program beside it names.

use crate::base::prelude::*;
use crate::base::wording::bitnami::legacy_image;
use kraftlint_knowledge::image;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    // Each image of a project gets one finding per rule.
    let mut told: HashMap<(Code, &str), usize> = HashMap::default();
    out.extend(pulled(cx).filter_map(|(_, image)| withdrawn(image)));
    for node in cx.model.nodes_of(cx.at) {
        if let Some(built) = &node.built_image {
            let base = ImageReference::parse(built.base.as_str());
            let family = image::recognise(&built.base, &cx.settings_of(node).images).family();
            if let Some(finding) = unavailable(cx, Some(node), family, &built.base, &base) {
                out.push(cx.about(node, finding));
                continue;
            }
        }

        let Some(text) = cx.model.stock_image(node) else { continue };
        let reference = ImageReference::parse(text.as_str());
        if !node.image.facts.is_kafka() {
            continue;
        }

        // An image that cannot be pulled needs another name anyway, so its missing version does not matter.
        let pulled = unavailable(cx, Some(node), node.image.family(), text, &reference)
            .or_else(|| unpinned(text, &reference));
        // Only the image's own script writes the wrong id, and only a volume carries it to another release.
        let is_kept = || cx.process_of(node).is_some_and(|process| node.may_keep_data(process));
        let broken = match broken(text, &reference) {
            Some(finding) if node.entrypoint.is_some() && (is_kept() || is_among_others(cx, node)) => {
                Some(finding)
            }
            _ => None,
        };

        for finding in [pulled, broken] {
            let Some(mut finding) = finding else { continue };
            cx.blame(node, &mut finding);
            let place = (finding.code, text.as_str());
            match told.get(&place).and_then(|i| out.get_mut(*i)) {
                Some(known) => {
                    let edits = finding.fixes.into_iter().flat_map(|fix| fix.edits);
                    for (fix, edit) in known.fixes.iter_mut().zip(edits) {
                        if !fix.edits.contains(&edit) {
                            fix.edits.push(edit);
                        }
                    }
                    *known = known.clone().related(text.span(), "also used here").node(node);
                }
                None => {
                    told.insert(place, out.len());
                    out.push(with_other_containers(cx, finding));
                }
            }
        }
    }
    if !told.keys().any(|(code, _)| *code == Code::KL606) {
        out.extend(beside_nodes(cx));
    }
}

/// The images that are not built here, each with its process. An init container counts for the one that it prepares.
fn pulled<'m>(cx: &OneDeployment<'m>) -> impl Iterator<Item = (&'m Process, &'m Text)> + use<'m> {
    let mut seen = HashSet::default();
    let all = cx.deployment.processes.iter().flat_map(|main| {
        let own = main.init_containers.iter().chain([main]).filter(|process| process.build.is_none());
        own.filter_map(move |process| Some((main, process.image.as_ref()?)))
    });
    all.filter(move |(_, image)| seen.insert(image.span()))
}

/// The same without the images of nodes.
fn pulled_by_others<'m>(cx: &OneDeployment<'m>) -> impl Iterator<Item = (&'m Process, &'m Text)> + use<'m> {
    let of_nodes =
        HashSet::from_iter(cx.model.nodes_of(cx.at).filter_map(|node| Some(cx.image_of(node)?.span())));
    pulled(cx).filter(move |(_, image)| !of_nodes.contains(&image.span()))
}

/// Kafka's images in init containers, sidecars and jobs.
fn beside_nodes(cx: &OneDeployment<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for (process, image) in pulled_by_others(cx).filter(|(process, _)| !process.workload().is_template) {
        let (family, reference) = (image::identify(image, &[]).family, ImageReference::parse(image.as_str()));
        let Some(mut finding) = unavailable(cx, None, family, image, &reference) else { continue };

        let is_in_same_pod = |node: &&Node| {
            cx.process_of(node).is_some_and(|own| std::ptr::eq(own.workload(), process.workload()))
        };
        cx.model.nodes_of(cx.at).filter(is_in_same_pod).for_each(|node| cx.blame(node, &mut finding));
        found.push(finding.key(process.name.as_str()));
    }
    found
}

/// A pod only starts if the images of all of its containers can be pulled, and so does a Compose project.
fn with_other_containers(cx: &OneDeployment<'_>, mut finding: Finding) -> Finding {
    let Some(mut fix) = finding.fixes.pop() else { return finding };
    for (_, image) in pulled_by_others(cx) {
        // Without data, it can take the last release that there is.
        if let Some(other) = rename_to_legacy(image, Some(LAST_OF_BITNAMI)) {
            fix.edits.extend(other.edits);
            finding = finding.related(image.span(), "also used here");
        }
    }
    finding.fix_if(Fix::of(fix.message, fix.edits))
}

/// Keeps the registry and the tag. If `bitnamilegacy` lacks that, it takes the `other_tag`.
fn rename_to_legacy(text: &Text, other_tag: Option<&str>) -> Option<Fix> {
    let reference = ImageReference::parse(text.known_str()?);
    if reference.has_digest || !reference.is_from_docker_hub() || reference.namespace != "bitnami" {
        return None;
    }
    let (registry, numbers) =
        (reference.repository.strip_suffix("bitnami/kafka")?, reference.version_numbers());
    let tag =
        reference.tag.filter(|_| !numbers.is_empty() && !is_newer_than_legacy(&numbers)).or(other_tag)?;
    Fix::replace(text.slice(), format!("{registry}bitnamilegacy/kafka:{tag}"))
}

fn is_newer_than_legacy(numbers: &[u32]) -> bool {
    numbers.get(..2).is_some_and(|minor| minor > &[4, 0][..])
}

/// Does another node of the cluster run another release, which has the right cluster id?
fn is_among_others(cx: &OneDeployment<'_>, node: &Node) -> bool {
    let own = cx.cluster_of(node);
    let mut others = cx.model.nodes.iter().filter(|n| own.is_some() && cx.cluster_of(n) == own);
    others.any(|n| n.image.is_version_from_tag && !n.versions.intersects(node.versions))
}

fn unpinned(text: &Text, reference: &ImageReference<'_>) -> Option<Finding> {
    if reference.has_digest || text.as_str().has_hole() {
        return None;
    }
    let what = match reference.tag {
        None => format!("{text} has no tag, so the latest version is used"),
        Some("latest") => format!("{text} can change to a different version with every pull"),
        _ => return None,
    };
    let finding = Finding::at(Code::KL607, text.slice(), what).label("version is not pinned").help(
        "Pin the tag to the version that you run now. Otherwise, nodes that pull at different times can \
         run different releases, and a new major release can drop settings.",
    );
    Some(finding)
}

/// The last release in `bitnamilegacy/kafka`.
const LAST_OF_BITNAMI: &str = "4.0.0";

/// The last one there that has a ZooKeeper mode.
const LAST_WITH_ZOOKEEPER: &str = "3.9.0";

const MOVE_NODE: &str = "rename KAFKA_CFG_* to KAFKA_*, and point KAFKA_LOG_DIRS at a volume. If the node has data, read \
     `kraftlint explain KL606` before moving to apache/kafka: you could lose data.";

fn unavailable(
    cx: &Context<'_>,
    node: Option<&Node>,
    family: Family,
    text: &Text,
    reference: &ImageReference<'_>,
) -> Option<Finding> {
    let tag = reference.tag.filter(|t| !t.is_empty() && !t.has_hole());
    if !reference.is_from_docker_hub() || reference.has_digest || text.as_str().starts_with(HOLE) {
        return None;
    }

    let numbers = reference.version_numbers();
    let before = |first: [u32; 2]| numbers.len() >= 2 && numbers.get(..2).is_some_and(|n| n < &first[..]);
    let (mut fix, mut for_chart) = (None, None);
    let (message, help) = match (family, reference.namespace, reference.name) {
        (Family::Apache, "apache", "kafka") if before([3, 7]) => (
            format!("{text} does not exist: the first apache/kafka image is 3.7.0"),
            "Use 3.7.1 or later. For an older Kafka version, use confluentinc/cp-kafka (7.6 contains \
             Kafka 3.6) or bitnamilegacy/kafka."
                .to_owned(),
        ),
        (Family::ApacheNative, "apache", "kafka-native") if before([3, 8]) => (
            format!("{text} does not exist: the first apache/kafka-native image is 3.8.0"),
            "Use 3.8.0 or later, or switch to apache/kafka.".to_owned(),
        ),
        (_, "apache", "kafka" | "kafka-native") | (_, "confluentinc", "cp-kafka" | "cp-server")
            if numbers.len() == 2
                && tag.is_some_and(|tag| tag.bytes().all(|b| b.is_ascii_digit() || b == b'.')) =>
        {
            (
                format!("{text} does not exist: this image's tags need a full three-part version"),
                format!(
                    "Use a full version, such as {text}.0. With the current tag, the pull fails with \
                     `manifest unknown`."
                ),
            )
        }
        (Family::Bitnami, "bitnami", "kafka")
            if !numbers.is_empty() || matches!(reference.tag, None | Some("latest")) =>
        {
            let is_newer = is_newer_than_legacy(&numbers);
            let last = tag.filter(|t| *t != "latest" && !is_newer).unwrap_or(
                match node.and_then(|node| node.settings.get("zookeeper.connect")) {
                    Some(_) => LAST_WITH_ZOOKEEPER,
                    None => LAST_OF_BITNAMI,
                },
            );
            for_chart = node.and_then(|node| legacy_image(cx, node, (tag != Some(last)).then_some(last)));
            // A different release may not be able to read the node's data.
            fix = rename_to_legacy(text, node.is_none().then_some(last));
            let registry = reference.repository.strip_suffix("bitnami/kafka").unwrap_or_default();
            let how = if node.is_some() { MOVE_NODE } else { "the Kafka tools are in /opt/kafka/bin there." };
            (
                format!("{text} can no longer be pulled: Bitnami removed its free Kafka images in 2025"),
                format!(
                    "As a quick fix, use {registry}bitnamilegacy/kafka:{last}, which no longer gets updates. \
                 For a maintained image, move to apache/kafka: {how}"
                ),
            )
        }
        _ => return None,
    };

    let help = for_chart.unwrap_or(help.into());
    Some(
        Finding::at(Code::KL606, text.slice(), message)
            .label("the image cannot be pulled")
            .help(help)
            .fix_if(fix),
    )
}

/// Bitnami's images of programs beside Kafka.
fn withdrawn(text: &Text) -> Option<Finding> {
    let reference = ImageReference::parse(text.known_str().filter(|image| image.contains("bitnami/"))?);
    let instead = match reference.name {
        "kafka-exporter" => "bitnami/kafka-exporter-archived",
        "schema-registry" => "bitnamilegacy/schema-registry",
        _ => return None,
    };
    let message = format!("{text} can no longer be pulled: Bitnami removed it in 2025");
    let finding = Finding::at(Code::KL606, text.slice(), message)
        .label("the image cannot be pulled")
        .help(format!("Use {instead} instead. It has the old images, but no longer gets updates."));
    (reference.is_from_docker_hub() && !reference.has_digest).then_some(finding)
}

fn broken(text: &Text, reference: &ImageReference<'_>) -> Option<Finding> {
    // 3.7.0 without and with a suffix; 3.7.1 has the fix.
    let hit = reference.namespace == "apache"
        && reference.name == "kafka"
        && reference.version_numbers() == [3, 7, 0];
    hit.then(|| {
        let message = "apache/kafka:3.7.0 formats its storage with a wrong cluster id (KAFKA-16473)";
        Finding::at(Code::KL613, text.slice(), message).label("this release has the bug").help(
            "Use 3.7.1 or later. 3.7.0 stores the cluster id as `Some(ID)` instead of `ID`, so later \
             releases reject its data with \"Invalid cluster.id\". If the storage is already formatted, \
             also set CLUSTER_ID to the exact cluster.id from meta.properties, including the `Some(` and \
             `)` around it.",
        )
    })
}
