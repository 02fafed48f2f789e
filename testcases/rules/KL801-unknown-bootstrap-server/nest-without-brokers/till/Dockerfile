FROM node:22
COPY . /app
WORKDIR /app
RUN npm ci && npm run build
CMD ["node", "dist/main.js"]
