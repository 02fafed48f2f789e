@SpringBootApplication
class Audit {}
