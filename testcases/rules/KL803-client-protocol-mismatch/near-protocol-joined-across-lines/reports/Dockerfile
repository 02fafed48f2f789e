FROM python:3.15
COPY . /app
CMD ["python", "/app/main.py"]
