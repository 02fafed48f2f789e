//! `explain` with a log that is too long to keep in memory.

use super::{SERVER, Test};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, needs, run};

pub(super) const TESTS: &[(&str, Test)] =
    &[("explain reads the start and the end of a long log", start_and_end)];

/// Prints a log with an error in its first line, `$1` lines of a megabyte, and another error in its last line.
const WRITE_LOG: &str = r#"echo '[2026-03-01 10:00:00,123] ERROR Unexpected error INCONSISTENT_VOTER_SET in VOTE response'
{ printf '[2026-03-01 10:00:01,123] INFO '; head -c 1000000 /dev/zero | tr '\0' 7; echo; } >line
for _ in $(seq "$1"); do cat line; done
echo '[2026-03-01 10:00:02,123] ERROR Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response'
"#;

fn start_and_end(c: &mut Complaints) {
    needs::linux();
    let folder = empty("long-log");
    run::write(&folder, "kafka/server.properties", SERVER);
    run::write(&folder, "write", WRITE_LOG);

    // The log in the pipe is larger than the memory that kraftlint may use.
    let of_pipe = r#"sh write 1200 | (ulimit -v 1000000 && exec "$0" explain - kafka)"#;
    for command in [of_pipe, r#"sh write 70 >kafka.log && "$0" explain kafka.log kafka"#] {
        let mut shell = run::sh();
        shell.current_dir(&folder).args(["-c", command, env!("CARGO_BIN_EXE_kraftlint")]);
        let ran = run::finish(&mut shell.into());
        c.equal("exit code", &0, &ran.code);
        c.has(&ran.out, &["INCONSISTENT_VOTER_SET", "INCONSISTENT_CLUSTER_ID"]);
        c.has(&ran.err, &["in its middle were skipped"]);
    }
}
