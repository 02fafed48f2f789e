//! The copy is private, and a signal ends the tool and removes the copy.

use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::thread;
use std::time::Duration;

use crate::harness::support::{Complaints, child, folders, needs, run};

pub(super) fn interrupt(c: &mut Complaints) {
    send("INT", 2, c);
}

pub(super) fn terminate(c: &mut Complaints) {
    send("TERM", 15, c);
}

pub(super) fn hang_up(c: &mut Complaints) {
    send("HUP", 1, c);
}

/// The tool sends the signal itself, so it arrives while kraftlint waits for the tool.
pub(super) fn ignored_hang_up(c: &mut Complaints) {
    needs::linux();
    let tools = folders::empty("render-nohup-tool");
    run::write_program(&tools, "helm", "#!/bin/sh\nkill -s HUP $PPID\n");
    let chart = super::chart("nohup");
    run::write(&chart, "kraftlint.toml", "[[release]]\nchart = '.'\n");

    let script = r#"trap '' HUP; PATH="$1" exec "$0" --render"#;
    let mut command = run::sh();
    command.current_dir(&chart).args(["-c", script, env!("CARGO_BIN_EXE_kraftlint")]).arg(&tools);
    let status = command.output().unwrap().status;
    c.check(status.code().is_some(), || format!("kraftlint ended with {status}"));
}

fn send(signal: &str, number: i32, c: &mut Complaints) {
    needs::linux();
    let folder = folders::empty(&format!("render-{signal}-tool"));
    let (temporary, note) = (folder.join("tmp"), folder.join("pid"));
    fs::create_dir(&temporary).unwrap();
    // Like the wrapper of a version manager, it starts the real program as its child.
    let wrapper = format!("#!/bin/sh\n/bin/sleep 100 &\necho $! >'{}'\nwait\n", note.display());
    run::write_program(&folder, "helm", &wrapper);

    let chart = super::chart(signal);
    run::write(&chart, "kraftlint.toml", "[[release]]\nchart = '.'\n");
    // The tests may run under `nohup` or in the background, and kraftlint would inherit the signals that are ignored there.
    needs::gnu_tools();
    let mut command = child::command(needs::program("env"));
    command.current_dir(&chart).args(["--default-signal", env!("CARGO_BIN_EXE_kraftlint")]);
    command.arg("--render").env("PATH", &folder).env("TMPDIR", &temporary);
    let mut program = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();

    let read_note = || fs::read_to_string(&note).unwrap_or_default();
    c.check(comes_true(|| read_note().ends_with('\n')), || "the tool was not started".to_owned());
    let modes = entries(&temporary).map(|copy| run::unix_tool("stat -c %a", &copy.path()));
    c.equal("the modes of the copies", &"700\n".to_owned(), &modes.collect());

    run::sh().arg("-c").arg(format!("kill -s {signal} {}", program.id())).status().unwrap();
    c.has(&program.wait().unwrap().to_string(), &[&format!("signal: {number} ")]);
    c.equal("copies that are left", &0, &entries(&temporary).count());
    c.check(comes_true(|| !is_running(read_note().trim())), || "the tool still runs".to_owned());
}

fn entries(folder: &Path) -> impl Iterator<Item = fs::DirEntry> {
    fs::read_dir(folder).unwrap().map(Result::unwrap)
}

/// A process that has ended has no command line, even if nobody has waited for it.
fn is_running(pid: &str) -> bool {
    fs::read(format!("/proc/{pid}/cmdline")).is_ok_and(|line| !line.is_empty())
}

fn comes_true(condition: impl Fn() -> bool) -> bool {
    for _ in 0..2000 {
        if condition() {
            return true;
        }
        thread::sleep(Duration::from_millis(10));
    }
    false
}
