//! A printed command of Compose has the variables of its start, or says where they are set.

use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, case, run, sample, scratch, trial};

const WORKFLOW: &str = ".github/workflows/main.yml";

/// `@RELEASE@` stands for the tag of the image.
const COMPOSE: &str = "\
name: shop
services:
  kafka:
    image: apache/kafka:@RELEASE@
    volumes: ['data:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST:-kafka}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data/${DIR:-dev}
      KAFKA_BROKER_RACK: ${WHERE:-here}
      KAFKA_SSL_KEY_PASSWORD: ${KEY_NAME:-}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_HEAP_OPTS:
      API_TOKEN:
      SALT:
      # ${REMARK}
      LITERAL: $${ESCAPED}
  web:
    image: nginx:1.27
volumes:
  data:
";

/// A file, its text with `DC` for `docker compose`, and the step's command up to `up`. No step names a variable.
const PRINTED: &[(&str, &str, &str)] = &[
    ("up.sh", "DIR=prod DC up -d", "DIR=prod DC"),
    ("up.sh", "env DIR=prod DC up -d", "DIR=prod DC"),
    ("up.sh", "sudo -u ops DIR=prod DC up -d", "DIR=prod DC"),
    ("up.sh", "DIR=prod sh -c 'DC up -d'", "DIR=prod DC"),
    ("up.sh", "export DIR=prod\nexport WHERE=north\nDC up -d", "DIR=prod WHERE=north DC"),
    ("up.sh", "DIR=prod\nexport DIR\nsudo -E DC up -d", "DIR=prod DC"),
    ("up.sh", "set -a\nDIR=prod\nset +a\nWHERE=north\nDC up -d", "DIR=prod DC"),
    ("up.sh", "export DIR=prod\nDC up -d kafka\nWHERE=north DC up -d web", "DIR=prod DC"),
    ("up.sh", "ssh box 'cd /srv/shop && DIR=prod DC up -d'", "DIR=prod DC"),
    ("up.sh", "export WHERE=north\nssh box 'export DIR=prod; DC up -d'", "DIR=prod DC"),
    ("up.sh", "ssh box <<EOF\nexport DIR=prod\nDC up -d\nEOF", "DIR=prod DC"),
    ("up.sh", "KAFKA_HEAP_OPTS='-Xms1g -Xmx1g' DC up -d", "KAFKA_HEAP_OPTS='-Xms1g -Xmx1g' DC"),
    ("up.sh", "WHERE=\"it's; here\" DC up -d", r"WHERE='it'\''s; here' DC"),
    ("up.sh", "HOST=kafka DC up -d", "HOST=kafka DC"),
    ("up.sh", "DOCKER_CONTEXT=prod DC up -d", "DOCKER_CONTEXT=prod DC"),
    ("up.sh", "COMPOSE_PROJECT_NAME=live DIR=prod DC up -d", "DIR=prod DC -p live"),
    ("up.sh", "env COMPOSE_PROJECT_NAME=live DC up -d", "DC -p live"),
    ("up.sh", "COMPOSE_FILE=compose.yml DC up -d", "DC -f compose.yml"),
    ("up.sh", "COMPOSE_PROFILES=ui DC up -d", "DC --profile ui"),
    ("up.sh", "DC --profile ui up -d", "DC --profile ui"),
    ("shop.service", "[Service]\nEnvironment=DIR=prod\nExecStart=/usr/bin/DC up", "DIR=prod DC"),
    // These do not reach Compose, or it has no use for them.
    ("up.sh", "OTHER=a REMARK=b ESCAPED=c KAFKA_NODE_ID=2 DC up -d", "DC"),
    ("up.sh", "DIR=prod\nreadonly WHERE=north\nDC up -d", "DC"),
    ("up.sh", "export DIR=prod\nunset DIR\nDC up -d", "DC"),
    ("up.sh", "export DIR=prod\nWHERE=north sudo DC up -d", "DC"),
    ("up.sh", "ssh a 'export DIR=prod'\nssh b 'DC up -d'", "DC"),
    ("up.sh", ". ./colours.sh\nDC up -d", "DC"),
    ("Makefile", "DIR = prod\nother: export WHERE = north\nup:\n\tDC up -d", "DC"),
];

/// A file, its text, the variables before the command, and what the step says to export. No output has `tulip`.
const NAMED: &[(&str, &str, &str, &str)] = &[
    ("up.sh", "DIR=prod API_TOKEN=tulip DC up -d", "DIR=prod ", "API_TOKEN (after/up.sh:1):"),
    ("up.sh", "KEY_NAME=tulip DC up -d", "", "KEY_NAME (after/up.sh:1):"),
    ("up.sh", "SALT=tulip DC up -d", "", "SALT (after/up.sh:1):"),
    ("up.sh", "WHERE=https://ann:tulip@shop DC up -d", "", "WHERE (after/up.sh:1):"),
    ("up.sh", "HOST=jdbc:oracle:thin:ann/tulip@db:1521/shop DC up -d", "", "HOST (after/up.sh:1):"),
    ("up.sh", "WHERE=https://chat/hooks/tulip DC up -d", "", "WHERE (after/up.sh:1):"),
    ("up.sh", "WHERE='https://shop?key=tulip' DC up -d", "", "WHERE (after/up.sh:1):"),
    ("up.sh", "PASSWORD=tulip\nexport WHERE=$PASSWORD\nDC up -d", "", "WHERE (after/up.sh:2):"),
    ("up.sh", "export DIR=$1\nDC up -d", "", "DIR (after/up.sh:1):"),
    ("up.sh", "WHERE=~/a DC up -d", "", "WHERE (after/up.sh:1):"),
    ("up.sh", "WHERE='a`b' DC up -d", "", "WHERE (after/up.sh:1):"),
    (
        "up.sh",
        "if [ -n \"$1\" ]; then\nexport DIR=a\nelse\nexport DIR=b\nfi\nDC up -d",
        "",
        "DIR (after/up.sh:2 or after/up.sh:4), if your start command sets it:",
    ),
    ("up.sh", "set -a\n. ./live.vars\nDC up -d", "", "the variables of ./live.vars (after/up.sh:2):"),
    (
        "up.sh",
        "export DIR=a WHERE=north\n. ./live.vars\nDC up -d",
        "WHERE=north ",
        "DIR (after/up.sh:1) and the variables of ./live.vars (after/up.sh:2):",
    ),
    (
        "up.sh",
        "export $(xargs </etc/shop.env)\nDC up -d",
        "",
        "the variables of /etc/shop.env (after/up.sh:1):",
    ),
    ("up.sh", "env $(cat /etc/shop.env) DC up -d", "", "the variables of /etc/shop.env (after/up.sh:1):"),
    (
        "up.sh",
        "eval \"$(vault-vars)\"\nDC up -d",
        "",
        "the variables that your start command loads (after/up.sh:1):",
    ),
    (
        "shop.service",
        "[Service]\nEnvironmentFile=-/etc/shop.env\nExecStart=/usr/bin/DC up",
        "",
        "the variables of /etc/shop.env (after/shop.service:2):",
    ),
    (
        "Makefile",
        "STAGE = tulip\nup:\n\tDIR=$(STAGE) DC up -d\nlive: STAGE = prod\nlive: up",
        "",
        "DIR (after/Makefile:3):",
    ),
    (
        "Makefile",
        "DIR ?= tulip\nup:\n\tDIR=$(DIR) WHERE=north DC up -d",
        "WHERE=north ",
        "DIR (after/Makefile:3):",
    ),
    ("Makefile", "STAGE ?=\nup:\n\tDIR=$(STAGE) DC up -d", "", "DIR (after/Makefile:3):"),
    ("Makefile", "export DIR := tulip\nup:\n\tDC up -d", "", "DIR (after/Makefile:1):"),
    ("Makefile", "up: export DIR = tulip\nup:\n\tDC up -d", "", "DIR (after/Makefile:1):"),
    (
        "Makefile",
        "include live.vars\nexport\nup:\n\tDC up -d",
        "",
        "the variables of live.vars (after/Makefile:1):",
    ),
    (
        "Makefile",
        "up:\n\tDC up -d\nlive:\n\t$(MAKE) up DIR=prod",
        "",
        "DIR (after/Makefile:4), if your start command sets it:",
    ),
    (
        "Makefile",
        "up:\n\tDC up -d\nlive: export DIR = prod\nlive: up",
        "",
        "DIR (after/Makefile:3), if your start command sets it:",
    ),
    (
        WORKFLOW,
        "jobs:\n a:\n  runs-on: self-hosted\n  env: {DIR: tulip, WHERE: north, OTHER: a}\n  steps:\n  - run: DC up -d\n \
         b:\n  env: {SALT: a}",
        "",
        "DIR and WHERE (after/.github/workflows/main.yml:4):",
    ),
    (
        ".gitlab-ci.yml",
        ".live:\n  variables: {DIR: tulip}\nship:\n  extends: .live\n  script:\n    - WHERE=north DC up -d",
        "WHERE=north ",
        "DIR (after/.gitlab-ci.yml:2):",
    ),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("start_variables::printed", printed),
        trial("start_variables::named", named),
        trial("start_variables::each stage has its own", stages),
        trial("start_variables::a missing env file", missing_env_file),
        trial("start_variables::a guide", guide),
        trial("start_variables::a copy on a host", copy_on_host),
        trial("start_variables::a first command proves nothing", first_command),
        trial("start_variables::a help stops with the old ones", help),
        trial("start_variables::settings", settings),
        trial("start_variables::state", state),
    ]
}

fn printed(c: &mut Complaints) {
    for (file, text, command) in sample::rows(PRINTED) {
        let plan = plan(&upgrade(file, [text, text]), &[]);
        let is_right =
            plan.contains(&step(command)) && !plan.contains("export") && !plan.contains("Replace HOST");
        c.check(is_right, || format!("{text:?}: {plan}"));
    }
}

fn named(c: &mut Complaints) {
    for (file, text, variables, sources) in sample::rows(NAMED) {
        let plan = plan(&upgrade(file, [text, text]), &[]);
        let wanted = format!("after you export {sources} {variables}docker compose up -d");
        c.check(plan.contains(&wanted) && !plan.contains("tulip"), || format!("{text:?}: {plan}"));
    }
}

fn stages(c: &mut Complaints) {
    for prefix in ["", "env "] {
        let text = format!("dev:\n\tDC up -d\nprod:\n\t{prefix}DIR=prod DC up -d");
        let plan = plan(&upgrade("Makefile", [&text, &text]), &[]);
        c.has(&plan, &[&step("DC -f compose.yml"), &step("DIR=prod DC -f compose.yml")]);
    }
}

/// It only exists on the host, and the node needs its values.
fn missing_env_file(c: &mut Complaints) {
    let command = "DC --env-file live.vars --env-file secrets.env";
    let text = format!("{command} up -d");
    c.has(&plan(&upgrade("up.sh", [&text, &text]), &[]), &[&step(command)]);
}

/// Guides are only read if the files lack a value.
fn guide(c: &mut Complaints) {
    let folder = upgrade("README.md", ["```sh\nDIR=prod DC up -d\n```"; 2]);
    for side in ["before", "after"] {
        edit_compose(&folder, side, "${DIR:-dev}", "${DIR}");
    }
    c.has(&plan(&folder, &[]), &[&step("DIR=prod DC")]);
}

fn copy_on_host(c: &mut Complaints) {
    let text = "scp hosts/a/compose.yml a:/srv/bus/\nssh a 'cd /srv/bus && DIR=prod DC up -d'";
    let folder = upgrade("up.sh", [text, text]);
    for side in ["before", "after"].map(|side| folder.path().join(side)) {
        std::fs::create_dir_all(side.join("hosts/a")).unwrap();
        std::fs::rename(side.join("compose.yml"), side.join("hosts/a/compose.yml")).unwrap();
    }
    c.has(&plan(&folder, &[]), &["in /srv/bus on its host", &step("DIR=prod DC")]);
}

fn first_command(c: &mut Complaints) {
    let plan = plan(&upgrade("up.sh", ["", "DIR=prod DC up -d"]), &[]);
    c.has(&plan, &["DIR (after/up.sh:1), if your start command sets it", &step("DC")]);
}

fn help(c: &mut Complaints) {
    let repair = with_variables("KL975-repair-needs-format/copied-broker");
    c.has(
        &repair,
        &[
            "--volumes-from \"$(WHERE=north docker compose ps -aq k3)\"",
            "after you export SALT (after/up.sh:1 in the old files): WHERE=north docker compose stop k3",
            "was started with: WHERE=south docker compose up -d --no-deps k3",
        ],
    );
    let full_stop = with_variables("KL961-listener-breaks-rolling-restart/other-network");
    c.has(
        &full_stop,
        &[
            "in the old files): WHERE=north docker compose stop When all have stopped",
            "in the same way: WHERE=south docker compose up -d ",
        ],
    );
    c.lacks(&(repair + &full_stop), &["tulip"]);
}

/// The plan for the compose files of a case, with a further service and a script whose variables change.
fn with_variables(case: &str) -> String {
    let folder = upgrade("up.sh", ["WHERE=north SALT=tulip DC up -d", "WHERE=south DC up -d"]);
    let web =
        "\nservices:\n  web:\n    image: nginx:1.27\n    environment:\n    - SALT\n    - RACK=${WHERE}\n";
    for side in ["before", "after"] {
        let file = case::root().join(format!("testcases/rules/{case}/{side}/compose.yml"));
        let compose = format!("\n{}", std::fs::read_to_string(file).unwrap()).replace("\nservices:\n", web);
        run::write(&folder.path().join(side), "compose.yml", compose);
    }
    plan(&folder, &[])
}

/// The files that the user names may be another stage than those of a script, and `--env` may give a stand-in.
fn settings(c: &mut Complaints) {
    let folder = upgrade("up.sh", ["DIR=prod DC up -d"; 2]);
    let plan_for_files = plan(&folder, &["-f", "after/compose.yml"]);
    c.has(&plan_for_files, &["DIR (after/up.sh:1), if your start command sets it", &step("DC")]);
    let with_variable = plan(&folder, &["--env", "WHERE=north"]);
    c.has(&with_variable, &["WHERE (given with --env), if your start command sets it", &step("DIR=prod DC")]);
}

fn state(c: &mut Complaints) {
    let folder = upgrade("up.sh", ["DIR=prod API_TOKEN=tulip DC --profile ui up -d"; 2]);
    let script = run::run(&folder.path().join("after"), &["state"]).out;
    c.has(
        &script,
        &[
            "# For Compose, first export API_TOKEN (up.sh:1).",
            "  DIR=prod docker compose --profile ui exec -T kafka ",
        ],
    );
    c.lacks(&script, &["tulip"]);
}

fn edit_compose(folder: &TempDir, side: &str, old: &str, new: &str) {
    let file = folder.path().join(side).join("compose.yml");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap().replace(old, new)).unwrap();
}

fn step(command: &str) -> String {
    format!(": {} up -d --no-deps kafka ", command.replace("DC", "docker compose"))
}

/// Two revisions with these texts in `file`. The later one has a newer image.
fn upgrade(file: &str, [old, new]: [&str; 2]) -> TempDir {
    let folder = scratch::new_folder();
    for (side, text, release) in [("before", old, "4.1.0"), ("after", new, "4.1.1")] {
        let side = folder.path().join(side);
        run::write(&side, "compose.yml", COMPOSE.replace("@RELEASE@", release));
        run::write(&side, file, text.replace("DC", "docker compose") + "\n");
        run::write(&side, "live.vars", "DIR=tulip\n");
        run::write(&side, "colours.sh", "RED=31\n");
    }
    folder
}

/// The plan, on one line.
fn plan(folder: &TempDir, options: &[&str]) -> String {
    let ran = run::run(folder.path(), &[&["changes", "--before", "before", "after"], options].concat());
    assert!(ran.out.contains("Verdict"), "{}", ran.err);
    Vec::from_iter(ran.out.split_whitespace()).join(" ") + " "
}
