FROM python:3.13
CMD ["python", "-m", "shop", "--events", "bus:9092"]
