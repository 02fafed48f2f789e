//! The commands that start a Compose project choose its disks, and may delete them.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");
const WORKFLOW: &str = ".github/workflows/main.yml";

/// A file, its text with `DC` for `docker compose`, and the options of the step; `None` if they are not known.
const STEPS: &[(&str, &str, Option<&str>)] = &[
    ("up.sh", "DC up -d", Some("")),
    ("up.sh", "DC -p live up -d", Some("-p live ")),
    ("up.sh", "P=live\nsudo DC --project-name=$P up -d", Some("-p live ")),
    ("up.sh", "export COMPOSE_PROJECT_NAME=live\nDC up -d", Some("-p live ")),
    ("up.sh", "ssh box 'cd /srv/shop && DC -p live up -d'", Some("-p live ")),
    ("bin/up.sh", "cd \"$(dirname \"$0\")/..\"\nDC --env-file a.env up", Some("--env-file a.env ")),
    ("Makefile", "C = DC -p live\nup:\n\t$(C) up -d\ntest:\n\tDC -p t up", Some("-p live ")),
    (
        "shop.service",
        "[Service]\nWorkingDirectory=/srv/shop\nExecStart=/usr/bin/DC -p live up",
        Some("-p live "),
    ),
    (
        "shop.service",
        "[Service]\nExecStart=DC -f /srv/shop/compose.yml -p live up",
        Some("-p live -f /srv/shop/compose.yml "),
    ),
    (".gitlab-ci.yml", "ship:\n  script:\n    - DC -p live up -d", Some("-p live ")),
    ("up.sh", "# DC -p old up\necho DC -p old up", None),
    ("up.sh", "DC -p \"$1\" up -d", None),
    ("up.sh", "DC --env-file \"$1\" up -d", None),
    ("up.sh", "DC --env-file /etc/shop.env up -d", None),
    ("up.sh", "cd web\nDC -p web up -d", None),
    ("Makefile", "a:\n\tDC -p a up\nb:\n\tDC -p b up", None),
];

/// A file, its text with `<before|after>` for the edit, and the rule that must report it.
const EDITS: &[(&str, &str, &str)] = &[
    ("up.sh", "DC <|-p live> up -d", "KL952"),
    ("up.sh", "DC --env-file <a|b>.env up -d", "KL952"),
    ("up.sh", "DC <--env-file a.env|> up -d", "KL952"),
    // That file may set DATA.
    ("up.sh", "DC -p <a|b> --env-file /etc/shop.env up -d", ""),
    ("Makefile", "dev:\n\tDC up\nlive:\n\tDC -p <a|b> up", "KL952"),
    ("Makefile", "P = <a|b>\nup:\n\tDC -p $(P) up", "KL952"),
    ("up.sh", "DC <|-p shop> up -d", ""),
    ("up.sh", "DC --env-file <a|same>.env up -d", ""),
    ("up.sh", "DC -p <a|b> --env-file a.env up -d", ""),
    ("up.sh", "<DC -p live up -d|>", ""),
    ("up.sh", "<|DC -p live up -d>", ""),
    ("Makefile", "a:\n\tDC -p a up\n<|b:\n\tDC -p b up>", ""),
    ("smoke-test.sh", "DC -p <a|b> up -d", ""),
    ("up.sh", "DC down <|--volumes> || true\nDC up -d", "KL974"),
    ("up.sh", "go() {\n DC down <|-v>\n DC up -d\n}\ngo", "KL974"),
    ("Makefile", "stop:\n\tDC down <|-v>\nup: stop\n\tDC up -d", "KL974"),
    ("Makefile", "clean:\n\tDC down -v\nup:\n<|\t$(MAKE) clean\n>\tDC up -d", "KL974"),
    ("shop.service", "[Service]\nExecStart=DC up\nExecStop=DC down <|-v>", "KL974"),
    (
        WORKFLOW,
        "jobs:\n a:\n  runs-on: self-hosted\n  steps:\n  - run: DC down <|-v>\n  - run: DC up",
        "KL974",
    ),
    (WORKFLOW, "jobs:\n a:\n  runs-on: ubuntu-24.04\n  steps:\n  - run: DC down <|-v>\n  - run: DC up", ""),
    ("up.sh", "<|if [ \"$1\" = new ]; then DC down -v; fi>\nDC up -d", ""),
    ("up.sh", "case $1 in\nup) DC up;;\n<|new) DC down -v; DC up;;>\nesac", ""),
    ("up.sh", "<|DC -p other down -v>\nDC up -d", ""),
    ("up.sh", "<|DC down -v web>\nDC up -d", ""),
    ("up.sh", "DC down -v\nDC up <|-d>", ""),
    ("try.sh", "DC down <|-v>\nDC up -d\n./check\nDC down", ""),
    ("Makefile", "up:\n\tDC up -d\n<|update:\n\tDC down -v\n\tDC up -d>", "KL974"),
    ("Makefile", "up:\n\tDC up -d\n<|again:\n\tDC down -v\n\tDC up -d>", ""),
    ("Makefile", "stop:\n\tDC down <|-v>\nup:\n\tDC up -d", ""),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("launch::steps", steps),
        trial("launch::edits", edits),
        trial("launch::a key is not a secret", key_of_function),
    ]
}

/// What follows `set_key` looks like a secret.
fn key_of_function(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let script = "set_key() { echo \"$1=$2\" >> /tmp/k.properties; }\necho process.roles=broker > /tmp/k.properties\n\
                  set_key num.io.threads $N\nexec /opt/kafka/bin/kafka-server-start.sh /tmp/k.properties\n";
    for (side, threads) in [("before", 4), ("after", 6)] {
        let service = format!(
            "image: apache/kafka:4.1.0, command: sh /go.sh, volumes: ['./go.sh:/go.sh'], environment: [N={threads}]"
        );
        run::write(&folder.path().join(side), "compose.yml", format!("services:\n  kafka: {{{service}}}\n"));
        run::write(&folder.path().join(side), "go.sh", script);
    }
    c.has(
        &run::run(folder.path(), &["changes", "--before", "before", "after"]).out,
        &["num.io.threads: 4 -> 6"],
    );
}

fn steps(c: &mut Complaints) {
    for (file, text, options) in sample::rows(STEPS) {
        let plan = plan(file, [text, text], &COMPOSE.replace("4.1.0", "4.1.1"));
        let step = format!(": docker compose {}up -d --no-deps kafka ", options.unwrap_or_default());
        let caveats = plan.matches("with the options that the cluster was started with").count();
        c.check(plan.contains(&step) && caveats == 1, || format!("{text:?}: {plan}"));
    }
}

fn edits(c: &mut Complaints) {
    for (file, text, expected) in sample::rows(EDITS) {
        let (start, rest) = text.split_once('<').unwrap();
        let (edit, end) = rest.split_once('>').unwrap();
        let (old, new) = edit.split_once('|').unwrap();

        let plan = plan(file, [&format!("{start}{old}{end}"), &format!("{start}{new}{end}")], COMPOSE);
        let found = String::from_iter(
            ["KL952", "KL974"].into_iter().filter(|code| plan.contains(&format!("[{code}]"))),
        );
        c.check(found == *expected, || format!("{text:?}: {plan}"));
    }
}

/// The plan, on one line.
fn plan(file: &str, [old, new]: [&str; 2], later_compose: &str) -> String {
    let folder = scratch::new_folder();
    for (side, text, compose) in [("before", old, COMPOSE), ("after", new, later_compose)] {
        let side = folder.path().join(side);
        run::write(&side, "compose.yml", compose);
        run::write(&side, file, text.replace("DC", "docker compose") + "\n");
        for (name, disk) in [("a.env", "a"), ("same.env", "a"), ("b.env", "b")] {
            run::write(&side, name, format!("DATA=/mnt/{disk}\n"));
        }
    }

    let ran = run::run(folder.path(), &["changes", "--before", "before", "after"]);
    assert!(ran.out.contains("Verdict") || ran.code == 0, "{}", ran.err);
    Vec::from_iter(ran.out.split_whitespace()).join(" ")
}
