//! The rows of `show`: cells in columns, and behind them where the values come from.

use crate::output::marks::FindingMark;
use crate::output::screen::{Screen, padded};
use crate::output::summary::{Grade, terminal};
use crate::output::wrap::{fold_rows, width};
use crate::output::{BOLD, DIM};

/// Between two cells.
pub(super) const GUTTER: &str = "   ";

pub(super) struct Sheet {
    pub(super) screen: Screen,
    pub(super) folds_rows: bool,
}

impl Sheet {
    pub(super) fn heading(&mut self, title: &str) {
        self.screen.gap();
        self.row(2, &self.screen.painted(BOLD, title), "");
    }

    pub(super) fn row(&mut self, indent: usize, text: &str, origin: &str) {
        let gutter = if text.is_empty() || origin.is_empty() { "" } else { GUTTER };
        let row = format!("{:indent$}{text}{gutter}{}", "", self.screen.painted(DIM, origin));
        self.screen.verbatim(&if self.folds_rows {
            fold_rows(row.trim_end(), self.screen.width)
        } else {
            row
        });
    }

    /// Texts with their origins, which are in one column as far as there is room.
    pub(super) fn rows(&mut self, indent: usize, rows: &[(String, String)]) {
        let room = self.screen.width - indent - GUTTER.len();
        let fitting =
            rows.iter().filter(|(text, origin)| !origin.is_empty() && width(text) + width(origin) <= room);
        let column = fitting.map(|(text, _)| width(text)).max().unwrap_or(0);
        for (text, origin) in rows {
            self.row(indent, &padded(text, column.min(room.saturating_sub(width(origin)))), origin);
        }
    }

    /// `2 ✗ KL101`
    pub(super) fn marked(&self, text: &str, mark: Option<&FindingMark>) -> String {
        let Some(mark) = mark else { return text.to_owned() };
        let sign = terminal::sign(Grade::of(mark.severity()), &self.screen);
        format!("{}  {sign} {mark}", self.screen.painted(BOLD, text))
    }
}
