package org.candour.deploy.vulnerabilities;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.semver4j.Semver;

/** A package ecosystem. Each compares versions by its own rules. */
enum Ecosystem {
  MAVEN("Maven") {
    @Override
    Comparator<String> order() {
      return Comparator.comparing(ComparableVersion::new);
    }
  },
  NPM("npm") {
    @Override
    Comparator<String> order() {
      return Comparator.comparing(Semver::new);
    }
  };

  private final String title;

  Ecosystem(String title) {
    this.title = title;
  }

  /**
   * Looks up an ecosystem by its OSV name. A suffix after a colon names a repository, where the
   * same rules apply.
   */
  static Optional<Ecosystem> named(String name) {
    return Arrays.stream(values())
        .filter(ecosystem -> name.equals(ecosystem.title) || name.startsWith(ecosystem.title + ":"))
        .findFirst();
  }

  /**
   * Returns the version order, which throws {@link IllegalArgumentException} for an invalid
   * version.
   */
  abstract Comparator<String> order();
}
