//! What scripts and units do on the machines of nodes. The files rarely say where a script runs, so this is the likely
//! reading, and no error may rest on it.

pub(crate) mod directory_ids;
mod drawn_ids;
pub(crate) mod firewalls;
pub(crate) mod formats;
mod nearby;
pub(crate) mod other_files;
mod reach;
pub(crate) mod unit_ids;
