FROM python:3.13-slim
ENV PYTHONUNBUFFERED=1
RUN apt-get install -y librdkafka-dev
COPY main.py .
CMD ["python", "main.py"]
