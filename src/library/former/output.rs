//! The arguments of two functions in `output`, in their present and their former shape.

use std::borrow::Borrow;

use crate::output::Options;
use engine::cluster::Model;
use engine::report::Report;

/// `&Options`, or only whether to use colours.
pub trait IntoOptions {
    /// The options.
    fn into_options(self) -> Options;
}

impl<O: Borrow<Options>> IntoOptions for &O {
    fn into_options(self) -> Options {
        O::borrow(self).clone()
    }
}

impl IntoOptions for &mut Options {
    fn into_options(self) -> Options {
        self.clone()
    }
}

impl IntoOptions for bool {
    fn into_options(self) -> Options {
        Options { color: self, ..Options::default() }
    }
}

/// `(&Report, &Model)`, or a `&Report` that has its model inside.
pub trait ReportAndModel {
    /// The report, and the model unless it was taken out.
    fn parts(&self) -> (&Report, Option<&Model>);
}

impl<R: Borrow<Report>, M: Borrow<Model>> ReportAndModel for (&R, &M) {
    fn parts(&self) -> (&Report, Option<&Model>) {
        (R::borrow(self.0), Some(M::borrow(self.1)))
    }
}

impl<R: Borrow<Report>> ReportAndModel for &R {
    fn parts(&self) -> (&Report, Option<&Model>) {
        let report = R::borrow(self);
        (report, report.model.as_deref())
    }
}
