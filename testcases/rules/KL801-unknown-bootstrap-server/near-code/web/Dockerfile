FROM python:3.12
COPY app /app
CMD ["python", "/app/web.py"]
