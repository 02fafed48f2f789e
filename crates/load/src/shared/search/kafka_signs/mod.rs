//! Heuristics that recognise Kafka servers in text of any format. They work on lines and substrings, because templates cannot be parsed.

mod server_names;
mod setting_lines;

pub(crate) use server_names::{
    OPERATOR_KINDS, has_id_variable, is_server_chart_or_image, may_be_compose_with_node, may_name_server,
    mentions_kafka_or_kraft,
};
pub(crate) use setting_lines::{StrippedLine, contains_outside_comments, first_server_setting, lines};
