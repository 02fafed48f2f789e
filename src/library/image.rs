//! Which image a container runs, and what its entrypoint makes of the container.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use engine::image::{
    ConfigFile, Container, Environment, Family, Image, MissingId, Purpose, Started, guess, login_module,
    recognise, sample_file, start,
};

/// Which of Bitnami's scripts are in an image of 2023.
pub mod bitnami_scripts {
    pub use engine::image::bitnami_scripts::Scripts;
}

/// What is inside an image: its user, folders and tools.
pub mod contents {
    pub use engine::image::contents::{Config, Contents, Probe, instead_of};
    pub use engine::image::former::{contents_of as of, data};
}

/// Variables that an image's entrypoint requires.
pub mod demand {
    pub use engine::image::demand::{Demand, When};

    // The names of earlier releases.
    pub use engine::image::former::{DEMANDS, REFUSED_BY_CONFLUENT, refuses_advertised_on_controller};
}

/// The result of building a Dockerfile.
pub mod dockerfile {
    pub use engine::image::dockerfile::{
        Built, Run, RunInstruction, read, read_file, start, start_words, variant,
    };
}

/// The parts of an image reference, and which of them belong to the vendor.
pub mod reference {
    pub use engine::image::reference::Reference;
}

/// The images' own scripts, by their paths.
pub mod scripts {
    pub use engine::image::scripts::{
        mentions_entrypoint, only_leads_to_entrypoint, replaces_scripts, start_scripts,
    };
}

/// Maps environment variables to property names, and back, whatever the image.
pub mod variable {
    pub use engine::image::variable::{is_for_scripts, names_server};

    // The names and arguments of earlier releases.
    pub use engine::image::former::{Dialect, dialect, parts_lines, property, style, variable};
}

// The modules of earlier releases.

/// What Bitnami's scripts make of listeners with TLS and SASL. [`start`] includes it.
pub mod bitnami {
    pub use engine::image::former::properties;
}

/// The variables of programs beside Kafka that configure their clients.
pub mod client {
    pub use engine::image::former::{Part, key};
    pub use engine::neighbour::variables::names_servers;
}

/// What an entrypoint sets by itself. [`start`] includes it.
pub mod defaults {
    pub use engine::image::former::{
        APACHE_CLUSTER_ID, BITNAMI_MECHANISMS, CONFLUENT_LOCAL_CLUSTER_ID, apache_file, bitnami_file,
        variables,
    };
}

/// What an entrypoint changes in its environment. [`start`] includes it.
pub mod environment {
    pub use engine::image::former::{Change, changes};
}
