package org.candour.house;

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
          "rule",
          "tenancy",
          "time",
          "criteria",
          "body",
          "quorum",
          "form",
          "journal",
          "pathway",
          "framework",
          "engine",
          "wording",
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
    rooms.put("rule", Set.of());
    rooms.put("tenancy", Set.of());
    rooms.put("time", Set.of("rule"));
    rooms.put("criteria", Set.of("time"));
    rooms.put("body", Set.of("criteria", "tenancy"));
    rooms.put("quorum", Set.of("body"));
    rooms.put("form", Set.of("criteria"));
    rooms.put("journal", Set.of("form", "quorum"));
    rooms.put("pathway", Set.of("journal"));
    rooms.put("framework", Set.of("pathway"));
    rooms.put("engine", Set.of("framework"));
    rooms.put("wording", Set.of("engine"));
    rooms.put("proof", Set.of());
    rooms.put("printing", Set.of());
    rooms.put("spreadsheet", Set.of("printing"));
    rooms.put("casework", Set.of("wording", "proof", "printing", "spreadsheet"));
    rooms.put("signin", Set.of("casework"));
    rooms.put("operating", Set.of("signin"));
    rooms.put("edge", Set.of("signin"));
    rooms.put("scrutiny", Set.of("casework"));
    rooms.put("persistence", Set.of("casework", "scrutiny"));
    return rooms;
  }
}
