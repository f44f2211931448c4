package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.config.mutation.RuleCoverage.Coverage;
import org.candour.domain.tenancy.PartnershipId;

/** Prints rule coverage by topic and kind, and the gaps. */
final class RuleCoveragePrinter {
  private RuleCoveragePrinter() {}

  static void print(
      PartnershipId partnership, RuleCoverage proof, RuleCoverage.MutationReport bent) {
    List<RuleRegister.Row> rows =
        RuleRegister.rows().stream()
            .filter(row -> row.partnership().equals(partnership.value()))
            .toList();
    Map<String, Coverage> carried =
        proof.coverage(rows.stream().map(RuleRegister.Row::id).collect(Collectors.toSet()));
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(partnership.value() + ", carried of all by topic and kind");
    byTopic(rows, carried).forEach((topic, counts) -> lines.add("  " + topic + "  " + counts));
    for (Coverage how : Coverage.values()) {
      if (how != Coverage.YES) {
        lines.add(
            "  "
                + how
                + ": "
                + rows.stream()
                    .filter(row -> carried.get(row.id()) == how)
                    .map(row -> row.id() + (row.required() ? "*" : ""))
                    .collect(Collectors.joining(" ")));
      }
    }
    lines.add(
        "  bent in "
            + bent.tried()
            + " places, "
            + bent.detectedPercent()
            + " % noticed ("
            + bent.unread()
            + " more were refused by the reader); unnoticed:");
    bent.unnoticed().forEach(text -> lines.add("    " + text));
    System.out.println(String.join(System.lineSeparator(), lines));
  }

  private static Map<String, String> byTopic(
      List<RuleRegister.Row> rows, Map<String, Coverage> carried) {
    Map<String, Map<RuleRegister.Kind, int[]>> counts = new TreeMap<>();
    for (RuleRegister.Row row : rows) {
      int[] count =
          counts
              .computeIfAbsent(row.topic(), t -> new EnumMap<>(RuleRegister.Kind.class))
              .computeIfAbsent(row.kind(), k -> new int[2]);
      count[1]++;
      if (carried.get(row.id()) == Coverage.YES) {
        count[0]++;
      }
    }
    Map<String, String> words = new TreeMap<>();
    counts.forEach(
        (topic, kinds) ->
            words.put(
                topic,
                kinds.entrySet().stream()
                    .map(e -> e.getKey() + " " + e.getValue()[0] + "/" + e.getValue()[1])
                    .collect(Collectors.joining("  "))));
    return words;
  }
}
