//! Programs that were written against released versions of the library. They must compile and work as they are.

use libtest_mimic::Trial;

use crate::harness::support::trial;

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("library::the guide shows the example", |c| {
        let (guide, example) = (
            include_str!("../../../../docs/src/library.md"),
            include_str!("../../../../examples/library.rs"),
        );
        c.check(guide.contains(example), || {
            "docs/src/library.md differs from examples/library.rs".to_owned()
        });
    })]
}
