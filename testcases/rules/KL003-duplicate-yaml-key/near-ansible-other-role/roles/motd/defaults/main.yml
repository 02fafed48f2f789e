greeting: hi
greeting: hello
