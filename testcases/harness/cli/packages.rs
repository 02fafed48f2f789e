//! The packages, the pre-commit hooks and the Python module.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::{Test, empty};
use crate::harness::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("python -m kraftlint", python_module),
    ("the packages are complete", packages),
    ("the pre-commit hooks agree", hooks),
    ("the pre-commit hook runs for configuration files", hook_files),
    ("a release of this version may begin", release),
];

/// The module of the wheel, installed as `pip install --target` does.
fn python_module(c: &mut Complaints) {
    let folder = empty("python-module");
    let module = folder.join("lib/kraftlint");
    fs::create_dir_all(&module).unwrap();
    fs::create_dir_all(folder.join("lib/bin")).unwrap();
    for file in ["__init__.py", "__main__.py"] {
        fs::copy(case::root().join("dist/python/kraftlint").join(file), module.join(file)).unwrap();
    }
    let program = PathBuf::from(env!("CARGO_BIN_EXE_kraftlint"));
    fs::copy(&program, folder.join("lib/bin").join(program.file_name().unwrap())).unwrap();
    // -S: a kraftlint that is installed here does not count.
    let python = |arg: &str| {
        let mut command = Command::new("python3");
        command.args(["-S", "-m", "kraftlint", arg]).current_dir(&folder).env("PYTHONPATH", "lib");
        command.stdin(Stdio::null()).output()
    };
    let (Ok(version), Ok(nothing)) = (python("--version"), python("lib/kraftlint")) else { return };
    let out =
        String::from_utf8_lossy(&version.stdout).into_owned() + &String::from_utf8_lossy(&version.stderr);
    c.equal("version", &format!("kraftlint {}\n", env!("CARGO_PKG_VERSION")), &out);
    c.equal("exit code", &Some(3), &nothing.status.code());
}

/// What would be published has all that it is built from, and cargo packs it without complaints about links.
fn packages(c: &mut Complaints) {
    for (package, files) in [
        ("kraftlint-reading", &["build.rs", "src/compose/schema/schema.json"][..]),
        ("kraftlint-knowledge", &["build.rs", "catalog/extra.tsv"]),
        (
            "kraftlint",
            &[
                "README.md",
                "build.rs",
                "rules/KL101-duplicate-node-id.md",
                "LICENSE-MIT",
                "examples/three-hosts/host1/compose.yml",
            ],
        ),
    ] {
        let mut command = Command::new(env!("CARGO"));
        command.args(["package", "--list", "--allow-dirty", "--offline", "-p", package]);
        let ran = command.current_dir(case::root()).stdin(Stdio::null()).output().unwrap();
        let (out, err) = (String::from_utf8_lossy(&ran.stdout), String::from_utf8_lossy(&ran.stderr));
        let listed: Vec<String> = out.lines().map(|l| l.replace('\\', "/")).collect();
        for file in files {
            c.check(listed.iter().any(|l| l == file), || format!("{package} lacks {file}: {err}"));
        }
        c.check(!err.contains("loop"), || err.clone().into_owned());
        c.check(!listed.iter().any(|l| l.starts_with("testcases/")), || format!("{package} has test cases"));
    }
}

/// Both ways to use pre-commit have the same hooks and version.
fn hooks(c: &mut Complaints) {
    let read = |path: &str| fs::read_to_string(case::root().join(path)).unwrap();
    let hook = |path: &str| {
        let mut hooks: Vec<serde_yaml::Mapping> = serde_yaml::from_str(&read(path)).unwrap();
        let languages = Vec::from_iter(hooks.iter_mut().map(|hook| hook.remove("language")));
        (hooks, languages)
    };
    let (built, wheel) = (hook(".pre-commit-hooks.yaml"), hook("dist/pre-commit/.pre-commit-hooks.yaml"));
    c.check(built.0 == wheel.0, || format!("{:?} is not {:?}", built.0, wheel.0));
    c.check(built.1 != wheel.1, || "both are built in one way".to_owned());
    let version = env!("CARGO_PKG_VERSION");
    let project = read("dist/pre-commit/pyproject.toml");
    for wanted in [format!("version = \"{version}\""), format!("kraftlint=={version}")] {
        c.check(project.contains(&wanted), || format!("dist/pre-commit/pyproject.toml lacks {wanted}"));
    }
}

/// pre-commit searches each name with Python's `re`.
fn hook_files(c: &mut Complaints) {
    const READ: &str = "a/compose.YML .env a/.env.prod kafka.env server.properties start.sh kafka.service kafka.container Makefile \
        a/Dockerfile Dockerfile.dev server.properties.j2 jaas.conf sink.json a/user-data kraftlint.toml \
        hosts a/kafka_hosts inventory.ini inventories/live group_vars/all production server.properties.template";
    const SEARCH: &str = "import re, sys; print(*filter(re.compile(sys.argv[1]).search, sys.argv[2:]))";
    let hooks = fs::read_to_string(case::root().join(".pre-commit-hooks.yaml")).unwrap();
    let hooks: serde_yaml::Value = serde_yaml::from_str(&hooks).unwrap();
    let mut python = Command::new("python3");
    python.args(["-c", SEARCH, hooks[0]["files"].as_str().unwrap()]);
    let Ok(ran) = python.args(READ.split(' ')).args(["README.md", "Main.java"]).output() else { return };
    c.equal("files", &READ, &String::from_utf8_lossy(&ran.stdout).trim_end());
}

/// The first step of a release, which would otherwise only run once the tag is pushed.
fn release(c: &mut Complaints) {
    let mut check = Command::new("bash");
    check.args(["dist/release", "check", concat!("v", env!("CARGO_PKG_VERSION"))]).current_dir(case::root());
    let Ok(ran) = check.output() else { return };
    let complaint = String::from_utf8_lossy(&ran.stderr);
    // This is checked last. Its section only gets its number at the release.
    c.check(ran.status.success() || complaint.contains("CHANGELOG.md"), || complaint.to_string());
}
