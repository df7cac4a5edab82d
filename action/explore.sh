#!/usr/bin/env bash
# Installs the npm package outside the checkout, and searches the designs. action.yml describes the variables.
set -euo pipefail

if [[ -f $PACKAGE ]]; then
  PACKAGE=$(cd "$(dirname "$PACKAGE")" && pwd)/$(basename "$PACKAGE")
elif [[ $PACKAGE != https://* ]]; then
  echo "::error title=Faultline::The input package must be the path or the https URL of faultline.tgz."
  exit 2
fi
prefix=$RUNNER_TEMP/faultline
mkdir -p "$prefix"
npm install --prefix "$prefix" --no-audit --no-fund --ignore-scripts --loglevel error "$PACKAGE"

arguments=(--github --markdown "$GITHUB_STEP_SUMMARY")
[[ -z $BASE ]] || arguments+=(--base "$BASE")
[[ -z $JUNIT ]] || arguments+=(--junit "$JUNIT")
[[ $REQUIRE_COMPLETE == false ]] || arguments+=(--require-complete)
[[ ${REQUIRE_PROOF:-false} == false ]] || arguments+=(--require-proof)
arguments+=(--)
while read -r path; do
  [[ -z $path ]] || arguments+=("$path")
done <<<"$PATHS"
exec node "$prefix/node_modules/faultline/bin/faultline.js" explore "${arguments[@]}"
