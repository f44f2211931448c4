package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Rule;

/**
 * View model of a framework question, with the answer entered so far.
 *
 * @param name the form field name
 * @param kind the widget: radios, date, moment, number, text or narrative
 * @param rule the id of the rule that requires an answer; empty if the answer is optional
 * @param none the label of an explicit "none"; empty if that is not an allowed answer
 * @param saidNone whether it was answered with "none"
 * @param entries the rows of a repeating group
 * @param value the text answer; dates use {@code parts} instead
 * @param error the validation message
 */
public record Question(
    String name,
    String label,
    String hint,
    String kind,
    boolean required,
    String rule,
    String cites,
    boolean unknowable,
    boolean unknown,
    String none,
    boolean saidNone,
    List<Entry> entries,
    List<Pick> options,
    String value,
    Parts parts,
    String error) {
  private static final String PARTIAL_DATE_HINT =
      "If you do not know all of it, enter the year, or the month and year";

  public Question {
    options = List.copyOf(options);
    entries = List.copyOf(entries);
  }

  /** Returns the question as a choice between these answers, or as it is if there are none. */
  public Question among(List<String> answers) {
    List<Pick> picks = answers.stream().map(one -> new Pick(one, one, one.equals(value))).toList();
    return answers.isEmpty()
        ? this
        : new Question(
            name, label, "", "radios", required, rule, cites, false, false, "", false, entries,
            picks, value, parts, error);
  }

  /**
   * One row of a repeating group.
   *
   * @param number the row number, from 1
   * @param shown whether it is visible at once; other rows are collapsed
   */
  public record Entry(int number, String title, boolean shown, List<Question> questions) {}

  /** Returns a copy with one visible row under each title, or this question if there are none. */
  public Question titled(List<String> titles) {
    List<Entry> rows =
        titles.isEmpty()
            ? entries
            : entries.stream()
                .limit(titles.size())
                .map(
                    entry ->
                        new Entry(
                            entry.number(),
                            entry.number() + ". " + titles.get(entry.number() - 1),
                            true,
                            entry.questions()))
                .toList();
    return with(required, rows);
  }

  /** Returns the collapsed rows. */
  public List<Entry> more() {
    return entries.stream().filter(entry -> !entry.shown()).toList();
  }

  /** Whether the options are short enough to share one line. */
  public boolean isYesOrNo() {
    return !options.isEmpty()
        && options.stream()
            .allMatch(option -> Set.of("Yes", "No", "Not known").contains(option.label()));
  }

  /** A selectable option. */
  public record Pick(String value, String label, boolean picked) {}

  /** The fields of a date, as typed. */
  public record Parts(String day, String month, String year, String time) {
    /** Reads the date fields with the given name from the form. */
    public static Parts of(String name, FormData formData) {
      return new Parts(
          formData.text(name + "-day"),
          formData.text(name + "-month"),
          formData.text(name + "-year"),
          formData.text(name + "-time"));
    }
  }

  /**
   * Builds a question of a step or decision. If it is required and cannot be answered in words, it
   * offers "Not known", unless its rule accepts only certain answers.
   */
  public static Question of(PathwayQuestion question, FormData formData, List<FieldError> errors) {
    return of(
        FormAnswers.ANSWER + question.field().id(),
        question.field(),
        question.rule(),
        offersNotKnown(question),
        formData,
        errors);
  }

  /** Builds the questions of a step or decision for a form. */
  public static List<Question> all(List<PathwayQuestion> questions, FormView form) {
    return questions.stream().map(question -> of(question, form.data(), form.errors())).toList();
  }

  /** Builds an optional question that does not offer "Not known". */
  public static Question of(String name, Field field, FormView form) {
    return of(name, field, Optional.empty(), false, form.data(), form.errors());
  }

  /** Whether a question of a step or decision needs a "Not known" control. */
  public static boolean offersNotKnown(PathwayQuestion question) {
    FieldKind kind = question.field().kind();
    return question.rule().isPresent()
        && question.mustBe().isEmpty()
        && kind != FieldKind.TEXT
        && kind != FieldKind.NARRATIVE
        && kind != FieldKind.CHRONOLOGY;
  }

  /** Builds the question for a framework field, under the given form field name. */
  public static Question of(
      String name,
      Field field,
      Optional<Rule> rule,
      boolean unknowable,
      FormData formData,
      List<FieldError> errors) {
    return new Question(
        name,
        field.label(),
        field.hint().orElse(defaultHint(field.kind(), unknowable)),
        kind(field.kind()),
        rule.isPresent(),
        rule.map(r -> r.id().value()).orElse(""),
        rule.map(r -> r.cites().displayText()).orElse(""),
        unknowable && !radios(field.kind()),
        formData.is(name + "-unknown", "yes"),
        field.none().orElse(""),
        formData.is(name + "-none", "yes"),
        RepeatingGroupRows.toView(name, field, formData),
        options(name, field, unknowable, formData),
        formData.text(name),
        Parts.of(name, formData),
        FieldError.messageFor(name, errors));
  }

  /** Returns a copy that requires an answer. */
  public Question asRequired() {
    return with(true, entries);
  }

  private static String defaultHint(FieldKind kind, boolean unknowable) {
    return switch (kind) {
      case DAY -> unknowable ? PARTIAL_DATE_HINT : "";
      case MONEY -> "In pounds, for example 1,200.50";
      case PERSON -> "Their name, then their work email address if you have it";
      default -> "";
    };
  }

  private static boolean radios(FieldKind kind) {
    return kind == FieldKind.YES_NO || kind == FieldKind.CHOICE;
  }

  private static String kind(FieldKind kind) {
    return switch (kind) {
      case YES_NO, CHOICE -> "radios";
      case CHRONOLOGY -> "group"; // Outside an agency's return, a chronology has only a few rows.
      default -> kind.name().toLowerCase(Locale.ROOT);
    };
  }

  private static List<Pick> options(
      String name, Field field, boolean unknowable, FormData formData) {
    List<Pick> picks = new ArrayList<>();
    if (field.kind() == FieldKind.YES_NO) {
      picks.add(pick("yes", "Yes", name, formData));
      picks.add(pick("no", "No", name, formData));
    }
    field.options().forEach(o -> picks.add(pick(o.id(), o.label(), name, formData)));
    boolean listed = picks.stream().anyMatch(pick -> pick.value().equals(ParsedField.NOT_KNOWN));
    if (radios(field.kind()) && unknowable && !listed) {
      picks.add(pick(ParsedField.NOT_KNOWN, "Not known", name, formData));
    }
    return picks;
  }

  private static Pick pick(String value, String label, String name, FormData formData) {
    return new Pick(value, label, formData.is(name, value));
  }

  /**
   * Returns the settings of the control that draws this question, with further ones from its
   * template.
   */
  public Map<String, Object> settings(Map<String, Object> further) {
    Map<String, Object> settings =
        new HashMap<>(Map.of("hint", hint, "error", error, "value", value, "optional", !required));
    settings.putAll(
        switch (kind) {
          case "radios" ->
              Map.of("class", "govuk-radios--small" + (isYesOrNo() ? " govuk-radios--inline" : ""));
          case "day", "moment" -> Map.of("value", parts, "time", kind.equals("moment"));
          case "narrative" -> Map.of("rows", 5);
          case "money" ->
              Map.of(
                  "prefix",
                  "£",
                  "class",
                  "govuk-input--width-10",
                  "attributes",
                  Map.of("inputmode", "decimal", "spellcheck", "false"));
          case "number" ->
              Map.of("class", "govuk-input--width-5", "attributes", Map.of("inputmode", "numeric"));
          default -> Map.of();
        });
    settings.putAll(further);
    return settings;
  }

  private Question with(boolean required, List<Entry> entries) {
    return new Question(
        name,
        label,
        hint,
        kind,
        required,
        rule,
        cites,
        unknowable,
        unknown,
        none,
        saidNone,
        entries,
        options,
        value,
        parts,
        error);
  }
}
