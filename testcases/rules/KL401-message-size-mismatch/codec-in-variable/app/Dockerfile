FROM python:3.13
CMD ["python", "send.py"]
