//! A large cluster before and after a change, with its saved state.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;

use crate::growth::Folder;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};

const TOPICS_PER_BROKER: usize = 200;
const PARTITIONS: usize = 10;

/// One topic in a hundred has too few replicas, and one host was edited, so findings point into large files.
pub(crate) fn write(path: &Path, brokers: usize) -> io::Result<()> {
    let mut folder = Folder::new(path)?;
    fs::create_dir(path.join("state"))?;
    let create = |name| File::create(path.join("state").join(name)).map(BufWriter::new);

    let mut of_brokers = create("brokers.txt")?;
    for id in 1..=brokers {
        let settings = settings(id);
        folder.write(&format!("before/k{id}/server.properties"), &settings)?;
        folder.write(&format!("after/k{id}/server.properties"), &format!("{settings}num.io.threads=16\n"))?;
        broker(id, &settings.replace("/data/1\n", "/mnt/1\n"), &mut of_brokers)?;
    }

    let (mut topics, mut of_topics) = (create("topics.txt")?, create("topic-configs.txt")?);
    for number in 0..brokers * TOPICS_PER_BROKER {
        topic(number, brokers, &mut topics)?;
        writeln!(of_topics, "Dynamic configs for topic events-{number} are:")?;
        entry("retention.ms", "86400000", "DYNAMIC_TOPIC_CONFIG", &mut of_topics)?;
    }
    [of_brokers, topics, of_topics].iter_mut().try_for_each(Write::flush)
}

fn settings(id: usize) -> String {
    let (role, listener) = if id <= 3 { (",controller", ",CONTROLLER://:9093") } else { ("", "") };
    format!(
        "process.roles=broker{role}\nnode.id={id}\ncontroller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n\
         controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://k{id}:9092{listener}\n\
         log.dirs=/data/{id}\n"
    )
}

fn broker(id: usize, settings: &str, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "All configs for broker {id} are:")?;
    for key in catalog::keys(ConfigScope::Server) {
        match settings.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('=')) {
            Some(value) => entry(key, value, "STATIC_BROKER_CONFIG", out)?,
            None => entry(key, "1000", "DEFAULT_CONFIG", out)?,
        }
    }
    Ok(())
}

fn entry(key: &str, value: &str, source: &str, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "  {key}={value} sensitive=false synonyms={{{source}:{key}={value}}}")
}

fn topic(number: usize, brokers: usize, out: &mut impl Write) -> io::Result<()> {
    let factor = if number.is_multiple_of(100) { 2 } else { 3 };
    writeln!(
        out,
        "Topic: events-{number}\tTopicId: {number:A>22}\tPartitionCount: {PARTITIONS}\t\
         ReplicationFactor: {factor}\tConfigs: min.insync.replicas=2,retention.ms=86400000"
    )?;
    for partition in 0..PARTITIONS {
        let ids = Vec::from_iter((0..factor).map(|n| ((number + partition + n) % brokers + 1).to_string()));
        let (leader, ids) = (&ids[0], ids.join(","));
        writeln!(
            out,
            "\tTopic: events-{number}\tPartition: {partition}\tLeader: {leader}\tReplicas: {ids}\t\
             Isr: {ids}\tElr: \tLastKnownElr: "
        )?;
    }
    Ok(())
}
