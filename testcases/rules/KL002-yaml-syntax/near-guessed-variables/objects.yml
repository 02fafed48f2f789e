kind: one
---
kind: two
