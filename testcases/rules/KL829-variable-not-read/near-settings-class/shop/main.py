import os
from pydantic_settings import BaseSettings

class Settings(BaseSettings):
    servers: str

print(os.getenv("KAFKA_BROKER_URL"))
