#!/usr/bin/env bash
# Unpacks the npm package outside the checkout, and searches the designs. action.yml describes the variables.
set -euo pipefail

fail() {
  echo "::error title=Faultline::$1"
  exit 2
}

command -v node >/dev/null || fail "Node.js was not found. Run actions/setup-node before this step."
folder=$RUNNER_TEMP/faultline
rm -rf "$folder/package"
mkdir -p "$folder"

# The package has no dependencies, so it needs no npm, which refuses URLs from version 12 on.
if [[ -f $PACKAGE ]]; then
  tarball=$PACKAGE
elif [[ $PACKAGE == https://* ]]; then
  tarball=$folder/download.tgz
  curl --fail --silent --show-error --globoff --location --proto '=https' --retry 3 --output "$tarball" "$PACKAGE" ||
    fail "The input package could not be downloaded. Check its URL; if it needs a login, download it first and pass its path."
else
  fail "The input package must be the path or the https URL of faultline.tgz."
fi

# Through standard input, because GNU tar takes a Windows drive letter for a host name.
program=$folder/package/bin/faultline.js
if ! (cd "$folder" && tar -xzf -) <"$tarball" || [[ ! -f $program ]]; then
  fail "The input package is not Faultline's npm tarball. Use faultline.tgz from a release."
fi

arguments=(--github --markdown "$GITHUB_STEP_SUMMARY")
[[ -z $BASE ]] || arguments+=(--base "$BASE")
[[ -z $JUNIT ]] || arguments+=(--junit "$JUNIT")
[[ $REQUIRE_COMPLETE == false ]] || arguments+=(--require-complete)
[[ ${REQUIRE_PROOF:-false} == false ]] || arguments+=(--require-proof)
arguments+=(--)
while read -r path; do
  [[ -z $path ]] || arguments+=("$path")
done <<<"$PATHS"
exec node "$program" explore "${arguments[@]}"
