class OrdersIT {
  ComposeContainer kafka = new ComposeContainer(new File("src/test/resources/compose.yml"));
}
