IMAGE := oak:1
