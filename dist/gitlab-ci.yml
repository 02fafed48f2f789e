# A job for GitLab CI/CD that shows the findings in the merge request (Code Quality report):
#
#   include:
#     - remote: https://raw.githubusercontent.com/kraftlint/kraftlint/v0.1.0/dist/gitlab-ci.yml
#
# To configure it, set the variables below in your own `kraftlint:` job.
# The report: https://docs.gitlab.com/ci/testing/code_quality/
kraftlint:
  stage: test
  image: python:3-alpine
  variables:
    KRAFTLINT_VERSION: "0.1.0"
    KRAFTLINT_PATHS: .
    KRAFTLINT_ARGS: ""
  script:
    - pip install --quiet --no-cache-dir "kraftlint==$KRAFTLINT_VERSION"
    - kraftlint $KRAFTLINT_ARGS --output gitlab=gl-code-quality-report.json -- $KRAFTLINT_PATHS
  artifacts:
    # Upload the report even if the job fails because of findings.
    when: always
    reports:
      codequality: gl-code-quality-report.json

# In a merge request: what the change does to the running clusters. The plan is in the log, and linked from the merge request.
# To turn it on:
#
#   kraftlint-changes:
#     extends: .kraftlint-changes
.kraftlint-changes:
  extends: kraftlint
  rules:
    - if: $CI_MERGE_REQUEST_DIFF_BASE_SHA
  script:
    - apk add --quiet --no-cache git
    - pip install --quiet --no-cache-dir "kraftlint==$KRAFTLINT_VERSION"
    - git fetch --quiet --depth=1 origin "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - kraftlint changes --since FETCH_HEAD --format markdown $KRAFTLINT_ARGS -- $KRAFTLINT_PATHS > kraftlint-plan.md || true
    - kraftlint changes --since FETCH_HEAD $KRAFTLINT_ARGS -- $KRAFTLINT_PATHS
  artifacts:
    expose_as: kraftlint plan
    paths: [kraftlint-plan.md]
    reports: null
