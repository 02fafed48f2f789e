//! Texts that go step by step, and say more than their settings. Near-misses follow each kind.

use libtest_mimic::Trial;

use super::by_hand::{NAMES, SERVICE, VOTERS, case, fenced, server, three_nodes};
use super::pipe;
use crate::harness::support::{Complaints, trial};

const ID: &str = "Zk3vR8nQTe2yLw5uHb7JcA";
const OTHER_ID: &str = "q1Sh9_ISia6zwGINzRvyQA";
const ONE_COPY: &str = "offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\n\
    transaction.state.log.min.isr=1\n";

/// Nine lines for a cluster of one node.
fn single() -> String {
    server(1, 1).replace(",2@k2:9093,3@k3:9093", "") + ONE_COPY
}

/// Eleven lines for the same.
fn compose() -> String {
    format!("services:\n{}", SERVICE.replace("NAME: CONTROLLER", "NAME: PLAINTEXT"))
}

fn format_with(id: &str) -> String {
    format!("kafka-storage.sh format -t {id} -c server.properties\n")
}

pub(super) fn trials() -> Vec<Trial> {
    let kinds = [
        growth,
        changes,
        services,
        recaps,
        sentences,
        placeholders,
        formats,
        root,
        samples,
        releases,
        setups,
        diffs,
        sample_edits,
    ];
    let guess = trial("pastes::a guess has no fix and no certain verdict", guesses);
    kinds
        .into_iter()
        .flat_map(|cases| cases())
        .chain([guess, trial("pastes::no fix edits a sentence", fixes_beside_prose)])
        .collect()
}

fn growth() -> Vec<Trial> {
    let [one, two, three] = [1, 2, 3].map(|id| format!("node.id={id}\n{VOTERS}"));
    let (first, bare) = (single(), single().replace(ONE_COPY, ""));
    let local = first.replace("k1", "localhost");
    let (second, third) = (server(2, 2), server(3, 3));
    let formatted = fenced(&[&first, &format_with(ID), &one, &two, &three, &format_with(OTHER_ID)]);
    vec![
        case("one node, then three", fenced(&[&first, &one, &two, &three]), 3, "", "3-11 (an earlier step)"),
        case("localhost, then two of three", fenced(&[&local, &one, &two]), 2, "", "an earlier step"),
        case("three nodes, then one", fenced(&[&one, &two, &three, &first]), 3, "", "another version"),
        case("each step is formatted", formatted, 3, "", "lines 3-11, 15 (an earlier step)"),
        case("new voters for the first node", fenced(&[&bare, VOTERS, &second, &third]), 3, "", ""),
        case("no new voters for it", fenced(&[&bare, &two, &three]), 3, "warning KL116 5:26", "same time"),
        case(
            "whole files are one state",
            fenced(&[&bare, &second, &third, VOTERS]),
            3,
            "error KL116 5:26",
            "",
        ),
    ]
}

fn changes() -> Vec<Trial> {
    let wrong = single() + "inter.broker.listener.name=CONTROLLER\n";
    let right = "inter.broker.listener.name=PLAINTEXT\n";
    vec![
        case("keys are added", fenced(&[&single().replace(ONE_COPY, ""), ONE_COPY]), 1, "", ""),
        case("a key is changed", fenced(&[&wrong, &format!("node.id=1\n{right}")]), 1, "", ""),
        case("a key may be changed", fenced(&[&wrong, right]), 1, "warning KL216 12:28", "line 16"),
        case("another key is changed", fenced(&[&wrong, "log.dirs=/big\n"]), 1, "error KL216 12:28", ""),
    ]
}

fn services() -> Vec<Trial> {
    let broker = "more:\n  image: apache/kafka:4.0.0\n  environment:\n    KAFKA_NODE_ID: 2\n    \
        KAFKA_PROCESS_ROLES: broker\n    KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq:9093\n    \
        KAFKA_LISTENERS: PLAINTEXT://more:9092\n    KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n    \
        KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n";
    let indented = String::from_iter(broker.lines().map(|line| format!("  {line}\n")));
    let (file, headed) = (compose(), format!("services:\n{indented}"));
    let wide = file.replace("  ", "    ") + "volumes:\n    data:\n";
    let (twin, wrong) = (broker.replace("ID: 2", "ID: 1"), format!("services:\n{SERVICE}"));
    let apart = fenced(&[&file, broker]).replace("@mq", "@10.0.0.1");
    vec![
        case("a service is added", fenced(&[&file, &indented]), 2, "", ""),
        case("it goes above the volumes", fenced(&[&wide, broker]), 2, "", ""),
        case("it has its own header", fenced(&[&file, &headed]), 2, "", ""),
        case("the file is shown with it", fenced(&[&file, &(compose() + &indented)]), 2, "", "earlier step"),
        case("it has the same id", fenced(&[&file, &twin]), 2, "warning KL115 22:37", "belong to the"),
        case("the file keeps its error", fenced(&[&wrong, broker]), 2, "error KL216 13:41", ""),
        case("it is on another host", apart, 2, "error KL240 4:3", ""),
    ]
}

fn recaps() -> Vec<Trial> {
    let recap = fenced(&[&format!("{VOTERS}process.roles=broker,controller\n")]);
    let two = fenced(&[&server(1, 1), &server(2, 2)]);
    let variables = "KAFKA_PROCESS_ROLES: broker,controller\nKAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq:9093\n";
    vec![
        case("a recap", three_nodes(3) + &recap, 3, "", "lines 30-31 (a recap)"),
        case("a preview", recap.clone() + &three_nodes(3), 3, "", "a recap"),
        case("a recap with an id", two.clone() + &fenced(&["node.id=2\n"]), 2, "", "a recap"),
        case("a recap of variables", fenced(&[&compose(), variables]), 1, "", "a recap"),
        case("a recap hides no error", three_nodes(2) + &recap, 3, "error KL101 21:9", ""),
        case("the same id on a new host", two + "On k3:\n```\nnode.id=2\n```\n", 3, "warning KL101 21:9", ""),
    ]
}

fn sentences() -> Vec<Trial> {
    let after = |lines: &str| format!("My file:\n\n{}\n{lines}\n", single());
    let inside = fenced(&[&single().replace("id=1", "id=1 for the first one")]);
    vec![
        case("keys are explained", after("node.id: Its number\nlisteners: where it listens"), 1, "", "3-11"),
        case("in Chinese", after("node.id: 节点编号\n\nlog.dirs=/data 表示数据目录"), 1, "", "3-11"),
        case("in one word", after("listeners: Addresses"), 1, "", "3-11"),
        case("a value is explained", after("node.id=1 gives it a number."), 1, "", "3-11"),
        case("a variable is explained", compose() + "\nKAFKA_NODE_ID: Its own number.\n", 1, "", "1-11"),
        case("a value after a colon", after("log.dirs: /big"), 1, "warning KL005 13:1", ""),
        case("words inside a file", inside, 1, "error KL102 3:9", ""),
    ]
}

fn placeholders() -> Vec<Trial> {
    let mut cases = Vec::new();
    for host in ["{公网地址}", "<公网地址>", "本机IP", "${1号地址}", "{public ip}", "{{host}}", "[your-ip]"]
    {
        for (kind, file, own) in [("properties", single(), "//k1"), ("Compose", compose(), "//mq")] {
            let text = fenced(&[&file.replace(own, &format!("//{host}"))]);
            cases.push(case(&format!("the host {host} in {kind}"), text, 1, "", ""));
        }
    }

    let beside_id = |id| three_nodes(3) + &fenced(&[&[ID, ID, id].map(format_with).concat()]);
    for id in ["THE_SAME_ID", "your-cluster-id", "uuid", "{id}", "[id]", "'<id>'", "xxxxxx", "集群ID"] {
        cases.push(case(&format!("the id {id}"), beside_id(id), 3, "", ""));
    }
    let foreign = fenced(&[&single().replace("/data", "/数据")]);
    cases.push(case("a real second id", beside_id(OTHER_ID), 3, "error KL130 32:28", ""));
    cases.push(case("a real foreign word", foreign, 1, "warning KL013 8:10", ""));
    cases
}

fn formats() -> Vec<Trial> {
    let after = |command: &str| three_nodes(3) + &fenced(&[&format_with(ID), command]);
    let typed = fenced(&[&single(), "$ kafka-storage.sh format\n"]);
    vec![
        case("a command is named", after("$ kafka-storage format\n"), 3, "", "line 34 (only a part of a"),
        case("an option is named", after("kafka-storage.sh format --ignore-formatted\n"), 3, "", ""),
        case("a command is shortened", after(&format!("kafka-storage.sh format -t {ID} ...\n")), 3, "", ""),
        case(
            "an option is missing",
            after(&format!("kafka-storage format -t {ID}\n")),
            3,
            "error KL126 34:1",
            "",
        ),
        case("the only command", typed, 1, "error KL126 15:3, warning KL131 15:3", ""),
        case("two ids for three nodes", after(&format_with(OTHER_ID)), 3, "warning KL130 30:28", "replaces"),
    ]
}

fn root() -> Vec<Trial> {
    let (right, wrong) = (format_with(ID), format_with(OTHER_ID));
    let on_hosts = |step: fn(String, &str) -> String| {
        let steps = (1..).zip([&right, &right, &wrong]);
        String::from_iter(steps.map(|(id, command)| format!("On k{id}:\n{}", step(server(id, id), command))))
    };
    let apart = on_hosts(|file, command| format!("```\n{file}```\n```\n# cd /opt\n# {command}```\n"));
    let session = on_hosts(|file, command| format!("# cat server.properties\n{file}# {command}"));
    let comments = on_hosts(|file, command| format!("```\n# {command}{file}```\n"));
    vec![
        case("the prompt of root", apart, 3, "error KL130 38:30", ""),
        case(
            "root without fences",
            on_hosts(|file, command| format!("{file}Then run:\n# {command}\n")),
            3,
            "error KL130 29:30",
            "",
        ),
        case("a session of root", session, 3, "error KL130 27:30", ""),
        case("a comment in a file", comments, 3, "", ""),
        case(
            "a comment among commands",
            three_nodes(3) + &fenced(&[&format!("# {wrong}{right}")]),
            3,
            "",
            "",
        ),
    ]
}

fn samples() -> Vec<Trial> {
    let bare = single().replace(ONE_COPY, "");
    let after = |command: &str| fenced(&[&format!("{command}\n"), &bare]);
    let wrong = format!("$ vi server.properties\n{bare}inter.broker.listener.name=CONTROLLER\n");
    vec![
        case("a sample is edited", after("sudo vim /opt/kafka/config/server.properties"), 1, "", "part of"),
        case("a new file is edited", after("vim config/mine.properties"), 1, "warning KL310 8:1", ""),
        case("a wrong line for a sample", wrong, 1, "error KL216 8:28", ""),
    ]
}

fn sample_edits() -> Vec<Trial> {
    let edit = |lines: &str| format!("Edit config/kraft/server.properties:\n```\n{lines}```\n");
    let wrong = "node.id=1\ncontroller.quorum.voters=1@localhost:9092\n";
    let on_hosts = |ids: [&str; 3]| {
        String::from_iter(
            (1..).zip(ids).map(|(host, id)| format!("## k{host}\n{}", edit(&format!("{VOTERS}{id}")))),
        )
    };
    vec![
        case("the sample has the listeners", edit(wrong), 1, "warning KL117 4:26", "sample file"),
        case("the voter fits the sample", edit(&wrong.replace("9092", "9093")), 1, "", "sample file"),
        case("dots may hide other listeners", edit(&format!("{wrong}...\n")), 1, "", "part of"),
        case("no sample is named", fenced(&[wrong]), 1, "", "part of"),
        case("the first node keeps its id", on_hosts(["", "node.id=2\n", "node.id=3\n"]), 3, "", ""),
        case(
            "two written ids clash",
            on_hosts(["node.id=1\n", "node.id=2\n", "node.id=2\n"]),
            3,
            "error KL101 17:9",
            "",
        ),
        case(
            "an id clashes with the sample's",
            on_hosts(["", "node.id=2\n", "node.id=1\n"]),
            3,
            "warning KL101 16:9",
            "sample file",
        ),
        case("an example has no id", three_nodes(3) + &edit(VOTERS), 3, "", "a recap"),
    ]
}

/// Each has three lines above it, and one below.
fn headed(files: &[&str]) -> String {
    files.iter().flat_map(|file| ["## Größe\n\n```\n", file, "```\n"]).collect()
}

fn setups() -> Vec<Trial> {
    let (wrong, other) = (format!("services:\n{SERVICE}"), compose() + "    restart: always\n");
    let file = single() + "inter.broker.listener.name=CONTROLLER\n";
    let [one, two, three] = [1, 2, 3].map(|id| server(id, id));
    let local = file.replace("k1", "localhost");
    let [old, new] = ["3.9.1", "4.0.0"]
        .map(|tag| format!("docker run -d -p 9092:9092 --name v{tag} apache/kafka:{tag}\n"));
    let formatted =
        headed(&[&single(), &format_with(ID), &single().replace("9093", "9193"), &format_with(OTHER_ID)]);
    vec![
        case("two recipes", headed(&[&wrong, &other]), 2, "error KL216 14:41", ""),
        case("two versions without headings", fenced(&[&wrong, &other]), 1, "", "another version"),
        case("one line is corrected", headed(&[&wrong, &compose()]), 1, "", "another version"),
        case("a recipe of each kind", headed(&[&file, &compose()]), 2, "error KL216 13:28", ""),
        case("a laptop, or three hosts", headed(&[&local, &one, &two, &three]), 4, "error KL216 13:28", ""),
        case("the first host gets peers", headed(&[&file, &one, &two, &three]), 3, "", "an earlier step"),
        case("a heading for each node", headed(&[&one, &two, &server(2, 3)]), 3, "error KL101 24:9", ""),
        case("each recipe is formatted", formatted, 2, "", ""),
        case("either container", headed(&[&old, &new]), 2, "", ""),
        case("both containers", headed(&[&(old + &new)]), 2, "error KL242 5:18", ""),
    ]
}

fn diffs() -> Vec<Trial> {
    let change = " services:\n   mq:\n-    image: apache/kafka:4.0.0\n+    image: apache/kafka:4.1.0\n     environment:\n       KAFKA_NODE_ID: 1\n";
    let after = |block: String| fenced(&[&compose()]) + &block;
    vec![
        case("a diff", after(format!("```diff\n{change}```\n")), 1, "", "lines 16-21 (a diff)"),
        case("a diff that is called YAML", after(format!("```yaml\n{change}```\n")), 1, "", "a diff"),
        case("a diff without a fence", after(format!("@@ -1,5 +1,5 @@\n{change}")), 1, "", "a diff"),
        case("YAML that is called a diff", format!("```diff\n{}```\n", compose()), 1, "", "a compose file"),
    ]
}

fn fixes_beside_prose(complaints: &mut Complaints) {
    for sentence in
        ["num.partitons=3 is what most people want", "num.partitions=3 # or more", "Then set the folder"]
    {
        let file = single().replace("log.dirs", &format!("{sentence}\nlog.dirs"));
        let text = format!("$ cat server.properties\n{file}");
        let is_kept = pipe(text.as_bytes(), &["--fix", "--unsafe-fixes"]).out == text;
        complaints.equal(sentence, &!sentence.contains('#'), &is_kept);
    }
}

fn releases() -> Vec<Trial> {
    let file = fenced(&[
        &(single().replace("//:9093", "//0.0.0.0:9093") + "advertised.listeners=PLAINTEXT://k1:9092\n")
    ]);
    let refused = "error KL220 7:31";
    let texts = [
        ("curl -O https://example.org/kafka_2.13-3.9.0.tgz # Kafka 4.0.0 is too new", refused),
        ("$ tar xf kafka_2.13-3.9.0.tgz; vi config/server.properties", refused),
        ("Why does Kafka 3.9.0 stop on 10.3.8.1?", refused),
        ("$ V=3.9.0; tar xf kafka_2.13-$V.tgz", refused),
        ("Kafka version: 3.9.0", refused),
        ("tar xf kafka_2.13-3.9.1.tgz # not Kafka 3.9.0", ""),
        ("Get kafka_2.13-3.9.0.tgz or kafka_2.13-3.9.1.tgz.", "warning KL220 7:31"),
        ("We had Kafka 3.9.0, and now have 3.9.1.", ""),
        ("You need Kafka 3.9.0 or later.", ""),
        ("It works since Kafka 3.9.0.", ""),
        ("We use Spring Kafka 3.9.0.", ""),
    ];
    let series = case("a series", format!("We run Kafka 3.8.\n{file}"), 1, "", "\"Kafka 3.8\"");
    let cases = texts.map(|(line, findings)| case(line, format!("{line}\n{file}"), 1, findings, ""));
    cases.into_iter().chain([series]).collect()
}

fn guesses(complaints: &mut Complaints) {
    let [one, two, three] = [1, 2, 3].map(|id| server(id, id));
    let texts = [
        format!("{one}{two}num.io.threads=4\n{}", server(2, 3)),
        fenced(&[&one, &two, &three.replace(NAMES, "")]),
        fenced(&[&single().replace(ONE_COPY, "")]),
    ];
    for text in texts {
        complaints.equal("after the fixes", &text, &pipe(text.as_bytes(), &["--fix", "--unsafe-fixes"]).out);
        let said = pipe(text.as_bytes(), &["--format=concise"]).err;
        complaints.check(said.contains(" may ") && !said.contains(" will "), || said.clone());
    }
}
