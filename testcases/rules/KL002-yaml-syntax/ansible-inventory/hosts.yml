kafka:
	hosts:
    alder: {id: 1, zone: east}
    birch: {id: 2, zone: west}
    cedar: {id: 3, zone: north}
