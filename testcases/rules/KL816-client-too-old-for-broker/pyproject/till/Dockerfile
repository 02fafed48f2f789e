FROM python:3.12
COPY . /till
RUN pip install /till
CMD ["python", "-m", "till"]
