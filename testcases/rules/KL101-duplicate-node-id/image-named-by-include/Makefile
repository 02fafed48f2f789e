include names.mk

image:
	docker build -t $(IMAGE) image
