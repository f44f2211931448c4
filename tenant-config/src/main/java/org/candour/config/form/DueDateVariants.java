package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Splits a time limit's {@code by} into three choices: a numbered day, a meeting and a date given
 * in an answer. They share one key, so the schema cannot tell them apart by its presence.
 */
final class DueDateVariants {
  /** The prefix of the option values that stand for {@code by: { answer: id }}. */
  static final String ANSWER = "answer ";

  private static final String BY = "by";
  private static final String BY_MEETING = "by-meeting";
  private static final String BY_ANSWER = "by-answer";

  private DueDateVariants() {}

  /** Returns the field with the two extra variants, if it is the choice of a time limit's form. */
  static FormField expand(FormField which) {
    List<FormField.Branch> branches = new ArrayList<>();
    for (FormField.Branch branch : which.branches()) {
      branches.add(branch);
      if (branch.key().equals(BY)) {
        branches.add(
            variant(
                branch,
                BY_MEETING,
                "By the next meeting of a panel or group",
                "Which meeting?",
                "meetings"));
        branches.add(
            variant(
                branch,
                BY_ANSWER,
                "By a date given in an answer",
                "Which question gives the date?",
                "date questions"));
      }
    }
    return new FormField(
        which.name(),
        which.key(),
        which.kind(),
        which.label(),
        which.example(),
        which.needed(),
        which.first(),
        which.names(),
        which.words(),
        branches);
  }

  private static FormField.Branch variant(
      FormField.Branch numbered, String key, String label, String question, String options) {
    List<FormField> fields = new ArrayList<>();
    fields.add(
        new FormField(
            key + ".by",
            BY,
            FormField.Kind.NAME,
            question,
            "",
            true,
            true,
            List.of(options),
            List.of(),
            List.of()));
    numbered.blanks().stream()
        .filter(field -> field.key().equals("by time"))
        .map(
            time ->
                new FormField(
                    key + ".by-time",
                    time.key(),
                    time.kind(),
                    time.label(),
                    time.example(),
                    false,
                    false,
                    List.of(),
                    List.of(),
                    List.of()))
        .forEach(fields::add);
    return new FormField.Branch(key, label, fields);
  }

  /** Returns whether a section's entries have a variant. */
  static boolean matches(FormField.Branch branch, Map<?, ?> section) {
    if (!isVariant(branch)) {
      return section.containsKey(branch.key());
    }
    Object by = section.get(BY);
    String key =
        by instanceof Map<?, ?>
            ? BY_ANSWER
            : String.valueOf(by).startsWith("next meeting ") ? BY_MEETING : BY;
    return by != null && key.equals(branch.key());
  }

  static boolean isVariant(FormField.Branch branch) {
    return Set.of(BY, BY_MEETING, BY_ANSWER).contains(branch.key());
  }
}
