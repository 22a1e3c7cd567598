#!/bin/sh
# Runs the built server: sh scripts/start.sh [FLAG...]
# With the example configuration, which is the default, it also runs the inbox that this file sends to.
case " $*" in
  *' --config.file'[=\ ]*) ;;
  *) set -- --config.file=config/tocsin.yml "$@" ;;
esac
case " $* " in
  *' --config.file'[=\ ]'config/tocsin.yml '*) node scripts/start-inbox.ts $$ "$@" & ;;
esac
# The server replaces this shell, so it receives npm's signals and determines the exit code.
exec node dist/main.js "$@"
