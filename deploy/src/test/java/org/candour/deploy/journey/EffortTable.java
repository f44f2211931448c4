package org.candour.deploy.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The most that each tidy journey may cost, as committed in {@code journey-effort.txt}. */
final class EffortTable {
  private static final Path COMMITTED = Path.of("src/test/resources/journey-effort.txt");
  private static final Path MEASURED = Path.of("target/journeys");
  private static final List<String> COLUMNS = List.of("page loads", "fields", "tasks");

  private EffortTable() {}

  /** Returns the counts of each journey, by name. */
  static Map<String, List<Integer>> committed() throws IOException {
    return Files.readAllLines(COMMITTED).stream()
        .skip(1)
        .map(line -> List.of(line.split(" +", -1)))
        .collect(
            Collectors.toMap(
                row -> row.get(0), row -> row.stream().skip(1).map(Integer::valueOf).toList()));
  }

  /** Writes a journey's row of the table, and then every page of it. */
  static void writeLog(Journey journey) throws IOException {
    List<Integer> counts = journey.effort().counts();
    String name = journey.story().name();
    List<String> lines = new ArrayList<>();
    lines.add("%-42s %5d %7d %6d".formatted(name, counts.get(0), counts.get(1), counts.get(2)));
    lines.addAll(journey.log());
    Files.write(Files.createDirectories(MEASURED).resolve(name + ".txt"), lines);
  }

  static void check(Journey journey) throws IOException {
    String name = journey.story().name();
    List<Integer> most = committed().get(name);
    for (int column = 0; column < COLUMNS.size(); column++) {
      assertThat(journey.effort().counts().get(column))
          .as("The %s of %s, which are listed in %s", COLUMNS.get(column), name, MEASURED)
          .isPositive()
          .isLessThanOrEqualTo(most.get(column));
    }
  }
}
