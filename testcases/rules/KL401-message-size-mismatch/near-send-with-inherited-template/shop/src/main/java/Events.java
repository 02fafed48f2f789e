class Events extends Photos {
  void publish(byte[] body) { template.send("events", body); }
}
