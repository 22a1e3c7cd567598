version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: deps
    groups:
      minor:
        update-types: [minor, patch]
        # An update of Node.js also needs new checksums in scripts/release/node-checksums.ts.
        exclude-patterns: [node]
    ignore:
      # 2.12 rejects deeply nested groups that stored silences may use. See "Dependencies" in CONTRIBUTING.md.
      - dependency-name: re2js
        versions: ['>=2.12.0']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
