class T { @Bean NewTopic o() { return TopicBuilder.name("o").build(); } }
