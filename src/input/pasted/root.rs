//! Tells the prompt of root, a lone `#`, from the sign of a comment.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::shape::LineShape;

static PROMPT: LazyPattern = LazyPattern::new(r"^\s*#\s*");
static SHOWS_FILE: LazyPattern = LazyPattern::new(r"^\s*#\s+(?:cat|tee|e?grep|more|less|vim?|nano)\s");
static SETS_UP_NODE: LazyPattern = LazyPattern::new(r"kafka-|docker|podman|<<|^(?:export\s+)?\w*ID=");

pub(super) fn remove_prompts(lines: &mut [PastedLine<'_>]) {
    for block in lines.split_mut(|line| line.shape == LineShape::Fence).filter(|block| !is_script(block)) {
        for (at, part) in block.split_mut(|line| line.indent() == 0 && line.is_sentence()).enumerate() {
            let follows_sentence = at > 0;
            let session = session(part, follows_sentence).unwrap_or_default();
            session.chunk_by_mut(|above, _| goes_on(above)).for_each(remove_prompt);
        }
    }
}

/// The lines that may be from a terminal. A sentence may announce a command, with the next file below that.
fn session<'p, 't>(
    part: &'p mut [PastedLine<'t>],
    follows_sentence: bool,
) -> Option<&'p mut [PastedLine<'t>]> {
    if !is_file(part) {
        return Some(part);
    }
    let first =
        part.split_mut(|line| line.shape == LineShape::Blank).find(|paragraph| !paragraph.is_empty())?;
    (follows_sentence && !is_file(first)).then_some(first)
}

/// Also true for what still looks like a comment.
fn goes_on(line: &PastedLine<'_>) -> bool {
    line.text.trim_end().ends_with('\\')
}

/// Beside a command without a prompt, one with a `#` is switched off.
fn is_script(block: &[PastedLine<'_>]) -> bool {
    let mut starts = block.chunk_by(|above, _| goes_on(above)).filter_map(<[_]>::first);
    starts.any(|line| matches!(line.shape, LineShape::Command | LineShape::Shebang))
}

/// The comments of a file may say how to use it.
fn is_file(part: &[PastedLine<'_>]) -> bool {
    let Some(first_key) = part.iter().position(|line| line.shape.has_key()) else { return false };
    !part.iter().take(first_key).any(|line| SHOWS_FILE.is_match(line.text))
}

fn remove_prompt(command: &mut [PastedLine<'_>]) {
    let Some((first, rest)) = command.split_first_mut() else { return };
    let Some(prompt) = PROMPT.find(first.text) else { return };
    let typed = first.after(prompt.end());
    let is_command =
        matches!(typed.shape, LineShape::Command | LineShape::Variable) && SETS_UP_NODE.is_match(typed.text);
    if is_command && rest.iter().all(|line| line.shape != LineShape::Comment) {
        *first = PastedLine { shape: LineShape::Command, ..typed };
    }
}
