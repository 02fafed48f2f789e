//! Finds the stages of a multi-stage Dockerfile that the built image inherits from.

use super::grammar::Instruction;
use super::variables::DockerfileVariables;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;

/// The stages that lead from a base image to the target of a build.
pub(super) struct StageChain<'i> {
    pub(super) base: Text,
    /// The instructions of each stage. The target is last.
    pub(super) stages: Vec<&'i [Instruction]>,
}

struct BuildStage<'i> {
    /// The image or stage after `FROM`.
    from: Text,
    /// The index of the earlier stage that `from` names.
    parent: Option<usize>,
    instructions: &'i [Instruction],
}

/// Follows `FROM` from the target of `build` back to its base image. `body` starts at the first `FROM`.
///
/// Returns `None` if the target is unknown or names no stage, or if a `FROM` has no image.
pub(super) fn stage_chain<'i>(
    body: &'i [Instruction],
    build: &ServiceBuild,
    global: &DockerfileVariables,
) -> Option<StageChain<'i>> {
    let target = match &build.target {
        Some(target) => target.known_str()?.to_ascii_lowercase(),
        None => String::new(),
    };
    let candidates = stages_up_to(&target, body, global)?;
    let mut stage = candidates.last()?;
    let mut stages = vec![stage.instructions];
    while let Some(parent) = stage.parent.and_then(|index| candidates.get(index)) {
        stages.push(parent.instructions);
        stage = parent;
    }
    stages.reverse();
    Some(StageChain { base: stage.from.clone(), stages })
}

/// Returns the stages up to and including `target`, which is a name or an index, or all stages if `target` is empty.
///
/// Returns `None` if there is no such stage, or if a `FROM` has no image.
fn stages_up_to<'i>(
    target: &str,
    body: &'i [Instruction],
    global: &DockerfileVariables,
) -> Option<Vec<BuildStage<'i>>> {
    let mut stages = Vec::new();
    let mut index_by_name = HashMap::default();
    for (index, instructions) in body.chunk_by(|_, next| next.name != "FROM").enumerate() {
        // `FROM [--platform=…] image [AS name]`
        let words = global.words(instructions.first()?.arguments.slice());
        let mut words = words.into_iter().skip_while(|word| word.as_str().starts_with("--"));
        let from = words.next()?;
        // Skip the keyword `AS`.
        let name = words.nth(1).map(|name| name.as_str().to_ascii_lowercase());

        let parent = index_by_name.get(&from.as_str().to_ascii_lowercase()).copied();
        stages.push(BuildStage { from, parent, instructions });
        if name.as_deref() == Some(target) || target == index.to_string() {
            return Some(stages);
        }
        if let Some(name) = name {
            index_by_name.insert(name, index);
        }
    }
    target.is_empty().then_some(stages)
}
