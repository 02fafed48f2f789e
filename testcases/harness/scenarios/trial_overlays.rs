//! An overlay for CI, tests, debugging, development or staging does not show that nobody runs its base.

use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, scratch, trial};

const BASE: &str = "\
name: wood
volumes: {first: , second: }
services:
  oak:
    image: apache/kafka:4.1.0
    volumes: ['first:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: /var/lib/kafka/data
";

/// A client whose messages the base rejects.
const SHOP: &str = "  shop:
    image: shop
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: oak:9092
      SPRING_KAFKA_PRODUCER_PROPERTIES_MAX_REQUEST_SIZE: 6000000
";

/// An overlay that replaces the volume of the base, and accepts the messages of its client.
const HIDING: &str = "\
services:
  oak:
    volumes: [{type: tmpfs, target: /var/lib/kafka/data}]
    environment: {KAFKA_MESSAGE_MAX_BYTES: 7000000}
";

/// An overlay that keeps the data in the volume which [`moved`] gives the base.
const OWN_VOLUME: &str = "services:\n  oak:\n    volumes: ['second:/var/lib/kafka/data']";

const HEAP: &str = "services:\n  oak:\n    environment: {KAFKA_HEAP_OPTS: -Xmx2g}\n";
const WORKFLOW: &str = ".github/workflows/main.yml";
const DOTENV: (&str, &str) = (".env", "COMPOSE_FILE=compose.yml:compose.dev.yml");
const DEV_COMMAND: (&str, &str) = ("up.sh", "DC -f compose.yml -f compose.dev.yml up -d");

/// A setting that Kafka does not know, as a further line of [`BASE`].
const TYPO: &str = "      KAFKA_NUM_PARTITONS: 3\n";

/// Files with `DC` for `docker compose`.
type Files<'f> = &'f [(&'f str, &'f str)];

/// The path of a base, and the files beside it, with which the base is checked without the overlay [`HIDING`].
const CHECKED: [(&str, Files<'_>); 19] = [
    ("compose.yml", &[("compose.ci.yml", HIDING)]),
    ("compose.yml", &[("compose.debug.yml", HIDING)]),
    ("compose.yml", &[("compose.dev.yml", HIDING), ("compose.staging.yml", HIDING)]),
    ("compose.yml", &[("compose.local.yml", HIDING), ("compose.jvm.yml", HEAP)]),
    ("compose.yml", &[("compose.e2e.yml", HIDING), ("compose.prod.yml", HEAP)]),
    ("compose.yml", &[("compose.dev.yml", HIDING), ("up.sh", "DC -f compose.yml -f compose.dev.yml up -d")]),
    ("compose.yml", &[("compose.dev.yml", HIDING), DOTENV, ("README.md", "Run `DC -f compose.yml up -d`.")]),
    ("compose.yml", &[("compose.dev.yml", HIDING), DOTENV, ("tests/run.sh", "DC -f compose.yml up -d")]),
    ("compose.yml", &[("compose.dev.yml", HIDING), DOTENV, ("compose.server.yml", HEAP)]),
    (
        "prod/compose.yml",
        &[("dev/compose.yml", HIDING), ("dev/.env", "COMPOSE_FILE=../prod/compose.yml:compose.yml")],
    ),
    (
        "compose.yml",
        &[
            ("compose.fast.yml", HIDING),
            (
                WORKFLOW,
                "jobs:\n a:\n  runs-on: ubuntu-latest\n  steps:\n  - run: DC -f compose.yml -f compose.fast.yml up -d",
            ),
        ],
    ),
    ("compose.yml", &[("tests/compose.yml", HIDING)]),
    ("prod/compose.yml", &[("dev/compose.yml", HIDING)]),
    ("prod/compose.yml", &[("dev/compose.yml", HIDING), ("staging/compose.yml", HIDING)]),
    ("mq/compose.yml", &[(".devcontainer/compose.yml", HIDING)]),
    ("base/compose.yml", &[("dev/compose.yml", HIDING), ("up.sh", "DC -f base/compose.yml up -d")]),
    ("compose.base.yml", &[("compose.dev.yml", HIDING), ("up.sh", "DC -f compose.base.yml up -d")]),
    ("compose.database.yml", &[("compose.dev.yml", HIDING)]),
    ("compose.yml", &[("compose.override.yml", HIDING), ("up.sh", "DC -f compose.yml up -d")]),
];

/// With these, nothing shows that the base runs by itself.
const NOT_CHECKED: [(&str, Files<'_>); 8] = [
    ("compose.yml", &[("compose.dev.yml", HIDING), DOTENV]),
    ("compose.yml", &[("compose.dev.yml", HIDING), DOTENV, ("up.sh", "DC up -d")]),
    ("compose.yml", &[("compose.override.yml", HIDING), ("compose.ci.yml", HIDING)]),
    ("compose.yml", &[("compose.prod.yml", HIDING), ("compose.dev.yml", HIDING)]),
    ("mq/compose.yml", &[("prod/compose.yml", HIDING), ("dev/compose.yml", HIDING)]),
    ("base/compose.yml", &[("dev/compose.yml", HIDING)]),
    ("docker-compose-common.yml", &[("docker-compose-dev.yml", HIDING)]),
    (
        "compose.base.yml",
        &[("compose.dev.yml", HIDING), ("up.sh", "DC -f compose.base.yml -f compose.dev.yml up -d")],
    ),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("trial_overlays::they hide no fault of the base", faults),
        trial("trial_overlays::they hide no change of the base", changes),
        trial("trial_overlays::they hide no change on hosts with env files", hosts),
        trial("trial_overlays::one is added or deleted", added_or_deleted),
        trial("trial_overlays::a deployment gets one", deployed),
        trial("trial_overlays::COMPOSE_FILE gains or loses one", chosen_by_dotenv),
        trial("trial_overlays::COMPOSE_FILE leaves the disks as they are", harmless_dotenv),
        trial("trial_overlays::a mount moves between the base and a deployed overlay", mount_moves),
        trial("trial_overlays::a mount moves on one of three hosts", mount_moves_on_one_host),
        trial("trial_overlays::an incomplete base gets no error", incomplete),
        trial("trial_overlays::a known fault reaches the base", spreads),
        trial("trial_overlays::settings know the base by its former name", former_name),
        trial("trial_overlays::one for another machine is deleted", deleted_on_machine),
        trial("trial_overlays::COMPOSE_FILE gains an overlay for production", dotenv_gains_production),
        trial("trial_overlays::the first overlay for production", first_production_overlay),
        trial("trial_overlays::another host may run the base alone", base_alone_elsewhere),
        trial("trial_overlays::one becomes the override file", becomes_override),
        trial("trial_overlays::a finding of the assumed base names [[project]]", names_project),
        trial("trial_overlays::an exact name selects its node", exact_names),
        trial("trial_overlays::what all overlays ignore is ignored for the base", ignored_in_all_overlays),
        trial("trial_overlays::a deletion is accepted for all overlays", deleted_in_all_overlays),
        trial("trial_overlays::saved files fill in the base and its overlay", saved_files),
    ]
}

fn write(folder: &TempDir, below: &str, files: Files<'_>) {
    for (name, text) in files {
        run::write(&folder.path().join(below), name, text.replace("DC ", "docker compose ") + "\n");
    }
}

fn run_on(files: Files<'_>, args: &[&str]) -> run::Ran {
    let folder = scratch::new_folder();
    write(&folder, "", files);
    run::run(folder.path(), args)
}

fn plan(before: Files<'_>, after: Files<'_>) -> run::Ran {
    let folder = scratch::new_folder();
    write(&folder, "before", before);
    write(&folder, "after", after);
    run::run(folder.path(), &["changes", "--before", "before", "after"])
}

/// The errors and warnings, as in `warning[KL401]`.
fn serious(files: Files<'_>) -> String {
    let out = run_on(files, &["--format", "concise"]).out;
    let codes = out.split(' ').filter(|word| word.starts_with("error[") || word.starts_with("warning["));
    Vec::from_iter(codes).join(" ")
}

/// Checks that the plan fails with exactly this `rule`, or passes if there is none.
fn expect_plan(before: Files<'_>, after: Files<'_>, rule: Option<&str>, c: &mut Complaints) {
    let ran = plan(before, after);
    let is_right = match rule {
        Some(rule) => ran.code == 1 && ran.out.contains(&format!("[{rule}]")),
        None => ran.code == 0,
    };
    c.check(is_right, || format!("{rule:?} from {before:?} to {after:?}: {}{}", ran.out, ran.err));
}

fn with<'f>(path: &'f str, text: &'f str, others: Files<'f>) -> Vec<(&'f str, &'f str)> {
    [&[(path, text)], others].concat()
}

fn moved(base: &str) -> String {
    base.replace("'first:", "'second:")
}

fn faults(c: &mut Complaints) {
    let base = format!("{BASE}{SHOP}");
    for (layouts, expected) in [(&CHECKED[..], "warning[KL401]"), (&NOT_CHECKED[..], "")] {
        for (path, others) in layouts {
            c.equal(
                &format!("{path} {others:?}"),
                &expected.to_owned(),
                &serious(&with(path, &base, others)),
            );
        }
    }

    let misdirected = base.replace("SERVERS: oak:9092", "SERVERS: oak:9093").replace("6000000", "1000000");
    let overlay = "services:\n  shop:\n    environment: {SPRING_KAFKA_BOOTSTRAP_SERVERS: 'oak:9092'}";
    c.has(&serious(&[("compose.yml", &misdirected), ("compose.dev.yml", overlay)]), &["error[KL802]"]);
}

fn changes(c: &mut Complaints) {
    for (path, others) in CHECKED {
        expect_plan(&with(path, BASE, others), &with(path, &moved(BASE), others), Some("KL952"), c);
    }
    let others = [("compose.override.yml", HIDING)];
    expect_plan(&with("compose.yml", BASE, &others), &with("compose.yml", &moved(BASE), &others), None, c);

    // The faults of such a base are only hints, but its data counts.
    let others = [("compose.ci.yml", HIDING)];
    let before = with("compose.base.yml", BASE, &others);
    expect_plan(&before, &with("compose.base.yml", &moved(BASE), &others), Some("KL952"), c);
}

fn hosts(c: &mut Complaints) {
    let base = BASE
        .replace("ID: 1", "ID: ${ID}")
        .replace("1@oak:9093", "1@h1:9093,2@h2:9093,3@h3:9093")
        .replace("//oak:", "//h${ID}:")
        .replace("    volumes: ['", "    network_mode: host\n    volumes: ['");
    let others = [
        ("compose.ci.yml", HIDING),
        ("hosts/h1.env", "ID=1"),
        ("hosts/h2.env", "ID=2"),
        ("hosts/h3.env", "ID=3"),
    ];
    expect_plan(
        &with("compose.yml", &base, &others),
        &with("compose.yml", &moved(&base), &others),
        Some("KL952"),
        c,
    );

    // Compose does not read this `.env` if a host passes its own file.
    let chosen = [("compose.dev.yml", OWN_VOLUME), (".env", "COMPOSE_FILE=compose.yml:compose.dev.yml")];
    let chosen = [&others[1..], &chosen].concat();
    expect_plan(
        &with("compose.yml", &base, &chosen),
        &with("compose.yml", &moved(&base), &chosen),
        Some("KL952"),
        c,
    );

    // Each host chooses the overlay, which replaces the volume of the base.
    let envs = [1, 2, 3].map(|id| format!("ID={id}\nCOMPOSE_FILE=compose.yml:compose.dev.yml"));
    let mut chosen = vec![("compose.dev.yml", OWN_VOLUME)];
    chosen.extend(others[1..].iter().zip(&envs).map(|((path, _), text)| (*path, text.as_str())));
    expect_plan(&with("compose.yml", &base, &chosen), &with("compose.yml", &moved(&base), &chosen), None, c);

    // A known fault of the hosts does not come back with the overlay.
    let folder = scratch::new_folder();
    write(&folder, "", &with("compose.yml", &base, &others[1..]));
    write(&folder, "", &[("hosts/h3.env", "ID=2")]);
    c.has(&run::run(folder.path(), &["."]).out, &["[KL101]"]);
    run::run(folder.path(), &["baseline", "create"]);
    write(&folder, "", &[("compose.ci.yml", HEAP)]);
    let ran = run::run(folder.path(), &["--baseline", "kraftlint-baseline.json"]);
    c.check(ran.code == 0, || ran.out);
}

fn added_or_deleted(c: &mut Complaints) {
    let stages: Files<'_> = &[("compose.prod.yml", HEAP), ("compose.dev.yml", HEAP)];
    let with_dev_command: Files<'_> =
        &[("compose.dev.yml", OWN_VOLUME), ("up.sh", "DC -f compose.yml -f compose.dev.yml up -d")];
    // The base has a warning, which the overlay inherits.
    let base = format!("{BASE}{TYPO}");
    let rows: [(&str, Files<'_>, (&str, &str)); 8] = [
        ("prod/compose.yml", &[], ("dev/compose.yml", HIDING)),
        ("prod/compose.yml", &[("dev/compose.yml", HEAP)], ("ci/compose.yml", HIDING)),
        ("compose.yml", &[], ("compose.ci.yml", HIDING)),
        ("compose.yml", &[], ("compose.dev.yml", OWN_VOLUME)),
        ("compose.yml", &[("up.sh", "DC up -d")], ("compose.debug.yml", HIDING)),
        ("compose.yml", with_dev_command, ("compose.jvm.yml", HEAP)),
        ("compose.yml", &[("compose.prod.yml", HEAP)], ("compose.e2e.yml", HIDING)),
        ("compose.yml", stages, ("compose.e2e.yml", HIDING)),
    ];
    for (path, others, (name, overlay)) in rows {
        let without = with(path, &base, others);
        expect_plan(&without, &with(name, overlay, &without), None, c);
        expect_plan(&with(name, overlay, &without), &without, None, c);
    }

    // Staging has data of its own, and so has dev if the base keeps none.
    let only_base = [("compose.yml", BASE)];
    expect_plan(&with("compose.staging.yml", OWN_VOLUME, &only_base), &only_base, Some("KL970"), c);
    let without_volume = BASE.replace("    volumes: ['first:/var/lib/kafka/data']\n", "");
    let only_base = [("compose.yml", without_volume.as_str())];
    expect_plan(&with("compose.dev.yml", OWN_VOLUME, &only_base), &only_base, Some("KL970"), c);
}

fn deployed(c: &mut Complaints) {
    let files = [("compose.yml", BASE), ("compose.ci.yml", HIDING)];
    let before = with("deploy.sh", "DC -f compose.yml up -d", &files);
    let after = with("deploy.sh", "DC -f compose.yml -f compose.ci.yml up -d", &files);
    expect_plan(&before, &after, Some("KL952"), c);
}

/// Checks the plan from each revision to the other.
fn expect_both_ways(one: Files<'_>, other: Files<'_>, rule: Option<&str>, c: &mut Complaints) {
    expect_plan(one, other, rule, c);
    expect_plan(other, one, rule, c);
}

fn chosen_by_dotenv(c: &mut Complaints) {
    for overlay in ["compose.staging.yml", "compose.dev.yml", "compose.debug.yml"] {
        let dotenv = format!("COMPOSE_FILE=compose.yml:{overlay}");
        let chosen = [("compose.yml", BASE), (overlay, OWN_VOLUME), (".env", &dotenv)];
        for other in [(".env", "TZ=UTC"), (".env", "COMPOSE_FILE=compose.yml"), ("notes.txt", "")] {
            expect_both_ways(&[("compose.yml", BASE), other], &chosen, Some("KL952"), c);
        }
        expect_both_ways(&with(".env", "TZ=UTC", &chosen[..2]), &chosen, Some("KL952"), c);
        // The `.env` may only have left git.
        expect_both_ways(&chosen[..2], &chosen, None, c);
    }
}

fn harmless_dotenv(c: &mut Complaints) {
    let dotenv = (".env", "COMPOSE_FILE=compose.yml:compose.dev.yml");
    let files = [("compose.yml", BASE), ("compose.dev.yml", OWN_VOLUME)];
    let chosen = with(dotenv.0, dotenv.1, &files);
    expect_both_ways(&[("compose.yml", &moved(BASE))], &chosen, None, c);

    // A command already starts the overlay.
    let command = "DC -f compose.yml -f compose.dev.yml up -d";
    expect_both_ways(&with("up.sh", command, &files), &chosen, None, c);
    expect_both_ways(&with("up.sh", command, &files), &with("up.sh", command, &chosen), None, c);

    // This `.env` does not apply to an `up` in the folder of the base.
    let in_own_folder = [
        ("prod/compose.yml", BASE),
        ("dev/compose.yml", OWN_VOLUME),
        ("dev/.env", "COMPOSE_FILE=../prod/compose.yml:compose.yml"),
    ];
    expect_plan(&in_own_folder[..1], &in_own_folder, None, c);
}

fn mount_moves(c: &mut Complaints) {
    let folded_base = moved(BASE);
    for (overlay, script) in [("compose.staging.yml", "deploy.sh"), ("compose.dev.yml", "start.sh")] {
        for prefix in ["", "ssh lab "] {
            let with_overlay = format!("{prefix}DC -f compose.yml -f {overlay} up -d");
            let alone = format!("{prefix}DC -f compose.yml up -d");
            let split = [("compose.yml", BASE), (overlay, OWN_VOLUME), ("deploy.sh", &with_overlay)];
            expect_both_ways(&split, &[("compose.yml", &folded_base), (script, &alone)], None, c);
            // The mount is not moved to the base.
            expect_both_ways(&split, &[("compose.yml", BASE), (script, &alone)], Some("KL952"), c);
        }
    }

    let with_overlay = "DC -f compose.yml -f compose.staging.yml up -d";
    let split = [("compose.yml", BASE), ("compose.staging.yml", OWN_VOLUME), ("deploy.sh", with_overlay)];
    let folded = [("compose.yml", folded_base.as_str()), ("deploy.sh", "DC up -d")];
    // No command names this overlay, so it is guessed to go with each start.
    expect_both_ways(
        &with("compose.jvm.yml", HEAP, &split),
        &with("compose.jvm.yml", HEAP, &folded),
        None,
        c,
    );
}

fn mount_moves_on_one_host(c: &mut Complaints) {
    let host = |id: u32| {
        BASE.replace("ID: 1", &format!("ID: {id}"))
            .replace("1@oak:9093", "1@h1:9093,2@h2:9093,3@h3:9093")
            .replace("//oak:", &format!("//h{id}:"))
            .replace("    volumes: ['", "    network_mode: host\n    volumes: ['")
    };
    let [first, second, third] = [1, 2, 3].map(host);
    let others = [("h2/compose.yml", second.as_str()), ("h3/compose.yml", &third)];
    let split = [
        ("h1/compose.yml", first.as_str()),
        ("h1/compose.staging.yml", OWN_VOLUME),
        ("h1/deploy.sh", "DC -f compose.yml -f compose.staging.yml up -d"),
    ];
    let folded_base = moved(&first);
    let folded = [("h1/compose.yml", folded_base.as_str()), ("h1/deploy.sh", "DC up -d")];
    expect_both_ways(&[&split[..], &others].concat(), &[folded, others].concat(), None, c);
}

fn incomplete(c: &mut Complaints) {
    let base = BASE.replace("apache/kafka:4.1.0", "confluentinc/cp-kafka:8.0.0");
    for name in ["CLUSTER_ID", "KAFKA_NODE_ID", "KAFKA_PROCESS_ROLES", "KAFKA_ADVERTISED_LISTENERS"] {
        let line = base.lines().find(|line| line.trim_start().starts_with(name)).unwrap();
        let (rest, overlay) =
            (base.replace(line, ""), format!("services:\n  oak:\n    environment:\n{line}"));
        c.equal(name, &String::new(), &serious(&[("compose.yml", &rest), ("compose.dev.yml", &overlay)]));
        // Production has no overlay that could supply it.
        c.has(&serious(&[("prod/compose.yml", &rest), ("dev/compose.yml", &overlay)]), &["error["]);
    }

    let two_voters = BASE.replace("1@oak:9093", "1@oak:9093,2@ash:9093");
    let (_, node) = two_voters.split_once("  oak:\n").unwrap();
    let node = node.replace("ID: 1", "ID: 2").replace("//oak", "//ash").replace("first:", "second:");
    let found =
        serious(&[("compose.yml", &two_voters), ("compose.dev.yml", &format!("{HEAP}  ash:\n{node}"))]);
    c.lacks(&found, &["KL118", "KL240"]);
}

fn spreads(c: &mut Complaints) {
    let limit = |bytes: u32| format!("      KAFKA_MESSAGE_MAX_BYTES: {bytes}\n");
    let overlay = format!("services:\n  oak:\n    environment:\n{}", limit(2_000_000));
    let [before, after] = [7_000_000, 2_000_000].map(|bytes| format!("{BASE}{}{SHOP}", limit(bytes)));

    let folder = scratch::new_folder();
    write(&folder, "", &[("compose.yml", &before), ("compose.dev.yml", &overlay)]);
    run::run(folder.path(), &["baseline", "create"]);
    let check = || run::run(folder.path(), &["--baseline", "kraftlint-baseline.json"]);
    c.equal("while the base is right", &0, &check().code);
    write(&folder, "", &[("compose.yml", &after)]);
    c.has(&check().out, &["[KL401]"]);
}

fn former_name(c: &mut Complaints) {
    let base = BASE.replace("KAFKA_NODE_ID: 1", "KAFKA_NODE_ID: 4");
    let files = [
        ("compose.yml", base.as_str()),
        ("compose.dev.yml", "services:\n  oak:\n    environment: {KAFKA_NODE_ID: 1}"),
    ];
    c.has(&serious(&files), &["error[KL114]"]);
    let settings = "[per-node-ignores]\n'base/oak' = ['KL114']";
    c.lacks(&serious(&with("kraftlint.toml", settings, &files)), &["KL114"]);
}

fn deleted_on_machine(c: &mut Complaints) {
    for (remaining, deleted, rule) in [
        ("docker --context lab", "docker --context lab", None),
        ("DOCKER_HOST=ssh://lab docker", "DOCKER_HOST=ssh://lab docker", None),
        ("ssh lab docker", "ssh lab docker", None),
        ("docker --context lab", "docker --context edge", Some("KL970")),
        ("docker", "docker --context lab", Some("KL970")),
        ("docker --context $(ONE)", "docker --context $(OTHER)", Some("KL970")),
    ] {
        let up = format!("up:\n\t{remaining} compose -f compose.yml up -d\n");
        let both = format!("{up}debug:\n\t{deleted} compose -f compose.yml -f compose.debug.yml up -d");
        let before = [("compose.yml", BASE), ("compose.debug.yml", HEAP), ("Makefile", &both)];
        expect_plan(&before, &[("compose.yml", BASE), ("Makefile", &up)], rule, c);
    }
}

fn dotenv_gains_production(c: &mut Complaints) {
    for (overlay, rule) in [(OWN_VOLUME, Some("KL952")), (HEAP, None)] {
        let files = [("compose.yml", BASE), ("compose.prod.yml", overlay)];
        let alone = with(".env", "COMPOSE_FILE=compose.yml", &files);
        expect_both_ways(&alone, &with(".env", "COMPOSE_FILE=compose.yml:compose.prod.yml", &files), rule, c);
    }
}

fn first_production_overlay(c: &mut Complaints) {
    let dev = [("compose.yml", BASE), ("compose.dev.yml", HEAP)];
    let prod = ("compose.prod.yml", OWN_VOLUME);
    let before = [&dev[..], &[DEV_COMMAND]].concat();
    let deploy = ("deploy.sh", "DC -f compose.yml -f compose.prod.yml up -d");
    for added in [&[prod][..], &[prod, deploy]] {
        let ran = plan(&before, &[&before, added].concat());
        c.equal("exit code", &0, &ran.code);
        c.has(&ran.out, &["counts as a new cluster"]);
    }

    // The existing command moves to the new overlay.
    expect_plan(&before, &[&dev[..], &[prod, ("up.sh", deploy.1)]].concat(), Some("KL952"), c);

    let may_run_alone: [Files<'_>; 3] =
        [&[], &[(".env.example", DOTENV.1)], &[("up.sh", "DC -f compose.yml -f compose.dev.yml logs")]];
    for commands in may_run_alone {
        let before = [&dev, commands].concat();
        expect_plan(&before, &with(prod.0, prod.1, &before), Some("KL952"), c);
    }
}

fn base_alone_elsewhere(c: &mut Complaints) {
    let signs = [
        ("ship.sh", "DC -f compose.yml -f compose.dev.yml build\nscp compose.yml mill:/srv/wood/"),
        ("site.yml", "- hosts: mill\n  tasks:\n  - copy: {src: compose.yml, dest: /srv/wood/}"),
        ("site.yml", "- hosts: mill\n  tasks:\n  - docker_compose_v2: {project_src: /srv/wood}"),
        ("fabfile.py", "def ship(host):\n    host.run('DC up -d')"),
        ("README.md", "Copy `compose.yml` to the server."),
    ];
    let near_misses = [
        ("ship.sh", "ssh mill DC -f compose.yml -f compose.dev.yml up -d"),
        ("ship.sh", "# Uses compose.yml.\nscp compose.yml \\\n  compose.dev.yml mill:\nssh mill DC logs"),
        ("site.yml", "- hosts: mill\n  tasks:\n  - copy: {src: other-compose.yml, dest: /srv/}"),
    ];
    let (with_shop, moved) = (format!("{BASE}{SHOP}"), moved(BASE));
    let expect_with_dotenv = |file, rule: Option<&str>, c: &mut Complaints| {
        let others = [("compose.dev.yml", HIDING), DOTENV, file];
        let is_checked = serious(&with("compose.yml", &with_shop, &others)).contains("KL401");
        c.equal(file.1, &rule.is_some(), &is_checked);
        expect_plan(&with("compose.yml", BASE, &others), &with("compose.yml", &moved, &others), rule, c);
    };
    expect_with_dotenv(("ship.sh", "ssh mill 'cd /srv/wood && DC up -d'"), Some("KL952"), c);
    expect_with_dotenv((".gitignore", ".env"), Some("KL952"), c);
    expect_with_dotenv((".gitignore", ".env.local"), None, c);

    for (files, rule) in [(&signs[..], Some("KL952")), (&near_misses, None)] {
        for &file in files {
            expect_with_dotenv(file, rule, c);
            let before = [("compose.yml", BASE), ("compose.dev.yml", HEAP), DEV_COMMAND, file];
            expect_plan(&before, &with("compose.prod.yml", OWN_VOLUME, &before), rule, c);
        }
    }

    // Adding or removing a sign changes no cluster.
    let files = [("compose.yml", BASE), ("compose.dev.yml", HIDING), DOTENV];
    expect_both_ways(&files, &with("README.md", "See `compose.yml`.", &files), None, c);
}

fn becomes_override(c: &mut Complaints) {
    let before = [("compose.yml", BASE), ("compose.dev.yml", OWN_VOLUME), DEV_COMMAND];
    let after = [("compose.yml", BASE), ("compose.override.yml", OWN_VOLUME)];
    let ran = plan(&before, &after);
    c.equal("exit code", &0, &ran.code);
    c.lacks(&ran.out, &["Retire", "Must restart"]);
    // Without the command, a plain `up` may have started the base, and now gets the other volume.
    expect_plan(&before[..2], &after, Some("KL952"), c);
}

fn names_project(c: &mut Complaints) {
    let base = format!("{BASE}{SHOP}");
    let files = [("compose.yml", base.as_str()), ("compose.dev.yml", HIDING)];
    c.has(&run_on(&files, &[]).out, &["[KL401]", "[[project]]"]);
    let settings = "[[project]]\nfiles = ['compose.yml', 'compose.dev.yml']";
    c.equal("after the advice", &0, &run_on(&with("kraftlint.toml", settings, &files), &[]).code);
    c.lacks(&run_on(&[files[0], ("compose.dev.yml", HEAP)], &[]).out, &["[[project]]"]);

    let plan_with = |overlay| {
        let others = [("compose.dev.yml", overlay)];
        plan(&with("compose.yml", BASE, &others), &with("compose.yml", &moved(BASE), &others)).out
    };
    c.has(&plan_with(HIDING), &["[KL952]", "[[project]]"]);
    c.lacks(&plan_with(HEAP), &["[[project]]"]);
}

fn exact_names(c: &mut Complaints) {
    let files = [("compose.yml", BASE), ("compose.dev.yml", HIDING)];
    for (name, has_overlay) in [("oak", false), ("base/oak", false), ("dev/oak", true)] {
        let ran = run_on(&files, &["show", "--format", "properties", "--node", name]);
        c.equal(name, &(0, has_overlay), &(ran.code, ran.out.contains("message.max.bytes")));
    }
}

fn ignored_in_all_overlays(c: &mut Complaints) {
    let base = format!("{BASE}{TYPO}");
    let one = [("compose.yml", base.as_str()), ("compose.dev.yml", HEAP)];
    let two = with("compose.ci.yml", HIDING, &one);
    let only_dev = "[per-node-ignores]\n'dev/oak' = ['KL501']";
    let both = format!("{only_dev}\n'ci/oak' = ['KL501']");
    c.lacks(&serious(&with("kraftlint.toml", &both, &two)), &["KL501"]);
    c.has(&serious(&with("kraftlint.toml", only_dev, &two)), &["KL501"]);
    c.has(&serious(&with("kraftlint.toml", only_dev, &one)), &["KL501"]);
    c.lacks(&serious(&[one[0], one[1], DOTENV, ("kraftlint.toml", only_dev)]), &["KL501"]);
}

fn deleted_in_all_overlays(c: &mut Complaints) {
    let other = BASE.replace("wood", "field").replace("oak", "rye");
    let kept = [("field/compose.yml", other.as_str())];
    let deleted = [("mq/compose.yml", BASE), ("mq/compose.dev.yml", HEAP), ("mq/compose.staging.yml", HEAP)];
    let only_dev = "KL970 mq/dev/oak: unused";
    let both = format!("{only_dev}\nKL970 mq/staging/oak: unused");
    for (deleted, accepted, rule) in [
        (&deleted[..], both.as_str(), None),
        (&deleted, only_dev, Some("KL970")),
        (&deleted[..2], only_dev, Some("KL970")),
    ] {
        expect_plan(&[&kept, deleted].concat(), &with(".kraftlint-deletions", accepted, &kept), rule, c);
    }
}

fn saved_files(c: &mut Complaints) {
    let base = BASE.replace("1@oak:9093", "${VOTERS}");
    let saved = "node.id=1\nprocess.roles=broker,controller\ncontroller.quorum.voters=1@oak:9093\n\
                 controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
    let saved_with_overlay = format!("{saved}message.max.bytes=7000000");
    let larger = "services:\n  oak:\n    environment: {KAFKA_MESSAGE_MAX_BYTES: 7000000}";
    // The last copy is from the base, and says nothing about an overlay that differs from it.
    for (overlay, saved, code) in [(HEAP, saved, 0), (larger, &saved_with_overlay, 0), (larger, saved, 1)] {
        let files = [
            ("compose.yml", base.as_str()),
            ("compose.dev.yml", overlay),
            ("kraftlint-nodes/oak/server.properties", saved),
        ];
        let ran = run_on(&files, &["--strict"]);
        c.check(ran.code == code, || format!("{overlay}: {}", ran.out));
    }
}
