# Builds Raftglass and serves it at http://127.0.0.1:8080 with nginx, as a non-root user.
#
#   podman build -t raftglass .
#   podman run --rm -p 8080:8080 --read-only --tmpfs /tmp raftglass

FROM docker.io/library/rust:1.100.1-trixie AS build
WORKDIR /raftglass
COPY . .
# The URL of the repository, for the manual's links to the source. It is optional.
ARG RAFTGLASS_REPOSITORY
RUN cargo xtask single-file \
 && find dist -type f -size +1k ! -name '*.png' ! -name '*.webp' -exec gzip -9 --keep {} +

# nginx's stable series. The tag has no patch version, so that a new build gets security fixes.
FROM docker.io/nginxinc/nginx-unprivileged:1.30-alpine
COPY hosting/nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /raftglass/dist /usr/share/nginx/html
EXPOSE 8080
