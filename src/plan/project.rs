//! Compares the name of a Compose project. Two names that only a guess makes equal leave a doubt.

use super::difference::DifferenceKind;
use super::node_differences::NodeDifferences;
use kraftlint_model::compose::project_name::ProjectName;
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::subject::InputSubject;

const PROJECT: &str = "the Compose project's name may change, in which case a node may start without its data; \
                       check the name with `docker compose ls` on each host";
const VOLUME: &str = "the data volume's name may change, in which case a node starts without its data; check the \
                      name with `docker volume ls` on each host";

pub(super) fn compare(pair: &mut NodeDifferences<'_, '_>) {
    let [Some(old), Some(new)] = [pair.old, pair.new].map(|side| side.model().project_name(side.node)) else {
        return;
    };
    let is_guess = old.is_guess() || new.is_guess();
    let [was_in, is_in] = [pair.old, pair.new].map(|side| side.deployment().map(|project| &project.folder));

    // A folder that has moved says nothing about the one on the host.
    if let (Some(was), Some(is)) = (&old.name, &new.name)
        && (was_in == is_in || !is_guess)
    {
        let (was, is) = (
            EffectiveValue::Set(was.clone(), pair.old.node.anchor),
            EffectiveValue::Set(is.clone(), pair.new.node.anchor),
        );
        pair.compare(DifferenceKind::Runtime, InputSubject::field("project"), &was, &is, str::to_owned);
    }

    let basis = |project: &ProjectName| (project.source, project.may_be_replaced, project.name.is_some());
    if is_guess && basis(old) != basis(new) {
        pair.doubts.insert(PROJECT.to_owned());
    } else if keeps_volume_by_guess(pair) {
        pair.doubts.insert(VOLUME.to_owned());
    }
}

/// Does one revision state the name of a volume that is guessed in the other?
fn keeps_volume_by_guess(&NodeDifferences { old, new, .. }: &NodeDifferences<'_, '_>) -> bool {
    let later = new.model().data_dirs(new.node);
    old.model().data_dirs(old.node).iter().any(|was| {
        let was_guessed = old.model().has_guessed_name(old.node, was);
        let mut kept = later.iter().filter(|is| was.holds_same_files(is) != Some(false));
        kept.any(|is| new.model().has_guessed_name(new.node, is) != was_guessed)
    })
}
