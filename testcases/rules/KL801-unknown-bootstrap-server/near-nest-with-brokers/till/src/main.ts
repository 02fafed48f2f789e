import { NestFactory } from "@nestjs/core"
import { Transport } from "@nestjs/microservices"
import { AppModule } from "./app.module"

NestFactory.createMicroservice(AppModule, { transport: Transport.KAFKA, options: { client: { brokers: ["kafka:9092"] }, consumer: { groupId: "till" } } }).then((app) => app.listen())
