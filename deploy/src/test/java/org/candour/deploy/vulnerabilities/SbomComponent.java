package org.candour.deploy.vulnerabilities;

/**
 * A library, under the name that advisories use for it.
 *
 * @param inside the JAR that contains it, or empty if it is shipped as a separate file
 */
record SbomComponent(Ecosystem ecosystem, String name, String version, String inside) {
  String describe() {
    return name + " " + version + (inside.isEmpty() ? "" : " (inside " + inside + ")");
  }
}
