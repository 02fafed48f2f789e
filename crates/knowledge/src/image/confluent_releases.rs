//! The releases of Confluent Platform (CP) in which its images changed, each as the Kafka release that it contains.

use crate::kafka::version::VersionNumbers;

pub(super) const CP_7_4: VersionNumbers = (3, 4, 0);
pub(super) const CP_8_0: VersionNumbers = (4, 0, 0);
pub(super) const CP_8_1: VersionNumbers = (4, 1, 0);
pub(super) const CP_8_3: VersionNumbers = (4, 3, 0);
