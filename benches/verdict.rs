//! How much does a verdict cost? `cargo bench --bench verdict` prints a table.
//!
//! A verdict is a call of `kraftlint_checks::examine` in this process, on nodes that were read before: all rules, then the
//! result for each release. Each node is a property file in its own folder, and so its own cluster; all are
//! checked at once, and the time is divided by their number. Reading, parsing, grouping and printing are
//! excluded, but rules about files and clusters are included, so this covers more than Kafka's own checks. Time
//! is wall-clock time, the lowest of several runs, because other processes can only add to it.
//!
//! The benchmark never fails because something is slow. `main.rs` measures the whole program.

#![allow(clippy::print_stdout)]

use std::env;
use std::error::Error;
use std::hint::black_box;
use std::time::{Duration, Instant};

use kraftlint_checks::settings::Settings;
use kraftlint_engine::loading;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::MemoryFiles;

/// The same as in the program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The number of nodes that are checked at once.
const NODES: u32 = 500;

/// The number of runs.
const RUNS: usize = 25;

/// The usual settings of a combined node in a small cluster.
const PLAIN: &str = "\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka1.example.net:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka1.example.net:9092
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
controller.listener.names=CONTROLLER
inter.broker.listener.name=PLAINTEXT
log.dirs=/var/lib/kafka/data
num.partitions=3
num.network.threads=3
num.io.threads=8
socket.request.max.bytes=104857600
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.retention.hours=168
log.segment.bytes=1073741824
";

/// Additional settings if clients must log in.
const SECURE: &str = "\
listeners=PLAINTEXT://:9092,CLIENTS://:9094,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka1.example.net:9092,CLIENTS://kafka.example.net:9094
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CLIENTS:SASL_SSL
sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
ssl.keystore.location=/etc/kafka/kafka.jks
ssl.keystore.password=changeit
ssl.key.password=changeit
ssl.truststore.location=/etc/kafka/trust.jks
ssl.truststore.password=changeit
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:admin
";

type Outcome<T> = Result<T, Box<dyn Error>>;

fn main() -> Outcome<()> {
    // Only `cargo bench` passes this; `cargo test --all-targets` does not, and must not wait for the benchmark.
    if env::args().all(|argument| argument != "--bench") {
        return Ok(());
    }
    println!("microseconds per node, for {NODES} nodes checked at once, lowest of {RUNS} runs\n");
    println!("{:<24} {:>9} {:>12} {:>12}", "node", "settings", "one release", "all releases");
    let secure: String = merged(PLAIN, SECURE);
    let wrong = PLAIN.replace("node.id=1", "node.id=2").replace("=168", "=a week");
    for (name, node) in [("plain", PLAIN), ("with logins", &secure), ("plain, two mistakes", &wrong)] {
        let one = microseconds(node, VersionSet::parse("3.9.0"))?;
        let all = microseconds(node, VersionSet::all())?;
        println!("{name:<24} {:>9} {one:>12.1} {all:>12.1}", node.lines().count());
    }
    println!("\nTargets: at most 50 for one release, at most 300 for all.");
    Ok(())
}

/// The settings of both; the second one overrides the first.
fn merged(first: &str, second: &str) -> String {
    let key = |line: &str| line.split('=').next().map(str::to_owned);
    let kept = first.lines().filter(|line| second.lines().all(|other| key(other) != key(line)));
    kept.chain(second.lines()).map(|line| format!("{line}\n")).collect()
}

/// The time for a verdict on a node that may run any of `releases`.
fn microseconds(node: &str, releases: VersionSet) -> Outcome<f64> {
    let mut files = MemoryFiles::default();
    for n in 0..NODES {
        files.insert(&format!("{n:04}/server.properties"), node);
    }
    let settings = Settings { kafka_version: Some(releases), ..Settings::new() };
    let roots = [".".to_owned()];
    let mut least = Duration::MAX;
    for _ in 0..RUNS {
        let loaded = loading::load(&files, &roots, &settings);
        if loaded.clusters.len() != NODES as usize {
            return Err(format!("{} clusters of {NODES} nodes", loaded.clusters.len()).into());
        }
        let start = Instant::now();
        let report = kraftlint_checks::examine(loaded, &settings);
        least = least.min(start.elapsed());
        black_box(report);
    }
    Ok(least.as_secs_f64() * 1e6 / f64::from(NODES))
}
