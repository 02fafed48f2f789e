class Health { String url = System.getenv("KAFKA_UI_URL"); }
