package org.candour.deploy.vulnerabilities;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The libraries nested in the server's JAR, which the SBOM does not list. A library is identified
 * by its Maven {@code pom.properties}; those without one are only counted.
 */
record NestedLibraries(List<SbomComponent> parts, int unidentified) {
  static final NestedLibraries NOTHING = new NestedLibraries(List.of(), 0);

  private static final String NAMES = "META-INF/maven/.*/pom\\.properties";

  static NestedLibraries of(Path jar) throws VulnerabilityScanException {
    List<SbomComponent> parts = new ArrayList<>();
    int silent = 0;
    try (ZipInputStream server = new ZipInputStream(Files.newInputStream(jar))) {
      for (ZipEntry entry = server.getNextEntry(); entry != null; entry = server.getNextEntry()) {
        if (entry.getName().endsWith(".jar")) {
          List<SbomComponent> found = library(server, jar.getFileName().toString());
          parts.addAll(found);
          silent += found.isEmpty() ? 1 : 0;
        }
      }
    } catch (IOException | IllegalArgumentException broken) {
      throw new VulnerabilityScanException(
          "The server " + jar + " could not be read: build it, with mvn package.");
    }
    return new NestedLibraries(parts.stream().distinct().toList(), silent);
  }

  private static List<SbomComponent> library(InputStream server, String inside) throws IOException {
    List<SbomComponent> found = new ArrayList<>();
    ZipInputStream library = new ZipInputStream(server); // closed with the outer stream
    for (ZipEntry entry = library.getNextEntry(); entry != null; entry = library.getNextEntry()) {
      if (entry.getName().matches(NAMES)) {
        Properties properties = new Properties();
        properties.load(library);
        String name =
            properties.getProperty("groupId") + ":" + properties.getProperty("artifactId");
        found.add(
            new SbomComponent(
                Ecosystem.MAVEN, name, properties.getProperty("version", "0"), inside));
      }
    }
    return found;
  }
}
