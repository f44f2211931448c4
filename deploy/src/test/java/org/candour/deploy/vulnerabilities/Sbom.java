package org.candour.deploy.vulnerabilities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The software bill of materials (SBOM): a CycloneDX file, read by each component's package URL
 * (purl).
 *
 * @param listed the number of components listed
 * @param foreign how many of them come from neither Maven nor npm
 * @param parts the other components, under every name that an advisory may use
 */
record Sbom(int listed, int foreign, List<SbomComponent> parts) {
  private static final Pattern PURL =
      Pattern.compile("pkg:(maven|npm)/(?:([^@?#]+)/)?([^/@?#]+)@([^?#]+)(?:[?#].*)?");
  private static final String WEBJARS = "org.webjars.npm";

  static Sbom read(Path list) throws VulnerabilityScanException {
    if (!Files.isRegularFile(list)) {
      throw new VulnerabilityScanException(
          "There is no SBOM at " + list + ": create it with mvn verify.");
    }
    JsonNode components;
    try {
      components = new ObjectMapper().readTree(list.toFile()).path("components");
    } catch (IOException broken) {
      throw new VulnerabilityScanException(list + " is not an SBOM: recreate it with mvn verify.");
    }
    int foreign = 0;
    List<SbomComponent> parts = new ArrayList<>();
    for (JsonNode component : components) {
      List<SbomComponent> names = named(component.path("purl").asText());
      parts.addAll(names);
      foreign += names.isEmpty() ? 1 : 0;
    }
    if (parts.isEmpty()) {
      throw new VulnerabilityScanException(
          list + " lists no components: recreate it with mvn verify.");
    }
    return new Sbom(components.size(), foreign, parts);
  }

  /**
   * Returns the names of a component. A WebJar has two: its Maven name and that of the npm package
   * it was built from.
   */
  static List<SbomComponent> named(String purl) {
    Matcher found = PURL.matcher(purl);
    if (!found.matches()) {
      return List.of();
    }
    String group = found.group(2) == null ? "" : decode(found.group(2));
    String name = decode(found.group(3));
    String version = decode(found.group(4));
    if (found.group(1).equals("npm")) {
      return List.of(npm(group.isEmpty() ? name : group + "/" + name, version));
    }
    SbomComponent maven = new SbomComponent(Ecosystem.MAVEN, group + ":" + name, version, "");
    return group.equals(WEBJARS) ? List.of(maven, npm(scoped(name), version)) : List.of(maven);
  }

  private static SbomComponent npm(String name, String version) {
    return new SbomComponent(Ecosystem.NPM, name, version, "");
  }

  /** A WebJar writes {@code @scope/name} as {@code scope__name}. */
  private static String scoped(String name) {
    int end = name.indexOf("__");
    return end < 1 ? name : "@" + name.substring(0, end) + "/" + name.substring(end + 2);
  }

  private static String decode(String escaped) {
    return URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
