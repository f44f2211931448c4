package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.form.Blank.Kind;
import org.junit.jupiter.api.Test;

/**
 * Verifies the published schema's {@code x-names} and {@code title} against the contents of the
 * frameworks.
 */
class NamesTest {
  /** Keys without a form field: the service sets them, or they belong to examples. */
  private static final Set<String> TEXT_ONLY =
      Set.of("partnership", "version", "in force from", "changes", "examples", "weights");

  @Test
  void whateverAFrameworkNamesIsOffered() {
    Set<String> missing = new TreeSet<>();
    EveryPart.frameworks()
        .forEach(
            text -> {
              for (String at : text.layout().paths()) {
                PartWords.part(at)
                    .filter(part -> text.layout().value(at).orElse("") instanceof Map<?, ?>)
                    .filter(part -> !part.equals("example") && !text.keys(at).isEmpty())
                    .filter(part -> !PartWords.of(text, at).what().isEmpty())
                    .ifPresent(part -> missing(text, at, part, missing));
              }
            });
    assertEquals(Set.of(), missing);
  }

  private static void missing(Manuscript text, String at, String part, Set<String> missing) {
    PartForm form = PartForm.of(text, at, part);
    List<Blank> asked = new ArrayList<>();
    now(form.blanks(), form.value(), asked);
    for (Blank blank : asked) {
      boolean chooses = blank.kind() == Kind.NAME || blank.kind() == Kind.NAMES;
      if (chooses && form.value().containsKey(blank.key()) && !blank.key().equals("tells")) {
        List<String> offered =
            text.lexicon().picks(blank.names(), at, form.value()).stream()
                .map(Pick::value)
                .toList();
        Replies.shown(blank, form.value().get(blank.key())).stream()
            .filter(one -> !one.equals(Replies.AS_IT_IS) && !offered.contains(one))
            .filter(one -> !one.startsWith("next meeting of ")) // offered without "after"
            .forEach(one -> missing.add(part + ": " + blank.key() + " " + one + " at " + at));
      }
    }
  }

  private static void now(List<Blank> blanks, Map<?, ?> value, List<Blank> asked) {
    for (Blank blank : blanks) {
      if (blank.kind() == Kind.WHICH) {
        PartForm.now(blank, value).ifPresent(branch -> now(branch.blanks(), value, asked));
      } else {
        asked.add(blank);
      }
    }
  }

  @Test
  void everyKeyHasAFieldExceptThoseThatAreNamed() {
    Set<String> without = new TreeSet<>();
    for (String part :
        List.of(
            "framework",
            "body",
            "seat",
            "quorum",
            "way to decide",
            "chair",
            "post",
            "ladder",
            "review",
            "referral",
            "test",
            "step",
            "case duty",
            "option",
            "outcome",
            "limit",
            "question",
            "paper",
            "access",
            "standing duty",
            "meeting programme",
            "fact")) {
      textOnly(Blanks.of(part).all(), without);
    }
    without.removeAll(TEXT_ONLY);
    assertEquals(Set.of(), without);
  }

  private static void textOnly(List<Blank> blanks, Set<String> found) {
    for (Blank blank : blanks) {
      if (blank.kind() == Kind.TEXT_ONLY) {
        found.add(blank.key());
      }
      blank.branches().forEach(branch -> textOnly(branch.blanks(), found));
    }
  }
}
