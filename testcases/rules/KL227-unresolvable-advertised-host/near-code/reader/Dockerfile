FROM python:3.12
COPY read.py /
CMD ["python", "/read.py"]
