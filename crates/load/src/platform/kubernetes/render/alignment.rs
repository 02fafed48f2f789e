//! Aligns the lines of a rendered document with the blocks of its template, as a diff does.
//!
//! Where equally good alignments disagree, a line stays unaligned: pointing at the file is better than pointing at a wrong line.

use super::outline::TemplateBlock;
use super::rendered_document::{RenderedDocument, unquoted};

/// The maximum size of the score table, which has a cell for each pair of a line and a block.
const MAX_CELLS: usize = 1 << 20;

/// The best match between a rendered document and the blocks of one document of a template.
pub(super) struct LineAlignment {
    /// The number of rendered bytes that the template's literal text and the values account for.
    pub(super) score: usize,
    /// For each rendered line, the template line that printed it, if that is known.
    pub(super) lines: Vec<Option<LineInBlock>>,
}

/// The position of a line in the outline of a template.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct LineInBlock {
    pub(super) block: usize,
    pub(super) line: usize,
}

/// Aligns `document` with `blocks`. Returns `None` if they are too large to compare.
pub(super) fn align(document: &RenderedDocument<'_>, blocks: &[TemplateBlock<'_>]) -> Option<LineAlignment> {
    let table = ScoreTable::compute(document, blocks)?;
    let skipping_lines = table.best_path(blocks, TieBreak::SkipLine);
    let skipping_blocks = table.best_path(blocks, TieBreak::SkipBlock);

    let both = skipping_lines.into_iter().zip(skipping_blocks);
    let lines = both.map(|(first, second)| if first == second { first } else { None }).collect();
    Some(LineAlignment { score: table.cell(0, 0).best, lines })
}

/// The step to prefer when several steps lead to the best score.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TieBreak {
    SkipLine,
    SkipBlock,
}

/// The scores for aligning the rest of the document, from one line on, with the rest of the template, from one block on.
#[derive(Clone, Copy, Default)]
struct Cell {
    best: usize,
    /// The best score if the block printed the line, or 0 if it cannot have. Every match scores at least 1.
    if_matched: usize,
}

/// The dynamic programming table, with a row for each line and a column for each block, plus a final row and column of zeros.
struct ScoreTable {
    cells: Vec<Cell>,
    line_count: usize,
    width: usize,
}

impl ScoreTable {
    /// Fills the table from its last cell to its first. Returns `None` if it would exceed [`MAX_CELLS`].
    fn compute(document: &RenderedDocument<'_>, blocks: &[TemplateBlock<'_>]) -> Option<ScoreTable> {
        let line_count = document.lines.len();
        let width = blocks.len() + 1;
        if line_count * width > MAX_CELLS {
            return None;
        }

        let mut table =
            ScoreTable { cells: vec![Cell::default(); (line_count + 1) * width], line_count, width };
        for line in (0..line_count).rev() {
            for (block_index, block) in blocks.iter().enumerate().rev() {
                let if_matched = match match_score(document, line, block) {
                    Some(score) => score + table.cell(line + block.lines.len(), block.next_block).best,
                    None => 0,
                };
                let if_line_skipped = table.cell(line + 1, block_index).best;
                let if_block_skipped = table.cell(line, block_index + 1).best;
                let best = if_matched.max(if_line_skipped).max(if_block_skipped);
                *table.cells.get_mut(line * width + block_index)? = Cell { best, if_matched };
            }
        }
        Some(table)
    }

    fn cell(&self, line: usize, block: usize) -> Cell {
        self.cells.get(line * self.width + block).copied().unwrap_or_default()
    }

    /// Returns one of the alignments with the best score, as the template line for each rendered line.
    fn best_path(&self, blocks: &[TemplateBlock<'_>], tie_break: TieBreak) -> Vec<Option<LineInBlock>> {
        let mut aligned = Vec::new();
        let mut block_index = 0;
        while aligned.len() < self.line_count
            && let Some(block) = blocks.get(block_index)
        {
            let line = aligned.len();
            let Cell { best, if_matched } = self.cell(line, block_index);
            let can_skip_line = self.cell(line + 1, block_index).best == best;
            let can_skip_block = self.cell(line, block_index + 1).best == best;
            let can_take_preferred_skip = match tie_break {
                TieBreak::SkipLine => can_skip_line,
                TieBreak::SkipBlock => can_skip_block,
            };

            let is_line_skip_chosen = match tie_break {
                TieBreak::SkipLine => can_skip_line,
                TieBreak::SkipBlock => can_skip_line && !can_skip_block,
            };

            if if_matched == best && !can_take_preferred_skip {
                aligned.extend(
                    (0..block.lines.len()).map(|line| Some(LineInBlock { block: block_index, line })),
                );
                block_index = block.next_block;
            } else if is_line_skip_chosen {
                aligned.push(None);
            } else {
                block_index += 1;
            }
        }
        aligned.resize(self.line_count, None);
        aligned
    }
}

/// Returns how many bytes of the lines from `first_line` on are literal text of `block`, or values that its actions name.
///
/// Returns `None` if the block cannot have printed the lines, or accounts for none of their bytes.
fn match_score(
    document: &RenderedDocument<'_>,
    first_line: usize,
    block: &TemplateBlock<'_>,
) -> Option<usize> {
    let rendered_lines = document.lines.get(first_line..first_line + block.lines.len())?;

    let mut score = 0;
    for (template_line, rendered) in block.lines.iter().zip(rendered_lines) {
        if template_line.indent.is_some_and(|indent| indent != rendered.indent) {
            return None;
        }
        for (part, output) in template_line.parts.iter().zip(template_line.split_output(rendered.text)?) {
            let is_accounted_for = !part.is_action
                || part.value_paths().any(|path| document.values.root.str(path) == unquoted(output).as_str());
            if is_accounted_for {
                score += output.as_str().len();
            }
        }
    }

    if score > 0 { Some(score) } else { None }
}
