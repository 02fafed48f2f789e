print("no kafka")
