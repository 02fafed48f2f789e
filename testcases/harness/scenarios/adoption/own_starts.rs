//! The plan for an edit of the user's own image, or of its start script.

use std::fs;

use super::Test;
use super::review::Files;
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("own starts: harmless edits", harmless),
    ("own starts: edits that no rule judges", unjudged),
    ("own starts: a removal that may wake up", dormant),
    ("own starts: a removal further away", further),
    ("own starts: a base image that is built here", base_image),
];

const CASE: &str = "KL974-restart-erases-data/script-in-image-removes-data";
const UNCERTAIN: [&str; 1] = ["kraftlint cannot evaluate the change to"];

fn image(test: &'static str) -> Files {
    let folder = case::root().join("testcases/rules").join(CASE).join("before");
    let mut files = Files::of_case(test, CASE, "compose.yml");
    for name in ["Dockerfile", "boot", "mq.properties"] {
        files = files.and(name, &fs::read_to_string(folder.join(name)).unwrap());
    }
    files
}

fn is_certain(c: &mut Complaints, files: &Files, old: &str, new: &str) {
    let plan = files.plan(old, new);
    c.check(plan.contains("--build") && !plan.contains("needs review"), || format!("{new}: {plan}"));
}

fn is_uncertain(c: &mut Complaints, files: &Files, old: &str, new: &str) {
    let plan = files.plan(old, new);
    c.check(plan.contains(UNCERTAIN[0]), || format!("{old} -> {new}: {plan}"));
}

fn harmless(c: &mut Complaints) {
    let files = image("harmless starts");
    for (old, new) in [
        ("CMD", "LABEL owner=farm \\\n  tier=1\nexpose 9092\nCMD"),
        ("CMD", "RUN echo built\nCMD"),
        ("CMD", "ENV BANNER=welcome\nCMD"),
        ("CMD", "ENV KAFKA_HEAP_OPTS=-Xmx2g\nCMD"),
        ("4.1.1", "4.1.2"),
        ("21-jre", "21.0.7_6-jre"),
        ("from the broker", "at $(date)"),
        ("chmod", "log() { echo \"$1\" >&2; }\nlog 'rm -rf /tmp is no cure'\nchmod"),
        ("700 $DIR", "700 \"${DIR}\""),
        ("hello", "welcome"),
    ] {
        is_certain(c, &files, old, new);
    }
}

fn unjudged(c: &mut Complaints) {
    let files = image("unjudged starts");
    for (old, new) in [
        ("CMD", "LABEL owner=farm\nUSER nobody\nCMD"),
        ("CMD", "RUN echo $(rm /kafka/libs/*)\nCMD"),
        ("CMD", "RUN echo x > /etc/passwd\nCMD"),
        ("CMD", "ENV CLASSPATH=/plugins\nCMD"),
        ("example.org/kafka_2.13-4.1.1", "example.com/kafka_2.13-4.1.2"),
        ("21-jre", "11-jre"),
        ("21-jre", "21-jre-alpine"),
        ("chmod 700", "chmod 400"),
        ("chmod", "/app/tidy\nchmod"),
        ("chmod", "echo > $DIR/a-0/0.log\nchmod"),
        ("chmod", "export CLASSPATH=/plugins\nchmod"),
        ("#!/bin/bash", "#!/bin/sh"),
        ("'no'", "'yes'"),
    ] {
        is_uncertain(c, &files, old, new);
    }
    is_uncertain(c, &files.with("chmod", "/app/tidy\nchmod"), "hello", "welcome");
    c.has(&files.plan("start.sh", "start.sh -daemon"), &["warning[KL017]", "Do not apply these files yet"]);
}

fn dormant(c: &mut Complaints) {
    for (lines, old, new) in [
        ("if test -e /srv/reset; then rm -rf $DIR; fi", "if test", "if ! test"),
        ("test -e /srv/reset && /app/tidy", "reset &&", "reset ||"),
        ("bye() { sync; }\ntrap bye EXIT", "sync", "rm -rf $DIR"),
        ("if [ $CLEAN = yes ]; then sync; fi", "sync", "rm -rf $DIR"),
        ("cd /var/tmp\nrm -rf ./*", "/var/tmp", "$DIR"),
        ("echo /var/tmp | xargs rm -rf", "/var/tmp", "$DIR"),
        ("OLD=$(ls -d /var/tmp/*)\nrm -rf $OLD", "/var/tmp", "$DIR"),
    ] {
        let files = image("dormant starts").with("chmod", &format!("{lines}\nchmod"));
        is_uncertain(c, &files, old, new);
        is_certain(c, &files, "from the broker", "from here");
    }
}

fn further(c: &mut Complaints) {
    let files = image("further starts");
    let sourced =
        files.with("boot /app/", "boot lib.sh /app/").with("chmod", ". /app/lib.sh\ntidy $DIR\nchmod");
    c.has(&sourced.and("lib.sh", "tidy() { sync; }\n").plan("sync", "rm -r \"$1\""), &["warning[KL974]"]);

    // Checks take a script with one of these names for a vendor's.
    let vendor = Files::of_case(
        "further starts",
        "KL961-listener-breaks-rolling-restart/other-network",
        "compose.yml",
    )
    .and("boot.sh", "sync\nexec /etc/kafka/docker/run\n");
    for path in ["/docker-entrypoint.sh", "/wait-for-it.sh"] {
        let mounted = vendor
            .with("[data1:", &format!("[./boot.sh:{path}, data1:"))
            .with("  k1:\n", &format!("  k1:\n    command: [sh, {path}]\n"));
        c.has(&mounted.plan("sync", "rm -rf /var/lib/kafka/data"), &["warning[KL974]"]);
    }

    let service = files
        .with("services:", "services:\n  tidy: {build: tidy, volumes: ['disk:/disk']}")
        .and("tidy/Dockerfile", "FROM alpine\nCOPY job.sh /\nCMD sh /job.sh\n")
        .and("tidy/job.sh", "sync\n");
    c.has(&service.plan("sync", "rm -rf /disk/*"), &["warning[KL974]"]);

    let job =
        "services:\n  tidy: {image: python, command: python /t.py, volumes: ['disk:/disk', './t.py:/t.py']}";
    is_uncertain(c, &files.with("services:", job).and("t.py", "keep_all()\n"), "keep_all", "drop_all");
}

fn base_image(c: &mut Complaints) {
    let files = image("base image")
        .with("eclipse-temurin:21-jre", "farm/java:1")
        .and(
            "images.sh",
            "docker build -t farm/linux os\ndocker build -t farm/java:1 jre\ndocker build -t farm/web site\n",
        )
        .and("jre/Dockerfile", "FROM farm/linux\nRUN apk add openjdk21\n")
        .and("os/Dockerfile", "FROM alpine\nUSER root\n")
        .and("site/Dockerfile", "FROM nginx\n");
    is_uncertain(c, &files, "openjdk21", "openjdk8");
    is_uncertain(c, &files, "USER root", "USER guest");
    c.lacks(&files.plan("nginx", "caddy"), &UNCERTAIN);
}
