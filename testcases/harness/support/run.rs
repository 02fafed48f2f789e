//! Runs the built program and `lint()`.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use kraftlint::for_tests;
use kraftlint::output::{self, Format, Options};
use kraftlint_checks::report::Report;

use super::case::Case;
use super::view::View;
use super::{Complaints, child, needs, scratch};

/// The output of the program.
pub(crate) struct Ran {
    pub(crate) out: String,
    pub(crate) err: String,
    /// -1 if a signal ended it.
    pub(crate) code: i32,
}

/// The program in `folder`, with a time limit.
pub(crate) fn command(folder: &Path) -> assert_cmd::Command {
    let mut command = assert_cmd::Command::from(kraftlint(folder));
    command.timeout(Duration::from_secs(60));
    command
}

/// The program in `folder`, for a test that talks to it while it runs.
pub(crate) fn kraftlint(folder: &Path) -> Command {
    let mut command = child::command(env!("CARGO_BIN_EXE_kraftlint"));
    command.current_dir(folder);
    command
}

/// Runs the program in `folder`.
pub(crate) fn run<S: AsRef<str>>(folder: &Path, args: &[S]) -> Ran {
    finish(command(folder).args(args.iter().map(AsRef::as_ref)))
}

/// Runs a prepared [`command`].
pub(crate) fn finish(command: &mut assert_cmd::Command) -> Ran {
    let output = command.output().unwrap();
    Ran {
        out: String::from_utf8(output.stdout).expect("standard output is UTF-8"),
        err: String::from_utf8(output.stderr).expect("standard error is UTF-8"),
        code: output.status.code().unwrap_or(-1),
    }
}

/// Writes a file below `folder`, and the folders that lead to it.
pub(crate) fn write(folder: &Path, file: impl AsRef<Path>, content: impl AsRef<[u8]>) {
    let path = folder.join(file);
    std::fs::create_dir_all(path.parent().unwrap()).and_then(|()| std::fs::write(path, content)).unwrap();
}

/// The settings for snapshots that are kept in `folder`.
pub(crate) fn snapshots_in(folder: &Path) -> insta::Settings {
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(folder);
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings
}

/// Every format, by its name on the command line.
pub(crate) const FORMATS: [(&str, Format); 11] = [
    ("full", Format::Full),
    ("concise", Format::Concise),
    ("json", Format::Json),
    ("sarif", Format::Sarif),
    ("github", Format::Github),
    ("gitlab", Format::Gitlab),
    ("junit", Format::Junit),
    ("checkstyle", Format::Checkstyle),
    ("rdjson", Format::Rdjson),
    ("markdown", Format::Markdown),
    ("html", Format::Html),
];

/// The text that `write` writes.
pub(crate) fn written(write: impl FnOnce(&mut dyn std::io::Write) -> std::io::Result<()>) -> String {
    let mut out = Vec::new();
    write(&mut out).unwrap();
    String::from_utf8(out).unwrap()
}

/// The report in one of its formats.
pub(crate) fn render(report: &Report, format: Format) -> String {
    written(|out| output::write(report, format, &Options::default(), out))
}

/// The report in every form that the program can output.
pub(crate) fn render_all(report: &Report) -> Vec<(&'static str, String)> {
    let show = |all| {
        written(|out| for_tests::show_json(report, all, out))
            + &written(|out| for_tests::show(report, all, &Options::default(), out))
    };
    let narrow = Options { color: true, unicode: true, width: 40, ..Options::default() };

    let mut all: Vec<_> = FORMATS.iter().map(|(name, format)| (*name, render(report, *format))).collect();
    all.extend([
        ("full, coloured and narrow", written(|out| output::write(report, Format::Full, &narrow, out))),
        ("summary", for_tests::summary(report)),
        ("closing", for_tests::closing(report, &Options::default(), None)),
        ("graph", written(|out| for_tests::mermaid(report, out))),
        ("graph --format svg", written(|out| for_tests::svg(report, out))),
        ("show", show(false)),
        ("show --all", show(true)),
    ]);
    all
}

/// Runs the program in the copy of a case, with its arguments.
pub(crate) fn case(case: &Case, format: &str) -> Ran {
    let mut args = vec!["--color", "never", "--format", format];
    args.extend((!case.has_settings()).then_some("--isolated"));
    args.extend(case.args.iter().map(String::as_str));
    run(case.on_disk(), &args)
}

/// The program under a limit of the shell, such as `-n 64`.
pub(crate) fn limited(folder: &Path, limit: &str, args: &[&str]) -> Command {
    let mut shell = sh();
    shell.current_dir(folder).args(["-c", &format!("ulimit {limit} && exec \"$@\""), "sh"]);
    shell.arg(env!("CARGO_BIN_EXE_kraftlint")).args(args);
    shell
}

/// The shell of the system.
pub(crate) fn sh() -> Command {
    needs::unix();
    child::command("sh")
}

pub(crate) fn git() -> Command {
    child::command(needs::program("git"))
}

/// Runs a tool of Unix, such as `chmod 755`, on `path`, and returns what it prints. Unlike the functions of `std` for that, this compiles everywhere.
pub(crate) fn unix_tool(command: &str, path: &Path) -> String {
    let ran = sh().args(["-c", &format!("{command} \"$0\"")]).arg(path).output().unwrap();
    assert!(ran.status.success(), "{command}: {}", String::from_utf8_lossy(&ran.stderr));
    String::from_utf8_lossy(&ran.stdout).into_owned()
}

/// Writes a script below `folder` that can be executed.
pub(crate) fn write_program(folder: &Path, name: &str, script: &str) {
    needs::programs_in_scratch();
    let text = scratch::new_folder();
    write(text.path(), "script", script);
    std::fs::create_dir_all(folder).unwrap();
    // Another test may start a process while we have the file open, which would make it busy.
    let installed = child::command("install").arg(text.path().join("script")).arg(folder.join(name)).status();
    assert!(installed.unwrap().success(), "{name}");
}

pub(crate) fn json(ran: &Ran) -> View {
    View::parse(&ran.out).unwrap_or_else(|| panic!("no JSON: {}{}", ran.out, ran.err))
}

/// Checks the exit code, and that one line says why.
pub(crate) fn refused(ran: &Ran, why: &str, complaints: &mut Complaints) {
    complaints.equal("exit code", &2, &ran.code);
    complaints.equal("standard output", &"", &ran.out.as_str());
    complaints.equal("lines on standard error", &1, &ran.err.lines().count());
    complaints.check(ran.err.contains(why), || format!("{why:?} is not in {:?}", ran.err));
    complaints.check(ran.err.starts_with("kraftlint: "), || format!("who speaks? {:?}", ran.err));
}
