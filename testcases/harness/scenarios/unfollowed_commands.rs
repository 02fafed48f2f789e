//! A changed line that runs Compose for a node, sets its variables or names its data makes the plan uncertain in any file.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{Complaints, run, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");
const SERVER: &str =
    include_str!("../../rules/KL952-data-directory-changed/relative/before/server.properties");
const WEB: &str = "services:\n  web:\n    image: nginx:1.27\n";
const DISK: &str = "services:\n  kafka:\n    volumes: ['/mnt/fast:/var/lib/kafka/data']\n";

/// A file, its text with `DC` for `docker compose` and `«before¦after»` for the edit, and the line that the
/// plan must point to; 0 if it must stay certain.
type Edit = (&'static str, &'static str, usize);

const WITH_VOLUME: &[Edit] = &[
    ("Jenkinsfile", "sh 'make'\n«¦sh 'DC down -v'»", 2),
    ("ci/Jenkinsfile", "def c = 'DC'\nsh \"${c} down«¦ -v»\"", 2),
    ("Jenkinsfile", "sh '''DC down \\\n --timeout 5 «¦-v»'''", 2),
    ("Jenkinsfile", "«sh 'DC stop'\nsh 'DC up'¦sh 'DC up'\nsh 'DC stop'»", 1),
    ("package.json", "{\"scripts\": {\n\"go\": \"«¦docker-compose rm -fsv && »node .\"}}", 2),
    ("justfile", "flags := '«-t 5¦-v»'\nstop:\n  DC down {{flags}}", 3),
    ("ship.py", "run([\n  'docker',\n  'compose',\n  'down',\n«¦  '-v',\n»])", 5),
    ("ship.ps1", "DC -p «a¦b» up -d", 1),
    ("nightly.sh", "DC down«¦ -v»", 1),
    ("Makefile", "stop:\n\tDC down«¦ -v»", 2),
    ("site.yml", "- hosts: all\n  tasks:\n  - docker_compose_v2:\n      state: «present¦absent»", 4),
    ("web/justfile", "«¦a:\n  DC -f ../compose.yml down -v»", 2),
    ("crontab", "«¦@daily cd /srv/shop && DC down -v»", 1),
    ("crontab", "«¦@daily docker volume rm live_data»", 1),
    ("crontab", "«¦@daily tidy /var/lib/docker/volumes/shop_data/_data»", 1),
    ("crontab", "«¦@daily docker exec k tidy /var/lib/kafka/data»", 1),
    ("Jenkinsfile", "sh 'make«¦ kafka»'\nsh 'DC down -v'", 0),
    ("Jenkinsfile", "«¦// sh 'DC down -v'\necho 'DC down -v'\n  »sh 'DC up -d'", 0),
    ("Jenkinsfile", "«¦sh 'DC logs -f kafka; DC -f compose.yml ps; apt install docker-compose'»", 0),
    ("Jenkinsfile", "«¦sh 'DC -f web/compose.yml down -v'\nsh 'cd web && DC down -v'»", 0),
    ("Jenkinsfile", "«¦sh 'DC restart web'»", 0),
    ("web/justfile", "«¦a:\n  DC down -v»", 0),
    ("README.md", "«¦DC down -v»", 0),
    ("smoke-test.sh", "«¦DC down -v»", 0),
    ("orders_test.py", "«¦run('DC down -v')»", 0),
];

const TASKS: &str = r#"{"scripts": {
  "db:wipe": "docker compose down -v",
  "fresh": "npm run db:wipe",
  "stop": "docker compose down"
}}"#;

const BESIDE_TASKS: &[Edit] = &[
    ("Jenkinsfile", "«¦sh 'npm run db:wipe'»", 1),
    ("Jenkinsfile", "«¦sh 'yarn --silent fresh'»", 1),
    ("Jenkinsfile", "«¦sh 'bash -e tools/zap.sh'»", 1),
    ("ship.py", "«¦run(['python3', 'tools/purge.py'])»", 1),
    ("Jenkinsfile", "def zap() {\n  sh 'DC down -v'\n}\n«¦zap()»", 4),
    ("justfile", "zap:\n  DC down --volumes\nship: «¦zap»\n  true", 3),
    ("Taskfile.yml", "tasks:\n  zap:\n    cmds:\n      - DC down -v\n  ship:\n    deps: [«¦zap»]", 6),
    ("Jenkinsfile", "«¦sh 'docker volume prune -af'»", 1),
    (".gitlab-ci.yml", ".zap:\n  script: DC down -v\nship:\n  extends: «.base¦.zap»", 4),
    (".gitlab-ci.yml", "build:\n  script: DC down -v\npack:\n  «¦needs: [build]\n  script: make build»", 0),
    ("Jenkinsfile", "«sh 'npm run db:wipe'¦»", 0),
    ("Jenkinsfile", "«¦sh 'npm run stop; ./build fresh; chmod +x tools/zap.sh; other/zap.sh'»", 0),
    ("Makefile", ".PHONY: clean «¦jar»\nclean:\n\tDC down -v\njar:\n\tmvn clean package", 0),
    ("smoke-test.sh", "«¦npm run db:wipe»", 0),
];

const SERVICES: &str = "services:
  api: {image: api}
  worker: {image: worker, depends_on: [kafka]}
  front: {image: front, depends_on: [worker]}
  backup: {image: backup, volumes: ['data:/d']}
";

const BESIDE_SERVICES: &[Edit] = &[
    ("Jenkinsfile", "«¦sh 'DC up -d api; DC up --no-deps front'»", 0),
    ("up.sh", "DC up -d\n«¦DC run --rm api migrate»", 0),
    ("up.sh", "DC up -d\n«¦DC exec -T kafka /opt/kafka/bin/kafka-topics.sh --create --topic a»", 0),
    ("up.sh", "DC up -d\n«¦DC exec -T kafka /opt/kafka/bin/kafka-topics.sh --delete --topic a»", 2),
    ("up.sh", "DC up -d\n«¦DC exec kafka sh -c '/opt/kafka/bin/kafka-topics.sh --list; tidy'»", 2),
    ("up.sh", "DC up -d\n«¦DC run --no-deps backup tidy»", 2),
    ("up.sh", "DC up -d\n«¦DC exec backup tidy»", 2),
    ("up.sh", "DC up -d\n«¦DC exec api kafka-topics.sh --delete --topic a»", 2),
    ("Jenkinsfile", "«¦sh 'DC up -d front'»", 1),
    ("Jenkinsfile", "«¦sh 'DC up -d --scale api=2'»", 1),
    ("Jenkinsfile", "«¦sh 'DC up -d api $MORE'»", 1),
    ("Jenkinsfile", "«¦sh 'DC up -d --remove-orphans api'»", 1),
];

const WITH_OVERLAY: &[Edit] = &[
    (".env", "A=1\n«COMPOSE_FILE=compose.yml:compose.fast.yml¦»", 2),
    ("live.env", "COMPOSE_FILE=compose.yml«:compose.fast.yml¦»", 1),
    ("justfile", "all := '-f compose.yml «-f compose.fast.yml¦»'\nup:\n  DC {{all}} up", 3),
    (".env", "A=«1¦2»\nCOMPOSE_FILE=compose.yml:compose.fast.yml", 0),
];

/// Beside a `deploy.sh` that sources `./.env.$1`. The node uses `DATA`.
const WITH_VARIABLE: &[Edit] = &[
    (".env.live", "A=1\nDATA=«/a¦/b»", 2),
    ("site.mk", "export DATA ?= «/a¦/b»", 1),
    ("vars.sh", "export A=1 DATA=«/a¦/b»", 1),
    (".gitlab-ci.yml", ".up:\n  script: DC up -d\nship:\n  extends: .up\n  variables:\n    DATA: «/a¦/b»", 6),
    (".env.live", "A=«1¦2»\nDATA=/a", 0),
    ("docs/Makefile", "DATA = «a¦b»\nhtml:\n\tsphinx-build $(DATA)", 0),
    (".env.template", "DATA=«/a¦/b»", 0),
    (".env.example", "DATA=«/a¦/b»", 0),
    ("report.sh", "DATA=«/a¦/b»\nwc -l \"$DATA\"", 0),
    ("tests/.env", "DATA=«/a¦/b»", 0),
];

const WITH_WRAPPER: &[Edit] = &[
    ("up.sh", "dc() {\n  DC \"$@\"\n}\ndc down«¦ -v»", 4),
    ("up.sh", ". ./lib.sh\nif true; then stack down«¦ -v»; fi", 2),
    ("up.sh", "dc() {\n  DC \"$@\"\n}\ndc logs«¦ -f»", 0),
    ("up.sh", "web() {\n  DC -f web/compose.yml \"$@\"\n}\nweb down«¦ -v»", 0),
    ("up.sh", "dc() {\n  DC \"$@\"\n}\nlive() {\n  dc -p live \"$@\"\n}\nlive down«¦ -v»", 7),
    ("other.sh", "stack down«¦ -v»", 0),
];

const WITH_FOLDER: &[Edit] = &[
    ("justfile", "«¦a:\n  rm -rf ./data/*»", 2),
    ("crontab", "«¦@daily tidy /srv/shop/data»", 1),
    ("app.js", "«¦import data from './data'»", 0),
    ("justfile", "«¦a:\n  rm -rf web/data»", 0),
];

const ON_HOST: &[Edit] = &[
    ("cron.d/tidy", "«¦@daily root find /srv/kafka/one -mtime +1 -delete»", 1),
    ("cron.d/tidy", "«¦@daily root find /srv -name '*.log' -delete»", 1),
    ("cron.d/tidy", "«¦@daily root gzip /srv/kafka/o*/*/*»", 1),
    ("tmpfiles.conf", "e /srv/kafka - - - «-¦1d»", 1),
    ("rotate", "/srv/kafka/one/*/*.log {\n  daily\n«¦  copytruncate\n»}", 3),
    ("fstab", "«/dev/sdb /srv/kafka/one xfs defaults¦»", 1),
    ("tidy.sh", "TOP=${TOP:-/srv/kafka}\n«¦rm -r \"$TOP/one\"»", 2),
    ("tidy.sh", "cd /srv/kafka/one\n«¦rm -r orders-*»", 2),
    ("tidy.py", "DIR = '/srv/kafka/one'\n«¦shutil.rmtree(DIR)»", 2),
    ("setup.sh", "«¦echo '@daily rm -r /srv/kafka/one' | crontab -»", 1),
    ("setup.sh", "«¦echo '@daily root rm -r /srv/kafka/one' > /etc/cron.d/a»", 1),
    ("setup.sh", "cat > /etc/cron.d/a <<E\n«¦@daily root rm -r /srv/kafka/one\n»E", 2),
    (".gitlab-ci.yml", "a:\n  script:\n  - ssh k «uptime¦rm -r /srv/kafka/one»", 3),
    ("cron.d/kafka", "«¦@daily kafka rm /var/log/kafka/* /srv/kafka/one-old /srv/*.tgz»", 0),
    ("cron.d/tidy", "«¦# rm -r /srv/kafka/one\n@daily root df /srv»", 0),
    ("cron.d/tidy", "@daily root du /srv/kafka/one\n«¦@daily root DC down -v»", 0),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("unfollowed::volume", |c| {
            check(c, &[("compose.yml", COMPOSE), ("web/compose.yml", WEB)], WITH_VOLUME)
        }),
        trial("unfollowed::tasks", |c| {
            let (shell, python) = ("docker compose down -v\n", "os.system('docker compose down -v')\n");
            let files = [
                ("compose.yml", COMPOSE),
                ("package.json", TASKS),
                ("tools/zap.sh", shell),
                ("tools/purge.py", python),
            ];
            check(c, &files, BESIDE_TASKS)
        }),
        trial("unfollowed::services", |c| {
            check(c, &[("compose.yml", &COMPOSE.replace("services:\n", SERVICES))], BESIDE_SERVICES)
        }),
        trial("unfollowed::overlay", |c| {
            check(c, &[("compose.yml", COMPOSE), ("compose.fast.yml", DISK)], WITH_OVERLAY)
        }),
        trial("unfollowed::folder", |c| {
            check(c, &[("compose.yml", COMPOSE), (".env", "DATA=./data\n")], WITH_FOLDER)
        }),
        trial("unfollowed::variables", |c| {
            let script = "set -a\n. \"./.env.$1\"\ndocker compose up -d\n";
            check(c, &[("compose.yml", COMPOSE), ("deploy.sh", script)], WITH_VARIABLE)
        }),
        trial("unfollowed::wrappers", |c| {
            let library = "stack() {\n  docker compose -f compose.yml \"$@\"\n}\n";
            check(c, &[("compose.yml", COMPOSE), ("web/compose.yml", WEB), ("lib.sh", library)], WITH_WRAPPER)
        }),
        trial("unfollowed::limits", limits),
        trial("unfollowed::the line is quoted", quoted),
        trial("unfollowed::host", |c| {
            check(c, &[("server.properties", &SERVER.replace("=store", "=/srv/kafka/one"))], ON_HOST)
        }),
    ]
}

fn limits(c: &mut Complaints) {
    let chain = Vec::from_iter((1..30).map(|step| format!("t{step}:\n  just t{}\n", step + 1))).concat();
    let tasks = format!("{chain}t30:\n  docker compose down -v\n");
    let (names, options, folders) = ("cache ".repeat(60), "--profile a ".repeat(60), "a_".repeat(20));
    check(
        c,
        &[("compose.yml", COMPOSE), ("justfile", &tasks)],
        &[
            ("Jenkinsfile", "«¦sh 'just t1'»", 1),
            ("ship.ps1", &format!("$ALL = '{names} shop_data'\n«¦docker volume rm $ALL»"), 2),
            ("ship.ps1", &format!("$ALL = '{names} shop_data'\ndocker volume rm $ALL\n«¦whoami»"), 0),
            ("ship.ps1", &format!("«¦DC {options} down -v»"), 1),
            ("ship.ps1", &format!("«¦docker volume rm {folders}data»"), 1),
        ],
    );
}

fn quoted(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "before/compose.yml", COMPOSE);
    run::write(folder.path(), "after/compose.yml", COMPOSE);
    run::write(
        folder.path(),
        "after/Jenkinsfile",
        "sh 'sshpass -p tiger ssh k1 docker compose down -v; SALT=x7Kq2mPz9 PASSWORD=sesame notify'\n",
    );

    let out = run::run(folder.path(), &["changes", "--format=markdown", "--before", "before", "after"]).out;
    c.has(&out, &["needs review: kraftlint cannot evaluate this change", "docker compose down -v"]);
    c.lacks(&out, &["sesame", "x7Kq2mPz9", "tiger"]);
}

fn check(c: &mut Complaints, cluster: &[(&str, &str)], edits: &[(&str, &str, usize)]) {
    for (file, text, line) in edits {
        let (start, rest) = text.split_once('«').unwrap();
        let (edit, end) = rest.split_once('»').unwrap();
        let (old, new) = edit.split_once('¦').unwrap();

        let folder = scratch::new_folder();
        for (side, middle) in [("before", old), ("after", new)] {
            let side = folder.path().join(side);
            cluster.iter().for_each(|(name, content)| run::write(&side, name, content));
            run::write(&side, file, format!("{start}{middle}{end}\n").replace("DC", "docker compose"));
        }

        let out = run::run(folder.path(), &["changes", "--format=json", "--before", "before", "after"]).out;
        let plan: Value = serde_json::from_str(&out).unwrap();
        let unknown = plan["unknown"].to_string();
        let is_right = match line {
            0 => plan["certain"] == true,
            _ => plan["certain"] == false && unknown.contains(&format!("after/{file}:{line}")),
        };
        c.check(is_right, || format!("{file}: {text:?}: {} {unknown}", plan["verdict"]));
    }
}
