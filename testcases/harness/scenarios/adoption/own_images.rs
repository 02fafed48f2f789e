//! An image that a container only names, and the Dockerfile that builds it.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("own images: built by a script", by_script),
    ("own images: built by another service", by_service),
    ("own images: named in the settings", by_settings),
    ("own images: in a plan", in_plan),
    ("own images: in the plan for a pod", in_plan_for_pod),
];

/// A service runs `acme/mq:2`, and `broker/Dockerfile` has a wrong value.
fn project(name: &str) -> PathBuf {
    let (from, folder) =
        (case::root().join("testcases/rules/KL505-invalid-value/image-built-by-script"), empty(name));
    for file in ["compose.yml", "broker/Dockerfile"] {
        run::write(&folder, file, fs::read(from.join(file)).unwrap());
    }
    folder
}

fn is_linked(folder: &Path) -> bool {
    told(folder, &[]).contains("KL505")
}

fn by_script(c: &mut Complaints) {
    let folder = project("image-by-script");
    // Otherwise our own .gitignore covers its files.
    git(&folder, &["init", "--quiet"]);
    run::write(&folder, "mq/Dockerfile", "FROM apache/kafka:3.9.1\nENV KAFKA_NUM_PARTITIONS=few\n");
    for (script, links) in [
        ("true", false),
        ("docker build -t acme/mq:2 -t acme/mq broker", true),
        ("cd broker && docker build -t docker.io/acme/mq:2 .", true),
        ("docker build -t acme/mq:$1 -f broker/Dockerfile .", true),
        ("docker build -t acme/mq:2 \"$(dirname \"$0\")/broker\"", true),
        ("docker build -t acme/mq:3 broker", false),
        ("docker build -t mq:2 broker", false),
        ("docker build -t acme/mq:2 broker; docker build -t acme/mq:2 mq", false),
    ] {
        run::write(&folder, "build.sh", script);
        c.equal(script, &links, &is_linked(&folder));
    }

    fs::remove_file(folder.join("compose.yml")).unwrap();
    fs::remove_dir_all(folder.join("mq")).unwrap();
    let start = "docker run --name mq -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker acme/mq:2";
    run::write(&folder, "build.sh", format!("docker build -t acme/mq:2 broker\n{start}\n"));
    c.equal("docker run", &true, &is_linked(&folder));
}

fn by_service(c: &mut Complaints) {
    let folder = project("image-by-service");
    let builder = "services:\n  builder: {image: 'acme/mq:2', build: broker, command: [sleep, '1']}";
    edit(&folder.join("compose.yml"), "services:", builder);
    c.equal("linked", &true, &is_linked(&folder));
}

fn by_settings(c: &mut Complaints) {
    let above = empty("image-by-settings");
    let folder = above.join("shop");
    fs::rename(project("image-to-move"), &folder).unwrap();
    run::write(&above, "base.toml", "images.'acme/mq' = 'shop/broker/Dockerfile'");
    for (settings, links) in [
        ("images.'acme/mq' = 'broker/Dockerfile'", true),
        ("images.'acme/mq' = './broker'", true),
        ("images.'other/mq' = 'broker/Dockerfile'", false),
        ("extend = '../base.toml'", true),
        ("extend = '../base.toml'\nimages.'acme/mq' = 'apache'", false),
    ] {
        run::write(&folder, "kraftlint.toml", settings);
        c.equal(settings, &[links; 2], &[is_linked(&folder), is_linked(&above)]);
    }

    for (settings, why) in [
        ("images.'acme/mq' = 'gone/Dockerfile'", "gone/Dockerfile does not exist"),
        ("images.'acme/mq:2' = 'broker/Dockerfile'", "without its tag"),
    ] {
        run::write(&folder, "kraftlint.toml", settings);
        refused(&run::run(&folder, &["."]), why, c);
    }
}

fn in_plan(c: &mut Complaints) {
    let folder = project("image-in-plan");
    run::write(&folder, "build.sh", "docker build --build-arg EXTRA=a -t acme/mq:$1 broker");
    edit(&folder.join("broker/Dockerfile"), "many", "3");
    let disk = "    volumes: ['/srv/mq:/data']\n    environment:\n      KAFKA_LOG_DIRS: /data";
    edit(&folder.join("compose.yml"), "    environment:", disk);
    git(&folder, &["init", "--quiet"]);
    commit(&folder);

    for (file, old, new, expected) in [
        ("broker/Dockerfile", "=3", "=4", "first build the image"),
        ("compose.yml", "mq:2", "mq:3", "\"certain\":false"),
        ("build.sh", "EXTRA=a", "EXTRA=b", "\"certain\":false"),
    ] {
        edit(&folder.join(file), old, new);
        let plan = run::run(&folder, &["changes", "--since", "HEAD", "--format", "json"]).out;
        c.check(plan.contains(expected) && !plan.contains("--no-deps --build"), || format!("{file}: {plan}"));
        edit(&folder.join(file), new, old);
    }
}

fn in_plan_for_pod(c: &mut Complaints) {
    let folder = empty("image-of-pod");
    let pod =
        case::root().join("testcases/rules/KL606-unavailable-image/near-legacy-beside-the-node/pod.yaml");
    run::write(
        &folder,
        "pod.yaml",
        fs::read_to_string(pod).unwrap().replace("apache/kafka:3.9.1", "acme/mq:2"),
    );
    run::write(&folder, "broker/Dockerfile", "FROM apache/kafka:3.9.1\n");
    run::write(&folder, "kraftlint.toml", "images.'acme/mq' = 'broker/Dockerfile'");
    git(&folder, &["init", "--quiet"]);
    commit(&folder);

    edit(&folder.join("pod.yaml"), "mq:2", "mq:3");
    let plan = run::run(&folder, &["changes", "--since", "HEAD", "--format", "json"]).out;
    c.check(plan.contains("\"certain\":false") && plan.contains("first build the image"), || plan.clone());
}
