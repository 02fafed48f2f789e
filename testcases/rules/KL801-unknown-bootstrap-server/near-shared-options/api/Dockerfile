FROM node:22
COPY . .
CMD ["node","dist/main.js"]
