name: Faultline
description: Search design documents, programs and SQL files for counterexamples, and report them on the lines of a pull request.

inputs:
  package:
    description: The URL or the path of Faultline's npm tarball.
    required: true
  paths:
    description: Markdown files, programs, SQL files and folders, one on each line.
    default: .
  base:
    description: The URL of a Faultline site, on which the links open.
    default: ""
  require-complete:
    description: Whether a sampled search that runs out of budget before it has tried its planned runs fails the step.
    default: "false"
  require-proof:
    description: Whether a design that is not verified fails the step.
    default: "false"
  junit:
    description: Where to write a JUnit XML report, if anywhere.
    default: ""

runs:
  using: composite
  steps:
    # Inputs are passed as variables, so that none is read as shell code.
    - run: bash "$GITHUB_ACTION_PATH/explore.sh"
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
        PATHS: ${{ inputs.paths }}
        BASE: ${{ inputs.base }}
        REQUIRE_COMPLETE: ${{ inputs.require-complete }}
        REQUIRE_PROOF: ${{ inputs.require-proof }}
        JUNIT: ${{ inputs.junit }}
