import { Transport } from '@nestjs/microservices';
import { kafkaClient } from '@shop/platform';
const app = await NestFactory.createMicroservice(AppModule, { transport: Transport.KAFKA, options: { client: kafkaClient(), consumer: { groupId: 'api' } } });
