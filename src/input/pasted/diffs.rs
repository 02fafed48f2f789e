//! Finds the lines of a diff. With their marks they are no file, and without them they are two files in one.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::shape::LineShape;

static HEADER: LazyPattern = LazyPattern::new(r"^(?:@@ -\d|diff --git |\+\+\+ \S|--- a/)");
static BODY: LazyPattern = LazyPattern::new(r"^(?:[-+ @\\]|diff |index |new file |$)");

pub(super) fn mark(lines: &mut [PastedLine<'_>]) {
    for block in lines.chunk_by_mut(|_, next| next.shape != LineShape::Fence) {
        if let [fence, body @ ..] = block
            && is_diff(fence, body)
        {
            body.iter_mut().for_each(|line| line.shape = LineShape::Diff);
        }
    }

    let mut is_inside = false;
    for line in lines {
        is_inside = if is_inside { BODY.is_match(line.text) } else { HEADER.is_match(line.text) };
        if is_inside {
            line.shape = LineShape::Diff;
        }
    }
}

/// People also write the marks into a block that they call YAML. Only an opening fence has a language.
fn is_diff(fence: &PastedLine<'_>, body: &[PastedLine<'_>]) -> bool {
    let language = fence.text.trim().trim_start_matches(['`', '~', ' ']);
    if fence.shape != LineShape::Fence || !language.starts_with(char::is_alphabetic) {
        return false;
    }
    let mut outer = body.iter().filter(|line| line.indent() <= fence.indent());
    if language.starts_with("diff") || language.starts_with("patch") {
        return outer.any(|line| line.text.trim_start().starts_with(['+', '-']));
    }
    let mut added = outer.filter_map(|line| line.text.trim_start().strip_prefix('+'));
    added.any(|text| matches!(LineShape::of_line(text), LineShape::Setting | LineShape::Yaml))
}
