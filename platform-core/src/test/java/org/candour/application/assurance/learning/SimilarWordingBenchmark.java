package org.candour.application.assurance.learning;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;

/**
 * Measures the search on a CSV file with the columns {@code text} and {@code themes}. Each row that
 * has one theme is the query for the other such rows.
 *
 * <p>Among 361 coroners' reports with one theme, the first result shares the theme for 19.7%, and
 * one of the first five for 47.4% (chance gives 23%; the margin is about 5 points). Counting a word
 * as often as the query repeats it was chosen on the same rows, so the figures may be slightly
 * optimistic. After a build:
 *
 * <pre>{@code
 * lib=deploy/target/dist/lib
 * java -cp "$lib/candour/WEB-INF/lib/*:$lib/third-party/*:platform-core/target/test-classes" \
 *     org.candour.application.assurance.learning.SimilarWordingBenchmark FILE.csv
 * }</pre>
 *
 * <p>The data is not in this repository. It comes from the <a
 * href="https://github.com/georgiarichards/preventabledeathstracker">Preventable Deaths Tracker</a>
 * (MIT licence), with themes from France, Aronson, Heneghan, Ferner, Cox and Richards, "Preventable
 * Deaths Involving Medicines", Drug Safety 46 (2023). It contains public sector information
 * licensed under the Open Government Licence v3.0. These are health care concerns, longer than most
 * findings.
 */
public final class SimilarWordingBenchmark {
  private SimilarWordingBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 1) {
      throw new IllegalArgumentException("Give the path of one CSV file.");
    }
    List<CSVRecord> rows;
    try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
      rows =
          CSVFormat.DEFAULT.builder().setHeader().get().parse(file).stream()
              .filter(row -> !row.get("themes").contains(";"))
              .toList();
    }
    SimilarWording search = new SimilarWording(rows.stream().map(row -> row.get("text")).toList());
    int first = 0;
    int amongFive = 0;
    for (int i = 0; i < rows.size(); i++) {
      int own = i;
      List<String> found =
          search.rank(rows.get(own).get("text")).stream()
              .filter(other -> other != own)
              .limit(5)
              .map(other -> rows.get(other).get("themes"))
              .toList();
      int position = found.indexOf(rows.get(own).get("themes"));
      first += position == 0 ? 1 : 0;
      amongFive += position >= 0 ? 1 : 0;
    }
    System.out.printf(
        Locale.UK,
        "%d rows with one theme. The first result shares it in %.1f%%, and one of five in %.1f%%.%n",
        rows.size(),
        100.0 * first / rows.size(),
        100.0 * amongFive / rows.size());
  }
}
