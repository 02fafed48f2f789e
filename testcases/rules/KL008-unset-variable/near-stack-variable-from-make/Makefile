include .env
export

deploy:
	docker stack deploy -c compose.yml depot
