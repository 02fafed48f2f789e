FROM node
COPY . .
CMD ["node","index.js"]
