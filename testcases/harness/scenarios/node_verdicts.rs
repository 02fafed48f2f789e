//! `starts` is unknown only if something outside the files decides.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{folders, run, trial};

const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
    controller.listener.names=QUORUM\nlisteners=APPS://localhost:9092,QUORUM://localhost:9093\ninter.broker.listener.name=APPS\n\
    listener.security.protocol.map=QUORUM:PLAINTEXT,APPS:";

const PLAIN: &str = "SASL_PLAINTEXT\nsasl.enabled.mechanisms=PLAIN\nsasl.mechanism.inter.broker.protocol=PLAIN\n\
    listener.name.apps.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
    username=\"a\" password=\"b\" user_a=\"b\";";

pub(super) fn trials() -> Vec<Trial> {
    let server = |rest: &str| vec![("server.properties", format!("{SERVER}{rest}\n"))];
    let client = |class: &str| {
        vec![(
            "consumer.properties",
            format!("bootstrap.servers=10.0.0.1:9092\ngroup.id=a\nsasl.login.class={class}\n"),
        )]
    };
    let container = |command: &str| {
        let service = format!(
            "image: shop/java:1, volumes: ['./server.properties:/c/server.properties'], command: {command}"
        );
        [server("PLAINTEXT"), vec![("compose.yml", format!("services:\n  bus: {{{service}}}\n"))]].concat()
    };
    let start = "sh -c 'kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c /c/server.properties && kafka-server-start.sh /c/server.properties'";
    let all = [
        ("unused TLS", server("PLAINTEXT,OLD:SSL"), Some(true)),
        ("used TLS", server("SSL\nssl.keystore.location=/a.jks\nssl.keystore.password=b"), None),
        ("PLAIN", server(PLAIN), Some(true)),
        (
            "a login of a plugin",
            server(&PLAIN.replace("org.apache.kafka.common.security.plain.Plain", "shop.Own")),
            None,
        ),
        ("an unused class of Java", client("java.lang.String"), Some(true)),
        ("an unused class of a plugin", client("shop.Login"), None),
        ("a start command", container(start), Some(true)),
        ("an unseen start script", container("/start-kafka.sh"), None),
    ];
    let one = |(name, files, starts): (&'static str, Vec<(&'static str, String)>, Option<bool>)| {
        trial(format!("node_verdicts::{name}"), move |c| {
            let folder = folders::empty(&format!("verdict of {name}"));
            files.iter().for_each(|(path, text)| std::fs::write(folder.join(path), text).unwrap());
            let out = run::run(&folder, &["--format", "json", "--kafka-version", "4.1.2"]).out;
            let cluster = &serde_json::from_str::<Value>(&out).unwrap()["clusters"][0];
            let subject = cluster["nodes"].get(0).unwrap_or(&cluster["clients"][0]);
            c.equal("starts", &Some(&Value::from(starts)), &subject.get("starts"));
        })
    };
    all.into_iter().map(one).collect()
}
