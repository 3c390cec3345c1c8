# Runs the checks for a release once a week, from a new seed. GitHub disables a workflow with a schedule in forks, so
# test.yml has none.
name: weekly

on:
  schedule:
    - cron: '17 3 * * 1'

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      options: --all --seed ${{ github.run_id }}
