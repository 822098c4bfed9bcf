# Builds an image from the package tarball in this directory. See docs/install.md.
ARG NODE=node:26-slim
FROM ${NODE}
COPY rollcall-*.tgz /tmp/
RUN npm install --global --no-audit --no-fund /tmp/rollcall-*.tgz \
 && npm cache clean --force \
 && rm /tmp/rollcall-*.tgz \
 && install --directory --owner=10001 --group=10001 /data
USER 10001:10001
# Rollcall writes only here: configuration, keys and history.
WORKDIR /data
VOLUME /data
ENV HOME=/data ROLLCALL_DATA=/data ROLLCALL_LISTEN=127.0.0.1:8484
# Shown in the UI and in messages in place of "rollcall".
ENV ROLLCALL_COMMAND="podman exec -it rollcall rollcall"
HEALTHCHECK --start-period=30s CMD ["rollcall", "health"]
ENTRYPOINT ["rollcall"]
CMD ["start"]
