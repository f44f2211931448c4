package org.candour.domain.learning;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;

/** Who a follow-up survey of a course is for. The constants' names are stored. */
public enum SurveyAudience {
  PARTICIPANTS,
  MANAGERS;

  /** Returns its name in a sentence, a URL and the REST API. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the questions that are asked unless the policy has its own. */
  List<Field> defaultQuestions() {
    return this == PARTICIPANTS
        ? List.of(
            scale("knowledge", "Has the course improved your knowledge of the subject?"),
            scale("practice", "Have you changed how you work because of the course?"),
            comment("example", "What difference has it made to the people you work with?"))
        : List.of(
            scale("team-practice", "Have you seen a change in the practice of those who attended?"),
            scale("service", "Has the course made a difference to your team or service?"),
            comment("example", "What difference have you seen?"));
  }

  private static Field scale(String id, String label) {
    return question(
        id,
        label,
        List.of(
            new Option("a-lot", "Yes, a lot"),
            new Option("a-little", "Yes, a little"),
            new Option("no", "No"),
            new Option("too-early", "It is too early to say")));
  }

  private static Field comment(String id, String label) {
    return question(id, label, List.of());
  }

  /** Creates a survey question. Without options, it asks for an optional comment. */
  public static Field question(String id, String label, List<Option> options) {
    return options.isEmpty()
        ? new Field(
            id, label, Optional.of("Do not name anyone."), FieldKind.NARRATIVE, options, true)
        : new Field(id, label, Optional.empty(), FieldKind.CHOICE, options, false);
  }
}
