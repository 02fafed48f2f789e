FROM python:3.12
WORKDIR /app
COPY *.py .
CMD ["python", "main.py"]
