from kafka import KafkaProducer
from pydantic import Field
from pydantic_settings import BaseSettings


class Settings(BaseSettings):
    max_request_size: int = Field(default=8000000, ge=1024)


settings = Settings()
producer = KafkaProducer(
    bootstrap_servers="kafka:9092",
    max_request_size=settings.max_request_size,
)
