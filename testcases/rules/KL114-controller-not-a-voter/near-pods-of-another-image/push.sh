docker build -t shop/trial log
