package org.candour.application.people.admin;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Generates a partnership's id from its name. The id is kept short because it appears in every URL
 * and case reference.
 */
final class PartnershipIdGenerator {
  private static final int MAX_LENGTH = 20;

  private PartnershipIdGenerator() {}

  /** Returns the first unused id, adding a numeric suffix if needed. */
  static PartnershipId of(String name, Predicate<PartnershipId> taken) {
    String text = SandboxId.avoidSandboxSuffix(slug(name));
    return Stream.iterate(1, number -> number + 1)
        .map(number -> new PartnershipId(number == 1 ? text : text + "-" + number))
        .filter(taken.negate())
        .findFirst()
        .orElseThrow();
  }

  private static String slug(String name) {
    List<String> all =
        Stream.of(
                Normalizer.normalize(name, Normalizer.Form.NFD)
                    .replaceAll("[\\p{M}’']", "")
                    .toLowerCase(Locale.ROOT)
                    .split("[^a-z0-9]+", -1))
            .filter(word -> !word.isEmpty())
            .toList();
    StringBuilder id = new StringBuilder();
    for (String word : all) {
      if (id.length() + word.length() >= MAX_LENGTH) {
        break;
      }
      id.append(id.length() == 0 ? "" : "-").append(word);
    }
    String made =
        id.length() == 0 && !all.isEmpty() ? all.get(0).substring(0, MAX_LENGTH) : "" + id;
    return made.matches("[a-z][a-z0-9-]+") ? made : "p-" + made;
  }
}
