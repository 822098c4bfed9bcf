# Builds an image from the package tarball in this directory. See docs/install.md.
ARG NODE=node:24-slim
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
HEALTHCHECK --start-period=30s CMD node -e "fetch('http://$ROLLCALL_LISTEN/healthz').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"
ENTRYPOINT ["rollcall"]
CMD ["start"]
