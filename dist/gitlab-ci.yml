# A job for GitLab CI/CD that shows the findings in the merge request (Code Quality report). Copy this file into your repository:
#
#   include:
#     - local: ci/kraftlint.yml
#   variables:
#     KRAFTLINT_REPOSITORY: the address from which you clone kraftlint
#     KRAFTLINT_REVISION: a commit, if you do not want the newest
#
# The job builds each revision of kraftlint once and caches it, unless you give it an `image` that has kraftlint and git. Set that, and the
# variables below, in your own `kraftlint:` job. The report: https://docs.gitlab.com/ci/testing/code_quality/
kraftlint:
  stage: test
  image: rust:1
  variables:
    KRAFTLINT_PATHS: .
    # This lets the main branch pass in the middle of an upgrade. Remove it to check files that the pipeline generates.
    KRAFTLINT_ARGS: --tracked
  cache:
    key: kraftlint-$KRAFTLINT_REVISION
    paths: [.kraftlint-program]
    # Save it even if the job fails because of findings.
    when: always
  before_script:
    - |
      if ! command -v kraftlint; then
        program="$PWD/.kraftlint-program"
        export PATH="$program/bin:$PATH"
        # The newest commit, a branch or a tag may move while the cache key stays the same. A hash matches nothing here.
        wanted="$KRAFTLINT_REVISION $(git ls-remote "${KRAFTLINT_REPOSITORY:?}" "${KRAFTLINT_REVISION:-HEAD}")"
        if ! kraftlint --version 2>/dev/null || [ "$(cat "$program/revision")" != "$wanted" ]; then
          cargo install --locked --force --root "$program" --git "$KRAFTLINT_REPOSITORY" ${KRAFTLINT_REVISION:+--rev $KRAFTLINT_REVISION} kraftlint
          echo "$wanted" > "$program/revision"
        fi
      fi
  script:
    - kraftlint $KRAFTLINT_ARGS --output gitlab=gl-code-quality-report.json -- $KRAFTLINT_PATHS
  artifacts:
    # Upload the report even if the job fails because of findings.
    when: always
    reports:
      codequality: gl-code-quality-report.json

# In a merge request: what the change does to the running clusters. The plan is in the log, and linked from the merge request.
# KRAFTLINT_ARGS may only have options that `kraftlint changes` has. To turn it on:
#
#   kraftlint-changes:
#     extends: .kraftlint-changes
.kraftlint-changes:
  extends: kraftlint
  rules:
    - if: $CI_MERGE_REQUEST_DIFF_BASE_SHA
  script:
    # Only a merged results pipeline has the first variable. Its files include the newer commits of the target.
    - base="${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
    # Fetching a commit that the clone has would cut its history off there.
    - git cat-file -e "$base" || git fetch --quiet --depth=1 origin "$base"
    - kraftlint changes --since "$base" --format markdown $KRAFTLINT_ARGS -- $KRAFTLINT_PATHS > kraftlint-plan.md || true
    - kraftlint changes --since "$base" $KRAFTLINT_ARGS -- $KRAFTLINT_PATHS
  artifacts:
    expose_as: kraftlint plan
    paths: [kraftlint-plan.md]
    reports: null
