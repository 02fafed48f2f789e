props.put("sasl.jaas.config", login);
