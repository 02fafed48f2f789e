using Confluent.Kafka;

var settings = new ConfigurationBuilder().AddIniFile(args[0]).Build();
var consumer = new ConsumerBuilder<string, string>(settings.AsEnumerable()).Build();
