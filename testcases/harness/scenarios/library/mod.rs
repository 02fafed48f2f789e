//! Programs that were written against released versions of the library. They must compile and work as they are.

mod release_072d49b;
mod release_0b1b10f;
mod release_b9ef952;
mod restored;

use libtest_mimic::Trial;

use crate::harness::support::trial;

/// Two of these have the same id.
const NODE: &str = "process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093,2@b:9093\n\
                    controller.listener.names=CONTROLLER\nlisteners=CONTROLLER://:9093\nlog.dirs=/data\n";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("library::a program for b9ef952", |_| release_b9ef952::main()),
        trial("library::a program for 0b1b10f", |_| release_0b1b10f::main()),
        trial("library::a program for 072d49b", |_| release_072d49b::main()),
        trial("library::former names and arguments", |_| restored::main()),
        trial("library::the guide shows the example", |c| {
            let (guide, example) = (
                include_str!("../../../../docs/src/library.md"),
                include_str!("../../../../examples/library.rs"),
            );
            c.check(guide.contains(example), || {
                "docs/src/library.md differs from examples/library.rs".to_owned()
            });
        }),
    ]
}
