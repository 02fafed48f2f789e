class Config { Object a = Map.of(ConsumerConfig.GROUP_ID_CONFIG, "billing"); }
