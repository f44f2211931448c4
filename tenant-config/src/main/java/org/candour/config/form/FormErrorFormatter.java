package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.rule.Sentence;

/**
 * Rewords validation errors for users who edit a policy through forms and never see its YAML. Ids
 * become display names, and fixes are described as form actions.
 */
public final class FormErrorFormatter {
  /** The fixes that are worded differently for form users. */
  private static final Map<Kind, String> FORM_FIXES =
      Map.ofEntries(
          Map.entry(Kind.DANGLING, "Choose another, or add it."),
          Map.entry(Kind.OWNER_NOT_SAID, "Choose who does it."),
          Map.entry(Kind.NAME_TWICE, "Take one of them out, and add it again."),
          Map.entry(
              Kind.RULE_TWICE,
              "If that is another rule, give one of them a number of its own. If it is the same,"
                  + " word it the same in both places."),
          Map.entry(
              Kind.ONLY_TEXT,
              "Let it only inform, or choose it at the step, time limit or group that it is"
                  + " about."),
          Map.entry(
              Kind.QUORUM_NOT_SAID, "Set its quorum, or say that your documents do not set one."),
          Map.entry(Kind.NAMED_BY_WORDS, "Choose it from the list there."),
          Map.entry(Kind.UNREACHABLE, "Change what it comes after, so that a case can come to it."),
          Map.entry(
              Kind.NOTHING_FOLLOWS, "Add a step that comes after it, or say what it counts as."),
          Map.entry(Kind.NOT_ONE_OF, "Choose one of these."),
          Map.entry(Kind.NOT_AN_ANSWER, "Choose one of the answers of that question."),
          Map.entry(Kind.ANSWER_NOT_SAID, "Choose which answer is meant."));

  private final DisplayNameSubstitutor names;

  private FormErrorFormatter(DisplayNameSubstitutor names) {
    this.names = names;
  }

  /**
   * Creates a formatter from the names in these texts, newest first. An unparseable text is
   * skipped.
   *
   * @param texts the policies, in YAML
   */
  public static FormErrorFormatter of(String... texts) {
    return new FormErrorFormatter(
        DisplayNameSubstitutor.of(
            Stream.of(texts).flatMap(text -> EditablePolicy.of(text).stream()).toList()));
  }

  public static FormErrorFormatter of(EditablePolicy text) {
    return new FormErrorFormatter(DisplayNameSubstitutor.of(List.of(text)));
  }

  /**
   * Creates a formatter for a draft.
   *
   * @param before the version that it changes, which supplies the names of removed items
   */
  public static FormErrorFormatter of(ParsedDraft draft, ParsedDraft before) {
    return new FormErrorFormatter(
        DisplayNameSubstitutor.of(
            Stream.of(draft, before).flatMap(read -> read.text().stream()).toList()));
  }

  /** Returns the error message. */
  public String message(FrameworkError defect) {
    return switch (defect.kind()) {
      case DANGLING ->
          "This names “" + formatArgument(defect, 1) + "”, which your policy does not have.";
      case MISSING, NO_PARTS -> "“" + fieldLabel(defect) + "” is not answered.";
      case RULE_TWICE ->
          "“" + formatArgument(defect, 0) + "” has the number of a rule that says something else.";
      case NAMED_BY_WORDS -> "“" + defect.arguments().get(0) + "” is written here, not chosen.";
      default -> Sentence.capitalise(names.substitute(defect.message()));
    };
  }

  /** Returns the suggested fix. */
  public String suggestedFix(FrameworkError defect) {
    return switch (defect.kind()) {
      case MISSING, NO_PARTS -> "Answer it there.";
      default ->
          Optional.ofNullable(FORM_FIXES.get(defect.kind()))
              .orElseGet(() -> names.substitute(defect.suggestedFix()));
    };
  }

  /** Returns the message and the fix on one line. */
  public String line(FrameworkError defect) {
    return message(defect) + " " + suggestedFix(defect);
  }

  /** Replaces ids with display names in any message, such as an example's result. */
  public String withDisplayNames(String sentences) {
    return names.substitute(sentences);
  }

  /** Formats a document value: an id, a list of ids or a text. */
  public String value(String written) {
    String quoted = names.substitute("“" + written + "”");
    return written.contains("“") || written.contains("[")
        ? names.substitute(written)
        : quoted.substring(1, quoted.length() - 1);
  }

  /** Describes a location as the forms label it, such as "Panel: One from each of". */
  public static String describeLocation(EditablePolicy text, String at) {
    String trail = text.breadcrumb(at);
    return text.layout().value(at).flatMap(ReferenceOptions::title).isPresent()
        ? trail
        : (trail.isEmpty() ? "" : trail + ": ") + fieldLabel(at);
  }

  private String formatArgument(FrameworkError defect, int argument) {
    return value(defect.arguments().get(argument));
  }

  private static String fieldLabel(FrameworkError defect) {
    return fieldLabel(EditablePolicy.childPath(defect.place().path(), defect.arguments().get(0)));
  }

  /** Returns the form label of the key at a path. */
  private static String fieldLabel(String at) {
    return SchemaNavigator.published()
        .at(at)
        .flatMap(schema -> SchemaNavigator.text(schema, "title"))
        .orElseGet(() -> ReferenceOptions.humanise(EditablePolicy.lastSegment(at)));
  }
}
