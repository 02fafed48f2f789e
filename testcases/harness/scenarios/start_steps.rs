//! One step in the build or the start of the user's own image, beside a twin that comes out differently.
//!
//! Three nodes get one file with the id 1. They form if the step gives each its own id, and are not checked if it may.

use std::collections::BTreeMap;

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

const SERVER: &str = "process.roles=broker,controller\nnode.id=1\nlog.dirs=/srv/kafka\n\
                      controller.quorum.voters=1@oak1:9093,2@oak2:9093,3@oak3:9093\n\
                      controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
const DOCKERFILE: &str = "FROM eclipse-temurin:21-jre\n\
                          RUN curl https://example.com/kafka_2.13-4.1.0.tgz | tar xz --strip-components=1 -C /usr\n\
                          COPY --chmod=755 app /app\nCMD [\"/app/start.sh\"]\n";
const FORMAT: &str = "kafka-storage.sh format -g -t vvTwxwxrQIyWrI4zVGbz4Q -c /app/server.properties";
const START: &str = "exec kafka-server-start.sh /app/server.properties";
const SET_ID: &str = r#"sed -i "s/^node.id=.*/node.id=$NODE/" /app/server.properties"#;
const PYTHON: &str = "#!/usr/bin/env python3\n";
const WAIT: &str = "#!/bin/sh\n$TIMEOUT nc -z $1 $2\n";

const FORMS: &str = "should form a cluster.";
const DUPLICATE: &str = "error[KL101]";
const NOT_CHECKED: &str = ": cannot tell whether";

/// Its name, its files, and what the output must have.
type Row = (&'static str, Project, &'static str);

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (group, rows) in
        [("start_steps", values()), ("start_steps", copies()), ("start_steps", ends()), ("limits", limits())]
    {
        let own = rows.into_iter().map(|(name, project, expected)| {
            trial(format!("{group}::{name}"), move |c| project.check(expected, c))
        });
        trials.extend(sample::of(own));
    }
    trials
}

fn values() -> Vec<Row> {
    vec![
        ("no step", image(), DUPLICATE),
        ("a known argument", image().arguments("--override node.id=$NODE"), FORMS),
        ("no arguments", image().arguments(r#""$@" $MORE"#), DUPLICATE),
        ("unknown arguments", image().arguments("$(cat /arguments)"), NOT_CHECKED),
        ("an unknown key", image().arguments(r#"--override "$(cat /key)=2""#), NOT_CHECKED),
        ("an unknown key for the log", image().arguments(r#"--override "log.$(cat /key)=2""#), DUPLICATE),
        ("a computed export", image().step(r#"NODE=1; export "$(cat /name)=2""#).step(SET_ID), NOT_CHECKED),
        (
            "a computed name for printf",
            image().step(r#"NODE=1; printf -v "$(cat /name)" 2"#).step(SET_ID),
            NOT_CHECKED,
        ),
        (
            "a computed name that does not fit",
            image().step(r#"NODE=1; export "TLS_$(cat /name)=2""#).step(SET_ID),
            DUPLICATE,
        ),
        (
            "a name as an argument",
            image().step(r#"put() { export "$1=$2"; }; put OTHER 1"#).step(SET_ID),
            FORMS,
        ),
        (
            "a test of bash in dash",
            image()
                .replace("app/start.sh", "/bin/bash", "/bin/sh")
                .step("if [[ -n $NODE ]]; then")
                .step(SET_ID)
                .step("fi"),
            NOT_CHECKED,
        ),
        ("a test of bash in bash", image().step("if [[ -n $NODE ]]; then").step(SET_ID).step("fi"), FORMS),
        (
            "a test of bash on Alpine",
            image()
                .replace("app/start.sh", "/bin/bash", "/bin/sh")
                .replace("Dockerfile", "21-jre", "21-jre-alpine")
                .step("if [[ -n $NODE ]]; then")
                .step(SET_ID)
                .step("fi"),
            FORMS,
        ),
        ("formatted by the build", image().step(SET_ID).formatted_by_build(), FORMS),
        (
            "a mount over what the build formats",
            image().step(SET_ID).formatted_by_build().mount("/disks/@:/srv"),
            "the same cluster id",
        ),
        (
            "formatted with two ids",
            image().step(SET_ID).build(&format!("RUN {}", FORMAT.replace("vvT", "abc"))),
            "error[KL130]",
        ),
    ]
}

fn copies() -> Vec<Row> {
    vec![
        ("cp with a pattern", image().own_files().step("cp /own/* /app/"), FORMS),
        ("cp with a dot", image().own_files().step("cd /app; cp -a /own/. ."), FORMS),
        ("cp with its target first", image().own_files().step("cp -t /app /own/*"), FORMS),
        ("rsync", image().own_files().step("rsync -a /own/ /app"), FORMS),
        ("cp that may not overwrite", image().own_files().step("cp -u /own/* /app/"), NOT_CHECKED),
        ("a folder with a new name", image().own_files().step("rm -r /app; cp -r /own /app"), NOT_CHECKED),
        (
            "a folder of the machine",
            image().mount("/etc/oak:/own").step("cp /own/* /app/"),
            "may replace the file",
        ),
        (
            "a folder without settings",
            image().file("tls/ca.pem", "").mount("./tls:/tls").step("cp /tls/* /app/"),
            DUPLICATE,
        ),
        ("an archive", image().step("tar xf /settings.tar -C /app"), NOT_CHECKED),
        ("an archive for ADD", image().file("settings.tgz", "").build("ADD settings.tgz /app/"), NOT_CHECKED),
        (
            "an archive for RUN",
            image()
                .file("app/settings.tgz", "")
                .build("RUN tar xf /app/settings.tgz -C /app")
                .build("COPY --chmod=755 app/start.sh /app/"),
            NOT_CHECKED,
        ),
        ("an archive elsewhere", image().step("tar xf /agent.tar -C /opt"), DUPLICATE),
        (
            "a folder of another image",
            image().build("COPY --from=settings /out /app/").build("COPY --chmod=755 app/start.sh /app/"),
            NOT_CHECKED,
        ),
        ("a file of another image", image().build("COPY --from=agent /out/agent.jar /app/"), DUPLICATE),
        ("a file over the image's default", over_default(), FORMS),
        (
            "a Dockerfile without the settings",
            image().file("compose.yml", "").replace("Dockerfile", "app /app", "app/start.sh /app/"),
            "Kafka 4.1.0",
        ),
        (
            "a target with dots",
            image().file("id.sh", SET_ID).build("COPY id.sh /opt/../app//.").step(". /app/id.sh"),
            FORMS,
        ),
        (
            "a volume over an edit of the build",
            image()
                .file("app/server.properties", SERVER.replace("oak", "old"))
                .build("RUN sed -i s/old/oak/g /app/server.properties")
                .replace(
                    "Dockerfile",
                    "\nRUN sed",
                    "\nCOPY --chmod=755 app/server.properties app/start.sh /app/\nRUN sed",
                )
                .mount("/app")
                .step(SET_ID),
            FORMS,
        ),
        ("an ignored file", image().local_id().file(".dockerignore", "**/*.env\n"), NOT_CHECKED),
        (
            "an ignored file in the whole context",
            image()
                .local_id()
                .replace("Dockerfile", "app /app", ". /")
                .file("Dockerfile.dockerignore", "./app/local.env\n"),
            NOT_CHECKED,
        ),
        ("a pattern for the top", image().local_id().file(".dockerignore", "*.env\n"), DUPLICATE),
        ("an exception", image().local_id().file(".dockerignore", "*\n!app\n"), DUPLICATE),
    ]
}

fn ends() -> Vec<Row> {
    vec![
        (
            "-daemon",
            image().step(SET_ID).replace("app/start.sh", "start.sh ", "start.sh -daemon "),
            "exits immediately",
        ),
        ("in the background", image().step(SET_ID).arguments("&\nsleep 5"), "exits immediately"),
        ("in the background with wait", image().step(SET_ID).arguments("&\nwait"), FORMS),
        (
            "data deleted",
            image().step(SET_ID).mount("/disks/@:/srv").step("rm -rf /srv/*"),
            "deletes its data",
        ),
        (
            "data deleted once",
            image()
                .step(SET_ID)
                .mount("/disks/@:/srv")
                .step("[ -f /srv/kafka/meta.properties ] || rm -rf /srv/*"),
            FORMS,
        ),
        (
            "started from Python",
            image()
                .file("app/boot.py", r#"run("kafka-server-start.sh")"#)
                .replace("Dockerfile", "/app/start.sh", "/app/boot.py")
                .file("app/server.properties", ""),
            "looks like a Kafka node",
        ),
    ]
}

/// Neither a name nor a limit may stand in for reading.
fn limits() -> Vec<Row> {
    vec![
        ("a program called configure.py", image().program("configure.py", PYTHON), NOT_CHECKED),
        ("a program called kafka-env.py", image().program("kafka-env.py", PYTHON), NOT_CHECKED),
        (
            "a program called wait-and-configure.py",
            image().program("wait-and-configure.py", PYTHON),
            NOT_CHECKED,
        ),
        ("a program called kafka-configs", image().program("kafka-configs", PYTHON), NOT_CHECKED),
        ("a program called id-exporter", image().program("id-exporter", PYTHON), NOT_CHECKED),
        ("the usual wait-for-it.sh", image().program("wait-for-it.sh", WAIT), DUPLICATE),
        ("a wait-for.sh that edits", image().program("wait-for.sh", SET_ID), FORMS),
        ("a tool of Kafka", image().step("kafka-configs.sh --list"), DUPLICATE),
        (
            "a comment in Latin-1",
            image().step(SET_ID).file("app/server.properties", [b"# f\xfcr\n", SERVER.as_bytes()].concat()),
            FORMS,
        ),
        (
            "a comment in UTF-8",
            image().step(SET_ID).file("app/server.properties", format!("# für\n{SERVER}")),
            FORMS,
        ),
        ("four levels of scripts", image().nested_scripts(4), FORMS),
        ("five levels of scripts", image().nested_scripts(5), "limit of 4 levels"),
        ("env files three folders down", hosts("a/b/hosts"), "3 nodes"),
        ("env files four folders down", hosts("a/b/c/hosts"), "limit of 3 folders"),
    ]
}

#[derive(Default)]
struct Project(BTreeMap<String, Vec<u8>>);

fn image() -> Project {
    let service =
        |n| format!("  oak{n}: {{build: ., hostname: oak{n}, volumes: [], environment: {{NODE: {n}}}}}\n");
    Project::default()
        .file("compose.yml", format!("services:\n{}", [1, 2, 3].map(service).concat()))
        .file("Dockerfile", DOCKERFILE)
        .file("app/server.properties", SERVER)
        .file("app/start.sh", format!("#!/bin/bash\n{FORMAT}\n{START}\n"))
}

fn over_default() -> Project {
    let mut project = image().own_files();
    project.0.retain(|name, _| name.starts_with("oak") || name == "compose.yml");
    for _ in 1..=3 {
        project = project.replace("compose.yml", "build: .", "image: 'apache/kafka:4.1.0', user: root");
        project =
            project.replace("compose.yml", ":/own", "/server.properties:/etc/kafka/docker/server.properties");
    }
    project
}

fn hosts(folder: &str) -> Project {
    let template =
        Project::default().file("server.properties.template", SERVER.replace("id=1", "id=${NODE}"));
    (1..=3).fold(template, |project, n| project.file(&format!("{folder}/oak{n}.env"), format!("NODE={n}\n")))
}

impl Project {
    fn file(mut self, name: &str, content: impl Into<Vec<u8>>) -> Project {
        self.0.insert(name.to_owned(), content.into());
        self
    }

    fn replace(self, name: &str, old: &str, new: &str) -> Project {
        let text = String::from_utf8(self.0[name].clone()).unwrap();
        assert!(text.contains(old), "{name} lacks {old}");
        self.file(name, text.replacen(old, new, 1))
    }

    fn step(self, line: &str) -> Project {
        self.replace("app/start.sh", FORMAT, &format!("{line}\n{FORMAT}"))
    }

    fn arguments(self, words: &str) -> Project {
        self.replace("app/start.sh", START, &format!("{START} {words}"))
    }

    fn build(self, line: &str) -> Project {
        self.replace("Dockerfile", "CMD", &format!("{line}\nCMD"))
    }

    /// `@` stands for the number of the node.
    fn mount(mut self, volume: &str) -> Project {
        for number in ["1", "2", "3"] {
            self = self.replace("compose.yml", "[]", &format!("['{}']", volume.replace('@', number)));
        }
        self
    }

    fn program(self, name: &str, text: &str) -> Project {
        self.file(&format!("app/{name}"), text).step(&format!("/app/{name}"))
    }

    /// Each node has a file with its id in `/own`.
    fn own_files(mut self) -> Project {
        for n in 1..=3 {
            self =
                self.file(&format!("oak{n}/server.properties"), SERVER.replace("id=1", &format!("id={n}")));
        }
        self.mount("./oak@:/own")
    }

    /// A file gives each node the id 1, if the image has it.
    fn local_id(self) -> Project {
        self.file("app/local.env", "NODE=1\n")
            .step("if [ -f /app/local.env ]; then . /app/local.env; fi")
            .step(SET_ID)
    }

    fn formatted_by_build(self) -> Project {
        self.replace("app/start.sh", FORMAT, "").build(&format!("RUN {FORMAT}"))
    }

    /// The start script is the first level, and the last one sets the id.
    fn nested_scripts(mut self, levels: usize) -> Project {
        for level in 2..levels {
            self = self.file(&format!("app/{level}.sh"), format!("/app/{}.sh\n", level + 1));
        }
        self.file(&format!("app/{levels}.sh"), SET_ID).step("/app/2.sh")
    }

    fn check(&self, expected: &str, c: &mut Complaints) {
        let above = scratch::new_folder();
        let folder = above.path().join("steps");
        for (file, content) in &self.0 {
            run::write(&folder, file, content);
        }
        let ran = run::run(&folder, &["--isolated", "--format", "concise"]);
        let from_above = run::run(above.path(), &["--isolated", folder.to_str().unwrap()]);
        c.equal("the exit code from another folder", &ran.code, &from_above.code);

        let output = ran.out + &ran.err;
        c.has(&output, &[expected]);
        if !expected.starts_with("error[") {
            c.lacks(&output, &["error[", "[KL101]"]);
        }
        if expected == NOT_CHECKED {
            c.lacks(&output, &[FORMS]);
        }
    }
}
