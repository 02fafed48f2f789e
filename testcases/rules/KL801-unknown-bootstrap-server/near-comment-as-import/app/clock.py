# See also sender.py, which runs on the host.
print("tick")
