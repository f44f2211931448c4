package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.config.tree.PolicyNode;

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
    return which.withBranches(branches);
  }

  private static FormField.Branch variant(
      FormField.Branch numbered, String key, String label, String question, String options) {
    List<FormField> fields = new ArrayList<>();
    fields.add(
        FormField.select(key + ".by", question, List.of())
            .boundTo(new FormField.Binding(BY, FormField.Kind.NAME, true, true, List.of(options))));
    for (FormField field : numbered.fields()) {
      if (field.key().equals("by time")) {
        fields.add(
            FormField.of(field.widget(), key + ".by-time", field.label())
                .withHint(field.hint())
                .boundTo(
                    new FormField.Binding(field.key(), field.kind(), false, false, List.of())));
      }
    }
    return new FormField.Branch(key, label, fields);
  }

  /** Returns whether a section's entries have a variant. */
  static boolean matches(FormField.Branch branch, PolicyNode section) {
    if (!isVariant(branch)) {
      return section.has(branch.key());
    }
    return section.has(BY) && variantOf(section.get(BY)).equals(branch.key());
  }

  private static String variantOf(PolicyNode by) {
    if (by.isMapping()) {
      return BY_ANSWER;
    }
    return by.text().startsWith("next meeting ") ? BY_MEETING : BY;
  }

  static boolean isVariant(FormField.Branch branch) {
    return Set.of(BY, BY_MEETING, BY_ANSWER).contains(branch.key());
  }
}
