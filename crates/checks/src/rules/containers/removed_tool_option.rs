//! KL622: options that Kafka's command-line tools no longer have, or never had, and tools whose class has moved.
//!
//! Source: the upgrade notes of 3.0 (`--zookeeper`) and 4.0 (KIP-499: `--broker-list`; `--whitelist`); the classes in each release.

use crate::base::lookups::health_command::TOOLS;
use crate::base::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::kafka::version::VersionNumbers;
use kraftlint_knowledge::spelling::is_near;

/// The tools, the option, the first release without it, and what to write instead.
type Row = (&'static [&'static str], &'static str, VersionNumbers, &'static str);

const REMOVED: [Row; 3] = [
    (
        &["kafka-topics", "kafka-reassign-partitions", "kafka-consumer-groups", "kafka-console-consumer"],
        "--zookeeper",
        (3, 0, 0),
        "--bootstrap-server with the address of a broker",
    ),
    (
        &[
            "kafka-console-producer",
            "kafka-get-offsets",
            "kafka-verifiable-producer",
            "kafka-verifiable-consumer",
        ],
        "--broker-list",
        (4, 0, 0),
        "--bootstrap-server",
    ),
    (&["kafka-console-consumer"], "--whitelist", (4, 0, 0), "--include"),
];

/// Classes that people name for `kafka-run-class`, the first release without each, and its name below `org.apache.kafka.tools`.
const MOVED: [(&str, VersionNumbers, &str); 5] = [
    ("kafka.tools.GetOffsetShell", (3, 7, 0), "GetOffsetShell"),
    ("kafka.admin.TopicCommand", (3, 7, 0), "TopicCommand"),
    ("kafka.admin.ConsumerGroupCommand", (3, 8, 0), "consumer.group.ConsumerGroupCommand"),
    ("kafka.tools.ConsoleConsumer", (3, 8, 0), "consumer.ConsoleConsumer"),
    ("kafka.tools.JmxTool", (4, 0, 0), "JmxTool"),
];

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (index, process) in cx.deployment.processes.iter().enumerate() {
        let mut scripts = [process.actions()]
            .into_iter()
            .chain(process.health_script())
            .filter(|script| runs_tool(script))
            .peekable();
        let at = ProcessRef { deployment: cx.at, process: index };
        let Some(image) = cx.model.stock_image_at(at) else { continue };
        if scripts.peek().is_none() {
            continue;
        }

        let image = image::recognise(image, &cx.settings_of_process(process).images);
        let facts = image.facts;
        if !facts.is_kafka() || image.is_before_3_0 || image.versions.is_empty() {
            continue;
        }
        let found = scripts.find_map(|script| judge(script, image.versions));
        out.extend(found.map(|finding| finding.related(process.name.span(), "in this container")));
    }
}

/// The tools of a script are those of the release that it names, or else of the nodes beside it.
pub(crate) fn in_scripts(cx: &WholeRun<'_>, out: &mut Sink) {
    // All scripts of a folder have the same nodes beside them.
    let mut by_folder: HashMap<&str, VersionSet> = HashMap::default();
    for script in
        cx.model.scripts.iter().filter(|script| by_name::has_shell_script_name(cx.sources.name(script.file)))
    {
        if !runs_tool(&script.actions) {
            continue;
        }
        let folder = path::parent(cx.sources.name(script.file));
        let named = &script.releases;
        let versions = match named.is_empty() {
            true => *by_folder.entry(folder).or_insert_with(|| releases_near(cx, script.file)),
            false if named.iter().any(|(_, named)| named.is_before_catalog) => continue,
            false => named.iter().fold(VersionSet::NONE, |all, (_, named)| all.or(named.versions)),
        };
        if !versions.is_empty() {
            out.extend(judge(&script.actions, versions));
        }
    }
}

/// Those of the nodes beside a file; none unless all of them are in KRaft mode and have a known release.
fn releases_near(cx: &WholeRun<'_>, file: FileId) -> VersionSet {
    let nodes = cx.nodes_near(file);
    if nodes.clone().any(|node| !node.is_kraft() || node.is_before_3_0()) {
        return VersionSet::NONE;
    }
    nodes.fold(VersionSet::NONE, |all, node| all.or(node.versions))
}

fn runs_tool(script: &Script) -> bool {
    script.commands.iter().any(|command| command.program().starts_with("kafka-"))
}

fn judge(script: &Script, versions: VersionSet) -> Option<Finding> {
    script.commands.iter().filter(|c| !c.only_starts_commands).find_map(|command| {
        let (first, rest) = command.words.split_first()?;
        let name = path::file_name(first.text.as_str());
        let tool = by_name::without_sh_extension(name);
        if tool == "kafka-run-class" {
            return rest.iter().find_map(|word| moved(&word.text, versions));
        }

        let is_known = TOOLS.contains(&tool) || matches!(tool, "kafka-acls" | "kafka-console-consumer");
        if is_known && let Some(found) = rest.iter().find_map(|word| misspelt(tool, &word.text)) {
            return Some(found);
        }
        REMOVED.iter().find_map(|(tools, option, since, instead)| {
            let word = rest.iter().map(|w| &w.text).find(|w| is_option(w, option))?;
            let is_gone = tools.contains(&tool) && versions.is_subset_of(VersionSet::since(*since));
            is_gone.then(|| finding(tool, word.slice(), option, *since, instead))
        })
    })
}

fn moved(word: &Text, versions: VersionSet) -> Option<Finding> {
    let (class, since, name) = MOVED.iter().find(|(class, ..)| *class == word.as_str())?;
    versions.is_subset_of(VersionSet::since(*since)).then(|| {
        Finding::at(Code::KL622, word.slice(), format!("Kafka no longer has the class {class}"))
            .label(format!("moved in Kafka {}.{}", since.0, since.1))
            .help(format!(
                "Java exits with \"Could not find or load main class\". Use org.apache.kafka.tools.{name}."
            ))
            .replacing(word.slice(), format!("org.apache.kafka.tools.{name}"))
    })
}

/// The option that a word nearly is. The tools take any beginning of a name for the whole.
fn meant(word: &str) -> Option<&'static str> {
    const COMMON: [&str; 6] = [
        "--bootstrap-server",
        "--command-config",
        "--from-beginning",
        "--if-not-exists",
        "--partitions",
        "--replication-factor",
    ];
    word.strip_prefix("--")?;
    let name = word
        .split('=')
        .next()
        .filter(|name| name.bytes().all(|b| b.is_ascii_alphabetic() || b"-_.".contains(&b)))?;
    COMMON.into_iter().find(|right| !right.starts_with(name) && is_near(name, right))
}

fn misspelt(tool: &str, word: &Text) -> Option<Finding> {
    let (right, name) = (meant(word.as_str())?, word.as_str().split('=').next()?);
    let right =
        if (tool, right) == ("kafka-console-consumer", "--partitions") { "--partition" } else { right };
    let message = format!("{tool} has no option {name}");
    let finding = Finding::at(Code::KL622, word.slice().range(0..name.len()), message)
        .label("unknown option")
        .help(format!("The tool exits without doing anything. Use {right}."))
        .replacing(word.slice().range(0..name.len()), right);
    Some(finding)
}

fn is_option(word: &Text, option: &str) -> bool {
    word.as_str().strip_prefix(option).is_some_and(|rest| rest.is_empty() || rest.starts_with('='))
}

fn finding(
    tool: &str,
    word: Slice<'_>,
    option: &str,
    (major, minor, _): VersionNumbers,
    instead: &str,
) -> Finding {
    // There is no fix if the value must change too: the address of ZooKeeper is not that of a broker.
    let fix = if instead.contains(' ') { None } else { Fix::replace(word.range(0..option.len()), instead) };

    Finding::at(Code::KL622, word, format!("{tool} has no option {option}"))
        .label(format!("removed in Kafka {major}.{minor}"))
        .help(format!(
            "The tool exits with \"{} is not a recognized option\". Use {instead}.",
            option.trim_start_matches('-')
        ))
        .fix_if(fix)
}
