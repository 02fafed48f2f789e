//! A Compose project is named after its folder on the host. The one in git is a guess, which no advice prints.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{Complaints, run, scratch, trial};

const NODE: &str = "services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: ${N}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.0.0.${N}:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes:
      - data:/var/lib/kafka/data
volumes:
  data:
";
const DEPLOY: &str = "rsync -a \"hosts/$1/\" \"$1:/srv/bus/\"\nssh \"$1\" 'cd /srv/bus && DC up -d'";

/// Each shows that the project is called `bus`. `DC` stands for `docker compose`.
const SHOWN: &[(&str, &str)] = &[
    ("up.sh", DEPLOY),
    (
        "up.sh",
        "D=/srv/bus\nscp -i \"$KEY\" $1/compose.yml me@$2:$D\nssh $2 \"sudo DC -f $D/compose.yml up -d\"",
    ),
    ("up.sh", "for d in hosts/*/; do\nscp -r $d/* $h:bus/\nssh $h <<EOF\ncd ~/bus\nDC up -d\nEOF\ndone"),
    ("up.sh", "rsync -e ssh -a $1/ $2:/srv/Bus\nssh $2 DC --project-directory /srv/Bus up -d"),
    ("up.sh", "rsync -a $1/ $2:/srv/app\nssh $2 'cd /srv/app; DC -p bus up -d'"),
    ("up.sh", "sudo cp hosts/$(hostname)/compose.yml /srv/bus/docker-compose.yml\ncd /srv/bus\nDC up -d"),
    ("hosts/up.sh", "cd \"$(dirname \"$0\")\"\nrsync -a $1/ $1:/srv/bus\nssh $1 'cd /srv/bus && DC up -d'"),
    ("Makefile", "up:\n\trsync -a hosts/$(H)/ $(H):/srv/bus/\n\tssh $(H) 'cd /srv/bus && DC up -d'"),
    (
        ".gitlab-ci.yml",
        "ship:\n  script:\n  - rsync -a hosts/$H/ $H:/srv/bus/\n  - ssh $H 'cd /srv/bus && DC up -d'",
    ),
];

const NOT_SHOWN: &[&str] = &[
    "",
    "rsync -a hosts/$1/ $1:/srv/$1\nssh $1 \"cd /srv/$1 && DC up -d\"",
    "rsync -a hosts/ $1:/srv/bus\nssh $1 \"cd /srv/bus/$1 && DC up -d\"",
    "rsync -a web/ $1:/srv/web\nssh $1 'cd /srv/web && DC up -d'",
    "rsync -a hosts/$1/ $1:/srv/bus\nssh $1 'cd /srv/bus'\nssh $1 DC up -d",
    "rsync -a hosts/$1/ $1:/srv/bus\necho ssh $1 'cd /srv/bus && DC up -d'",
    "cd hosts/$1 && DOCKER_HOST=ssh://$1 DC up -d",
];

type Files = Vec<(String, String)>;

struct Plan {
    /// The verdict, with `?` if it is uncertain.
    verdict: String,
    /// The helps, the labels and the steps.
    advice: String,
}

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("project_names::a script shows the folder", shown),
        trial("project_names::no script shows the folder", not_shown),
        trial("project_names::a new name", new_name),
        trial("project_names::one file for all hosts", merged),
        trial("project_names::a template of Ansible", template),
        trial("project_names::relative mounts", relative_mounts),
        trial("project_names::the script is for another project", other_project),
        trial("project_names::variables that were not read", unread_variables),
    ]
}

fn shown(c: &mut Complaints) {
    for script in SHOWN {
        c.equal(script.1, &"nothing", &&*plan(*script, hosts("host", NODE), hosts("node", NODE)).verdict);
    }

    let upgrade =
        plan(("up.sh", DEPLOY), hosts("host", NODE), hosts("node", &NODE.replace("4.1.0", "4.1.1")));
    c.has(&upgrade.advice, &["--no-deps kafka` in /srv/bus on its host"]);
    c.lacks(&upgrade.advice, &["docker rm"]);

    let moved = with(hosts("host", NODE), "up.sh", &DEPLOY.replace("bus", "kafka"));
    c.has(
        &plan(("up.sh", DEPLOY), hosts("host", NODE), moved).advice,
        &["`name: bus_data`", "which was /srv/bus"],
    );
}

fn not_shown(c: &mut Complaints) {
    for script in NOT_SHOWN {
        let plan = plan(("up.sh", script), hosts("host", NODE), hosts("node", NODE));
        c.equal(script, &"manual-steps", &&*plan.verdict);
        c.has(&plan.advice, &["docker volume ls"]);
        c.lacks(&plan.advice, &["_data"]);
    }

    let with_script = with(hosts("host", NODE), "ship.sh", DEPLOY);
    c.lacks(&plan(("up.sh", ""), hosts("host", NODE), with_script).verdict, &["manual-steps"]);
}

fn new_name(c: &mut Complaints) {
    for (script, line, verdict) in [
        (DEPLOY, "name: bus", "nothing"),
        (DEPLOY, "    name: bus_data", "nothing"),
        (DEPLOY, "name: host${N}", "manual-steps"),
        (DEPLOY, "    name: host${N}_data", "manual-steps"),
        ("", "name: host${N}", "nothing?"),
        ("", "    name: host${N}_data", "nothing?"),
        ("", "name: bus", "manual-steps?"),
    ] {
        let named = hosts("host", &format!("{NODE}{line}\n"));
        c.equal(line, &verdict, &&*plan(("up.sh", script), hosts("host", NODE), named.clone()).verdict);
        c.equal(line, &verdict, &&*plan(("up.sh", script), named, hosts("host", NODE)).verdict);
    }
}

fn merged(c: &mut Complaints) {
    let script = "scp hosts/compose.yml hosts/$1/.env $1:/srv/bus/\nssh $1 'cd /srv/bus && DC up -d'";
    let variables =
        (1..=3).map(|id| (format!("hosts/host{id}/.env"), format!("N={id}\nADDRESS=10.0.0.{id}\n")));
    let files = with(variables.collect(), "hosts/compose.yml", &NODE.replace("10.0.0.${N}", "${ADDRESS}"));

    let shown = plan(("up.sh", DEPLOY), hosts("host", NODE), with(files.clone(), "up.sh", script));
    c.has(&shown.verdict, &["nothing"]);
    let guessed = plan(("up.sh", ""), hosts("host", NODE), files);
    c.has(&guessed.advice, &["docker volume ls"]);
    c.lacks(&guessed.advice, &["_data"]);
}

fn template(c: &mut Complaints) {
    let files = |folder: &str| {
        let play = format!(
            "- hosts: all\n  tasks:\n  - template: {{src: compose.yml.j2, dest: /srv/{folder}/compose.yml}}\n"
        );
        let inventory =
            with(Files::new(), "inventory", "[kafka]\n10.0.0.1 n=1\n10.0.0.2 n=2\n10.0.0.3 n=3\n");
        with(with(inventory, "site.yml", &play), "templates/compose.yml.j2", &NODE.replace("${N}", "{{ n }}"))
    };
    let moved = plan(("up.sh", ""), files("bus"), files("tram"));
    c.has(&moved.verdict, &["manual-steps"]);
    c.has(&moved.advice, &["docker volume ls"]);
    c.lacks(&moved.advice, &["_data"]);
}

fn relative_mounts(c: &mut Complaints) {
    let node = NODE.replace("- data:", "- ./data:");
    let renamed = |script| plan(("up.sh", script), hosts("host", &node), hosts("node", &node));
    c.lacks(&renamed(DEPLOY).advice, &["old folder"]);
    c.has(&renamed("").advice, &["Otherwise, if the compose file also moves on the host"]);
}

fn other_project(c: &mut Complaints) {
    let script = DEPLOY.replace("hosts/", "");
    let alone =
        NODE.replace(",2@10.0.0.2:9093,3@10.0.0.3:9093", "").replace("${N}", "1").replace("10.0.0", "10.9.9");
    let beside = |stem, file, text| with(hosts(stem, NODE), file, text);
    let compare = |before, after| plan(("up.sh", &script), before, after);

    let laptop =
        compare(beside("host", "dev/compose.yml", &alone), beside("host", "local/compose.yml", &alone));
    c.has(&laptop.advice, &["docker volume ls"]);
    let named = |text: &str| with(Files::new(), "compose.yml", &format!("{alone}{text}"));
    for (update, verdict) in [("git pull", "nothing"), ("true", "manual-steps?")] {
        let script = format!("ssh box 'cd /srv/bus && {update} && DC up -d'");
        c.equal(update, &verdict, &&*plan(("up.sh", &script), named(""), named("name: bus")).verdict);
    }
    let web = "services: {web: {image: nginx}}".to_owned();
    let ambiguous = compare(beside("host", "web/compose.yml", &web), beside("node", "web/compose.yml", &web));
    c.has(&ambiguous.advice, &["docker volume ls"]);
}

fn unread_variables(c: &mut Complaints) {
    let pinned = || hosts("host", &format!("{NODE}    name: bus_data\n"));
    let sealed = |files| with(files, "hosts/host1/.env", "\0GITCRYPT\0x");
    c.has(&plan(("up.sh", DEPLOY), sealed(hosts("host", NODE)), sealed(pinned())).verdict, &["?"]);

    for script in [
        DEPLOY.replace("DC", "DC --env-file /etc/bus.env"),
        format!("scp ~/$1.env $1:/srv/bus/.env\n{DEPLOY}"),
    ] {
        c.equal(&script, &"nothing?", &&*plan(("up.sh", &script), hosts("host", NODE), pinned()).verdict);
    }
}

fn hosts(stem: &str, node: &str) -> Files {
    (1..=3)
        .map(|id| (format!("hosts/{stem}{id}/compose.yml"), node.replace("${N}", &id.to_string())))
        .collect()
}

fn with(mut files: Files, name: &str, text: &str) -> Files {
    files.push((name.to_owned(), text.to_owned()));
    files
}

fn plan((script, commands): (&str, &str), before: Files, after: Files) -> Plan {
    // Outside the checkout, whose `target/` git ignores.
    let folder = scratch::new_folder();
    for (side, files) in [("before", before), ("after", after)] {
        for (name, text) in with(Files::new(), script, commands).into_iter().chain(files) {
            run::write(&folder.path().join(side), name, text.replace("DC ", "docker compose ") + "\n");
        }
    }

    let ran =
        run::run(folder.path(), &["changes", "--isolated", "--format=json", "--before", "before", "after"]);
    let json: Value = serde_json::from_str(&ran.out).unwrap();
    let mut advice = String::new();
    for cluster in json["clusters"].as_array().unwrap() {
        for finding in cluster["diagnostics"].as_array().unwrap() {
            advice += &format!("{}{}", finding["help"], finding["labels"]);
        }
        advice += &cluster["instructions"].to_string();
    }
    let mark = if json["certain"] == true { "" } else { "?" };
    Plan { verdict: format!("{}{mark}", json["verdict"].as_str().unwrap()), advice }
}
