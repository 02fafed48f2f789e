FROM node:22 AS b
COPY web /w
FROM nginx:1.27
COPY --from=b /w/dist /usr/share/nginx/html
