package org.candour.deploy.architecture;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The packages of the platform core in dependency order, each with the packages it depends on. */
final class PackageDependencies {
  /** The packages that may depend only on the JDK and each other. */
  static final List<String> PURE =
      List.of(
          "domain.storage",
          "domain.rule",
          "domain.tenancy",
          "domain.time",
          "domain.criteria",
          "domain.body",
          "domain.quorum",
          "domain.form",
          "domain.learning",
          "domain.journal",
          "domain.pathway",
          "domain.framework",
          "engine",
          "proof");

  private static final Map<String, Set<String>> BUILDS_ON = dependencies();

  private PackageDependencies() {}

  static Stream<String> all() {
    return BUILDS_ON.keySet().stream();
  }

  /** Returns the packages that this one may import: itself and its transitive dependencies. */
  static Set<String> mayImport(String packageName) {
    Set<String> allowed = new TreeSet<>(Set.of(packageName));
    BUILDS_ON.get(packageName).forEach(below -> allowed.addAll(mayImport(below)));
    return allowed;
  }

  static String packageOf(String name) {
    return "org.candour." + name + "..";
  }

  private static Map<String, Set<String>> dependencies() {
    Map<String, Set<String>> rooms = new LinkedHashMap<>();
    rooms.put("domain.rule", Set.of());
    rooms.put("domain.storage", Set.of());
    rooms.put("domain.tenancy", Set.of("domain.storage"));
    rooms.put("domain.time", Set.of("domain.rule"));
    rooms.put("domain.criteria", Set.of("domain.time", "domain.storage"));
    rooms.put("domain.body", Set.of("domain.criteria", "domain.tenancy"));
    rooms.put("domain.quorum", Set.of("domain.body"));
    rooms.put("domain.form", Set.of("domain.criteria"));
    rooms.put("domain.learning", Set.of("domain.form"));
    rooms.put("domain.journal", Set.of("domain.learning", "domain.quorum"));
    rooms.put("domain.pathway", Set.of("domain.journal"));
    rooms.put("domain.framework", Set.of("domain.pathway"));
    rooms.put("engine", Set.of("domain.framework"));
    rooms.put("proof", Set.of());
    rooms.put("document", Set.of());
    rooms.put("application", Set.of("engine", "proof", "document"));
    rooms.put("http", Set.of("application"));
    rooms.put("persistence", Set.of("application"));
    return rooms;
  }
}
