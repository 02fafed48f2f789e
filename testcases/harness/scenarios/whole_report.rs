//! One part of a report does not ignore what another knows, and something harmless takes no verdict away.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, scratch, trial};

const NODE: &str = "  elm@:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: @
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: ALL_VOTERS
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://elm@:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("whole_report::the worst finding leads the verdict", worst_finding),
        trial("whole_report::a row names all nodes", rows),
        trial("whole_report::what keeps a node from starting", no_good_news),
        trial("whole_report::two helps for one line", one_line),
        trial("whole_report::one cause is printed once", one_cause),
        trial("whole_report::clusters in one file", clusters_in_one_file),
        trial("whole_report::the nearest step", nearest_step),
        trial("whole_report::explain names the finding about an address", explain),
        trial("whole_report::a newer release", newer_release),
        trial("whole_report::the values of a newer release", values_of_newer_release),
        trial("whole_report::the format command of a newer release", format_of_newer_release),
        trial("whole_report::the format command of mixed releases", format_of_mixed_releases),
        trial("whole_report::a plan between newer releases", plan_for_newer_releases),
        trial("whole_report::harmless starts", harmless_starts),
        trial("whole_report::a plan for a variable that is unset", plan_for_unset),
        trial("whole_report::logins in the defaults of variables", logins_in_defaults),
        trial("whole_report::passwords in addresses", passwords_in_addresses),
        trial("whole_report::a task of another platform", other_platform),
        trial("whole_report::logins that Java can read", readable_logins),
        trial("whole_report::tools that do not reach the node", harmless_tools),
        trial("whole_report::addresses that lead nowhere", dead_addresses),
        trial("whole_report::pasted texts", pasted_texts),
    ]
}

fn worst_finding(c: &mut Complaints) {
    let bitnami = with_settings(&single(), "KAFKA_MESSAGE_MAX_BYTES: 3145728")
        .replace("apache/kafka:4.1.0", "bitnami/kafka:3.9")
        .replace("KAFKA_", "KAFKA_CFG_");
    let producer = ("producer.properties", "bootstrap.servers=elm1:9092\nmax.request.size=9000000\n");
    let out = check(&[("compose.yml", &bitnami), producer]);
    c.has(
        &out,
        &["should start, but Kafka rejects messages above 3 MiB (KL401)", "WARN other findings: 1 warning"],
    );
    c.lacks(&out, &["only a warning"]);

    let out = check(&[("compose.yml", &single()), producer]);
    c.has(
        &out,
        &[
            "This is only a warning, because the files do not show that such large messages",
            "Warnings fail the run.",
        ],
    );
    c.lacks(&out, &["lost data"]);
}

fn rows(c: &mut Complaints) {
    let shared = three().replace(
        "      KAFKA_LISTENERS",
        "      KAFKA_INTER_BROKER_LISTENER_NAME: CONTROLLER\n      KAFKA_LISTENERS",
    );
    c.has(&check(&[("compose.yml", &shared)]), &["; elm2 and elm3 have the same problem (KL216)"]);

    let in_default =
        three().replacen("1@elm1:9093,2@elm2:9093,3@elm3:9093", "${VOTERS:-1@elm1:9093,2@elm2:9093}", 1);
    c.has(&check(&[("compose.yml", &in_default)]), &["elm1 is missing voter 3"]);
    let in_spring = in_default.replace("${VOTERS:-", "$${elm-voters:");
    c.lacks(&check(&[("compose.yml", &in_spring)]), &["*@elm1"]);

    let extra_voter = three().replacen("3@elm3:9093", "3@elm3:9093,4@elm4:9093", 1);
    let out = check(&[("compose.yml", &extra_voter)]);
    c.has(&out, &["elm1 has 1, elm2 has 2, elm3 has 3", "the same on every node"]);
    c.lacks(&out, &["not checked", "can only be checked"]);
}

fn no_good_news(c: &mut Complaints) {
    let in_profile = three()
        .replace("  elm2:\n", "  elm2:\n    profiles: [more]\n")
        .replace("  elm3:\n", "  elm3:\n    profiles: [more]\n");
    c.has(
        &check(&[("compose.yml", &in_profile), ("up.sh", "docker compose up -d\n")]),
        &["may fail to form"],
    );

    let jaas = "KAFKA_OPTS: -Djava.security.auth.login.config=/etc/jaas.conf";
    let mount = "volumes: [./jaas.conf:/etc/jaas.conf]";
    c.has(
        &check(&[("compose.yml", &with_keys(&with_settings(&with_sasl(), jaas), mount))]),
        &["may fail to start"],
    );
    c.has(&check(&[("compose.yml", &with_keys(&single(), mount))]), &["should start"]);

    let private = with_keys(&single(), "volumes: [/srv/elm:/bitnami/kafka]")
        .replace("apache/kafka:4.1.0", "shop/kafka:3.9")
        .replace("KAFKA_", "KAFKA_CFG_")
        .replace("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");
    c.has(&check(&[("compose.yml", &private)]), &["should start if the image works like Bitnami's"]);
    let unmapped = with_settings(
        &private.replace("PLAINTEXT://", "SHOP://"),
        "KAFKA_CFG_INTER_BROKER_LISTENER_NAME: SHOP",
    );
    let out = check(&[("compose.yml", &unmapped)]);
    c.has(&out, &["may fail to start", "KL205"]);
    c.lacks(&out, &["error["]);
}

fn one_line(c: &mut Complaints) {
    let node = with_keys(&single(), "ports: ['9094:9094']")
        .replace("CONTROLLER://:9093", "CONTROLLER://:9093,LAPTOP://:9094")
        .replace("PLAINTEXT://elm1:9092", "PLAINTEXT://localhost:9094");
    let map =
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LAPTOP:PLAINTEXT";
    let client = "  shop:\n    image: shop\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: elm1:9092\n";
    let out = check(&[("compose.yml", &(with_settings(&node, map) + client))]);
    c.equal("lines to paste", &2, &out.matches("PLAINTEXT://elm1:9092,LAPTOP://localhost:9094").count());
}

fn one_cause(c: &mut Complaints) {
    let script = ["topics", "consumer-groups"].map(|tool| {
        format!(
            "docker compose exec elm1 /opt/kafka/bin/kafka-{tool}.sh --bootstrap-server elm1:9092 --list\n"
        )
    });
    let files =
        [("compose.yml", &*with_settings(&single(), "JMX_PORT: 9999")), ("list.sh", &script.concat())];
    c.has(&check(&files), &["Found 1 warning", "the same problem occurs at list.sh:2"]);
    c.equal("for programs", &2, &run_in(&files, &["--format=github"]).matches("::warning ").count());
}

fn clusters_in_one_file(c: &mut Complaints) {
    let second = three().replace("services:\n", "").replace("elm", "fir").replace("Mx4", "Nx4");
    let out = check(&[("compose.yml", &(three() + &second))]);
    c.has(&out, &["elm1 to elm3 in compose.yml", "fir1 to fir3 in compose.yml", "`kraftlint show`"]);
}

fn nearest_step(c: &mut Complaints) {
    let compose = with_keys(&single(), "env_file: .env").replace("NODE_ID: 1", "NODE_ID: ${ELM_ID}");
    let out = check(&[("compose.yml", &compose), (".env.example", "ELM_ID=1\n")]);
    c.has(&out, &["should start if the missing .env has the same values as its example"]);
    let out = check(&[("compose.yml", &compose), (".env.example", "ELM_ID=\n")]);
    c.has(&out, &["Copy .env.example to .env"]);
    c.lacks(&out, &["kraftlint-nodes"]);

    let folder = scratch::new_folder();
    c.has(&run::run(folder.path(), &["-v"]).err, &["--hints", "--show-files"]);
    c.has(&run::run(folder.path(), &["--dry-run"]).err, &["--diff"]);
}

fn explain(c: &mut Complaints) {
    let published = with_keys(&single(), "ports: ['19092:9092']");
    let explained = |compose: &str, line: &str| {
        run_in(&[("compose.yml", compose), ("app.log", line)], &["explain", "app.log", "."])
    };
    for line in ["java.net.UnknownHostException: elm1", "Error: getaddrinfo ENOTFOUND elm1"] {
        c.has(&explained(&published, line), &["warning[KL226]"]);
    }
    c.lacks(&explained(&published, "java.net.UnknownHostException: registry"), &["warning[KL226]"]);

    let mut swapped = three();
    for (id, published, advertised) in [(1, 19092, 29092), (2, 29092, 19092)] {
        swapped = swapped
            .replace(&format!("  elm{id}:\n"), &format!("  elm{id}:\n    ports: ['{published}:9092']\n"))
            .replace(&format!("PLAINTEXT://elm{id}:9092"), &format!("PLAINTEXT://10.1.1.1:{advertised}"));
    }
    c.has(
        &explained(&swapped, "Got error produce response, retrying. Error: NOT_LEADER_OR_FOLLOWER"),
        &["[KL226]"],
    );
}

/// The first release of the series that is so many after the newest of the catalog.
fn future(steps: u32) -> (u32, u32) {
    let (major, minor, _) = kraftlint_knowledge::kafka::version::VersionSet::all().newest().unwrap().parts();
    (major, minor + steps)
}

fn newer_release(c: &mut Complaints) {
    let (major, minor) = future(1);
    let newer = single().replace("4.1.0", &format!("{major}.{minor}.0"));
    let note = format!("Kafka {major}.{minor}.0 is newer than the releases that kraftlint knows");
    c.has(&run_in(&[("compose.yml", &newer)], &["--strict"]), &["should start", &note, "No problems found"]);

    let with_new_key = check(&[("compose.yml", &with_settings(&newer, "KAFKA_GROUP_RELAY_MODE: fast"))]);
    c.has(&with_new_key, &["No problems found"]);

    let own_number = single().replace("apache/kafka:4.1.0", &format!("shop/kafka:{major}.{}.0", minor + 6));
    c.lacks(&check(&[("compose.yml", &own_number)]), &["is newer than"]);

    let with_zookeeper = format!(
        "services:\n  elm:\n    image: confluentinc/cp-kafka:{}.{minor}.0\n    environment:\n      KAFKA_ZOOKEEPER_CONNECT: zk:2181\n      \
         KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://elm:9092\n",
        major + 4
    );
    c.has(&check(&[("compose.yml", &with_zookeeper)]), &["error[KL603]", "is newer than"]);
}

fn values_of_newer_release(c: &mut Complaints) {
    let (major, minor) = future(1);
    let newer = single().replace("4.1.0", &format!("{major}.{minor}.0"));
    let with_setting = |setting: &str| check(&[("compose.yml", &with_settings(&newer, setting))]);
    for may_be_new in [
        "KAFKA_COMPRESSION_TYPE: brotli",
        "KAFKA_LOG_CLEANUP_POLICY: compact,archive",
        "KAFKA_GROUP_CONSUMER_ASSIGNORS: uniform,weighted",
    ] {
        let out = with_setting(may_be_new);
        c.has(&out, &["warning[KL505]", "accepts this value"]);
        c.lacks(&out, &["error["]);
    }
    for wrong in [
        "KAFKA_NUM_PARTITIONS: many",
        "KAFKA_LOG_CLEANUP_POLICY: deleted",
        "KAFKA_LOG_CLEANUP_POLICY: compact;delete",
        "KAFKA_COMPRESSION_TYPE: GZIP",
        "KAFKA_MAX_CONNECTIONS_PER_IP_OVERRIDES: elm1",
        "KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthoriser",
    ] {
        c.has(&with_setting(wrong), &["error[KL505]"]);
    }
}

fn format_of_newer_release(c: &mut Complaints) {
    const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
        controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
        log.dirs=/srv/kafka\noffsets.topic.replication.factor=1\n";
    let (major, minor) = future(1);
    let formatted_in = |series: &str, options: &str| {
        let folder = format!("kafka_2.13-{series}.0");
        let script = format!(
            "SERIES={series}\nLEVEL=1\n\
             bin/kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ -c config/server.properties {options}\n"
        );
        check(&[
            (&format!("{folder}/config/server.properties"), SERVER),
            (&format!("{folder}/format.sh"), &script),
        ])
    };
    let next_major = format!("{}.0", major + 1);
    c.has(&formatted_in(&next_major, "--release-version $SERIES"), &["No problems found", "is newer than"]);

    let formatted_with = |options: &str| formatted_in(&format!("{major}.{minor}"), options);
    for may_be_new in [
        &format!("--release-version {major}.{minor}"),
        "--release-version \"${SERIES}-IV0\"",
        "--feature \"state.version=$LEVEL\"",
        "--feature metadata.version=99",
    ] {
        c.has(&formatted_with(may_be_new), &["No problems found"]);
    }
    for wrong in [
        &format!("--release-version {major}.{}", minor + 1),
        "--release-version 2.8",
        "--release-version latest",
        "--release-version $SERIES-iv0",
        "--release-version $SERIES --feature metadata.version=99",
        "--feature relay.version",
        "--feature kraft.verison=0",
        "--feature metadata.version=2",
        "--add-scram 'SCRAM-SHA-256=name=elm'",
    ] {
        c.has(&formatted_with(wrong), &["error[KL505]"]);
    }
}

fn format_of_mixed_releases(c: &mut Complaints) {
    let (major, minor) = future(1);
    let release = format!("{major}.{minor}");
    let script =
        format!("kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c \"$1\" --release-version {release}\n");
    let upgraded = |count: usize| {
        let compose = three().replacen("4.1.0", &format!("{release}.0"), count);
        check(&[("compose.yml", &compose), ("format.sh", &script)])
    };
    c.has(&upgraded(1), &["error[KL505]"]);
    c.has(&upgraded(3), &["No problems found"]);
}

fn plan_for_newer_releases(c: &mut Complaints) {
    let [older, newer] = [future(1), future(2)].map(|(major, minor)| format!("{major}.{minor}.0"));
    let kept = with_keys(
        &with_settings(&single(), "KAFKA_LOG_DIRS: /var/lib/kafka/data"),
        "volumes: [data:/var/lib/kafka/data]",
    ) + "volumes:\n  data:\n";
    let plan = |from: &str, to: &str| {
        let [from, to] = [from, to].map(|release| kept.replace("4.1.0", release));
        run_in(
            &[("before/compose.yml", &from), ("after/compose.yml", &to)],
            &["changes", "--before", "before", "after"],
        )
    };
    c.has(&plan(&newer, &older), &[&format!("from Kafka {newer} to the older {older}")]);
    c.lacks(&plan(&older, &newer), &["KL960"]);
}

fn harmless_starts(c: &mut Complaints) {
    let with_command = |command: &str| with_keys(&single(), &format!("command: [sh, -c, '{command}']"));
    for command in [
        "unset JMX_PORT; exec /etc/kafka/docker/run",
        "/etc/kafka/docker/run & sleep 9; unset KAFKA_OPTS; wait",
        "set -e; if [ -f /tmp/note ]; then cat /tmp/note; fi; exec /etc/kafka/docker/run",
        "(cd /tmp || exit 1; ls); exec /etc/kafka/docker/run",
    ] {
        c.has(&check(&[("compose.yml", &with_command(command))]), &["should start."]);
    }
    for guarded in [
        "if [ -d /opt/kafka ]; then /etc/kafka/docker/run; else echo no; exit 1; fi",
        "test -d /opt/kafka && /etc/kafka/docker/run",
        "test -x /opt/kafka/bin/kafka-topics.sh && /etc/kafka/docker/run",
        "[ -d /opt/kafka ] || exit 1; /etc/kafka/docker/run",
        "set -e; [ -d /opt/kafka ]; /etc/kafka/docker/run",
        "[ -f /etc/hosts ] && /etc/kafka/docker/run",
    ] {
        let out = check(&[("compose.yml", &with_command(guarded))]);
        c.has(&out, &["should start if the condition that guards the start script is true."]);
    }
    let without_factor = with_command("unset KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR; /etc/kafka/docker/run");
    c.has(&check(&[("compose.yml", &without_factor)]), &["error[KL310]"]);

    let later = with_command("/etc/kafka/docker/run & unset KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR; wait");
    c.lacks(&check(&[("compose.yml", &later)]), &["error[KL310]"]);

    for elsewhere in [
        "(unset KAFKA_PROCESS_ROLES; env) &",
        "{ unset KAFKA_PROCESS_ROLES; sleep 9; } >/tmp/log 2>&1 &",
        "unset KAFKA_PROCESS_ROLES && sleep 9 &",
        "{ unset KAFKA_PROCESS_ROLES; env; } | sort;",
        "sh -c \"unset KAFKA_PROCESS_ROLES\";",
    ] {
        let command = with_command(&format!("{elsewhere} /etc/kafka/docker/run"));
        c.lacks(&check(&[("compose.yml", &command)]), &["error[", "warning[", "FAIL", "WARN", "note "]);
    }

    let needs_store =
        with_command("if [ ! -f /certs/elm.jks ]; then echo no && exit 1; else /etc/kafka/docker/run; fi");
    let mounted = with_keys(&needs_store, "volumes: [./certs:/certs]");
    c.has(&check(&[("compose.yml", &mounted)]), &["should start if the condition"]);
    for unmounted in [needs_store, with_command("[ -d /certs ] && /etc/kafka/docker/run")] {
        c.lacks(&check(&[("compose.yml", &unmounted)]), &["should start"]);
    }

    let needs_file = with_keys(
        &with_command("[ -f /tmp/ready ] && /etc/kafka/docker/run"),
        "volumes: [./ready:/tmp/ready]",
    );
    c.lacks(&check(&[("compose.yml", &needs_file)]), &["should start"]);
    c.lacks(
        &check(&[(
            "compose.yml",
            &with_command("if [ -d /x ]; then /etc/kafka/docker/run; else sleep 9; fi"),
        )]),
        &["should start"],
    );

    let logging = with_keys(&single(), "volumes: [./log4j2.yaml:/etc/kafka/docker/log4j2.yaml]");
    c.has(&check(&[("compose.yml", &logging), ("log4j2.yaml", "Configuration: {}\n")]), &["should start."]);
}

fn plan_for_unset(c: &mut Complaints) {
    let before = with_settings(&single(), "KAFKA_NUM_PARTITIONS: 6");
    let after = with_keys(&before, "command: [sh, -c, 'unset KAFKA_NUM_PARTITIONS; /etc/kafka/docker/run']");
    let plan = run_in(
        &[("before/compose.yml", &before), ("after/compose.yml", &after)],
        &["changes", "--before", "before", "after"],
    );
    c.has(&plan, &["num.partitions: 6 -> "]);
    c.lacks(&plan, &["not set -> 6"]);
}

fn logins_in_defaults(c: &mut Complaints) {
    for servers in
        ["${BUS:-ann:Wv7hushQ@elm1:9099}", "${WHO:-ann}:Wv7hushQ@elm1:9099", "ann:${PW:-Wv7hushQ}@elm1:9099"]
    {
        let compose = format!(
            "{}  shop:\n    image: shop\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: '{servers}'\n",
            single()
        );
        let out = check(&[("compose.yml", &compose)]);
        c.has(&out, &["@elm1:9099"]);
        c.lacks(&out, &["Wv7hushQ"]);
    }
}

fn passwords_in_addresses(c: &mut Complaints) {
    let addresses = [
        "ann:tulip@shared-bus:9092",
        "ann:tulip/x@elm9:9092",
        "ann:tulip=@elm9:9092",
        "ann@example.org:tulip@elm9:9092",
        "ann:tulip${END:-}@elm9:9092",
    ];
    let mut compose = single();
    for (number, address) in addresses.iter().enumerate() {
        compose += &format!("  shop{number}:\n    image: shop\n    depends_on: [elm1]\n");
        compose += &format!("    environment:\n      KAFKA_BOOTSTRAP_SERVERS: {address}\n");
    }
    for (format, _) in run::FORMATS {
        let out = run_in(&[("compose.yml", &compose)], &["--format", format]);
        c.has(&out, &["KL801"]);
        c.lacks(&out, &["tulip"]);
    }
}

fn other_platform(c: &mut Complaints) {
    let task = r#"{"containerDefinitions": [{"image": "apache/kafka:4.1.0", "environment": [
        {"name": "KAFKA_PROCESS_ROLES", "value": "broker"},
        {"name": "KAFKA_CONTROLLER_QUORUM_VOTERS", "value": "1@elm1:9093"}]}]}"#;
    c.has(
        &check(&[("compose.yml", &single()), ("ecs/task.json", task)]),
        &["should start.", "ecs/task.json"],
    );

    let job = "job \"fir\" {\n  group \"fir\" {\n    task \"fir\" {\n      driver = \"docker\"\n      \
        config {\n        image = \"apache/kafka:4.1.0\"\n      }\n      env {\n        KAFKA_PROCESS_ROLES = \"broker\"\n        \
        KAFKA_CONTROLLER_QUORUM_VOTERS = \"1@elm1:9093\"\n      }\n    }\n  }\n}\n";
    c.has(&check(&[("compose.yml", &single()), ("fir.nomad", job)]), &["should start.", "fir.nomad"]);
}

fn readable_logins(c: &mut Complaints) {
    let start = "cat >jaas.conf <<END\nKafkaServer {\n org.apache.kafka.common.security.plain.PlainLoginModule required\nEND\n";
    for end in [">>jaas.conf", ">>./jaas.conf 2>/dev/null", "| tee --append jaas.conf"] {
        let script = format!("{start}echo '; }};' {end}\n");
        c.lacks(&check(&[("compose.yml", &single()), ("jaas.sh", &script)]), &["KL860"]);
    }
    c.has(&check(&[("compose.yml", &single()), ("jaas.sh", start)]), &["KL860"]);

    for other in ["echo done >>setup.log", "echo jaas.conf >>.gitignore", "echo '};' >>client/jaas.conf"] {
        c.has(&check(&[("compose.yml", &single()), ("jaas.sh", &format!("{start}{other}\n"))]), &["KL860"]);
    }

    let login = |module: &str| {
        with_settings(
            &with_sasl(),
            &format!("KAFKA_LISTENER_NAME_SHOP_PLAIN_SASL_JAAS_CONFIG: {module} required;"),
        )
    };
    let with_jar = |module: &str| {
        check(&[(
            "compose.yml",
            &with_keys(&login(module), "volumes: [/srv/login.jar:/opt/kafka/libs/login.jar]"),
        )])
    };
    c.lacks(&with_jar("ShopLogin"), &["KL702"]);
    c.has(&with_jar("PlainLoginModule"), &["error[KL702]"]);
    c.has(&check(&[("compose.yml", &login("ShopLogin"))]), &["error[KL702]"]);
}

fn harmless_tools(c: &mut Complaints) {
    let checked = |option: &str| {
        let test = format!(
            "healthcheck: {{test: '/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9099 {option}'}}"
        );
        check(&[("compose.yml", &with_keys(&single(), &test))])
    };
    c.lacks(&checked("--version"), &["KL609"]);
    c.has(&checked("--list"), &["KL609"]);

    let namesake =
        with_keys(&single(), "container_name: elm1").replace("9093", "9095").replace("9092", "9093");
    let called = |exec: &str| {
        let script = format!("{exec} elm1 kafka-topics.sh --bootstrap-server elm1:9093 --list\n");
        check(&[("compose.yml", &single()), ("lab/list.sh", &script), ("lab/one/compose.yml", &namesake)])
    };
    c.lacks(&called("docker exec"), &["KL802"]);
    c.has(&called("docker compose exec"), &["KL802"]);
}

fn dead_addresses(c: &mut Complaints) {
    let moved = single().replace("9092", "7002");
    c.has(&check(&[("compose.yml", &with_keys(&moved, "ports: ['7002:7001']"))]), &["warning[KL243]"]);
    c.lacks(&check(&[("compose.yml", &with_keys(&moved, "ports: ['7001:7001']"))]), &["KL243"]);

    let bound = single().replace("PLAINTEXT://:9092", "PLAINTEXT://elm1:9092");
    let in_swarm = |compose: &str| {
        check(&[("compose.yml", compose), ("up.sh", "docker stack deploy -c compose.yml shop\n")])
    };
    c.has(&in_swarm(&bound), &["warning[KL246]"]);
    c.lacks(&in_swarm(&with_keys(&bound, "hostname: elm1")), &["KL246"]);
    c.lacks(&in_swarm(&with_keys(&bound, "deploy: {placement: {}, endpoint_mode: dnsrr}")), &["KL246"]);

    let network = "networks:\n  default: {name: lab, external: true}\n";
    let mirror = "services:\n  mirror:\n    image: apache/kafka:4.1.0\n    command: /opt/kafka/bin/connect-mirror-maker.sh /mm.properties\n    \
                  volumes: [./mm.properties:/mm.properties]\n";
    let flows = "clusters=far,near\nfar.bootstrap.servers=far.example.org:9092\nnear.bootstrap.servers=elm1:9092\nfar->near.enabled=true\n";
    let files = [
        ("near/compose.yml", &*(single() + network)),
        ("mm/compose.yml", &(mirror.to_owned() + network)),
        ("mm/mm.properties", flows),
    ];
    c.has(&check(&files), &["warning[KL812]"]);
}

fn pasted_texts(c: &mut Complaints) {
    let pasted = |text: &str| run_in(&[("question.txt", text)], &["question.txt"]);
    let settings = "process.roles=broker,controller\nnode.id=$NODE\ncontroller.quorum.bootstrap.servers=localhost:9093\n\
                    controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\nlog.dirs=/srv/kafka\n";
    c.lacks(&pasted(&format!("Is this right?\n\n$ cat kafka.properties.tmpl\n{settings}")), &["KL102"]);
    c.has(&pasted(&format!("Is this right?\n\n$ cat kafka.properties\n{settings}")), &["KL102"]);

    let format = r"D:\> .\bin\windows\kafka-storage.bat format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c .\config\server.properties";
    let settings = settings.replace("$NODE", "1");
    c.has(
        &pasted(&format!(
            "My server.properties for Kafka 4.1.0:\n\n```\n{settings}```\n\n```\n{format}\n```\n"
        )),
        &["[KL126]"],
    );

    let values = "controller:\n  extraConfig: |\n    num.partitions=many\n";
    let chart = format!(
        "I ran:\n\n```\nhelm install elm bitnami/kafka --version 31.0.0 -f values.yaml\n```\n\n```yaml\n{values}```\n"
    );
    c.has(&pasted(&chart), &["[KL505]"]);
}

fn node(id: &str, voters: &str) -> String {
    NODE.replace('@', id).replace("ALL_VOTERS", voters)
}

fn single() -> String {
    format!("services:\n{}", node("1", "1@elm1:9093"))
}

fn three() -> String {
    format!(
        "services:\n{}",
        ["1", "2", "3"].map(|id| node(id, "1@elm1:9093,2@elm2:9093,3@elm3:9093")).concat()
    )
}

/// A single node with a further listener, `SHOP`, that asks for a login.
fn with_sasl() -> String {
    let listeners = single()
        .replace("CONTROLLER://:9093", "CONTROLLER://:9093,SHOP://:9094")
        .replace("elm1:9092", "elm1:9092,SHOP://elm1:9094");
    let map =
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SHOP:SASL_PLAINTEXT";
    with_settings(&with_settings(&listeners, map), "KAFKA_SASL_ENABLED_MECHANISMS: PLAIN")
}

/// Adds a line to the first service.
fn with_keys(compose: &str, line: &str) -> String {
    compose.replacen("    environment:\n", &format!("    {line}\n    environment:\n"), 1)
}

/// Adds a variable to the first service.
fn with_settings(compose: &str, line: &str) -> String {
    compose.replacen("    environment:\n", &format!("    environment:\n      {line}\n"), 1)
}

fn check(files: &[(&str, &str)]) -> String {
    run_in(files, &[])
}

/// All that the program prints, with its lines joined again.
fn run_in(files: &[(&str, &str)], args: &[&str]) -> String {
    let folder = scratch::new_folder();
    for (name, text) in files {
        run::write(folder.path(), name, text);
    }
    let ran = run::run(folder.path(), args);
    Vec::from_iter(ran.out.split_whitespace().chain(ran.err.split_whitespace())).join(" ")
}
