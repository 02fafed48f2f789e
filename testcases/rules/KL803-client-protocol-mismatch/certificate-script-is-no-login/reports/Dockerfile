FROM node:26
COPY . /app
CMD ["node", "/app/index.js"]
