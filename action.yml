# The GitHub Action. Its steps are dist/action/*, which the tests `pipelines::` run; dist/try-action tries them with a release.
name: kraftlint
description: Check the configuration of the Apache Kafka (KRaft) clusters in a repository
branding:
  icon: check-circle
  color: gray-dark
inputs:
  paths:
    description: Files and folders to check, one per line
    default: .
  args:
    description: Extra command-line arguments, separated by spaces. Arguments that `kraftlint changes` does not accept are only passed to `kraftlint check`
    default: ""
  format:
    description: Format of the findings in the log; github turns them into annotations
    default: github
  fail-on:
    description: "Lowest severity that fails the step: error, warning, info or never (default: the one in kraftlint.toml, or warning)"
    default: ""
  since:
    description: "Branch, tag or commit to compare with, such as github.base_ref or github.event.before. The step fetches it, reports new findings and how the change affects the running clusters, and adds the rollout plan to the job summary. For a pull request, the base branch resolves to the commit that GitHub merged it onto. HEAD~1 and short hashes need a large enough fetch-depth. With strict, a plan that needs manual review fails the step"
    default: ""
  render:
    description: "Set to true to render Kafka charts and overlays with the runner's helm and kustomize"
    default: "false"
  upload-sarif:
    description: "Set to true to upload all current findings to code scanning, even if since is set. The job needs the permission security-events: write, and in a private repository also actions: read"
    default: "false"
  sarif-category:
    description: "Category of the upload to code scanning. By default, it is made of working-directory and paths. Set it if the jobs of a matrix differ in something else"
    default: ""
  working-directory:
    description: Folder to run in. Annotations only work from the repository root
    default: .
  version:
    description: "kraftlint release to download from this action's repository, such as 1.2.3. By default, cargo builds kraftlint from this action's revision once, and later runs use the cached binary"
    default: ""
runs:
  using: composite
  steps:
    - name: Compute the cache key
      id: build
      if: inputs.version == ''
      shell: bash
      run: |
        key="$("$GITHUB_ACTION_PATH/dist/action/key")"
        echo "key=$key" >>"$GITHUB_OUTPUT"
    - name: Restore kraftlint
      id: cache
      if: inputs.version == ''
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/${{ steps.build.outputs.key }}
        key: ${{ steps.build.outputs.key }}
    - name: Install kraftlint
      shell: bash
      env:
        KRAFTLINT_VERSION: ${{ inputs.version }}
        KRAFTLINT_KEY: ${{ steps.build.outputs.key }}
        KRAFTLINT_RELEASES: ${{ env.KRAFTLINT_RELEASES || format('{0}/{1}/releases/download', github.server_url, github.action_repository) }}
      run: '"$GITHUB_ACTION_PATH/dist/action/install"'
    # Before the check, because actions/cache alone saves nothing in a job that fails.
    - name: Save kraftlint
      if: inputs.version == '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/${{ steps.build.outputs.key }}
        key: ${{ steps.build.outputs.key }}
    - name: Name the SARIF report
      id: sarif
      if: inputs.upload-sarif == 'true'
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        KRAFTLINT_PATHS: ${{ inputs.paths }}
        KRAFTLINT_CATEGORY: ${{ inputs.sarif-category }}
      run: '"$GITHUB_ACTION_PATH/dist/action/category" >>"$GITHUB_OUTPUT"'
    - name: Run kraftlint
      id: run
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        KRAFTLINT_PATHS: ${{ inputs.paths }}
        KRAFTLINT_ARGS: ${{ inputs.args }}
        KRAFTLINT_FORMAT: ${{ inputs.format }}
        KRAFTLINT_FAIL_ON: ${{ inputs.fail-on }}
        KRAFTLINT_SINCE: ${{ inputs.since }}
        KRAFTLINT_OVERWRITTEN: ${{ github.event.forced && github.event.before || '' }}
        KRAFTLINT_WITH_RENDER: ${{ inputs.render }}
        KRAFTLINT_SARIF: ${{ steps.sarif.outputs.file }}
      run: '"$GITHUB_ACTION_PATH/dist/action/run"'
    - name: Upload the findings
      # Also if the step before failed, which it does if there are findings.
      if: ${{ !cancelled() && steps.run.outputs.has-sarif == 'true' }}
      uses: github/codeql-action/upload-sarif@5595ccaf912efad79be6eef63a5619ff05969be3 # v4.37.6
      with:
        sarif_file: ${{ steps.sarif.outputs.file }}
        category: ${{ steps.sarif.outputs.category }}
