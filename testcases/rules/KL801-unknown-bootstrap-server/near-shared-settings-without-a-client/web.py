from config import PORT

print(PORT)
