//! The end of a help: what to mind if the cluster has data.

use super::advice::Advice;
use crate::base::diagnostic::Code;

/// A warning about existing data. A plain check cannot know whether there is any, so it only prints one sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum DataCaution {
    /// The whole step fits into the sentence. It is empty if the advice puts no data at risk.
    Sentence(&'static str),
    /// The steps are on a page, and are only printed for a cluster that is known to run.
    Procedure {
        /// What may be lost, as a sentence without its full stop.
        stake: &'static str,
        /// The rule whose page has the steps, if it is not the finding's own.
        page: Option<Code>,
        steps: Advice,
    },
}

impl DataCaution {
    pub(crate) const NONE: DataCaution = DataCaution::Sentence("");

    /// For steps that are the same on every platform.
    pub(crate) const fn procedure(
        stake: &'static str,
        page: Option<Code>,
        steps: &'static str,
    ) -> DataCaution {
        DataCaution::Procedure { stake, page, steps: Advice::Text(std::borrow::Cow::Borrowed(steps)) }
    }

    /// What the help of a finding of `rule` ends with.
    pub(crate) fn advice(&self, rule: Code, cluster_runs: bool) -> Advice {
        match self {
            DataCaution::Sentence(sentence) => (*sentence).into(),
            DataCaution::Procedure { steps, .. } if cluster_runs => steps.clone(),
            DataCaution::Procedure { stake, page, .. } => {
                format!("{stake}: first read `kraftlint explain {}`.", page.unwrap_or(rule).id()).into()
            }
        }
    }
}

impl From<&'static str> for DataCaution {
    fn from(sentence: &'static str) -> DataCaution {
        DataCaution::Sentence(sentence)
    }
}
