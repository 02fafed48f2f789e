# kafka at localhost:9092
print(1)
