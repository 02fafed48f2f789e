//! What kraftlint cannot follow in a script stays "not known" or "needs review".

use libtest_mimic::Trial;

use super::plain_values::{Files, cluster, plan, revisions, severity, words, written};
use crate::harness::support::{Complaints, run, trial};

const REVIEW: &str = "needs review";
const LOAD: &str = "set -a\n. ./.env\n";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("safety_nets::a variable that a command uses", variable_of_command),
        trial("safety_nets::a variable that only Compose reads", variable_of_compose),
        trial("safety_nets::a reviewed variable", reviewed_variable),
        trial("safety_nets::a script that writes .env", written_value),
        trial("safety_nets::a script that creates and loads .env", created_file),
        trial("safety_nets::profiles in an env file that was not read", profiles),
        trial("safety_nets::an overlay for another machine", remote_overlay),
        trial("safety_nets::an overlay for a job", overlay_of_job),
    ]
}

fn variable_of_command(c: &mut Complaints) {
    let script = |commands: &str| format!("{LOAD}{commands}");
    for (file, text, name) in [
        ("Makefile", "include .env\nup:\n\tDC -p $(PROJECT) up -d".to_owned(), "PROJECT"),
        ("Makefile", "include .env\nRUN = DC -p $(PROJECT)\nup:\n\t$(RUN) up -d".to_owned(), "PROJECT"),
        ("Makefile", "include vars.mk\nup:\n\tDC -p $(PROJECT) up -d".to_owned(), "PROJECT"),
        ("justfile", "set dotenv-load\nup:\n    DC -p $PROJECT up -d".to_owned(), "PROJECT"),
        ("up.sh", ". \"${ENV_FILE:-.env}\"\nDC -p \"$PROJECT\" up -d".to_owned(), "PROJECT"),
        ("up.sh", script("run=\"DC -p $PROJECT\"\n$run up -d"), "PROJECT"),
        ("up.sh", script("DC -p \"$PROJECT\" up -d"), "PROJECT"),
        ("up.sh", script("DC -p \"$NAME\" up -d"), "TEAM"),
        ("up.sh", script("docker stack deploy -c compose.yml \"$PROJECT\""), "PROJECT"),
        ("up.sh", script("DC up -d"), "DOCKER_HOST"),
        ("up.sh", script("if [ \"$WIPE\" = new ]; then DC down -v; fi\nDC up -d"), "WIPE"),
        ("up.sh", script("python3 prepare.py\nDC up -d"), "DISK"),
    ] {
        let [old, new] = ["old", "new"].map(|value| format!("{name}={value}\nNAME=${{TEAM}}-shop"));
        let helpers = [("prepare.py", "wipe(os.environ['DISK'])"), ("vars.mk", "include .env")];
        let compose = cluster();
        let same = [&[("compose.yml", &*compose), (file, &text)], &helpers[..]].concat();
        let ran = plan(&same, &[(".env", &old)], &[(".env", &new)]);
        c.check(ran.out.contains(REVIEW), || format!("{name} in {text:?}: {}", ran.out));
    }
}

fn variable_of_compose(c: &mut Complaints) {
    let compose =
        cluster().replace("      KAFKA_LOG", "      KAFKA_NUM_IO_THREADS: ${THREADS}\n      KAFKA_LOG");
    let makefile = "include .env\nexport\nup:\n\tDC -p $(PROJECT) up -d\nshell:\n\tpsql -U $(USER_NAME)";
    let before = "PROJECT=shop\nTHREADS=8\nUSER_NAME=ann";
    for (after, verdict) in [
        ("PROJECT=shop\nTHREADS=16\nUSER_NAME=ann", "Verdict: rolling restart\n"),
        ("USER_NAME=bob\nTHEME=dark\nTHREADS=8\n# The name.\nPROJECT=shop", "Verdict: nothing to do\n"),
    ] {
        let ran = plan(
            &[("compose.yml", &compose), ("Makefile", makefile)],
            &[(".env", before)],
            &[(".env", after)],
        );
        c.has(&ran.out, &[verdict]);
    }
}

fn reviewed_variable(c: &mut Complaints) {
    let same = [("compose.yml", &*cluster()), ("Makefile", "include .env\nup:\n\tDC -p $(PROJECT) up -d")];
    for (after, code) in
        [("PROJECT=store", 1), ("# kraftlint: ignore[KL903] volumes copied\nPROJECT=store", 0)]
    {
        let folder = revisions(&same, &[(".env", "PROJECT=shop")], &[(".env", after)]);
        let ran = run::run(folder.path(), &["changes", "--strict", "--before", "before", "after"]);
        c.equal(after, &code, &ran.code);
    }
}

fn written_value(c: &mut Complaints) {
    for (script, is_known) in [
        ("echo ID3=2 > .env\nDC up -d", false),
        ("cat > .env <<END\nID3=2\nEND\nDC up -d", false),
        ("sed -i 's/^ID3=.*/ID3=2/' .env\nDC up -d", false),
        ("ID3=2 envsubst < env.in > .env\nDC up -d", false),
        ("printf 'ID3=%s' \"$1\" > run.vars\nDC --env-file run.vars up -d", false),
        ("echo ID3=3 > .env\nDC up -d", true),
        ("ID3=2\nDC up -d > /dev/null", true),
    ] {
        let folder = written(&[("compose.yml", &cluster()), ("up.sh", script)]);
        let summary = words(&run::run(folder.path(), &["."]).err);
        c.check(summary.contains("ok node ids") == is_known, || format!("{script:?}: {summary}"));
    }
}

fn created_file(c: &mut Complaints) {
    let wrong_default = cluster().replace("${ID3:-3}", "${ID3:-2}");
    for (first_command, example, expected) in [
        ("cp .env.example .env", "ID3=3", "info"),
        ("get-secrets > .env", "", "info"),
        ("cp .env.example .env", "ID3=2", "error"),
        ("cp .env.example .env", "THEME=dark", "error"),
        ("echo COMMIT=$1 >> .env", "", "error"),
        ("cp logo.png public/", "ID3=3", "info"),
        ("cp logo.png public/", "", "error"),
    ] {
        let script = format!("{first_command}\n{LOAD}DC up -d");
        let folder =
            written(&[("compose.yml", &wrong_default), ("up.sh", &script), (".env.example", example)]);
        c.equal(
            &format!("{first_command} with {example}"),
            &expected,
            &severity(&folder, "KL101", &[]).as_str(),
        );
    }
}

fn profiles(c: &mut Complaints) {
    let compose = cluster().replace("    image:", "    profiles: [kafka]\n    image:")
        + "  shop: {image: 'shop:1', depends_on: [kafka1]}";
    for (file, text, expected) in [
        ("Makefile", "include .env\nexport\nup:\n\tDC up -d", "none"),
        ("up.sh", "set -a\n. ./.env\nDC up -d", "none"),
        ("up.sh", "set -a\n[ -f local.env ] && . ./local.env\nDC up -d", "none"),
        ("up.sh", "echo COMPOSE_PROFILES=kafka >> .env\nDC up -d", "none"),
        ("up.sh", "cp kafka.env.example .env\nDC up -d", "none"),
        ("up.sh", "cp plain.env.example .env\nDC up -d", "warning"),
        ("up.sh", "DC up -d", "warning"),
    ] {
        let examples = [("kafka.env.example", "COMPOSE_PROFILES=kafka"), ("plain.env.example", "THEME=dark")];
        let folder = written(&[&[("compose.yml", &*compose), (file, text)], &examples[..]].concat());
        c.equal(text, &expected, &severity(&folder, "KL637", &[]).as_str());
    }
}

fn remote_overlay(c: &mut Complaints) {
    let base = format!("name: shop\n{}", cluster());
    let overlay =
        |hours| format!("services:\n  kafka1:\n    environment: {{KAFKA_LOG_RETENTION_HOURS: {hours}}}");
    let (dev, prod) = (overlay(24), overlay(720));
    let up = "compose -f compose.yml -f compose.prod.yml up -d";
    for (command, is_remote) in [
        (format!("ssh prod.example.com \"cd /opt/mq && docker {up}\""), true),
        (format!("docker --context prod {up}"), true),
        (format!("DOCKER_HOST=ssh://prod.example.com docker {up}"), true),
        (format!("docker context use prod\n\tdocker {up}"), true),
        (format!("DOCKER_HOST=unix:///run/podman.sock docker {up}"), false),
        (format!("docker {up}"), false),
    ] {
        let makefile = format!("dev:\n\tDC -f compose.yml -f compose.dev.yml up -d\nprod:\n\t{command}");
        let same: Files<'_> = &[("compose.yml", &base), ("compose.dev.yml", &dev), ("Makefile", &makefile)];
        let ran = plan(same, &[("compose.prod.yml", &prod)], &[]);
        c.check(ran.out.contains("[KL970]") == is_remote, || format!("{command}: {}", ran.out));
    }
}

fn overlay_of_job(c: &mut Complaints) {
    let base = format!("name: shop\n{}", cluster());
    let overlay = "services:\n  kafka1:\n    environment: {KAFKA_LOG_RETENTION_HOURS: 1}";
    for (runner, keeps_data) in [("self-hosted", true), ("ubuntu-latest", false)] {
        let workflow = format!(
            "on: push\njobs:\n  start:\n    runs-on: {runner}\n    steps:\n    - run: DC -f compose.yml -f compose.job.yml up -d"
        );
        let same: Files<'_> = &[("compose.yml", &base), ("Makefile", "up:\n\tDC up -d")];
        let ran = plan(same, &[("compose.job.yml", overlay), (".github/workflows/main.yml", &workflow)], &[]);
        c.check(ran.out.contains("[KL970]") == keeps_data, || format!("{runner}: {}", ran.out));
    }
}
