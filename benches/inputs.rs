//! The input files of the benchmark: clusters of three hosts with one compose file per host, generated from a
//! number.
//!
//! There are many files, which look like those that people write. Unusual YAML and the individual rules are
//! covered by `testcases/`.

use std::path::Path;
use std::{fs, io};

use crate::growth::Folder;

/// Writes `clusters` clusters of three hosts below `folder`, replacing an existing one:
/// `0042/host2/compose.yml`. With `faulty`, each file has a mistake.
pub(crate) fn write(folder: &Path, clusters: usize, faulty: bool) -> io::Result<()> {
    write_hosts(folder, clusters, 3, faulty)
}

/// The same with more hosts in each cluster, of which only the first three are controllers.
pub(crate) fn write_hosts(folder: &Path, clusters: usize, hosts: usize, faulty: bool) -> io::Result<()> {
    let mut folder = Folder::new(folder)?;
    for cluster in 0..clusters {
        for host in 1..=hosts {
            folder.write(&format!("{cluster:04}/host{host}/compose.yml"), &compose(cluster, host, faulty))?;
        }
    }
    Ok(())
}

/// Writes clusters with one warning each, which marks a line in all three files: new topics get fewer copies than a write needs.
pub(crate) fn write_with_warnings(folder: &Path, clusters: usize) -> io::Result<()> {
    const FACTOR: &str = "      KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n";
    write(folder, clusters, false)?;
    crate::each_yaml(folder, &mut |path| fs::write(path, fs::read_to_string(path)?.replace(FACTOR, "")))
}

/// Writes an inventory with `hosts` nodes, of which three are controllers, and a playbook that puts their files into `out`.
pub(crate) fn write_playbook(folder: &Path, hosts: usize) -> io::Result<()> {
    const TEMPLATE: &str = "\
{% set is_controller = 'controllers' in group_names %}
process.roles=broker{{ ',controller' if is_controller }}
node.id={{ groups.all.index(inventory_hostname) + 1 }}
controller.quorum.voters={% for host in groups.controllers %}{{ loop.index }}@{{ hostvars[host].address }}:9093{{ ',' if not loop.last }}{% endfor %}

controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{{ address }}:9092{{ ',CONTROLLER://:9093' if is_controller }}
{% for key, value in settings | dictsort %}
{{ key }}={{ value }}
{% endfor %}
";
    const VARIABLES: &str = "\
address: '{{ inventory_hostname }}.example.net'
ansible_pipelining: true
ansible_python_interpreter: '{{ ansible_playbook_python }}'
settings: {log.dirs: /var/lib/kafka, default.replication.factor: 3, min.insync.replicas: 2, log.retention.hours: 72}
";
    const PLAY: &str = "\
- hosts: all
  gather_facts: false
  tasks:
    - template: {src: server.properties.j2, dest: '{{ playbook_dir }}/out/{{ inventory_hostname }}.properties'}
";
    let mut folder = Folder::new(folder)?;
    folder.write("hosts.ini", &format!("[controllers]\nkafka[1:3]\n[brokers]\nkafka[4:{hosts}]\n"))?;
    [
        ("server.properties.j2", TEMPLATE),
        ("group_vars/all.yml", VARIABLES),
        ("site.yml", PLAY),
        ("out/.keep", ""),
    ]
    .into_iter()
    .try_for_each(|(name, text)| folder.write(name, text))
}

/// The compose file of one host. Each host has a different mistake: a misspelt key, a wrong address in the
/// voter list, or a client that connects to the controllers.
fn compose(cluster: usize, host: usize, faulty: bool) -> String {
    let team = ["orders", "billing", "metrics", "search", "audit"][cluster % 5];
    let name = format!("{team}-{cluster:04}");
    let address = |h: usize| format!("k{h}.{name}.example.net");
    let list = |entry: &dyn Fn(usize) -> String| (1..=3).map(entry).collect::<Vec<_>>().join(",");
    let voters = list(&|h| match (faulty, host, h) {
        (true, 2, 3) => format!("{h}@{}:9095", address(h)),
        _ => format!("{h}@{}:9093", address(h)),
    });
    let client_port = if faulty && host == 3 { 9093 } else { 9092 };
    let servers = list(&|h| format!("{}:{client_port}", address(h)));
    let retention = if faulty && host == 1 { "LOG_RETENTION_HUORS" } else { "LOG_RETENTION_HOURS" };
    let [role, listener, port] = match host {
        1..=3 => [",controller", ",CONTROLLER://:9093", "      - \"9093:9093\"   # the other controllers\n"],
        _ => [""; 3],
    };
    let (own, id) = (address(host), cluster_id(cluster));
    format!(
        r#"# Kafka and its neighbours on host {host} of {name}
services:
  kafka:
    image: apache/kafka:3.9.1
    hostname: {own}
    restart: unless-stopped
    ports:
      - "9092:9092"
{port}    environment:
      CLUSTER_ID: {id}
      KAFKA_NODE_ID: {host}
      KAFKA_PROCESS_ROLES: broker{role}
      KAFKA_LISTENERS: PLAINTEXT://:9092{listener}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{own}:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_{retention}: 168
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes:
      - data:/var/lib/kafka/data
    healthcheck:
      test: ["CMD-SHELL", "nc -z localhost 9092"]
      interval: 10s
      retries: 12
  {team}-api:
    image: registry.example.net/{team}/api:1.14.{cluster}
    depends_on: [kafka, redis]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: {servers}
      REDIS_URL: redis://redis:6379/0
  redis:
    image: redis:7.4
    command: redis-server --appendonly yes
volumes:
  data:
"#
    )
}

/// Sixteen bytes in unpadded Base64, as Kafka requires: 22 characters, of which the last only encodes two bits.
fn cluster_id(cluster: usize) -> String {
    format!("Q2x1c3Rlci1pZC1{cluster:06}A")
}
