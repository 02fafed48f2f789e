FROM python:3.14
RUN pip install kafka-python
COPY app.py .
CMD ["python", "app.py"]
