//! What the summary and the plan say about voter addresses that give no finding of their own.

use std::path::Path;

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::view::text;
use crate::harness::support::{Complaints, run, scratch, trial};

const SETTINGS: &str = "process.roles=broker,controller
node.id=#
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://oak#.example.org:9092
log.dirs=/var/lib/kafka
";
const OWN: &str =
    "controller.quorum.voters=1@oak1.example.org:9093,2@oak2.example.org:9093,3@oak3.example.org:9093";
const ELSEWHERE: &str = "controller.quorum.voters=1@10.9.0.1:9093,2@10.9.0.2:9093,3@10.9.0.3:9093";
const SHORT: &str = "controller.quorum.voters=1@oak1:9093,2@oak2:9093,3@oak3:9093";
const SERVERS: &str =
    "controller.quorum.bootstrap.servers=oak1.example.org:9093,oak2.example.org:9093,oak3.example.org:9093";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("voter_addresses::summary", summary),
        trial("voter_addresses::initial controllers", initial_controllers),
        trial("voter_addresses::plan", plan),
    ]
}

fn summary(c: &mut Complaints) {
    let misspelt = OWN.replace("oak3.example", "oak3.exmaple");
    let own_domain = OWN.replace(".example.org", ".quorum.example.net");
    let swapped = own_domain.replace("1@oak1", "1@oak2").replace("2@oak2", "2@oak1");
    for (voters, status) in [
        (OWN, "holds"),
        (SHORT, "holds"),
        (ELSEWHERE, "holds"),
        (&own_domain, "holds"),
        (&misspelt, "unknown"),
        (&swapped, "unknown"),
    ] {
        let folder = scratch::new_folder();
        write_nodes(folder.path(), voters);
        c.equal(voters, &status, &status_of_voters(folder.path()).as_str());
    }
}

fn initial_controllers(c: &mut Complaints) {
    const TWO: &str =
        "1@oak1.example.org:9093:JEXY6aqzQY-32P5TStzaFg,2@oak2.example.org:9093:MvDxzVmcRsaTz33bUuRU6A";
    let all = format!("{TWO},3@oak3.example.org:9093:07R5amHmR32VDA6jHkGbTA");
    for (first_list, status) in [(all.as_str(), "holds"), (TWO, "broken")] {
        let folder = scratch::new_folder();
        write_nodes(folder.path(), SERVERS);
        for (id, list) in [(1, first_list), (2, &all), (3, &all)] {
            let script = format!(
                "kafka-storage.sh format -t Zm9yZXN0LW9mLW5vZGVzMQ -c server.properties --initial-controllers {list}\n"
            );
            run::write(folder.path(), format!("oak{id}/format.sh"), script);
        }
        c.equal(first_list, &status, &status_of_voters(folder.path()).as_str());
    }
}

fn plan(c: &mut Complaints) {
    let other_servers = SERVERS.replace(".org", ".net");
    let one_more_server = format!("{SERVERS},10.9.0.4:9093");
    let same_network = format!("{ELSEWHERE}\nnum.io.threads=16");
    for (before, after, needs_review) in [
        (OWN, ELSEWHERE, true),
        (OWN, &OWN.replace("oak3.example", "oak3.exmaple"), true),
        (SERVERS, &other_servers, true),
        (ELSEWHERE, OWN, false),
        (OWN, SHORT, false),
        (ELSEWHERE, &same_network, false),
        (SERVERS, &one_more_server, false),
    ] {
        let folder = scratch::new_folder();
        write_nodes(&folder.path().join("before"), before);
        write_nodes(&folder.path().join("after"), after);
        let ran = run::run(folder.path(), &["changes", "--before", "before", "after"]);
        let words = Vec::from_iter(ran.out.split_whitespace()).join(" ");
        let asks_for_review = words.contains("no node of this cluster advertises");
        c.check(ran.code == 0 && asks_for_review == needs_review, || format!("{after}: {}", ran.out));
    }
}

fn write_nodes(folder: &Path, quorum: &str) {
    for id in ["1", "2", "3"] {
        let settings = format!("{}{quorum}\n", SETTINGS.replace('#', id));
        run::write(folder, format!("oak{id}/server.properties"), settings);
    }
}

fn status_of_voters(folder: &Path) -> String {
    let report: Value = serde_json::from_str(&run::run(folder, &["--format", "json"]).out).unwrap();
    let answers = report["clusters"][0]["answers"].as_array().unwrap();
    text(&answers.iter().find(|answer| answer["check"] == "voters").unwrap()["status"]).to_owned()
}
